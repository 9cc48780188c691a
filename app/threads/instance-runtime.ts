/** Runs one incarnation of an instance in its own thread, with its own SDK, clock, and CPU. */

import { withSourceLocation } from '../engine/error-location.ts'
import { Instance, type Replica } from '../engine/instances/instance.ts'
import { copy } from '../engine/network/clone-payload.ts'
import { headerFields, type SimulationPorts } from '../engine/simulation-config.ts'
import type { Compiled } from '../protocol/compiled-module.ts'
import { defaultLimits } from '../protocol/limits.ts'
import type { Problem } from '../protocol/run.ts'
import { ambient } from '../runtime/load-module.ts'
import { locate } from '../runtime/locate-error.ts'
import { budgets } from '../runtime/run-session.ts'
import type { ControlFlags } from './control-flags.ts'
import type { LifeSpec } from './coordinator.ts'
import { CrashCalls, type CrashNews } from './crash-points.ts'
import { RemoteDatabase } from './database-client.ts'
import type { Handler, InstanceContext, Waiting } from './instance-context.ts'
import { stationWords } from './instance-sdk.ts'
import { messagesIn, Outbox, type Post } from './message-batcher.ts'
import { thrownError, toHub, toInstance } from './messages.ts'
import { Processor } from './processor.ts'
import { type Drain, type WallAgenda, WallSimulation } from './real-time-simulation.ts'
import type { SharedRecorder } from './shared-recorder.ts'
import { awaitLine } from './trace-memory.ts'

export interface StationParts {
  readonly life: LifeSpec
  readonly seed: number
  readonly endMs: number
  readonly knobs: Readonly<Record<string, number | string>>
  readonly module: Compiled
  readonly recorder: SharedRecorder
  readonly agenda: WallAgenda
  readonly levers: ControlFlags
  readonly header: Float64Array
  readonly nativeThen: SimulationPorts['nativeThen']
  readonly drain: Drain
  /**
   * Sends to the coordinator. `askDatabase` sends to the database, and is null if the service has
   * none.
   */
  readonly post: Post
  readonly askDatabase: Post | null
  /** Signals the start or the end of a turn of service code. */
  readonly turn: () => void
  /** Compiles the service into a function that takes the named SDK functions as arguments. */
  readonly evaluate: (names: readonly string[]) => (...words: unknown[]) => unknown
}

const emptyPlan = { services: [], topics: [], links: [], loads: [], faults: [] }

/** The engine for one instance. All other instances are reached through the coordinator. */
export class Station extends WallSimulation implements InstanceContext {
  override readonly crashPoints: CrashCalls
  readonly outbox: Outbox
  readonly instance: Instance
  readonly processor: Processor
  readonly methods = new Map<string, Handler>()
  readonly takers: Handler[] = []
  readonly waiting = new Map<number, Waiting>()
  readonly #options: StationParts
  #lastRequestId = 0

  constructor(parts: StationParts) {
    const { seed, endMs, header, nativeThen } = parts
    const plan = { seed, endMs, isCharted: false, ...emptyPlan, limits: defaultLimits, budgets }
    const { askDatabase } = parts
    const database = (sim: unknown) => new RemoteDatabase(sim as Station, askDatabase!)
    const databases = askDatabase === null ? null : database
    super(plan, { header, nativeThen, locate, databases }, parts)
    this.#options = parts
    this.outbox = new Outbox(parts.post)
    this.warnings.onAdded = (key, warning) => this.outbox.push([toHub.warning, key, warning])
    this.instance = this.#deploy(parts.life)
    this.crashPoints = new CrashCalls(this, parts.levers, (report) => this.#reportCrash(report))
    this.processor = new Processor(this, parts.levers)
    header[awaitLine] = 0
    this.outbox.push([toHub.loaded])
  }

  /** Registers the names of all services and instances, but creates only this thread's instance. */
  #deploy(spec: LifeSpec): Instance {
    const { deployed, service: serviceName, instance: name, lane, life, version, place } = spec
    const { services } = this.deployment
    for (const { instances, ...known } of deployed) {
      const rest = {
        database: null,
        restartAfterUs: -1,
        startUs: 0,
        cores: 1,
        replicas: [],
        made: [],
        turn: 0,
      }
      services.set(known.name, { ...rest, ...known, declared: 1, boot: () => undefined })
      for (const member of instances) this.#addReplica(known.name, member.name, member.place)
    }
    const service = services.get(serviceName)!
    Object.assign(service, { database: spec.database, declared: spec.declared })
    const identity = { name, lane, service, version, place }
    const replica = { ...identity, lives: life - 1, calls: 0 } as unknown as Replica
    replica.instance = new Instance(replica, this.seed)
    return replica.instance
  }

