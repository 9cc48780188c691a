/** Reads the virtual clock for lab code and detects busy-waiting on it. */
import { getRemainingBlockUs } from '../../engine/instances/blocked-instance.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { findErrorSourceLocation } from '../locate-error.ts'

/**
 * The limit on clock reads in one event. It is high because a long loop can timestamp each item.
 */
const maxReadsPerEvent = 2_000_000

/** The number of busy-waits after which the run is aborted, because each one costs real time. */
const maxBusyWaits = 5

const busyWaitMessage =
  'Virtual time does not advance while code runs, so a busy-wait on Date.now() never ends. Use `await work(50, { blocking: true })` to block the event loop for 50 ms, or `await sleep(50)` to wait.'

/** The number of clock reads in the current event at the current time. */
const clockReads = { event: -1, nowUs: -1, count: 0 }
const busyWaitCounts = new WeakMap<Simulation, number>()

/**
 * Returns the virtual time in microseconds. Throws a RangeError if one event reads it too often.
 */
export function readVirtualClockUs(sim: Simulation): number {
  const { now, events } = sim
  if (now !== clockReads.nowUs || events !== clockReads.event) {
    clockReads.nowUs = now
    clockReads.event = events
    clockReads.count = 0
  } else if (++clockReads.count > maxReadsPerEvent) {
    clockReads.count = 0
    throw reportBusyWait(sim)
  }
  return now + getRemainingBlockUs(sim, sim.current)
}

function reportBusyWait(sim: Simulation): RangeError {
  const count = (busyWaitCounts.get(sim) ?? 0) + 1
  busyWaitCounts.set(sim, count)
  const error = new RangeError(busyWaitMessage)
  if (count === maxBusyWaits) {
    const message = `${error.message} The run was stopped after this error occurred ${count} times.`
    const { current, recorder } = sim
    const service = current === null ? {} : { service: current.service.name }
    sim.end({
      code: 'hang',
      message,
      ...findErrorSourceLocation(error),
      ...service,
      event: recorder.count,
    })
  }
  return error
}
