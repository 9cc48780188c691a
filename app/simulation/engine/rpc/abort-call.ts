/** Ends a call early because its caller no longer waits for it. */

import { formatEngineMessage } from '../../../model/trace/text/engine-messages.ts'
import type { RpcCall } from '../instances/instance.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import type { CallFailure } from './call-types.ts'
import { abandonPendingRequest } from './request-retransmission.ts'
import { createTimeoutFailure, markCallSettled, type RpcContext } from './send-request.ts'
import { settleCall } from './send-response.ts'
import { discardUnwrittenRequests } from './unwritten-requests.ts'

/**
 * Stops waiting for an unsettled call, and notifies the caller in a separate event. As with a
 * timeout, a request that reaches the callee is still processed.
 */
export function abortCall(sim: RpcContext, call: RpcCall, isTimeout: boolean): void {
  const { to, method, response } = call
  // An RPC client closes the connection when it reads an error, but that status is the outcome.
  if (response?.endsWithStatus && call.hasResponded && response.lastArrivalUs <= sim.now) return
  const message =
    to === null
      ? formatEngineMessage('unroutedCallAborted', { operation: method })
      : `the caller stopped waiting for ${method} from ${to.name}`
  const failure: CallFailure = isTimeout
    ? createTimeoutFailure(sim, call)
    : { code: 'aborted', message }
  discardUnwrittenRequests(sim, call.from!, call)
  markCallSettled(sim, call)
  call.pending++
  sim.scheduler.add(
    sim.now,
    ScheduledActionCode.abort,
    call.from,
    call,
    failure,
    call.sentRow,
    call.request,
  )
}

/** Returns a function that closes the connection of a load's call, unless the call has ended. */
export function createHangUp(sim: RpcContext, call: RpcCall): () => void {
  const { load, sentRow } = call
  return () => {
    // The object of a call is reused.
    if (call.load !== load || call.sentRow !== sentRow || call.settled) return
    const failure = { code: 'aborted', message: 'the client closed the connection' } as const
    abandonPendingRequest(sim, call, formatEngineMessage('abandonedByCaller'))
    settleCall(sim, call, failure, undefined, sentRow)
  }
}
