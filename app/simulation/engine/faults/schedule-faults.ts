/**
 * Schedules and applies faults, which act at a point in time, over an interval, or at an SDK call.
 */
import { selectFaultKinds } from '../../../model/sdk/fault-kinds.ts'
import type { Fault } from '../../../model/sdk/orrery.d.ts'
import { matchesFaultTarget, parseDatabaseTarget } from '../../../model/trace/fault-target-names.ts'
import { EventKind, type TraceLane } from '../../../model/trace/format.ts'
import { drainReplica, launchReplica } from '../instances/launch-and-drain.ts'
import { resumeInstance } from '../instances/pause.ts'
import { msToUs } from '../instances/timers.ts'
import {
  type NamedLinkFault,
  type NamedNetworkPartition,
  SimulatedNetwork,
} from '../network/network.ts'
import { connectionTimeoutUs } from '../network/retransmission.ts'
import { randomStreamIds, SeededRandom } from '../random.ts'
import { probeCall } from '../rpc/probe-call.ts'
import { failCallAsLost, listUnsettledCalls } from '../rpc/send-request.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import type { ScheduledEvent } from '../scheduler/scheduled-event.ts'
import type { SimulationConfig } from '../simulation-config.ts'
import { isBrokerTarget, stopBroker } from './broker-outage.ts'
import { prepareSkewFault } from './clock-skew.ts'
import {
  type CrashFaultContext,
  isBrokerOrDatabaseDown,
  type SdkCallCrashTriggers,
} from './crash.ts'
import type { EventCrashTriggers } from './crash-at-event.ts'
import { applyDatabasePauseOrSlowdown, prepareDatabasePartition } from './database-outage.ts'
import { PauseTriggers } from './pause-after-call.ts'

/** The parts of a simulation that faults affect. */
export interface FaultSchedulingContext extends CrashFaultContext {
  readonly endUs: number
  readonly crashPoints: SdkCallCrashTriggers
  readonly crashRows: EventCrashTriggers
}

/** Returns the faults that apply to a specific message on a link. */
function extractLinkFaults(faults: readonly Fault[]): NamedLinkFault[] {
  const result: NamedLinkFault[] = []
  for (const fault of faults) {
    if (fault.kind === 'delay') result.push({ byUs: msToUs(fault.byMs), ...fault })
    else if ('nth' in fault && 'from' in fault) result.push({ byUs: 0, ...fault })
  }
  return result
}

/** Returns the network partitions, which the network needs to know in advance. */
function extractPartitions(faults: readonly Fault[]): NamedNetworkPartition[] {
  return faults.flatMap((fault) => {
    if (fault.kind !== 'partition') return []
    const { a, b, fromMs, untilMs } = fault
    return [{ a, b, from: msToUs(fromMs), until: msToUs(untilMs) }]
  })
}

/** Registers faults with the scheduler or the crash triggers. */
export function scheduleFaults(sim: FaultSchedulingContext, faults: readonly Fault[]): void {
  for (const fault of faults) {
    if ('target' in fault && isBrokerTarget(sim, fault.target)) validateBrokerFault(fault)
    if ('target' in fault && parseDatabaseTarget(fault.target) !== null)
      validateDatabaseFault(fault)
    const schedule = (ms: number, action: number) =>
      sim.scheduler.add(msToUs(ms), action, null, fault, null, 0, 0)
    switch (fault.kind) {
      case 'crash':
        if ('atMs' in fault.when) schedule(fault.when.atMs, ScheduledActionCode.crash)
        else if ('event' in fault.when) sim.crashRows.add(fault)
        else sim.crashPoints.add(fault)
        break
      case 'restart':
        schedule(fault.atMs, ScheduledActionCode.restart)
        break
      case 'start':
        schedule(fault.atMs, ScheduledActionCode.start)
        break
      case 'stop':
        schedule(fault.atMs, ScheduledActionCode.stop)
        break
      case 'pause':
        if (fault.after === undefined) {
          schedule(fault.fromMs, ScheduledActionCode.pause)
          schedule(fault.untilMs, ScheduledActionCode.unpause)
        } else {
          sim.crashPoints.pauses ??= new PauseTriggers(sim)
          sim.crashPoints.pauses.add(fault)
        }
        break
      case 'slow':
        schedule(fault.fromMs, ScheduledActionCode.slow)
        schedule(fault.untilMs, ScheduledActionCode.unslow)
        break
      case 'skew':
        prepareSkewFault(sim, fault)
        schedule(fault.atMs, ScheduledActionCode.skew)
        break
      case 'partition':
        prepareDatabasePartition(sim, fault)
        schedule(fault.fromMs, ScheduledActionCode.cut)
        schedule(fault.untilMs, ScheduledActionCode.heal)
        break
      case 'drop':
      case 'duplicate':
      case 'delay':
      case 'deliver':
        // The network applies these faults when it sends a message.
        break
      case 'overlap':
        // The host has already placed the database on a server.
        sim.triggeredFaults.add(fault)
        sim.databases?.delayCommits(parseDatabaseTarget(fault.target)!, fault, sim.endUs)
        break
      case 'hold':
        // `StepHolds` applies this fault when its step occurs.
        break
      case 'overtake':
        // The delivery reorderer applies this fault when a message arrives.
        break
      default:
        fault satisfies never
    }
  }
}

