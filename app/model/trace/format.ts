/**
 * The in-memory trace format. Rows are stored by column in fixed-size chunks, and only the recorder
 * appends to them. Each row is an event, and its number is its position in the run.
 */

import type { Fault } from '../sdk/orrery.d.ts'
import type { ModuleLineRange } from './source-lines.ts'

/**
 * The kinds of trace events. The numbers are part of the fingerprint, so add new kinds without
 * renumbering.
 */
export const EventKind = {
  /**
   * `instance` sends a call to `peer`. name = method; payload = argument. A call from a load starts
   * a request.
   */
  send: 1,
  /** A load calls a service directly, without a network hop. It combines `send` and `receive`. */
  arrive: 2,
  /** A call reaches its instance. */
  receive: 3,
  /** A queued handler starts. value = the call row. */
  start: 4,
  /**
   * A handler returns and sends its response. payload = result; value = the call row (`send` or
   * `arrive`).
   */
  reply: 5,
  /** A handler throws and sends the error. payload = { name, message }; value = the call row. */
  fail: 6,
  /** The response reaches the caller, which resumes. value = the call row. */
  resume: 7,
  /**
   * The caller learns that its call or publish failed. payload = { code, message }; value = the
   * call or publish row.
   */
  reject: 8,

  /**
   * A message is sent to the broker. name = topic or queue; payload = message; value = 1 if the
   * publisher has not asked for a confirmation.
   */
  publish: 10,
  /**
   * The broker accepts a message. value = number of queues that receive it; payload = { id, key,
   * payload }; parent = the publish row.
   */
  accept: 11,
  /** The publisher receives the broker's confirmation. value = the publish row. */
  confirm: 12,
  /**
   * A message reaches a consumer, whose handler starts. value = attempt; payload = { id, payload };
   * parent = the accept row.
   */
  deliver: 13,
  /**
   * The consumer acknowledges a message, or the handler of a Kafka client returns. value = the
   * deliver row.
   */
  ack: 14,
  /**
   * The consumer rejects a message. payload = { name, message }, with `requeue` from an AMQP
   * client; value = the deliver row.
   */
  nack: 15,
  /**
   * The broker requeues a message because its consumer crashed or did not acknowledge it in time.
   */
  requeue: 16,
  /**
   * A queue gives up a message. name = queue; peer = its consumer, or 0 if it was waiting. It moves
   * to `queue.dead` unless the payload has `exchange`, which is null if the message is discarded.
   */
  deadLetter: 17,
  /**
   * The broker routes a message. name = the queue that an exchange chose, or a log partition such
   * as `topic[0]`; value = the offset in that partition; parent = the accept row.
   */
  route: 18,
  /**
   * An offset in a partition advances to `value`. name = `topic/group[0]` if the group has
   * processed all earlier records, or `topic[0]` if the log has deleted them.
   */
  offset: 19,

  /**
   * A statement is sent to the database. name = SQL, `begin`, `commit`, or `rollback`; payload =
   * parameters. In this event and the next three, peer = the read replica, or 0 for the primary.
   */
  query: 20,
  /**
   * The database executes a statement, or finishes the commit of a write. instance = the client;
   * value = row count; payload = the error if it failed, or { pages } if page accesses have a cost.
   * In a design, the payload of a commit also has the `workUs` that preceded this event.
   */
  execute: 21,
  /** A query result reaches the instance. payload = rows; value = row count. */
  rows: 22,
  /** A database error reaches the instance. payload = { code, message }. */
  refuse: 23,
  /** A `pg` client receives a notification. name = channel; parent = the query that sent it. */
  notification: 24,

  /**
   * A Kafka client asks the broker to commit the offset `value`. name = `topic/group[0]`. An
   * `offset` row follows if the broker accepts it.
   */
  commitOffset: 25,

  /**
   * `instance` sends a part of an HTTP message to `peer`. name = that of the call; payload = an
   * `HttpChunk`; value = the call row. The `reply` of the call ends a response.
   */
  chunk: 26,
  /** A chunk reaches its receiver. parent = the chunk row; value = the call row. */
  read: 27,

  /**
   * A statement begins to wait for a lock, or for another holder of it. name = SQL; payload = a
   * `LockWaitPayload`; parent = the query row; value = the query row that began the holder's
   * transaction, the holder's latest query row if it has no transaction, or 0 if it is unknown.
   */
  block: 28,

  sleep: 30,
  wake: 31,
  /** An instance requests CPU time. value = µs. */
  work: 32,
  worked: 33,
  timer: 34,
  fire: 35,
  /**
   * Stored work resumes, and the following events belong to `request`. value = the row at which its
   * context was captured.
   */
  rejoin: 36,

  /**
   * A service logs a message. name = ''; payload = text; value = a `LogLevel`, which the
   * fingerprint does not cover.
   */
  log: 40,
  /** A service changes its `state`. name = path; payload = new value. */
  state: 41,
  /**
   * A counter is incremented with an event time. name = metric; value = increment; payload = { atMs
   * }.
   */
  count: 42,

  /** An instance has loaded and finished its top-level code. */
  ready: 50,
  /** An instance crashes. payload = reason. */
  crash: 51,
  restart: 52,
  /**
   * A message from `instance` to `peer` is lost. parent = the row that sent it; payload = reason.
   */
  drop: 53,
  duplicate: 54,
  delay: 55,
  partition: 56,
  heal: 57,
  pause: 58,
  unpause: 59,
  slow: 60,
  unslow: 61,
  /** Service code throws an uncaught error. payload = { name, message, line }. */
  uncaught: 62,
  /** A limit ends the run. payload = message. */
  limit: 63,
  /** An instance loses its broker connection, and both ends detect it. payload = reason. */
  disconnect: 64,
  /** An instance reconnects to the broker. */
  connect: 65,
  /**
   * An instance declares an exchange, a queue, or a binding. name = the declared or bound resource;
   * payload = options, and the reason if it was rejected.
   */
  declare: 66,
  /** A partition is assigned to an instance. name = `topic/group[0]`; value = starting offset. */
  assign: 67,
  /** The wall clock of an instance steps or changes its rate. payload = description. */
  skew: 68,

  /**
   * The platform begins to start `peer`, and a `restart` follows when it runs. instance =
   * requester; value = startup time in µs; payload = { version, place }, if requested.
   */
  launch: 70,
  /**
   * `peer` starts draining: it finishes its current work and gets no new work. instance =
   * requester; value = drain timeout in µs; payload = `SIGTERM` if `peer` listens for it.
   */
  drain: 71,
  /** A draining instance stops. payload = outcome. */
  stop: 72,
  /**
   * The platform completes a request. peer = the affected instance; value = the row of the request.
   */
  obeyed: 73,
} as const
export type EventKindName = keyof typeof EventKind
export type EventKindCode = (typeof EventKind)[EventKindName]

