/** The end of a life, like `kill -9`, and the points of code where it may come. */
import type { Fault } from '../../sdk/orrery.d.ts'
import { Kind } from '../../trace/format.ts'
import { databaseNamed } from '../../trace/target-names.ts'
import { type Databases, databaseOf } from '../database-port.ts'
import { isOf } from '../instances/deployment.ts'
import type { Instance, Replica } from '../instances/instance.ts'
import { gone, tellAskers } from '../instances/shutdown.ts'
import { usOf } from '../instances/timers.ts'
import { abandon } from '../rpc/pending-requests.ts'
import { bounce, type CallRun, unansweredAt } from '../rpc/send-request.ts'
import { Act } from '../scheduler/action-codes.ts'
import type { Event } from '../scheduler/event.ts'
import { type BrokerRun, crashBroker, isBroker } from './broker-outage.ts'
import { crashDatabase } from './database-outage.ts'

/** A run whose instances can die: who has to be told of it. */
export interface CrashRun extends CallRun, BrokerRun {
  readonly databases: Databases | null
  /** Faults that have changed the state of an instance, a database, the broker, or the network. */
  readonly triggeredFaults: Set<Fault>
}

type CrashFault = Extract<Fault, { kind: 'crash' }>

/** A crash waiting for its SDK call. */
interface PointFault {
  readonly fault: CrashFault
  readonly target: string
  readonly side: 'before' | 'after'
  /** `commit`, `publish`, `call:pay`; null: counted by `call`. */
  readonly point: string | null
  /** How many such calls are still to come, or which call of the instance it is. */
  left: number
  readonly because: string
}

/** Time from a crash fault to the restart it asks for, µs; −1 where it asks for none. */
export const restartOf = ({ restartAfterMs }: CrashFault): number =>
  restartAfterMs === undefined ? -1 : usOf(restartAfterMs)

/** Where in its code an instance made an SDK call. */
export interface CallSite {
  readonly replica: Replica
  /** Its number among those of the instance, from 1. */
  readonly call: number
  readonly word: string
  readonly line: number
}

/** Crashes bound to sides of SDK calls. */
export class CrashPoints {
  /** Every call of the run, where somebody wants to know which are alike. */
  sites: CallSite[] | null = null
  readonly #sim: CrashRun
  readonly #waiting: PointFault[] = []
  /** The crash that the present call ends in. */
  #dying: (PointFault & { line: number }) | null = null

  constructor(sim: CrashRun) {
    this.#sim = sim
  }

  /** Has a crash wait for its call. */
  add(fault: CrashFault): void {
    const { target, when } = fault
    if (!('side' in when)) throw new Error('a crash bound to time or to a row is no crash point')
    const { side } = when
    const rest = { fault, target, side }
    if ('call' in when) {
      const because = `${side} its SDK call ${when.call}`
      this.#waiting.push({ point: null, left: when.call, because, ...rest })
      return
    }
    const { point, nth } = when
    const because = nth === 1 ? `${side} ${point}` : `${side} ${point} ${nth}`
    this.#waiting.push({ point, left: nth, because, ...rest })
  }

