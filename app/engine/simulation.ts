/**
 * A discrete-event simulation in virtual time. The driver calls `step`, which never blocks, and
 * drains all microtasks between steps, so code that one event wakes runs before the next event.
 */
import type { Limits } from '../protocol/limits.ts'
import type { Problem } from '../protocol/run.ts'
import type { Fault } from '../sdk/orrery.d.ts'
import { actionHandlers } from './action-handlers.ts'
import { Messaging } from './broker/simulated-broker.ts'
import type { Databases } from './database-port.ts'
import { CrashPoints } from './faults/crash.ts'
import { CrashRows } from './faults/crash-at-event.ts'
import { type DeliveryReorderer, ordersOf } from './faults/reordering.ts'
import { networkOf, scheduleFaults } from './faults/schedule-faults.ts'
import { Deployment } from './instances/deployment.ts'
import type { Call, Instance } from './instances/instance.ts'
import { declare, startLife } from './instances/lifecycle.ts'
import { endAtLimit, sampleLevels } from './limits.ts'
import { LoadSource, lanesOfLoads } from './load/load-generator.ts'
import { LateRequests } from './load/untraced-requests.ts'
import { Metrics, stepFor } from './metrics/metrics.ts'
import { carrier, MessageLog } from './network/message-log.ts'
import type { Network } from './network/network.ts'
import type { RunRecorder } from './recording/recorder.ts'
import { CallPool } from './rpc/call-pool.ts'
import { goOn } from './rpc/coroutines.ts'
import { outcomesOf } from './rpc/send-response.ts'
import type { ScheduledEvent } from './scheduler/event.ts'
import { Agenda } from './scheduler/scheduler.ts'
import { headerFields, type Plan, type SimulationPorts } from './simulation-config.ts'
import type { PlainError, SimulationContext } from './simulation-context.ts'
import { Failures } from './user-errors.ts'
import { Warnings } from './warnings.ts'

/**
 * Holds the state of a run and executes its events. See {@link SimulationContext} for shared
 * members.
 */
export class Simulation implements SimulationContext {
  readonly seed: number
  readonly endUs: number
  readonly agenda: Agenda
  readonly recorder: RunRecorder
  readonly metrics: Metrics
  readonly network: Network
  readonly messaging: Messaging
  readonly databases: Databases | null
  readonly deployment = new Deployment()
  readonly nativeThen: typeof Promise.prototype.then
  readonly calls: CallPool
  readonly carry: SimulationContext['carry']
  readonly crashPoints: CrashPoints
  readonly crashRows: CrashRows
  /** Null if the run is not displayed. */
  readonly messageLog: MessageLog | null
  readonly failures: Failures
  readonly warnings = new Warnings()
  readonly lateRequests = new LateRequests()
  readonly triggeredFaults = new Set<Fault>()
  /** Null unless deliveries are reordered or logged. */
  orders: DeliveryReorderer | null
  budgets: Plan['budgets']
  current: Instance | null = null
  span = 0
  request = 0
  handled: Call | null = null
  woken: Call | null = null
  given: unknown = undefined
  isThrown = false
  /** The awaits and loop iterations that the current event has used. */
  awaits = 0
  turns = 0
  events = 0
  finished = false
  /** The reason that the run ended early, or null. */
  problem: Problem | null = null
  readonly #header: Float64Array
  readonly #limits: Limits

