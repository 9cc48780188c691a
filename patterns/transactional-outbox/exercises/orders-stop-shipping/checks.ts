import { always, type RequestRules, type Run, type Witness } from 'orrery'

export const requestRules: RequestRules = {
  'POST /orders': {
    isValid: ({ body }) =>
      typeof body.id === 'string' &&
      typeof body.item === 'string' &&
      Number.isInteger(body.quantity) &&
      body.quantity > 0,
    identify: ({ body }) => body.id,
  },
}

/** Returns the orders that the shop has confirmed, each with the number of its shipments. */
function listAcceptedOrders(run: Run): { id: string; event: number; shipments: number }[] {
  const shipped = run.table('shipping', 'shipments').map((row) => row.order_id)
  return run
    .requests()
    .filter(({ http }) => Math.floor((http?.status ?? 0) / 100) === 2)
    .map(({ event, http }) => {
      const { id } = http!.request.json
      return { id, event, shipments: shipped.filter((other) => other === id).length }
    })
}

export function findUnshippedOrders(run: Run): Witness[] {
  return listAcceptedOrders(run)
    .filter(({ shipments }) => shipments === 0)
    .map(({ id, event }) => ({
      event,
      subject: id,
      because: `${id} was accepted, but it has 0 shipments; expected 1`,
      missing: { service: 'shipping', table: 'shipments', column: 'order_id', value: id },
    }))
}

export default [
  always(
    'no order is shipped twice',
    (run) =>
      listAcceptedOrders(run)
        .filter(({ shipments }) => shipments > 1)
        .map(({ id, event, shipments }) => ({
          event,
          subject: id,
          because: `${id} has ${shipments} shipments; expected 1`,
        })),
    { id: 'shipped-once', role: 'invariant' },
  ),
]
