/**
 * The words a lab is written in. This one file is what the editor completes, what the compiler
 * checks and what authors read; `words.ts` and `lab.ts` beside it are the implementation.
 *
 * All times are virtual milliseconds unless a name says otherwise. `Date`, `performance.now`,
 * `setTimeout`, `setInterval`, `Math.random` and `crypto.randomUUID` are the run's own, so
 * ordinary code stays repeatable. What needs no import is in `globals.d.ts` beside this file.
 *
 * The functions for services validate their arguments. An argument that cannot be used throws a
 * `TypeError`. An unknown option, or a wrong value that can still be used, produces a warning.
 */

/** What a message, a row parameter or a piece of state may carry: plain data, copied when sent. */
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

// ---- services: who am I --------------------------------------------------------------------

/** The instance this code runs in. */
export const self: {
  /** The service's name, as the lab declares it. */
  readonly service: string
  /**
   * `order`, or `order#2` where the service has several replicas. Of one that grew from a single
   * instance, the first goes on as `order`; calls and faults for it alone say `order#1`.
   */
  readonly instance: string
  /** The program it runs: `v1` for `order.ts`, `v2` for `order@v2.ts` beside it. */
  readonly version: string
  /** Where it is, if the lab gives the service `places`; else ''. */
  readonly place: string
  /** Replicas the service was started with. */
  readonly replicas: number
}

/** The value of one of the lab's knobs in this run. Throws for a name the lab does not declare. */
export function knob<T extends number | string = number>(id: string): NoInfer<T>

/**
 * Names of the instances of `service` as deployed, dead or alive: `['server#1', 'server#2']`. One
 * that the platform still starts, or already stops, is not among them. With `place`, those there.
 */
export function instances(service: string, place?: string): string[]

/**
 * An object whose changes the inspector shows at every instant. Lost in a crash, like all memory.
 */
export const state: Record<string, any>

// ---- the platform ------------------------------------------------------------------------

/** Which instance is to be started. */
export interface StartOptions {
  /** `v2` for the program `shop@v2.ts`. Default: what the service is deployed with, `v1`. */
  version?: string
  /** One of the service's `places`. Default: the one with the fewest of its instances. */
  place?: string
}
/** Starts and stops instances while the run goes on. */
export const platform: {
  /**
   * Adds an instance; resolves with its name once it is ready. That takes as long as the lab says
   * (`startMs`). When it begins to run, calls by the service's name reach it too. Rejects with a
   * {@link CallError} if it fails at its start, or is stopped before.
   *
   * Names are reused, as in a Kubernetes StatefulSet. The new instance takes the lowest-numbered
   * name of a stopped instance in the same place, so `server#1` can return with empty memory. If
   * there is none, it takes a new number. A crashed or draining instance keeps its name. If you
   * keep data by instance name, delete the entry when that instance stops.
   */
  start(service: string, options?: StartOptions): Promise<string>
  /**
   * Takes an instance away; resolves when it is gone. At once it gets no more calls by the
   * service's name, and no messages. It has `drainMs` to finish what it has in hand, and goes
   * as soon as it has. Default 0: callers of what it was working on get `lost`.
   */
  stop(instance: string, options?: { drainMs?: number }): Promise<void>
}

// ---- calls -------------------------------------------------------------------------------

/** How calls of a method are worked on. */
export interface HandleOptions {
  /** Requests worked on at once by this instance; the others wait in order. Default: no limit. */
  concurrency?: number
}
/**
 * Answers calls of `method`. What the handler returns is the reply; what it throws fails the call.
 */
export function handle<In = any, Out = unknown>(
  method: string,
  handler: (payload: In, request: Request) => Out | Promise<Out>,
  options?: HandleOptions,
): void

/** Who is calling. */
export interface Request {
  /** Instance or load that sent the call. */
  readonly from: string
  /** Number of the request this work belongs to, the same in every service it passes through. */
  readonly id: number
}

/** How long an answer is waited for. */
export interface CallOptions {
  /**
   * Give up after this long, in ms. Without it an answer is waited for as long as the connection
   * lasts, however long that takes. What has got through by then is worked on all the same.
   */
  timeoutMs?: number
}
/**
 * Calls a method of a service (its live instances take turns) or of one instance (`server#2`).
 * Rejects with a {@link CallError}.
 */
export function call<Out = any>(
  target: string,
  method: string,
  payload?: unknown,
  options?: CallOptions,
): Promise<Out>

/** Why a call did not answer, and so whether its effect may have happened. */
export class CallError extends Error {
  /**
   * `refused`: nobody listens there, the effect certainly did not happen. `failed`: the handler
   * threw. `timeout` and `lost` (the connection broke, or nothing got through for 3 s): the effect
   * may have happened.
   */
  readonly code: 'refused' | 'failed' | 'timeout' | 'lost'
  /** What was thrown on the other side, for `failed`: its `name` and own fields. */
  readonly cause: { name: string; message: string; [field: string]: unknown } | undefined
}

