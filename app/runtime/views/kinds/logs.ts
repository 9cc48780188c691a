import {
  eventNumber,
  figure,
  flag,
  integer,
  label,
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

export const logs: ViewKind = {
  parse: figure({
    entries: records(logEntry, 'replica'),
    replicas: optional(records(replicaChange, 'replica')),
    termName: optional(oneOf('term', 'epoch')),
    majority: optional(positive),
    messages: optional(records(message)),
    requests: optional(records(request)),
  }),
  parts: ['majority', 'term', 'commit', 'conflict', 'clients'],
}
