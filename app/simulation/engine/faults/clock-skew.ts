/** Steps the wall clock of a machine or changes its rate. Timers are unaffected. */
import type { FaultOfKind } from '../../../model/sdk/fault-kinds.ts'
import { EventKind } from '../../../model/trace/format.ts'
import { describeClockSkew } from '../../../model/trace/text/describe-clock-skew.ts'
import { readWallClockUs } from '../instances/wall-clock.ts'
import type { ScheduledEvent } from '../scheduler/scheduled-event.ts'
import type { CrashFaultContext } from './crash.ts'

type SkewFault = FaultOfKind<'skew'>

/** At this drift, a clock would stand still or run twice as fast. */
const maxDriftPpm = 1_000_000
/** About 31 years, which keeps every clock an exact integer of microseconds. */
const maxStepMs = 1e12

function validateSkew({ stepMs, driftPpm }: SkewFault): void {
  if (stepMs === undefined && driftPpm === undefined)
    throw new TypeError('A skew fault needs stepMs, driftPpm, or both.')
  if (stepMs !== undefined && !(Math.abs(stepMs) <= maxStepMs)) {
    throw new TypeError(
      `The stepMs of a skew fault must be from ${-maxStepMs} to ${maxStepMs}, but is ${stepMs}.`,
    )
  }
  if (driftPpm !== undefined && !(Math.abs(driftPpm) <= maxDriftPpm)) {
    throw new TypeError(
      `The driftPpm of a skew fault must be from ${-maxDriftPpm} to ${maxDriftPpm}, but is ${driftPpm}.`,
    )
  }
}

function applySkew(sim: CrashFaultContext, { target, stepMs = 0, driftPpm }: SkewFault): void {
  for (const replica of sim.deployment.resolveTarget(target)) {
    replica.wallClock = {
      sinceUs: sim.now,
      readingUs: readWallClockUs(replica.wallClock, sim.now) + Math.round(stepMs * 1000),
      driftPpm: driftPpm ?? replica.wallClock?.driftPpm ?? 0,
    }
    const cache = sim.storeLog?.history.caches.findLast(
      ({ lane }) => lane === replica.instance.lane,
    )
    cache?.clocks.push(replica.wallClock)
  }
}

/** A fault at time 0 is applied before the run, so that the first line of code already sees it. */
export function prepareSkewFault(sim: CrashFaultContext, fault: SkewFault): void {
  validateSkew(fault)
  if (fault.atMs === 0) applySkew(sim, fault)
}

/** Handles a `skew` fault. */
export function onSkewFault(sim: CrashFaultContext, event: ScheduledEvent): boolean {
  const fault = event.subject as SkewFault
  if (fault.atMs !== 0) applySkew(sim, fault)
  for (const { lane } of sim.deployment.resolveTarget(fault.target)) {
    sim.triggeredFaults.add(fault)
    sim.record(EventKind.skew, lane, 0, 0, 0, 0, 0, 0)
    sim.payload(`the clock ${describeClockSkew(fault)}`)
  }
  return false
}
