/** Implements the SDK's `every` function and the Node.js timers. */

import type { SdkGroupBindings } from '../../../model/sdk/manifest.ts'
import type { ServiceInstance } from '../../engine/instances/instance.ts'
import { msToUs, type SimulatedTimer, startTimer } from '../../engine/instances/timers.ts'
import type { Simulation } from '../../engine/simulation.ts'
import {
  createArgumentError,
  describeNonFunction,
  type SdkCallSite,
  warnAtCallSite,
} from './call-site.ts'
import { omitSourceLineArgument } from './source-line-tracking.ts'
import { toTimerDelay } from './timer-delay.ts'
import { checkArgument, commonArgumentRules } from './validate-arguments.ts'

type Task = (...args: unknown[]) => unknown

/** This many consecutive turns of the event loop take no virtual time. */
const freeImmediateTurns = 1_000
/** Each further turn takes this long, so that time passes in a loop that polls. */
const immediateTurnUs = 10

/** The state of a timer handle that service code cannot reach. */
interface Schedule {
  readonly isImmediate: boolean
  /** Starts a new engine timer. */
  readonly start: () => SimulatedTimer
  /** Returns the handle's numeric ID, which is assigned on first use. */
  readonly identify: (handle: Timeout) => number
}

let getSchedule: (handle: Timeout) => Schedule

/**
 * The object that `setTimeout`, `setInterval`, and `setImmediate` return. A service exits for lack
 * of work only after SIGTERM, so `ref` and `unref` matter only then.
 */
class Timeout {
  readonly #schedule: Schedule
  #timer: SimulatedTimer
  #isCleared = false

