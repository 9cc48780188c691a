/**
 * A run's own tables as SQL sees them, written once: Postgres' definitions, the views of an
 * instant, the reference beside the query box and the one in the authors' guide come from here.
 */

/** A column; `type` is Postgres' name for it. */
export interface RunColumn {
  readonly name: string
  readonly type: 'integer' | 'numeric' | 'double precision' | 'text' | 'boolean' | 'jsonb'
  readonly says: string
  /**
   * It is known once the event in this column has happened. At an instant before, it is null, or
   * `meanwhile`.
   */
  readonly since?: string
  readonly meanwhile?: string
}

/** A table. One without an `event` column is of the whole run. */
export interface RunTable {
  readonly name: string
  readonly says: string
  readonly columns: readonly RunColumn[]
}

type Row = readonly [name: string, type: RunColumn['type'], says: string]

const plain = (rows: readonly Row[]): RunColumn[] =>
  rows.map(([name, type, says]) => ({ name, type, says }))
const since = (event: string, rows: readonly Row[]): RunColumn[] =>
  plain(rows).map((column) => ({ ...column, since: event }))

/** The tables. All times are virtual ms; `event` is the row of the trace. */
export const runTables: readonly RunTable[] = [
  {
    name: 'events',
    says: 'Every row of the trace.',
    columns: plain([
      ['event', 'integer', 'its number, from 1'],
      ['at_ms', 'numeric', 'when'],
      ['kind', 'text', 'send, receive, deliver, execute, crash, log, …'],
      ['instance', 'text', 'who: order, server#2, broker'],
      ['service', 'text', 'the service that is an instance of'],
      ['peer', 'text', 'whom; null for nobody'],
      ['name', 'text', 'method, topic, SQL, path in state'],
      ['line', 'integer', "line in the service's file, where known"],
      ['parent', 'integer', 'the event that woke this code'],
      ['request', 'integer', 'the event of the request it is work for'],
      ['value', 'double precision', 'rows, attempt, µs of work, the call an answer belongs to'],
      ['payload', 'jsonb', 'what it carries'],
    ]),
  },
  {
    name: 'messages',
    says: 'Whatever was sent from one to another: calls and their answers, events and deliveries.',
    columns: [
      ...plain([
        ['event', 'integer', 'where it left'],
        ['sent_ms', 'numeric', 'when'],
        ['kind', 'text', 'call, reply, error, publish, delivery'],
        ['name', 'text', 'method, topic or queue'],
        ['sender', 'text', 'instance, load or broker'],
        ['receiver', 'text', 'the same'],
        ['service', 'text', 'the service it went to'],
        ['request', 'integer', 'the event of the request it belongs to'],
        ['payload', 'jsonb', 'what it carries'],
      ]),
      {
        name: 'end_event',
        type: 'integer',
        says: 'where it arrived or was lost',
        since: 'end_event',
      },
      ...since('end_event', [
        ['received_ms', 'numeric', 'when it arrived; null if it did not'],
        ['lost', 'boolean', 'it was lost on its way'],
      ]),
    ],
  },
  {
    name: 'calls',
    says: "One row a call, the load's requests included.",
    columns: [
      ...plain([
        ['event', 'integer', 'the call'],
        ['sent_ms', 'numeric', 'when'],
        ['caller', 'text', 'instance or load'],
        ['callee', 'text', 'the instance that was chosen'],
        ['service', 'text', 'its service'],
        ['method', 'text', 'what was called'],
        ['payload', 'jsonb', 'with what'],
        ['request', 'integer', 'the event of the request it is part of'],
        ['is_request', 'boolean', 'the load made it'],
      ]),
      { name: 'end_event', type: 'integer', says: 'its end', since: 'end_event' },
      {
        name: 'outcome',
        type: 'text',
        says: 'ok, failed, timeout, refused, lost, pending',
        since: 'end_event',
        meanwhile: "'pending'",
      },
      ...since('end_event', [
        ['end_ms', 'numeric', 'when'],
        ['latency_ms', 'numeric', 'from call to end'],
        ['result', 'jsonb', 'what it answered'],
        ['error', 'text', 'why it failed'],
      ]),
    ],
  },
  {
    name: 'spans',
    says: 'Stretches of work as the Trace pane draws them.',
    columns: [
      ...plain([
        ['event', 'integer', 'where it began'],
        ['from_ms', 'numeric', 'when'],
        [
          'kind',
          'text',
          'call, handler, delivery, queued, stored, publish, statement, sleep, work',
        ],
        ['name', 'text', 'method, topic, SQL'],
        ['instance', 'text', 'where'],
        ['service', 'text', 'its service'],
        ['above', 'integer', 'the event at which the span around it began'],
        ['request', 'integer', 'the event of the request it is work for'],
      ]),
      { name: 'end_event', type: 'integer', says: 'where it ended', since: 'end_event' },
      ...since('end_event', [
        ['to_ms', 'numeric', 'when'],
        ['duration_ms', 'numeric', 'from its beginning to its end'],
        ['failed', 'boolean', 'it ended in an error, or died with its instance'],
      ]),
    ],
  },
  {
    name: 'checks',
    says: 'What the checks said of the whole run.',
    columns: plain([
      ['name', 'text', ''],
      ['kind', 'text', 'always, eventually, sometimes'],
      ['held', 'boolean', 'of a sometimes: it was seen'],
      ['event', 'integer', 'its witness'],
      ['because', 'text', 'in words'],
      ['witnesses', 'integer', 'how many'],
      ['judged', 'boolean', 'false: nothing can be said, and because tells why'],
    ]),
  },
  {
    name: 'metrics',
    says: 'Totals of every metric over the whole run; latencies in ms.',
    columns: plain([
      ['name', 'text', 'order.placeOrder, clients.placeOrder, …'],
      ['count', 'integer', 'samples'],
      ['rate', 'double precision', 'per virtual second'],
      ['mean', 'double precision', ''],
      ['p50', 'double precision', ''],
      ['p95', 'double precision', ''],
      ['p99', 'double precision', ''],
      ['p999', 'double precision', ''],
      ['max', 'double precision', ''],
      ['value', 'double precision', 'last value, of a gauge'],
    ]),
  },
]

/** Tables of the whole run: at an instant they are what they are at the end. */
export const wholeRunTables: readonly string[] = ['checks', 'metrics']

/** A name as it must be written in SQL: in quotes where it is a reserved word. */
export function sqlName(name: string): string {
  return /^[a-z_][a-z0-9_]*$/.test(name) && !reserved.has(name)
    ? name
    : `"${name.replaceAll('"', '""')}"`
}

/** Reserved words of PostgreSQL that one might take for a service or a table. */
const reserved = new Set(
  `all analyse analyze and any array as asc both case cast check collate column constraint create
  default desc distinct do else end except false fetch for foreign from grant group having in
  initially intersect into lateral leading limit not null offset on only or order placing primary
  references returning select some table then to trailing true union unique user using variadic
  when where window with`.split(/\s+/),
)
