/** Selects the checks that can count in a run of the search for races. */

import { hasProgrammingError } from '../../../analysis/compare/new-exception.ts'
import type { CheckResult } from '../../../model/protocol/run-types.ts'
import { isCheckViolated } from '../../../model/protocol/run-types.ts'
import { isInvariant } from '../../../model/protocol/system-description.ts'
import type { Check } from '../../../model/sdk/orrery.d.ts'
import { EventKind } from '../../../model/trace/format.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'

export function isErrorResponse(trace: TraceReader, row: number): boolean {
  const kind = trace.kind(row)
  if (kind !== EventKind.reply) return kind === EventKind.fail
  const { status = 0 } = (trace.payload(row) ?? {}) as { status?: number }
  return status >= 500
}

/** SQLSTATE class 23 covers constraints, and class 40 deadlocks and serialization failures. */
const isConflict = (trace: TraceReader, row: number): boolean =>
  trace.kind(row) === EventKind.refuse &&
  /^(?:23|40)/.test((trace.payload(row) as { code: string }).code)

/** Returns whether a request has failed with an error that no delay can cause by itself. */
function hasFailedInConflict(trace: TraceReader, request: number): boolean {
  let [hasCause, hasFailed] = [false, false]
  for (let row = request; row <= trace.count; row++) {
    if (trace.request(row) !== request) continue
    hasCause ||= isConflict(trace, row) || hasProgrammingError(trace, row)
    const kind = trace.kind(row)
    if ((kind !== EventKind.reply && kind !== EventKind.fail) || trace.value(row) !== request)
      continue
    // A request has succeeded even if its duplicate has failed.
    if (!isErrorResponse(trace, row)) return false
    hasFailed = true
  }
  return hasCause && hasFailed
}

/**
 * Returns the names of the invariants. A limit on failed requests is a `performance` check, because
 * a timeout can break it, so it counts only if its witness has failed in a conflict.
 */
export function listCountedChecks(
  trace: TraceReader,
  declared: readonly Pick<Check, 'name' | 'kind' | 'role'>[],
  results: readonly CheckResult[],
): string[] {
  const counts = (check: (typeof declared)[number]): boolean => {
    if (check.role !== 'performance' || check.kind === 'sometimes') return isInvariant(check)
    const { witness } = results.find((it) => it.name === check.name && isCheckViolated(it)) ?? {}
    if (!witness) return true
    // The first event of a request does not name that request.
    return (
      witness.event > 0 && hasFailedInConflict(trace, trace.request(witness.event) || witness.event)
    )
  }
  return declared.filter(counts).map(({ name }) => name)
}
