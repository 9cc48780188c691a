import {
  eventNumber,
  figure,
  label,
  list,
  number,
  object,
  oneOf,
  optional,
  positive,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const maxPoints = 2_000
const point = { x: number, y: number }
const ids = list(label, maxPoints)
const problem = optional(oneOf('missing', 'wrong'))

export const nearby: ViewKind = {
  parse: figure({
    server: label,
    noun: label,
    extentM: positive,
    points: records({ id: label, ...point }),
    searches: records({
      endEvent: optional(eventNumber),
      ...point,
      radiusM: positive,
      cells: records({ name: label, ...point, width: positive, height: positive, ids }),
      results: list(object({ id: label, distanceM: number, problem }), maxPoints),
    }),
  }),
  parts: ['results'],
}
