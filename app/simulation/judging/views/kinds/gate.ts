import {
  eventNumber,
  figure,
  flag,
  label,
  nonNegative,
  number,
  object,
  oneOf,
  optional,
  period,
  positive,
  records,
  type ViewKind,
} from '../view-parsers.ts'

export const gate: ViewKind = {
  parse: figure({
    gate: label,
    algorithm: label,
    server: object({ name: label, capacity: label }),
    clients: object({ subject: label, others: optional(label) }),
    limit: optional(object({ text: label, count: nonNegative, windowMs: positive })),
    requests: records({
      isSubject: flag,
      rejectedWith: optional(label),
      admittedEvent: optional(eventNumber),
      servedMs: optional(number),
      finishedEvent: optional(eventNumber),
      endEvent: optional(eventNumber),
      latencyMs: optional(nonNegative),
      isFailure: flag,
    }),
    store: optional(
      object({
        shape: oneOf('bucket', 'counter', 'slots'),
        max: positive,
        perMs: optional(number),
        isSetting: flag,
      }),
    ),
    latencyScaleMs: optional(positive),
    levels: optional(records({ value: number, window: optional(period) })),
    breaker: optional(
      object({
        modes: records({ mode: oneOf('closed', 'open', 'half-open') }),
        calls: records({
          endEvent: optional(eventNumber),
          arrivedEvent: optional(eventNumber),
          finishedEvent: optional(eventNumber),
          isProbe: flag,
          isFailure: flag,
        }),
        threshold: optional(positive),
        openMs: optional(positive),
        usualWaiting: nonNegative,
        backlog: oneOf('gate', 'server'),
        scale: positive,
      }),
    ),
  }),
  parts: ['limiter', 'queue', 'latency'],
}