// ---- the broker --------------------------------------------------------------------------

/** What a message carries besides its payload. */
export interface PublishOptions {
  /** Messages with one key keep their order in a topic that is a log. An exchange goes by it. */
  key?: string
  /** What an exchange of type `headers` goes by. `CC` and `BCC` hold further keys. */
  headers?: Headers
  /** Reject with `refused` when nobody gets a copy; else that is confirmed like all. */
  mandatory?: boolean
  /** False: it is lost when the broker dies. Default true. */
  persistent?: boolean
  /** The message's own id; made by the broker when absent. Redelivered copies keep it. */
  id?: string
  /** Give up waiting for the broker's confirmation after this long, in ms. Default 5,000. */
  timeoutMs?: number
}
/**
 * Hands an event to the broker; resolves when the broker has it. Every group gets one copy. Rejects
 * with `code` `timeout` or `lost` (the connection to the broker broke): the broker may have it.
 */
export function publish(topic: string, payload?: unknown, options?: PublishOptions): Promise<void>

/** Values that a message carries in its head. */
export type Headers = Readonly<Record<string, string | number | boolean | null | readonly string[]>>

/** Puts a message into one queue; resolves when the broker has it. */
export function enqueue(queue: string, payload?: unknown, options?: PublishOptions): Promise<void>

/** How an exchange finds the queues that get a copy. */
export interface ExchangeOptions {
  /**
   * `direct`: those bound with the message's key. `topic`: those whose key fits it word by word,
   * where `*` is one word and `#` any number. `fanout`: all. `headers`: by the message's headers.
   */
  type: 'direct' | 'topic' | 'fanout' | 'headers'
  /** Exchange that gets what no binding takes. Default: nobody does. */
  alternate?: string
  /** Takes messages from other exchanges only. */
  internal?: boolean
  /** False: gone when the broker dies. Default true. */
  durable?: boolean
}
/**
 * Declares an exchange: what is published to its name goes to the queues bound to it. Resolves when
 * the broker has it, and so do all declarations; they reject with `refused` what contradicts what
 * is there. When the broker comes back from its death, they are made again by themselves.
 */
export function exchange(name: string, options: ExchangeOptions): Promise<void>

/** How long a queue lives, and for whom. */
export interface QueueOptions {
  /** False: gone when the broker dies, with its messages. Default true. */
  durable?: boolean
  /** True: of this instance alone, and gone with it. */
  exclusive?: boolean
  /** True: gone with its last consumer. */
  autoDelete?: boolean
}
/** Declares a queue. One that somebody consumes or fills is there without. */
export function queue(name: string, options?: QueueOptions): Promise<void>

/** Which messages a binding takes. */
export interface BindingOptions {
  /** Default: the empty key. */
  key?: string
  /**
   * Conditions of a binding to an exchange of type `headers`. All must hold, or with `'x-match':
   * 'any'` one; `null` asks only that the header is there.
   */
  headers?: Headers
}
/** Has a queue, or another exchange, get copies of what an exchange is sent. */
export function bind(to: string, exchange: string, options?: BindingOptions): Promise<void>
/** Takes a binding back; it is named as it was made. */
export function unbind(to: string, exchange: string, options?: BindingOptions): Promise<void>

/** A message as its consumer sees it. */
export interface Message {
  readonly id: string
  readonly key: string | undefined
  readonly headers: Headers | undefined
  /** Of a topic that is a log: where it lies, both counted from 0. */
  readonly partition: number | undefined
  readonly offset: number | undefined
  /** 1 for the first delivery, 2 for the first redelivery, … */
  readonly attempt: number
  /** When the broker took it, in virtual ms. */
  readonly publishedAtMs: number
  /** In a dead letter queue: which queue gave it up, after how many deliveries, and why. */
  readonly died: { queue: string; attempts: number; because: string } | undefined
}
/** How messages are taken, and when they are given up. */
export interface ConsumeOptions {
  /** Messages this instance works on at once. Default 1, which keeps their order. */
  concurrency?: number
  /** Messages it is sent before it has acknowledged any. Default: as many as it works on. */
  prefetch?: number
  /**
   * A message not acknowledged within this time is taken back, with all else this consumer holds:
   * the broker closes its channel, and what it acknowledges afterwards is too late. Default 30,000.
   * On a log topic, this option corresponds to Kafka's `max.poll.interval.ms`: the consumer is
   * removed from its group, and it rejoins only after its handlers have returned.
   */
  ackTimeoutMs?: number
  /** After this many deliveries the message goes to the queue `<queue>.dead`. Default: no limit. */
  maxAttempts?: number
  /** Wait before a message whose handler threw is delivered again. Default 100. */
  retryDelayMs?: number
}
/**
 * Thrown by the handler of a message it never wants again: that goes to `<queue>.dead` at once.
 * After any other error it comes again.
 */
