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
  positive,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const verdict = optional(oneOf('blocked', 'failed', 'violation'))

const line = object({
  key: label,
  value: optional(label),
  state: optional(oneOf('changed', 'wrong')),
})

const map = object({
  cards: records(
    {
      id: label,
      shape: oneOf('service', 'table', 'frame', 'value'),
      title: label,
      box: list(nonNegative, 4),
      lines: optional(list(line)),
    },
    'id',
  ),
  crossings: records({
    from: label,
    to: label,
    label: optional(label),
    note: optional(label),
    isFailure: flag,
  }),
  marks: optional(records({ text: label })),
  countsCrossings: flag,
})

export const boundaries: ViewKind = {
  parse: figure({
    nodes: list(
      object({
        name: label,
        instance: optional(label),
        isClient: flag,
        column: nonNegative,
        row: nonNegative,
        rows: optional(positive),
        boundary: optional(label),
        contents: optional(list(label)),
      }),
    ),
    requests: records({
      path: list(label),
      label,
      forwardedLabel: optional(label),
      isContrasted: flag,
      endEvent: optional(eventNumber),
      status: optional(label),
      verdict,
      latencyMs: optional(nonNegative),
    }),
    work: optional(records({ node: label, endEvent: optional(eventNumber) })),
    tally: object({ label, verdict }),
    map: optional(map),
  }),
  parts: [],
}
