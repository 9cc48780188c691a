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
const router = object({ name: label, title: text, detail: text })
const routes = records({
  router: label,
  key: label,
  label: text,
  detail: text,
  targets: list(label),
  share: optional(nonNegative),
  expiresMs: optional(number),
})
const requests = records({
  client: text,
  router: text,
  route: text,
  target: text,
  group: text,
  previous: text,
  endEvent: optional(eventNumber),
  outcome: optional(oneOf('retried', 'failed', 'wrong')),
  error: text,
})
const targets = records(
  { name: label, group: text, detail: text, fault: text, rows: names, reads: names, writes: names },
  'name',
)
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
    layout: optional(
      oneOf('instances', 'clients', 'tests', 'caches', 'regions', 'registry', 'pod'),
    ),
    tally: label,
    tallyLimit: optional(nonNegative),
    groups: optional(list(group)),
    hasFrames: flag,
    routers: optional(list(router, 12)),
    directory: optional(router),
    messages: optional(records({ peer: label, text, isFailure: flag })),
    routes: optional(routes),
    targets: optional(targets),
    requests: optional(requests),
    clients: optional(list(label, 1_000)),
    marks: optional(records({ text: label, label: text })),
    history: optional(oneOf('lanes', 'bars')),
    store: optional(store),
    gauge: optional(gauge),
    scores: optional(records({ test: integer, size: nonNegative, score: number, hasWinner: flag })),
  }),
  parts: ['clients', 'targets', 'store', 'history', 'directory'],
}
