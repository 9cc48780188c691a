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
  shape: oneOf('service', 'queue', 'line', 'table', 'topic', 'frame', 'hub', 'exchange', 'tally'),
  box,
  title: optional(label),
  detail: optional(label),
  rows: optional(positive),
  tone: optional(tone),
  ids: optional(list(label)),
  event: optional(eventNumber),
})
const route = object({
  from: label,
  to: label,
  label: optional(label),
  isVertical: flag,
  errors: optional(records({})),
})
const stay = {
  id: label,
  place: label,
  from: optional(label),
  endEvent: optional(eventNumber),
  note: optional(label),
  status: optional(oneOf('missing', 'wrong', 'done')),
  tone: optional(tone),
}
const step = {
  id: label,
  from: label,
  to: optional(label),
  text: label,
  status: optional(oneOf('reply', 'lost', 'wrong')),
  tone: optional(tone),
}
const boundQueue = object({
  place: label,
  bindings: list(list(label)),
  result: oneOf('copied', 'skipped', 'missed'),
})
const routing = {
  id: label,
  title: label,
  exchange: optional(label),
  words: list(label),
  endEvent: eventNumber,
  queues: list(boundQueue),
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
    routes: optional(list(route)),
    messages: optional(records({ id: label })),
    stays: optional(records(stay)),
    failures: optional(records({ id: label, endEvent: optional(eventNumber) })),
    notes: optional(records({ place: label, text: label, isFailure: flag })),
    counters: list(object({ label, events: records({}), isFailure: flag }), 6),
    tracks: list(track, 8),
    legend: optional(list(object({ tone, label }), 4)),
    featured: optional(label),
    steps: optional(records(step)),
    routings: optional(records(routing)),
  }),
  parts: ['counters', 'history'],
}
