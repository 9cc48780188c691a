// To use this block in a service:
//
//   import { shardRouter } from './blocks/shard-router.ts'
//
//   const callOrders = shardRouter('orders', 3)
//   handle('order', (order) => callOrders(order.customer, 'place', order))

import { call } from 'orrery'

/**
 * Returns a function that calls the shard that owns a non-negative
 * integer ID. `shards` in system.ts names them `service-0`,
 * `service-1`, and so on. Modulo routing suits a fixed number of
 * shards. If the number changes, most IDs change their owner.
 */
export function shardRouter(service: string, shards: number) {
  return <Out>(id: number, method: string, payload: unknown): Promise<Out> =>
    call<Out>(`${service}-${id % shards}`, method, payload, { timeoutMs: 900 })
}
