/** `sleep` and `work`. */

import { placed } from '../../engine/error-location.ts'
import type { Instance, Waiter } from '../../engine/instances/instance.ts'
import { sleep } from '../../engine/instances/timers.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { type CallSite, warn } from './call-site.ts'
import { latest, promise } from './deferred.ts'
import { at0 } from './source-line.ts'
import { checkArgument, rules } from './validate-arguments.ts'

type Word = 'sleep' | 'work'
/** Has somebody wait: the engine's way, or that of a thread. */
type Begin<Who> = (sim: Simulation, instance: Instance, ms: number, line: number, who: Who) => void
type Resolve = typeof latest.resolve

function wait<Who>(
  sim: Simulation,
  instance: Instance,
  word: Word,
  begin: Begin<Who>,
  line: number,
  givenMs: number,
  who: Who,
): void {
  if (!instance.alive) return
  const isPositive = typeof givenMs === 'number' && givenMs > 0
  const ms = isPositive ? givenMs : checkWait({ sim, instance, name: word, line }, givenMs)
  const side = sim.crashPoints.pass(instance, word, '', line)
  if (side === 1) return
  begin(sim, instance, ms, line, who)
  if (word === 'work' && ms === Number.POSITIVE_INFINITY) tellEndless(sim, instance, line)
  if (side === 2) sim.crashPoints.die(instance)
}

/** After this many waits of 0 ms at one instant, the code is assumed to be polling. */
const maxZeroWaits = 100_000
const zeroWaits = new WeakMap<Simulation, { nowUs: number; count: number }>()

/** Checks a duration that is not a positive number, and returns the duration to use. */
function checkWait(site: CallSite, ms: number): number {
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
    warn(site, 'polling', () => `${problem} Wait for at least 1 ms in each iteration.`)
  }
  return checkArgument(site, 'ms', name === 'sleep' ? rules.delay : rules.duration, ms)
}

/** An instance has one processor: nothing else ever gets it. */
function tellEndless(sim: Simulation, instance: Instance, line: number): void {
  const message = `work(Infinity) never ends: ${instance.name} works on nothing else from here on`
  sim.uncaught(placed(new RangeError(message), instance.program, line), instance)
}

/** One of these words as all coroutines of a run have it. */
export function yieldedWait(
  sim: Simulation,
  word: Word,
  begin: Begin<Waiter>,
): (line: number, ms: number) => void {
  return (line, ms) => wait(sim, sim.handled!.at!, word, begin, line, ms, sim.handled!)
}

/** These words, of one life. */
export function timeWords(
  sim: Simulation,
  instance: Instance,
  work: Begin<Resolve>,
): Record<string, unknown> {
  const promised = (word: Word, begin: Begin<Resolve>) => (line: number, ms: number) => {
    const over = promise()
    wait(sim, instance, word, begin, line, ms, latest.resolve)
    return over
  }
  const $sleep = promised('sleep', sleep)
  const $work = promised('work', work)
  return { $sleep, sleep: at0($sleep), $work, work: at0($work) }
}
