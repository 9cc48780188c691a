import {
  figure,
  integer,
  label,
  number,
  oneOf,
  optional,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const stamp = {
  clock: label,
  id: label,
  timestampMs: number,
  counter: integer,
  node: integer,
  parent: optional(label),
}

export const clocks: ViewKind = {
  parse: figure({
    clocks: records({ name: label, readingMs: number, rate: optional(number) }, 'name'),
    stamps: records(stamp, 'clock'),
    measure: oneOf('duplicates', 'order', 'lead'),
  }),
  parts: ['ids'],
}
