/** The built-in checks, which compare what clients observed with and without a fault. */
import type { VerificationFailure } from '../../../model/protocol/fault-verification-types.ts'
import type { BuiltinCheckId, Fault } from '../../../model/sdk/orrery.d.ts'
import { groupBy } from '../../../model/trace/collections.ts'
import { getUniqueFaultTargetName } from '../../../model/trace/fault-target-names.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'
import { pluralize } from '../../../model/trace/text/format-value.ts'
import { listCallViews } from '../../../simulation/judging/checks/call-views.ts'
import type { Outage, PlannedFault } from './plan-faults.ts'

export interface ClientRequest {
  /** The load and the method, as in `buyers.sell`. */
  readonly type: string
  readonly sentMs: number
  /** The end of the run if the request is pending. */
  readonly endMs: number
  readonly status: 'ok' | 'failed' | 'pending'
  /** The instances that worked on the request. Only a baseline records them. */
  readonly instances: ReadonlySet<string>
}

/** A message if the check fails, null if it passes, or `skipped` if the run has too little data. */
type Verdict = { readonly message: string } | 'skipped' | null

/** A pending request counts as stuck only after this long. */
const minStuckMs = 1_000
/** The system has at least this long to recover after a fault has healed. */
const minRecoveryMs = 250
/** Smaller numbers of requests or failures are too random to judge. */
const minRequests = 5
/** The error rate may exceed that of the baseline by this much after recovery. */
const toleratedErrorRate = 0.25
/** An outage may fail this many times the instance's share of the requests. */
const toleratedShareFactor = 2

const noInstances: ReadonlySet<string> = new Set()

/** Copies the requests of the loads out of a trace, whose memory the next run reuses. */
export function readClientRequests(
  trace: TraceReader,
  endMs: number,
  isBaseline: boolean,
): ClientRequest[] {
  const instances = isBaseline ? findInstancesByRequest(trace) : null
  return listCallViews(trace)
    .filter(({ event }) => trace.lane(trace.instance(event)).kind === 'load')
    .map((call) => ({
      type: `${call.from}.${call.method}`,
      sentMs: call.sentMs,
      endMs: call.endMs ?? endMs,
      status: call.outcome === 'ok' || call.outcome === 'pending' ? call.outcome : 'failed',
      instances: instances?.get(call.request) ?? noInstances,
    }))
}

function findInstancesByRequest(trace: TraceReader): Map<number, Set<string>> {
  const names = trace.lanes.map((lane) => getUniqueFaultTargetName(lane, trace.lanes))
  const found = new Map<number, Set<string>>()
  for (let row = 1; row <= trace.count; row++) {
    const request = trace.request(row)
    if (request === 0) continue
    const instances = found.get(request) ?? new Set()
    found.set(request, instances.add(names[trace.instance(row)]!).add(names[trace.peer(row)]!))
  }
  return found
}

const countFailed = (requests: readonly ClientRequest[]) =>
  requests.filter(({ status }) => status === 'failed').length
const formatMs = (ms: number) => `${Math.round(ms)} ms`

/** A partition lasts up to twice as long for a message, because retransmissions back off. */
const getHealTimeMs = ({ fault, fromMs, untilMs }: PlannedFault): number =>
  fault.kind === 'partition' ? untilMs + (untilMs - fromMs) : untilMs

/** A request is stuck if it has waited much longer than a backlog can explain. */
function checkUnfinishedRequests(
  requests: readonly ClientRequest[],
  baseline: readonly ClientRequest[],
  { fromMs, untilMs }: Outage,
  endMs: number,
): Verdict {
  const slowestMs = baseline
    .filter(({ status }) => status !== 'pending')
    .reduce((slowest, request) => Math.max(slowest, request.endMs - request.sentMs), 0)
  const limitMs = Math.max(minStuckMs, 2 * slowestMs + (untilMs - fromMs))
  if (endMs - untilMs < limitMs) return 'skipped'
  const stuck = requests.filter(
    ({ status, sentMs }) => status === 'pending' && endMs - sentMs >= limitMs,
  )
  const [first] = stuck
  if (first === undefined) return null
  return {
    message:
      `${pluralize(stuck.length, 'request')} had no response when the run ended at ` +
      `${formatMs(endMs)}. The first is ${first.type}, sent at ${formatMs(first.sentMs)}.`,
  }
}

