import {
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

export const architecture: ViewKind = {
  parse: figure({
    nodes: list(object({ name: label, box: list(nonNegative, 4), about: optional(label) })),
    routes: records({
      title: label,
      hops: records({ from: label, to: label, label, isFailure: flag }),
      rows: records({ node: label, key: label, text: label, isWrong: flag }),
    }),
  }),
  parts: [],
}
