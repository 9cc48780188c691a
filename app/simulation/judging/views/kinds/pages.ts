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

const store = object({
  title: label,
  tables: list(object({ name: label, pages: nonNegative }), 4),
  reads: records({
    endEvent: eventNumber,
    label,
    accesses: nonNegative,
    tables: list(object({ name: label, accesses: nonNegative })),
    isScan: flag,
    isTransfer: flag,
    isFailure: flag,
  }),
  samples: records({
    title: label,
    columns: list(object({ name: label, weight: optional(positive) }), 8),
    rows: list(
      list(object({ text: label, use: optional(oneOf('needed', 'read', 'stale')) }), 8),
      5,
    ),
    isColumnar: flag,
  }),
})

const stores = object({
  source: store,
  copy: store,
  transfer: optional(object({ title: label, events: list(eventNumber, 2_000) })),
  isCumulative: flag,
  scanTitle: label,
  latency: object({ title: label, maxMs: positive }),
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
    stores: optional(stores),
  }),
  parts: ['index', 'table', 'history'],
}
