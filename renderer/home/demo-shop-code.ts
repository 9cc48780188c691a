/** The source code of the demo on the home page, where no lab is open. */
import order from '../../patterns/transactional-outbox/naive/order.ts?raw'
import shipping from '../../patterns/transactional-outbox/services/shipping.ts?raw'

/** A run in which the shop loses an order. */
export const demoShopRun = {
  lab: 'transactional-outbox',
  variant: 'naive',
  scenario: 'crash-between',
}

export const demoShopFiles: Readonly<Record<string, string>> = {
  'order.ts': order,
  'shipping.ts': shipping,
}
