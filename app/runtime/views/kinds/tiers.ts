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
})

export const tiers: ViewKind = {
  parse: figure({
    groups: list(object({ name: label, color, detail: optional(label) }), 4),
    pools: list(pool, 16),
    requests: records({ group: label, endEvent: optional(eventNumber), isFailure: flag }),
    legend: optional(label),
  }),
  parts: ['outcomes'],
}
