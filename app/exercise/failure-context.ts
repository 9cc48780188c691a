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
  /** Returns undefined for a file that the learner cannot edit. */
  readonly readLearnerFile: (file: string) => string | undefined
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
  // An added fault can cause the failure of an earlier request, as a crash that loses its data
  // does.
  const added = addedFaults.some(isEarlier) ? addedFaults.filter(isEarlier) : addedFaults
  // An `eventually` check judges the final state, which the request's last step has produced.
  const moment = run.concernsWholeRun ? Math.max(event, requestRows.at(-1) ?? 0) : event
  const isWholeRequest = requestRows.length > 0 && (moment > event || startsRequest(trace, event))
  const causes = isWholeRequest ? requestRows : hasMoment ? findCausalChain(trace, event, 200) : []
  return {
    event: moment,
    atMs: hasMoment ? trace.time(moment) / 1000 : null,
    faults: [...scenarioFaults.filter(isEarlier), ...added],
    location: findLastLearnerLine(run, causes),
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

/** A write explains a failure better than another call, and a call better than any other step. */
function rankEvent(trace: TraceReader, row: number): number {
  const kind = trace.kind(row)
  if (kind === EventKind.query) {
    const sql = trace.name(row)
    if (/^\s*(insert|update|delete|merge)\b/i.test(sql)) return 3
    return /^(begin|commit|rollback)$/.test(sql) ? 1 : 2
  }
  if (kind === EventKind.send || kind === EventKind.publish) return 2
  return kind === EventKind.reply ? 0 : 1
}

/** A response has no line in the trace, so it is attributed to the start of its handler. */
function findHandlerLine(source: string, method: string): number {
  return source.split('\n').findIndex((line) => line.includes(`handle('${method}'`)) + 1
}

function findLastLearnerLine(
  { trace, readLearnerFile }: FailingRun,
  rows: readonly number[],
): FailureContext['location'] {
  let best: { rank: number; location: FailureContext['location'] } = { rank: 0, location: null }
  for (const row of rows) {
    const lane = trace.lane(trace.instance(row))
    const file = trace.module(row) ?? `${lane.service}.ts`
    const source = lane.kind === 'service' ? readLearnerFile(file) : undefined
    const rank = rankEvent(trace, row)
    if (source === undefined || rank < best.rank) continue
    const isReply = trace.kind(row) === EventKind.reply
    const line = isReply ? findHandlerLine(source, trace.name(row)) : trace.line(row)
    if (line > 0) best = { rank, location: { file, line, atMs: trace.time(row) / 1000 } }
  }
  return best.location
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
