/**
 * The Orrery SDK. The editor uses this file for completion and documentation, and the compiler
 * checks imports against it. The implementation is in `app/simulation/platform/sdk`.
 *
 * All times are in virtual milliseconds unless a name specifies another unit. `Date`,
 * `performance.now`, `setTimeout`, `setInterval`, `Math.random`, and `crypto.randomUUID` use the
 * run's virtual clock and seed, so ordinary code is deterministic. Globals that need no import are
 * declared in `globals.d.ts`.
 *
 * The functions for services validate their arguments. An argument that cannot be used throws a
 * `TypeError`, and so does an unknown option. Only a metric drops a wrong value, with a warning.
 */
import type { ComponentSpec } from './components.d.ts'
import type { ArchitectureData } from './views/architecture.d.ts'
import type { AreasData } from './views/areas.d.ts'
import type { BoundariesData } from './views/boundaries.d.ts'
import type { ClocksData } from './views/clocks.d.ts'
import type { ConnectionsData } from './views/connections.d.ts'
import type { CopiesData } from './views/copies.d.ts'
import type { FeedsData } from './views/feeds.d.ts'
import type { GateData } from './views/gate.d.ts'
import type { HistoryData } from './views/history.d.ts'
import type { LevelsData } from './views/levels.d.ts'
import type { LogsData } from './views/logs.d.ts'
import type { MessagesData } from './views/messages.d.ts'
import type { NearbyData } from './views/nearby.d.ts'
import type { PagesData } from './views/pages.d.ts'
import type { PartitionsData } from './views/partitions.d.ts'
import type { PostingsData } from './views/postings.d.ts'
import type { QueuesData } from './views/queues.d.ts'
import type { ReplicasData } from './views/replicas.d.ts'
import type { RingData } from './views/ring.d.ts'
import type { ViewRun } from './views/run.d.ts'
import type { ShuffleData } from './views/shuffle.d.ts'
import type { SketchData } from './views/sketch.d.ts'
import type { SpansData } from './views/spans.d.ts'
import type { SplitData } from './views/split.d.ts'
import type { StepsData } from './views/steps.d.ts'
import type { TapeData } from './views/tape.d.ts'
import type { TiersData } from './views/tiers.d.ts'
import type { WindowsData } from './views/windows.d.ts'

/**
 * Plain data that can be used in a message, a query parameter, or `state`. The data is copied when
 * it is sent.
 */
export type Plain =
  | null
  | undefined
  | boolean
  | number
  | bigint
  | string
  | Date
  | readonly Plain[]
  | { readonly [key: string]: Plain }

// ---- Instance information ------------------------------------------------------------------

/** Information about the instance that is running this code. */
export const self: {
  /** The name of the service, as declared in `lab.ts`. */
  readonly service: string
  /**
   * The name of this instance: `order`, or `order#2` if the service has several replicas. If a
   * service scales out from a single instance, the first instance keeps the name `order`. Use
   * `order#1` to address only that instance in a call or a fault.
   */
  readonly instance: string
  /**
   * The version of the code that this instance runs: `v1` for `order.ts`, or `v2` for
   * `order@v2.ts`.
   */
  readonly version: string
  /** The region or zone of this instance. An empty string if the service declares no `places`. */
  readonly place: string
  /** The number of replicas that the service had at the start of the run. */
  readonly replicas: number
}

/**
 * Returns the value of a lab parameter (a knob) in this run. Throws a `TypeError` if `lab.ts` does
 * not declare the parameter.
 */
export function knob<T extends number | string = number>(id: string): NoInfer<T>

/**
 * Returns the names of the deployed instances of `service`, such as `['server#1', 'server#2']`. The
 * list includes crashed instances, but not instances that the platform is starting or stopping. If
 * you pass `place`, the list contains only the instances in that place.
 */
export function instances(service: string, place?: string): string[]

/**
 * In-memory state that you can view in the inspector at any point in the run. Values must be plain
 * data. Like all memory, the state is lost when the instance crashes.
 */
export const state: Record<string, any>

// ---- Platform ------------------------------------------------------------------------------

/** Options for starting an instance. */
export interface StartOptions {
  /** The version to run, such as `v2` for `shop@v2.ts`. Defaults to `v1`. */
  version?: string
  /**
   * One of the service's `places`. Defaults to the place with the fewest instances of the service.
   */
  place?: string
}
/** Starts and stops instances during a run. */
export const platform: {
  /**
   * Starts a new instance and resolves with its name when it is ready. Startup takes the service's
   * `startMs`. As soon as the instance begins to run, it receives calls that are addressed to the
   * service. Rejects with a {@link CallError} if the instance fails during startup or is stopped
   * before it is ready.
   *
   * Names are reused, as in a Kubernetes StatefulSet. The new instance takes the lowest-numbered
   * name of a stopped instance in the same place, so `server#1` can return with empty memory. If
   * there is no such name, it takes a new number. A crashed or draining instance keeps its name. If
   * you store data by instance name, delete the entry when that instance stops.
   */
  start(service: string, options?: StartOptions): Promise<string>
  /**
   * Stops an instance and resolves when it has exited. The instance immediately stops receiving
   * messages and calls that are addressed to the service. It then has up to `drainMs` to finish its
   * in-flight work, and exits as soon as that work is done. `drainMs` defaults to 0, in which case
   * in-flight calls fail with the code `lost`.
   *
   * If the service listens for `SIGTERM`, it receives that signal. It then runs until it calls
   * `process.exit`, has nothing left to wait for, or reaches `drainMs`. Without a listener, a
   * server of `@hono/node-server`, Express, or `node:http` exits at once.
   */
  stop(instance: string, options?: { drainMs?: number }): Promise<void>
}

// ---- Remote procedure calls ----------------------------------------------------------------

/** Options for {@link handle}. */
export interface HandleOptions {
  /**
   * The maximum number of calls of this method that the instance processes concurrently. Further
   * calls wait in arrival order. Defaults to no limit.
   */
  concurrency?: number
}
/**
 * Registers the handler for calls of `method`. The handler's return value is the response. If the
 * handler throws, the call fails with the code `failed`.
 */
export function handle<In = any, Out = unknown>(
  method: string,
  handler: (payload: In, request: Request) => Out | Promise<Out>,
  options?: HandleOptions,
): void

/** Metadata about an incoming call. */
export interface Request {
  /** The name of the instance or load that sent the call. */
  readonly from: string
  /** The ID of the end-to-end request. It is the same in every service that the request reaches. */
  readonly id: number
}

/** Options for {@link call}. */
export interface CallOptions {
  /**
   * How long to wait for a response, in milliseconds. Without a timeout, the caller waits for as
   * long as the connection stays open. A timeout does not cancel the call: if the call reaches the
   * target, the target still processes it.
   */
  timeoutMs?: number
  /**
   * Stops waiting when the signal is aborted, and rejects with the signal's `reason`. If the signal
   * is already aborted, nothing is sent. Otherwise, the target may still process the call.
   */
  signal?: AbortSignal | null
}
/**
 * Calls a method and resolves with the response. `target` is either a service, whose running
 * instances are selected round robin, or one instance, such as `server#2`. Rejects with a {@link
 * CallError}.
 */
export function call<Out = any>(
  target: string,
  method: string,
  payload?: unknown,
  options?: CallOptions,
): Promise<Out>

/** The error for a failed call. Its `code` indicates whether the call might have taken effect. */
export class CallError extends Error {
  /**
   * The reason for the failure:
   * - `refused`: The connection was refused. The call definitely had no effect.
   * - `failed`: The handler threw an error.
   * - `timeout`: No response arrived within `timeoutMs`. The call might have taken effect.
   * - `lost`: The connection broke, or nothing was delivered for 3 s. The call might have taken
   *   effect.
   */
  readonly code: 'refused' | 'failed' | 'timeout' | 'lost'
  /** For the code `failed`, the name, message, and own properties of the handler's error. */
  readonly cause: { name: string; message: string; [field: string]: unknown } | undefined
}

// ---- HTTP ----------------------------------------------------------------------------------

/** Responds to an HTTP request. `caller` identifies the sender and the end-to-end request. */
export type FetchHandler = (
  request: globalThis.Request,
  caller: Request,
) => Response | Promise<Response>

/**
 * Starts the HTTP server of this instance. `app` is a handler, or an object with a `fetch` method,
 * such as a Hono app. Other services reach it with `fetch('http://<service>/path')`, on any port.
 *
 * If the handler throws, the response has the status 500, or 504 for a `TimeoutError`. A 5xx
 * response counts as a failed call in charts and checks. `concurrency` limits the requests of all
 * routes together.
 */
export function serve(app: FetchHandler | { fetch: FetchHandler }, options?: HandleOptions): void

// ---- Messaging -----------------------------------------------------------------------------

/** Options for {@link publish} and {@link enqueue}. */
export interface PublishOptions {
  /**
   * The partition key or routing key. On a log topic, messages with the same key stay in order. An
   * exchange uses the key to route the message.
   */
  key?: string
  /**
   * The message headers, which an exchange of type `headers` uses for routing. The `CC` and `BCC`
   * headers contain additional routing keys.
   */
  headers?: Headers
  /**
   * If true, the operation rejects with the code `refused` when no queue receives the message. By
   * default, the broker confirms an unroutable message like any other.
   */
  mandatory?: boolean
  /** If false, the message is lost when the broker crashes. Defaults to true. */
  persistent?: boolean
  /** The message ID, which stays the same on redelivery. By default, the broker generates one. */
  id?: string
  /** How long to wait for the broker's confirmation, in milliseconds. Defaults to 5,000. */
  timeoutMs?: number
}
/**
 * Publishes a message to a topic or an exchange, and resolves when the broker confirms it. Each
 * consumer group receives one copy.
 *
 * Rejects with the code `timeout` if no confirmation arrives in time, or `lost` if the connection
 * to the broker breaks. In both cases, the broker might have stored the message.
 */
export function publish(topic: string, payload?: unknown, options?: PublishOptions): Promise<void>

/** The headers of a message, as pairs of names and values. */
export type Headers = Readonly<Record<string, string | number | boolean | null | readonly string[]>>

/** Sends a message to one queue, and resolves when the broker confirms it. */
export function enqueue(queue: string, payload?: unknown, options?: PublishOptions): Promise<void>

/** Options for {@link exchange}. */
export interface ExchangeOptions {
  /**
   * How the exchange routes a message:
   * - `direct`: To the queues whose binding key equals the message's key.
   * - `topic`: To the queues whose binding pattern matches the dot-separated words of the key. `*`
   *   matches one word, and `#` matches zero or more words.
   * - `fanout`: To all bound queues.
   * - `headers`: To the queues whose binding matches the message's headers.
   */
  type: 'direct' | 'topic' | 'fanout' | 'headers'
  /** The exchange that receives messages that match no binding. By default, they are discarded. */
  alternate?: string
  /** If true, the exchange accepts messages only from other exchanges. */
  internal?: boolean
  /** If false, the exchange is deleted when the broker crashes. Defaults to true. */
  durable?: boolean
}
/**
 * Declares an exchange, which routes the messages that are published to it to its bound queues.
 *
 * Like all declarations, this function resolves when the broker confirms it, and rejects with the
 * code `refused` if it conflicts with an existing declaration. Declarations are repeated
 * automatically when the broker restarts after a crash.
 */
export function exchange(name: string, options: ExchangeOptions): Promise<void>

/** Options for {@link queue}. */
export interface QueueOptions {
  /** If false, the queue and its messages are lost when the broker crashes. Defaults to true. */
  durable?: boolean
  /** If true, only this instance can use the queue, and the queue is deleted with the instance. */
  exclusive?: boolean
  /** If true, the queue is deleted when its last consumer disconnects. */
  autoDelete?: boolean
}
/**
 * Declares a queue. This call is optional, because `enqueue` and `consume` create a missing queue
 * automatically.
 */
export function queue(name: string, options?: QueueOptions): Promise<void>

/** Options that select the messages that a binding matches. */
export interface BindingOptions {
  /** The binding key, or the pattern for a `topic` exchange. Defaults to an empty string. */
  key?: string
  /**
   * The headers to match, for an exchange of type `headers`. By default, all of them must match.
   * With `'x-match': 'any'`, one match is enough. A `null` value requires only that the header is
   * present.
   */
  headers?: Headers
}
/** Binds a queue or another exchange to `exchange`, so that it receives matching messages. */
export function bind(to: string, exchange: string, options?: BindingOptions): Promise<void>
/** Removes a binding. Pass the same arguments that you passed to {@link bind}. */
export function unbind(to: string, exchange: string, options?: BindingOptions): Promise<void>

