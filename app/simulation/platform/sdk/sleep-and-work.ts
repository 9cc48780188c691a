/** Implements the SDK's `sleep` and `work` functions. */

import type { SdkGroupBindings } from '../../../model/sdk/manifest.ts'
import type { WorkOptions } from '../../../model/sdk/orrery.d.ts'
import type { AwaitContinuation, ServiceInstance } from '../../engine/instances/instance.ts'
import { scheduleSleep } from '../../engine/instances/timers.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { withSourceLocation } from '../../engine/source-locations.ts'
import { createArgumentError, type SdkCallSite, warnAtCallSite } from './call-site.ts'
import { createDeferredPromise, latestPromiseResolvers } from './deferred-promise.ts'
import { workOptionRules } from './option-schemas.ts'
import { omitSourceLineArgument } from './source-line-tracking.ts'
import { checkArgument, checkOptions, commonArgumentRules } from './validate-arguments.ts'

type WaitKind = 'sleep' | 'work'
/** Starts a wait. The engine and the worker threads have different implementations. */
type StartWait<Target> = (
  sim: Simulation,
  instance: ServiceInstance,
  ms: number,
  line: number,
  waiter: Target,
) => void

/** The ways in which a host starts a wait. Only `work` can block. */
export interface WaitStarters<Target> {
  readonly start: StartWait<Target>
  readonly startBlocking?: StartWait<Target>
}
type Resolve = typeof latestPromiseResolvers.resolve

function wait<Target>(
  sim: Simulation,
  instance: ServiceInstance,
  kind: WaitKind,
  starters: WaitStarters<Target>,
  line: number,
  givenMs: number,
  options: unknown,
  waiter: Target,
): void {
  if (!instance.alive) return
  const isPositive = typeof givenMs === 'number' && givenMs > 0
  const ms = isPositive ? givenMs : checkWait({ sim, instance, name: kind, line }, givenMs)
  const begin =
    options === undefined
      ? starters.start
      : selectStarter({ sim, instance, name: kind, line }, starters, options)
  const side = sim.crashPoints.countCall(instance, kind, '', line)
  if (side === 1) return
  begin(sim, instance, ms, line, waiter)
  if (kind === 'work' && ms === Number.POSITIVE_INFINITY) reportInfiniteWork(sim, instance, line)
  if (side === 2) sim.crashPoints.crashAfterCall(instance)
}

function selectStarter<Target>(
  site: SdkCallSite,
  { start, startBlocking }: WaitStarters<Target>,
  options: unknown,
): StartWait<Target> {
  if (startBlocking === undefined) {
    const advice = "To cancel a wait, use setTimeout from 'node:timers/promises' with a signal."
    throw createArgumentError(site, `there is no second argument. ${advice}`)
  }
  const checked = checkOptions(site, workOptionRules, options as WorkOptions)
  return checked?.blocking ? startBlocking : start
}

/** After this many waits of 0 ms at one instant, the code is assumed to be polling. */
const maxZeroWaits = 100_000
const zeroWaits = new WeakMap<Simulation, { nowUs: number; count: number }>()

/** Checks a duration that is not a positive number, and returns the duration to use. */
function checkWait(site: SdkCallSite, ms: number): number {
  const { sim, name } = site
  let waits = zeroWaits.get(sim)
  if (waits === undefined) {
    waits = { nowUs: sim.now, count: 0 }
    zeroWaits.set(sim, waits)
  }
  waits.count = waits.nowUs === sim.now ? waits.count + 1 : 1
  waits.nowUs = sim.now
  if (waits.count === maxZeroWaits) {
    const problem =
      'a wait of 0 ms takes no virtual time, so a loop that polls with it stops the clock.'
    warnAtCallSite(site, 'polling', () => `${problem} Wait for at least 1 ms in each iteration.`)
  }
  return checkArgument(
    site,
    'ms',
    name === 'sleep' ? commonArgumentRules.delay : commonArgumentRules.duration,
    ms,
  )
}

/** Reports `work(Infinity)`, which occupies a core of the instance permanently. */
function reportInfiniteWork(sim: Simulation, instance: ServiceInstance, line: number): void {
  const message = `work(Infinity) never finishes, so it permanently occupies a core of ${instance.name}. Pass a finite duration.`
  sim.uncaught(withSourceLocation(new RangeError(message), instance.program, line), instance)
}

/** Creates the coroutine variant of `sleep` or `work`, which all instances of a run share. */
export function createCoroutineSleepOrWork(
  sim: Simulation,
  kind: WaitKind,
  starters: WaitStarters<AwaitContinuation>,
): (line: number, ms: number, options?: unknown) => void {
  return (line, ms, options) =>
    wait(sim, sim.currentCall!.at!, kind, starters, line, ms, options, sim.currentCall!)
}

/** Creates `sleep` and `work` for an instance. */
export function createSleepAndWorkBindings(
  sim: Simulation,
  instance: ServiceInstance,
  work: WaitStarters<Resolve>,
): SdkGroupBindings<'time'> {
  const createAsyncWait =
    (kind: WaitKind, starters: WaitStarters<Resolve>) =>
    (line: number, ms: number, second?: unknown, third?: unknown) => {
      // As the callback of `map`, the function also receives an index and the array.
      const options = Array.isArray(third) ? undefined : second
      const done = createDeferredPromise()
      wait(sim, instance, kind, starters, line, ms, options, latestPromiseResolvers.resolve)
      return done
    }
  const $sleep = createAsyncWait('sleep', { start: scheduleSleep })
  const $work = createAsyncWait('work', work)
  return {
    $sleep,
    sleep: omitSourceLineArgument($sleep),
    $work,
    work: omitSourceLineArgument($work),
  }
}
