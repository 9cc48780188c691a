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
  }),
  parts: [],
}
