/** The engine by the clock on the wall: its agenda gives out what is due, rows tell real time. */

import { type Awaited, Event } from '../engine/scheduler/event.ts'
import { Agenda } from '../engine/scheduler/scheduler.ts'
import { Simulation } from '../engine/simulation.ts'
import type { Plan, SimulationPorts } from '../engine/simulation-config.ts'
import type { SharedRecorder } from './shared-recorder.ts'

/** Real time since the run's start, µs; 0 until it starts. Fractions are kept. */
export type WallClock = () => number

const before = (a: Event, b: Event) => a.time < b.time || (a.time === b.time && a.order < b.order)

/** What is to happen when, by real time. Nothing is ever due early; late is as it comes. */
export class WallAgenda extends Agenda {
  /** The clock itself, with its fractions. */
  readonly fine: WallClock
  readonly #heap: Event[] = []
  #added = 0

  constructor(clock: WallClock) {
    super()
    this.fine = clock
  }

  /** The present, whole µs. */
  present(): number {
    return Math.floor(this.fine())
  }

  override get size(): number {
    return this.#heap.length
  }

  /** When the next event is due, µs; infinite for never. */
  get nextTime(): number {
    return this.#heap[0]?.time ?? Number.POSITIVE_INFINITY
  }

  override add(
    time: number,
    action: number,
    owner: unknown,
    subject: unknown,
    value: unknown,
    span: number,
    request: number,
  ): void {
    const event = new Event()
    Object.assign(event, { time, action, owner, subject, value, span, request })
    event.order = this.#added++
    const heap = this.#heap
    let place = heap.length
    heap.push(event)
    while (place > 0) {
      const up = (place - 1) >> 1
      if (before(heap[up]!, event)) break
      heap[place] = heap[up]!
      place = up
    }
    heap[place] = event
  }

  override addDeadline(
    us: number,
    action: number,
    owner: unknown,
    subject: Awaited,
    span: number,
    request: number,
  ): void {
    this.add(this.present() + us, action, owner, subject, null, span, request)
  }

  /** The next event that is due, with the time at which it is taken. */
  override take(): Event | null {
    const present = this.present()
    const first = this.#heap[0]
    if (first === undefined || first.time > present) return null
    const last = this.#heap.pop()!
    if (this.#heap.length > 0) this.#sink(last)
    first.time = present
    return first
  }

  override free(): void {}

  #sink(event: Event): void {
    const heap = this.#heap
    let place = 0
    for (;;) {
      let child = 2 * place + 1
      if (child >= heap.length) break
      if (child + 1 < heap.length && before(heap[child + 1]!, heap[child]!)) child++
      if (before(event, heap[child]!)) break
      heap[place] = heap[child]!
      place = child
    }
    heap[place] = event
  }
}

/** Empties the microtask queue. */
export type Drain = () => void

/** A simulation's state and rules, told the time by a real clock. */
export class WallSimulation extends Simulation {
  readonly wall: WallAgenda
  readonly rows: SharedRecorder
  readonly drain: Drain

  constructor(
    plan: Plan,
    ports: Omit<SimulationPorts, 'recorder' | 'agenda'>,
    own: { recorder: SharedRecorder; agenda: WallAgenda; drain: Drain },
  ) {
    super(plan, { ...ports, recorder: own.recorder, agenda: own.agenda })
    this.wall = own.agenda
    this.rows = own.recorder
    this.drain = own.drain
  }

  override get now(): number {
    return (this.agenda as WallAgenda).present()
  }

  override record(
    kind: number,
    lane: number,
    peer: number,
    name: number,
    line: number,
    parent: number,
    request: number,
    value: number,
  ): number {
    this.agenda.now = (this.agenda as WallAgenda).present()
    return super.record(kind, lane, peer, name, line, parent, request, value)
  }

  /** Does what is due, for at most so long (ms of real time); µs until more is due. */
  pump(sliceMs: number): number {
    const stopAt = this.now + sliceMs * 1000
    while (!this.finished) {
      const due = this.wall.nextTime
      const { now } = this
      if (due > now || now > stopAt) return Math.max(0, due - now)
      if (this.step()) this.drain()
      this.rows.close()
    }
    return Number.POSITIVE_INFINITY
  }
}