/** Metadata about a delivered message. */
export interface Message {
  /** The message ID, which stays the same on redelivery. */
  readonly id: string
  /** The partition key or routing key, if the publisher set one. */
  readonly key: string | undefined
  /** The message headers, if the publisher set any. */
  readonly headers: Headers | undefined
  /** The zero-based partition number. Undefined unless the message comes from a log topic. */
  readonly partition: number | undefined
  /**
   * The zero-based position in the partition. Undefined unless the message comes from a log topic.
   */
  readonly offset: number | undefined
  /** The delivery count: 1 for the first delivery, 2 for the first redelivery, and so on. */
  readonly attempt: number
  /** The time at which the broker accepted the message, in virtual milliseconds. */
  readonly publishedAtMs: number
  /**
   * For a message in a dead-letter queue, the original queue, the number of delivery attempts, and
   * the reason why the message was dead-lettered.
   */
  readonly died: { queue: string; attempts: number; because: string } | undefined
}
/** Options that control how messages are delivered, retried, and dead-lettered. */
export interface ConsumeOptions {
  /**
   * The maximum number of messages that this instance processes concurrently. Defaults to 1, which
   * preserves their order.
   */
  concurrency?: number
  /**
   * The maximum number of unacknowledged messages that the broker sends to this consumer. Defaults
   * to `concurrency`.
   */
  prefetch?: number
  /**
   * How long the broker waits for an acknowledgment, in milliseconds. After this time, the broker
   * closes the consumer's channel, requeues all of its unacknowledged messages, and ignores late
   * acknowledgments. Defaults to 30,000.
   *
   * On a log topic, this option corresponds to Kafka's `max.poll.interval.ms`: the consumer is
   * removed from its group, and it rejoins only after its handlers have returned.
   */
  ackTimeoutMs?: number
  /**
   * The maximum number of deliveries, after which the message moves to the dead-letter queue
   * `<queue>.dead`. Defaults to no limit.
   */
  maxAttempts?: number
  /** The delay before redelivery when the handler throws, in milliseconds. Defaults to 100. */
  retryDelayMs?: number
}
/**
 * Throw this error from a message handler to reject the message permanently. The message moves to
 * the dead-letter queue `<queue>.dead` immediately. Any other error causes a redelivery.
 */
export class Nack extends Error {}

/** Options for {@link subscribe}. */
export interface SubscribeOptions extends ConsumeOptions {
  /**
   * The consumer group. Instances in the same group divide the topic's messages among them.
   * Defaults to the name of the service.
   */
  group?: string
  /**
   * Where a new group starts to read a log topic: `start` for the oldest retained record, or `end`
   * for new records only. Defaults to `end`. Like Kafka's `auto.offset.reset`, this option also
   * determines where the group resumes after retention has deleted the record at its offset.
   */
  from?: 'start' | 'end'
}
/**
 * Subscribes to a topic. The message is acknowledged when the handler returns, and redelivered if
 * the handler throws. On a log topic, each partition is assigned to one instance in the group,
 * which processes its records one at a time, in order.
 */
export function subscribe<In = any>(
  topic: string,
  options: SubscribeOptions,
  handler: (payload: In, message: Message) => unknown,
): void
/**
 * Subscribes to a topic with the default options. The message is acknowledged when the handler
 * returns, and redelivered if the handler throws.
 */
export function subscribe<In = any>(
  topic: string,
  handler: (payload: In, message: Message) => unknown,
): void
/**
 * Consumes messages from a queue. The consumers of a queue compete, so each delivery goes to only
 * one of them. The message is acknowledged when the handler returns, and redelivered if the handler
 * throws.
 */
export function consume<In = any>(
  queue: string,
  options: ConsumeOptions,
  handler: (payload: In, message: Message) => unknown,
): void
/**
 * Consumes messages from a queue with the default options. The message is acknowledged when the
 * handler returns, and redelivered if the handler throws.
 */
export function consume<In = any>(
  queue: string,
  handler: (payload: In, message: Message) => unknown,
): void

// ---- Database ------------------------------------------------------------------------------

/**
 * The result of a SQL statement. Timestamps are returned as `Date` objects. Values of type
 * `numeric`, `date`, `interval`, and `bytea` are returned as strings. An integer that is too large
 * for a `number` is returned as a `bigint`, even inside JSON.
 */
export interface QueryResult<Row = any> {
  /** The result rows, as objects whose keys are the column names. */
  rows: Row[]
  /** The number of rows that the statement returned or affected. */
  rowCount: number
}
/** An object that executes SQL statements: either `db` or an open transaction. */
export interface Queryable {
  /**
   * Executes one SQL statement. Refer to the values in `params` as `$1`, `$2`, and so on. Rejects
   * with a {@link DatabaseError} if the statement fails.
   */
  query<Row = any>(sql: string, params?: readonly unknown[]): Promise<QueryResult<Row>>
}
/** The result of a statement on a read replica, with the state of the replica that executed it. */
export interface ReplicaQueryResult<Row = any> extends QueryResult<Row> {
  /**
   * The position up to which the replica had applied the primary's transactions, like
   * `pg_last_wal_replay_lsn()`. Compare it with the result of `db.currentPosition`.
   */
  position: number
  /** The age of the oldest commit that the replica had not applied, or 0 if it was up to date. */
  lagMs: number
}
/**
 * The service's PostgreSQL database. To use it, set `database` for the service in `lab.ts`. Each
 * instance has a pool of four connections, so its transactions overlap, and two statements outside
 * a transaction can use different sessions.
 */
export const db: Queryable & {
  /**
   * Runs a migration that creates tables and initial rows. A migration runs only once per database,
   * so it is not repeated when an instance restarts or another instance starts. A migration is
   * identified by its service and its SQL text, so do not include a value that changes, such as the
   * current time. Separate multiple statements with semicolons. You can create extensions that are
   * included with PostgreSQL, such as `pgcrypto`. Later statements must not depend on the session
   * state of a migration, such as its settings or temporary tables.
   */
  migrate(sql: string): Promise<void>
  /**
   * Runs `body` in a transaction, commits, and resolves with the result of `body`. If `body`
   * throws, the transaction is rolled back and the error is rethrown. Only `tx.query` belongs to
   * the transaction. `db.query` uses another connection, even inside `body`.
   */
  transaction<T>(body: (tx: Queryable) => Promise<T>): Promise<T>
  /**
   * Executes one read-only statement on one of the read replicas that are up. The result can lack
   * recent commits, and it can be older than the result of an earlier call. A write fails with the
   * code `25006`. If no replica is up, the statement fails with `08001`. To add replicas, set
   * `database.readReplicas` in `lab.ts`.
   */
  queryReplica<Row = any>(
    sql: string,
    params?: readonly unknown[],
  ): Promise<ReplicaQueryResult<Row>>
  /**
   * Asks the primary for the position of its latest commit, like `pg_current_wal_lsn()`. A replica
   * result whose `position` is at least this number includes every write that committed before the
   * call. The database must have a read replica.
   */
  currentPosition(): Promise<number>
}
/** The error for a failed SQL statement. */
export class DatabaseError extends Error {
  /** The SQLSTATE error code, such as `23505` for a unique violation. */
  readonly code: string
  /** Additional details about the error, if PostgreSQL provides them. */
  readonly detail: string | undefined
  /** A suggestion for fixing the error, if there is one. */
  readonly hint: string | undefined
  /** The name of the violated constraint, if any. */
  readonly constraint: string | undefined
  /** The table that the error refers to, if any. */
  readonly table: string | undefined
  /** The column that the error refers to, if any. */
  readonly column: string | undefined
}

// ---- Time, randomness, and observability ---------------------------------------------------

/** Waits for `ms` without using the CPU. Unlike `setTimeout`, it has no minimum delay of 1 ms. */
export function sleep(ms: number): Promise<void>
/**
 * Simulates CPU work by occupying one core of the instance for `ms`. An instance has one core
 * unless the lab sets `cores`, and further `work` waits for a free core. Timers and other handlers
 * keep running during `work`, as if it ran on a worker thread. For synchronous computation, which
 * blocks them, use `await work(ms, { blocking: true })`.
 */
export function work(ms: number, options?: WorkOptions): Promise<void>
export interface WorkOptions {
  /**
   * Blocks the event loop, as a long loop does in Node.js. The instance runs no timer and reads no
   * message until the work ends.
   */
  blocking?: boolean
}
/**
 * Runs `task` every `ms` milliseconds, starting after the first interval. Executions never overlap.
 * Call `stop()` on the result to cancel the timer.
 */
export function every(ms: number, task: () => unknown): { stop(): void }
/** The details of an HTTP request from a load. */
export interface HttpLoadRequest {
  /** The values of the route's parameters, such as `{ id: 7 }` for `/orders/:id`. */
  params?: Readonly<Record<string, string | number>>
  /** The path to request. Defaults to the route, with `params` filled in. */
  path?: string
  /** The parameters of the query string. */
  query?: Readonly<Record<string, string | number>>
  headers?: Readonly<Record<string, string>>
  /** A value to send as JSON, with the content type `application/json`. */
  json?: unknown
  /** The body, if it is not JSON. */
  body?: string | Uint8Array
}
/** A random number generator that is derived from the seed. Each instance has its own sequence. */
export const random: {
  /** Returns an exponentially distributed number, such as the time between independent arrivals. */
  exponential(mean: number): number
  /** Returns a random integer from `low` to `high`, inclusive. */
  integer(low: number, high: number): number
  /** Returns a random element of a non-empty array. */
  pick<T>(from: readonly T[]): T
}
/**
 * Returns the current trace context as a string, like the `traceparent` header in OpenTelemetry.
 * Store it with deferred work, such as an outbox row, and pass it to {@link resumeTrace} later.
 * Returns null if the code is not running as part of a request.
 */
export function traceContext(): string | null
/**
 * Runs `body` as part of the request that `context` identifies, so that deferred work appears in
 * the trace of that request. Returns the result of `body`. If `context` is missing or invalid,
 * `body` runs in the current context.
 */
export function resumeTrace<T>(context: string | null | undefined, body: () => T): T
/** Writes a line to the run's log, tagged with the instance, the time, and the request. */
export function log(...parts: unknown[]): void
/** Records custom metrics, which are displayed as charts. */
export const metric: {
  /**
   * Increments a counter by `by`, which defaults to 1. Pass `atMs` to also record the event time,
   * as a value of `Date.now()` or in milliseconds since the start of the run. Charts that set
   * `windowMs` group counts by event time.
   */
  count(name: string, by?: number, happened?: { atMs?: number }): void
  /** Sets a gauge to its current value. */
  gauge(name: string, value: number): void
  /**
   * Records one sample of a distribution, which is displayed as percentiles. Use milliseconds for
   * durations.
   */
  observe(name: string, value: number): void
}

// ---- lab.ts ------------------------------------------------------------------------------

/** The deployment configuration of a service. */
export interface ServiceSpec {
  /**
   * The number of instances, or a function that computes it from the parameters. Defaults to 1.
   * All replicas share the service's database unless you set `database: { each: 'instance' }`.
   */
  replicas?: number | ((knobs: Knobs) => number)
  /** The number of CPU cores per instance, which limits concurrent `work` calls. Defaults to 1. */
  cores?: number | ((knobs: Knobs) => number)
  /**
   * The database of the service. By default, the service has none.
   *
   * `true` gives the service a dedicated PostgreSQL database, which all of its replicas share.
   *
   * A string names a database that is shared by all services that use that name. Each service has a
   * schema named after it and can grant access to the others. For example, after `shop` runs `grant
   * usage on schema shop to public; grant select on orders to public`, other services can run
   * `select … from shop.orders`.
   *
   * `{ each: 'instance' }` gives each instance its own database on its own disk. The platform
   * cannot start additional instances of such a service. In a check, `run.table('store#2',
   * 'users')` reads a table of the second instance.
   *
   * A function selects one of these values from the parameters. In that case, the service always
   * uses a schema named after it, whether or not the database is shared.
   */
  database?:
    | boolean
    | string
    | { each: 'instance' }
    | ((knobs: Knobs) => boolean | string | { each: 'instance' })
  /**
   * The delay before the platform restarts a crashed instance, in milliseconds. By default, the
   * instance stays down until a `restart` fault starts it. An instance that fails to start because
   * its database is unavailable is always restarted.
   */
  restartAfterMs?: number
  /** @deprecated An unhandled error always crashes the instance, and `false` is refused. */
  crashOnUnhandledError?: boolean
  /**
   * The variables of `process.env`, such as `{ PORT: '3000' }`. Each value becomes a string. `TZ`
   * can only be UTC.
   */
  env?: Readonly<Record<string, string | number | boolean>>
  /** The command-line arguments, which the service reads with `process.argv.slice(2)`. */
  args?: readonly string[]
  /**
   * The time that the platform needs to start an instance during a run, in milliseconds. It
   * represents provisioning a machine, loading an image, and starting a process. Defaults to 0. If
   * you set this option, even a single instance has a numbered name, because the service is
   * expected to scale out.
   */
  startMs?: number | ((knobs: Knobs) => number)
  /**
   * The regions or zones to which instances are assigned, round robin. A target such as `place:eu`
   * refers to all instances in that place.
   */
  places?: readonly string[]
  /**
   * The routes after which `fetch` requests to this service are named in traces and metrics, such
   * as `/users/:name` or `/files/*`. The first match applies. In other paths, segments that contain
   * a digit become `:id`. This option does not affect how requests are handled.
   */
  routes?: readonly string[]
  /**
   * The CPU time that an instance spends before a handler starts, as if the handler began with
   * {@link work}. The service's code cannot remove this cost.
   *
   * A key is a method (`rank`), an HTTP route (`GET /orders/:id`), or a topic or queue that the
   * service consumes. The first matching route applies. `*` applies to everything else.
   */
  cpuMs?: Record<string, CpuCost>
  /** Charges the service for everything that it does, and limits the resources that it can use. */
  meter?: MeterSpec
  /** Makes the service a shared cache, an object store, or a CDN, which needs no source file. */
  component?: ComponentSpec
}
export type * from './components.d.ts'
/**
 * The costs and limits of a metered service. Its code cannot avoid them. A metered service cannot
 * use {@link platform}, unlogged or temporary tables, or `synchronous_commit`. Metering requires
 * the simulation host.
 */
