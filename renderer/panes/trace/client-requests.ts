/** Lists the requests that a run's clients sent, with their durations and outcomes. */
import { EventKind } from '../../../app/model/trace/format.ts'
import type { IndexedTrace } from '../../../app/model/trace/indexes/indexed-trace.ts'
import { findRequestRow, getRejectionCode } from '../../../app/model/trace/message-endpoints.ts'
import { readResponseStatus } from '../../../app/model/trace/response-status.ts'
import { isClientRequest } from '../../workspace/current-run/clients.ts'

export interface ClientRequest {
  /** The row at which the client sent the request. */
  readonly row: number
  readonly startUs: number
  /** Null if the request has no outcome within the visible rows. */
  durationUs: number | null
  isFailed: boolean
  /** The status of the response, or the code of a failed call such as `timeout`, or ''. */
  status: string
}

export interface RequestListOptions {
  readonly sortBy: 'start' | 'duration'
  readonly isDescending: boolean
  readonly onlyFailed: boolean
}

/** Returns the requests in the first `rows` rows, in the order in which they were sent. */
export function listClientRequests(
  { trace, handlers }: IndexedTrace,
  rows: number,
): ClientRequest[] {
  const requests = new Map<number, ClientRequest>()
  for (let row = 1; row <= rows; row++) {
    const kind = trace.kind(row)
    if (kind === EventKind.send || kind === EventKind.arrive) {
      if (!isClientRequest(trace, row)) continue
      const startUs = trace.time(row)
      requests.set(row, { row, startUs, durationUs: null, isFailed: false, status: '' })
      continue
    }
    const isResponse = kind === EventKind.reply || kind === EventKind.fail
    const reachesCaller = isResponse
      ? handlers.respondsImmediately(row)
      : kind === EventKind.resume || kind === EventKind.reject
    const request = reachesCaller ? requests.get(findRequestRow(trace, row)) : undefined
    // A response that follows a timeout does not change the outcome.
    if (request === undefined || request.durationUs !== null) continue
    const code = kind === EventKind.reject ? getRejectionCode(trace, row) : ''
    request.durationUs = trace.time(row) - request.startUs
    const status = readResponseStatus(trace, row)
    request.isFailed =
      kind === EventKind.fail || kind === EventKind.reject || (status?.code ?? 0) >= 500
    request.status = status?.label ?? (code === 'failed' ? '' : code)
  }
  return [...requests.values()]
}

/** Filters and sorts requests. An unfinished request counts as the slowest. */
export function arrangeRequests(
  requests: readonly ClientRequest[],
  { sortBy, isDescending, onlyFailed }: RequestListOptions,
): ClientRequest[] {
  const getKey = ({ row, durationUs }: ClientRequest) =>
    sortBy === 'start' ? row : (durationUs ?? Number.MAX_SAFE_INTEGER)
  return requests
    .filter(({ isFailed }) => isFailed || !onlyFailed)
    .sort((a, b) => (getKey(a) - getKey(b)) * (isDescending ? -1 : 1))
}
