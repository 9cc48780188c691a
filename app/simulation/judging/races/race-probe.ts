/** What the search for races reads from a finished run. */

import { EventKind } from '../../../model/trace/format.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'
import type { Activity } from './list-activities.ts'
import { listActivities } from './list-activities.ts'
import { isErrorResponse } from './list-counted-checks.ts'
import type { Interruption } from './list-interruptions.ts'
import { listInterruptions } from './list-interruptions.ts'

export interface ProbeRequest {
  /** Asks for the ways to interrupt the run. */
  readonly interruptions?: {
    readonly ownLines?: readonly string[]
    readonly onlyDuplicates?: boolean
  }
  /** Asks for the activities that overlap this period. */
  readonly period?: { readonly fromUs: number; readonly toUs: number }
}

/** What the definition of the lab adds to a request. */
export interface ProbeScope {
  readonly services: readonly string[]
  readonly maxHoldMs: number | undefined
}

export interface Probe {
  readonly maxHoldUs: number
  readonly interruptions: readonly Interruption[]
  readonly activities: readonly Activity[]
  /** The times at which something gave up waiting. */
  readonly timeoutsUs: readonly number[]
  readonly deadlocks: number
  /** An estimate of the work of the run, which is 1 for a small one. */
  readonly size: number
}

/** Unless a lab or an exercise states an assumption, a step can be delayed for this long. */
const defaultMaxHoldMs = 1_500
const maxActivitiesInPeriod = 400
/** A statement takes as long as about 70 other events. */
const eventsPerStatement = 70
const eventsOfSmallRun = 10_000

/** Code can also give up by itself, as with `Promise.race` and a timer. */
function isErrorAfterTimer(trace: TraceReader, row: number): boolean {
  if (!isErrorResponse(trace, row)) return false
  const isAtOnce = (cause: number) => cause > 0 && trace.time(cause) === trace.time(row)
  for (let cause = trace.parent(row); isAtOnce(cause); cause = trace.parent(cause))
    if (trace.kind(cause) === EventKind.wake || trace.kind(cause) === EventKind.fire) return true
  return false
}

export function probeRun(
  trace: TraceReader,
  { interruptions, period }: ProbeRequest,
  { services, maxHoldMs = defaultMaxHoldMs }: ProbeScope,
): Probe {
  const timeoutsUs: number[] = []
  let [deadlocks, statements] = [0, 0]
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kind(row)
    if (kind === EventKind.query) statements++
    else if (kind === EventKind.requeue) timeoutsUs.push(trace.time(row))
    else if (isErrorAfterTimer(trace, row)) timeoutsUs.push(trace.time(row))
    else if (kind === EventKind.reject || kind === EventKind.refuse) {
      const { code = '' } = trace.payload(row) as { code?: string }
      if (code === '40P01') deadlocks++
      else if (/^(timeout|aborted|57014|55P03|25P0[34])$/.test(code))
        timeoutsUs.push(trace.time(row))
    }
  }
  const isInPeriod = ({ startUs, endUs, steps, service }: Activity) =>
    (steps.length > 0 || services.includes(service)) &&
    endUs >= period!.fromUs &&
    startUs <= period!.toUs
  const { ownLines, onlyDuplicates = false } = interruptions ?? {}
  const maxHoldUs = maxHoldMs * 1000
  const options = {
    services: new Set(services),
    ownLines: new Set(ownLines),
    maxHoldUs,
    onlyDuplicates,
  }
  return {
    maxHoldUs,
    interruptions: interruptions ? listInterruptions(trace, options) : [],
    activities: period
      ? listActivities(trace).filter(isInPeriod).slice(0, maxActivitiesInPeriod)
      : [],
    timeoutsUs,
    deadlocks,
    size: Math.max(1, (trace.count + eventsPerStatement * statements) / eventsOfSmallRun),
  }
}
