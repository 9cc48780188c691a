import { drop, lab, poisson, scenario } from 'orrery'

export default lab({
  // Each entry runs the file with the same name in services/.
  services: {
    checkout: { restartAfterMs: 300 },
    payments: { database: true, restartAfterMs: 300 },
  },
  scenarios: {
    'lost-response': scenario({
      title: 'Lost response',
      about: 'The network drops the third response from payments, so checkout retries the charge.',
      endMs: 6_000,
      load: [
        poisson({
          from: 'customers',
          to: 'checkout',
          method: 'placeOrder',
          rate: 10,
          count: 10,
          payload: (n, random) => ({ id: `order-${n}`, amountCents: random.integer(500, 9_000) }),
        }),
      ],
      faults: [drop('payments', 'checkout', 3)],
    }),
  },
})
