/** `sleep` and `work`. */
import type { Instance, Waiter } from '../engine/instance.ts'
import { placed } from '../engine/placed.ts'
import type { Simulation } from '../engine/simulation.ts'
import { sleep } from '../engine/time.ts'
import { at0 } from './located.ts'
import { latest, promise } from './promise.ts'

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
  ms: number,
  who: Who,
): void {
  if (!instance.alive) return
  const side = sim.crashPoints.pass(instance, word, '', line)
  if (side === 1) return
  begin(sim, instance, ms, line, who)
  if (word === 'work' && ms === Number.POSITIVE_INFINITY) tellEndless(sim, instance, line)
  if (side === 2) sim.crashPoints.die(instance)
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
