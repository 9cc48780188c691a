/** Replaces the realm's clock, randomness, math, and locale with deterministic versions. */

import { fixedEpochMs, runEpochMs } from '../../../model/protocol/run-epoch.ts'
import { asyncContext, setAsyncContext } from '../../engine/async-context.ts'
import { msToUs, startTimer } from '../../engine/instances/timers.ts'
import { readWallClockUs } from '../../engine/instances/wall-clock.ts'
import { SeededRandom } from '../../engine/random.ts'
import { ScheduledActionCode } from '../../engine/scheduler/event-action-codes.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { locateLine } from '../../engine/source-locations.ts'
import { sendRefusalsTo } from '../report-refusal.ts'
import { toTimerDelay } from '../sdk/timer-delay.ts'
import { installAsyncGeneratorMethods } from './async-generators.ts'
import {
  hasModifiedBuiltins,
  installBuiltinIsolation,
  registerBuiltinObjects,
  switchBuiltinPatchesToInstance,
} from './builtin-isolation.ts'
import { readVirtualClockUs } from './clock.ts'
import type { HostFunctions } from './host-functions.ts'
import { removeUnlistedBuiltins } from './language-allowlist.ts'
import { installFixedLocale } from './locale.ts'
import { installPortableBuiltins } from './portable-builtins.ts'
import { installStackTraceFormatter } from './stack-traces.ts'
import { installTemporal } from './temporal.ts'
import { installWebGlobals } from './web-globals.ts'

/** The active simulation. A realm runs one simulation at a time. */
let running: Simulation | null = null
/** The lab definition, which owns the built-ins while no instance is running. */
let lab: object | null = null
/** The random number generator for code that runs outside an instance. */
let fallbackRandom = new SeededRandom(0, 0)
let hostFunctions: HostFunctions

/** Returns the guarded host functions, for the built-in modules. */
export const getHostFunctions = (): HostFunctions => hostFunctions

/**
 * Switches to the context of the lab's own files, to define the lab, plan a run, or evaluate
 * checks.
 */
export function enterLabContext(definition: object): void {
  lab = definition
  switchBuiltinPatchesToInstance(definition)
}

/** Sets the simulation that supplies the realm's clock and randomness. */
export function setActiveSimulation(sim: Simulation | null): void {
  leaveLabCode()
  running = sim
  sendRefusalsTo(sim)
  setAsyncContext(0, null)
  fallbackRandom = new SeededRandom(sim?.seed ?? 0, 0)
  // Reset the last match, which `RegExp` stores globally.
  ;/^/.test('')
  if (sim !== null && lab !== null && hasModifiedBuiltins(lab)) trackInstanceSwitches(sim)
}

/** Runs lab code during a run, without access to the run's clock, log, or random numbers. */
export function withoutActiveSimulation<Result>(evaluate: () => Result): Result {
  const [sim, random] = [running, fallbackRandom]
  setActiveSimulation(null)
  try {
    return evaluate()
  } finally {
    setActiveSimulation(sim)
    fallbackRandom = random
  }
}

/** Leaves lab code and restores the original built-ins. */
export function leaveLabCode(): void {
  switchBuiltinPatchesToInstance(null)
}

/**
 * Returns the owner of the running code. The first write to a built-in calls this function, which
 * starts tracking instance switches.
 */
function getCurrentOwner(): object | null {
  if (running === null) return lab
  trackInstanceSwitches(running)
  return running.current ?? lab
}

/**
 * Switches the built-ins whenever the current instance changes. Runs that never modify a built-in
 * avoid this cost.
 */
function trackInstanceSwitches(sim: Simulation): void {
  let { current } = sim
  Object.defineProperty(sim, 'current', {
    enumerable: true,
    configurable: true,
    get: () => current,
    set: (next: typeof current) => {
      current = next
      switchBuiltinPatchesToInstance(next ?? lab)
    },
  })
}

const getRandom = () => running?.current?.random ?? fallbackRandom

function nowMs(): number {
  if (running === null) return fixedEpochMs
  const clock = running.current?.replica.wallClock ?? null
  return runEpochMs + Math.floor(readWallClockUs(clock, readVirtualClockUs(running)) / 1000)
}

/** Outside an instance, `performance.now()` counts from the start of the run. */
const getOriginUs = (): number => running?.current?.startedUs ?? 0
const sinceMs = () => (running === null ? 0 : (readVirtualClockUs(running) - getOriginUs()) / 1000)
const getOriginMs = (): number => runEpochMs + (running?.current?.startedWallClockUs ?? 0) / 1000

/**
 * Resolves in a later turn of the event loop, as the work of Node.js's thread pool does. The turn
 * takes no virtual time and has no trace row.
 */
