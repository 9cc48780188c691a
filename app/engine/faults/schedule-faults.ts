/** Faults as data, put into effect: at an instant, for a while, or at a side of an SDK call. */
import type { Fault } from '../../sdk/orrery.d.ts'
import { Kind, type Lane } from '../../trace/format.ts'
import { databaseNamed, isNamed } from '../../trace/target-names.ts'
import type { Instance } from '../instances/instance.ts'
import { launch, retire } from '../instances/platform.ts'
import { usOf } from '../instances/timers.ts'
import { type NamedCut, type NamedLinkFault, Network } from '../network/network.ts'
import { givenUpAfterUs } from '../network/retransmission.ts'
import { Random, streams } from '../random.ts'
import { lose, unansweredAt } from '../rpc/send-request.ts'
import { Act } from '../scheduler/action-codes.ts'
import type { Event } from '../scheduler/event.ts'
import type { Plan } from '../simulation-config.ts'
import { isBroker } from './broker-outage.ts'
import { type CrashPoints, type CrashRun, isDown } from './crash.ts'
import type { CrashRows } from './crash-at-event.ts'
import { changePace } from './database-outage.ts'

/** A run that faults happen to. */
export interface FaultRun extends CrashRun {
  readonly crashPoints: CrashPoints
  readonly crashRows: CrashRows
}

/** The link faults among `faults`, for the network. */
export function linkFaults(faults: readonly Fault[]): NamedLinkFault[] {
  const found: NamedLinkFault[] = []
  for (const fault of faults) {
    if (fault.kind === 'delay') found.push({ byUs: usOf(fault.byMs), ...fault })
    else if ('nth' in fault && 'from' in fault) found.push({ byUs: 0, ...fault })
  }
  return found
}

/** The partitions among `faults`, for the network: it knows ahead what will be cut. */
export function partitionsIn(faults: readonly Fault[]): NamedCut[] {
  return faults.flatMap((fault) => {
    if (fault.kind !== 'partition') return []
    const { a, b, fromMs, untilMs } = fault
    return [{ a, b, from: usOf(fromMs), until: usOf(untilMs) }]
  })
}

/** Puts the other faults into the agenda, or among the crash points. */
export function scheduleFaults(sim: FaultRun, faults: readonly Fault[]): void {
  for (const fault of faults) {
    if ('target' in fault && isBroker(sim, fault.target)) mayBefallBroker(fault)
    if ('target' in fault && databaseNamed(fault.target) !== null) mayBefallDatabase(fault)
    const at = (ms: number, action: number) =>
      sim.agenda.add(usOf(ms), action, null, fault, null, 0, 0)
    switch (fault.kind) {
      case 'crash':
        if ('atMs' in fault.when) at(fault.when.atMs, Act.crash)
        else if ('event' in fault.when) sim.crashRows.add(fault)
        else sim.crashPoints.add(fault)
        break
      case 'restart':
        at(fault.atMs, Act.restart)
        break
      case 'start':
        at(fault.atMs, Act.start)
        break
      case 'stop':
        at(fault.atMs, Act.stop)
        break
      case 'pause':
        at(fault.fromMs, Act.pause)
        at(fault.untilMs, Act.unpause)
        break
      case 'slow':
        at(fault.fromMs, Act.slow)
        at(fault.untilMs, Act.unslow)
        break
      case 'partition':
        at(fault.fromMs, Act.cut)
        at(fault.untilMs, Act.heal)
        break
    }
  }
}

function mayBefallBroker(fault: Fault): void {
  if (fault.kind === 'restart' || (fault.kind === 'crash' && 'atMs' in fault.when)) return
  throw new TypeError(`The broker can be crashed at a time, and restarted, but no ${fault.kind} so`)
}

function mayBefallDatabase(fault: Fault): void {
  if (['restart', 'pause', 'slow'].includes(fault.kind)) return
  if (fault.kind === 'crash' && 'atMs' in fault.when) return
  const may = 'can be crashed at a time, restarted, paused and slowed'
  throw new TypeError(`A database ${may}, but no ${fault.kind} so`)
}

/** Event: the platform is to add a replica. */
export function onStart(sim: FaultRun, event: Event): boolean {
  const fault = event.subject as Extract<Fault, { kind: 'start' }>
  const { service, version, place } = fault
  sim.triggeredFaults.add(fault)
  launch(sim, sim.deployment.service(service), { version, place }, null)
  return false
}

