/** Services and the lives of their instances: declared, added, begun, loaded. */
import type { Fault } from '../../sdk/orrery.d.ts'
import { Kind } from '../../trace/format.ts'
import { databaseNamed } from '../../trace/target-names.ts'
import { databaseOf } from '../database-port.ts'
import { isBroker, restartBroker } from '../faults/broker-outage.ts'
import { type CrashRun, crash, isDown } from '../faults/crash.ts'
import { restartDatabase } from '../faults/database-outage.ts'
import { explainStartupFailure } from '../rpc/startup-hints.ts'
import { Act } from '../scheduler/action-codes.ts'
import type { Event } from '../scheduler/event.ts'
import type { ServicePlan } from '../simulation-config.ts'
import { Instance, type Replica, type Service } from './instance.ts'
import { tellAskers } from './shutdown.ts'

/** Makes a service and its replicas; their code is loaded by the events of {@link startLife}. */
export function declare(sim: CrashRun, plan: ServicePlan): void {
  const { replicas } = plan
  // Spread out of its plan, each would be of a shape of its own to V8, and slow to read.
  const service: Service = {
    name: plan.name,
    database: plan.database,
    hasOwnDisks: plan.hasOwnDisks ?? false,
    restartAfterUs: plan.restartAfterUs,
    cores: plan.cores ?? 1,
    startUs: plan.startUs,
    places: plan.places,
    versions: plan.versions,
    boot: plan.boot,
    replicas: [],
    made: [],
    turn: 0,
    declared: replicas,
  }
  sim.deployment.services.set(service.name, service)
  for (let i = 0; i < replicas; i++) {
    const replica = addReplica(sim, service, placeOf(service, i), service.versions[0]!)
    replica.standing = 'deployed'
    service.replicas.push(replica)
  }
}

const placeOf = ({ places }: Service, index: number) => places[index % places.length] ?? ''

/**
 * A replica that is about to start: one that is gone, or a new one. It has no code yet. The only
 * one of a service has no number, unless the lab says how long a start takes: there more will come.
 */
export function addReplica(
  sim: CrashRun,
  service: Service,
  place: string,
  version: string,
): Replica {
  const { made } = service
  const free = made.find((one) => one.standing === 'gone' && one.place === place)
  if (free !== undefined) {
    free.standing = 'starting'
    free.version = version
    // It is another machine.
    free.instance.slowness = 1
    free.slowedBy.clear()
    return free
  }
  const isOnly = service.declared === 1 && made.length === 0 && service.startUs === 0
  const name = isOnly ? service.name : `${service.name}#${made.length + 1}`
  const database = databaseOf({ name, service })
  const lane = sim.recorder.lane({
    name,
    service: service.name,
    kind: 'service',
    ...(place === '' ? {} : { place }),
    ...(database === null ? {} : { database }),
  })
  // One literal, so that all of it lies in one place in memory.
  const replica: Replica = {
    instance: null as never,
    lane,
    calls: 0,
    name,
    service,
    place,
    version,
    standing: 'starting',
    lives: 0,
    askers: [],
    launchedBy: 0,
    slowedBy: new Set(),
  }
  replica.instance = new Instance(replica, sim.seed)
  made.push(replica)
  sim.deployment.replicas.set(name, replica)
  return replica
}

/** Begins a life of a replica, whose last instance is new or dead. */
export function startLife(sim: CrashRun, replica: Replica, row: number): void {
  const { alive, slowness } = replica.instance
  if (!alive) {
    replica.instance = new Instance(replica, sim.seed)
    // It is the machine that is slow.
    replica.instance.slowness = slowness
  }
  sim.agenda.add(sim.now, Act.boot, replica.instance, null, null, row, 0)
}

/** Event: the top level of an instance's code runs. */
export function onBoot(sim: CrashRun, event: Event): boolean {
  const instance = event.owner as Instance
  sim.span = event.span
  sim.request = 0
  sim.begins(0, 0)
  const ready = () => {
    if (instance.alive) becomeReady(sim, instance)
  }
  const failed = (error: unknown) => {
    if (!instance.alive) return
    const { replica } = instance
    const what = sim.uncaught(error, instance)
    const message = `its start failed: ${what.message}`
    if (replica.lives === 1 && replica.askers.length === 0) {
      const hint = explainStartupFailure(sim.deployment, instance, error)
      sim.end({ ...what, code: 'boot', message: hint ? `${what.message}. ${hint}` : what.message })
    } else crash(sim, instance, message, -1)
    tellAskers(sim, replica, sim.span, { code: 'failed', message: `${replica.name}: ${message}` })
  }
  try {
    const booting = instance.service.boot(instance)
    if (booting instanceof Promise) sim.nativeThen.call(booting, ready, failed)
    else ready()
  } catch (error) {
    failed(error)
  }
  return true
}

/** Calls that came too early find their handlers now, each in an event of its own. */
function becomeReady(sim: CrashRun, instance: Instance): void {
  instance.ready = true
  sim.span = sim.record(Kind.ready, instance.lane, 0, 0, 0, sim.span, 0, 0)
  tellAskers(sim, instance.replica, sim.span)
  for (let call = instance.early.shift(); call !== undefined; call = instance.early.shift()) {
    sim.agenda.add(sim.now, Act.dispatch, instance, call, null, call.span, call.request)
  }
}

/** Event: a crashed replica comes back. */
export function onRestart(sim: CrashRun, event: Event): boolean {
  const subject = event.subject as Replica | Extract<Fault, { kind: 'restart' | 'crash' }>
  if ('target' in subject && isDown(sim, subject.target)) sim.triggeredFaults.add(subject)
  if ('target' in subject && isBroker(sim, subject.target)) {
    restartBroker(sim)
    return false
  }
  if ('target' in subject && databaseNamed(subject.target) !== null) {
    restartDatabase(sim, subject.target)
    return false
  }
  const replicas = 'instance' in subject ? [subject] : sim.deployment.meantBy(subject.target)
  for (const replica of replicas) {
    if (replica.instance.alive || replica.standing !== 'deployed') continue
    if ('target' in subject) sim.triggeredFaults.add(subject)
    const row = sim.record(Kind.restart, replica.lane, 0, 0, 0, event.span, 0, 0)
    startLife(sim, replica, row)
  }
  return false
}