export class Nack extends Error {}

/** How a topic is taken, and with whom. */
export interface SubscribeOptions extends ConsumeOptions {
  /** Instances with one group share the topic's messages. Default: the service's name. */
  group?: string
  /**
   * Where a new group begins to read a topic that is a log: at the oldest record it still has, or
   * with what comes from now on. Default `end`. Like Kafka's `auto.offset.reset`, this option also
   * decides where the group resumes after retention has deleted the record at its offset.
   */
  from?: 'start' | 'end'
}
/**
 * Takes a topic's messages. Returning acknowledges; throwing has the message delivered again. Of a
 * log each partition is read by one instance of the group, a record after the other.
 */
export function subscribe<In = any>(
  topic: string,
  options: SubscribeOptions,
  handler: (payload: In, message: Message) => unknown,
): void
export function subscribe<In = any>(
  topic: string,
  handler: (payload: In, message: Message) => unknown,
): void
/** Takes messages from a queue, in competition with its other consumers. */
export function consume<In = any>(
  queue: string,
  options: ConsumeOptions,
  handler: (payload: In, message: Message) => unknown,
): void
export function consume<In = any>(
  queue: string,
  handler: (payload: In, message: Message) => unknown,
): void

// ---- the database ------------------------------------------------------------------------

/**
 * The result of a statement. Timestamps are a `Date`. Values of type `numeric`, `date`, `interval`,
 * and `bytea` are text. Integers that a double cannot hold are a `bigint`, even inside JSON.
 */
export interface QueryResult<Row = any> {
  rows: Row[]
  /** Rows returned or touched. */
  rowCount: number
}
/** What takes statements: the database, or a transaction open in it. */
export interface Queryable {
  /** One statement; parameters are `$1`, `$2`, … Rejects with a {@link DatabaseError}. */
  query<Row = any>(sql: string, params?: readonly unknown[]): Promise<QueryResult<Row>>
}
/** The service's own Postgres. */
export const db: Queryable & {
  /**
   * Tables and first rows, run once in a database's life: a restarted or second instance finds
   * them there. Several statements may be separated by semicolons. Extensions that come with
   * Postgres, such as `pgcrypto`, can be created.
   */
  migrate(sql: string): Promise<void>
  /** Begins, runs `body`, commits; rolls back and throws again when `body` throws. */
  transaction<T>(body: (tx: Queryable) => Promise<T>): Promise<T>
}
/** A statement Postgres refused. */
export class DatabaseError extends Error {
  /** SQLSTATE, e.g. `23505` for a unique violation. */
  readonly code: string
  readonly detail: string | undefined
  readonly hint: string | undefined
  readonly constraint: string | undefined
  readonly table: string | undefined
  readonly column: string | undefined
}

// ---- time, chance, telling ------------------------------------------------------------------

/** Waits without using the processor. Unlike `setTimeout`, it has no minimum delay of 1 ms. */
export function sleep(ms: number): Promise<void>
/**
 * Occupies one core of the instance for `ms`. An instance has one core unless the lab sets `cores`,
 * and further `work` waits for a free core. Timers and other handlers keep running during `work`,
 * as if it ran on a worker thread. In Node.js, synchronous computation would block them.
 */
export function work(ms: number): Promise<void>
/** Runs `task` every `ms`, the first time after `ms`; a run still going is not overlapped. */
export function every(ms: number, task: () => unknown): { stop(): void }
/** Numbers drawn from this instance's own stream. */
export const random: {
  /** Exponentially distributed, for times between independent arrivals. */
  exponential(mean: number): number
  /** A whole number from `low` to `high`, both included. */
  integer(low: number, high: number): number
  pick<T>(from: readonly T[]): T
}
/**
 * Where this work belongs in the trace, as text that fits into a column beside what is stored: what
 * OpenTelemetry sends along as `traceparent`. Null for work of no request.
 */
export function traceContext(): string | null
/**
 * Takes stored work up again: what `body` does belongs to the request whose context was stored, so
 * that its trace goes on here. Answers what `body` answers. Without a context, or with one that is
 * none, `body` runs as it is.
 */
export function resumeTrace<T>(context: string | null | undefined, body: () => T): T
/** A line in the run's log, with instance, time and request. */
export function log(...parts: unknown[]): void
/** Numbers of your own, drawn as charts. */
export const metric: {
  /**
   * Adds to a counter. With `atMs` also to the time at which it happened, in ms since the run
   * began: charts with `windowMs` are drawn over that.
   */
  count(name: string, by?: number, happened?: { atMs?: number }): void
  /** Sets a level. */
  gauge(name: string, value: number): void
  /** One sample of a distribution (ms where it is a time); shown as percentiles. */
  observe(name: string, value: number): void
}

