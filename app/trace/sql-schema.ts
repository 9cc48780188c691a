/**
 * Defines the SQL tables that describe a run. The PostgreSQL definitions, the point-in-time views,
 * and the references in the query pane and the authors' guide are all generated from this file.
 */

/** A column. `type` is its PostgreSQL type, and `says` is its description. */
export interface RunColumn {
  readonly name: string
  readonly type: 'integer' | 'numeric' | 'double precision' | 'text' | 'boolean' | 'jsonb'
  readonly says: string
  /**
   * The column that holds the event at which this value becomes known. Before that event, the value
   * is `meanwhile`, or null by default.
   */
  readonly since?: string
  readonly meanwhile?: string
}

/** A table. A table without an `event` column describes the whole run. */
export interface RunTable {
  readonly name: string
  readonly says: string
  readonly columns: readonly RunColumn[]
}

type ColumnSpec = readonly [name: string, type: RunColumn['type'], says: string]

const defineColumns = (rows: readonly ColumnSpec[]): RunColumn[] =>
  rows.map(([name, type, says]) => ({ name, type, says }))
const defineLateColumns = (event: string, rows: readonly ColumnSpec[]): RunColumn[] =>
  defineColumns(rows).map((column) => ({ ...column, since: event }))

/** The tables of a run. Times are in virtual milliseconds, and `event` is a trace row. */
export const runTables: readonly RunTable[] = [
  {
    name: 'events',
    says: 'Every row of the trace.',
    columns: defineColumns([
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
      ...defineColumns([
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
      ...defineLateColumns('end_event', [
        ['received_ms', 'numeric', 'when it arrived; null if it did not'],
        ['lost', 'boolean', 'it was lost on its way'],
      ]),
    ],
  },
  {
    name: 'calls',
    says: "One row a call, the load's requests included.",
    columns: [
      ...defineColumns([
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
      ...defineLateColumns('end_event', [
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
      ...defineColumns([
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
      ...defineLateColumns('end_event', [
        ['to_ms', 'numeric', 'when'],
        ['duration_ms', 'numeric', 'from its beginning to its end'],
        ['failed', 'boolean', 'it ended in an error, or died with its instance'],
      ]),
    ],
  },
  {
    name: 'checks',
    says: 'What the checks said of the whole run.',
    columns: defineColumns([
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
    columns: defineColumns([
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

/** The tables that always show the final result, regardless of the selected point in time. */
export const wholeRunTables: readonly string[] = ['checks', 'metrics']

/** Quotes an SQL identifier if it is a reserved word or contains special characters. */
export function sqlName(name: string): string {
  return /^[a-z_][a-z0-9_]*$/.test(name) && !reserved.has(name)
    ? name
    : `"${name.replaceAll('"', '""')}"`
}

/** The PostgreSQL reserved words that could plausibly be the name of a service or table. */
const reserved = new Set(
  `all analyse analyze and any array as asc both case cast check collate column constraint create
  default desc distinct do else end except false fetch for foreign from grant group having in
  initially intersect into lateral leading limit not null offset on only or order placing primary
  references returning select some table then to trailing true union unique user using variadic
  when where window with`.split(/\s+/),
)
