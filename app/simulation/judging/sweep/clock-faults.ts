/** Lists the faults of a `clocks` sweep for one instance. */
import type { Fault } from '../../../model/sdk/orrery.d.ts'

/** A small step stays within most timeouts and leases, and a large one exceeds them. */
const stepsMs = [-50, 50, -60_000, 60_000]
/** Real clocks drift far less, but a run lasts seconds and not weeks. */
const driftsPpm = [-100_000, 100_000]
const stepTimes = 10

/** Returns the offsets and drifts from the start, and then the steps at evenly spaced times. */
export function listClockFaults(target: string, endMs: number): Fault[] {
  const times = Array.from({ length: stepTimes + 1 }, (_, i) =>
    Math.round((i * endMs) / (stepTimes + 1)),
  )
  return [
    ...driftsPpm.map((driftPpm): Fault => ({ kind: 'skew', target, atMs: 0, driftPpm })),
    ...[...new Set(times)].flatMap((atMs) =>
      stepsMs.map((stepMs): Fault => ({ kind: 'skew', target, atMs, stepMs })),
    ),
  ]
}
