import {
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

const version = optional(nonNegative)

export const copies: ViewKind = {
  parse: figure({
    layout: optional(oneOf('entries', 'versions', 'eviction')),
    client: label,
    source: object({ name: label, capacity: optional(label) }),
    cache: optional(
      object({
        name: label,
        title: optional(label),
        note: optional(label),
        capacity: optional(positive),
      }),
    ),
    keys: list(label),
    originals: optional(records({ key: label, value: label, version })),
    copies: optional(
      records({
        key: label,
        value: optional(label),
        version,
        expiresMs: optional(number),
        ttlMs: optional(nonNegative),
        removal: optional(oneOf('deleted', 'evicted', 'lost')),
      }),
    ),
    reads: records({
      key: label,
      result: optional(oneOf('hit', 'miss')),
      endEvent: optional(eventNumber),
      value: optional(label),
      version,
      latencyMs: optional(nonNegative),
      isStale: flag,
      isFailure: flag,
    }),
    queries: records({ servedMs: optional(number), finishedEvent: optional(eventNumber) }),
    latencyScaleMs: optional(positive),
    latencyLimitMs: optional(positive),
    updates: optional(
      records({
        key: label,
        fromEvent: eventNumber,
        version,
        method: optional(label),
        isRejected: flag,
      }),
    ),
    steps: optional(
      records({ text: label, place: oneOf('source', 'margin', 'cache'), isFailure: flag }),
    ),
    orders: optional(records({ keys: list(label) })),
    hitRatioLookups: optional(positive),
  }),
  parts: ['hit', 'miss', 'ttl', 'stale', 'lease', 'queue', 'eviction'],
}
