/** The platform that instances run on: it starts and stops them while the run goes on. */
import { Kind } from '../../trace/format.ts'
import { type CrashRun, endLife } from '../faults/crash.ts'
import { Act } from '../scheduler/action-codes.ts'
import type { Event } from '../scheduler/event.ts'
import type { Asker, Instance, Replica, Service } from './instance.ts'
import { addReplica, startLife } from './lifecycle.ts'
import { gone, leaveWhenDone, tellAskers } from './shutdown.ts'

/** Which instance is wished for; what is left out is the platform's to choose. */
export interface Wish {
  readonly version?: string | undefined
  readonly place?: string | undefined
}

type Wishable = Pick<Service, 'name' | 'versions' | 'places' | 'hasOwnDisks'>

/** Says what is wrong with a wish. Throws a TypeError with what there is. */
export function checkWish(service: Wishable, { version, place }: Wish): void {
  const { name, versions, places, hasOwnDisks } = service
  if (hasOwnDisks) {
    const why = `each instance of ${name} has a disk of its own, and there is none for another`
    throw new TypeError(`The platform cannot start ${name}: ${why}`)
  }
  if (version !== undefined && !versions.includes(version)) {
    const known = versions.join(', ')
    throw new TypeError(`There is no ${name}@${version}.ts: ${name} has the versions ${known}`)
  }
  if (place !== undefined && !places.includes(place)) {
    const known = places.join(', ') || 'none'
    throw new TypeError(`${name} has no place '${place}' (it has: ${known})`)
  }
}

/** Begins to start an instance, for somebody or for a fault; a wish must have been checked. */
export function launch(sim: CrashRun, service: Service, wish: Wish, asker: Asker | null): void {
  const { startUs, versions } = service
  const { version = versions[0]!, place = emptiest(sim, service) } = wish
  const replica = addReplica(sim, service, place, version)
  if (asker !== null || startUs > 0) {
    replica.launchedBy = noteWish(sim, Kind.launch, replica, startUs, asker)
    if (wish.version !== undefined || wish.place !== undefined) sim.payload({ ...wish })
  }
  if (startUs === 0) {
    begin(sim, replica, replica.launchedBy)
    return
  }
  replica.instance.alive = false
  const row = replica.launchedBy
  sim.agenda.add(sim.now + startUs, Act.launched, null, replica, null, row, 0)
}

/** Writes what is asked of the platform, and remembers who waits for it. */
function noteWish(
  sim: CrashRun,
  kind: number,
  replica: Replica,
  us: number,
  asker: Asker | null,
): number {
  if (asker === null) return sim.record(kind, 0, replica.lane, 0, 0, 0, 0, us)
  const { instance, line, span, request } = asker
  asker.row = sim.record(kind, instance.lane, replica.lane, 0, line, span, request, us)
  replica.askers.push(asker)
  return asker.row
}

/** The place with the fewest instances, the first of several. */
function emptiest({ deployment }: CrashRun, service: Service): string {
  const here = (place: string) =>
    [...deployment.replicas.values()].filter(
      (one) => one.service === service && one.place === place && one.standing !== 'gone',
    ).length
  return service.places.toSorted((a, b) => here(a) - here(b))[0] ?? ''
}

/** Event: the time a start takes is over; it may have been stopped meanwhile. */
export function onLaunched(sim: CrashRun, event: Event): boolean {
  const replica = event.subject as Replica
  if (replica.standing === 'starting' && replica.launchedBy === event.span) {
    begin(sim, replica, event.span)
  }
  return false
}

/** The process begins, and calls by the service's name reach it. */
function begin(sim: CrashRun, replica: Replica, cause: number): void {
  const { service, lane } = replica
  const { replicas } = service
  const behind = replicas.findIndex((other) => other.lane > lane)
  replicas.splice(behind < 0 ? replicas.length : behind, 0, replica)
  replica.standing = 'deployed'
  startLife(sim, replica, sim.record(Kind.restart, lane, 0, 0, 0, cause, 0, 0))
}

/** Takes an instance away: at once what is new, and after at most `drainUs` what it has in hand. */
export function retire(
  sim: CrashRun,
  replica: Replica,
  drainUs: number,
  asker: Asker | null,
): void {
  const { instance, service, standing } = replica
  if (standing === 'starting') {
    const message = `${replica.name} was stopped before it had started`
    tellAskers(sim, replica, replica.launchedBy, { code: 'refused', message })
  }
  const row = noteWish(sim, Kind.drain, replica, drainUs, asker)
  if (standing === 'deployed') leaveTurns(service, replica)
  if (!instance.alive) {
    if (standing === 'gone') gone(sim, replica, row)
    else end(sim, replica, row, 'it was not running')
    return
  }
  replica.standing = 'leaving'
  instance.isLeaving = true
  sim.messaging.connections.retire(instance)
  leaveWhenDone(sim, instance)
  if (drainUs === Number.POSITIVE_INFINITY) return
  sim.agenda.add(sim.now + drainUs, Act.leave, null, instance, 'late', row, 0)
}

function leaveTurns({ replicas }: Service, replica: Replica): void {
  replicas.splice(replicas.indexOf(replica), 1)
}

/** Event: an instance that is being stopped has finished, or its time is up. */
export function onLeave(sim: CrashRun, event: Event): boolean {
  const instance = event.subject as Instance
  const { replica, callCount, messageCount } = instance
  if (!instance.alive) return false
  const inHand = callCount + messageCount
  // More may have come meanwhile, by its own name.
  if (inHand > 0 && event.value !== 'late') return false
  sim.enter(instance, event.span, 0)
  instance.alive = false
  const what = inHand === 1 ? 'one request was' : `${inHand} requests were`
  const row = end(
    sim,
    replica,
    event.span,
    inHand === 0 ? 'it had finished' : `${what} still in hand`,
  )
  endLife(sim, instance, row, 'was stopped')
  return false
}

function end(sim: CrashRun, replica: Replica, cause: number, how: string): number {
  const row = sim.record(Kind.stop, replica.lane, 0, 0, 0, cause, 0, 0)
  sim.payload(how)
  gone(sim, replica, row)
  return row
}
