import {
  eventNumber,
  figure,
  flag,
  label,
  list,
  number,
  object,
  optional,
  positive,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const maxItems = 2_000
const point = { x: number, y: number }
const endEvent = optional(eventNumber)

export const areas: ViewKind = {
  parse: figure({
    shards: list(label, 4),
    noun: label,
    cells: list(object({ shard: label, ...point, width: positive, height: positive }), maxItems),
    points: list(object(point), maxItems),
    searches: records({
      endEvent,
      ...point,
      radiusM: positive,
      isFailure: flag,
      calls: records({ shard: label, endEvent }),
    }),
    maxLatencyMs: positive,
  }),
  parts: [],
}