  /**
   * Counts an SDK call at a line. 0: go on; 1: the instance died before it; 2: {@link die} after
   * it.
   */
  pass(instance: Instance, word: string, detail: string, line: number): 0 | 1 | 2 {
    const { replica } = instance
    replica.calls++
    this.sites?.push({ replica, call: replica.calls, word, line })
    if (this.#waiting.length === 0) return 0
    const fault = this.#reached(replica, word, detail)
    if (fault === null) return 0
    if (fault.side === 'after') {
      this.#dying = { line, ...fault }
      return 2
    }
    strike(this.#sim, instance, fault.fault, fault.because, line)
    return 1
  }

  /** Ends the life that {@link pass} answered 2 for. */
  die(instance: Instance): void {
    const { fault, because, line } = this.#dying!
    strike(this.#sim, instance, fault, because, line)
  }

  /** The crash that this SDK call sets off, taken from the list; null for none. */
  #reached(replica: Replica, word: string, detail: string): PointFault | null {
    for (const [index, fault] of this.#waiting.entries()) {
      if (!isOf(replica, fault.target)) continue
      if (fault.point === null) {
        if (replica.calls !== fault.left) continue
      } else {
        if (fault.point !== word && fault.point !== `${word}:${detail}`) continue
        fault.left--
        if (fault.left > 0) continue
      }
      this.#waiting.splice(index, 1)
      return fault
    }
    return null
  }
}

/** Ends a life, at a line where one is known: its code never runs again, connections break. */
export function crash(
  sim: CrashRun,
  instance: Instance,
  because: string,
  restartAfterUs: number,
  line = 0,
): void {
  if (!instance.alive) return
  instance.alive = false
  const { lane, service, replica } = instance
  const row = sim.record(Kind.crash, lane, 0, 0, line, sim.span, sim.request, 0)
  sim.payload(because)
  sim.metrics.count(`${service.name}.crashes`, 1)
  endLife(sim, instance, row, 'crashed')
  const after = restartAfterUs >= 0 ? restartAfterUs : service.restartAfterUs
  if (instance.isLeaving) gone(sim, replica, row)
  else if (after >= 0) sim.agenda.add(sim.now + after, Act.restart, null, replica, null, row, 0)
  else
    tellAskers(sim, replica, row, { code: 'failed', message: `${replica.name} died: ${because}` })
}

/** The crash that a fault wants, perhaps with the disk. */
export function strike(
  sim: CrashRun,
  instance: Instance,
  fault: CrashFault,
  because: string,
  line = 0,
): void {
  if (!instance.alive) return
  sim.triggeredFaults.add(fault)
  const why = fault.losesDisk ? `${because}, with its disk` : because
  crash(sim, instance, why, restartOf(fault), line)
  if (fault.losesDisk) sim.databases?.wipe(databaseOf(instance)!, sim.recorder.count)
}

/** What the end of a process, told by a row, means to all others. */
export function endLife(sim: CrashRun, instance: Instance, row: number, how: string): void {
  for (const call of instance.attempts) abandon(sim, call, 'its sender died before it got through')
  const why = `${instance.name} ${how}: connection lost`
  for (const call of unansweredAt(instance)) bounce(sim, call, 'lost', why)
  instance.held.length = 0
  // What charts show of it ends here: its calls, and the work its processor was at.
  instance.callCount = 0
  instance.processor.stop(sim.now)
  sim.messaging.connections.end(instance, row)
  if (instance.connected) sim.databases?.disconnect(instance, row)
}

/** Whether a fault's target is the broker or a database, and that target is down. */
export function isDown(sim: CrashRun, target: string): boolean {
  if (isBroker(sim, target)) return sim.messaging.core.isDown
  const database = databaseNamed(target)
  return database !== null && sim.databases?.healthOf(database)?.isDown === true
}

/** What has no platform to restart it comes back if the fault says so. */
function restartLater(sim: CrashRun, fault: CrashFault): void {
  const after = restartOf(fault)
  if (after >= 0) sim.agenda.add(sim.now + after, Act.restart, null, fault, null, 0, 0)
}

/** Event: a crash at its time. */
export function onCrash(sim: CrashRun, event: Event): boolean {
  const fault = event.subject as CrashFault
  if (isBroker(sim, fault.target) || databaseNamed(fault.target) !== null) {
    const wasDown = isDown(sim, fault.target)
    if (isBroker(sim, fault.target)) crashBroker(sim)
    else crashDatabase(sim, fault.target, fault.losesDisk === true)
    if (isDown(sim, fault.target) !== wasDown) sim.triggeredFaults.add(fault)
    restartLater(sim, fault)
    return false
  }
  for (const { instance } of sim.deployment.meantBy(fault.target)) {
    sim.enter(instance, 0, 0)
    strike(sim, instance, fault, `at ${sim.now / 1000} ms`)
  }
  return false
}