export interface MeterSpec {
  /** The CPU time for each call, HTTP request, or message, spent before the handler starts. */
  requestMs: number
  /**
   * The CPU time for each call, `fetch`, SQL statement, or message that an instance sends. The send
   * itself is not delayed.
   */
  sendMs: number
  /** The CPU time per 1,000 bytes of payloads, SQL parameters, messages, and replies above 1 kB. */
  kilobyteMs: number
  /**
   * The CPU time for each loop iteration and each function call in the service's file and modules.
   * It delays the handler's response.
   */
  stepMs: number
  /** The memory limit of an instance, in units of 1,000 bytes. Above it, the instance crashes. */
  memoryKb: number
  /** Whether the service can use the broker. */
  broker: boolean
  /** The services without a meter that this service can call. By default, there are none. */
  externalServices?: readonly string[]
  /**
   * The CPU time that the caller spends before it sends a call, by service and method, as in
   * `{ 'media.transcode': 200 }`.
   */
  callCpuMs?: Record<string, number>
  /**
   * How much later a commit that wrote is acknowledged, as with a synchronous standby. The wait
   * does not occupy the database. Defaults to 0.
   */
  commitWaitMs?: number
}
/** The capacity of the broker, which accepts one publish at a time. */
export interface BrokerSpec {
  /** The time that the broker needs to accept a message. */
  messageMs: number
  /** The additional time per 1,000 bytes of a message. */
  kilobyteMs: number
  /** While the stored messages exceed this size, a publish fails with the code `refused`. */
  storageKb: number
  /**
   * The time that the broker needs to append a record to a log, instead of `messageMs`. With this
   * option, logs do not count toward `storageKb`.
   */
  logRecordMs?: number
}
/**
 * CPU time in milliseconds, or a function that computes it for each call or message. For an HTTP
 * request, `payload` is an {@link HttpMessageView} that also has the `method` and the `path`.
 */
export type CpuCost = number | ((knobs: Knobs, payload: any) => number)
/**
 * The configuration of a log topic. As in Kafka, the topic retains published records, and each
 * consumer group reads them at its own pace.
 */
export interface TopicSpec {
  /**
   * The number of partitions, which can be consumed in parallel. A message's key determines its
   * partition, and order is guaranteed only within a partition. Can be a function of the
   * parameters. Defaults to 1.
   */
  partitions?: number | ((knobs: Knobs) => number)
  /**
   * How long a record is retained, in milliseconds, whether or not it has been read. By default,
   * records are retained until the end of the run.
   */
  retentionMs?: number | ((knobs: Knobs) => number)
}
/**
 * The properties of a network link. A link behaves like a TCP connection: a lost message is
 * retransmitted after 0.2 s and then with exponential backoff, so loss appears as latency. After 3
 * s without a successful transmission, the connection breaks and both ends are notified.
 */
export interface LinkSpec {
  /** The sender: a service, an instance, a load, a place such as `place:eu`, or `*` for any. */
  from: string
  /** The receiver, in the same format as `from`. */
  to: string
  /**
   * The one-way latency in milliseconds: a fixed number, a `[low, high]` range for a uniform
   * distribution, or `{ mean }` for an exponential distribution. Defaults to 0.
   */
  latencyMs?: number | readonly [low: number, high: number] | { mean: number }
  /**
   * The fraction of messages that are lost and retransmitted, from 0 to 1. On a connection to the
   * broker, later messages wait for the retransmission (head-of-line blocking). To lose a message
   * permanently, use the {@link drop} fault.
   */
  loss?: number
  /** The fraction of messages that are delivered twice, from 0 to 1. */
  duplication?: number
  /** The fraction of messages that are overtaken by later messages, from 0 to 1. */
  reordering?: number
  /**
   * The bandwidth in bytes per second. A message queues behind earlier messages. Defaults to no
   * limit.
   */
  bandwidth?: number
  /**
   * Whether the link also applies to responses and acknowledgments in the opposite direction.
   * Defaults to true.
   */
  bothWays?: boolean
}
/** A numeric parameter with a range. */
export interface NumberKnob {
  /** A readable name for an obscure ID. {@link knob}, commands, and links accept both. */
  alias?: string
  /** A short description of the parameter. */
  about: string
  /** The unit that is displayed after the value, such as `ms`. */
  unit: string
  /** The smallest allowed value. */
  min: number
  /** The largest allowed value. */
  max: number
  /** The increment of the parameter's control in the app. */
  step?: number
  /**
   * The upper end of the range from which `orrery verify` chooses values. Set it if larger values
   * make a run too slow to repeat. Defaults to `max`.
   */
  verifiedMax?: number
  /** The value to use if neither the scenario nor the user sets one. */
  default: number
}
/** A parameter with a fixed set of named values. */
export interface ChoiceKnob {
  /** A readable name for an obscure ID. {@link knob}, commands, and links accept both. */
  alias?: string
  /** A short description of the parameter. */
  about: string
  /** The allowed values. */
  options: readonly string[]
  /** The value to use if neither the scenario nor the user sets one. */
  default: string
}
/** A lab parameter that the user can set before a run. */
export type Knob = NumberKnob | ChoiceKnob
/** The parameter values of a run, by parameter ID. */
export type Knobs = Record<string, any>

/** The definition of a lab: its services, network, parameters, and scenarios. */
export interface LabSpec {
  /** The services, in display order. Add one entry for each service in `services/`. */
  services: Record<string, ServiceSpec>
  /**
   * The log topics. Any other topic forwards messages to its subscribers and does not retain them.
   */
  topics?: Record<string, TopicSpec>
  /**
   * The network links, which define latency, message loss, and bandwidth. Use a function if they
   * depend on the parameters.
   */
  links?: LinkSpec[] | ((knobs: Knobs) => LinkSpec[])
  /** The parameters, by ID. Services read them with {@link knob}. */
  knobs?: Record<string, Knob>
  /** The scenarios, by ID. The first scenario is the default. */
  scenarios: Record<string, ScenarioSpec>
  /**
   * The simulated costs of database operations, in milliseconds. The defaults are 0.1 for `linkMs`,
   * 0.2 for `statementMs`, 0.002 for `rowMs`, 0.8 for `commitMs`, and 0 for `pageMs`.
   *
   * `commitMs` is the mean duration of a commit that has written. Other statements run during it.
   *
   * `pageMs` is the cost of each 8 kB table or index page that a statement accesses, as counted by
   * PostgreSQL. A full table scan therefore costs more than a lookup by key. Checks can read the
   * page count from the `{ pages }` payload of `execute` events. A statement that writes several
   * rows is charged for an estimate of the distinct pages instead of for every access.
   *
   * `sessions` is the number of connections in the pool of each instance's `db`. The default is 4.
   * With 1, all statements of an instance share one session.
   *
   * `maxConnections` limits the connections of all `pg` clients to one database. The default is
   * 100. A database has at most 250 connections, including those of `db`.
   */
  database?: {
    linkMs?: number
    statementMs?: number
    rowMs?: number
    commitMs?: number
    pageMs?: number
    sessions?: number
    maxConnections?: number
    /** Replaces `statementMs` for `begin`, `commit`, `rollback`, savepoints, and `set`. */
    controlMs?: number
    /** The cost of each row that is inserted, updated, or deleted, including in a function. */
    writtenRowMs?: number
    /**
     * The cost of each row or index entry that a scan reads. Without this option and `pageMs`, each
     * row after the first 1,000 of a statement costs 0.0001.
     */
    examinedRowMs?: number
    /**
     * The cost of each further statement that accesses a table inside a function, a `do` block, a
     * trigger, or a foreign key check.
     */
    nestedStatementMs?: number
    /** When the rows of a database reach this size, writes that add data fail with `53100`. */
    storageKb?: number
    /**
     * The number of read replicas, at most 5, by the name of the database. Services read them with
     * `db.queryReplica`. Their fault targets are `database/<name>-replica-1` and so on.
     */
    readReplicas?: Record<string, number> | ((knobs: Knobs) => Record<string, number>)
    /** The time from a commit until a read replica receives it. Defaults to 5. */
    replicationDelayMs?: number
  }
  /** Limits the throughput and storage of the broker. By default, both are unlimited. */
  broker?: BrokerSpec
  /**
   * The number of real requests that each simulated request represents, by the name of the load
   * (`from`). A value is a number or the ID of a numeric parameter. With `{ customers: 100 }`, the
   * map shows 3,000 simulated requests per second as 300,000 per second at a scale of 1:100. This
   * option does not affect the simulation.
   */
  loadScale?: Record<string, number | string>
  /**
   * The longest time for which the search for races delays one step. Set it if the lab assumes a
   * limit on delays, such as one below the length of a lease. Defaults to 1,500.
   */
  maxHoldMs?: number
  /** Custom charts of the metrics that the services record. */
  charts?: ChartSpec[]
  /** The figures of the lab. A view in `views.ts` replaces one with the same title. */
  views?: readonly ViewSpec[]
  /**
   * The faults that the reference solution cannot tolerate. `orrery verify` excuses the matching
   * failures, and the app shows each reason under Sources.
   */
  untoleratedFaults?: readonly UntoleratedFault[]
  /**
   * The shared modules that Trace steps over until the learner enters them, such as
   * `['lib/outbox.ts']`. This option does not affect the simulation.
   */
  stepOver?: readonly string[]
  /** The environment variables of every service. A service's own `env` takes precedence. */
  env?: ServiceSpec['env']
}
/** A kind of fault that `orrery verify` injects, or `knob` for a changed parameter. */
export type UntoleratedFaultKind = 'crash' | 'pause' | 'partition' | 'duplicate' | 'delay' | 'knob'
/** The checks that `orrery verify` evaluates in every lab. */
export type BuiltinCheckId =
  'uncaught-errors' | 'unfinished-requests' | 'recovery' | 'lost-requests' | 'aborted-runs'
/** A known limit of the pattern: a fault under which certain checks fail. */
export interface UntoleratedFault {
  /** The kind of fault, or several kinds that fail for the same reason. */
  kind: UntoleratedFaultKind | readonly UntoleratedFaultKind[]
  /**
   * A service, an instance, a load, `database/<name>`, or `broker`. A fault on a link matches if
   * either end is the target. For `knob`, this is a parameter ID or a setting such as `mode=fast`.
   */
  target: string
  /** Restricts the declaration to the link between the target and this peer. */
  peer?: string
  /** The scenarios to which the declaration applies. Defaults to all scenarios. */
  scenarios?: readonly string[]
  /** The checks that may fail: the lab's own checks, or any {@link BuiltinCheckId}. */
  checks: readonly string[]
  /** One or two sentences that tell the learner what goes wrong and why. */
  reason: string
}
/** A chart of metrics that the lab's services record. */
export interface ChartSpec {
  /** The title of the chart. */
  title: string
  /** The unit of the plotted values. */
  unit: string
  /**
   * The names of the metrics to plot. Use `<service>.<metric>` for a metric of one service. A
   * distribution is plotted as three percentiles, unless the name ends with a specific percentile,
   * as in `order.place.p95`.
   */
  series: readonly string[]
  /**
   * Plots counters by event time, which is the `atMs` that was passed to `metric.count`. The chart
   * shows one sum for each tumbling window of this length, in milliseconds. A late event is added
   * to its window at the time when it is counted.
   */
  windowMs?: number
}
/**
 * A figure that the app draws from a run. Its `kind` determines what `data` returns. `views.ts`
 * exports an array of these by default.
 */
