/** What befalls a database by its name: it dies and comes back, stands still, or is slow. */
import type { Fault } from '../../sdk/orrery.d.ts'
import { Kind } from '../../trace/format.ts'
import { databaseNamed } from '../../trace/target-names.ts'
import type { Databases, Health } from '../database-port.ts'
import type { Run } from '../simulation-context.ts'

/** A run whose databases can fail. */
export interface DatabaseRun extends Run {
  readonly databases: Databases | null
}

type Window = Extract<Fault, { kind: 'pause' | 'slow' }>

/** The database that a fault's target means; undefined for an instance. Gives it its lane. */
export function databaseMeant(sim: DatabaseRun, target: string): Health | undefined {
  const name = databaseNamed(target)
  const health = name === null ? undefined : sim.databases?.healthOf(name)
  if (health?.lane === 0) {
    health.lane = sim.recorder.lane({ name: target, service: target, kind: 'database' })
  }
  return health
}

/** Ends it: whoever waits for an answer learns so; what was committed is kept, or lost too. */
export function crashDatabase(sim: DatabaseRun, target: string, losesDisk: boolean): void {
  const health = databaseMeant(sim, target)
  const name = databaseNamed(target)!
  if (health === undefined || health.isDown) return
  const row = sim.record(Kind.crash, health.lane, 0, 0, 0, 0, 0, 0)
  sim.payload(`at ${sim.now / 1000} ms${losesDisk ? ', with its disk' : ''}`)
  health.isDown = true
  health.pausedBy.clear()
  goOn(sim, health, row)
  if (losesDisk) sim.databases!.wipe(name, row)
  else sim.databases!.breakOff(name, row)
}

/** It takes statements again. */
export function restartDatabase(sim: DatabaseRun, target: string): void {
  const health = databaseMeant(sim, target)
  if (!health?.isDown) return
  sim.record(Kind.restart, health.lane, 0, 0, 0, 0, 0, 0)
  health.isDown = false
}

/** A pause or a slowness begins or ends. */
export function changePace(sim: DatabaseRun, fault: Window, begins: boolean): void {
  const health = databaseMeant(sim, fault.target)
  if (health === undefined) return
  const { lane, pausedBy } = health
  if (fault.kind === 'slow') {
    if (begins) health.slowness *= fault.factor
    else health.slowness /= fault.factor
    sim.record(begins ? Kind.slow : Kind.unslow, lane, 0, 0, 0, 0, 0, health.slowness)
    return
  }
  if (begins) {
    if (health.isDown) return
    pausedBy.add(fault)
    if (pausedBy.size === 1) sim.record(Kind.pause, lane, 0, 0, 0, 0, 0, 0)
  } else if (pausedBy.delete(fault) && pausedBy.size === 0) {
    const row = sim.record(Kind.unpause, lane, 0, 0, 0, 0, 0, 0)
    goOn(sim, health, row)
  }
}

/** What was put off happens now, in the order it was due. */
function goOn(sim: DatabaseRun, { held }: Health, row: number): void {
  for (const { action, subject, value, span, request } of held.splice(0)) {
    sim.agenda.add(sim.now, action, null, subject, value, span || row, request)
  }
}
