/** One clock for all threads of a run. */
import type { WallClock } from '../../app/threads/real-time-simulation.ts'

/** Memory for the instant at which a run starts; 0 until it does. */
export const originMemory = (): SharedArrayBuffer => new SharedArrayBuffer(8)

/** µs of the machine's monotonic clock, which is the same for all threads of a process. */
const offsetUs = Number(process.hrtime.bigint()) / 1000 - performance.now() * 1000
const machineUs = (): number => performance.now() * 1000 + offsetUs

/** Starts the run now. */
export function startClock(memory: SharedArrayBuffer): void {
  new Float64Array(memory)[0] = machineUs()
}

/** The run's clock as this thread reads it: it stands at 0 until the run starts. */
export function wallClock(memory: SharedArrayBuffer): WallClock {
  const origin = new Float64Array(memory)
  return () => {
    const began = origin[0]!
    return began === 0 ? 0 : Math.max(0, machineUs() - began)
  }
}
