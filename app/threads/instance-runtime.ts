/** One life of an instance in a thread of its own: its words, its clock, its one processor. */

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

/** What a station is made of. */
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
  /** To the hub, and to the database; null where the service has none. */
  readonly post: Post
  readonly askDatabase: Post | null
  /** Says that a turn of the service's code begins or ends. */
  readonly turn: () => void
  /** The service's code as a function of its words. */
  readonly evaluate: (names: readonly string[]) => (...words: unknown[]) => unknown
}

const noLoad = { services: [], topics: [], links: [], loads: [], faults: [] }

/** The engine around one instance; everybody else is reached through the hub. */
export class Station extends WallSimulation implements InstanceContext {
  override readonly crashPoints: CrashCalls
  readonly outbox: Outbox
  readonly instance: Instance
  readonly processor: Processor
  readonly methods = new Map<string, Handler>()
  readonly takers: Handler[] = []
  readonly waiting = new Map<number, Waiting>()
  readonly #parts: StationParts
  #asked = 0

  constructor(parts: StationParts) {
    const { seed, endMs, header, nativeThen } = parts
    const plan = { seed, endMs, isCharted: false, ...noLoad, limits: defaultLimits, budgets }
    const { askDatabase } = parts
    const database = (sim: unknown) => new RemoteDatabase(sim as Station, askDatabase!)
    const databases = askDatabase === null ? null : database
    super(plan, { header, nativeThen, locate, databases }, parts)
    this.#parts = parts
    this.outbox = new Outbox(parts.post)
    this.warnings.onAdded = (key, remark) => this.outbox.push([toHub.warning, key, remark])
    this.instance = this.#deploy(parts.life)
    this.crashPoints = new CrashCalls(this, parts.levers, (news) => this.#died(news))
    this.processor = new Processor(this, parts.levers)
    header[awaitLine] = 0
    this.outbox.push([toHub.loaded])
  }

  /** Everybody's name, and of all instances only our own. */
  #deploy(spec: LifeSpec): Instance {
    const { deployed, service: own, instance: name, lane, life, version, place } = spec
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
      for (const one of instances) this.#joined(known.name, one.name, one.place)
    }
    const service = services.get(own)!
    Object.assign(service, { database: spec.database, declared: spec.declared })
    const about = { name, lane, service, version, place }
    const replica = { ...about, lives: life - 1, calls: 0 } as unknown as Replica
    replica.instance = new Instance(replica, this.seed)
    return replica.instance
  }

  #joined(name: string, instance: string, place: string): void {
    const { services, replicas } = this.deployment
    const service = services.get(name)!
    const replica =
      replicas.get(instance) ?? ({ name: instance, place, service } as unknown as Replica)
    replicas.set(instance, replica)
    if (!service.replicas.includes(replica)) service.replicas.push(replica)
  }

  #left(name: string, instance: string): void {
    const { replicas } = this.deployment.services.get(name)!
    const at = replicas.findIndex((replica) => replica.name === instance)
    if (at >= 0) replicas.splice(at, 1)
  }

  /** The database of the service, or null. */
  get database(): RemoteDatabase | null {
    return this.databases as RemoteDatabase | null
  }

  /** A number for what the hub is asked. */
  nextId(): number {
    return ++this.#asked
  }

  /** A batch from the hub. */
  hear(bytes: Uint8Array): void {
    for (const message of messagesIn(bytes)) this.#obey(message)
    this.rest()
  }

  #obey(message: readonly unknown[]): void {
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
        this.#joined(id as string, second as string, third as string)
        break
      case toInstance.left:
        this.#left(id as string, second as string)
        break
    }
  }

  /** Runs code of the service: woken by `span`, work for `request`; then all that it woke. */
  event(span: number, request: number, run: () => void): void {
    if (!this.instance.alive) return
    const { turn, levers, header } = this.#parts
    levers.waitWhilePaused(this.instance.lane)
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
    this.#parts.header[headerFields.line] = line
  }

  /** Nothing is left to do for now: what was gathered goes out. */
  rest(): void {
    const { header, levers } = this.#parts
    header[awaitLine] = this.instance.line
    levers.sending(this.instance.lane, this.outbox.count)
    // The hub may end this thread as soon as it hears of a crash: statements before it go first.
    this.database?.flush()
    this.outbox.flush()
    levers.waitForHub(this.instance.lane)
  }

  /** Does what is due; µs until there is more to do. */
  override pump(sliceMs: number): number {
    this.#parts.levers.waitWhilePaused(this.instance.lane)
    const dueUs = super.pump(sliceMs)
    this.rest()
    return this.processor.isBusy ? 0 : dueUs
  }

  override step(): boolean {
    const { turn } = this.#parts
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
    const { module, evaluate, knobs } = this.#parts
    const own: Record<string, unknown> = stationWords(
      this,
      this.instance,
      knobs,
      this.processor.ask,
    )
    const names = [...module.imports.map((one) => one.as), ...ambient]
    const words = [...module.imports.map((one) => one.name), ...ambient]
    const ready = () => {
      this.instance.ready = true
      this.outbox.push([toHub.ready])
    }
    const failed = (error: unknown) =>
      this.outbox.push([toHub.failed, thrownError(error, locate), this.span])
    this.begins(0, 0)
    try {
      const booting = evaluate(names)(...words.map((word) => own[word]))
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
    about: unknown,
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
        const result = handler.run(payload, about)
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

  #died({ because, restartAfterUs, line }: CrashNews): void {
    this.outbox.push([toHub.crash, because, restartAfterUs, line, this.span, this.request])
  }

  override uncaught(error: unknown, instance: Instance | null, exitsNode?: boolean): Problem {
    const problem = super.uncaught(error, instance, exitsNode)
    this.outbox.push([toHub.problem, problem, false])
    return problem
  }

  /** What the code did ends the run; the hub says so. */
  override end(problem: Problem): void {
    this.outbox.push([toHub.end, problem])
  }
}
