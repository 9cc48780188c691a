/** Groups the requests of a run that failed by their target and their status. */

import { EventKind } from '../../model/trace/format.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { readResponseStatus } from '../../model/trace/response-status.ts'

export interface FailedRequestGroup {
  /** The route or the method, such as `POST /orders`. */
  readonly name: string
  /** An HTTP status, an RPC's status, or the code of a call's failure, such as `timeout`. */
  readonly status: number | string
  readonly count: number
  readonly firstRow: number
}

/** An edit shifts the random latencies, so a smaller increase means nothing. */
const minGrowthFactor = 1.5

/** HTTP responses count between services too. Other failures count if a client observes them. */
function readFailure(trace: TraceReader, row: number): FailedRequestGroup['status'] | undefined {
  const kind = trace.kind(row)
  if (kind === EventKind.reply || kind === EventKind.fail) {
    const status = readResponseStatus(trace, row)
    if (status !== null)
      return status.code >= 400 ? Number(status.label) || status.label : undefined
    return kind === EventKind.fail && trace.lane(trace.peer(row)).kind === 'load'
      ? 'failed'
      : undefined
  }
  if (kind !== EventKind.reject || trace.lane(trace.instance(row)).kind !== 'load') return undefined
  const { code } = (trace.payload(row) ?? {}) as { code?: string }
  // The handler's own event has already counted this failure.
  return code === 'failed' ? undefined : code
}

function groupFailures(trace: TraceReader): Map<string, FailedRequestGroup> {
  const groups = new Map<string, FailedRequestGroup>()
  for (let row = 1; row <= trace.count; row++) {
    const status = readFailure(trace, row)
    if (status === undefined) continue
    const name = trace.name(row)
    const key = `${status} ${name}`
    const group = groups.get(key) ?? { name, status, count: 0, firstRow: row }
    groups.set(key, { ...group, count: group.count + 1 })
  }
  return groups
}

/** Lists the failures of `edited` that `other` has about as often, or more often. */
export function listSharedRequestFailures(
  other: TraceReader,
  edited: TraceReader,
): FailedRequestGroup[] {
  const added = new Set(listNewRequestFailures(other, edited).map(({ firstRow }) => firstRow))
  return [...groupFailures(edited).values()].filter(({ firstRow }) => !added.has(firstRow))
}

/** Lists the failures that are new or clearly more frequent in `edited`, largest group first. */
export function listNewRequestFailures(
  original: TraceReader | undefined,
  edited: TraceReader,
): FailedRequestGroup[] {
  const before = original && groupFailures(original)
  return [...groupFailures(edited)]
    .filter(([key, { count }]) => count >= (before?.get(key)?.count ?? 0) * minGrowthFactor)
    .map(([, group]) => group)
    .sort((a, b) => b.count - a.count)
}
