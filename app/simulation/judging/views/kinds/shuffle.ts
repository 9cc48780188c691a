import {
  eventNumber,
  figure,
  flag,
  label,
  list,
  nonNegative,
  object,
  optional,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const splits = list(nonNegative, 4_096)
const endEvent = optional(eventNumber)

export const shuffle: ViewKind = {
  parse: figure({
    titles: object({ map: label, reduce: label }),
    note: label,
    workers: list(label, 16),
    splitCount: nonNegative,
    partitions: list(object({ number: nonNegative, key: label }), 3),
    maps: records({
      worker: label,
      split: nonNegative,
      text: label,
      endEvent,
      isFailure: flag,
      values: optional(list(label, 3)),
    }),
    reduces: records({
      worker: label,
      partition: nonNegative,
      fetches: records({ worker: label, splits, missing: splits, pairs: nonNegative }),
      endEvent,
      result: optional(label),
      expected: optional(label),
    }),
    statuses: records({ text: label, isFailure: flag }),
  }),
  parts: ['map', 'shuffle', 'reduce'],
}
