import {
  figure,
  flag,
  integer,
  label,
  list,
  nonNegative,
  number,
  object,
  optional,
  positive,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const entry = { key: label, count: number }
const comparison = { ...entry, actual: number, isWrong: flag }

export const sketch: ViewKind = {
  parse: figure({
    owner: label,
    truthTitle: label,
    limitKb: positive,
    memory: records({ kb: nonNegative }),
    overflows: records({}),
    inputs: records({ distinct: nonNegative }),
    contents: records({
      rows: optional(list(list(number, 256), 5)),
      size: optional(nonNegative),
      entries: optional(list(object(entry), 23)),
    }),
    lookups: records({ ...comparison, columns: list(integer, 5) }),
    rankings: records({ reported: list(object(comparison), 3), actual: list(object(entry), 3) }),
  }),
  parts: ['ranking'],
}
