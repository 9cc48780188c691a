/** Tracks what an outside program does, which decides the pace and the end of its run. */
import { type ProgramResult, programLimits } from '../../../model/protocol/program-types.ts'
import type { ServiceInstance } from '../../engine/instances/instance.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { ProgramStepNames } from './program-step-names.ts'

/** A server that is up answers within this time. */
const promptAnswerUs = 20_000

interface Wait {
  readonly instance: ServiceInstance
  readonly sinceUs: number
  /** Many commands of AMQP have no answer. */
  readonly isAnswerCertain: boolean
}

export class ProgramActivity {
  /** Whether any process has received a request or a message. */
  hasReceivedWork = false
  readonly stepNames = new ProgramStepNames()
  /** Whether a consumer group of the program has partitions that still wait for their reader. */
  isRebalancing = (): boolean => false
  readonly #sim: Simulation
  readonly #instances: ServiceInstance[] = []
  readonly #waits = new Map<object, Wait>()
  /** The servers to which each instance has lost a connection and not opened another. */
  readonly #lostServers = new Map<ServiceInstance, Set<string>>()
  /** The requests of the lab's services that have timed out and not succeeded since. */
  readonly #stalledRequests = new Set<string>()
  #abandonedRequests = 0
  #refusedFeature: string | undefined
  #hasConnectedToDatabase = false
  #answerCount = 0
  #hasAcceptedWork = false
  #lastRejection: string | undefined
  #workCount = 0
  #progressUs = 0

  constructor(sim: Simulation) {
    this.#sim = sim
    sim.crashPoints.sites ??= []
  }

  noteStart(instance: ServiceInstance): void {
    this.#instances.push(instance)
    this.#lostServers.set(instance, new Set())
    this.noteProgress()
  }

  /** Postpones the end of the run. */
  noteProgress(): void {
    this.#progressUs = this.#sim.now
  }

  /** Polling that finds nothing is not work. */
  noteWork(): void {
    this.#workCount++
    this.noteProgress()
  }

  /** The program has responded to a request, or has settled a message. */
  noteAnswer(rejection?: string): void {
    this.#answerCount++
    if (rejection === undefined) this.#hasAcceptedWork = true
    this.#lastRejection = rejection
    this.noteWork()
  }

  noteDatabaseConnection(): void {
    this.#hasConnectedToDatabase = true
  }

  get #ignoresDatabase(): boolean {
    return !this.#hasConnectedToDatabase && Boolean(this.#instances[0]?.service.database)
  }

  /** Whether the run must stop, because its traffic may be going into a real database. */
  get worksWithoutDatabase(): boolean {
    return this.#ignoresDatabase && this.#answerCount >= programLimits.answersWithoutDatabase
  }

  /** Whether the program has reported a success that cannot be in its database yet. */
  get hasAcceptedWithoutDatabase(): boolean {
    return this.#ignoresDatabase && this.#hasAcceptedWork
  }

  noteReceivedWork(): void {
    this.hasReceivedWork = true
    this.noteProgress()
  }

  /** `signature` is equal for the copies of a request. */
  noteTimeout(signature: string, isFromService: boolean): void {
    this.#abandonedRequests++
    if (isFromService) this.#stalledRequests.add(signature)
  }

  noteTimelyResponse(signature: string): void {
    this.#stalledRequests.delete(signature)
  }

  /** Orrery has refused something that a real server supports. */
  noteRefusal(message: string): void {
    this.#refusedFeature ??= message
  }

  noteLostConnection(instance: ServiceInstance, server: string): void {
    this.#lostServers.get(instance)!.add(server)
    this.noteProgress()
  }

  noteNewConnection(instance: ServiceInstance, server: string): void {
    if (this.#lostServers.get(instance)!.delete(server)) this.noteProgress()
  }

  beginWait(key: object, instance: ServiceInstance, isAnswerCertain: boolean): void {
    this.#waits.set(key, { instance, sinceUs: this.#sim.now, isAnswerCertain })
  }

  endWait(key: object): void {
    this.#waits.delete(key)
  }

  #listRunning(): ServiceInstance[] {
    return this.#instances.filter(({ alive }) => alive)
  }

  /** Whether a process has ended or is paused, so that its consumer group has to wait for it. */
  get hasAbsentProcess(): boolean {
    return this.#instances.some(({ alive, paused }) => !alive || paused)
  }

  #hasLostConnection(instance: ServiceInstance): boolean {
    return this.#lostServers.get(instance)!.size > 0
  }

  /** The time from which the program counts as finished, unless it does more. */
  get quietAtUs(): number {
    if (this.#listRunning().some(({ paused }) => paused)) return Number.POSITIVE_INFINITY
    if (this.isRebalancing()) return Number.POSITIVE_INFINITY
    const isReconnecting = this.#listRunning().some((it) => this.#hasLostConnection(it))
    const { quietMs, reconnectMs } = programLimits
    return this.#progressUs + 1000 * (isReconnecting ? reconnectMs : quietMs)
  }

  /**
   * While a process starts, the scenario waits for it, and only the events that it needs for an
   * answer may run. Returns the time of the last such event, or null if time must pass normally.
   * That includes a process which waits for the end of an outage.
   */
  findHoldLimitUs(nextEventUs: number): number | null {
    const starting = this.#listRunning().filter(({ ready }) => !ready)
    if (starting.length === 0) return null
    if (starting.some((it) => it.paused || this.#hasLostConnection(it))) return null
    let limitUs = 0
    for (const { instance, sinceUs, isAnswerCertain } of this.#waits.values()) {
      if (!instance.alive) continue
      if (isAnswerCertain && nextEventUs > sinceUs + promptAnswerUs) return null
      limitUs = Math.max(limitUs, sinceUs + promptAnswerUs)
    }
    return limitUs
  }

  getResult(): Omit<ProgramResult, 'omittedChecks'> {
    const refusedFeature = this.#refusedFeature
    const replicas = new Set(this.#instances.map(({ replica }) => replica))
    const crashPointCounts: Record<string, number> = {}
    for (const { replica, sdkFunction, detail } of this.#sim.crashPoints.sites ?? [])
      for (const point of replicas.has(replica) ? [sdkFunction, `${sdkFunction}:${detail}`] : [])
        crashPointCounts[point] = (crashPointCounts[point] ?? 0) + 1
    return {
      workCount: this.#workCount,
      abandonedRequests: this.#abandonedRequests,
      hasStalledCaller: this.#stalledRequests.size > 0,
      crashPointCounts,
      ...(refusedFeature !== undefined && { refusedFeature }),
      ...(!this.#hasAcceptedWork && this.#lastRejection && { rejection: this.#lastRejection }),
      ...(this.#ignoresDatabase && { ignoresDatabase: true }),
    }
  }
}
