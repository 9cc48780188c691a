/** Finds the faults that led to a failure and the learner's line that was involved in it. */
import type { FailureContext } from '../protocol/exercise-types.ts'
import type { Fault } from '../sdk/orrery.d.ts'
import { findCausalChain } from '../trace/causal-chain.ts'
import { EventKind } from '../trace/format.ts'
import type { TraceReader } from '../trace/reader.ts'

export interface FailingRun {
  readonly trace: TraceReader
  /** The row of the witness. A witness that names no event has the last row. */
  readonly event: number
  /** True for an `eventually` check, which any fault in the run can affect. */
  readonly concernsWholeRun: boolean
  /** The triggered faults of the scenario, and those that grading added. */
  readonly scenarioFaults: readonly Fault[]
  readonly addedFaults: readonly Fault[]
  readonly isLearnerFile: (file: string) => boolean
}

export function findFailureContext(run: FailingRun): Omit<FailureContext, 'measured'> {
  const { trace, event, scenarioFaults, addedFaults } = run
  const hasMoment = event > 0 && event < trace.count
  const requestRows = hasMoment ? listRequestRows(trace, event) : []
  // A witness often names the start of a request that failed later.
  const lastRow =
    hasMoment && !run.concernsWholeRun ? Math.max(event, requestRows.at(-1) ?? 0) : trace.count
  const all = [...scenarioFaults, ...addedFaults]
  const isEarlier = (fault: Fault) => precedesRow(trace, fault, all, lastRow)
  // An added fault can cause the failure of an earlier request, as a crash that loses its data does.
  const added = addedFaults.some(isEarlier) ? addedFaults.filter(isEarlier) : addedFaults
  const causes = hasMoment ? findCausalChain(trace, event, 200) : []
  return {
    atMs: hasMoment ? trace.time(event) / 1000 : null,
    faults: [...scenarioFaults.filter(isEarlier), ...added],
    location: findLastLearnerLine(
      run,
      hasMoment && startsRequest(trace, event) ? requestRows : causes,
    ),
  }
}

function startsRequest(trace: TraceReader, row: number): boolean {
  const kind = trace.kind(row)
  const isCall = kind === EventKind.send || kind === EventKind.arrive
  return isCall && trace.lane(trace.instance(row)).kind === 'load'
}

function listRequestRows(trace: TraceReader, event: number): number[] {
  const request = startsRequest(trace, event) ? event : trace.request(event)
  if (request === 0) return []
  return listRows(trace, request, (row) => trace.request(row) === request)
}

function listRows(trace: TraceReader, first: number, matches: (row: number) => boolean): number[] {
  const rows: number[] = []
  for (let row = first; row <= trace.count; row++) if (matches(row)) rows.push(row)
  return rows
}

/** The line of these events is that of an SDK call, whereas others have their handler's line. */
const callKinds: ReadonlySet<number> = new Set([
  EventKind.send,
  EventKind.publish,
  EventKind.query,
  EventKind.uncaught,
])

function findLastLearnerLine(
  { trace, isLearnerFile }: FailingRun,
  rows: readonly number[],
): FailureContext['location'] {
  const located = rows.flatMap((row) => {
    const kind = trace.kind(row)
    const lane = trace.lane(kind === EventKind.arrive ? trace.peer(row) : trace.instance(row))
    const file = trace.module(row) ?? `${lane.service}.ts`
    const line = trace.line(row)
    if (lane.kind !== 'service' || line === 0 || !isLearnerFile(file)) return []
    const isCall = callKinds.has(kind) && !/^(begin|commit|rollback)$/.test(trace.name(row))
    return { isCall, location: { file, line, atMs: trace.time(row) / 1000 } }
  })
  return (located.findLast(({ isCall }) => isCall) ?? located.at(-1))?.location ?? null
}

/** A fault that cannot be found in the trace counts as earlier, so that no cause is omitted. */
function precedesRow(
  trace: TraceReader,
  fault: Fault,
  all: readonly Fault[],
  row: number,
): boolean {
  const trigger = fault.kind === 'crash' ? fault.when : fault
  if ('atMs' in trigger) return trigger.atMs * 1000 <= trace.time(row)
  if ('fromMs' in trigger) return trigger.fromMs * 1000 <= trace.time(row)
  if ('event' in trigger) return trigger.event <= row
  return (findTriggerRow(trace, fault, all) ?? 0) <= row
}

function findTriggerRow(trace: TraceReader, fault: Fault, all: readonly Fault[]) {
  const isLane = (index: number, target: string) => {
    const { name, service } = trace.lane(index)
    return target === name || target === service
  }
  if (fault.kind === 'crash') {
    const isCrashAtCall = (row: number) =>
      trace.kind(row) === EventKind.crash &&
      isLane(trace.instance(row), fault.target) &&
      /^(before|after) /.test(String(trace.payload(row)))
    return listRows(trace, 1, isCrashAtCall)[0]
  }
  if (!('from' in fault) || fault.kind === 'deliver') return undefined
  const { kind, from, to, nth } = fault
  const earlier = all.filter(
    (other) => other.kind === kind && other.from === from && other.to === to && other.nth < nth,
  )
  const isOnLink = (row: number) =>
    trace.kind(row) === EventKind[kind] &&
    isLane(trace.instance(row), from) &&
    isLane(trace.peer(row), to)
  return listRows(trace, 1, isOnLink)[earlier.length]
}
