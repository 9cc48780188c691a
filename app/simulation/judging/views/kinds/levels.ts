import {
  eventNumber,
  figure,
  flag,
  integer,
  label,
  list,
  object,
  optional,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const entries = list(object({ key: label, value: optional(label) }))

export const levels: ViewKind = {
  parse: figure({
    owner: label,
    keys: list(label, 16),
    memtables: records({ entries }),
    files: records({ name: label, entries }),
    manifests: records({
      files: list(object({ name: label, level: integer, filter: optional(label) })),
    }),
    reads: records({
      endEvent: eventNumber,
      from: label,
      to: label,
      result: label,
      isWrong: flag,
      opened: records({ name: label }),
    }),
    probes: optional(records({ key: label, filter: label, positions: list(integer) })),
  }),
  parts: [],
}