export type ViewSpec = {
  /** The title of the view, which must be unique in the lab. */
  title: string
  /** The scenarios in which the view appears. Defaults to all scenarios. */
  scenarios?: readonly string[]
  /** The parameter that the learner can change beside the figure. */
  knob?: string
  /** The name of that parameter below the figure, such as 'Servers'. It defaults to its ID. */
  knobLabel?: string
  /** The variants to offer beside the figure, with their labels, as in `{ naive: 'No cache' }`. */
  variants?: Record<string, string>
  /**
   * Captions that are written for particular runs. Each key names a run as a lesson link does, as
   * in `edge/pattern?algorithm=log`. They are omitted if the code, the seed, the faults, or a
   * parameter differs.
   */
  captions?: Record<string, (run: ViewRun) => readonly ViewAnnotation[]>
  /**
   * The comparisons of `orrery verify --only figures` that this view cannot pass, each with the
   * reason, as in `{ 'exercise add-logs': 'Logs are not drawn.' }`.
   */
  exceptions?: Record<string, string>
} & {
  [Kind in keyof ViewDataByKind]: { kind: Kind; data: (run: ViewRun) => ViewDataByKind[Kind] }
}[keyof ViewDataByKind]
/** The data that each kind of view draws. */
export interface ViewDataByKind {
  architecture: ArchitectureData
  areas: AreasData
  boundaries: BoundariesData
  clocks: ClocksData
  connections: ConnectionsData
  copies: CopiesData
  feeds: FeedsData
  gate: GateData
  history: HistoryData
  logs: LogsData
  levels: LevelsData
  messages: MessagesData
  nearby: NearbyData
  pages: PagesData
  partitions: PartitionsData
  postings: PostingsData
  queues: QueuesData
  replicas: ReplicasData
  ring: RingData
  shuffle: ShuffleData
  sketch: SketchData
  spans: SpansData
  split: SplitData
  steps: StepsData
  tape: TapeData
  tiers: TiersData
  windows: WindowsData
}
/** A record of a view. It takes effect when the playhead reaches its event. */
export interface ViewRecord {
  /** The number of a trace event, or 0 for the start of the run. */
  event: number
}
/** A sentence that serves as the caption of a view until the next one replaces it. */
export interface ViewAnnotation extends ViewRecord {
  /** The sentence to display. */
  text: string
  /** If true, the annotation is displayed as a failure. */
  isFailure?: boolean
}
/** The properties that the data of every kind can have. */
export interface ViewData {
  /** Captions that are true of any run, because they are computed from it. */
  annotations?: readonly ViewAnnotation[]
  /** The part of the run that the figure plays. Defaults to the whole run. */
  period?: { fromMs: number; toMs: number }
  /** The moments that the scrubber marks. With reduced motion, Play steps through them. */
  moments?: readonly ViewRecord[]
  /** Sentences that explain what the figure cannot show, because edited code records less. */
  omissions?: readonly string[]
}
export type * from './views/architecture.d.ts'
export type * from './views/areas.d.ts'
export type * from './views/boundaries.d.ts'
export type * from './views/clocks.d.ts'
export type * from './views/connections.d.ts'
export type * from './views/copies.d.ts'
export type * from './views/feeds.d.ts'
export type * from './views/gate.d.ts'
export type * from './views/history.d.ts'
export type * from './views/levels.d.ts'
export type * from './views/logs.d.ts'
export type * from './views/messages.d.ts'
export type * from './views/nearby.d.ts'
export type * from './views/pages.d.ts'
export type * from './views/partitions.d.ts'
export type * from './views/postings.d.ts'
export type * from './views/queues.d.ts'
export type * from './views/replicas.d.ts'
export type * from './views/ring.d.ts'
export type * from './views/run.d.ts'
export type * from './views/shuffle.d.ts'
export type * from './views/sketch.d.ts'
export type * from './views/spans.d.ts'
export type * from './views/split.d.ts'
export type * from './views/steps.d.ts'
export type * from './views/tape.d.ts'
export type * from './views/tiers.d.ts'
export type * from './views/windows.d.ts'
/** The conditions of a run: its load, its faults, and its duration. */
export interface ScenarioSpec {
  /** The display name of the scenario. */
  title: string
  /** One or two sentences that describe what to observe. */
  about: string
  /**
   * The duration of the run in virtual milliseconds. Use a function if it depends on the
   * parameters.
   */
  endMs: number | ((knobs: Knobs) => number)
  /** The load generators, or a function that creates them from the parameters and the seed. */
  load: Load[] | ((knobs: Knobs, chance: Chance) => Load[])
  /** The faults to inject, or a function that creates them from the parameters and the seed. */
  faults?: FaultListEntry[] | ((knobs: Knobs, chance: Chance) => FaultListEntry[])
  /** The parameter values for this scenario. The user's settings override them. */
  knobs?: Record<string, number | string>
  /** The variant that the scenario runs by default. Defaults to `pattern`. */
  variant?: string
  /** The default seed in the app, in the lesson, and on the command line. Defaults to 1. */
  seed?: number
  /**
   * If true, the lab's test verifies the lesson's claims about crashes in this scenario. Instead of
   * injecting the scenario's faults, the test crashes each service before and after each line that
   * calls the SDK, and no check may fail. These are the crash points of `sweep --crash-points
   * --crashes calls`, not the complete set.
   */
  crashPoints?: boolean
}
/** Declares a lab. The result must be the default export of `lab.ts`. */
export function lab(spec: LabSpec): LabSpec
/** Declares a scenario. */
export function scenario(spec: ScenarioSpec): ScenarioSpec

/** The options that all load generators share. */
export interface LoadBase {
  /** The name of the clients, which have their own lane in the diagram. Defaults to `clients`. */
  from?: string
  /** The region or zone of the clients. */
  place?: string
  /** The service or instance to call. */
  to: string
  /** The method to call. With `http`, the HTTP method and the route, as in `GET /orders/:id`. */
  method: string
  /**
   * Returns the payload of the nth request, where `n` starts at 1. The default payload is `{ n }`.
   */
  payload?: (n: number, chance: Chance) => unknown
  /**
   * Sends HTTP requests to the target's `serve` handler. Pass the details of every request, which
   * can be `{}`, or a function that returns those of the nth request. Redirects are not followed.
   */
  http?: HttpLoadRequest | ((n: number, chance: Chance) => HttpLoadRequest)
  /** How long a client waits for a response, in milliseconds. */
  timeoutMs?: number
  /** The earliest time at which a request is sent, in milliseconds. Defaults to 0. */
  startMs?: number
  /**
   * The time after which no request is sent, in milliseconds. Defaults to the end of the scenario.
   */
  untilMs?: number
  /** The maximum number of requests to send. */
  count?: number
}
/** A random number generator that is derived from the seed. Each load has its own sequence. */
export interface Chance {
  /** Returns a random integer from `low` to `high`, inclusive. */
  integer(low: number, high: number): number
  /** Returns a random element of a non-empty array. */
  pick<T>(from: readonly T[]): T
  /** Returns an exponentially distributed number with the given mean. */
  exponential(mean: number): number
  /** Returns true with the given probability, from 0 to 1. */
  chance(probability: number): boolean
  /** Returns an ID with 64 random bits, such as `order-3f9a0c41d27be865` for the prefix `order`. */
  id(prefix: string): string
}
/** A load generator, which simulates clients that send requests to a service. */
export interface Load extends LoadBase {
  /** The arrival pattern. */
  readonly shape: 'constant' | 'poisson' | 'burst' | 'ramp' | 'closed'
  readonly [setting: string]: any
}
/**
 * Creates a load that sends `rate` evenly spaced requests per second.
 *
 * ```ts
 * constant({ to: 'api', method: 'GET /health', http: {}, rate: 10 })
 * ```
 */
export function constant(spec: LoadBase & { rate: number }): Load
/**
 * Creates a load with independent (Poisson) arrivals, at an average of `rate` requests per second.
 *
 * ```ts
 * poisson({
 *   to: 'api',
 *   method: 'POST /orders',
 *   http: (n) => ({ json: { id: `order-${n}`, item: 'book' } }),
 *   rate: 20,
 *   untilMs: 2_000,
 * })
 * ```
 */
export function poisson(spec: LoadBase & { rate: number }): Load
/**
 * Creates a load that sends `size` simultaneous requests at `startMs`. If you set `everyMs`, the
 * burst repeats at that interval.
 *
 * ```ts
 * burst({ to: 'api', method: 'GET /orders/:id', http: { path: '/orders/7' }, size: 50 })
 * ```
 */
export function burst(spec: LoadBase & { size: number; everyMs?: number }): Load
/**
 * Creates a load with independent arrivals whose rate changes from `fromRate` to `toRate` requests
 * per second between `startMs` and `untilMs`.
 *
 * ```ts
 * ramp({ to: 'api', method: 'GET /', http: {}, fromRate: 10, toRate: 200, untilMs: 2_000 })
 * ```
 */
export function ramp(spec: LoadBase & { fromRate: number; toRate: number }): Load
/**
 * Creates a closed-loop load of `users` clients. Each client sends a request, waits for the
 * response, pauses for an average of `thinkMs`, and repeats.
 *
 * ```ts
 * closedLoop({ to: 'api', method: 'GET /', http: {}, users: 5, thinkMs: 100 })
 * ```
 */
export function closedLoop(spec: LoadBase & { users: number; thinkMs: number }): Load

/** A fault to inject, described as plain data: its kind, its target, and its trigger. */
export type Fault =
  | ({ kind: 'crash'; target: string; when: When } & CrashOptions)
  | { kind: 'restart'; target: string; atMs: number }
  | { kind: 'start'; service: string; atMs: number; version?: string; place?: string }
  | { kind: 'stop'; target: string; atMs: number; drainMs?: number }
  /** With `after`, the times count from that crash point, and only its instance is paused. */
  | {
      kind: 'pause'
      target: string
      fromMs: number
      untilMs: number
      after?: { point: string; nth: number }
    }
  | { kind: 'slow'; target: string; factor: number; fromMs: number; untilMs: number }
  | ({ kind: 'skew'; target: string; atMs: number } & ClockSkew)
  | { kind: 'partition'; a: string; b: string; fromMs: number; untilMs: number }
  | { kind: 'drop' | 'duplicate' | 'deliver'; from: string; to: string; nth: number }
  | { kind: 'delay'; from: string; to: string; nth: number; byMs: number }
  /**
   * Delays the nth message that reaches `to` until the next `by` messages have been handled, or for
   * at most `withinMs` (250 by default). `to` is an instance, `broker/<topic or queue>`, or
   * `database/<name>`.
   */
  | { kind: 'overtake'; to: string; nth: number; by: number; withinMs?: number }
  | {
      kind: 'overlap'
      target: string
      commitDelayMs?: number
      commitWindowMs?: number
      holds?: CommitHold[]
    }
  /**
   * Delays the step that has this event number, so it fits only the run for which the search for
   * races has chosen it. `start` sends the request of a load later, and `message` delays a message
   * or a statement on its way. The others delay the `result` of a statement, its `commit`, or its
   * second `row`.
   */
  | ({ kind: 'hold'; step: HeldStep; event: number; forMs: number } & HoldOptions)

/** Ends a load early, so that no later request repairs what the race has broken. */
export interface HoldOptions {
  /** The method of the load. */
  endsLoad?: string
  endsLoadAtMs?: number
}

export type HeldStep = 'start' | 'message' | 'result' | 'commit' | 'row'

/** An entry of `faults` in a replay file or a scenario, which can also list the inputs of a run. */
export type FaultListEntry =
  | Fault
  | UserInput
  /** Turns off the loads of the scenario. */
  | { kind: 'noTraffic' }
  | LiveRecording

/** Everything that reached a live run from outside. With it, the run can be repeated. */
export interface LiveRecording {
  kind: 'live'
  /**
   * Present if an outside program replaced a service. Such a run has the traffic, the faults, the
   * checks, and the views of its scenario. The program's command is never recorded.
   */
  program?: ReplacedService | undefined
  /** The value of `Date.now()` at the start. */
  epochMs: number
  /** The duration of the run. */
  endMs: number
  /** The IDs of the checks that were written for a live run, or approved for its program. */
  checks: string[]
  /** The titles of the views that were written for a live run. */
  views: string[]
  /** The routes that those checks and views know, besides the routes of the scenarios. */
  routes: string[]
  /** The inputs, in the order of their times. */
  inputs: LiveInput[]
  /** For each input, a hash of what its client received, or 0. */
  answers: number[]
  /** The names of the outside credentials that were recorded. It is empty since version 0.10.0. */
  outsideCredentials?: string[] | undefined
}

