/** Records the metrics of an HTTP server. */
import type { RpcCall, ServiceInstance } from '../instances/instance.ts'
import type { SimulationContext } from '../simulation-context.ts'

/**
 * Records the latency of a route, as in `stock.GET /items/:id`, and counts its responses by status,
 * as in `stock.GET /items/:id.404`. A 5xx response also counts as `stock.GET /items/:id.failed`.
 */
export function recordHttpResponse(
  sim: SimulationContext,
  call: RpcCall,
  instance: ServiceInstance,
  status: number,
): void {
  const { metrics } = sim
  if (!metrics.isEnabled) return
  const route = `${instance.service.name}.${call.method}`
  metrics.distribution(route, 'latency').step.record(sim.now - call.receivedAt)
  metrics.count(`${route}.${status}`, 1)
  if (status >= 500) metrics.count(`${route}.failed`, 1)
}
