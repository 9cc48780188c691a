/** The run's time as code reads it, and what becomes of those who wait for it to pass. */
import type { Simulation } from '../../engine/simulation.ts'
import { locate } from '../locate-error.ts'

/** Looks at a clock that stands; a loop over as many items may well note the time of each. */
const mostLooks = 2_000_000

/** Endless waits a run lives through; each costs real time, and the point has been made. */
const waitsBorne = 5

/** What is said to whoever waits by looking. */
const advice =
  'Time stands still while code runs, so waiting for Date.now() to go on never ends: `await work(50)` ' +
  'uses the processor for 50 ms, `await sleep(50)` waits without it'

/** Looks that one event has taken at one instant, and how often a run was stopped doing so. */
const looks = { event: -1, nowUs: -1, count: 0 }
const waits = new WeakMap<Simulation, number>()

/** The present in virtual µs. Throws a RangeError when one event asks for it without end. */
export function lookAtClock(sim: Simulation): number {
  const { now, events } = sim
  if (now !== looks.nowUs || events !== looks.event) {
    looks.nowUs = now
    looks.event = events
    looks.count = 0
  } else if (++looks.count > mostLooks) {
    looks.count = 0
    throw endless(sim)
  }
  return now
}

function endless(sim: Simulation): RangeError {
  const count = (waits.get(sim) ?? 0) + 1
  waits.set(sim, count)
  const error = new RangeError(advice)
  if (count === waitsBorne) {
    const message = `${advice}. It came back in ${count} requests, so the run was ended.`
    const { current, recorder } = sim
    const service = current === null ? {} : { service: current.service.name }
    sim.end({ code: 'hang', message, ...locate(error), ...service, event: recorder.count })
  }
  return error
}
