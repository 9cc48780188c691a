import {
  eventNumber,
  figure,
  flag,
  label,
  list,
  nonNegative,
  object,
  oneOf,
  optional,
  positive,
  records,
  string,
  type ViewKind,
} from '../view-parsers.ts'

const placement = { position: nonNegative, owner: label, isRemoved: flag }
const request = {
  endEvent: optional(eventNumber),
  outcome: optional(oneOf('wrong', 'failed')),
  text: optional(label),
  owners: optional(list(label)),
}

export const ring: ViewKind = {
  parse: figure({
    size: optional(positive),
    tokens: optional(records(placement, 'owner')),
    keys: optional(records({ key: string, ...placement }, 'owner')),
    maxMoved: optional(nonNegative),
    noun: optional(label),
    owners: optional(records({ name: label }, 'name')),
    rules: optional(records({ text: label })),
    ticks: optional(list(object({ position: nonNegative, label }), 32)),
    calls: optional(records({ owner: label, endEvent: optional(eventNumber) }, 'owner')),
    requests: optional(records(request)),
    requestsTitle: optional(label),
  }),
  parts: ['ring', 'owners', 'latency'],
}
