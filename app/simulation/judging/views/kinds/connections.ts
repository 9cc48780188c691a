import {
  eventNumber,
  figure,
  flag,
  label,
  list,
  object,
  oneOf,
  optional,
  positive,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const endEvent = optional(eventNumber)
const type = oneOf('socket', 'request', 'empty', 'failed')

export const connections: ViewKind = {
  parse: figure({
    servers: list(label, 3),
    clients: list(object({ name: label, title: label }), 4),
    hub: label,
    lateMs: positive,
    connections: records({ client: label, server: label, endEvent, type }),
    subscriptions: records({ channel: label, server: label, endEvent }),
    messages: records({ id: label, server: label, client: label }),
    hops: records({ id: label, from: label, to: label, endEvent }),
    arrivals: records({ id: label, client: label, isWrong: flag }),
  }),
  parts: ['hub', 'history'],
}
