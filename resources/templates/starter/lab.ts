import { drop, lab, poisson, scenario } from 'orrery'

export default lab({
  // Each entry runs the file with the same name in services/.
  services: {
    checkout: { restartAfterMs: 300 },
    payments: { database: true, restartAfterMs: 300 },
  },
  // Every service finds these variables in process.env. The host of REDIS_URL names a cache.
  env: {
    PORT: '3000',
    DATABASE_URL: 'postgres://localhost',
    REDIS_URL: 'redis://cache',
    AMQP_URL: 'amqp://broker',
  },
  scenarios: {
    'lost-response': scenario({
      title: 'Lost response',
      about: 'The network drops the third response from payments, so checkout retries the charge.',
      endMs: 8_000,
      load: [
        poisson({
          from: 'customers',
          to: 'checkout',
          method: 'placeOrder',
          rate: 10,
          count: 20,
          // The values come from the seed, so each seed tests different orders.
          payload: (_n, random) => ({
            id: random.id('order'),
            amountCents: random.integer(500, 9_000),
          }),
        }),
      ],
      faults: [drop('payments', 'checkout', 3)],
    }),
  },
})
