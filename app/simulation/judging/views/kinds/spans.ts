import {
  annotations,
  eventNumber,
  figure,
  flag,
  label,
  list,
  nonNegative,
  number,
  object,
  oneOf,
  optional,
  positive,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const maxLanes = 256
const maxSeries = 5
const text = optional(label)

const span = {
  lane: nonNegative,
  parentLane: optional(nonNegative),
  endEvent: optional(eventNumber),
  role: optional(oneOf('client', 'call', 'hedge', 'work', 'context')),
  label: text,
  result: text,
  outcome: optional(oneOf('failed', 'late', 'empty')),
  abandonEvent: optional(eventNumber),
  arriveEvent: optional(eventNumber),
  replyEvent: optional(eventNumber),
  size: optional(object({ bytes: nonNegative, usedBytes: nonNegative, unusedText: text })),
  node: optional(object({ traceId: label, id: label, parentId: text, selfMs: optional(number) })),
}
const lane = object({
  name: label,
  detail: text,
  instance: text,
  place: optional(object({ column: nonNegative, row: nonNegative })),
  callers: optional(list(nonNegative)),
  network: text,
})
const series = object({
  name: label,
  detail: text,
  max: positive,
  maxText: text,
  weight: optional(positive),
  isSecondary: flag,
  limit: optional(object({ value: nonNegative, text: label })),
  samples: records({ atMs: number, value: number, summary: label, label: text, isFailure: flag }),
})
const part = {
  key: label,
  value: label,
  note: text,
  state: oneOf('pending', 'held', 'done', 'failed'),
  lane: optional(nonNegative),
}

export const spans: ViewKind = {
  parse: figure({
    layout: optional(oneOf('fan-out', 'page', 'phone', 'tree')),
    lanes: list(lane, maxLanes),
    scaleBytes: optional(positive),
    series: optional(list(series, maxSeries)),
    traces: records({
      title: label,
      detail: text,
      endEvent: optional(eventNumber),
      scaleMs: positive,
      limit: optional(object({ afterMs: positive, text: label })),
      isFeatured: flag,
      lookupEvent: optional(eventNumber),
      spans: records(span),
      parts: records(part, 'key'),
      statuses: annotations,
    }),
  }),
  parts: ['result'],
}
