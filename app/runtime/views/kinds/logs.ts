import {
  figure,
  flag,
  integer,
  label,
  oneOf,
  optional,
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
  isLeader: flag,
  term: optional(integer),
  committed: optional(integer),
  applied: optional(integer),
  firstIndex: optional(integer),
}

export const logs: ViewKind = {
  parse: figure({
    entries: records(logEntry, 'replica'),
    replicas: optional(records(replicaChange, 'replica')),
    termName: optional(oneOf('term', 'epoch')),
  }),
  parts: [],
}
