/**
 * Decides which of a learner's own requests the checks and views of a lab are about. Suppose that
 * the lab's loads send `POST /orders`, and that its rules require an ID and a quantity:
 *
 * - Another such order is judged like theirs, whatever the service responds.
 * - `GET /ping`, or an order with the body `{oops`, is hidden with everything that it causes.
 * - `DELETE /orders/o-1` is hidden too, but its effects are not, because it changes the data.
 *
 * A call that the scenario's own requests cause is never hidden.
 */
import type { AddedEndpoints } from '../../../model/lab/added-endpoints.ts'
import type { CallView, Load } from '../../../model/sdk/orrery.d.ts'
import { EventKind } from '../../../model/trace/format.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'
import { listCallViews } from './call-views.ts'

export interface CheckScope {
  isHidden(row: number): boolean
  /** The calls with which an edited service acts as a client. */
  readonly extraRequests: ReadonlySet<number>
}

export interface CheckScopeInput {
  readonly reader: TraceReader
  /** The routes and rules that the lab declares for its requests. */
  readonly expected: {
    hasRoute(call: CallView): boolean
    isValid(call: CallView): boolean
  }
  /** The loads of the run that the original lab does not have. */
  readonly addedLoads: readonly Load[]
  /** The rows at which the user's requests were sent. */
  readonly inputRows: ReadonlySet<number>
  readonly endpoints: AddedEndpoints | undefined
}

export function findCheckScope(input: CheckScopeInput): CheckScope {
  const { reader, expected, addedLoads, inputRows, endpoints } = input
  const { addedHandlers = [], addedCalls = [], addedSubscriptions = [] } = endpoints ?? {}
  const writers = findWritingRequests(reader)
  const hiddenCalls = new Set<number>()
  const hiddenRequests = new Set<number>()
  const extraRequests = new Set<number>()

  const isFromAddedLoad = ({ from, method }: CallView): boolean =>
    addedLoads.some((load) => load.method === method && (load.from ?? 'clients') === from)
  const isFromLoad = ({ event }: CallView) => reader.lane(reader.instance(event)).kind === 'load'

  const calls = listCallViews(reader)
  // If no load is as expected, the learner has changed the lab's requests instead of adding some.
  const keepsLoads = calls.some((call) => isFromLoad(call) && expected.isValid(call))
  for (const call of calls) {
    const { event, service, method } = call
    if (isFromLoad(call)) {
      const isOwn = inputRows.has(event) || (keepsLoads && isFromAddedLoad(call))
      if (!isOwn || expected.isValid(call)) continue
      hiddenCalls.add(event)
      if (!writers.has(event)) hiddenRequests.add(event)
      continue
    }
    const request = reader.request(event)
    if (request !== 0 && !inputRows.has(request) && !hiddenCalls.has(request)) continue
    const caller = reader.lane(reader.instance(event)).service
    const isNewCall = addedCalls.includes(`${caller} ${service} ${method.replace(/^\w+ /, '')}`)
    if (addedHandlers.includes(method) && !expected.hasRoute(call)) hiddenCalls.add(event)
    else if (isNewCall && request === 0 && expected.isValid(call)) extraRequests.add(event)
  }

  function isHidden(row: number): boolean {
    const kind = reader.kind(row)
    switch (kind) {
      case EventKind.send:
      case EventKind.arrive:
        if (hiddenCalls.has(row)) return true
        break
      case EventKind.receive:
        return isHidden(reader.parent(row))
      case EventKind.reply:
      case EventKind.fail:
      case EventKind.ack:
      case EventKind.nack:
        return reader.value(row) > 0 && isHidden(reader.value(row))
      case EventKind.deliver:
        if (
          addedSubscriptions.includes(
            `${reader.lane(reader.instance(row)).service} ${reader.name(row)}`,
          )
        )
          return true
    }
    return isPartOfRequests(reader, row, hiddenRequests)
  }
  return { isHidden, extraRequests }
}

/** A fault or a change of `state` concerns the whole run, even if it occurs during a request. */
export function isPartOfRequests(
  reader: TraceReader,
  row: number,
  requests: ReadonlySet<number>,
): boolean {
  return reader.kind(row) < EventKind.state && requests.has(reader.request(row) || row)
}

function findWritingRequests(reader: TraceReader): Set<number> {
  const requests = new Set<number>()
  for (let row = 1; row <= reader.count; row++) {
    const kind = reader.kind(row)
    const changesRows =
      kind === EventKind.execute && reader.value(row) > 0 && !/^\s*select\b/i.test(reader.name(row))
    if (changesRows || kind === EventKind.accept) requests.add(reader.request(row))
  }
  return requests
}
