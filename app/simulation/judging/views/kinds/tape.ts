import {
  eventNumber,
  figure,
  flag,
  label,
  list,
  nonNegative,
  nullable,
  number,
  object,
  oneOf,
  optional,
  type Parser,
  positive,
  records,
  unsortedRecords,
  type ViewKind,
} from '../view-parsers.ts'

const track = object({ title: label, detail: optional(label) })
const entry = eventNumber
const lossEvent = optional(eventNumber)
const laterEvent = optional(eventNumber)
const summaries = records({ numbers: list(object({ value: number, label, isFailure: flag }), 2) })
const keys = list(label, 1_000)

const requests = figure({
  layout: optional(oneOf()),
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
  summaries,
  scale: optional(positive),
})

const layouts: Readonly<Record<string, Parser>> = {
  ledger: figure({
    layout: label,
    tracks: object({ changes: track, totals: track, cards: track }),
    unit: label,
    columns: positive,
    scale: positive,
    changes: records({
      command: optional(label),
      name: label,
      value: label,
      total: number,
      overwrittenEvent: laterEvent,
    }),
    replays: records({ from: nonNegative, through: nonNegative }),
    cards: records({
      id: number,
      version: nonNegative,
      title: label,
      text: label,
      status: optional(oneOf('stored', 'failed')),
    }),
    summaries,
  }),
  paging: figure({
    layout: label,
    result: object({ title: label, detail: label }),
    rows: unsortedRecords({ key: label, value: label, removedEvent: laterEvent }),
    pages: records({
      readEvent: eventNumber,
      keys,
      query: label,
      note: optional(label),
      isBackward: flag,
      isScan: flag,
      repeated: keys,
      skipped: keys,
    }),
    summaries,
  }),
  layers: figure({
    layout: label,
    speedInstance: label,
    nouns: object({ records: label, result: label, valid: label, invalid: label }),
    records: records({ isValid: flag }),
    jobs: records({
      cutoff: nonNegative,
      resultEvent: laterEvent,
      endEvent: laterEvent,
      count: optional(number),
    }),
    recent: records({ position: positive, removedEvent: laterEvent }),
    answers: records({
      count: number,
      batchCount: nullable(number),
      recentCount: optional(nullable(number)),
      isFailure: flag,
    }),
    batchDetail: optional(label),
    speedDetail: optional(label),
  }),
  pod: figure({
    layout: label,
    application: label,
    sender: optional(label),
    receiver: label,
    deletedEvent: laterEvent,
    lines: records({
      text: label,
      storedEvent: laterEvent,
      storedText: optional(label),
      lostEvent: laterEvent,
    }),
    sends: records({}),
  }),
}
const layoutName = oneOf(...Object.keys(layouts))

export const tape: ViewKind = {
  parse(value, path, context) {
    const layout = (value as { layout?: unknown } | null | undefined)?.layout
    const name = layout === undefined ? undefined : layoutName(layout, `${path}.layout`, context)
    return (name === undefined ? requests : layouts[name as string]!)(value, path, context)
  },
  parts: ['rows', 'totals', 'replies'],
}