/** What PostgreSQL's extended query protocol adds to a statement. */
export interface ExtendedQuery {
  /**
   * The default is `execute` if there are parameters, and otherwise `prepare`. `execute` binds and
   * runs a statement, and `fetch` runs a portal that is already bound.
   */
  action?:
    | ('prepare' | 'bind' | 'execute' | 'fetch')
    | `${'describe' | 'close'}${'Statement' | 'Portal'}`
    | undefined
  /** The name of the prepared statement. An unnamed one is parsed each time that it is bound. */
  statement?: string | undefined
  portal?: string | undefined
  /** The OIDs of the parameters' types. */
  types: number[]
  /** `bytea` holds a binary parameter. */
  params?: (string | { bytea: string } | null)[] | undefined
  /** The format codes of the columns. */
  resultFormats?: number[] | undefined
  /** The types that the columns of an unnamed statement had when it was first parsed. */
  columnTypes?: number[] | undefined
  /** The portal is suspended after this number of rows. */
  maxRows?: number | undefined
}

/** The service that an outside program replaces. */
export interface ReplacedService {
  service: string
  /** Its handlers of SDK calls, which the program serves as `POST /NAME`. */
  handlers?: string[] | undefined
}

/** The headers and the body of an HTTP message that an outside program has sent. */
export interface ProgramMessage {
  headers: Record<string, string | string[]>
  body?: string | undefined
  bodyBase64?: string | undefined
}

/** What one process of an outside program does, apart from using its connections. */
export type ProgramInput = { process: number } & (
  | { kind: 'ready' }
  | { kind: 'exit'; reason: string }
  | {
      kind: 'reply'
      call: number
      /** Without a response, the process has closed the connection. */
      response?: (ProgramMessage & { status: number }) | undefined
      /** The body of the response follows in `chunk` inputs, until an `end`. */
      isStreamed?: boolean | undefined
    }
  | ({ kind: 'chunk'; call: number } & Omit<ProgramMessage, 'headers'>)
  | { kind: 'end'; call: number }
  | {
      kind: 'call'
      call: number
      to: string
      request: ProgramMessage & { method: string; path: string }
    }
  | { kind: 'abort'; call: number }
)

/** One input of a live run. `bytes` has one character for each byte of an AMQP command. */
export type LiveInput =
  | UserInput
  | ({ atMs: number } & (
      | ProgramInput
      /** Replaces `epochMs`, because the run has waited for its program. */
      | { kind: 'date'; epochMs: number }
      | {
          kind: 'open'
          connection: number
          protocol: 'sql' | 'redis' | 'amqp' | 'kafka'
          to: string
          /** The settings of a database session, as in `-c TimeZone=UTC`. */
          options?: string | undefined
          /** The process of an outside program that opens the connection. */
          process?: number | undefined
        }
      | {
          kind: 'data'
          connection: number
          sql?: string | undefined
          command?: string | undefined
          bytes?: string | undefined
          /** One request of a Kafka client, compressed with DEFLATE and encoded as Base64. */
          kafkaRequest?: string | undefined
          extended?: ExtendedQuery | undefined
          /** An error of the protocol, which fails the open transaction. `sql` does not run. */
          rejection?: { code: string; message: string } | undefined
        }
      | { kind: 'close'; connection: number }
      | { kind: 'cancel'; connection: number }
      /** A client no longer waits for its response. `input` is the index of its request. */
      | { kind: 'leave'; input: number }
      /** A client has read more of its streamed response, which makes room for further chunks. */
      | { kind: 'read'; input: number; bytes: number }
      | { kind: 'crash' | 'restart'; target: string }
      | { kind: 'traffic' | 'stop' }
    ))

/**
 * Something that the user sends into a run. It has one of `method`, `topic`, `sql`, and `command`.
 */
export interface UserInput {
  kind: 'send'
  /** The input follows all other events of this time. */
  atMs: number
  /**
   * A service or an instance. For SQL, it is the owner of the tables, and for a message, `broker`.
   */
  to: string
  /** An HTTP method and a path, such as `POST /orders`, or the name of an SDK handler. */
  method?: string | undefined
  /** The exchange, topic, or queue of a message. */
  topic?: string | undefined
  /** One or more SQL statements. */
  sql?: string | undefined
  /** A Redis command, written as in `redis-cli`. */
  command?: string | undefined
  /** The body of a request or a message. For an SDK handler, it is JSON. */
  body?: string | undefined
  /** Replaces `body` in an HTTP request whose body is not UTF-8. */
  bodyBase64?: string | undefined
  /** The headers of an HTTP request or a message. */
  headers?: Record<string, string> | undefined
  /** The routing key or partition key of a message. */
  key?: string | undefined
  /** The ID of a message. By default, the broker assigns one. */
  messageId?: string | undefined
  /** The number of copies to send at the same time. The default is 1. */
  count?: number | undefined
}
/**
 * The trigger of a crash: a time, a trace event, or the moment before or after the nth SDK call
 * that matches `point`, such as `commit`, `publish`, or `call:pay`.
 */
export type When =
  | { atMs: number }
  /**
   * Immediately after the trace event with this number. The trigger is exact as long as no earlier
   * event changes.
   */
  | { event: number }
  | { side: 'before' | 'after'; point: string; nth: number }
  /**
   * Before or after the instance's nth SDK call of any kind. Crash-point sweeps use this trigger.
   */
  | { side: 'before' | 'after'; call: number }

/** Options for {@link crash}. */
export interface CrashOptions {
  /**
   * The delay before the target restarts, in milliseconds. Defaults to the service's
   * `restartAfterMs`.
   */
  restartAfterMs?: number
  /**
   * If true, the disk is also lost, and the database reverts to its contents at the start of the
   * run. Applies to `database/…` targets and to instances that have their own database.
   */
  losesDisk?: boolean
  /**
   * If true, the machine fails without closing its connections, so only a timeout or a heartbeat
   * reveals the crash. The SDK's `db` and broker functions still notice it at once.
   */
  silent?: boolean
  /**
   * Moves a crash at a fixed time forward, to the moment at which the instance or service `of` has
   * first sent a successful response to one of `methods`, counting from `fromMs`. Only the
   * simulation host applies it.
   */
  afterResponse?: { of: string; methods: readonly string[]; fromMs: number }
}
/**
 * Creates a fault that crashes an instance, like `kill -9`. Its memory and running handlers are
 * lost, but its database is preserved. The target of this and other faults is an instance, a
 * service, or a place such as `place:eu`.
 *
 * With `at()`, you can also crash the following targets, which stay down unless you set
 * `restartAfterMs`:
 * - `broker`: Durable data is preserved. Publishing fails with `refused` while the broker is down.
 * - A database, such as `database/order`, named after its service or as in `lab.ts`: Committed data
 *   is preserved, and open transactions are rolled back. In-flight statements fail with `08006`,
 *   and later statements fail with `08001`.
 */
export function crash(target: string): {
  /** Crashes the target at the given virtual time. */
  at(ms: number, options?: CrashOptions): Fault
  /**
   * Crashes the target before the nth SDK call that matches `point`, such as `commit`, `publish`,
   * or `call:pay`. `nth` defaults to 1.
   */
  before(point: string, nth?: number, options?: CrashOptions): Fault
  /** Crashes the target after the nth SDK call that matches `point`. `nth` defaults to 1. */
  after(point: string, nth?: number, options?: CrashOptions): Fault
  /** Crashes the target before its nth SDK call of any kind. */
  beforeCall(nth: number, options?: CrashOptions): Fault
  /** Crashes the target after its nth SDK call of any kind. */
  afterCall(nth: number, options?: CrashOptions): Fault
  /**
   * Crashes the target immediately after the trace event with this number. With the same seed, the
   * number always refers to the same event.
   */
  afterEvent(event: number, options?: CrashOptions): Fault
}
/** Creates a fault that restarts a crashed instance, a `database/…` target, or the broker. */
export function restart(target: string): { at(ms: number): Fault }
/** Creates a fault that starts an additional instance, as {@link platform} does. */
export function start(service: string, options?: StartOptions): { at(ms: number): Fault }
/**
 * Creates a fault that stops an instance, as {@link platform} does. The target `broker` closes its
 * connections immediately and stays down until a {@link restart}.
 */
export function stop(target: string, options?: { drainMs?: number }): { at(ms: number): Fault }
/**
 * Creates a fault that pauses an instance, like a long garbage collection pause. The instance is
 * not notified. If the target is a `database/…`, statements wait until the pause ends.
 */
export function pause(target: string): { from(ms: number): { until(ms: number): Fault } }
/**
 * Creates a fault that makes an instance's `work` calls and SQL statements take `factor` times as
 * long. If the target is a `database/…`, the statements of all its clients are affected.
 */
export function slow(
  target: string,
  factor: number,
): { from(ms: number): { until(ms: number): Fault } }
/** A change to the wall clock of an instance. Specify at least one property. */
export interface ClockSkew {
  /** Moves the clock forward by this many milliseconds, or backward if the number is negative. */
  stepMs?: number
  /** Makes the clock run fast by this many parts per million, or slow if the number is negative. */
  driftPpm?: number
}
/**
 * Creates a fault that changes an instance's wall clock, which `Date` reads. `performance.now` and
 * timers are unaffected. A step at time 0 is a constant offset. The change survives a restart.
 */
export function skew(target: string, change: ClockSkew): { at(ms: number): Fault }
/**
 * Creates a network partition between `a` and `b`, in both directions. Use `*` for all other nodes.
 *
 * Messages that are sent during the partition are delayed. Clients such as `fetch` and `redis` wait
 * as long as they do in production. After 3 s, the SDK's connections break: calls and
 * publishes fail with the code `lost`, and the broker redelivers a disconnected consumer's
 * unacknowledged messages to other consumers. The consumer reconnects when the partition ends.
 *
 * A partition affects a database only if one side names it, as in `database/main`. Statements and
 * their results are then delayed until the partition ends, and the connection does not break.
 */
export function partition(a: string, b: string): { from(ms: number): { until(ms: number): Fault } }
/**
 * Creates a fault that permanently drops the nth message from `from` to `to`. A TCP connection
 * would retransmit the message, but an intermediary such as a proxy can lose it. All messages in
 * that direction are counted: calls, responses, deliveries, acknowledgments, and lost messages.
 */
export function drop(from: string, to: string, nth: number): Fault
/** Creates a fault that delivers the nth message from `from` to `to` twice. */
export function duplicate(from: string, to: string, nth: number): Fault
/** Creates a fault that delays the nth message from `from` to `to` by `byMs` milliseconds. */
export function delay(from: string, to: string, nth: number, byMs: number): Fault
/**
 * Forces the nth message from `from` to `to` to be delivered exactly once, regardless of message
 * loss, a network partition, or another fault that affects the message.
 */
export function deliver(from: string, to: string, nth: number): Fault
/**
 * Creates a fault that reorders messages. The nth message that reaches `to` is delayed until the
 * next `by` messages have been handled, or for at most `withinMs` (250 by default). `to` is an
 * instance, `broker/<topic or queue>`, or `database/<name>`.
 */
export function overtake(to: string, nth: number, by: number, withinMs?: number): Fault
/**
 * Creates a fault that delays or holds the commits of a database, such as `database/order`, so that
 * other transactions run while they are open. Without options, it delays nothing.
 */
export function overlap(target: string, options?: OverlapOptions): Fault
/** Creates a fault that delays one step, as the search for races does. */
export function hold(step: HeldStep, event: number, forMs: number, options?: HoldOptions): Fault

/** The commits that an `overlap` fault delays. */
export interface OverlapOptions {
  /**
   * Some transactions in the first half of the run stay open for this much longer before they
   * commit. Only one commit is delayed at a time.
   */
  commitDelayMs?: number
  /** Every write stays uncommitted for this long, even a statement outside a transaction. */
  commitWindowMs?: number
  /** Particular commits that stay open, so that another request reads the earlier state. */
  holds?: CommitHold[]
}

/** Selects a transaction, or a statement outside a transaction, by what it writes. */
export interface CommitHold {
  /** The name of the table, without its schema. */
  table: string
  /** A parameter of the writing statement, as text. By default, every write to the table counts. */
  key?: string
  /** The position among the matching commits, starting at 1. */
  nth: number
  /** How long the commit is held. */
  forMs: number
}

// ---- checks.ts ---------------------------------------------------------------------------

/**
 * The evidence that a check returns: a counterexample for `always` and `eventually`, or an example
 * for `sometimes`. Selecting it moves the timeline to `event`.
 */