/** The kinds of fault that can target the broker. */
const brokerFaultKinds = selectFaultKinds({
  crash: true,
  restart: true,
  overlap: false,
  hold: false,
  start: false,
  stop: true,
  pause: false,
  slow: false,
  partition: false,
  drop: false,
  duplicate: false,
  delay: false,
  deliver: false,
  overtake: false,
  skew: false,
})

/** The kinds of fault that can target a database. */
const databaseFaultKinds = selectFaultKinds({
  crash: true,
  restart: true,
  pause: true,
  slow: true,
  overlap: true,
  hold: false,
  start: false,
  stop: false,
  partition: false,
  drop: false,
  duplicate: false,
  delay: false,
  deliver: false,
  overtake: false,
  skew: false,
})

/** Only an instance can crash at an SDK call or at an event. */
function isUntimedCrash(fault: Fault): boolean {
  return fault.kind === 'crash' && !('atMs' in fault.when)
}

function validateBrokerFault(fault: Fault): void {
  if (brokerFaultKinds.includes(fault.kind) && !isUntimedCrash(fault)) return
  throw new TypeError(
    `This ${fault.kind} fault is not supported for the broker. ` +
      'Use a stop, a restart, or a crash at a fixed time.',
  )
}

function validateDatabaseFault(fault: Fault): void {
  if (databaseFaultKinds.includes(fault.kind) && !isUntimedCrash(fault)) return
  throw new TypeError(
    `This ${fault.kind} fault is not supported for a database. ` +
      'Use a restart, a pause, a slowdown, or a crash at a fixed time.',
  )
}

/** Handles a `start` fault, which adds a replica. */
export function onStartFault(sim: FaultSchedulingContext, event: ScheduledEvent): boolean {
  const fault = event.subject as Extract<Fault, { kind: 'start' }>
  const { service, version, place } = fault
  sim.triggeredFaults.add(fault)
  launchReplica(sim, sim.deployment.service(service), { version, place }, null)
  return false
}

/** Handles a `stop` fault, which shuts down instances or the broker. */
export function onStopFault(sim: FaultSchedulingContext, event: ScheduledEvent): boolean {
  const fault = event.subject as Extract<Fault, { kind: 'stop' }>
  if (isBrokerTarget(sim, fault.target)) {
    if (!sim.messaging.core.isDown) sim.triggeredFaults.add(fault)
    stopBroker(sim)
    return false
  }
  for (const replica of sim.deployment.resolveTarget(fault.target)) {
    sim.triggeredFaults.add(fault)
    drainReplica(sim, replica, msToUs(fault.drainMs ?? 0), null)
  }
  return false
}

type IntervalFault = Extract<Fault, { kind: 'pause' | 'slow' | 'partition' }>

