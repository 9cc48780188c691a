/**
 * The same semantics once more, as plainly as can be: callbacks instead of promises, a list that
 * is searched for the next event, no pools, nothing shared with the engine but its dice.
 */
import { Random, streams } from '../../app/engine/random.ts'
import type { Fault } from '../../app/sdk/orrery.d.ts'
import { Broker } from './broker.ts'
import { Database } from './database.ts'
import { Life, type Place } from './life.ts'
import { lastingUs, Network } from './network.ts'
import type { Program, Step } from './program.ts'

type Task = () => void
/** One life, or null for what belongs to nobody. */
type Owner = Life | null

/** A call under way. */
export interface PlainCall {
  readonly from: Owner
  readonly fromName: string
  readonly place: Place | null
  readonly method: string
  /** From the load, with no network between: the reply is the end. */
  readonly atTheDoor: boolean
  /** The caller knows how it ended, or has given up. */
  isSettled: boolean
  readonly done: (failure: string) => void
  /** Its request's, and that of a second copy: when it gets through, unless it is given up. */
  readonly way: { leaves: number; isOver: boolean }
}

/** Runs a program and writes down what happens, a line an event. */
export class Reference {
  readonly lines: string[] = []
  readonly places = new Map<string, Place[]>()
  readonly broker = new Broker(this)
  /** Of the one service that has one. */
  readonly database = new Database(this)
  readonly network: Network
  readonly #program: Program
  readonly #turns = new Map<string, number>()
  #events: { time: number; order: number; owner: Owner; task: Task }[] = []
  #order = 0
  now = 0

  constructor(program: Program) {
    this.#program = program
    this.network = new Network(this, program, new Random(program.seed, streams.network))
    for (const service of program.services) {
      const places = Array.from({ length: service.replicas }, (_, index): Place => {
        const name = service.replicas === 1 ? service.name : `${service.name}#${index + 1}`
        return { name, service, life: new Life(this, name, service) }
      })
      this.places.set(service.name, places)
    }
    for (const places of this.places.values()) {
      for (const { life } of places) this.at(0, life, () => life.boot())
    }
    for (const fault of program.faults) this.#plan(fault)
    for (const { atMs, service, method } of program.arrivals)
      this.at(atMs * 1000, null, () => this.#arrive(service, method))
  }

  /** The whole run. */
  run(): readonly string[] {
    for (;;) {
      let next = this.#events[0]
      for (const event of this.#events) {
        if (event.time < next!.time || (event.time === next!.time && event.order < next!.order))
          next = event
      }
      if (next === undefined) return this.lines
      this.#events = this.#events.filter((event) => event !== next)
      this.now = next.time
      const { owner, task } = next
      if (owner?.alive && owner.pauses.length > 0) owner.putOff.push({ owner, task, call: null })
      else if (owner === null || owner.alive) task()
    }
  }

  #plan(fault: Fault): void {
    switch (fault.kind) {
      case 'crash':
        if ('atMs' in fault.when) {
          this.at(fault.when.atMs * 1000, null, () => {
            for (const place of this.places.get(fault.target)!) this.#crash(place)
          })
        }
        break
      case 'pause':
        this.at(fault.fromMs * 1000, null, () => {
          for (const { life } of this.places.get(fault.target)!) {
            life.pauses.push(fault)
            if (life.pauses.length === 1) this.write('pause', life.name)
          }
        })
        this.at(fault.untilMs * 1000, null, () => {
          for (const { life } of this.places.get(fault.target)!) this.#unpause(life, fault)
        })
        break
      case 'slow':
        this.at(fault.fromMs * 1000, null, () => this.#slow(fault, fault.factor, 'slow'))
        this.at(fault.untilMs * 1000, null, () => this.#slow(fault, 1 / fault.factor, 'unslow'))
        break
      case 'partition':
        this.at(fault.fromMs * 1000, null, () => {
          this.network.tell('partition', fault)
          this.at(this.now + lastingUs, null, () => this.#silence(fault.fromMs * 1000))
        })
        this.at(fault.untilMs * 1000, null, () => this.network.tell('heal', fault))
        break
    }
  }

  #slow({ target }: { target: string }, by: number, what: string): void {
    for (const { life } of this.places.get(target)!) {
      life.slowness *= by
      this.write(what, life.name)
    }
  }

  #unpause(life: Life, fault: Fault): void {
    if (!life.pauses.includes(fault)) return
    life.pauses = life.pauses.filter((one) => one !== fault)
    if (life.pauses.length > 0) return
    this.write('unpause', life.name)
    for (const { owner, task } of life.putOff.splice(0)) this.at(this.now, owner, task)
  }

  /** Who has heard nothing since then gives up what they have with the other side. */
  #silence(begun: number): void {
    for (const { name, life } of [...this.places.values()].flat()) {
      if (!life.alive) continue
      const unnoticed = life.putOff.flatMap(({ call }) => (call === null ? [] : [call]))
      for (const call of [...life.calls, ...unnoticed]) {
        if (!call.isSettled && this.network.breaks(name, call.fromName, begun))
          this.at(this.now, call.from, () => this.settle(call, 'lost'))
      }
      if (life.toBroker !== null && this.network.breaks(name, 'broker', begun))
        life.toBroker.giveUp()
    }
  }

