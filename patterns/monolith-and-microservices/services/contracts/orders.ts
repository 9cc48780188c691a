import type { Contract } from '../lib/contract-test.ts'

const order = { id: 'contract-test', item: 'Kettle', card: 'valid' }

// The orders team owns this file. It lists the calls that
// orders.ts makes, and an example of each field that it reads.
export const ordersContract: Contract = {
  consumer: 'orders',
  interactions: [
    { method: 'reserve', request: order },
    { method: 'ship', request: order, response: { shipmentId: 'shipment-1' } },
  ],
}
