import {
  annotations,
  eventNumber,
  figure,
  flag,
  label,
  list,
  nonNegative,
  object,
  oneOf,
  optional,
  positive,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const maxLanes = 128
const text = optional(label)

const span = {
  lane: nonNegative,
  parentLane: optional(nonNegative),
  endEvent: optional(eventNumber),
  role: optional(oneOf('client', 'call', 'work', 'context')),
  label: text,
  result: text,
  outcome: optional(oneOf('failed', 'late', 'empty')),
  abandonEvent: optional(eventNumber),
}
const part = {
  key: label,
  value: label,
  note: text,
  state: oneOf('pending', 'held', 'done', 'failed'),
  lane: optional(nonNegative),
}

export const spans: ViewKind = {
  parse: figure({
    lanes: list(object({ name: label, detail: text, instance: text }), maxLanes),
    traces: records({
      title: label,
      detail: text,
      endEvent: optional(eventNumber),
      scaleMs: positive,
      limit: optional(object({ afterMs: positive, text: label })),
      isFeatured: flag,
      spans: records(span),
      parts: records(part, 'key'),
      statuses: annotations,
    }),
  }),
  parts: ['result'],
}