export interface Witness extends WitnessEvidence {
  /** The event number in the trace. If it is omitted or negative, the last event is used. */
  event?: number
  /** A one-sentence explanation that includes the relevant values. */
  because: string
  /** A row that should exist but does not. The map displays a placeholder for it. */
  missing?: MissingRow
  /** The `id` of the checklist item that is violated, or the IDs of several items. */
  requirement?: string | readonly string[] | undefined
  /**
   * The key whose history explains the failure, such as `o-17` or `customer 3`. A list adds other
   * keys, and instances such as `store#2`. By default, it is a key in the payload at `event`.
   */
  subject?: WitnessTerm | readonly WitnessTerm[]
  /** Values in payloads or rows that the history must keep visible, such as a wrong total. */
  highlights?: readonly WitnessTerm[]
  /** The title of the view that shows the failure. The default is one that contains the subject. */
  view?: string
  /** Up to six other events that the history must show, such as an earlier write. */
  related?: readonly number[]
  /** The events of the only faults to show. The default is those that touched the history. */
  faults?: readonly number[]
  /** Continues the history to the end of the run. `eventually` and `missing` imply it. */
  isFinal?: boolean
  /**
   * A query of the final tables that returns a row for as long as the violation lasts. Without an
   * `event`, the witness then gets the commit after which the query always has a row.
   */
  query?: string
}
/** A key or a value that a witness names. Null and undefined are ignored. */
export type WitnessTerm = string | number | null | undefined
/** What a check has counted or measured. The functions of {@link evidence} create it. */
export interface WitnessEvidence {
  /** The events that the check has counted, such as the calls in one window. */
  counted?: readonly number[]
  /** The observed value, without rounding. */
  value?: number
  /** The limit that `value` violates. */
  limit?: number
  /** The unit of `value` and `limit`, such as `ms` or `%`. */
  unit?: string
  /** The measurement to draw above the history. */
  curve?: WitnessCurve
}
/** A quantity that a check has measured over time. */
export interface WitnessCurve {
  /** What the values mean, such as "Age of each report". */
  title: string
  /** The unit of the values and the limit, such as `ms` or `%`. */
  unit?: string
  /** The highest acceptable value. */
  atMost?: number
  /** The lowest acceptable value. It is ignored if `atMost` is set. */
  atLeast?: number
  /** Draws the running total of the values. */
  cumulative?: boolean
  /** Use `dots` for separate measurements, and `steps` for a level. Defaults to `line`. */
  shape?: 'line' | 'dots' | 'steps'
  /**
   * The statistic to which the limit applies, such as `P95`, if it does not apply to each point.
   */
  summary?: { label: string; value: number }
  /** The measurements in any order. `value` defaults to 1, which suits a running total. */
  points: readonly { atMs: number; value?: number }[]
}
/** A row that is expected in a table but is missing. */
export interface MissingRow {
  /** The service that owns the table. */
  service: string
  /** The name of the table. */
  table: string
  /** A column that uniquely identifies rows. */
  column: string
  /** The value of `column` in the missing row. */
  value: string | number
}
/** Identifies a check or a comparison, so that its name can change. */
export interface CheckIdentity {
  /**
   * A stable ID of lowercase letters, digits, and hyphens, which must be unique in the lab. Links
   * and `suspends` can refer to it. Defaults to the name in that form.
   */
  readonly id?: string
  /** A readable name in the same form, for a released ID that cannot change. Both names work. */
  readonly alias?: string
  /** Earlier names that links, `suspends`, and custom cards can still use. */
  readonly formerNames?: readonly string[]
}
/** A property that is evaluated after a run finishes. */
export interface Check extends CheckIdentity {
  /** The function that declared the check. */
  readonly kind: 'always' | 'sometimes' | 'eventually'
  /** The name of the check, which must be unique in the lab. */
  readonly name: string
  /** Returns the witnesses in a run, or undefined if there are none. */
  readonly test: (run: Run) => Witness | readonly Witness[] | undefined
  /** The query of a SQL check, which is executed instead of `test`. */
  readonly sql?: string
  /** The scenarios to which the check applies. Defaults to all scenarios. */
  readonly scenarios?: readonly string[]
  /** A precondition. If it is set, the check applies only to runs for which it returns true. */
  readonly when?: (run: Run) => boolean
  /** See {@link CheckOptions.precondition}. */
  readonly precondition?: string
  /** See {@link CheckOptions.never}. */
  readonly never?: string
  /** What the check is for. See {@link CheckOptions.role}. */
  readonly role?: 'invariant' | 'performance' | 'demonstration'
  /** See {@link CheckOptions.measure}. */
  readonly measure?: (run: Run) => Measurement
  /** The inputs that would confuse the check. See `CheckOptions`. */
  readonly cannotJudge?: readonly UnjudgeableInput[]
}
/** A measured value and the limit that a check applies to it. */
export interface Measurement {
  /** The measured value, which can be `Infinity`. */
  value: number
  /** The largest value that passes. */
  limit: number
  /** The unit of both numbers, such as `ms`. */
  unit: string
}
/** Options that limit where a check applies. In other runs, it is neither evaluated nor shown. */
export interface CheckOptions extends CheckIdentity {
  /**
   * The scenarios to which the check applies. Use this option to exclude scenarios in which the
   * checked behavior cannot occur.
   */
  scenarios?: readonly string[]
  /**
   * A precondition for evaluating the check. For example, it can prevent a circuit breaker check
   * from passing trivially for code that has no circuit breaker.
   */
  when?: (run: Run) => boolean
  /**
   * Describes `when` in a clause, such as `'the shop retries a call'`. A learner reads it if their
   * answer to an exercise keeps the check from being evaluated.
   */
  precondition?: string
  /**
   * For a `sometimes` check, says that the situation did not occur, such as `'The breaker never
   * opened'`. A learner reads it if their code was meant to cause the situation.
   */
  never?: string
  /**
   * What the check is for. An `invariant` must hold under any single additional fault, which
   * `orrery verify` tests. A `performance` check bounds latency, throughput, or cost in the
   * scenario as written. A `demonstration` shows the behavior that the lesson describes. Without a
   * role, `verify` treats `always` and `eventually` checks as invariants.
   */
  role?: 'invariant' | 'performance' | 'demonstration'
  /**
   * Returns the number that the check compares with a limit. It becomes the `measurement` in the
   * check's result, whether or not the check passes. It does not apply to SQL checks.
   */
  measure?: (run: Run) => Measurement
  /**
   * The inputs from Send or a live client that would confuse this check. If it fails only because
   * of them, it is not evaluated.
   */
  cannotJudge?: readonly UnjudgeableInput[]
}
/**
 * `repeats` are requests with the identity of an earlier one, which a check that looks up a request
 * by its ID would confuse. `messages` are those that the user publishes, which a check that expects
 * a service to produce every message would blame on that service.
 */
export type UnjudgeableInput = 'repeats' | 'messages'
/** A request as it was sent. It has no response, because the tested code cannot define validity. */
export interface SentRequest {
  /** The payload of an SDK call, or the parsed JSON body of an HTTP request. */
  readonly body: any
  /** The path with its query, or an empty string for an SDK call. */
  readonly path: string
  /** The HTTP headers, with lowercase names. */
  readonly headers: Readonly<Record<string, string | undefined>>
  /** The parameters of the run. */
  readonly knobs: Knobs
}
/**
 * Tells the checks which of the user's own requests to judge. Export it from `checks.ts` as
 * `requestRules`, with an entry for each handler or route of the loads that needs one. Without this
 * export, a check that fails only with the user's inputs is not evaluated.
 *
 * ```ts
 * export const requestRules: RequestRules = {
 *   'POST /orders': { isValid: ({ body }) => body.quantity > 0, identify: ({ body }) => body.id },
 * }
 * ```
 */
export type RequestRules = Readonly<Record<string, RequestRule>>
/** The rule for one handler or route. */
export interface RequestRule {
  /** The checks ignore a request for which this returns false or throws. */
  isValid?: (request: SentRequest) => boolean
  /** Requests with equal results repeat each other. By default, it is the route, path, and body. */
  identify?: (request: SentRequest) => unknown
}
/** The body of a check: a function of the run, or a SQL query over the run's tables. */
export type CheckTest = Check['test'] | SqlQuery
/**
 * Declares a safety property, which must hold throughout the run. `test` returns the violations, or
 * undefined if there are none.
 *
 * ```ts
 * always('No request ends with a server error', (run) =>
 *   run
 *     .requests()
 *     .filter(({ http }) => (http?.status ?? 0) >= 500)
 *     .map(({ method, endEvent }) => ({ event: endEvent, because: `${method} failed.` })),
 * )
 * ```
 */
export function always(name: string, test: CheckTest, options?: CheckOptions): Check
/**
 * Declares a liveness property, which must hold at the end of the run. `test` returns the
 * violations, or undefined if there are none.
 *
 * ```ts
 * eventually('At least one order is stored', (run) => {
 *   if (run.table('worker', 'orders').length === 0) return { because: 'The table is empty.' }
 * })
 * ```
 */
export function eventually(name: string, test: CheckTest, options?: CheckOptions): Check
/**
 * Declares a condition that must occur at least once. `test` returns the occurrences, or undefined
 * if there are none. Use it to verify that a run exercises the behavior that other checks test.
 *
 * ```ts
 * sometimes('An order is accepted', (run) => {
 *   const request = run.requests('POST /orders').find(({ http }) => http?.status === 202)
 *   return request && { event: request.endEvent, because: 'The status was 202.' }
 * })
 * ```
 */
export function sometimes(name: string, test: CheckTest, options?: CheckOptions): Check

/** A call, a message, or anything else that has a time. The time of a call is its `sentMs`. */
export type Occurrence = { event?: number } & ({ atMs: number } | { sentMs: number })
/** The limit of a measurement and its unit. */
export type EvidenceLimit = Pick<WitnessCurve, 'atMost' | 'atLeast' | 'unit'>
/**
 * Records what a check has measured, so that Orrery can draw it. Spread the result into a witness:
 * `{ event, because, ...evidence.count('Retries', retries, { atMost: 37 }) }`.
 */
export const evidence: {
  /** The number of items. The history numbers up to eight, and more become a running total. */
  count(title: string, items: readonly Occurrence[], limit: EvidenceLimit): WitnessEvidence
  /** The percentage of the items that match, drawn for the items up to each moment. */
  share<Item extends Occurrence>(
    title: string,
    items: readonly Item[],
    matches: (item: Item) => boolean,
    limit: EvidenceLimit,
  ): WitnessEvidence
  /** The number of items per second in a period. Items outside the period are ignored. */
  rate(
    title: string,
    items: readonly Occurrence[],
    options: EvidenceLimit & { fromMs: number; untilMs: number },
  ): WitnessEvidence
  /**
   * One dot for each item. The limit applies to the worst value, unless `statistic` is `mean` or a
   * percentile from 0 to 1.
   */
  values<Item extends Occurrence>(
    title: string,
    items: readonly Item[],
    getValue: (item: Item) => number,
    options: EvidenceLimit & { statistic?: number | 'mean' },
  ): WitnessEvidence
  /** Like `values`, for the `waitedMs` of calls. */
  latency(
    title: string,
    calls: readonly CallView[],
    options: EvidenceLimit & { statistic?: number | 'mean' },
  ): WitnessEvidence
  /** A quantity that keeps its value until the next change, such as the length of a queue. */
  level<Item extends Occurrence>(
    title: string,
    changes: readonly Item[],
    getValue: (item: Item) => number,
    limit: EvidenceLimit,
  ): WitnessEvidence
}

/** The options of {@link atMost}. */
export interface LimitOptions {
  /** The unit of the value and the limit, such as `ms` or `%`. */
  unit?: string
  /** The event that shows the violation. Defaults to the last event of the run. */
  event?: number
}
/**
 * Compares a measured value with its limit. Returns an empty array if `value <= limit`. Otherwise,
 * returns one witness, such as "P95 latency is 120 ms; expected at most 100 ms" for the subject
 * `P95 latency`. A value of `NaN` is a violation.
 *
 * ```ts
 * always('At most 100 requests arrive', (run) =>
 *   atMost('The number of requests', run.requests().length, 100),
 * )
 * ```
 */
export function atMost(
  subject: string,
  value: number,
  limit: number,
  options?: LimitOptions,
): Witness[]
/** Sets the `requirement` of the witnesses that a shared function returns. */
export function forRequirement<Found extends Witness | readonly Witness[] | undefined>(
  id: string | readonly string[],
  witnesses: Found,
): Found
/** Formats a duration for a message, rounded to whole milliseconds, as in `1250 ms`. */
export function formatMs(ms: number): string

/** One of the runs in a comparison. Omitted settings use the lab's defaults. */
export interface ComparedRun {
  /** The variant to run. Defaults to `pattern`. */
  variant?: string
  /** The scenario to run. Defaults to the lab's first scenario. */
  scenario?: string
  /** Parameter values that override those of the scenario. */
  knobs?: Record<string, number | string>
}
/** A claim about a measurement across several runs. */
export interface Comparison<Name extends string = string> extends CheckIdentity {
  /** The runs to compare, by name. All of them use the same seed. */
  runs: Readonly<Record<Name, ComparedRun>>
  /** Returns the value to compare. It is called for each run. */
  measure: (run: Run) => number
  /** The unit that is displayed after the value, such as `calls`. */
  unit?: string
  /** The number of seeds to use for each run. The mean values are compared. Defaults to 1. */
  seeds?: number
  /** Returns whether the measured values support the claim. */
  holds: (numbers: Readonly<Record<Name, number>>) => boolean
}
/** A comparison with a name that states its claim. */
export interface NamedComparison extends Comparison<any> {
  /** Distinguishes a comparison from a check. */
  readonly kind: 'compare'
  /** The claim that the comparison tests. */
  readonly name: string
}
/**
 * Declares a claim that requires several runs, such as "makes half as many calls as the naive
 * variant" or "is twice as fast with four consumers as with two." Export it from `checks.ts` with
 * the checks. Comparisons are evaluated on demand.
 *
 * ```ts
 * compare('Twice the rate sends more requests', {
 *   runs: { low: { knobs: { rate: 5 } }, high: { knobs: { rate: 10 } } },
 *   measure: (run) => run.requests().length,
 *   holds: ({ low, high }) => low < high,
 * })
 * ```
 */
