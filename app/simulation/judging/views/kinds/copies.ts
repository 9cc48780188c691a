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
const edge = optional(label)
const fields = list(
  object({ name: label, number: nonNegative, value: optional(label), prefix: optional(label) }),
  6,
)

export const copies: ViewKind = {
  parse: figure({
    layout: optional(oneOf('entries', 'versions', 'eviction', 'edges', 'stores', 'fields')),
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
        edge,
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
      edge,
      sourceValue: optional(label),
    }),
    queries: records({
      servedMs: optional(number),
      finishedEvent: optional(eventNumber),
      edge,
      sentEvent: optional(eventNumber),
      endEvent: optional(eventNumber),
    }),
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
    edges: optional(
      list(object({ name: label, place: label, nearMs: nonNegative, farMs: nonNegative }), 3),
    ),
    stores: optional(
      object({
        field: label,
        hasSourceDocuments: flag,
        sourceUse: label,
        copyUse: label,
        outbox: optional(records({ key: label, endEvent: optional(eventNumber) })),
        costs: optional(records({ query: label, store: label, blocks: nonNegative })),
      }),
    ),
    fields: optional(
      object({
        receivers: records({ name: label, title: label, fields }),
        messages: records({
          sender: label,
          receiver: label,
          sent: fields,
          wire: fields,
          decoded: optional(fields),
          outcome: optional(
            object({ event: eventNumber, text: label, amount: optional(number), isFailure: flag }),
          ),
        }),
        track: object({ title: label, detail: label }),
        failureLabel: label,
      }),
    ),
  }),
  parts: ['hit', 'miss', 'ttl', 'stale', 'lease', 'queue', 'eviction', 'wire'],
}