/** Returns whether an event of this kind terminates its instance. */
export const terminatesInstance = (kind: number): boolean =>
  kind === EventKind.crash || kind === EventKind.stop

/** The event kind names, indexed by code. */
export const eventKindNames: readonly string[] = (() => {
  const names: string[] = []
  for (const [name, code] of Object.entries(EventKind)) names[code] = name
  return names
})()

/** The number of rows in a chunk. */
export const traceChunkRows = 16_384
/** The size of a payload chunk. A payload never spans two chunks. */
export const payloadChunkBytes = 1 << 20

/** The columns in storage order. The widest come first, so that every column is aligned. */
export const traceColumns = [
  /** Virtual time in microseconds. */
  { name: 'time', bytes: 8 },
  { name: 'value', bytes: 8 },
  /** The row that caused this event, or 0 for none. Rows are numbered from 1. */
  { name: 'parent', bytes: 4 },
  /** The row of the request that this event belongs to, or 0 for none. */
  { name: 'request', bytes: 4 },
  /** The payload position (chunk × payloadChunkBytes + offset + 1), or 0 for none. */
  { name: 'payload', bytes: 4 },
  /** An index into the name table. */
  { name: 'name', bytes: 2 },
  /** An index into the lane table, or 0 for none. */
  { name: 'instance', bytes: 2 },
  { name: 'peer', bytes: 2 },
  /** The source line as `source-lines.ts` encodes it, or 0 if unknown. */
  { name: 'line', bytes: 2 },
  { name: 'kind', bytes: 1 },
] as const

/** The size of one row across all columns. */
const traceRowBytes = 39
export const traceChunkBytes = traceRowBytes * traceChunkRows

/** Typed views of one chunk's columns. */
export interface TraceChunk {
  readonly time: Float64Array
  readonly value: Float64Array
  readonly parent: Uint32Array
  readonly request: Uint32Array
  readonly payload: Uint32Array
  readonly name: Uint16Array
  readonly instance: Uint16Array
  readonly peer: Uint16Array
  readonly line: Uint16Array
  readonly kind: Uint8Array
}

/** Creates the column views over a buffer of {@link traceChunkBytes} bytes. */
export function createTraceChunkViews(buffer: ArrayBufferLike): TraceChunk {
  let offset = 0
  const next = (bytes: number) => {
    const start = offset
    offset += bytes * traceChunkRows
    return start
  }
  return {
    time: new Float64Array(buffer, next(8), traceChunkRows),
    value: new Float64Array(buffer, next(8), traceChunkRows),
    parent: new Uint32Array(buffer, next(4), traceChunkRows),
    request: new Uint32Array(buffer, next(4), traceChunkRows),
    payload: new Uint32Array(buffer, next(4), traceChunkRows),
    name: new Uint16Array(buffer, next(2), traceChunkRows),
    instance: new Uint16Array(buffer, next(2), traceChunkRows),
    peer: new Uint16Array(buffer, next(2), traceChunkRows),
    line: new Uint16Array(buffer, next(2), traceChunkRows),
    kind: new Uint8Array(buffer, next(1), traceChunkRows),
  }
}