  #addReplica(name: string, instance: string, place: string): void {
    const { services, replicas } = this.deployment
    const service = services.get(name)!
    const replica =
      replicas.get(instance) ?? ({ name: instance, place, service } as unknown as Replica)
    replicas.set(instance, replica)
    if (!service.replicas.includes(replica)) service.replicas.push(replica)
  }

  #removeReplica(name: string, instance: string): void {
    const { replicas } = this.deployment.services.get(name)!
    const at = replicas.findIndex((replica) => replica.name === instance)
    if (at >= 0) replicas.splice(at, 1)
  }

  /** The service's database client, or null if it has no database. */
  get database(): RemoteDatabase | null {
    return this.databases as RemoteDatabase | null
  }

  /** Returns a new ID for a request to the coordinator. */
  nextId(): number {
    return ++this.#lastRequestId
  }

  /** Processes a batch of messages from the coordinator. */
  hear(bytes: Uint8Array): void {
    for (const message of messagesIn(bytes)) this.#dispatch(message)
    this.rest()
  }

  #dispatch(message: readonly unknown[]): void {
    const [kind, id, second, third, fourth, span, request] = message as [number, ...unknown[]]
    switch (kind) {
      case toInstance.go:
        this.event(id as number, 0, () => this.#boot())
        break
      case toInstance.handle:
      case toInstance.take: {
        const isCall = kind === toInstance.handle
        const handler = isCall ? this.methods.get(second as string) : this.takers[second as number]
        this.#handle(id, handler!, third, fourth, span as number, request as number)
        break
      }
      case toInstance.settled:
      case toInstance.refused:
        this.#settle(id as number, kind, second, third as number, fourth as number)
        break
      case toInstance.joined:
        this.#addReplica(id as string, second as string, third as string)
        break
      case toInstance.left:
        this.#removeReplica(id as string, second as string)
        break
    }
  }

  /** Runs service code that `span` triggered for `request`, and then drains the microtask queue. */
  event(span: number, request: number, run: () => void): void {
    if (!this.instance.alive) return
    const { turn, levers: controlFlags, header } = this.#options
    controlFlags.waitWhilePaused(this.instance.lane)
    this.awaits = 0
    this.turns = 0
    this.enter(this.instance, span, request)
    header[headerFields.timeUs] = this.now
    turn()
    try {
      run()
    } catch (error) {
      this.uncaught(error, this.instance)
    }
    this.drain()
    turn()
    this.rows.close()
  }

  override loops(line: number): void {
    this.#options.header[headerFields.line] = line
  }

  /** Sends the buffered messages when the instance becomes idle. */
  rest(): void {
    const { header, levers: controlFlags } = this.#options
    header[awaitLine] = this.instance.line
    controlFlags.sending(this.instance.lane, this.outbox.count)
    // Statements go first, because the coordinator can terminate this thread as soon as it receives
    // a crash.
    this.database?.flush()
    this.outbox.flush()
    controlFlags.waitForHub(this.instance.lane)
  }

  /** Runs the events that are due. Returns the time until the next one in µs. */
  override pump(sliceMs: number): number {
    this.#options.levers.waitWhilePaused(this.instance.lane)
    const dueUs = super.pump(sliceMs)
    this.rest()
    return this.processor.isBusy ? 0 : dueUs
  }

  override step(): boolean {
    const { turn } = this.#options
    if (!this.instance.alive) {
      this.finished = true
      return false
    }
    turn()
    try {
      if (super.step()) this.drain()
    } finally {
      turn()
    }
    return false
  }

  #boot(): void {
    const { module, evaluate, knobs } = this.#options
    const sdk = stationWords(this, this.instance, knobs, this.processor.ask)
    const names = [...module.imports.map((entry) => entry.as), ...ambient]
    const sdkNames = [...module.imports.map((entry) => entry.name), ...ambient]
    const ready = () => {
      this.instance.ready = true
      this.outbox.push([toHub.ready])
    }
    const failed = (error: unknown) =>
      this.outbox.push([toHub.failed, thrownError(error, locate), this.span])
    this.begins(0, 0)
    try {
      const booting = evaluate(names)(...sdkNames.map((name) => sdk[name]))
      if (booting instanceof Promise) this.nativeThen.call(booting, ready, failed)
      else ready()
    } catch (error) {
      failed(error)
    }
  }

  #handle(
    id: unknown,
    handler: Handler,
    payload: unknown,
    metadata: unknown,
    span: number,
    request: number,
  ): void {
    const done = (value: unknown) => {
      if (!this.instance.alive) return
      try {
        this.outbox.push([toHub.done, id, copy(value), this.span])
      } catch (error) {
        threw(withSourceLocation(error as TypeError, this.instance.program, handler.line))
      }
    }
    const threw = (error: unknown) => {
      if (this.instance.alive)
        this.outbox.push([toHub.threw, id, thrownError(error, locate), this.span])
    }
    this.event(span, request, () => {
      try {
        this.begins(this.recorder.nameOf(handler.name), handler.line)
        const result = handler.run(payload, metadata)
        if (result instanceof Promise) this.nativeThen.call(result, done, threw)
        else done(result)
      } catch (error) {
        threw(error)
      }
    })
  }

  #settle(id: number, kind: number, value: unknown, span: number, request: number): void {
    const waiting = this.waiting.get(id)
    this.waiting.delete(id)
    if (waiting === undefined) return
    this.event(span, request, () => {
      if (kind === toInstance.settled) waiting.resolve(value)
      else waiting.reject(value)
    })
  }

  #reportCrash({ because, restartAfterUs, line }: CrashNews): void {
    this.outbox.push([toHub.crash, because, restartAfterUs, line, this.span, this.request])
  }

  override uncaught(error: unknown, instance: Instance | null, exitsNode?: boolean): Problem {
    const problem = super.uncaught(error, instance, exitsNode)
    this.outbox.push([toHub.problem, problem, false])
    return problem
  }

  /** Asks the coordinator to end the run because of a problem in service code. */
  override end(problem: Problem): void {
    this.outbox.push([toHub.end, problem])
  }
}
