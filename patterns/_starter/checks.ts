import { always, type Run, sometimes } from 'orrery'

function countCharges(run: Run, orderId: string): number {
  return run.table('payments', 'charges').filter((row) => row.order_id === orderId).length
}

export default [
  // An `always` check returns its violations, so it passes if the list is empty.
  always('no order is charged twice', (run) =>
    run.requests().flatMap(({ event, payload }) => {
      const count = countCharges(run, payload.id)
      return count > 1 ? { event, because: `${payload.id} was charged ${count} times` } : []
    }),
  ),

  always('every confirmed order is charged', (run) =>
    run
      .requests()
      .filter(({ outcome, payload }) => outcome === 'ok' && countCharges(run, payload.id) === 0)
      .map(({ event, payload }) => ({ event, because: `${payload.id} has no charge` })),
  ),

  // A `sometimes` check confirms that the scenario reaches the case that you want to test.
  sometimes('a charge times out', (run) =>
    run
      .calls('payments', 'charge')
      .filter(({ outcome }) => outcome === 'timeout')
      .map(({ event, payload }) => ({
        event,
        because: `the call for ${payload.orderId} timed out`,
      })),
  ),
]