// ---- lab.ts ------------------------------------------------------------------------------

/** How a service is deployed. */
export interface ServiceSpec {
  /** Default 1. May follow a knob. */
  replicas?: number | ((knobs: Knobs) => number)
  /** Processors of each instance: so many pieces of `work` at the same time. Default 1. */
  cores?: number | ((knobs: Knobs) => number)
  /**
   * `true`: a Postgres of its own. A name: one shared by the services that name it. There each has
   * a schema of its own name, and the others may read what it grants them: `grant usage on schema
   * shop to public; grant select on orders to public`, then `select … from shop.orders`. May
   * follow a knob: it has that schema then in every place.
   *
   * `{ each: 'instance' }`: every instance has one, on a disk of its own, and the platform starts
   * no more of them. `run.table('store#2', 'users')` is a table of the second.
   */
  database?:
    | boolean
    | string
    | { each: 'instance' }
    | ((knobs: Knobs) => boolean | string | { each: 'instance' })
  /**
   * Ms between a crash and a restart by the platform. Default: stays down until a fault restarts
   * it.
   */
  restartAfterMs?: number
  /**
   * Ms the platform takes to start an instance while the run goes on: a machine, its image, a
   * process. Default 0. With it the first instance has a number too, since others will come.
   */
  startMs?: number | ((knobs: Knobs) => number)
  /** Where its instances are: they take turns. `place:eu` then names all that are there. */
  places?: readonly string[]
}
/** A topic that is a log: it keeps what was published, and each group reads at its own pace. */
export interface TopicSpec {
  /**
   * Parts that are read side by side; a message's key decides its part, and order holds within one.
   * Default 1. May follow a knob.
   */
  partitions?: number | ((knobs: Knobs) => number)
  /** How long a record is kept, read or not. Default: to the end. */
  retentionMs?: number | ((knobs: Knobs) => number)
}
/**
 * How messages travel from one to another. A link is a connection, as TCP makes one: what gets lost
 * is sent again, after 0.2 s and then after waits that double, and so it is late. After 3 s without
 * success the connection breaks, and both ends learn it.
 */
export interface LinkSpec {
  /** Service, instance, load or place (`place:eu`); `*` for any. */
  from: string
  to: string
  /**
   * One way. A number is exact, a pair uniform between the two, `{ mean }` exponential. Default 0.
   */
  latencyMs?: number | readonly [low: number, high: number] | { mean: number }
  /**
   * Share of messages lost on their way, and so sent again: 0 to 1. To the broker, those behind
   * them wait. For one that is never sent again there is the fault {@link drop}.
   */
  loss?: number
  /** Share of messages that arrive twice, or are overtaken by later ones: 0 to 1. */
  duplication?: number
  reordering?: number
  /** Bytes a second; a message waits behind those before it. Default: no limit. */
  bandwidth?: number
  /** Replies and acknowledgements go the same way back. Default true. */
  bothWays?: boolean
}
/** A knob with a range. */
export interface NumberKnob {
  about: string
  unit: string
  min: number
  max: number
  step?: number
  default: number
}
/** A knob with a few named positions. */
export interface ChoiceKnob {
  about: string
  options: readonly string[]
  default: string
}
/** What a reader may turn before a run. */
export type Knob = NumberKnob | ChoiceKnob
/** Knob id → its value in a run. */
export type Knobs = Record<string, any>

