/** The virtual world: the realm's own clock, chance and language, in place of the machine's. */

import { startTimer, usOf } from '../../engine/instances/timers.ts'
import { Random } from '../../engine/random.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { runEpochMs } from '../../protocol/run-epoch.ts'
import { toTimerDelay } from '../sdk/timer-delay.ts'
import { addBuiltins, installBuiltins, isChanged, turnTo } from './builtin-isolation.ts'
import { lookAtClock } from './clock.ts'
import type { Platform } from './host-functions.ts'
import { trimLanguage } from './language-allowlist.ts'
import { installLanguage } from './locale.ts'
import { installNewer } from './polyfills.ts'
import { installStacks } from './stack.ts'
import { installWeb } from './web-globals.ts'

/** The run whose code is running; the realm runs one at a time. */
let running: Simulation | null = null
/** The lab whose files speak where no instance does: its definition. */
let lab: object | null = null
/** Draws where no instance does. */
let nobodys = new Random(0, 0)

/** A lab's own files are asked: to define it, to plan a run, or to judge one. */
export function enterLab(definition: object): void {
  lab = definition
  turnTo(definition)
}

/** Says which run the realm's clock and chance belong to. */
export function enterRun(sim: Simulation | null): void {
  leaveCode()
  running = sim
  nobodys = new Random(sim?.seed ?? 0, 0)
  // The last match is kept by `RegExp` itself.
  ;/^/.test('')
  if (sim !== null && lab !== null && isChanged(lab)) watch(sim)
}

/** Nobody's code runs for a while: the language is as it was. */
export function leaveCode(): void {
  turnTo(null)
}

/** Whose code is running. The first who changes the language asks: from then on it is watched. */
function whose(): object | null {
  if (running === null) return lab
  watch(running)
  return running.current ?? lab
}

/** Has each turn to another's code told. A run in which nobody changes the language has no need. */
function watch(sim: Simulation): void {
  let { current } = sim
  Object.defineProperty(sim, 'current', {
    enumerable: true,
    configurable: true,
    get: () => current,
    set: (next: typeof current) => {
      current = next
      turnTo(next ?? lab)
    },
  })
}

const chance = () => running?.current?.random ?? nobodys

function nowMs(): number {
  return runEpochMs + (running === null ? 0 : Math.floor(lookAtClock(running) / 1000))
}

const sinceMs = () => (running === null ? 0 : lookAtClock(running) / 1000)

/** The realm's `then` before {@link installWorld} wraps it: for the engine's own use. */
export const nativeThen = Promise.prototype.then

/** Runs a task after virtual ms, for the instance that asks. */
function later(ms: number, task: () => void): void {
  const sim = running
  if (!sim?.current?.alive) return
  const timer = { task, args: [], everyUs: 0, exclusive: false, running: false, stopped: false }
  const delayMs = toTimerDelay(
    { sim, instance: sim.current, name: 'AbortSignal.timeout', line: 0 },
    ms,
  )
  startTimer(sim, sim.current, timer, usOf(delayMs), sim.current.line)
}

/**
 * Replaces the globals of this realm, once. Only ever called inside a lab's own realm. `words` are
 * what its code shares besides them.
 */
export function installWorld(platform: Platform, words: readonly unknown[]): void {
  const realm = globalThis as unknown as Record<string, unknown>
  installNewer(realm)
  installLanguage()
  trimLanguage(realm)
  installDate(realm)
  Math.random = () => chance().float()
  installWeb(realm, { platform, chance, later, sinceMs })
  installThen()
  installStacks()
  const relied = [Array, Map, Set, Promise, Number, String, Boolean, Math, JSON, Reflect, Date]
  installBuiltins(whose, relied)
  addBuiltins([realm, ...words])
}

function installDate(realm: Record<string, unknown>): void {
  const Real = Date
  function VirtualDate(...args: unknown[]): unknown {
    if (new.target === undefined) return new Real(nowMs()).toString()
    const given = args.length === 0 ? [nowMs()] : args
    return Reflect.construct(Real, given, new.target === VirtualDate ? Real : new.target)
  }
  VirtualDate.prototype = Real.prototype
  VirtualDate.now = nowMs
  VirtualDate.parse = Real.parse
  VirtualDate.UTC = Real.UTC
  Object.defineProperty(VirtualDate, 'name', { value: 'Date' })
  Real.prototype.constructor = VirtualDate as unknown as DateConstructor
  realm.Date = VirtualDate
}
/** Answers a promise that never settles; the first of an event is told of as an error. */
function endOfChain(sim: Simulation): Promise<never> {
  const { awaits } = sim.budgets
  if (sim.awaits === awaits + 1) {
    const message = `An endless chain of promises: ${awaits} callbacks without time going on`
    const { current } = sim
    const error = new RangeError(message)
    // A link of the chain has no frame of the learner's on its stack; the last await is near it.
    const line = current?.line ?? 0
    if (line > 0) Object.assign(error, { file: `${current!.service.name}.ts`, line })
    sim.uncaught(error, current)
  }
  return new Promise(() => {})
}

type Callback = ((value: unknown) => unknown) | null | undefined

/**
 * `then` keeps the request of whoever called it, as the compiler keeps it over an `await`; a dead
 * instance's callbacks never run, and endless chains of them run out of budget.
 */
function installThen(): void {
  const wrapped = function (this: Promise<unknown>, onValue: Callback, onError: Callback) {
    const sim = running
    if (sim === null) return nativeThen.call(this, onValue, onError)
    const { request, current } = sim
    if (++sim.awaits > sim.budgets.awaits) return endOfChain(sim)
    const keep = (callback: Callback) =>
      typeof callback !== 'function'
        ? callback
        : (value: unknown) => {
            if (current !== null && !current.alive) return new Promise(() => {})
            sim.request = request
            return callback(value)
          }
    return nativeThen.call(this, keep(onValue), keep(onError))
  }
  Object.defineProperty(Promise.prototype, 'then', { value: wrapped, writable: true })
}
