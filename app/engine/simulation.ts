/**
 * One run: discrete events in virtual time. It is told when to go on and never waits; between two
 * events its driver drains all microtasks, so that what an event woke has run before the next.
 */
import type { Limits } from '../protocol/limits.ts'
import type { Problem } from '../protocol/run.ts'
import type { Fault } from '../sdk/orrery.d.ts'
import { actions } from './action-handlers.ts'
import { Messaging } from './broker/simulated-broker.ts'
import type { Databases } from './database-port.ts'
import { CrashPoints } from './faults/crash.ts'
import { CrashRows } from './faults/crash-at-event.ts'
import { type Orders, ordersOf } from './faults/reordering.ts'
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
import type { Event } from './scheduler/event.ts'
import { Agenda } from './scheduler/scheduler.ts'
import { headerFields, type Plan, type SimulationPorts } from './simulation-config.ts'
import type { PlainError, Run } from './simulation-context.ts'
import { Failures } from './user-errors.ts'
import { Warnings } from './warnings.ts'

/** The state of a run, and its loop over the agenda. What its parts use is told in {@link Run}. */
export class Simulation implements Run {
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
  readonly carry: Run['carry']
  readonly crashPoints: CrashPoints
  readonly crashRows: CrashRows
  /** Null in a run nobody will look at. */
  readonly messageLog: MessageLog | null
  readonly failures: Failures
  readonly warnings = new Warnings()
  readonly lateRequests = new LateRequests()
  readonly triggeredFaults = new Set<Fault>()
  /** Who holds back what is to be overtaken; null when nothing is. */
  orders: Orders | null
  budgets: Plan['budgets']
  current: Instance | null = null
  span = 0
  request = 0
  handled: Call | null = null
  woken: Call | null = null
  given: unknown = undefined
  isThrown = false
  /** Spent by the present event. */
  awaits = 0
  turns = 0
  events = 0
  finished = false
  /** Why the run was ended early. */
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

  /** Executes one event. True when code of a service may have run, and so a drain is due. */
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
    let ran = false
    if (owner === null || (owner.alive && !owner.paused)) {
      this.current = owner
      this.span = event.span
      this.request = event.request
      ran = this.#act(event)
      if (this.crashRows.isDue) this.crashRows.strike()
    } else if (owner.alive) {
      const { action, subject, value, span, request } = event
      owner.held.push({ action, subject, value, span, request })
    }
    this.agenda.free(event)
    endAtLimit(this, ++this.events, this.#limits)
    if (this.woken !== null) goOn(this, this.woken)
    return ran
  }

  #act(event: Event): boolean {
    const header = this.#header
    header[headerFields.events] = this.events
    header[headerFields.timeUs] = event.time
    header[headerFields.loop] = 0
    if (this.current !== null) header[headerFields.lane] = this.current.lane
    return actions[event.action]!(this, event)
  }

  enter(instance: Instance, span: number, request: number): void {
    this.current = instance
    this.span = span
    this.request = request
    this.#header[headerFields.lane] = instance.lane
  }

  /** Tells whoever watches which loop an event that takes long is in. */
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