/** A lab: who is there, what may be set, what may happen. */
export interface LabSpec {
  /** One entry for each file in `services/`, in the order they are shown. */
  services: Record<string, ServiceSpec>
  /** Topics that are logs. Any other hands on what is published, and forgets it. */
  topics?: Record<string, TopicSpec>
  links?: LinkSpec[]
  knobs?: Record<string, Knob>
  /** The first is the one a new reader runs. */
  scenarios: Record<string, ScenarioSpec>
  /**
   * Modelled costs of the database, in ms. Defaults: link 0.1, statement 0.2, row 0.002, commit
   * 0.8, page 0.
   *
   * `pageMs`: each page of 8 kB, of a table or an index, that a statement touches, as Postgres
   * counts them. So a question about a whole table costs more than one row by its key. Checks find
   * the number in the payload of events of the kind `execute`: `{ pages }`. A statement that
   * writes several rows pays for an estimate of the distinct pages instead of for every access.
   *
   * `sessions`: run on a PostgreSQL server of this computer, with so many connections of each
   * instance, whose transactions overlap, wait for one another's locks and may lose updates.
   * Without it the built-in Postgres serves one transaction at a time.
   */
  database?: {
    linkMs?: number
    statementMs?: number
    rowMs?: number
    commitMs?: number
    pageMs?: number
    sessions?: number
  }
  /** Charts of the lab's own, over metrics the services write. */
  charts?: ChartSpec[]
}
/** A chart over metrics that the lab’s services write. */
export interface ChartSpec {
  title: string
  unit: string
  /**
   * Metric names; `<service>.<metric>` for one service's. Of a time three percentiles are drawn, or
   * the one it ends with: `order.place.p95`.
   */
  series: readonly string[]
  /**
   * Draws counters over the time at which things happened, as `metric.count` was told with `atMs`:
   * one sum for each window of so many ms. What comes late is added to its window at the instant at
   * which it is counted.
   */
  windowMs?: number
}
/** Something that happens to the lab: load, faults, and an end. */
export interface ScenarioSpec {
  title: string
  /** One or two sentences: what to look at. */
  about: string
  /** Virtual end of the run; of the knobs, where they say how long there is something to do. */
  endMs: number | ((knobs: Knobs) => number)
  load: Load[] | ((knobs: Knobs) => Load[])
  faults?: Fault[] | ((knobs: Knobs) => Fault[])
  /** Values this scenario sets; the reader's own settings win. */
  knobs?: Record<string, number | string>
  /** Where this scenario is meant to be seen first. Default `pattern`. */
  variant?: string
  /** What it is run with, in the window, the note and the command line alike. Default 1. */
  seed?: number
  /**
   * What the note says of crashes holds here: the lab's test kills each service before and after
   * each line that calls something, in place of the scenario's faults, and no check may break.
   * These are the crash points of `sweep --crash-points --crashes calls`, not the complete set.
   */
  crashPoints?: boolean
}
/** Declares a lab; `lab.ts` exports it as its default. */
export function lab(spec: LabSpec): LabSpec
/** Declares a scenario. */
export function scenario(spec: ScenarioSpec): ScenarioSpec

/** What every load has. */
export interface LoadBase {
  /** Name of the callers, a lane of its own in the diagram. Default `clients`. */
  from?: string
  /** Where they are. */
  place?: string
  /** Service or instance called. */
  to: string
  method: string
  /** The n-th request's payload, n from 1. Default `{ n }`. */
  payload?: (n: number, chance: Chance) => unknown
  timeoutMs?: number
  /** First arrival not before. Default 0. */
  startMs?: number
  /** No arrival after. Default: the scenario's end. */
  untilMs?: number
  /** Stops after this many. */
  count?: number
}
/** Random draws of the load's own stream. */
export interface Chance {
  integer(low: number, high: number): number
  pick<T>(from: readonly T[]): T
  exponential(mean: number): number
  /** True with this probability. */
  chance(probability: number): boolean
}
/** Callers: who calls what, when and how often. */
export interface Load extends LoadBase {
  readonly shape: 'constant' | 'poisson' | 'burst' | 'ramp' | 'closed'
  readonly [setting: string]: any
}
/** Evenly spaced arrivals, `rate` a second. */
export function constant(spec: LoadBase & { rate: number }): Load
/** Independent arrivals, `rate` a second on average. */
export function poisson(spec: LoadBase & { rate: number }): Load
/** `size` arrivals at one instant (`startMs`), again `everyMs` if given. */
export function burst(spec: LoadBase & { size: number; everyMs?: number }): Load
/** Independent arrivals whose rate goes from `fromRate` to `toRate` between start and until. */
export function ramp(spec: LoadBase & { fromRate: number; toRate: number }): Load
/** `users` who each call, wait for the answer, think for `thinkMs` on average, and call again. */
export function closedLoop(spec: LoadBase & { users: number; thinkMs: number }): Load

/** A fault is data: what happens, to whom, when. */
export type Fault =
  | ({ kind: 'crash'; target: string; when: When } & CrashOptions)
  | { kind: 'restart'; target: string; atMs: number }
  | { kind: 'start'; service: string; atMs: number; version?: string; place?: string }
  | { kind: 'stop'; target: string; atMs: number; drainMs?: number }
  | { kind: 'pause'; target: string; fromMs: number; untilMs: number }
  | { kind: 'slow'; target: string; factor: number; fromMs: number; untilMs: number }
  | { kind: 'partition'; a: string; b: string; fromMs: number; untilMs: number }
  | { kind: 'drop' | 'duplicate' | 'deliver'; from: string; to: string; nth: number }
  | { kind: 'delay'; from: string; to: string; nth: number; byMs: number }
  /**
   * The n-th message that reaches `to` is handled behind the next `by` that do, or after `withinMs`
   * (250) if those do not come. `to`: an instance, `broker/<topic or queue>`, `database/<name>`.
   */
  | { kind: 'overtake'; to: string; nth: number; by: number; withinMs?: number }