export function compare<Name extends string>(name: string, spec: Comparison<Name>): NamedComparison

/** The SQL query of a check. Create it with {@link sql}. */
export interface SqlQuery {
  /** The query text, with its values interpolated. */
  readonly sql: string
}
/**
 * Creates the query of a SQL check. The query can read the run's tables (`events`, `messages`,
 * `calls`, `http_calls`, and `spans`) and the final contents of every service's tables.
 *
 * Each result row is a {@link Witness}, with the columns `event` and `because`. If there is no
 * `because` column, the row's values are used as the explanation.
 *
 * ```ts
 * always('No item is empty', sql`
 *   select id || ' has no item' as because from orders where item = ''`)
 * ```
 */
export function sql(text: TemplateStringsArray, ...values: (string | number)[]): SqlQuery

/** An operation as its client observed it. */
export interface HistoryOperation<Input = any, Output = any> {
  /** The request. */
  readonly input: Input
  /** The response. It is ignored if there is no `endMs`. */
  readonly output?: Output
  /** The time at which the client sent the request. */
  readonly startMs: number
  /**
   * The time at which the client received the response. Omit it if the outcome is unknown, as after
   * a timeout. The operation may then take effect at any time after `startMs`, or never.
   */
  readonly endMs?: number
}
/** Specifies how an object behaves if its operations run one at a time. */
export interface SequentialModel<State = any, Input = any, Output = any> {
  /** The state before the first operation. */
  readonly initial: State
  /**
   * Returns whether the operation can produce `output` in `state`, and the state after it. `output`
   * is undefined if the outcome is unknown. The function must not modify `state`.
   */
  step(state: State, input: Input, output: Output | undefined): { valid: boolean; state: State }
}
/** The options of {@link checkLinearizability}. */
export interface LinearizabilityOptions<Input = any> {
  /**
   * Returns the key that an operation accesses. Each key is then checked separately, starting from
   * the model's initial state. Use it only if no operation accesses several keys.
   */
  readonly key?: (input: Input) => string | number
  /** The search ends after about this many calls to the model. Defaults to 2,000,000. */
  readonly maxSteps?: number
}
/** The verdict of {@link checkLinearizability}. */
export interface LinearizabilityResult<State = any> {
  /** Undefined if the search reached `maxSteps` without a verdict. */
  readonly linearizable: boolean | undefined
  /** Describes the valid order that reaches furthest, if the history is not linearizable. */
  readonly violation?: {
    /** The index of the operation that cannot be placed. */
    readonly index: number
    /** The key of that operation, if the keys were checked separately. */
    readonly key: string | number | undefined
    /** The indexes of the operations that were placed, in their order. */
    readonly placed: readonly number[]
    /** The state after those operations. */
    readonly state: State
  }
}
/**
 * Tests whether a history is linearizable: whether each operation can be given one instant between
 * its start and its end, such that the model accepts the operations in that order. An operation
 * that starts at the time at which another one ends counts as concurrent with it.
 */
export function checkLinearizability<State, Input, Output>(
  operations: readonly HistoryOperation<Input, Output>[],
  model: SequentialModel<State, Input, Output>,
  options?: LinearizabilityOptions<Input>,
): LinearizabilityResult<State>

/**
 * A call from a load or between services. Most properties are getters that read from the trace, so
 * they are missing from a copy such as `{ ...call }`.
 */
export interface CallView {
  /** The number of the trace event at which the call was sent. */
  readonly event: number
  /** The number of the trace event at which the call ended, or -1 if it is pending. */
  readonly endEvent: number
  /**
   * The event at which the callee sent the response, or `endEvent` if no response arrived. Use it
   * to test what the callee had done before it responded, because `endEvent` includes the time
   * that the response spent in the network.
   */
  readonly replyEvent: number
  /** The event to name in a witness: `endEvent`, or `event` if the call is pending. */
  readonly lastEvent: number
  /** The instance or load that sent the call. */
  readonly from: string
  /** The instance that was selected. An empty string if no instance was running. */
  readonly to: string
  /** The service that was called. */
  readonly service: string
  /** The method that was called. For HTTP, the method and the route, as in `GET /orders/:id`. */
  readonly method: string
  /** The request payload. */
  readonly payload: any
  /** The time at which the call was sent. */
  readonly sentMs: number
  /** The time at which the handler started, or undefined if it never started. */
  readonly startedMs: number | undefined
  /** The time at which the call ended, or undefined if it is pending. */
  readonly endMs: number | undefined
  /**
   * `ok`, the code of the {@link CallError}, or `pending` if the run ended first. An HTTP call is
   * `failed` if its status is 5xx, and `ok` for any other status. A call whose signal was aborted
   * is `timeout` if the reason is a `TimeoutError`, and `aborted` otherwise.
   */
  readonly outcome: 'ok' | 'refused' | 'failed' | 'timeout' | 'lost' | 'aborted' | 'pending'
  /**
   * Whether the outcome is anything but `ok`. A pending call counts as failed, so a service that
   * never responds cannot pass a check. An HTTP response with a 4xx status does not count.
   */
  readonly failed: boolean
  /** The response, or undefined unless the outcome is `ok`. */
  readonly result: any
  /** The message of the handler's error, or the reason why no response arrived. */
  readonly error: string | undefined
  /** The value of `endMs - sentMs`, or undefined if the call is pending. */
  readonly latencyMs: number | undefined
  /** The latency, or the time from `sentMs` to the end of the run if the call is pending. */
  readonly waitedMs: number
  /** The ID of the end-to-end request that the call belongs to. */
  readonly request: number
  /**
   * The call whose handler made this call. Undefined if a load, a timer, or a message consumer made
   * it.
   */
  readonly parent: CallView | undefined
  /** The size of the payload in bytes, as counted by a link with a `bandwidth` limit. */
  readonly payloadBytes: number
  /** The size of the response in bytes, or 0 unless the outcome is `ok`. */
  readonly resultBytes: number
  /** The HTTP request and response, or undefined if the call is not an HTTP request. */
  readonly http: HttpCallView | undefined
  /** The WebSocket frame of a call such as `WS message`, or undefined for other calls. */
  readonly frame: FrameView | undefined
}
/** A WebSocket frame. The `startedMs` of its call is the time at which it arrived. */
export interface FrameView {
  readonly type: 'message' | 'ping' | 'pong' | 'close'
  /** The event of the handshake, which identifies the connection. */
  readonly connection: number
  /** The path and the query string of the handshake. */
  readonly path: string
  /** A text message, or the reason of a close frame. */
  readonly text: string
  /** The parsed text, or undefined if it is not JSON. */
  readonly json: any
  /** The data of a binary frame. */
  readonly base64?: string
  /** The status code of a close frame. */
  readonly code?: number
}
/** The HTTP details of a call. */
export interface HttpCallView {
  /** The HTTP method, such as `GET`. */
  readonly method: string
  /** The route, such as `/orders/:id`. */
  readonly route: string
  /** The path and the query string, such as `/orders/7?expand=items`. */
  readonly path: string
  /** The status code, or undefined if no response reached the caller. */
  readonly status: number | undefined
  /**
   * The status of a gRPC-Web call or the error of a Connect stream, such as `NOT_FOUND`. The HTTP
   * status of both is always 200.
   */
  readonly rpcStatus?: string
  readonly request: HttpMessageView
  /** Undefined if no response reached the caller. */
  readonly response: HttpMessageView | undefined
  /**
   * The fields of a binary Connect request without a stream, as the `.proto` files of its sender
   * and of its receiver define them. A load has no such file, so its list is empty.
   */
  readonly protobuf?: {
    readonly sent: readonly ProtobufFieldView[]
    readonly received: readonly ProtobufFieldView[]
  }
}
/** A field of a Protocol Buffers message. */
export interface ProtobufFieldView {
  /** The name in the `.proto` file. */
  readonly name: string
  /** The number that identifies the field in a binary message. */
  readonly number: number
  /** The value as JSON has it, or undefined if the message omits the field. */
  readonly value: unknown
}
/** The headers and the body of an HTTP request or response. */
export interface HttpMessageView {
  /** The headers by lowercase name, except for `set-cookie` and `content-length`. */
  readonly headers: Readonly<Record<string, string | undefined>>
  /** The value of each `Set-Cookie` header. */
  readonly setCookies: readonly string[]
  /** The body as text. An empty string if there is no body or if it is not valid UTF-8. */
  readonly body: string
  /** The body as Base64 if it is not valid UTF-8. Otherwise, undefined. */
  readonly bodyBase64: string | undefined
  /** The parsed body, or undefined if it is not JSON. */
  readonly json: any
}
/** A message that the broker accepted, or one delivery of that message. */
export interface MessageView {
  /** The event number in the trace. */
  readonly event: number
  /** The time at which the message was accepted or delivered. */
  readonly atMs: number
  /** The sender. */
  readonly from: string
  /** The receiver: the broker for an accepted message, or the consumer for a delivery. */
  readonly to: string
  /** The name of the topic or queue. */
  readonly name: string
  /** The message ID, which stays the same on redelivery. */
  readonly id: string
  /** The partition key or routing key, if the publisher set one. */
  readonly key: string | undefined
  /** The message payload. */
  readonly payload: any
  /**
   * The delivery count, starting at 1. It is 0 for the event in which the broker accepted the
   * message.
   */
  readonly attempt: number
  /** The ID of the end-to-end request that the message belongs to. */
  readonly request: number
  /** The zero-based partition number, for a delivery from a log topic. */
  readonly partition: number | undefined
  /** The zero-based position in the partition, for a delivery from a log topic. */
  readonly offset: number | undefined
}
/** An event in the trace. */
export interface EventView {
  /** The event number in the trace. */
  readonly event: number
  /** The time of the event. */
  readonly atMs: number
  /** The kind of event, such as `crash`, `log`, or `query`. */
  readonly kind: string
  /** The instance at which the event occurred. */
  readonly instance: string
  /** The other party, for an event that has one. */
  readonly peer: string
  /** The subject of the event, such as a method or a topic. */
  readonly name: string
  /** The data of the event, which depends on its kind. */
  readonly payload: any
  /** A number whose meaning depends on the kind of event. */
  readonly value: number
  /** The ID of the end-to-end request that the event belongs to, or 0 if there is none. */
  readonly request: number
}
/** The recorded values of one metric. Latencies are in milliseconds. */
export interface MetricView {
  /** The number of samples, or the total of a counter. It is 0 if the metric was never recorded. */
  readonly count: number
  /** The value of `count` per virtual second. */
  readonly rate: number
  /** The mean of the samples. The mean, percentiles, and maximum exist only for distributions. */
  readonly mean?: number
  /** The median of the samples. */
  readonly p50?: number
  /** The 95th percentile of the samples. */
  readonly p95?: number
  /** The 99th percentile of the samples. */
  readonly p99?: number
  /** The largest sample. */
  readonly max?: number
  /** The last value of a gauge. */
  readonly value?: number
  /**
   * The time series that the chart displays, which divides the run into about 120 intervals. For
   * the interval that ends at `atMs`, `value` is the number of samples, the increase of the
   * counter, or the value of the gauge.
   */
  readonly points: readonly {
    readonly atMs: number
    readonly value: number
    readonly p50?: number
    readonly p95?: number
    readonly p99?: number
    readonly max?: number
  }[]
}
/** A period in which an instance, a database, or the broker was down, paused, or partitioned. */
export interface Outage {
  /** The cause of the outage. */
  readonly kind: 'crash' | 'pause' | 'partition'
  /** The number of the trace event at which the outage started. */
  readonly event: number
  /**
   * The affected instance, such as `shop#2`, `database/shop`, or `broker`. For a partition, its
   * first side as the fault names it, which can also be a service, a location, or `*`.
   */
  readonly instance: string
  /** The second side of a partition. An empty string for the other kinds. */
  readonly peer: string
  /** The time at which the outage started. */
  readonly fromMs: number
  /**
   * The time at which the outage ended, or the end of the run if it did not. A crash ends at the
   * restart, after which the instance can need more time to become ready.
   */
  readonly untilMs: number
}
/** A finished run, which is passed to checks. */
export interface Run {
  /** The parameter values of the run. */
  readonly knobs: Knobs
  /** The ID of the scenario. */
  readonly scenario: string
  /** The virtual time at which the run ended. */
  readonly endMs: number
  /**
   * Returns the calls to a service's method, in order. Without arguments, returns the requests that
   * the loads sent.
   */
  calls(service?: string, method?: string): readonly CallView[]
  /**
   * Returns the requests that the loads sent, in order. With an argument, returns only those for
   * one method, such as `buy` or `GET /orders/:id`.
   */
  requests(method?: string): readonly CallView[]
  /**
   * Returns the crashes, pauses, and partitions, in the order of their starts. With a fault target
   * such as `shop`, `shop#2`, or `database/shop`, returns only those that involve the target. A
   * partition involves both of its sides.
   */
  outages(target?: string): readonly Outage[]
  /**
   * Returns whether the trace contains a crash, a pause, a slowdown, a partition, a clock skew, or
   * a message that was lost, duplicated, or delayed. The scenario's own faults and the random
   * losses of a link count. Starting or stopping an instance does not.
   */
  hasFaults(): boolean
  /** Returns the messages that the broker accepted for a topic or queue. */
  published(name: string): readonly MessageView[]
  /** Returns the deliveries of a topic's or queue's messages to consumers. */
  deliveries(name: string): readonly MessageView[]
  /**
   * Returns all trace events of one kind, such as `crash`, `log`, or `state`. At a `block`, a
   * statement begins to wait for a lock. Its payload has `lock` (`row`, `table`, `advisory`, or
   * `other`) and usually `name`, the table or the key. Its value is the `query` event that began
   * the holder's transaction.
   */
  events(kind: string): readonly EventView[]
  /**
   * Returns an instance's `state` after all events at `atMs`, or at the end of the run if `atMs` is
   * omitted. A crash resets the state to an empty object.
   */
  state(instance: string, atMs?: number): Record<string, any>
  /**
   * Returns a custom metric, such as `shop.sold`, or a built-in metric. Built-in metrics include
   * the latency of a method (`shop.buy`), `shop.utilisation` (from 0 to 1), and `shop.inProgress`.
   */
  metric(name: string): MetricView
  /**
   * Returns the rows of a service's table at the end of the run, in primary key order if the table
   * has a primary key.
   */
  table<Row = any>(service: string, table: string): readonly Row[]
  /**
   * Executes a read-only statement on a service's own database at the end of the run, and returns
   * its rows. If the statement fails, the check is not evaluated. Only the simulation host has it.
   */
  query<Row = any>(service: string, sql: string): readonly Row[]
  /**
   * Returns a percentile of `values` by the nearest-rank method, where `p` is from 0 to 1. Returns
   * 0 for an empty array.
   */
  percentile(values: readonly number[], p: number): number
  /** Returns the arithmetic mean of `values`. */
  mean(values: readonly number[]): number
}

