import {
  eventNumber,
  figure,
  flag,
  integer,
  label,
  list,
  nonNegative,
  object,
  oneOf,
  optional,
  positive,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const color = oneOf('subject', 'other', 'third', 'cost')
const pool = object({
  name: label,
  tier: integer,
  title: optional(label),
  detail: optional(label),
  isProxy: flag,
  statementMs: optional(nonNegative),
  contents: optional(list(label, 5)),
  isMissing: flag,
})
const endEvent = optional(eventNumber)
const time = optional(nonNegative)

export const tiers: ViewKind = {
  parse: figure({
    layout: optional(oneOf('pools', 'fleet', 'cores', 'lines')),
    groups: list(object({ name: label, color, detail: optional(label) }), 4),
    pools: list(pool, 16),
    requests: records({ group: label, endEvent, isFailure: flag, isRejected: flag }),
    legend: optional(label),
    scale: optional(positive),
    latency: optional(object({ maxMs: positive, limitMs: positive })),
    target: optional(positive),
    demand: optional(records({ rate: nonNegative, servers: nonNegative })),
    work: optional(records({ group: label })),
    visits: optional(records({ pool: label, group: optional(label), startMs: time, endMs: time })),
    messages: optional(records({ from: label, to: label, text: optional(label), endEvent })),
    notes: optional(records({ pool: label, text: label, isFailure: flag })),
  }),
  parts: ['outcomes'],
}
