/** Crashes instances, like `kill -9`, at a given time or at an SDK call. */

import type { Fault } from '../../../model/sdk/orrery.d.ts'
import { parseDatabaseTarget } from '../../../model/trace/fault-target-names.ts'
import { EventKind } from '../../../model/trace/format.ts'
import { formatCrashReason } from '../../../model/trace/text/crash-reason.ts'
import { formatEngineMessage } from '../../../model/trace/text/engine-messages.ts'
import { getInstanceDatabaseName, type SimulationDatabaseApi } from '../database-interface.ts'
import { replicaMatchesTarget } from '../instances/deployment.ts'
import type { Replica, ServiceInstance } from '../instances/instance.ts'
import { markReplicaStopped, notifyReplicaRequesters } from '../instances/shutdown.ts'
import { msToUs } from '../instances/timers.ts'
import { warnAboutLimit } from '../limit-warnings.ts'
import { flushAcceptedWrites } from '../rpc/accepted-writes.ts'
import { closeConnectionsOfClient } from '../rpc/client-disconnect.ts'
import { probeCall } from '../rpc/probe-call.ts'
import { abandonPendingRequest } from '../rpc/request-retransmission.ts'
import { listUnsettledCalls, notifyCallFailure, type RpcContext } from '../rpc/send-request.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import type { ScheduledEvent } from '../scheduler/scheduled-event.ts'
import { type BrokerOutageContext, crashBroker, isBrokerTarget } from './broker-outage.ts'
import { crashDatabase } from './database-outage.ts'
import type { EffectWatcher } from './effect-watcher.ts'
import type { PauseTriggers } from './pause-after-call.ts'

/** The parts of a simulation that an instance crash affects. */
export interface CrashFaultContext extends RpcContext, BrokerOutageContext {
  readonly databases: SimulationDatabaseApi | null
  /** Faults that have changed the state of an instance, a database, the broker, or the network. */
  readonly triggeredFaults: Set<Fault>
}

type CrashFault = Extract<Fault, { kind: 'crash' }>

const realTimeWarning =
  'On a real-time host, a silent crash still closes the connections to the database. Use the simulation to keep them open.'

/** A crash that is waiting for its SDK call. */
interface PointFault {
  readonly fault: CrashFault
  readonly target: string
  readonly side: 'before' | 'after'
  /**
   * The SDK call to match, such as `commit`, `publish`, or `call:pay`. Null matches by call number.
   */
  readonly point: string | null
  /** The number of matching calls that remain or, if `point` is null, the call number. */
  left: number
  readonly reason: string
}

/** Returns the delay from a crash to its restart in µs, or −1 if the fault specifies no restart. */
const getRestartDelayUs = ({ restartAfterMs }: CrashFault): number =>
  restartAfterMs === undefined ? -1 : msToUs(restartAfterMs)

/** The source location of an SDK call. */
export interface CrashPointSite {
  readonly replica: Replica
  /** The call's position among the instance's SDK calls, starting at 1. */
  readonly call: number
  readonly sdkFunction: string
  /** What distinguishes the call, such as its method. */
  readonly detail: string
  readonly line: number
}

/** Triggers crashes immediately before or after SDK calls. */
export class SdkCallCrashTriggers {
  /** Records every SDK call when set, so that a search can group equivalent crash points. */
  sites: CrashPointSite[] | null = null
  watcher: EffectWatcher | null = null
  pauses: PauseTriggers | null = null
  readonly #sim: CrashFaultContext
  readonly #waiting: PointFault[] = []
  /** The crash to apply after the current call. */
  #pendingCrash: { fault: CrashFault; reason: string; line: number } | null = null

  constructor(sim: CrashFaultContext) {
    this.#sim = sim
  }

  add(fault: CrashFault): void {
    const { target, when } = fault
    if (!('side' in when)) throw new Error('A crash point must be bound to an SDK call.')
    const { side } = when
    const rest = { fault, target, side }
    if ('call' in when) {
      const reason = formatEngineMessage('crashAtSdkCall', { side, count: when.call })
      this.#waiting.push({ point: null, left: when.call, reason, ...rest })
      return
    }
    const { point, nth } = when
    const because = nth === 1 ? `${side} ${point}` : `${side} ${point} ${nth}`
    this.#waiting.push({ point, left: nth, reason: because, ...rest })
  }

