/** Counts the client requests that fail in a run, and compares an answer with the reference. */

import type { CallView, Run } from '../../../model/sdk/orrery.d.ts'
import { describeStatus } from '../../../model/trace/response-status.ts'
import { formatCount } from '../../../model/trace/text/format-value.ts'
import type { ExerciseFailure } from './find-grading-failure.ts'

/** The outcomes of the requests that the loads sent in one run. */
export interface RequestTally {
  /** Excludes the requests that were sent too late to expect a response. */
  readonly total: number
  readonly failed: number
  /** The failed requests that were in flight at the moment of a crash. */
  readonly interrupted: number
  /** The trace row of the first failure that a crash did not interrupt, or 0. */
  readonly firstEvent: number
  readonly crashes: number
  readonly hasFaults: boolean
}

/** The check under which a verdict reports too many failed requests. */
export const failedRequestsCheck = {
  id: 'failed-requests',
  name: 'No more requests fail than with the reference solution',
}

/**
 * A request fails if it ends with an error or a 4xx or 5xx status, or if it is never answered. A
 * 4xx status counts because an answer could otherwise refuse everything with 429. Legitimate
 * refusals do not matter, because the reference solution makes them too.
 */
const isFailed = ({ outcome, http }: CallView): boolean =>
  outcome !== 'ok' || describeStatus(http?.status ?? 0, http?.rpcStatus).code >= 400

export function tallyRequests(run: Run, hasFaults: boolean): RequestTally {
  const overdueMs = run.endMs - Math.min(1_000, run.endMs / 4)
  const due = run
    .requests()
    .filter(({ outcome, sentMs }) => outcome !== 'pending' || sentMs <= overdueMs)
  const failed = due.filter(isFailed)
  const crashTimes = run.events('crash').map(({ atMs }) => atMs)
  // A request that is sent at the instant of the crash is refused instead of interrupted.
  const others = failed.filter(({ sentMs, endMs = run.endMs }) => {
    return !crashTimes.some((atMs) => sentMs < atMs && atMs <= endMs)
  })
  return {
    total: due.length,
    failed: failed.length,
    interrupted: failed.length - others.length,
    firstEvent: others.length === 0 ? 0 : Math.max(others[0]!.endEvent, others[0]!.event),
    crashes: crashTimes.length,
    hasFaults,
  }
}

/**
 * Returns how many failures are as good as an expected number. A count of independent events has a
 * standard deviation of about its square root.
 */
export const tolerateFailures = (expected: number): number =>
  Math.floor(expected + 2 * Math.sqrt(expected))

/** A fault that counts calls or messages affects different requests in different designs. */
const allowanceForFaults = 2

/** Returns the highest number of failed requests that is as good as the reference's result. */
function computeAllowedFailures(answer: RequestTally, reference: RequestTally): number {
  // A closed-loop load sends more requests to a faster design, so the same share may fail.
  const expected = reference.failed * Math.max(1, answer.total / Math.max(1, reference.total))
  // The requests in flight at a crash depend on the design. Batching, for example, holds more.
  const interrupted = reference.crashes > 0 ? answer.interrupted : 0
  const allowed =
    tolerateFailures(expected) + interrupted + (answer.hasFaults ? allowanceForFaults : 0)
  // No tolerance lets an answer fail every request if the reference serves some.
  return reference.failed < reference.total ? Math.min(allowed, answer.total - 1) : allowed
}

/** Returns a failure if the answer fails more requests than the reference, beyond the tolerance. */
export function compareFailedRequests(
  answer: RequestTally,
  reference: RequestTally,
): ExerciseFailure | null {
  const allowed = Math.max(0, computeAllowedFailures(answer, reference))
  if (answer.failed <= allowed) return null
  const describe = ({ failed, total }: RequestTally) =>
    `${formatCount(failed)} of ${formatCount(total)}`
  const because =
    `With your code, ${describe(answer)} requests failed. With the reference solution, ` +
    `${describe(reference)} failed in the same run. The limit is ${formatCount(allowed)}. ` +
    'Errors, timeouts, missing responses, and 4xx and 5xx responses count as failures.'
  const { id: checkId, name: check } = failedRequestsCheck
  return { check, checkId, because, event: answer.firstEvent }
}