/** Event: the platform is to stop instances. */
export function onStop(sim: FaultRun, event: Event): boolean {
  const fault = event.subject as Extract<Fault, { kind: 'stop' }>
  for (const replica of sim.deployment.meantBy(fault.target)) {
    sim.triggeredFaults.add(fault)
    retire(sim, replica, usOf(fault.drainMs ?? 0), null)
  }
  return false
}

type Window = Extract<Fault, { kind: 'pause' | 'slow' | 'partition' }>

/** Events: a pause, a slowness or a partition begins or ends. */
export function onWindow(sim: FaultRun, event: Event): boolean {
  const fault = event.subject as Window
  const begins = event.action === Act.pause || event.action === Act.slow || event.action === Act.cut
  if (fault.kind === 'partition') {
    if (sim.network.separates(fault)) sim.triggeredFaults.add(fault)
    const kind = begins ? Kind.partition : Kind.heal
    const row = sim.record(kind, laneNamed(sim, fault.a), laneNamed(sim, fault.b), 0, 0, 0, 0, 0)
    sim.payload(`${fault.a} – ${fault.b}`)
    if (begins) sim.agenda.add(sim.now + givenUpAfterUs, Act.silence, null, fault, null, row, 0)
    return false
  }
  if (databaseNamed(fault.target) !== null) {
    if (begins && (fault.kind === 'slow' || !isDown(sim, fault.target))) {
      sim.triggeredFaults.add(fault)
    }
    changePace(sim, fault, begins)
    return false
  }
  for (const { instance, slowedBy } of sim.deployment.meantBy(fault.target)) {
    if (fault.kind === 'slow') {
      // An instance that started after the fault began was never slowed, so it must not speed up.
      if (!begins && !slowedBy.has(fault)) continue
      sim.triggeredFaults.add(fault)
      slowedBy.add(fault)
      if (begins) instance.slowness *= fault.factor
      else instance.slowness /= fault.factor
      sim.record(begins ? Kind.slow : Kind.unslow, instance.lane, 0, 0, 0, 0, 0, instance.slowness)
    } else if (begins) {
      if (instance.alive) sim.triggeredFaults.add(fault)
      instance.pausedBy.add(fault)
      if (instance.paused) continue
      instance.paused = true
      sim.record(Kind.pause, instance.lane, 0, 0, 0, 0, 0, 0)
      // Who was restarted in the meantime is not paused.
    } else if (instance.pausedBy.delete(fault) && instance.pausedBy.size === 0) {
      unpause(sim, instance)
    }
  }
  return false
}

/** Event: a cut has lasted so long that both sides give up what connections they have across it. */
export function onSilence(sim: FaultRun, event: Event): boolean {
  const { network, messaging, deployment } = sim
  const from = usOf((event.subject as Window).fromMs)
  const isBroken = (one: number, other: number) =>
    network.link(one, other).transmission.isBrokenBy(from)
  for (const { instance, lane } of deployment.replicas.values()) {
    if (!instance.alive) continue
    for (const call of unansweredAt(instance)) {
      if (isBroken(lane, call.fromLane)) lose(sim, call, sim.now)
    }
    messaging.connections.silence(instance, from, event.span)
  }
  return false
}

/** What was put off happens now, in the order it was due. */
function unpause(sim: FaultRun, instance: Instance): void {
  instance.paused = false
  const row = sim.record(Kind.unpause, instance.lane, 0, 0, 0, 0, 0, 0)
  for (const { action, subject, value, span, request } of instance.held.splice(0)) {
    const owner = action === Act.receive ? null : instance
    sim.agenda.add(sim.now, action, owner, subject, value, span || row, request)
  }
}

/** The first lane of a name or service; 0, nobody, for `*`. */
function laneNamed(sim: FaultRun, name: string): number {
  const { lanes } = sim.recorder
  if (name === '*') return 0
  return Math.max(
    0,
    lanes.findIndex((lane) => isNamed(name, lane)),
  )
}

/** The links between these lanes, with the faults of a plan. */
export function networkOf({ seed, links, faults }: Plan, lanes: readonly Lane[]): Network {
  const random = new Random(seed, streams.network)
  return new Network(links, linkFaults(faults), partitionsIn(faults), lanes, random)
}
