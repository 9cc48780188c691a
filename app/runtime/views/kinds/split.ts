import {
  eventNumber,
  figure,
  flag,
  integer,
  label,
  list,
  nonNegative,
  number,
  object,
  oneOf,
  optional,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const text = optional(label)
const names = optional(list(label))
const group = object({ name: label, color: oneOf('subject', 'other', 'third'), detail: text })
const routes = records({
  router: label,
  key: label,
  label: text,
  targets: list(label),
  share: optional(nonNegative),
  expiresMs: optional(number),
})
const requests = records({
  client: text,
  router: text,
  target: text,
  group: text,
  previous: text,
  endEvent: optional(eventNumber),
  outcome: optional(oneOf('retried', 'failed', 'wrong')),
})
const store = object({
  name: label,
  fields: records({ name: label, detail: text, state: optional(oneOf('missing', 'violation')) }),
})
const gauge = object({
  name: label,
  points: records({ value: number }),
  limits: list(object({ label, value: number }), 2),
})

export const split: ViewKind = {
  parse: figure({
    layout: optional(oneOf('instances', 'clients', 'tests')),
    tally: label,
    tallyLimit: optional(nonNegative),
    groups: optional(list(group)),
    hasFrames: flag,
    routers: optional(list(object({ name: label, detail: text }), 4)),
    routes: optional(routes),
    targets: optional(
      records({ name: label, group: text, detail: text, reads: names, writes: names }, 'name'),
    ),
    requests: optional(requests),
    clients: optional(list(label, 1_000)),
    marks: optional(records({ text: label, label: text })),
    history: optional(oneOf('lanes', 'bars')),
    store: optional(store),
    gauge: optional(gauge),
    scores: optional(records({ test: integer, size: nonNegative, score: number, hasWinner: flag })),
  }),
  parts: ['clients', 'targets', 'store', 'history'],
}
