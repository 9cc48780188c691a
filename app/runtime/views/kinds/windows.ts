import type { WindowsData } from '../../../sdk/orrery.d.ts'
import {
  figure,
  flag,
  label,
  nonNegative,
  number,
  optional,
  positive,
  records,
  ViewDataError,
  type ViewKind,
} from '../view-parsers.ts'

const parseFields = figure({
  events: records({ lane: label, atMs: number, isRejected: flag, isLate: flag }, 'lane'),
  windowMs: optional(positive),
  limit: optional(nonNegative),
  windows: optional(records({ lane: label, fromMs: number, toMs: number, count: number }, 'lane')),
  watermarks: optional(records({ atMs: number })),
  fromMs: optional(number),
  toMs: optional(number),
})

export const windows: ViewKind = {
  parse(value, path, context) {
    const data = parseFields(value, path, context) as WindowsData
    if (data.limit !== undefined && data.windowMs === undefined)
      throw new ViewDataError('data.limit requires data.windowMs, the period to which it applies.')
    return data
  },
  parts: [],
}
