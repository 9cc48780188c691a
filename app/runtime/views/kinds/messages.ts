import {
  eventNumber,
  figure,
  flag,
  label,
  list,
  nonNegative,
  object,
  oneOf,
  optional,
  type Parser,
  positive,
  records,
  reject,
  type ViewKind,
} from '../view-parsers.ts'

const tone = oneOf('subject', 'other', 'cost', 'context')
const box: Parser = (value, path, context) =>
  Array.isArray(value) && value.length === 4
    ? list(nonNegative)(value, path, context)
    : reject(path, 'an array of four percentages', value)
const place = object({
  name: label,
  shape: oneOf('service', 'queue', 'line', 'table', 'topic', 'frame'),
  box,
  title: optional(label),
  detail: optional(label),
  rows: optional(positive),
  tone: optional(tone),
})
const stay = {
  id: label,
  place: label,
  from: optional(label),
  endEvent: optional(eventNumber),
  note: optional(label),
  status: optional(oneOf('missing', 'wrong', 'done')),
}
const track = object({
  title: label,
  instance: optional(label),
  backlog: optional(label),
  maxMs: optional(positive),
  marks: optional(records({ durationMs: optional(nonNegative), isFailure: flag })),
  bars: optional(records({ endEvent: eventNumber, tone })),
})

export const messages: ViewKind = {
  parse: figure({
    places: list(place),
    routes: optional(list(object({ from: label, to: label, label: optional(label) }))),
    messages: optional(records({ id: label })),
    stays: optional(records(stay)),
    failures: optional(records({ id: label, endEvent: optional(eventNumber) })),
    notes: optional(records({ place: label, text: label, isFailure: flag })),
    counters: list(object({ label, events: records({}), isFailure: flag }), 6),
    tracks: list(track, 8),
    legend: optional(list(object({ tone, label }), 4)),
    featured: optional(label),
  }),
  parts: ['counters', 'history'],
}