/** Handles the start or end of a pause, a slowdown, or a partition. */
export function handleFaultIntervalStartOrEnd(
  sim: FaultSchedulingContext,
  event: ScheduledEvent,
): boolean {
  const fault = event.subject as IntervalFault
  const isStart =
    event.action === ScheduledActionCode.pause ||
    event.action === ScheduledActionCode.slow ||
    event.action === ScheduledActionCode.cut
  if (fault.kind === 'partition') {
    if (sim.network.separates(fault)) sim.triggeredFaults.add(fault)
    const kind = isStart ? EventKind.partition : EventKind.heal
    const row = sim.record(kind, findLane(sim, fault.a), findLane(sim, fault.b), 0, 0, 0, 0, 0)
    sim.payload(`${fault.a} – ${fault.b}`)
    if (!isStart) return false
    const timeoutUs = sim.now + connectionTimeoutUs
    sim.scheduler.add(timeoutUs, ScheduledActionCode.silence, null, fault, null, row, 0)
    probePartitionedConnections(sim)
    return false
  }
  if (parseDatabaseTarget(fault.target) !== null) {
    if (isStart && (fault.kind === 'slow' || !isBrokerOrDatabaseDown(sim, fault.target))) {
      sim.triggeredFaults.add(fault)
    }
    applyDatabasePauseOrSlowdown(sim, fault, isStart)
    return false
  }
  for (const { instance, slowedBy } of sim.deployment.resolveTarget(fault.target)) {
    if (fault.kind === 'slow') {
      // An instance that started after the fault began was never slowed, so it must not speed up.
      if (!isStart && !slowedBy.has(fault)) continue
      sim.triggeredFaults.add(fault)
      slowedBy.add(fault)
      if (isStart) instance.slowdownFactor *= fault.factor
      else instance.slowdownFactor /= fault.factor
      sim.record(
        isStart ? EventKind.slow : EventKind.unslow,
        instance.lane,
        0,
        0,
        0,
        0,
        0,
        instance.slowdownFactor,
      )
    } else if (isStart) {
      if (instance.alive) sim.triggeredFaults.add(fault)
      instance.pausedBy.add(fault)
      if (instance.pausedBy.size > 1) continue
      instance.paused = true
      sim.record(EventKind.pause, instance.lane, 0, 0, 0, 0, 0, 0)
      // An instance that restarted during the pause is no longer paused.
    } else if (instance.pausedBy.delete(fault) && instance.pausedBy.size === 0) {
      resumeInstance(sim, instance, sim.record(EventKind.unpause, instance.lane, 0, 0, 0, 0, 0, 0))
    }
  }
  return false
}

/** Lets the real clients notice a partition that has just begun, if it lasts long enough. */
function probePartitionedConnections(sim: FaultSchedulingContext): void {
  const isCutOff = (lane1: number, lane2: number): boolean =>
    sim.network.link(lane1, lane2).transmission.findPartitionAt(sim.now) !== null
  for (const { instance, lane } of sim.deployment.replicas.values()) {
    if (!instance.alive) continue
    for (const call of listUnsettledCalls(instance))
      if (call.timeouts !== null && isCutOff(lane, call.fromLane)) probeCall(sim, call, instance)
    for (const end of instance.connections ?? []) if (isCutOff(lane, end.peer.lane)) end.probe()
  }
}

/** Breaks the SDK's connections across a partition that has outlasted the connection timeout. */
export function handleNetworkPartitionTimeout(
  sim: FaultSchedulingContext,
  event: ScheduledEvent,
): boolean {
  const { network, messaging, deployment } = sim
  const from = msToUs((event.subject as IntervalFault).fromMs)
  const isBroken = (lane1: number, lane2: number) =>
    network.link(lane1, lane2).transmission.isBrokenBy(from)
  for (const { instance, lane } of deployment.replicas.values()) {
    if (!instance.alive) continue
    for (const call of listUnsettledCalls(instance)) {
      if (call.timeouts === null && isBroken(lane, call.fromLane))
        failCallAsLost(sim, call, sim.now)
    }
    messaging.connections.breakIfTimedOut(instance, from, event.span)
  }
  return false
}

/** Returns the first lane that matches a name, or 0 (no lane) for `*` or no match. */
function findLane(sim: FaultSchedulingContext, name: string): number {
  const { lanes } = sim.recorder
  if (name === '*') return 0
  return Math.max(
    0,
    lanes.findIndex((lane) => matchesFaultTarget(name, lane)),
  )
}

/** Creates the network between the lanes, with the configured links and faults. */
export function createNetwork(
  { seed, links, faults }: SimulationConfig,
  lanes: readonly TraceLane[],
): SimulatedNetwork {
  const random = new SeededRandom(seed, randomStreamIds.network)
  return new SimulatedNetwork(
    links,
    extractLinkFaults(faults),
    extractPartitions(faults),
    lanes,
    random,
  )
}
