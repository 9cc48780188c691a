import {
  eventNumber,
  figure,
  flag,
  integer,
  label,
  list,
  object,
  oneOf,
  optional,
  positive,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const logEntry = {
  replica: label,
  index: integer,
  term: optional(integer),
  value: optional(label),
  key: optional(label),
  isRemoved: flag,
}
const replicaChange = {
  replica: label,
  role: optional(label),
  detail: optional(label),
  isLeader: flag,
  term: optional(integer),
  committed: optional(integer),
  applied: optional(integer),
  firstIndex: optional(integer),
}
const message = {
  from: label,
  to: label,
  endEvent: optional(eventNumber),
  text: optional(label),
  term: optional(integer),
}
const request = {
  replica: label,
  value: label,
  isRead: flag,
  endEvent: optional(eventNumber),
  outcome: optional(oneOf('ok', 'rejected', 'failed', 'stale', 'wrong')),
}

const sessionCall = object({
  event: eventNumber,
  replica: label,
  text: label,
  isRead: flag,
  endEvent: optional(eventNumber),
})
const readback = object({
  sessions: records({
    key: label,
    value: label,
    index: optional(integer),
    confirmedEvent: optional(eventNumber),
    endEvent: optional(eventNumber),
    shown: optional(label),
    isStale: flag,
    calls: list(sessionCall, 12),
  }),
  rows: records({ replica: label, key: label, value: label }, 'replica'),
})
const topic = object({
  producer: label,
  policy: label,
  partitions: list(label, 8),
  consumers: records({ name: label }, 'name'),
  assignments: records({ partition: label, consumer: label }),
  offsets: records({ partition: label, index: integer }),
  deliveries: records({ partition: label, index: integer, problem: optional(label) }),
  totals: optional(records({ key: label, value: label, problem: optional(label) })),
  totalsTitle: optional(label),
})

export const logs: ViewKind = {
  parse: figure({
    entries: records(logEntry, 'replica'),
    replicas: optional(records(replicaChange, 'replica')),
    termName: optional(oneOf('term', 'epoch')),
    majority: optional(positive),
    messages: optional(records(message)),
    requests: optional(records(request)),
    readback: optional(readback),
    topic: optional(topic),
  }),
  parts: ['majority', 'term', 'commit', 'conflict', 'clients', 'lag', 'order'],
}
