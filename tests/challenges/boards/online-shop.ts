import type { BoardCase } from '../board-changes.ts'
import type { ArrowVerdicts } from '../one-arrow.ts'

export const boards: BoardCase[] = [
  { name: 'start', stage: 1, base: 0, fails: ['basic', 'cart-items'] },
  {
    name: 'sharded-offers',
    stage: 4,
    base: 3,
    changes: {
      'system.services.search': { shards: 2, replicas: 2, database: 'offers' },
      'system.databases.offers': { zone: 'a', standby: 'b' },
      'system.databases.main.standby': 'b',
      'system.databases.carts.standby': 'b',
      'tables.offers': { at: 'search', indexes: [['category', 'price']] },
      'shardKeys.search': 'category',
    },
  },
  {
    name: 'charge-in-checkout',
    reason: /while payments was stalled/,
    stage: 4,
    changes: { 'routes.charge': [{ part: 'afterCommit' }] },
    fails: ['stall', 'latency'],
  },
  {
    name: 'no-index',
    reason: /^(?!.*stalled)/,
    stage: 4,
    changes: { 'tables.offers.indexes': null },
    fails: ['stall', 'latency'],
  },
  {
    name: 'carts-in-main',
    stage: 3,
    changes: { 'tables.cart_items.at': 'api' },
    fails: ['peak', 'latency'],
  },
  {
    name: 'long-ttl',
    stage: 3,
    changes: { 'routes.listProducts.0.ttlMs': 6000 },
    fails: ['basic', 'fresh-prices'],
  },
  {
    name: 'no-unique-item',
    stage: 1,
    changes: { 'tables.cart_items.unique': null },
    fails: ['basic', 'cart-items'],
  },
  {
    name: 'charge-after-commit',
    stage: 2,
    changes: { 'routes.charge': [{ part: 'afterCommit' }] },
    fails: ['interruptions', 'payment-deadline'],
  },
  {
    name: 'lost-database',
    stage: 4,
    changes: { 'system.databases.main.standby': null },
    fails: ['database-loss', 'availability'],
  },
]

export const arrows: ArrowVerdicts = {
  'cached-listProducts': ['basic', 'fresh-prices'],
  'cached-listOrders': ['read-back', 'order-history'],
  'cached-readCart': ['read-back', 'cart-items'],
  'cached-findOffers': ['imports', 'found-offers'],
  'background-saveProducts': ['interruptions', 'fresh-prices'],
  'background-addItems': ['interruptions', 'cart-items'],
  'background-clearCart': 'A checkout skips the items that are already in an order.',
  'background-charge': ['interruptions', 'charged-once'],
  'background-markPaid': ['interruptions', 'payment-deadline'],
  'background-saveOffers': ['imports', 'found-offers'],
  'queued-charge': ['interruptions', 'charged-once'],
}
