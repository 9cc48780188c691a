import {
  eventNumber,
  figure,
  flag,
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

const tone = optional(oneOf('subject', 'other', 'third', 'context'))
const endEvent = optional(eventNumber)
const holder = object({
  name: label,
  title: label,
  note: optional(label),
  emptyText: optional(label),
  isMissing: flag,
  box: optional(list(number, 4)),
  keys: optional(list(label, 200)),
  columns: optional(positive),
})
const rowState = optional(oneOf('lost', 'wrong', 'tombstone', 'deleted', 'stale', 'missing'))
const tokens = optional(object({ left: number, total: number }))

export const replicas: ViewKind = {
  parse: figure({
    holders: list(holder, 6),
    layout: optional(oneOf('aligned', 'separate', 'placed')),
    links: optional(records({ from: label, to: label, text: label, tone, isFailure: flag })),
    legend: optional(list(object({ text: label, tone, state: rowState }), 6)),
    store: optional(holder),
    router: optional(label),
    oneWayLabel: optional(label),
    clients: list(label),
    rows: records({
      holder: label,
      key: label,
      text: label,
      tone,
      state: rowState,
      from: optional(label),
      rank: optional(number),
      share: optional(number),
    }),
    summaries: optional(records({ holder: label, text: label, tokens, isFailure: flag })),
    transfers: optional(
      records({ from: label, to: label, text: label, tone, endEvent, isFailure: flag }),
    ),
    requests: records({
      client: label,
      holder: label,
      text: label,
      key: optional(label),
      tone,
      endEvent,
      reply: label,
      outcome: optional(oneOf('rejected', 'wrong', 'failed')),
      lines: optional(list(object({ key: label, tone, isMissing: flag }), 3)),
    }),
    totals: optional(records({ value: number, label, isFailure: flag })),
  }),
  parts: ['replicas', 'store', 'responses'],
}
