/** Finds the faults of a run and the requests that failed during them, which every figure shows. */
import { EventKind } from './format.ts'
import { OutageIndex } from './indexes/outages.ts'
import type { TraceReader } from './reader.ts'
import { readResponseStatus } from './response-status.ts'

export interface FaultMark {
  readonly kind: 'crash' | 'pause' | 'slow' | 'partition' | 'skew' | 'drop' | 'duplicate' | 'delay'
  /** The machine or the sender. A side of a partition can also be a service or a place. */
  readonly target: string
  /** The receiver, or the other side of a partition, where `*` stands for all machines. */
  readonly peer: string
  /** The fault covers the rows `[from, to)`. They are equal for a fault that has no duration. */
  readonly from: number
  readonly to: number
}

/** A client's request, from the row that sent it to the row at which it failed. */
interface FailedRequest {
  readonly event: number
  readonly endEvent: number
}

export interface FaultMarks {
  /** In the order in which they began. */
  readonly faults: readonly FaultMark[]
  readonly failures: readonly FailedRequest[]
}

const maxNamedFaults = 2
/** The codes of a call without a response, and of a broken or refused database connection. */
const unavailableCode = /^(refused|timeout|lost|08...|57P0.)$/

export const isDuring = (
  faults: readonly FaultMark[],
  { event, endEvent }: FailedRequest,
): boolean => faults.some(({ from, to }) => from <= endEvent && event < to)

export function collectFaultMarks(trace: TraceReader): FaultMarks {
  const faults = [...listLastingFaults(trace), ...listInstantFaults(trace)].sort(
    (a, b) => a.from - b.from,
  )
  if (faults.length === 0) return { faults, failures: [] }
  const failures = listFailedRequests(trace).filter((request) => isDuring(faults, request))
  return { faults, failures }
}

function listLastingFaults(trace: TraceReader): FaultMark[] {
  const outages = new OutageIndex(trace)
  outages.extend(trace.count)
  return outages.all.flatMap(({ kind, lane, peer, from, to }): FaultMark | [] => {
    if (kind === 'starting' || kind === 'draining' || kind === 'gone') return []
    if (kind !== 'partition') return { kind, target: trace.lane(lane).name, peer: '', from, to }
    // The lanes are only the first match of each side, so the payload is more exact.
    const named = String(trace.payload(from)).split(' – ')
    const sides = named.length === 2 ? named : [lane, peer].map((id) => trace.lane(id).name || '*')
    if (sides[0] === '*') sides.reverse()
    return { kind, target: sides[0]!, peer: sides[1]!, from, to }
  })
}

function listInstantFaults(trace: TraceReader): FaultMark[] {
  const faults: FaultMark[] = []
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kindName(row)
    if (kind !== 'skew' && kind !== 'drop' && kind !== 'duplicate' && kind !== 'delay') continue
    // Crashes and partitions also drop and delay messages, but they have their own marks.
    const isEffect =
      (kind === 'drop' || kind === 'delay') && !String(trace.payload(row)).startsWith('fault')
    if (isEffect) continue
    const [target, peer] = [trace.lane(trace.instance(row)).name, trace.lane(trace.peer(row)).name]
    faults.push({ kind, target, peer, from: row, to: row })
  }
  return faults
}

/**
 * Lists the clients' requests that ended in an error after a machine failed to answer. A deliberate
 * rejection, such as that of a rate limiter, is therefore not included.
 */
function listFailedRequests(trace: TraceReader): FailedRequest[] {
  const lastUnanswered = new Map<number, number>()
  const ended = new Set<number>()
  const failures: FailedRequest[] = []
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kind(row)
    if (kind === EventKind.reject || kind === EventKind.refuse) {
      const { code } = (trace.payload(row) ?? {}) as { code?: unknown }
      if (unavailableCode.test(String(code))) lastUnanswered.set(trace.request(row), row)
    }
    if (kind < EventKind.reply || kind > EventKind.reject) continue
    const call = trace.value(row)
    if (call < 1 || (lastUnanswered.get(trace.request(row)) ?? 0) < call) continue
    if (trace.lane(trace.instance(call)).kind !== 'load' || ended.has(call)) continue
    // A load that calls a service directly learns the outcome when the handler ends.
    if (kind < EventKind.resume && trace.kind(call) !== EventKind.arrive) continue
    ended.add(call)
    const isError = kind === EventKind.fail || kind === EventKind.reject
    if (isError || (readResponseStatus(trace, row)?.code ?? 0) >= 500)
      failures.push({ event: call, endEvent: row })
  }
  return failures
}

/** Names the latest faults that are active at a row or, if none is, the one that ended last. */
export function summarizeFaults(
  { faults, failures }: FaultMarks,
  row: number,
): { named: FaultMark[]; otherCount: number; failedCount: number } {
  const begun = faults.filter(({ from }) => from <= row)
  const active = begun.filter(({ to }) => row < to)
  const named =
    active.length > 0 ? active.slice(-maxNamedFaults) : begun.sort((a, b) => a.to - b.to).slice(-1)
  const failedCount = failures.filter(({ endEvent }) => endEvent <= row).length
  return { named, otherCount: begun.length - named.length, failedCount }
}
