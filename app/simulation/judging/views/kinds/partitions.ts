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

const maxItems = 2_000
const position = optional(nonNegative)
const endEvent = optional(eventNumber)

export const partitions: ViewKind = {
  parse: figure({
    nodes: list(object({ name: label, position }), 6),
    partitions: list(object({ id: string, columns: label, text: label, position }), maxItems),
    rows: records({
      node: label,
      partition: string,
      key: string,
      text: label,
      state: optional(oneOf('missing', 'repaired', 'expired')),
    }),
    pending: records({ node: label, kind: oneOf('write', 'hint'), endEvent }),
    requests: records({
      endEvent,
      text: label,
      reply: label,
      isWrite: flag,
      isFailure: flag,
      calls: records({
        coordinator: label,
        replica: label,
        partition: string,
        keys: list(string, maxItems),
      }),
      results: list(
        object({ text: label, problem: optional(oneOf('missing', 'wrong')) }),
        maxItems,
      ),
    }),
    maxRows: positive,
    maxWriteMs: positive,
    table: optional(
      object({ machine: label, title: label, rows: records({ key: label, text: label }) }),
    ),
  }),
  parts: ['request'],
}
