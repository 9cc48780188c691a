import {
  figure,
  flag,
  label,
  nonNegative,
  optional,
  positive,
  records,
  string,
  type ViewKind,
} from '../view-parsers.ts'

const placement = { position: nonNegative, owner: label, isRemoved: flag }

export const ring: ViewKind = {
  parse: figure({
    size: optional(positive),
    tokens: optional(records(placement, 'owner')),
    keys: optional(records({ key: string, ...placement }, 'owner')),
    maxMoved: optional(nonNegative),
  }),
  parts: [],
}
