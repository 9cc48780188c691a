/**
 * Defines the SQL tables that describe a run. The PostgreSQL definitions, the point-in-time views,
 * and the references in the query pane and the authors' guide are all generated from this file.
 */

/** A column. `type` is its PostgreSQL type, and `says` is its description. */
export interface RunSqlColumn {
  readonly name: string
  readonly type: 'integer' | 'numeric' | 'double precision' | 'text' | 'boolean' | 'jsonb'
  readonly description: string
  /**
   * The column that holds the event at which this value becomes known. Before that event, the value
   * is `valueUntilKnown`, or null by default.
   */
  readonly since?: string
  readonly valueUntilKnown?: string
}

/** A table. A table without an `event` column describes the whole run. */
export interface RunSqlTable {
  readonly name: string
  readonly description: string
  readonly columns: readonly RunSqlColumn[]
}

type ColumnSpec = readonly [name: string, type: RunSqlColumn['type'], says: string]

const defineColumns = (rows: readonly ColumnSpec[]): RunSqlColumn[] =>
  rows.map(([name, type, description]) => ({ name, type, description }))
const defineLateColumns = (event: string, rows: readonly ColumnSpec[]): RunSqlColumn[] =>
  defineColumns(rows).map((column) => ({ ...column, since: event }))

/** The tables of a run. Times are in virtual milliseconds, and `event` is a trace row. */
export const runSqlTables: readonly RunSqlTable[] = [
  {
    name: 'events',
    description: 'Every event in the trace.',
    columns: defineColumns([
      ['event', 'integer', 'The event number, starting at 1'],
      ['at_ms', 'numeric', 'The time of the event'],
      ['kind', 'text', 'send, receive, deliver, execute, block, crash, log, …'],
      ['instance', 'text', 'The instance, such as order, server#2, or broker'],
      ['service', 'text', 'The service of the instance'],
      ['peer', 'text', 'The other participant, or null'],
      ['name', 'text', 'The method, topic, SQL statement, or state path'],
      ['line', 'integer', 'The source line, if known'],
      ['parent', 'integer', 'The event that caused this one'],
      ['request', 'integer', 'The event that started the request'],
      [
        'value',
        'double precision',
        'The row count, attempt, CPU time in µs, or call event of a response',
      ],
      ['payload', 'jsonb', 'The data of the event'],
      ['module', 'text', 'The module that contains the line, or null for the service’s own file'],
    ]),
  },
  {
    name: 'messages',
    description: 'Every call, response, published message, and delivery.',
    columns: [
      ...defineColumns([
        ['event', 'integer', 'The event that sent the message'],
        ['sent_ms', 'numeric', 'The send time'],
        ['kind', 'text', 'call, reply, error, publish, delivery'],
        ['name', 'text', 'The method, topic, or queue'],
        ['sender', 'text', 'The sending instance, load, or broker'],
        ['receiver', 'text', 'The receiving instance, load, or broker'],
        ['service', 'text', 'The receiving service'],
        ['request', 'integer', 'The event that started the request'],
        ['payload', 'jsonb', 'The message body'],
      ]),
      {
        name: 'end_event',
        type: 'integer',
        description: 'The event at which the message arrived or was lost',
        since: 'end_event',
      },
      ...defineLateColumns('end_event', [
        ['received_ms', 'numeric', 'The arrival time, or null if the message did not arrive'],
        ['lost', 'boolean', 'Whether the message was lost'],
      ]),
    ],
  },
  {
    name: 'calls',
    description: 'Every call, including the requests of loads.',
    columns: [
      ...defineColumns([
        ['event', 'integer', 'The event that sent the call'],
        ['sent_ms', 'numeric', 'The send time'],
        ['caller', 'text', 'The calling instance or load'],
        ['callee', 'text', 'The instance that the call was routed to'],
        ['service', 'text', 'The service of the callee'],
        ['method', 'text', 'The called method'],
        ['payload', 'jsonb', 'The argument'],
        ['request', 'integer', 'The event that started the request'],
        ['is_request', 'boolean', 'Whether a load made the call'],
      ]),
      {
        name: 'end_event',
        type: 'integer',
        description: 'The event that completed the call',
        since: 'end_event',
      },
      {
        name: 'outcome',
        type: 'text',
        description: 'ok, failed, timeout, refused, lost, aborted, pending',
        since: 'end_event',
        valueUntilKnown: "'pending'",
      },
      ...defineLateColumns('end_event', [
        ['end_ms', 'numeric', 'The completion time'],
        ['latency_ms', 'numeric', 'The time from sending to completion'],
        ['result', 'jsonb', 'The return value'],
        ['error', 'text', 'The reason for the failure'],
      ]),
    ],
  },
  {
    name: 'http_calls',
    description: 'The calls that are HTTP requests.',
    columns: [
      ...defineColumns([
        ['event', 'integer', 'The event that sent the request, as in calls'],
        ['sent_ms', 'numeric', 'The send time'],
        ['caller', 'text', 'The calling instance or load'],
        ['callee', 'text', 'The instance that the request was routed to'],
        ['service', 'text', 'The service of the callee'],
        ['method', 'text', 'GET, POST, …'],
        ['route', 'text', 'The route, such as /orders/:id'],
        ['path', 'text', 'The path and the query string'],
        ['request_headers', 'jsonb', 'The request headers, with lowercase names'],
        ['request_body', 'text', 'The request body, if it is text'],
        ['request', 'integer', 'The event that started the end-to-end request'],
        ['is_request', 'boolean', 'Whether a load made the call'],
      ]),
      ...defineLateColumns('end_event', [
        ['end_event', 'integer', 'The event that completed the call'],
        ['latency_ms', 'numeric', 'The time from sending to completion'],
        ['status', 'integer', 'The status code, or null if no response arrived'],
        ['response_headers', 'jsonb', 'The response headers, with lowercase names'],
        ['response_body', 'text', 'The response body, if it is text'],
        ['rpc_status', 'text', 'The status of a gRPC-Web call, or the error of a Connect stream'],
      ]),
    ],
  },
  {
    name: 'spans',
    description: 'The spans that the Trace pane shows.',
    columns: [
      ...defineColumns([
        ['event', 'integer', 'The event that started the span'],
        ['from_ms', 'numeric', 'The start time'],
        [
          'kind',
          'text',
          'call, handler, delivery, queued, stored, publish, statement, sleep, work',
        ],
        ['name', 'text', 'The method, topic, or SQL statement'],
        ['instance', 'text', 'The instance that did the work'],
        ['service', 'text', 'The service of the instance'],
        ['above', 'integer', 'The event that started the parent span'],
        ['request', 'integer', 'The event that started the request'],
      ]),
      {
        name: 'end_event',
        type: 'integer',
        description: 'The event that ended the span',
        since: 'end_event',
      },
      ...defineLateColumns('end_event', [
        ['to_ms', 'numeric', 'The end time'],
        ['duration_ms', 'numeric', 'The time from start to end'],
        ['failed', 'boolean', 'Whether the span ended with an error or a crash'],
      ]),
    ],
  },
  {
    name: 'checks',
    description: 'The check results for the whole run.',
    columns: defineColumns([
      ['name', 'text', ''],
      ['kind', 'text', 'always, eventually, sometimes'],
      [
        'held',
        'boolean',
        'Whether the check passed; for a sometimes check, whether it was observed',
      ],
      ['event', 'integer', 'The witness event'],
      ['because', 'text', 'The explanation of the result'],
      ['witnesses', 'integer', 'The number of witnesses'],
      [
        'judged',
        'boolean',
        'False if the check was not evaluated; the because column gives the reason',
      ],
    ]),
  },
  {
    name: 'metrics',
    description: 'The totals of every metric for the whole run. Latencies are in ms.',
    columns: defineColumns([
      ['name', 'text', 'order.placeOrder, clients.placeOrder, …'],
      ['count', 'integer', 'The number of samples'],
      ['rate', 'double precision', 'The rate per virtual second'],
      ['mean', 'double precision', ''],
      ['p50', 'double precision', ''],
      ['p95', 'double precision', ''],
      ['p99', 'double precision', ''],
      ['p999', 'double precision', ''],
      ['max', 'double precision', ''],
      ['value', 'double precision', 'The last value of a gauge'],
    ]),
  },
]

/** The tables that always show the final result, regardless of the selected point in time. */
export const wholeRunTableNames: readonly string[] = ['checks', 'metrics']

/** Quotes an SQL identifier if it is a reserved word or contains special characters. */
export function quoteSqlName(name: string): string {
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
