/** The code that the shop on the first page runs, which belongs to no open lab. */
import order from '../../patterns/transactional-outbox/naive/order.ts?raw'
import shipping from '../../patterns/transactional-outbox/services/shipping.ts?raw'

/** A shop that loses an order. */
export const shop = { lab: 'transactional-outbox', variant: 'naive', scenario: 'crash-between' }

/** Its files by name. */
export const shopCode: Readonly<Record<string, string>> = {
  'order.ts': order,
  'shipping.ts': shipping,
}
