/**
 * The middle of a run on real threads: loads, links, faults, broker, and who is alive, by the same
 * engine as in the simulation. The code of its instances runs elsewhere: it is asked by message,
 * and its answers arrive by message.
 */
import { databaseOf } from '../engine/database-port.ts'
import type { Instance, Replica, Service } from '../engine/instances/instance.ts'
import { sampleLevels } from '../engine/limits.ts'
import { headerFields, type Plan, type SimulationPorts } from '../engine/simulation-config.ts'
import type { Problem } from '../protocol/run.ts'
import { Kind, type Lane } from '../trace/format.ts'
import type { Levers } from './control-flags.ts'
import { Remote } from './instance-proxy.ts'
import type { Post } from './message-batcher.ts'
import { type Drain, type WallAgenda, WallSimulation } from './real-time-simulation.ts'
import type { SharedRecorder } from './shared-recorder.ts'
import { Unasked } from './stub-databases.ts'
import { awaitLine } from './trace-memory.ts'

/** A service as an instance knows it. */
export type Deployed = Pick<Service, 'name' | 'versions' | 'places'> & {
  readonly instances: readonly { readonly name: string; readonly place: string }[]
}

/** One life of an instance, as the host is asked to give it a thread. */
export interface LifeSpec {
  readonly service: string
  readonly instance: string
  readonly lane: number
  readonly life: number
  readonly version: string
  readonly place: string
  readonly database: string | null
  readonly lanes: readonly Lane[]
  /** All services with their instances, for `instances()` and for names that nobody has. */
  readonly deployed: readonly Deployed[]
  readonly declared: number
}

/** The threads of a run, as their host gives them. */
export interface Threads {
  /** Starts a thread; what it sends is given to {@link Remote.hear}. */
  start(life: LifeSpec, remote: Remote): Post
  /** Ends a thread at once. `row` is the crash's. */
  end(lane: number, row: number): void
  /** Share of the time since it was last asked that an instance's thread was busy, 0 to 1. */
  utilisation(lane: number): number
  /** Where a thread tells where it is. */
  header(lane: number): Float64Array
}

/** What a hub is made of besides what every simulation is. */
export interface HubParts {
  readonly recorder: SharedRecorder
  readonly agenda: WallAgenda
  readonly drain: Drain
  readonly levers: Levers
  readonly threads: Threads
}

/** Makes the hub of a run; its instances' code is started by {@link Hub.load}. */
export function makeHub(
  plan: Plan,
  ports: Omit<SimulationPorts, 'recorder'>,
  parts: HubParts,
): Hub {
  let hub: Hub | null = null
  const boot = (instance: Instance) => hub!.boot(instance)
  const services = plan.services.map((service) => ({ ...service, boot }))
  hub = new Hub({ ...plan, services }, ports, parts)
  return hub
}

/** A run whose instances live in threads of their own. */
export class Hub extends WallSimulation {
  readonly levers: Levers
  /** Messages of all instances, for the rate that is shown. */
  messages = 0
  readonly #header: Float64Array
  readonly #threads: Threads
  readonly #remotes = new Map<Replica, Remote>()

  constructor(plan: Plan, ports: Omit<SimulationPorts, 'recorder'>, parts: HubParts) {
    super(plan, { ...ports, databases: () => new Unasked() }, parts)
    this.levers = parts.levers
    this.#header = ports.header
    this.#threads = parts.threads
    this.metrics.sample = () => this.#sample()
  }

  /** Starts the threads of all first lives; resolves when their code may begin. */
  load(): Promise<unknown> {
    const replicas = [...this.deployment.replicas.values()]
    return Promise.all(replicas.map((replica) => this.#remote(replica).loaded))
  }

  /** Event: an instance's code begins, in a thread that was started before or is started now. */
  boot(instance: Instance): Promise<unknown> {
    const remote = this.#remotes.get(instance.replica) ?? this.#remote(instance.replica)
    remote.go(this.span)
    return remote.ready
  }

  #remote(replica: Replica): Remote {
    const { instance, service, lane, name } = replica
    this.levers.fresh(lane)
    const remote = new Remote(this, instance)
    this.#remotes.set(replica, remote)
    const life: LifeSpec = {
      service: service.name,
      instance: name,
      lane,
      life: replica.lives,
      version: instance.version,
      place: replica.place,
      database: databaseOf(instance),
      lanes: [...this.recorder.lanes],
      deployed: [...this.deployment.services.values()].map(
        ({ name, versions, places, replicas }) => {
          return {
            name,
            versions,
            places,
            instances: replicas.map(({ name, place }) => ({ name, place })),
          }
        },
      ),
      declared: service.declared,
    }
    remote.post = this.#threads.start(life, remote)
    for (const other of this.#remotes.values()) other.joined(service.name, name, replica.place)
    return remote
  }

  /** Sends what was gathered for the instances. */
  flush(): void {
    for (const remote of this.#remotes.values()) remote.flush()
    this.rows.close()
  }

  /** Closes steps of the metrics that no event has closed. */
  tick(): void {
    const { now } = this
    this.#header[headerFields.timeUs] = now
    if (now >= this.metrics.nextStep) this.metrics.advance(Math.min(now, this.endUs))
    if (now >= this.endUs) this.finished = true
  }

  /** A row of the engine's own is also what its threads are told by. */
  override record(
    kind: number,
    lane: number,
    peer: number,
    name: number,
    line: number,
    parent: number,
    request: number,
    value: number,
  ): number {
    const row = super.record(kind, lane, peer, name, line, parent, request, value)
    if ((kind === Kind.crash && lane !== this.messaging.lane) || kind === Kind.stop)
      this.#ended(lane, row)
    else if (kind === Kind.drain) this.#left(peer)
    else if (kind === Kind.pause) this.levers.pause(lane)
    else if (kind === Kind.unpause) this.levers.unpause(lane)
    else if (kind === Kind.slow || kind === Kind.unslow) this.levers.slow(lane, value)
    return row
  }

  /** An instance is being stopped: `instances()` leaves it out from now on. */
  #left(lane: number): void {
    const { name, service } = this.recorder.lanes[lane]!
    for (const remote of this.#remotes.values()) remote.left(service, name)
  }

  #ended(lane: number, row: number): void {
    this.levers.unpause(lane)
    this.#threads.end(lane, row)
    for (const replica of this.#remotes.keys())
      if (replica.lane === lane) this.#remotes.delete(replica)
  }

  #sample(): void {
    sampleLevels(this)
    const { metrics } = this
    for (const replica of this.#remotes.keys()) {
      metrics.gauge(`${replica.name}.utilisation`, this.#threads.utilisation(replica.lane))
    }
    metrics.gauge('messages.rate', (this.messages * 1e6) / metrics.stepUs)
    this.messages = 0
  }

  /** An error of a service's code that its thread has already recorded. */
  noteProblem(problem: Problem, thrown: boolean): void {
    const { file, line, handler, message } = problem
    const key = `${file}:${line}:${handler}:${message.slice(0, 40)}`
    const known = this.failures.problems.get(key)
    if (known !== undefined) known.count++
    else if (this.failures.problems.size < 100)
      this.failures.problems.set(key, { ...problem, count: 1, thrown })
  }

  /** The run is over: what its threads last said of themselves. */
  close(): void {
    for (const { instance, lane } of this.deployment.replicas.values())
      instance.line = this.#threads.header(lane)[awaitLine] ?? 0
  }
}