  constructor(schedule: Schedule) {
    this.#schedule = schedule
    this.#timer = schedule.start()
  }
  static {
    getSchedule = (handle) => handle.#schedule
  }
  ref(): this {
    this.#timer.hasRef = true
    return this
  }
  unref(): this {
    this.#timer.hasRef = false
    return this
  }
  hasRef(): boolean {
    return this.#timer.hasRef! && !(this.#schedule.isImmediate && this.#timer.stopped)
  }
  /** Restarts the delay. This also reactivates a timer that has fired, but not a cleared one. */
  refresh(): this {
    if (this.#isCleared) return this
    this.#timer.stopped = true
    this.#timer = Object.assign(this.#schedule.start(), { hasRef: this.#timer.hasRef })
    return this
  }
  close(): this {
    this.#isCleared = true
    this.#timer.stopped = true
    return this
  }
  [Symbol.toPrimitive](): number {
    return this.#schedule.identify(this)
  }
  [Symbol.dispose](): void {
    this.close()
  }
}

function checkCallback(site: SdkCallSite, callback: unknown): void {
  if (typeof callback === 'function') return
  const problem = `callback must be a function, but received ${describeNonFunction(callback)}.`
  throw Object.assign(createArgumentError(site, problem), { code: 'ERR_INVALID_ARG_TYPE' })
}

/** Creates the timer functions for an instance. */
export function createTimerBindings(
  sim: Simulation,
  instance: ServiceInstance,
): SdkGroupBindings<'timers'> {
  const handlesById = new Map<string, Timeout>()
  const idsByHandle = new WeakMap<Timeout, number>()
  /** When the last immediate ran, and in which consecutive turn of the event loop. */
  const lastImmediate = { atUs: -1, turn: 0 }

  const createSite = (name: string, line: number): SdkCallSite => ({ sim, instance, name, line })
  const start = (line: number, us: number, task: () => unknown, everyUs = 0, exclusive = false) => {
    const timer: SimulatedTimer = {
      task,
      args: [],
      everyUs,
      exclusive,
      running: false,
      stopped: false,
      hasRef: true,
    }
    instance.meter?.references.addTimer(timer, sim.now + us, task)
    if (instance.alive) startTimer(sim, instance, timer, us, line)
    return timer
  }
  const identify = (handle: Timeout): number => {
    const id = idsByHandle.get(handle) ?? handlesById.size + 1
    idsByHandle.set(handle, id)
    handlesById.set(String(id), handle)
    return id
  }

  const createSetTimer =
    (name: 'setTimeout' | 'setInterval') =>
    (line: number, callback: Task, delay?: unknown, ...args: unknown[]): Timeout => {
      const site = createSite(name, line)
      checkCallback(site, callback)
      const us = msToUs(toTimerDelay(site, delay))
      const task = () => Reflect.apply(callback, handle, args)
      instance.meter?.references.contents.set(task, [callback, ...args])
      const handle: Timeout = new Timeout({
        isImmediate: false,
        start: () => start(line, us, task, name === 'setInterval' ? us : 0),
        identify,
      })
      return handle
    }

  const $setImmediate = (line: number, callback: Task, ...args: unknown[]): Timeout => {
    const site = createSite('setImmediate', line)
    checkCallback(site, callback)
    const startImmediate = () => {
      const turn = lastImmediate.atUs === sim.now ? lastImmediate.turn + 1 : 1
      const isFree = turn <= freeImmediateTurns
      if (!isFree) warnAtCallSite(site, 'polling', explainImmediateLoop)
      const timer = start(line, isFree ? 0 : immediateTurnUs, () => {
        timer.stopped = true
        lastImmediate.atUs = sim.now
        lastImmediate.turn = turn
        return Reflect.apply(callback, handle, args)
      })
      instance.meter?.references.contents.set(timer.task, [callback, ...args])
      return timer
    }
    const handle: Timeout = new Timeout({ isImmediate: true, start: startImmediate, identify })
    return handle
  }

  const createClearTimer =
    (name: 'clearTimeout' | 'clearInterval' | 'clearImmediate') =>
    (timerOrId?: unknown): void => {
      const isId = typeof timerOrId === 'number' || typeof timerOrId === 'string'
      const handle = isId ? handlesById.get(String(timerOrId)) : timerOrId
      if (!(handle instanceof Timeout)) return
      const { isImmediate } = getSchedule(handle)
      if (isImmediate === (name === 'clearImmediate')) {
        handle.close()
        return
      }
      const advice = `Use ${isImmediate ? 'clearImmediate' : 'clearTimeout'}() instead.`
      const kind = isImmediate ? 'an immediate' : 'a timeout or an interval'
      warnAtCallSite(
        createSite(name, 0),
        'timer',
        () => `as in Node.js, this does not cancel ${kind}. ${advice}`,
      )
    }

  const $every = (line: number, period: number, task: Task) => {
    const site = createSite('every', line)
    checkArgument(site, 'task', commonArgumentRules.function, task)
    const ms = checkArgument(site, 'ms', commonArgumentRules.duration, period)
    // A period of 0 would stop the clock.
    const everyUs = Math.max(1, msToUs(ms))
    const timer = start(line, msToUs(Math.max(0.001, ms)), task, everyUs, true)
    return {
      stop: () => {
        timer.stopped = true
      },
    }
  }

  const $setTimeout = createSetTimer('setTimeout')
  const $setInterval = createSetTimer('setInterval')
  return {
    $every,
    every: omitSourceLineArgument($every),
    $setTimeout,
    setTimeout: omitSourceLineArgument($setTimeout),
    $setInterval,
    setInterval: omitSourceLineArgument($setInterval),
    $setImmediate,
    setImmediate: omitSourceLineArgument($setImmediate),
    clearTimeout: createClearTimer('clearTimeout'),
    clearInterval: createClearTimer('clearInterval'),
    clearImmediate: createClearTimer('clearImmediate'),
  }
}

function explainImmediateLoop(): string {
  return (
    `more than ${freeImmediateTurns} immediates ran one after another. The simulation cannot know ` +
    `how long a turn of the event loop takes, so each further turn takes ${immediateTurnUs} µs. ` +
    'To poll, use setTimeout() or sleep().'
  )
}
