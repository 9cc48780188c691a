import type { WindowsData } from '../../../../model/sdk/orrery.d.ts'
import {
  figure,
  flag,
  label,
  list,
  nonNegative,
  number,
  object,
  oneOf,
  optional,
  period,
  positive,
  records,
  ViewDataError,
  type ViewKind,
} from '../view-parsers.ts'

const flags = { isRejected: flag, isLate: flag, isFailure: flag, isRetried: flag }

const results = object({
  noun: label,
  rule: label,
  rows: records({
    title: label,
    window: optional(period),
    times: list(number),
    text: label,
    message: optional(object({ text: label, verdict: optional(oneOf('missing', 'wrong')) })),
  }),
  headlines: records({ value: number, label, isFailure: flag }),
  boundaryMs: optional(positive),
})

const scoreboards = object({
  lanes: list(label, 2),
  windowName: label,
  boards: list(object({ instance: label, title: label, detail: label }), 2),
  scores: records({ board: label, values: list(nonNegative, 2) }),
  marks: records({ board: label, text: label }),
})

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
  results: optional(results),
  scoreboards: optional(scoreboards),
})

export const windows: ViewKind = {
  parse(value, path, context) {
    const data = parseFields(value, path, context) as WindowsData
    if (data.limit !== undefined && data.windowMs === undefined)
      throw new ViewDataError('data.limit requires data.windowMs, the period to which it applies.')
    if (data.scoreboards !== undefined && data.windowMs === undefined)
      throw new ViewDataError('data.scoreboards requires data.windowMs, the length of a window.')
    return data
  },
  parts: ['outages', 'budget'],
}