/** A participant in a trace: an instance, a load, the broker, or a database. Lane 0 means none. */
export interface TraceLane {
  /**
   * For example, `order`, `server#2`, `broker`, a load's name, or `database/order` once that
   * database fails.
   */
  readonly name: string
  /** The service of an instance. Other lanes repeat their name. */
  readonly service: string
  readonly kind: 'service' | 'load' | 'broker' | 'database'
  /** Set for the lane from which the user's inputs are sent. */
  readonly isInput?: true
  /** Set for an instance whose code is an outside program. */
  readonly isProgram?: true
  /** The version with which an instance first starts, unless it is the initial one. */
  readonly version?: string
  /** The location, such as a region, if the lab specifies one. */
  readonly place?: string
  /** The database that the lane uses, if any. Several lanes can share one. */
  readonly database?: string
  /** The number of CPU cores of an instance, if it has more than one. */
  readonly cores?: number
  /** The line ranges of the run's modules. Only lane 0 has them, and only if there are modules. */
  readonly modules?: readonly ModuleLineRange[]
}

/** A committed change to a table row. Changes are recorded only for runs that will be inspected. */
export interface TableRowChange {
  /** The trace row of the statement or commit that made the change visible. */
  readonly event: number
  /** The service that owns the table. */
  readonly service: string
  readonly table: string
  readonly op: 'insert' | 'update' | 'delete'
  /** Cells in PostgreSQL's text format, in the table's column order. Null is SQL NULL. */
  readonly before: readonly (string | null)[] | null
  readonly after: readonly (string | null)[] | null
}
/** The schema and initial rows of a table that a service created. */
export interface TableDefinition {
  readonly service: string
  readonly table: string
  readonly columns: readonly string[]
  /** The indexes of the primary key columns. Empty if there is no primary key. */
  readonly key: readonly number[]
  /** The rows before the first event, in PostgreSQL's text format. A large table is truncated. */
  readonly rows: readonly (readonly (string | null)[])[]
  /** The number of omitted rows, if any. */
  readonly more?: number
}

/** A metric's values and percentiles over virtual time, as shown in charts. */
export interface MetricSeries {
  /**
   * For example, `order.placeOrder` (handler latency), `clients.placeOrder` (load latency), or a
   * custom metric.
   */
  readonly name: string
  readonly kind: 'latency' | 'count' | 'gauge' | 'observe'
  /** The width of one step in virtual milliseconds. */
  readonly stepMs: number
  /**
   * `atMs` is the end of the step. Percentiles of `latency` and `observe` metrics are in
   * milliseconds.
   */
  readonly points: readonly {
    readonly atMs: number
    /** The number of samples in the step, the counter's increase, or the gauge's last value. */
    readonly value: number
    readonly p50?: number
    readonly p95?: number
    readonly p99?: number
    readonly max?: number
  }[]
  /**
   * Each recorded value, in columns. Only a finished, displayed run in the simulation has them, and
   * only for metrics that stay within the limits of `sample-log.ts`.
   */
  readonly samples?: {
    readonly timesUs: readonly number[]
    /** Null means that the instance that set a gauge has exited. */
    readonly values: readonly (number | null)[]
    /** The row of the request that was being served, or 0. */
    readonly requests: readonly number[]
    /** The indexes of the latencies whose calls failed. */
    readonly failures: readonly number[]
  }
}

/**
 * Schedule information that accompanies a trace. The fields are absent if the run never started.
 */
export interface RunScheduleInfo {
  /** All faults of the run, starting with those of the scenario. */
  readonly faults?: readonly Fault[]
  /** The message log, which `indexes/network-link-messages.ts` reads. */
  readonly messages?: Uint8Array
}

/** An increment of a growing trace. `columns` holds the packed column slices in storage order. */
export interface TracePart {
  readonly type: 'trace'
  readonly run: number
  /** The zero-based index of the first row. A part never crosses a chunk boundary. */
  readonly from: number
  readonly rows: number
  readonly columns: Uint8Array
  /** The payload bytes added since the previous part. `at` is their position in the arena. */
  readonly payloads: readonly { readonly at: number; readonly bytes: Uint8Array }[]
  /**
   * The names and lanes added since the previous part. `late` supplies the payload position of a
   * row that was already sent.
   */
  readonly names: readonly string[]
  readonly lanes: readonly TraceLane[]
  readonly late?: { readonly row: number; readonly place: number }
}
