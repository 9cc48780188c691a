import {
  eventNumber,
  figure,
  flag,
  label,
  number,
  object,
  optional,
  positive,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const outcome = { endEvent: optional(eventNumber), isFailure: flag }
const visit = {
  station: label,
  servedMs: optional(number),
  finishedEvent: optional(eventNumber),
  ...outcome,
}

export const queues: ViewKind = {
  parse: figure({
    dispatcher: object({ name: label, policy: label, inflow: label }),
    stations: records({ name: label, detail: optional(label), exclusion: optional(label) }, 'name'),
    visits: records(visit, 'station'),
    requests: records(outcome),
    probes: optional(records({ station: label, isFailure: flag }, 'station')),
    marks: optional(records({ text: label })),
    timeoutMs: optional(positive),
  }),
  parts: ['shares', 'latency'],
}
