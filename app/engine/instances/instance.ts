/** Who is in a run: services, their replicas, one life of a replica, and the calls it has. */
import { programOf } from '../../trace/target-names.ts'
import type { Distribution } from '../metrics/metrics.ts'
import { Random, streams } from '../random.ts'
import type { Attempt, Caller, CallFailure, Outcomes } from '../rpc/call-types.ts'
import { Deque } from '../scheduler/deque.ts'
import type { Awaited, Event, Held } from '../scheduler/event.ts'
import { Processor } from './cpu.ts'

/** A method's handler as one instance registered it. */
export interface Handler {
  readonly method: string
  readonly name: number
  readonly line: number
  readonly run: (payload: unknown, request: unknown) => unknown
  /** Answers a generator, which waits for nothing but the engine. */
  readonly isCoroutine: boolean
  /** It has a second parameter, for who calls. */
  readonly asksWho: boolean
  readonly concurrency: number
  active: number
  readonly waiting: Deque<Call>
  readonly latency: Distribution
}

/** What a service is, for all its replicas. */
export interface Service {
  readonly name: string
  /** Name of its database; null for none. */
  readonly database: string | null
  /** Each instance has one of its own, named after itself. */
  readonly hasOwnDisks?: boolean
  /** Time from a crash to the platform's restart, µs; −1: it stays down. */
  readonly restartAfterUs: number
  readonly cores: number
  /** Time the platform takes to start an instance, µs. */
  readonly startUs: number
  /** Where its instances are, in turn; none: nowhere in particular. */
  readonly places: readonly string[]
  /** The programs there are of it; the first is what it is deployed with. */
  readonly versions: readonly string[]
  /** Those that its name reaches: neither starting nor being stopped. */
  readonly replicas: Replica[]
  /** All there have ever been, in the order of their numbers. */
  readonly made: Replica[]
  /** Evaluates the service's code for one instance. */
  readonly boot: (instance: Instance) => unknown
  /** Whose turn it is among the live replicas. */
  turn: number
  /** Replicas it was declared with. */
  readonly declared: number
}

/** A place where lives of one instance follow each other. */
export interface Replica {
  readonly name: string
  readonly lane: number
  readonly service: Service
  /** One of the service's places; '' for none. */
  readonly place: string
  /** The program of its present or next life. */
  version: string
  standing: 'deployed' | 'starting' | 'leaving' | 'gone'
  /** Who wait for the platform to have started it, or stopped it. */
  readonly askers: Asker[]
  /** Row of its last start by the platform. */
  launchedBy: number
  /** The `slow` faults that have been applied to this machine. They outlast a restart. */
  readonly slowedBy: Set<unknown>
  /** The present or last life. */
  instance: Instance
  lives: number
  /** SDK calls made in all lives: the crash points. */
  calls: number
}

/** An instance that asked something of the platform. */
export interface Asker {
  readonly instance: Instance
  readonly line: number
  /** Row that woke its code, and the request that is for. */
  readonly span: number
  readonly request: number
  /** Row that says that it asked; 0 until that is written. */
  row: number
  readonly resolve: (name: string) => void
  readonly reject: (failure: CallFailure) => void
}

/** One life of a replica, from boot to crash. */
export class Instance {
  readonly replica: Replica
  readonly service: Service
  readonly lane: number
  readonly name: string
  readonly version: string
  /** The name of its program's file: `shop`, `shop@v2`. */
  readonly program: string
  readonly random: Random
  readonly handlers = new Map<string, Handler>()
  /** The one that was called last; null after they have changed. */
  lastHandler: Handler | null = null
  /** Calls that came before the top level had finished. */
  readonly early = new Deque<Call>()
  /** Calls being handled or waiting here, as a linked list. */
  calls: Call | null = null
  callCount = 0
  /** Messages being handled here. */
  messageCount = 0
  /** Calls it makes whose request has not got through yet. */
  readonly attempts = new Set<Call>()
  /** Connected to a database. */
  connected = false
  alive = true
  /** It is being stopped. */
  isLeaving = false
  ready = false
  paused = false
  /** The faults that pause it: it goes on when the last of them has ended. */
  readonly pausedBy = new Set<unknown>()
  readonly held: Held[] = []
  /** Factor on `work` and statements. */
  slowness = 1
  readonly processor: Processor<Waiter>
  /** Line of the last await, for a boot that never ends. */
  line = 0

  constructor(replica: Replica, seed: number) {
    this.replica = replica
    this.processor = new Processor(replica.service.cores)
    this.service = replica.service
    this.lane = replica.lane
    this.name = replica.name
    this.version = replica.version
    this.program = programOf(this.service.name, this.version)
    replica.lives++
    this.random = new Random(seed, streams.instance + replica.lane * 1000 + replica.lives)
  }
}

/** What settles a promise, or the call whose coroutine waits. */
export type Waiter = ((given: unknown) => void) | Call

const asItIs = (_: Call, failure: CallFailure): unknown => failure

/** One call, seen from both ends. Pooled: see {@link CallPool.release}. */
export class Call implements Awaited {
  /** The caller: an instance, or a load. */
  from: Instance | null = null
  load: Caller | null = null
  /** Begun by the load at the door, with no network between: its answer is its end. */
  atTheDoor = false
  fromLane = 0
  to: Replica | null = null
  at: Instance | null = null
  /** Line it was sent from; 0 for none. */
  line = 0
  method = ''
  name = 0
  payload: unknown = undefined
  sentRow = 0
  sentAt = 0
  request = 0
  /** Row of the callee that its code runs under. */
  span = 0
  receivedAt = 0
  handler: Handler | null = null
  resolve: Waiter | null = null
  reject: Waiter | null = null
  /** Makes the error its caller catches. */
  errorOf: (call: Call, failure: CallFailure) => unknown = asItIs
  /** The answer on its way back. */
  failure: CallFailure | null = null
  result: unknown = undefined
  /** Its number among the late requests, from 1; 0 for none. */
  late = 0
  /** Where its request has to be sent again. */
  attempt: Attempt | null = null
  /** The caller knows the outcome. */
  settled = false
  /** The callee has answered. */
  answered = false
  /** Events in the agenda that point here: time-outs and outcomes on their way. */
  pending = 0
  /** When its caller gives up. */
  deadline: Event | null = null
  deadlineOrder = 0
  /** Neighbours among the calls at one instance. */
  previous: Call | null = null
  next: Call | null = null
  /** What its handler's promise settles. */
  readonly onValue: (value: unknown) => void
  readonly onError: (error: unknown) => void
  /** Its handler while that waits, where it needs no promise. */
  body: Generator | null = null

  constructor({ finish, fail }: Outcomes<Call>) {
    this.onValue = (value) => finish(this, value)
    this.onError = (error) => fail(this, error)
  }
}
