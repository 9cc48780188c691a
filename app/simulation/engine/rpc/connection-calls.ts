/** Sends requests and one-way messages over an ordered connection. Both are traced as calls. */

import { EventKind } from '../../../model/trace/format.ts'
import type { RpcCall, ServiceInstance } from '../instances/instance.ts'
import type { ConnectionEnd } from '../network/connection-types.ts'
import type { CallFailure } from './call-types.ts'
import { receiveRequest } from './handle-request.ts'
import type { RpcContext } from './send-request.ts'
import { skipStaleArrival } from './unwritten-requests.ts'

export interface ConnectionRequest
  extends Pick<RpcCall, 'method' | 'payload' | 'line' | 'request'> {
  readonly resolve: (result: unknown) => void
  readonly reject: (failure: CallFailure) => void
}

const returnFailure = (_call: RpcCall, failure: CallFailure): unknown => failure

/**
 * Calls a handler of the peer, which takes ownership of the payload. If the connection ends first,
 * the caller must settle the returned call. The call object is reused after it is settled.
 */
export function callOverConnection(
  sim: RpcContext,
  from: ServiceInstance,
  end: ConnectionEnd,
  { method, payload, line, request, resolve, reject }: ConnectionRequest,
): RpcCall {
  const { lane, peer } = end
  const name = sim.recorder.nameOf(method)
  const row = sim.record(EventKind.send, lane, peer.lane, name, line, sim.span, request, 0)
  const call = sim.calls.take()
  call.connection = end
  call.from = from
  call.fromLane = lane
  call.to = sim.deployment.replicas.get(sim.recorder.lanes[peer.lane]!.name)!
  call.method = method
  call.name = name
  call.payload = payload
  call.line = line
  call.request = request
  call.sentAt = sim.now
  call.sentRow = row
  call.resolve = resolve
  call.reject = reject as (failure: unknown) => void
  call.createError = returnFailure
  end.send(sim.payload(payload), name, row, request, () => receiveOverConnection(sim, call))
  return call
}

export function receiveOverConnection(sim: RpcContext, call: RpcCall): void {
  if (skipStaleArrival(call) || call.attempt?.isFinished) return
  const { to, fromLane, name, sentRow, request } = call
  const row = sim.record(EventKind.receive, to!.lane, fromLane, name, 0, sentRow, request, 0)
  receiveRequest(sim, call, sim.current!, row)
}

/** Sends a message to the peer's `onMessage`. The transport's acknowledgment is its reply. */
export function pushOverConnection(
  sim: RpcContext,
  end: ConnectionEnd,
  method: string,
  payload: unknown,
): void {
  const { lane, peer } = end
  const { request } = sim
  const name = sim.recorder.nameOf(method)
  const sent = sim.record(EventKind.send, lane, peer.lane, name, 0, sim.span, request, 0)
  end.send(sim.payload(payload), name, sent, request, () => {
    sim.span = sim.record(EventKind.receive, peer.lane, lane, name, 0, sent, request, 0)
    const reply = sim.record(EventKind.reply, peer.lane, lane, name, 0, sim.span, request, sent)
    sim.payload(undefined)
    peer.signal(() => sim.record(EventKind.resume, lane, peer.lane, name, 0, reply, request, sent))
    if (sim.current!.alive) peer.onMessage?.(payload)
  })
}
