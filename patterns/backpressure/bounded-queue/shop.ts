import { call, handle, knob } from 'orrery'
import { ConnectionPool } from './lib/pool.ts'

interface ShopRequest {
  requestId: string
  productId: string
  /** How long the gateway waits for this request. */
  timeoutMs: number
}

const connections = knob('connections')
const queueLimit = knob('queueLimit')
const pool = new ConnectionPool('shared', connections, queueLimit)

function query(dependency: 'catalog' | 'reviews', request: ShopRequest) {
  const { requestId, productId } = request
  return pool.run(() => {
    return call(dependency, 'query', { requestId, productId }, { timeoutMs: 2_000 })
  })
}

handle('getProduct', (request: ShopRequest) => query('catalog', request))
handle('getReviews', (request: ShopRequest) => query('reviews', request))
