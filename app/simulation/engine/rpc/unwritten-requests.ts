/**
 * `fetch` and the Redis client write a request after the current turn of the event loop, and
 * `fetch` must connect first. The simulation sends the request at once, and withdraws it if the
 * process exits or gives up before that. If the process blocks, the request leaves again afterward.
 */
import { EventKind } from '../../../model/trace/format.ts'
import { sendWhenUnblocked } from '../instances/blocked-instance.ts'
import type {
  BufferedRequest,
  RequestInTransit,
  RpcCall,
  ServiceInstance,
} from '../instances/instance.ts'
import type { SimulationContext } from '../simulation-context.ts'
import { hasIdleConnection } from './keep-alive.ts'

export function bufferRequest(
  sim: SimulationContext,
  { call, duplicate, resend }: RequestInTransit,
): void {
  const { from, to, sentRow } = call
  const requests = from!.bufferedRequests
  const { turn, now: sentAt } = sim
  if (requests[0]?.turn !== turn && requests[0]?.sentAt !== sentAt) requests.length = 0
  const mustConnect = call.connection === null && !hasIdleConnection(sim, to!.instance, from)
  requests.push({ call, duplicate, resend, sentRow, sentAt, turn, mustConnect })
  if (from!.blockingJobs > 0) holdUnwrittenRequests(sim, from!)
}

function isUnwritten(
  sim: SimulationContext,
  instance: ServiceInstance,
  { call, sentRow, sentAt, turn, mustConnect }: BufferedRequest,
): boolean {
  // Call objects are reused, so only the row identifies the request.
  const isInTransit = call.sentRow === sentRow && call.from === instance && call.at === null
  if (!isInTransit || call.attempt?.isFinished) return false
  return turn === sim.turn || (mustConnect && sentAt === sim.now)
}

/** Postpones the requests that an instance had not written when its blocking work began. */
export function holdUnwrittenRequests(sim: SimulationContext, instance: ServiceInstance): void {
  for (const request of instance.bufferedRequests.splice(0)) {
    const { call, duplicate, resend } = request
    if (resend === null || !isUnwritten(sim, instance, request)) continue
    call.staleArrivals++
    if (duplicate !== undefined) duplicate.staleArrivals++
    sendWhenUnblocked(sim, instance, () => {
      if (call.settled) return
      resend()
      // The turn continues, so the instance can block again before it writes the request.
      bufferRequest(sim, request)
    })
  }
}

/** Returns true if an arrival must be ignored, because the request was held back after it left. */
export function skipStaleArrival(call: RpcCall): boolean {
  if (call.staleArrivals === 0) return false
  call.staleArrivals--
  return true
}

/** Withdraws all requests that an instance has not written, or only the `abandoned` one. */
export function discardUnwrittenRequests(
  sim: SimulationContext,
  instance: ServiceInstance,
  abandoned?: RpcCall,
): void {
  const reason = `the ${abandoned ? 'caller gave up' : 'process exited'} before the request was written`
  for (const request of instance.bufferedRequests) {
    const { call, sentRow, sentAt } = request
    if (!isUnwritten(sim, instance, request)) continue
    if (abandoned !== undefined && call !== abandoned) continue
    call.attempt ??= { until: sentAt, isFinished: true }
    call.attempt.isFinished = true
    sim.record(EventKind.drop, instance.lane, call.to!.lane, call.name, 0, sentRow, call.request, 0)
    sim.payload(reason)
  }
}
