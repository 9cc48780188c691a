import type { WindowsData } from '../../../sdk/orrery.d.ts'
import {
  figure,
  flag,
  label,
  list,
  nonNegative,
  number,
  optional,
  positive,
  records,
  ViewDataError,
  type ViewKind,
} from '../view-parsers.ts'

const flags = { isRejected: flag, isLate: flag, isFailure: flag, isRetried: flag }

const parseFields = figure({
  events: records({ lane: label, atMs: number, ...flags }, 'lane'),
  windowMs: optional(positive),
  limit: optional(nonNegative),
  windows: optional(records({ lane: label, fromMs: number, toMs: number, count: number }, 'lane')),
  watermarks: optional(records({ atMs: number })),
  fromMs: optional(number),
  toMs: optional(number),
  instances: optional(list(label, 4)),
  budget: optional(nonNegative),
})

export const windows: ViewKind = {
  parse(value, path, context) {
    const data = parseFields(value, path, context) as WindowsData
    if (data.limit !== undefined && data.windowMs === undefined)
      throw new ViewDataError('data.limit requires data.windowMs, the period to which it applies.')
    return data
  },
  parts: ['outages', 'budget'],
}
