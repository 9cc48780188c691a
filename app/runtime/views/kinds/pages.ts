import {
  eventNumber,
  figure,
  flag,
  label,
  list,
  nonNegative,
  object,
  optional,
  positive,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const maxMatchingPages = 20_000

const relation = object({
  name: label,
  pages: nonNegative,
  estimatedRows: nonNegative,
  accesses: nonNegative,
  index: optional(
    object({ table: label, method: label, keys: list(label), predicate: optional(label) }),
  ),
})

export const pages: ViewKind = {
  parse: figure({
    statements: records({
      startEvent: eventNumber,
      endEvent: optional(eventNumber),
      sql: label,
      label,
      relations: list(relation),
      matches: optional(list(object({ page: nonNegative, rows: positive }), maxMatchingPages)),
      keyPositions: optional(list(nonNegative)),
      isWrite: flag,
      isFailure: flag,
    }),
    requests: optional(records({ endEvent: optional(eventNumber), isFailure: flag })),
    timeoutMs: optional(positive),
  }),
  parts: ['index', 'table', 'history'],
}
