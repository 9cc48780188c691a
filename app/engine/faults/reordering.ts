/**
 * The order of deliveries, changed on purpose. A delivery is a message that reaches an instance,
 * the broker or a database; each place counts its own. An overtaken delivery waits until the next
 * `by` that come due at its place have been handled there, and is handled right then; if they do
 * not come, it waits no longer than its patience.
 *
 * What travels over one connection (of an instance to the broker, or to a database) keeps its
 * order, so what follows an overtaken message there is carried behind it; calls are exchanges of
 * their own and pass each other.
 */
import type { Fault } from '../../sdk/orrery.d.ts'
import { Kind } from '../../trace/format.ts'
import { usOf } from '../instances/timers.ts'
import { Act } from '../scheduler/action-codes.ts'
import { Deque } from '../scheduler/deque.ts'
import type { Event } from '../scheduler/event.ts'
import type { Run } from '../simulation-context.ts'
import { type Due, OrderLog } from './delivery-log.ts'
import { type Way, wayOf } from './delivery-route.ts'

/** An overtaken delivery waits so long for others when nothing is said, virtual ms. */
export const patienceMs = 250

interface Held {
  readonly event: Event
  readonly way: Way
  readonly due: Due | null
  /** Its number at its place. */
  readonly nth: number
  /** Later ones still to be handled first. */
  left: number
  isFree: boolean
}

/** A run whose deliveries may be put in another order. */
interface OrderedRun extends Run {
  readonly endUs: number
  readonly messaging: { readonly lane: number }
}

type Overtake = Extract<Fault, { kind: 'overtake' }>

/** The overtakings among `faults`; null when there are none, and then orders cost nothing. */
export function ordersOf(sim: OrderedRun, faults: readonly Fault[]): Orders | null {
  const own = faults.filter((fault) => fault.kind === 'overtake')
  return own.length === 0 ? null : new Orders(sim, own)
}

/** Has a simulation that has not begun keep a log of its deliveries. */
export function watchOrders(sim: OrderedRun & { orders: Orders | null }): void {
  sim.orders ??= new Orders(sim, [])
  sim.orders.log = new OrderLog()
}

/** Stands between the agenda and the simulation, and holds back what is to be overtaken. */
export class Orders {
  log: OrderLog | null = null
  /** Overtakings whose others did not come in time. */
  missed = 0
  readonly #sim: OrderedRun
  readonly #faults = new Map<string, Overtake>()
  readonly #counts = new Map<string, number>()
  /** By place, in the order they came due. */
  readonly #held = new Map<string, Held[]>()
  readonly #released = new Deque<Held>()
  /** The delivery being handled: its place and its number there. */
  #handling: string | null = null
  #handlingNth = 0

  constructor(sim: OrderedRun, faults: readonly Overtake[]) {
    this.#sim = sim
    for (const fault of faults) this.#faults.set(`${fault.to} ${fault.nth}`, fault)
  }

  /** The next event to execute, or null. */
  take(): Event | null {
    this.#handled()
    const { agenda, endUs, messaging } = this.#sim
    for (;;) {
      const freed = this.#released.shift()
      if (freed !== undefined) return this.#resumed(freed)
      const event = agenda.take()
      if (event === null || event.time > endUs) return event
      const way = wayOf(event, messaging.lane)
      const due = way === null ? null : this.#due(event, way)
      if (way !== null && this.#holds(event, way, due)) continue
      this.#begins(event, way, due, way === null ? 0 : this.#counts.get(way.to)!)
      return event
    }
  }

  #begins(event: Event, way: Way | null, due: Due | null, nth: number): void {
    const step = this.log?.step(event, this.#sim.agenda.scheduled) ?? -1
    if (due !== null) due.step = step
    this.#handling = way?.to ?? null
    this.#handlingNth = nth
  }

  #resumed({ event, way, due, nth }: Held): Event {
    event.time = Math.max(event.time, this.#sim.now)
    this.#begins(event, way, due, nth)
    return event
  }

  /** The faults whose delivery came due. Only one fault applies to each delivery. */
  appliedFaults(): Overtake[] {
    return [...this.#faults.values()].filter(({ to, nth }) => nth <= (this.#counts.get(to) ?? 0))
  }

  /** The last delivery has been handled: who waited for it at its place? */
  #handled(): void {
    if (this.#handling === null) return
    const held = this.#held.get(this.#handling)
    this.#handling = null
    if (held === undefined) return
    // One that came due earlier, and was itself late, overtakes nobody.
    for (const one of held) if (one.nth < this.#handlingNth) one.left--
    this.#free(held)
  }

  #free(held: Held[]): void {
    for (const one of held) {
      if (one.left > 0) continue
      one.isFree = true
      this.#released.push(one)
    }
    held.splice(0, held.length, ...held.filter(({ isFree }) => !isFree))
  }

  /** Event: one has waited long enough, and with it those it carries. */
  giveUp(event: Event): void {
    const one = event.subject as Held
    if (one.isFree) return
    this.missed++
    const held = this.#held.get(one.way.to)!
    const last = held.indexOf(one)
    for (const [at, other] of held.entries()) {
      if (at <= last && isCarried(other.way, one.way)) other.left = 0
    }
    one.left = 0
    this.#free(held)
  }

  #due(event: Event, way: Way): Due | null {
    const { to } = way
    const nth = (this.#counts.get(to) ?? 0) + 1
    this.#counts.set(to, nth)
    const { log } = this
    if (log === null) return null
    const least = this.#least(way)
    const due = { way, nth, time: event.time, cause: log.causeOf(event), least, step: -1 }
    log.dues.push(due)
    return due
  }

  /** How long those ahead on its connection wait. */
  #least(way: Way): number {
    let least = 0
    for (const one of this.#held.get(way.to) ?? []) {
      if (isCarried(way, one.way)) least = Math.max(least, one.left)
    }
    return least
  }

  /** Holds a delivery that is to be overtaken, or that follows one. */
  #holds(event: Event, way: Way, due: Due | null): boolean {
    const { to } = way
    const nth = this.#counts.get(to)!
    const fault = this.#faults.get(`${to} ${nth}`)
    const left = Math.max(this.#least(way), fault?.by ?? 0)
    if (left === 0) return false
    const held = { event, way, due, nth, left, isFree: false }
    this.#held.set(to, [...(this.#held.get(to) ?? []), held])
    const { agenda } = this.#sim
    agenda.now = event.time
    const until = event.time + usOf(fault?.withinMs ?? patienceMs)
    agenda.add(until, Act.patience, null, held, null, event.span, event.request)
    const { from, at, name } = way
    this.#sim.record(Kind.delay, from, at, name, 0, event.span, event.request, 0)
    this.#sim.payload(`fault: overtaken by the next ${left === 1 ? 'one' : left}`)
    return true
  }
}

/** Does one message follow another on the same connection? */
const isCarried = (way: Way, ahead: Way) => way.over !== null && way.over === ahead.over