export function completeOnThreadPool<Value>(value: Value): Value | Promise<Value> {
  const sim = running
  if (!sim?.current) return value
  const { current, now, span, request } = sim
  return new Promise((resolve) => {
    const complete = () => resolve(value)
    sim.scheduler.add(now, ScheduledActionCode.callback, current, complete, null, span, request)
  })
}

/**
 * The original `then`, before {@link installDeterministicGlobals} wraps it, for use by the engine.
 */
export const nativePromiseThen = Promise.prototype.then

/** Runs a task in the current instance after a delay in virtual milliseconds. */
function scheduleTimeout(ms: number, callback: () => void): void {
  const sim = running
  if (!sim?.current?.alive) return
  const { store } = asyncContext
  const task = () => {
    asyncContext.store = store
    callback()
  }
  const timer = { task, args: [], everyUs: 0, exclusive: false, running: false, stopped: false }
  const delayMs = toTimerDelay(
    { sim, instance: sim.current, name: 'AbortSignal.timeout', line: 0 },
    ms,
  )
  startTimer(sim, sim.current, timer, msToUs(delayMs), sim.current.line)
}

/**
 * Replaces the realm's globals. Call it once, and only inside a lab's realm. `sharedObjects` are
 * additional objects that all code in the realm shares.
 */
export function installDeterministicGlobals(
  platform: HostFunctions,
  sharedObjects: readonly unknown[],
): void {
  const realm = globalThis as unknown as Record<string, unknown>
  hostFunctions = platform
  installPortableBuiltins()
  installFixedLocale()
  removeUnlistedBuiltins(realm)
  installDate(realm)
  installTemporal(nowMs)
  Math.random = () => getRandom().float()
  installWebGlobals(realm, {
    platform,
    getRandom,
    scheduleTimeout,
    completeOnThreadPool,
    sinceMs,
    getOriginMs,
  })
  installThen()
  installAsyncGeneratorMethods()
  installStackTraceFormatter()
  const engineBuiltins = [
    Array,
    Map,
    Set,
    Promise,
    Number,
    String,
    Boolean,
    Math,
    JSON,
    Reflect,
    Date,
  ]
  installBuiltinIsolation(getCurrentOwner, engineBuiltins)
  registerBuiltinObjects([realm, ...sharedObjects])
}

function installDate(realm: Record<string, unknown>): void {
  const Real = Date
  function VirtualDate(...args: unknown[]): unknown {
    if (new.target === undefined) return new Real(nowMs()).toString()
    const dateArgs = args.length === 0 ? [nowMs()] : args
    return Reflect.construct(Real, dateArgs, new.target === VirtualDate ? Real : new.target)
  }
  VirtualDate.prototype = Real.prototype
  VirtualDate.now = nowMs
  VirtualDate.parse = Real.parse
  VirtualDate.UTC = Real.UTC
  Object.defineProperty(VirtualDate, 'name', { value: 'Date' })
  Real.prototype.constructor = VirtualDate as unknown as DateConstructor
  realm.Date = VirtualDate
}
/** Returns a promise that never settles. The first call in an event also reports an error. */
function abortPromiseChain(sim: Simulation): Promise<never> {
  const { awaits } = sim.budgets
  if (sim.awaits === awaits + 1) {
    const message = `Possible infinite promise chain: more than ${awaits} callbacks ran while handling one event.`
    const { current } = sim
    const error = new RangeError(message)
    // The callback's stack has no frame in learner code, so the line of the last await is used.
    const line = current?.line ?? 0
    if (line > 0) Object.assign(error, locateLine(current!.program, line))
    sim.uncaught(error, current)
  }
  return new Promise(() => {})
}

type Callback = ((value: unknown) => unknown) | null | undefined

/**
 * Wraps `then` to propagate the request context, as compiled code does across an `await`. The
 * wrapper also skips the callbacks of a crashed instance and applies the budget to infinite promise
 * chains.
 */
function installThen(): void {
  const wrapped = function (this: Promise<unknown>, onValue: Callback, onError: Callback) {
    const sim = running
    if (sim === null) return nativePromiseThen.call(this, onValue, onError)
    const { request, current } = sim
    const { line, store } = asyncContext
    if (++sim.awaits > sim.budgets.awaits) return abortPromiseChain(sim)
    const bindContext = (callback: Callback) =>
      typeof callback !== 'function'
        ? callback
        : (value: unknown) => {
            if (current !== null && !current.alive) return new Promise(() => {})
            sim.request = request
            setAsyncContext(line, store)
            return callback(value)
          }
    return nativePromiseThen.call(this, bindContext(onValue), bindContext(onError))
  }
  Object.defineProperty(Promise.prototype, 'then', { value: wrapped, writable: true })
}
