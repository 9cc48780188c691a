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

const outcome = { endEvent: optional(eventNumber), isFailure: flag }
const visit = {
  station: label,
  arrivedEvent: optional(eventNumber),
  servedMs: optional(number),
  finishedEvent: optional(eventNumber),
  isRejected: flag,
  previousEvent: optional(eventNumber),
  connectedEvent: optional(eventNumber),
  workedEvent: optional(eventNumber),
  recordedMs: optional(number),
  handlerMs: optional(number),
  ...outcome,
}
const station = {
  name: label,
  detail: optional(label),
  exclusion: optional(label),
  capacity: optional(nonNegative),
}
const pool = object({
  owner: label,
  stations: list(label, 2),
  connections: nonNegative,
  limit: optional(nonNegative),
})
const sample = {
  load: nonNegative,
  throughput: nonNegative,
  goodput: optional(nonNegative),
  latencyMs: optional(nonNegative),
}

export const queues: ViewKind = {
  parse: figure({
    layout: optional(oneOf('servers', 'retries', 'pool', 'timers', 'curve')),
    dispatcher: object({ name: label, policy: label, inflow: label }),
    stations: records(station, 'name'),
    visits: records(visit, 'station'),
    requests: records(outcome),
    probes: optional(records({ station: label, isFailure: flag }, 'station')),
    marks: optional(records({ text: label })),
    timeoutMs: optional(positive),
    chartMax: optional(positive),
    pools: optional(list(pool, 2)),
    samples: optional(records(sample)),
    alarmMs: optional(positive),
    readings: optional(records({ name: label, value: nonNegative, isFailure: flag }, 'name')),
  }),
  parts: ['shares', 'latency'],
}