/**
 * An instant, a row of the trace, or a side of the n-th SDK call that `point` names (`commit`,
 * `publish`, `call:pay`).
 */
export type When =
  | { atMs: number }
  /** Right after the trace's row of this number: exact, as long as nothing before it changes. */
  | { event: number }
  | { side: 'before' | 'after'; point: string; nth: number }
  /** The n-th SDK call of the instance, whatever it is: what a crash-point sweep walks through. */
  | { side: 'before' | 'after'; call: number }

/** What a crash takes along, and when it is over. */
export interface CrashOptions {
  /** Ms until it is back. Default: what the service's `restartAfterMs` says. */
  restartAfterMs?: number
  /**
   * Its disk is lost too: it comes back to a database that holds what it held before the run. For a
   * `database/…`, and for instances that have a database each.
   */
  losesDisk?: boolean
}
/**
 * Kills an instance (like `kill -9`): memory and running handlers are lost, the database is kept.
 * The target of this and other faults is an instance, a service or a place: `place:eu`.
 *
 * At a time also `broker`: what is durable is kept, and whoever publishes meanwhile is `refused`;
 * and `database/order`, named as the service or as `lab.ts` names it: what is committed is kept,
 * open transactions are rolled back, statements under way fail with `08006`, later ones with
 * `08001`. It stays down without `restartAfterMs`.
 */
export function crash(target: string): {
  at(ms: number, options?: CrashOptions): Fault
  before(point: string, nth?: number, options?: CrashOptions): Fault
  after(point: string, nth?: number, options?: CrashOptions): Fault
  /** Before or after its n-th SDK call, whatever that is. */
  beforeCall(nth: number, options?: CrashOptions): Fault
  afterCall(nth: number, options?: CrashOptions): Fault
  /** Right after an event of the trace, by its number: the same event under the same seed. */
  afterEvent(event: number, options?: CrashOptions): Fault
}
/** Starts an instance, a `database/…` or the broker that is down. */
export function restart(target: string): { at(ms: number): Fault }
/** Adds a replica, as {@link platform} does. */
export function start(service: string, options?: StartOptions): { at(ms: number): Fault }
/** Takes an instance away, as {@link platform} does. */
export function stop(target: string, options?: { drainMs?: number }): { at(ms: number): Fault }
/**
 * Stops an instance for a while, as a long garbage collection does; it does not notice. Statements
 * wait for a `database/…` that stands still.
 */
export function pause(target: string): { from(ms: number): { until(ms: number): Fault } }
/**
 * Makes `work` and database statements of an instance take `factor` times as long; of a
 * `database/…` everybody's statements.
 */
export function slow(
  target: string,
  factor: number,
): { from(ms: number): { until(ms: number): Fault } }
/**
 * Cuts a link both ways. `*` for everybody else. What is sent meanwhile is late; after 3 s
 * connections break: calls and publishes end `lost`, and the broker gives to others what a
 * cut off consumer held. That one is back when the cut is over.
 */
export function partition(a: string, b: string): { from(ms: number): { until(ms: number): Fault } }
/**
 * Loses the n-th message from one to the other for good, as no connection does, but a program
 * between the two may. All messages that way count: calls, answers,
 * deliveries, acknowledgements, and those that are lost.
 */
export function drop(from: string, to: string, nth: number): Fault
/** Delivers the n-th message from one to the other twice. */
export function duplicate(from: string, to: string, nth: number): Fault
/** Holds the n-th message from one to the other back for a while. */
export function delay(from: string, to: string, nth: number, byMs: number): Fault
/**
 * Delivers the n-th message from one to the other once, whatever would befall it: loss, a
 * partition, or another fault about it.
 */
export function deliver(from: string, to: string, nth: number): Fault
/**
 * Handles the n-th message that reaches an instance, `broker/<topic or queue>` or
 * `database/<name>` behind the next `by` that do, or after `withinMs` (250) if those do not come.
 */
export function overtake(to: string, nth: number, by: number, withinMs?: number): Fault

// ---- checks.ts ---------------------------------------------------------------------------