  at(time: number, owner: Owner, task: Task): void {
    const event = { time, order: this.#order++, owner, task }
    if (time <= this.#program.endMs * 1000) this.#events.push(event)
  }

  write(kind: string, who: string, what = ''): void {
    this.lines.push(`${this.now} ${kind} ${who} ${what}`.trimEnd())
  }

  get hasNetwork(): boolean {
    return this.#program.latencyMs[1] > 0
  }

  #pick(service: string): Place | null {
    const places = this.places.get(service)!
    if (places.length === 1) return places[0]!
    for (let tried = 0; tried < places.length; tried++) {
      const turn = (this.#turns.get(service) ?? 0) % places.length
      this.#turns.set(service, turn + 1)
      if (places[turn]!.life.alive) return places[turn]!
    }
    return null
  }

  #arrive(service: string, method: string): void {
    const place = this.#pick(service)
    const atTheDoor =
      !this.hasNetwork && place?.life.alive === true && place.life.pauses.length === 0
    this.write(atTheDoor ? 'arrive' : 'send', 'clients', method)
    const done = (failure: string) => {
      if (!atTheDoor || failure === 'lost')
        this.write(failure === '' ? 'resume' : 'reject', 'clients', method)
    }
    const who = { from: null, fromName: 'clients', place, method }
    const way = { leaves: 0, isOver: false }
    const call = { ...who, atTheDoor, isSettled: false, done, way }
    if (atTheDoor) place.life.receive(call)
    else this.#carry(call)
  }

  /** A call between services; `done` is given the failure's code, or ''. */
  call(from: Life, step: Extract<Step, { do: 'call' }>, done: (failure: string) => void): void {
    const place = this.#pick(step.service)
    this.write('send', from.name, step.method)
    const { method } = step
    const told = (failure: string) => {
      this.write(failure === '' ? 'resume' : 'reject', from.name, method)
      done(failure)
    }
    const who = { from, fromName: from.name, place, method }
    const way = { leaves: 0, isOver: false }
    const call = { ...who, atTheDoor: false, isSettled: false, done: told, way }
    from.asked.push(call)
    const giveUp = () => {
      if (!call.isSettled) this.abandon(call)
      this.settle(call, 'timeout')
    }
    if (step.timeoutMs > 0) this.at(this.now + step.timeoutMs * 1000, from, giveUp)
    this.#carry(call)
  }

  /** Tells the caller, who hears it once. */
  settle(call: PlainCall, failure: string): void {
    if (call.isSettled) return
    call.isSettled = true
    call.done(failure)
  }

  /** A request that has not got through by now never will. */
  abandon({ way, fromName, method }: PlainCall): void {
    if (way.isOver || way.leaves <= this.now) return
    way.isOver = true
    this.write('drop', fromName, method)
  }

  #carry(call: PlainCall): void {
    const { place, fromName, method } = call
    if (place === null) {
      this.bounce(call, fromName, 'refused')
      return
    }
    const { arrivals, brokenAt, leaves } = this.network.carry(fromName, place.name, method, 'new')
    call.way.leaves = leaves
    const [first, second] = arrivals
    const breaks = () => {
      this.abandon(call)
      this.settle(call, 'lost')
    }
    if (brokenAt >= 0) this.at(brokenAt, call.from, breaks)
    if (first !== undefined) this.at(first, null, () => this.#receive(call, place))
    // Nobody waits for the answer to a second copy.
    const twin = { ...call, from: null, isSettled: true }
    if (second !== undefined) this.at(second, null, () => this.#receive(twin, place))
  }

  #receive(call: PlainCall, place: Place): void {
    if (call.way.isOver) return
    const { life, name } = place
    if (!life.alive) this.bounce(call, name, 'refused')
    else if (life.pauses.length > 0) {
      life.putOff.push({ owner: null, task: () => this.#receive(call, place), call })
    } else {
      this.write('receive', name, call.method)
      life.receive(call)
    }
  }

  /** News of a failure travels as messages do, but is none. */
  bounce(call: PlainCall, by: string, failure: string): void {
    const { at, isBroken } = this.network.news(by, call.fromName)
    this.at(at, call.from, () => this.settle(call, isBroken ? 'lost' : failure))
  }

  #crash(place: Place): void {
    const { life, name, service } = place
    if (!life.alive) return
    life.alive = false
    this.write('crash', name)
    for (const call of life.asked) this.abandon(call)
    for (const call of life.calls) if (!call.isSettled) this.bounce(call, name, 'lost')
    for (const { call } of life.putOff)
      if (call !== null && !call.isSettled) this.bounce(call, name, 'lost')
    life.putOff = []
    this.at(this.network.news(name, 'broker').at, null, () => this.broker.close(life.toBroker))
    if (life.isConnected) this.database.close(life)
    if (service.restartAfterMs < 0) return
    this.at(this.now + service.restartAfterMs * 1000, null, () => {
      if (place.life.alive) return
      this.write('restart', name)
      const next = new Life(this, name, service)
      next.slowness = life.slowness
      place.life = next
      this.at(this.now, next, () => next.boot())
    })
  }
}