// ---- exercises.ts ------------------------------------------------------------------------

/** An edit that replaces `find` with `put` in a service file or a module. */
export interface Edit {
  /** The name of the file, such as `order.ts` or `lib/retry.ts`. */
  file: string
  /** The exact text to replace, which must occur once. An empty string creates a new module. */
  find: string
  /** The replacement text. */
  put: string
  /** Present if the edit was imported from a patch. `find` then matches only whole lines. */
  hunk?: {
    /** The path of the patch within the lab. */
    patch: string
    /** The line of the hunk's header in the patch. */
    line: number
    /** The line of `file` at which the hunk applies if `find` occurs more than once. */
    targetLine: number
  }
}
/** A set of runs that is used to grade a submission. */
export interface Trial {
  /** A name by which a {@link Requirement} refers to the trial. Several trials can share one. */
  name?: string
  /** The scenario to run. Defaults to the exercise's scenario. */
  scenario?: string
  /** Parameter values that override those of the exercise. */
  knobs?: Record<string, number | string>
  /** Faults to inject in addition to those of the scenario. */
  faults?: readonly Fault[]
  /**
   * The number of consecutive seeds to run, starting with the exercise's seed. Defaults to 5, or to
   * 1 with `crashPoints` or in a warm-up.
   */
  seeds?: number
  /**
   * If true, the scenario's faults are replaced with crashes. Each service crashes before and after
   * each SDK call in its code, on the first execution of that call and on one later execution.
   * Expect about 50 runs for five lines that make calls. Unlike a complete crash sweep, the trial
   * does not crash databases, the broker, or idle instances.
   */
  crashPoints?: boolean
}
/** The parts of default grading that an exercise omits. Each value is the reason. */
export interface SkippedTrials {
  /** The other scenarios to omit, by ID. */
  scenarios?: Record<string, string>
  /** Omits the runs with a duplicated message. */
  duplicate?: string
  /** Omits the runs with a crash and a restart. */
  crash?: string
  /** Omits the comparison of failed requests with the reference solution. */
  failedRequests?: string
}
/** A correct answer that is built differently from the reference solution. */
export interface AlternativeSolution {
  /** A short description of the approach. */
  title: string
  /** The edits that produce this answer from the starting code. */
  edits: readonly Edit[]
}
/** A common wrong answer and the feedback that it must produce. */
export interface WrongAnswer {
  /** A short description of the mistake. */
  title: string
  /** The edits that produce this answer. */
  edits: readonly Edit[]
  /** Text that must appear in the failure message of the check that rejects this answer. */
  told: string
}
/**
 * A measurement that shows progress toward a goal. The exercise's `check` determines whether a
 * submission passes.
 */
export interface Target {
  /** A short name for the measurement, such as `calls between services`. */
  title: string
  /** The unit that is displayed after the value. */
  unit?: string
  /** The highest value that meets the target. The learner sees the current and the best result. */
  atMost?: number
  /** The lowest value that meets the target. */
  atLeast?: number
  /** Returns the measured value of a run. */
  measure: (run: Run) => number
}
/** An item of an exercise's checklist. It reports on grading, but does not change the verdict. */
export interface Requirement {
  /**
   * Set an ID if one check tests several requirements in the same runs. The item then fails only if
   * a witness names it as its `requirement`.
   */
  id?: string
  /** One sentence of Markdown. */
  text: string
  /**
   * The checks that test the requirement: IDs, aliases, or names, or `failed-requests`. Defaults to
   * the exercise's own check.
   */
  checks?: readonly string[]
  /**
   * The trials that test it: names from the exercise's `trials`, `main` for its own scenario, or
   * the default trials `scenarios`, `duplicate`, `crash`, and `races`. Defaults to the trials that
   * no other requirement lists for the same check.
   */
  trials?: readonly string[]
}
/** A task whose solution is verified by a check. */
export interface Exercise {
  /** The ID of the exercise, which must be unique in the lab. */
  id: string
  /** A readable name for commands and links, if the released ID is obscure. Both names work. */
  alias?: string
  /** The display name of the exercise. */
  title: string
  /**
   * A `warm-up` needs only the lesson's core and is graded on fewer runs. A `rebuild` reconstructs
   * code that the lab contains. An `extension` solves a case that the lab's code does not.
   */
  level?: 'warm-up' | 'rebuild' | 'extension'
  /** The lesson's section to read first, as its heading in lowercase with hyphens. */
  section?: string
  /** The goal: a few sentences of Markdown that say what is wrong and what to change. */
  task: string
  /** What the learner must think about. By default, it is derived from the checks. */
  checklist?: readonly Requirement[]
  /**
   * Everything else that is graded or assumed. A requirement in this list is marked if it fails.
   */
  constraints?: readonly (string | Requirement)[]
  /** A sentence of Markdown that appears after success and says what the learner has built. */
  success?: string
  /** A question that appears after success. Defaults to the question at the end of `task`. */
  question?: string
  /** The scenario in which the exercise runs. */
  scenario: string
  /** The variant that provides the starting code. Defaults to `pattern`. */
  variant?: string
  /**
   * The files that the learner can edit, such as `order.ts` or `lib/retry.ts`. The learner can also
   * add modules. All other files are read-only. Defaults to all files of the variant.
   */
  editable?: readonly string[]
  /**
   * Keeps the editor from opening at the line that the solution changes. Set it if finding
   * that line is the task.
   */
  hidesLocation?: boolean
  /**
   * Whether some wrong answer fails only if transactions overlap. The trials of an outside program
   * then delay commits and start a second process, because it has no race tests.
   */
  needsRaceTests?: boolean
  /**
   * Grades answers without reading the solution, so that a copy of the lab without it gives the
   * same verdicts. There are no default crashes or duplicates, no limit on failed requests, and no
   * excused failures.
   */
  privateSolution?: boolean
  /**
   * The edits that produce the starting code from the variant. `solution`, `alternatives`, and
   * `wrong` apply to the result. If the exercise omits `solution`, the default is
   * `exercises/<id>/start.patch`.
   */
  start?: readonly Edit[]
  /** Parameter values that override those of the scenario. */
  knobs?: Record<string, number | string>
  /** The seed with which the exercise runs. */
  seed?: number
  /**
   * The check that grades the exercise. It must fail on the starting code and pass on the solution,
   * in every run that its `scenarios` option does not exclude. Its failure message is the only
   * feedback that the learner receives.
   */
  check: Check
  /** Numeric goals, for an exercise that leaves the approach open. */
  targets?: readonly Target[]
  /**
   * Additional runs that a submission must pass. The exercise's scenario always runs with several
   * seeds.
   */
  trials?: readonly Trial[]
  /**
   * Race tests in addition to those that Orrery finds, which also apply to an outside program. Each
   * runs once. Its faults, including an `overlap`, replace the scenario's.
   */
  races?: readonly Pick<Trial, 'scenario' | 'knobs' | 'faults'>[]
  /**
   * The longest delay of one step that the task asks an answer to survive. State it in the task. It
   * replaces the lab's `maxHoldMs`.
   */
  maxHoldMs?: number
  /**
   * The scenario in which the default trials duplicate a message or crash a service. Defaults to
   * `scenario`. A shorter one makes grading faster.
   */
  faultScenario?: string
  /** The default trials to omit, each with a reason. */
  skip?: SkippedTrials
  /** The names of lab checks that a solution is allowed to fail. All other checks must pass. */
  suspends?: readonly string[]
  /**
   * The edits that produce the reference solution. Omit this option to read the starting code, the
   * solutions, and the wrong answers from the patches in `exercises/<id>/`.
   */
  solution?: readonly Edit[]
  /** Correct solutions in addition to those in the folder. Grading must accept each of them. */
  alternatives?: readonly AlternativeSolution[]
  /** Wrong answers in addition to those in the folder. Grading must reject each of them. */
  wrong?: readonly WrongAnswer[]
  /**
   * The mutants that grading accepts because they still meet the task. Each key is an ID that
   * `orrery verify` reports, and each value is the reason.
   */
  equivalentMutants?: Record<string, string>
  /** A hint that refers to the starting code. */
  hint?: string
  /** A model answer to the question, in Markdown. */
  answer?: string
  /**
   * Makes the exercise an incident, whose `task` reports only what users saw. It requires a
   * title that begins with "Incident: ", replaces `hint` and `section`, and
   * implies `hidesLocation`.
   */
  incident?: Incident
}
/**
 * An exercise that begins with a symptom. It can have its own services, scenarios, and checks, if
 * its folder `exercises/<id>/` contains `lab.ts` and `exercises.ts`. All texts are Markdown.
 */
export interface Incident {
  /** Where to look, what is odd there, and the cause. The learner opens them one at a time. */
  hints: readonly [where: string, what: string, cause: string]
  /** The IDs of the labs to read first. */
  prerequisites: readonly string[]
  /** How hard the cause is to find. Incidents are listed in this order. Defaults to `medium`. */
  difficulty?: 'easy' | 'medium' | 'hard'
  /** The IDs of the charts in `charts.json` that show what the overview of the run does not. */
  charts?: readonly string[]
  /**
   * What the learner sees first. Defaults to `overview`. Use `charts` if the symptom is not in the
   * traffic, as with a wrong charge.
   */
  opensOn?: 'overview' | 'charts'
  /** What the learner reads afterward. */
  debrief: {
    /** What went wrong in this system, and why the repair works. */
    cause: string
    /** The real outage that the incident reproduces. Omit it if the incident is invented. */
    outage?: PublishedOutage
  }
  /**
   * The edits of the incident's own `lab.ts` or read-only files that remove the trigger.
   * `orrery verify` requires the starting code to pass after them. Required for a real outage.
   */
  withoutTrigger?: readonly Edit[]
}
/** An outage that a company has described in a public report. */
export interface PublishedOutage {
  /** The name of the company. */
  company: string
  /** The date as precisely as it is known, such as `2001-02-03`, `2001-02`, or `2001`. */
  date: string
  /** The address of the report. */
  url: string
  /** What happened, according to the report. */
  happened: string
  /** What the company did about it. */
  remedy: string
  /** How the incident differs from the real outage. */
  simplified: string
}
/** Declares an exercise. */
export function exercise(spec: Exercise): Exercise