  constructor(plan: Plan, ports: SimulationPorts) {
    this.seed = plan.seed
    this.endUs = plan.endMs * 1000
    this.agenda = ports.agenda ?? new Agenda()
    this.recorder = ports.recorder
    this.nativeThen = ports.nativeThen
    this.budgets = plan.budgets
    this.#limits = plan.limits
    this.#header = ports.header
    this.crashPoints = new CrashPoints(this)
    this.crashRows = new CrashRows(this)
    this.failures = new Failures(this, ports.locate)
    this.orders = ordersOf(this, plan.faults)
    this.calls = new CallPool(outcomesOf(this))
    this.metrics = new Metrics(plan.isCharted ? stepFor(plan.endMs) : Number.POSITIVE_INFINITY)
    this.metrics.sample = () => sampleLevels(this)
    this.network = networkOf(plan, this.recorder.lanes)
    this.messageLog = plan.isCharted ? new MessageLog(this) : null
    this.carry = carrier(this, this.messageLog)
    const lanes = lanesOfLoads(this.recorder, plan.loads)
    this.databases = ports.databases === null ? null : ports.databases(this)
    for (const service of plan.services) declare(this, service)
    this.messaging = new Messaging(this, plan.topics)
    for (const replica of this.deployment.replicas.values()) startLife(this, replica, 0)
    scheduleFaults(this, plan.faults)
    for (const [index, load] of plan.loads.entries()) {
      new LoadSource(this, load, lanes[index]!, index, this.endUs).begin()
    }
  }

  get now(): number {
    return this.agenda.now
  }

  /**
   * Executes one event. Returns true if service code may have run, so microtasks must be drained.
   */
  step(): boolean {
    if (this.crashRows.isDue) this.crashRows.strike()
    const event = this.orders === null ? this.agenda.take() : this.orders.take()
    if (event === null || event.time > this.endUs) {
      this.finished = true
      this.#header[headerFields.lane] = 0
      return false
    }
    if (event.time >= this.metrics.nextStep) this.metrics.advance(event.time)
    this.agenda.now = event.time
    this.awaits = 0
    this.turns = 0
    const owner = event.owner as Instance | null
    let mayHaveRunCode = false
    if (owner === null || (owner.alive && !owner.paused)) {
      this.current = owner
      this.span = event.span
      this.request = event.request
      mayHaveRunCode = this.#execute(event)
      if (this.crashRows.isDue) this.crashRows.strike()
    } else if (owner.alive) {
      const { action, subject, value, span, request } = event
      owner.held.push({ action, subject, value, span, request })
    }
    this.agenda.free(event)
    endAtLimit(this, ++this.events, this.#limits)
    if (this.woken !== null) goOn(this, this.woken)
    return mayHaveRunCode
  }

  #execute(event: ScheduledEvent): boolean {
    const header = this.#header
    header[headerFields.events] = this.events
    header[headerFields.timeUs] = event.time
    header[headerFields.loop] = 0
    if (this.current !== null) header[headerFields.lane] = this.current.lane
    return actionHandlers[event.action]!(this, event)
  }

  enter(instance: Instance, span: number, request: number): void {
    this.current = instance
    this.span = span
    this.request = request
    this.#header[headerFields.lane] = instance.lane
  }

  /** Publishes the source line of a long-running loop in the progress header. */
  loops(line: number): void {
    this.#header[headerFields.loop] = line
  }

  end(problem: Problem): void {
    this.problem ??= problem
    this.finished = true
  }

  record(
    kind: number,
    lane: number,
    peer: number,
    name: number,
    line: number,
    parent: number,
    request: number,
    value: number,
  ): number {
    if (line !== 0) this.#header[headerFields.line] = line
    const row = this.recorder.row(this.now, kind, lane, peer, name, line, parent, request, value)
    this.#header[headerFields.rows] = row
    if (row === this.crashRows.next) this.crashRows.doom()
    return row
  }

  begins(name: number, line: number): void {
    this.#header[headerFields.name] = name
    this.#header[headerFields.line] = line
  }

  payload(value: unknown): number {
    const bytes = this.recorder.payload(value)
    this.#header[headerFields.payloads] = this.recorder.payloads.end
    return bytes
  }

  uncaught(error: unknown, instance: Instance | null, exitsNode?: boolean): Problem {
    return this.failures.uncaught(error, instance, exitsNode)
  }

  thrown(error: unknown, instance: Instance, handler: string): PlainError {
    return this.failures.thrown(error, instance, handler)
  }
}