/** Where a check failed, or where its event happened: the time bar jumps to `event`. */
export interface Witness {
  /** Row number in the trace. Default: the run's last event. */
  event?: number
  /** One sentence with the values that matter. */
  because: string
  /** The row that ought to be there: the map keeps its place empty. */
  missing?: MissingRow
}
/** A row that a table does not have. */
export interface MissingRow {
  service: string
  table: string
  /** A column that tells the rows apart, and the value that none of them has. */
  column: string
  value: string | number
}
/** A property of a finished run. */
export interface Check {
  readonly kind: 'always' | 'sometimes' | 'eventually'
  readonly name: string
  readonly test: (run: Run) => Witness | readonly Witness[] | undefined
  /** The query of a check written in SQL, which is asked in place of `test`. */
  readonly sql?: string
  /** Asked of runs of these scenarios only; absent: of all. */
  readonly scenarios?: readonly string[]
  /** Asked of runs of which this is true; absent: of all. */
  readonly when?: (run: Run) => boolean
}
/** Where a check applies. Elsewhere it is neither asked nor shown. */
export interface CheckOptions {
  /** Ask it of these scenarios only: what cannot happen elsewhere is not called seen there. */
  scenarios?: readonly string[]
  /**
   * Ask it only of a run that gives occasion for it: code without a breaker is not told that its
   * breaker held.
   */
  when?: (run: Run) => boolean
}
/** What tells whether a check holds: a function over the run, or a query over its tables. */
export type CheckTest = Check['test'] | SqlQuery
/** Holds at every instant: `test` returns what breaks it, or nothing. */
export function always(name: string, test: CheckTest, options?: CheckOptions): Check
/** Holds at the end of the run: `test` returns what is missing, or nothing. */
export function eventually(name: string, test: CheckTest, options?: CheckOptions): Check
/**
 * Happens at least once: `test` returns where, or nothing. Shows that a run tests anything at all.
 */
export function sometimes(name: string, test: CheckTest, options?: CheckOptions): Check

/** One of the runs that are compared; what it leaves out is as the lab has it. */
export interface ComparedRun {
  /** Default `pattern`. */
  variant?: string
  /** Default: the lab's first. */
  scenario?: string
  knobs?: Record<string, number | string>
}
/** What is claimed of several runs. */
export interface Comparison<Name extends string = string> {
  /** The runs, each by a name of its own. All have the same seed. */
  runs: Readonly<Record<Name, ComparedRun>>
  /** The number that is compared, taken from each of them. */
  measure: (run: Run) => number
  /** What it counts, behind the number: `calls`. */
  unit?: string
  /** Makes each run with this many seeds, and compares the means. Default 1. */
  seeds?: number
  /** Whether the numbers bear the claim out. */
  holds: (numbers: Readonly<Record<Name, number>>) => boolean
}
/** A comparison with the claim it proves. */
export interface NamedComparison extends Comparison<any> {
  readonly kind: 'compare'
  readonly name: string
}
/**
 * A claim that no run shows by itself: half as many calls as the naive variant, twice as fast with
 * four readers as with two. It stands among the checks, and is judged when somebody asks.
 */
export function compare<Name extends string>(name: string, spec: Comparison<Name>): NamedComparison

/** A query for a check. */
export interface SqlQuery {
  readonly sql: string
}
/**
 * A check's query: over the run's own tables (`events`, `messages`, `calls`, `spans`) and every
 * service's, as they were at the end. Each row it answers is a witness: the columns `event` and
 * `because` are what {@link Witness} has; without `because` the row itself is told.
 */
export function sql(text: TemplateStringsArray, ...values: (string | number)[]): SqlQuery

/**
 * One call, from the load or between services. Take its fields from itself: most are read from the
 * trace when they are asked for, and are missing in a copy such as `{ ...call }`.
 */