/** Judges each type of request separately, so that healthy reads cannot hide failing writes. */
function checkRecovery(
  requests: readonly ClientRequest[],
  baseline: readonly ClientRequest[],
  planned: PlannedFault,
): Verdict {
  const { replicas } = planned
  const healedMs = getHealTimeMs(planned)
  // An instance that stays down may keep failing an equal share of the requests, as a shard does.
  const toleratedRate = toleratedErrorRate + (replicas === undefined ? 0 : 1 / replicas)
  const situation =
    replicas === undefined
      ? `The fault had healed by ${formatMs(healedMs)}`
      : `The crash left ${replicas - 1} of the service's ${replicas} instances running`
  let verdict: Verdict = 'skipped'
  for (const [type, ofType] of groupBy(requests, (request) => request.type)) {
    const fromMs = Math.max(healedMs + minRecoveryMs, (healedMs + ofType.at(-1)!.sentMs) / 2)
    const isLate = (request: ClientRequest) =>
      request.type === type && request.sentMs >= fromMs && request.status !== 'pending'
    const [late, expected] = [ofType.filter(isLate), baseline.filter(isLate)]
    if (late.length < minRequests || expected.length === 0) continue
    verdict = null
    const failed = countFailed(late)
    const excessRate = failed / late.length - countFailed(expected) / expected.length
    if (failed < minRequests || excessRate <= toleratedRate) continue
    return {
      message:
        `${situation}, but ${failed} of the ${late.length} ` +
        `${type} requests after ${formatMs(fromMs)} failed. Without the fault, ` +
        `${countFailed(expected)} of ${expected.length} fail.`,
    }
  }
  return verdict
}

/** Returns the instance that a fault makes unavailable to everything else, if there is one. */
function findUnavailableInstance(fault: Fault): string | null {
  if (fault.kind === 'partition') return fault.b === '*' && fault.a !== 'broker' ? fault.a : null
  if (fault.kind !== 'crash' && fault.kind !== 'pause') return null
  return fault.target === 'broker' || fault.target.includes('/') ? null : fault.target
}

/** An instance's share is the requests that it works on in the same period without the fault. */
function checkLostRequests(
  requests: readonly ClientRequest[],
  baseline: readonly ClientRequest[],
  planned: PlannedFault,
): Verdict {
  const instance = findUnavailableInstance(planned.fault)
  if (instance === null || planned.replicas !== undefined) return null
  const overlaps = ({ sentMs, endMs }: ClientRequest) =>
    sentMs <= planned.untilMs && endMs >= planned.fromMs
  const [during, expected] = [requests.filter(overlaps), baseline.filter(overlaps)]
  const share = expected.filter(({ instances }) => instances.has(instance)).length
  // A closed-loop client sends more requests when they fail quickly, so the counts are scaled.
  const scale = Math.min(1, expected.length / Math.max(1, during.length))
  const lost = countFailed(during) * scale - countFailed(expected)
  if (lost <= toleratedShareFactor * share + minRequests) return null
  return {
    message:
      `${countFailed(during)} of ${during.length} requests failed while ${instance} was ` +
      `unavailable. Without the fault, it works on only ${share} of the ${expected.length} ` +
      `requests in that period, and ${countFailed(expected)} fail.`,
  }
}

export interface RequestCheckResults {
  readonly failures: readonly VerificationFailure[]
  readonly skippedChecks: readonly BuiltinCheckId[]
}

/**
 * Evaluates the checks on the requests of a run. A run without an additional fault is its own
 * baseline. The requests are null if the trace is truncated.
 */
export function evaluateRequestChecks(
  requests: readonly ClientRequest[] | null,
  baseline: readonly ClientRequest[] | null,
  planned: PlannedFault | null,
  endMs: number,
): RequestCheckResults {
  if (requests === null || baseline === null)
    return { failures: [], skippedChecks: ['unfinished-requests', 'recovery', 'lost-requests'] }
  const healedMs = planned === null ? 0 : getHealTimeMs(planned)
  const outage = { fromMs: planned?.fromMs ?? 0, untilMs: healedMs }
  const verdicts: [BuiltinCheckId, Verdict][] = [
    ['unfinished-requests', checkUnfinishedRequests(requests, baseline, outage, endMs)],
    ['recovery', planned && checkRecovery(requests, baseline, planned)],
    ['lost-requests', planned && checkLostRequests(requests, baseline, planned)],
  ]
  return {
    failures: verdicts.flatMap(([check, verdict]): VerificationFailure[] =>
      verdict === null || verdict === 'skipped' ? [] : [{ type: 'builtin', check, ...verdict }],
    ),
    skippedChecks: verdicts.filter(([, verdict]) => verdict === 'skipped').map(([check]) => check),
  }
}