  /**
   * Counts an SDK call. Returns 0 to continue, 1 if the call must not be sent, or 2 if
   * the caller must invoke {@link crashAfterCall} after the call.
   */
  countCall(
    instance: ServiceInstance,
    sdkFunction: string,
    detail: string,
    line: number,
    isUncommitted = false,
  ): 0 | 1 | 2 {
    const { replica } = instance
    replica.calls++
    this.sites?.push({ replica, call: replica.calls, sdkFunction, detail, line })
    this.pauses?.countCall(instance, sdkFunction, detail)
    if (this.watcher !== null && !isUncommitted) {
      const fault = this.watcher.observe(instance, sdkFunction, detail, line)
      if (fault === 'held') return 1
      if (fault !== null) {
        this.#pendingCrash = { fault, reason: `after ${sdkFunction}`, line }
        return 2
      }
    }
    if (this.#waiting.length === 0) return 0
    const fault = this.#takeTriggered(replica, sdkFunction, detail)
    if (fault === null) return 0
    if (fault.side === 'after') {
      this.#pendingCrash = { line, ...fault }
      return 2
    }
    applyCrashFault(this.#sim, instance, fault.fault, fault.reason, line)
    return 1
  }

  /** Whether the instance crashes before its next call of this function. */
  isDueBefore({ replica }: ServiceInstance, sdkFunction: string, detail: string): boolean {
    return this.#waiting.some(
      ({ target, side, point, left }) =>
        side === 'before' &&
        (point === sdkFunction || point === `${sdkFunction}:${detail}`) &&
        left === 1 &&
        replicaMatchesTarget(replica, target),
    )
  }

  /** Applies the crash for which {@link countCall} returned 2. */
  crashAfterCall(instance: ServiceInstance): void {
    const { fault, reason, line } = this.#pendingCrash!
    applyCrashFault(this.#sim, instance, fault, reason, line)
  }

  /** Removes and returns the crash that this SDK call triggers, or returns null. */
  #takeTriggered(replica: Replica, sdkFunction: string, detail: string): PointFault | null {
    for (const [index, fault] of this.#waiting.entries()) {
      if (!replicaMatchesTarget(replica, fault.target)) continue
      if (fault.point === null) {
        if (replica.calls !== fault.left) continue
      } else {
        if (fault.point !== sdkFunction && fault.point !== `${sdkFunction}:${detail}`) continue
        fault.left--
        if (fault.left > 0) continue
      }
      this.#waiting.splice(index, 1)
      return fault
    }
    return null
  }
}

/**
 * Crashes an instance, which runs no more code and loses its connections. `line` is the source
 * line, or 0 if it is unknown.
 */
export function crashInstance(
  sim: CrashFaultContext,
  instance: ServiceInstance,
  because: string,
  restartAfterUs: number,
  line = 0,
): void {
  flushAcceptedWrites(instance)
  if (!instance.alive) return
  instance.alive = false
  instance.crashedUs = sim.now
  const { lane, service, replica } = instance
  const row = sim.record(EventKind.crash, lane, 0, 0, line, sim.span, sim.request, 0)
  sim.payload(because)
  sim.metrics.count(`${service.name}.crashes`, 1)
  cleanUpExitedInstance(sim, instance, row, 'crashed')
  const delayUs = restartAfterUs >= 0 ? restartAfterUs : service.restartAfterUs
  if (instance.isLeaving) markReplicaStopped(sim, replica, row)
  else if (delayUs >= 0)
    sim.scheduler.add(sim.now + delayUs, ScheduledActionCode.restart, null, replica, null, row, 0)
  else
    notifyReplicaRequesters(sim, replica, row, {
      code: 'failed',
      message: formatEngineMessage('instanceCrashed', { instance: replica.name, text: because }),
    })
}

/** Applies a crash fault and wipes the instance's disk if the fault specifies it. */
export function applyCrashFault(
  sim: CrashFaultContext,
  instance: ServiceInstance,
  fault: CrashFault,
  because: string,
  line = 0,
): void {
  if (!instance.alive) return
  sim.triggeredFaults.add(fault)
  const message = formatCrashReason(because, fault)
  if (fault.silent) {
    instance.hasCrashedSilently = true
    sim.messaging.sockets?.abandon(instance)
    if (instance.service.database !== null && sim.databases?.abandon === undefined)
      warnAboutLimit({ sim, instance, line }, realTimeWarning)
  }
  crashInstance(sim, instance, message, getRestartDelayUs(fault), line)
  if (fault.losesDisk) sim.databases?.wipe(getInstanceDatabaseName(instance)!, sim.recorder.count)
}

/** Fails the calls and closes the connections of an instance that exited at `row`. */
export function cleanUpExitedInstance(
  sim: CrashFaultContext,
  instance: ServiceInstance,
  row: number,
  exitReason: string,
): void {
  for (const call of instance.attempts)
    abandonPendingRequest(sim, call, formatEngineMessage('senderExited'))
  const message = `${instance.name} ${exitReason}: connection lost`
  const reset = { code: 'lost', message } as const
  if (instance.hasCrashedSilently) {
    for (const call of listUnsettledCalls(instance)) probeCall(sim, call, instance)
  } else {
    // The operating system resets a connection only if the process left data unread.
    for (const call of listUnsettledCalls(instance))
      notifyCallFailure(sim, call, call.at === null ? reset : { ...reset, isClosedByCallee: true })
    closeConnectionsOfClient(sim, instance)
  }
  for (const end of instance.connections ?? []) end.close()
  instance.deferredEvents.length = 0
  // Reset the call count and CPU usage that charts show.
  instance.callCount = 0
  instance.processor.stop(sim.now)
  sim.metrics.log?.endGauges(instance.lane)
  sim.messaging.connections.notifyExit(instance, row)
  sim.messaging.sockets?.closeAfterExit(instance)
  if (!instance.connected) return
  if (instance.hasCrashedSilently) sim.databases?.abandon?.(instance, row)
  else sim.databases?.disconnect(instance, row)
}

/** Whether a fault's target is the broker or a database, and that target is down. */
export function isBrokerOrDatabaseDown(sim: CrashFaultContext, target: string): boolean {
  if (isBrokerTarget(sim, target)) return sim.messaging.core.isDown
  const database = parseDatabaseTarget(target)
  return database !== null && sim.databases?.getHealth(database)?.isDown === true
}

/** Schedules the restart of the broker or a database, neither of which restarts automatically. */
function restartLater(sim: CrashFaultContext, fault: CrashFault): void {
  const delayUs = getRestartDelayUs(fault)
  if (delayUs >= 0)
    sim.scheduler.add(sim.now + delayUs, ScheduledActionCode.restart, null, fault, null, 0, 0)
}

/** Handles a timed crash. */
export function handleScheduledCrash(sim: CrashFaultContext, event: ScheduledEvent): boolean {
  const fault = event.subject as CrashFault
  if (sim.responseCrashes?.claim(fault) === false) return false
  if (isBrokerTarget(sim, fault.target) || parseDatabaseTarget(fault.target) !== null) {
    const wasDown = isBrokerOrDatabaseDown(sim, fault.target)
    if (isBrokerTarget(sim, fault.target)) crashBroker(sim, fault.silent === true)
    else crashDatabase(sim, fault)
    if (isBrokerOrDatabaseDown(sim, fault.target) !== wasDown) sim.triggeredFaults.add(fault)
    restartLater(sim, fault)
    return false
  }
  for (const { instance } of sim.deployment.resolveTarget(fault.target)) {
    sim.enter(instance, 0, 0)
    applyCrashFault(sim, instance, fault, `at ${sim.now / 1000} ms`)
  }
  return false
}
