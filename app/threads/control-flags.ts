/** What the hub sets and an instance's thread obeys at once, in shared memory: by lane. */
import type { Fault } from '../sdk/orrery.d.ts'
import { maxThreads } from './trace-memory.ts'

// Taken before the services' realm loses them.
const { add, load, notify, store, sub, wait } = Atomics
const Memory = SharedArrayBuffer

/** Point faults a run may have. */
const maxPoints = 64
/** Messages an instance may be ahead of the hub before it waits. */
const mostAhead = 20_000

const pausedAt = 0
const callsAt = maxThreads
const sentAt = 2 * maxThreads
const takenAt = 3 * maxThreads
const leftAt = 4 * maxThreads

type CrashFault = Extract<Fault, { kind: 'crash' }>

/** The memory behind {@link Levers}. */
export interface LeverMemory {
  readonly whole: SharedArrayBuffer
  readonly slowness: SharedArrayBuffer
  /** Crashes bound to SDK calls; the others are the hub's own affair. */
  readonly points: readonly CrashFault[]
}

/** Levers for a run with these faults. Throws a RangeError for more than can be bound to calls. */
export function allocateLevers(faults: readonly Fault[]): LeverMemory {
  const points = faults.filter(
    (fault): fault is CrashFault => fault.kind === 'crash' && !('atMs' in fault.when),
  )
  if (points.length > maxPoints)
    throw new RangeError(`At most ${maxPoints} crashes can be bound to calls on real threads`)
  const whole = new Memory(4 * (leftAt + maxPoints))
  const numbers = new Int32Array(whole)
  for (const [index, { when }] of points.entries())
    numbers[leftAt + index] = 'nth' in when ? when.nth : 1
  const slowness = new Memory(8 * maxThreads)
  new Float64Array(slowness).fill(1)
  return { whole, slowness, points }
}

/** One thread's view of the levers. */
export class Levers {
  readonly points: readonly CrashFault[]
  readonly #whole: Int32Array
  readonly #slowness: Float64Array

  constructor(memory: LeverMemory) {
    this.points = memory.points
    this.#whole = new Int32Array(memory.whole)
    this.#slowness = new Float64Array(memory.slowness)
  }

  pause(lane: number): void {
    store(this.#whole, pausedAt + lane, 1)
  }
  unpause(lane: number): void {
    store(this.#whole, pausedAt + lane, 0)
    notify(this.#whole, pausedAt + lane)
  }
  isPaused(lane: number): boolean {
    return load(this.#whole, pausedAt + lane) === 1
  }
  /** Stops this thread for as long as its instance is paused. */
  waitWhilePaused(lane: number): void {
    while (this.isPaused(lane)) wait(this.#whole, pausedAt + lane, 1)
  }

  slow(lane: number, factor: number): void {
    this.#slowness[lane] = factor
  }
  slowness(lane: number): number {
    return this.#slowness[lane]!
  }

  /** Counts an SDK call of a replica, over all its lives. */
  countCall(lane: number): number {
    return add(this.#whole, callsAt + lane, 1) + 1
  }
  /** Counts down a point fault; true for the one call that sets it off. */
  reached(point: number): boolean {
    return sub(this.#whole, leftAt + point, 1) === 1
  }

  /** So many messages are about to be sent to the hub. */
  sending(lane: number, count: number): void {
    add(this.#whole, sentAt + lane, count)
  }
  /** Whether the hub has not yet worked on all that was sent. */
  isBehind(lane: number): boolean {
    return load(this.#whole, sentAt + lane) !== load(this.#whole, takenAt + lane)
  }
  /** Waits where the hub is too far behind. */
  waitForHub(lane: number): void {
    const ahead = load(this.#whole, sentAt + lane)
    for (;;) {
      const taken = load(this.#whole, takenAt + lane)
      if (ahead - taken <= mostAhead) return
      wait(this.#whole, takenAt + lane, taken, 1_000)
    }
  }
  /** The hub has worked on so many. */
  taken(lane: number, count: number): void {
    add(this.#whole, takenAt + lane, count)
    notify(this.#whole, takenAt + lane)
  }
  /** A new life begins with nothing under way. */
  fresh(lane: number): void {
    store(this.#whole, sentAt + lane, 0)
    store(this.#whole, takenAt + lane, 0)
  }
}
