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

const track = object({ title: label, detail: optional(label) })
const entry = eventNumber
const lossEvent = optional(eventNumber)

export const tape: ViewKind = {
  parse: figure({
    instance: label,
    tracks: object({ entries: track, rows: track, totals: track, replies: track }),
    entries: records({
      title: label,
      text: label,
      isRepeat: flag,
      arrivalEvent: optional(eventNumber),
      lossEvent,
    }),
    rows: records({ entry, key: label, text: label, match: optional(entry), isRemoved: flag }),
    totals: records({
      entry,
      total: number,
      change: number,
      note: optional(label),
      isFailure: flag,
    }),
    replies: records({ entry, text: label, lossEvent, isFailure: flag }),
    summaries: records({ numbers: list(object({ value: number, label, isFailure: flag }), 2) }),
    scale: optional(positive),
  }),
  parts: ['rows', 'totals', 'replies'],
}