export interface CallView {
  /** Row of the call in the trace. */
  readonly event: number
  /** Row where it ended, or -1. */
  readonly endEvent: number
  readonly from: string
  /** The instance that was chosen; empty when none was alive. */
  readonly to: string
  readonly service: string
  readonly method: string
  readonly payload: any
  readonly sentMs: number
  /** When its handler began; undefined if it never did. */
  readonly startedMs: number | undefined
  readonly endMs: number | undefined
  readonly outcome: 'ok' | 'refused' | 'failed' | 'timeout' | 'lost' | 'pending'
  readonly result: any
  /** What the handler threw, in its own words; else why there was no answer. */
  readonly error: string | undefined
  /** `endMs - sentMs`; undefined while pending. */
  readonly latencyMs: number | undefined
  readonly request: number
  /** The call in whose handler it was made; undefined for a load's, a timer's or a consumer's. */
  readonly parent: CallView | undefined
  /** Size of what it carried and of what came back, as a link with a `bandwidth` counts them. */
  readonly payloadBytes: number
  readonly resultBytes: number
}
/** One event the broker took, or one delivery of it. */
export interface MessageView {
  readonly event: number
  readonly atMs: number
  readonly from: string
  readonly to: string
  /** Topic or queue. */
  readonly name: string
  readonly id: string
  readonly key: string | undefined
  readonly payload: any
  readonly attempt: number
  readonly request: number
  /** Of a delivery from a topic that is a log: where the record lies, both counted from 0. */
  readonly partition: number | undefined
  readonly offset: number | undefined
}
/** One row of the trace. */
export interface EventView {
  readonly event: number
  readonly atMs: number
  /** One of the names in the trace's list of kinds: `crash`, `log`, `query`, … */
  readonly kind: string
  readonly instance: string
  readonly peer: string
  readonly name: string
  readonly payload: any
  readonly value: number
  readonly request: number
}
/** What was measured under one name. Latencies are in ms. */
export interface MetricView {
  /** Samples, or what a counter came to; 0 for a name that nobody wrote. */
  readonly count: number
  /** The same by virtual second. */
  readonly rate: number
  /** Of what has samples. */
  readonly mean?: number
  readonly p50?: number
  readonly p95?: number
  readonly p99?: number
  readonly max?: number
  /** A level's last. */
  readonly value?: number
  /**
   * As its chart has it, about 120 steps of the run: `value` is the number of samples in the step
   * that ended at `atMs`, what a counter grew by, or the level.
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
/** A finished run, as a check sees it. */
export interface Run {
  readonly knobs: Knobs
  readonly scenario: string
  readonly endMs: number
  /** All calls to a service's method, in order; without arguments the load's own requests. */
  calls(service?: string, method?: string): readonly CallView[]
  requests(): readonly CallView[]
  /** Events taken by the broker for a topic or queue. */
  published(name: string): readonly MessageView[]
  /** Deliveries of a topic's or queue's messages to consumers. */
  deliveries(name: string): readonly MessageView[]
  /** Everything of one kind, e.g. `crash`, `log`, `state`. */
  events(kind: string): readonly EventView[]
  /**
   * What an instance had in its `state` when all of that ms had happened, or at the end. Empty
   * after a crash.
   */
  state(instance: string, atMs?: number): Record<string, any>
  /**
   * What was measured: a service's own (`shop.sold`), or what each run has, such as the time a
   * method took (`shop.buy`), `shop.utilisation` (0 to 1) and `shop.inProgress`.
   */
  metric(name: string): MetricView
  /** A service's table at the end of the run, in primary-key order where it has one. */
  table<Row = any>(service: string, table: string): readonly Row[]
  /** `p` from 0 to 1 over values, by the nearest-rank method; 0 for none. */
  percentile(values: readonly number[], p: number): number
  mean(values: readonly number[]): number
}

// ---- exercises.ts ------------------------------------------------------------------------

/** A change to a service's file: `find`, which occurs in it exactly once, becomes `put`. */
export interface Edit {
  file: string
  find: string
  put: string
}
/** Runs that an answer is judged on. */
export interface Trial {
  /** Default: the exercise's own. */
  scenario?: string
  /** Over the exercise's own. */
  knobs?: Record<string, number | string>
  /** Besides the scenario's. */
  faults?: readonly Fault[]
  /** How many seeds, from the exercise's own on. Default 5, with `crashPoints` 1. */
  seeds?: number
  /**
   * Instead of the scenario's faults: each service dies before and after each call in its code, the
   * first time it is made and once later. That is fifty runs where five lines call something.
   * Unlike a complete crash sweep, it crashes no database, no broker, and no idle instance.
   */
  crashPoints?: boolean
}
/** A wrong answer that people give, and what they are told. */
export interface WrongAnswer {
  /** What they do, in a few words. */
  title: string
  edits: readonly Edit[]
  /** Stands in the sentence of the check that refuses it: what helps. */
  told: string
}
/** A number by which an answer is measured; `check` says whether it is enough. */
export interface Target {
  /** In a few words: `calls between services`. */
  title: string
  unit?: string
  /** Where the target lies: the reader sees how far they are, and their best so far. */
  atMost?: number
  atLeast?: number
  measure: (run: Run) => number
}
/** A task whose solution a check recognises. */
export interface Exercise {
  id: string
  title: string
  /** What to change and what to explain, in a few sentences (Markdown). */
  task: string
  scenario: string
  variant?: string
  knobs?: Record<string, number | string>
  seed?: number
  /**
   * Fails on the shipped code, passes on the solution, in every run but those its `scenarios` leave
   * out. Its sentence is all that a reader is told.
   */
  check: Check
  /** For a task that sets numbers to reach and leaves the way open. */
  targets?: readonly Target[]
  /** Further runs it must pass on. The exercise's own scenario is always tried on a few seeds. */
  trials?: readonly Trial[]
  /**
   * Names of the lab's checks that a solution may break; all others have to hold too. They stay
   * suspended for the exercises after it, which a reader does in the same code.
   */
  suspends?: readonly string[]
  solution: readonly Edit[]
  /** At least two; each is refused. */
  wrong?: readonly WrongAnswer[]
  /** Speaks of the code that is open. */
  hint?: string
  /** A model answer to what the task asks to be explained (Markdown). */
  answer?: string
}
/** Declares an exercise. */
export function exercise(spec: Exercise): Exercise
