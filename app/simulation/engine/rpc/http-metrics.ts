/** Records the metrics of an HTTP server. */
import { httpHandlerMethod } from '../../../model/trace/http-message-payloads.ts'
import type { RpcCall, ServiceInstance } from '../instances/instance.ts'
import type { SimulationContext } from '../simulation-context.ts'

/**
 * Records the latency of a route, as in `stock.GET /items/:id`, and counts the service's responses
 * by status, as in `stock.HTTP.404`. A 5xx response also counts as `stock.HTTP.failed`. An RPC
 * counts under the HTTP status that corresponds to its own.
 */
export function recordHttpResponse(
  sim: SimulationContext,
  call: RpcCall,
  instance: ServiceInstance,
  status: number,
): void {
  const { metrics } = sim
  if (!metrics.isEnabled) return
  const { name } = instance.service
  metrics
    .distribution(`${name}.${call.method}`, 'latency')
    .record(sim.now - call.receivedAt, call.request, status >= 500)
  metrics.count(`${name}.${httpHandlerMethod}.${status}`, 1)
  if (status >= 500) metrics.count(`${name}.${httpHandlerMethod}.failed`, 1)
}
