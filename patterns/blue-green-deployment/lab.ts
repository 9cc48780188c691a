import { type Chance, constant, crash, type Knobs, lab, scenario } from 'orrery'

const getLoadEndMs = ({ watchMs }: Knobs) => Math.max(4_500, 3_000 + watchMs)

/** Leaves time for an outage and a complete rollback after the last payment. */
const endMs = (knobs: Knobs) => getLoadEndMs(knobs) + 8_000

/**
 * These amounts are at or just below the limit for priority shipping, with or without a voucher.
 */
const boundaryAmounts = [49, 50, 54, 55]

/** Every tenth payment needs a confirmation, and every fourth can have a voucher. */
function createPayments(knobs: Knobs, chance: Chance, prefix: string, hasVouchers: boolean) {
  const offset = chance.integer(0, 19)
  return constant({
    from: 'customers',
    to: 'router',
    method: 'pay',
    rate: knobs.rate,
    startMs: chance.integer(50, 100),
    untilMs: getLoadEndMs(knobs),
    payload: (n, random) => ({
      id: `${prefix}-${n}`,
      amount: n % 3 === 0 ? boundaryAmounts[random.integer(0, 3)] : random.integer(20, 90),
      voucher: hasVouchers && (n + offset) % 4 === 0,
      needsConfirmation: (n + offset) % 10 === 0,
    }),
  })
}

const createPrefix = (chance: Chance) => chance.id('order').slice(0, 10)

const payments = (hasVouchers: boolean) => (knobs: Knobs, chance: Chance) => [
  createPayments(knobs, chance, createPrefix(chance), hasVouchers),
]

/** Each customer requests a receipt about 0.7 s after submitting the payment. */
function paymentsAndReceipts(knobs: Knobs, chance: Chance) {
  const prefix = createPrefix(chance)
  return [
    createPayments(knobs, chance, prefix, true),
    constant({
      from: 'visitors',
      to: 'router',
      method: 'receipt',
      rate: knobs.rate,
      startMs: chance.integer(700, 850),
      untilMs: getLoadEndMs(knobs),
      payload: (n) => ({ id: `${prefix}-${n}` }),
    }),
  ]
}

export default lab({
  services: {
    router: { database: 'main' },
    shop: { replicas: 3, database: 'main', startMs: 500, cpuMs: { pay: 5 } },
    bank: {},
    deployer: { database: 'main' },
  },
  links: [
    { from: 'router', to: 'shop', latencyMs: 1 },
    { from: 'shop', to: 'bank', latencyMs: [1, 3] },
    { from: 'deployer', to: 'router', latencyMs: 2 },
    { from: 'deployer', to: 'shop', latencyMs: 1 },
  ],
  knobs: {
    watchMs: {
      about: 'Observation period after the cutover',
      unit: 'ms',
      min: 0,
      max: 5_000,
      step: 100,
      default: 4_000,
    },
    rate: { about: 'Payment rate', unit: '1/s', min: 2, max: 40, default: 20 },
    slowMs: {
      about: 'Duration of a payment that the customer must confirm',
      unit: 'ms',
      min: 400,
      max: 2_400,
      step: 100,
      default: 1_400,
    },
    defect: {
      about: 'Defect in v2',
      options: [
        'none',
        'voucher-error',
        'regular-error',
        'first-error',
        'wrong-price',
        'unearned-discount',
        'double-discount',
        'surcharge',
        'regular-surcharge',
        'hang',
        'voucher-hang',
        'regular-hang',
        'startup-exit',
      ],
      default: 'none',
    },
    affected: {
      about: 'Instances of v2 that have the defect',
      options: ['all', 'shop#4', 'shop#5', 'shop#6'],
      default: 'all',
    },
  },
  scenarios: {
    switch: scenario({
      title: 'Cutover with payments in flight',
      about:
        'The router switches from blue to green. Watch the payments that are still in flight on blue.',
      endMs,
      load: payments(false),
      variant: 'naive',
    }),
    vouchers: scenario({
      title: 'Defect that the smoke test misses',
      about: 'Version 2 fails every payment with a voucher. Watch how long the rollback takes.',
      endMs,
      load: payments(true),
      knobs: { defect: 'voucher-error' },
    }),
    crash: scenario({
      title: 'Crash and rollback after green has written data',
      about:
        'A green instance crashes, and the deployer rolls back. Watch whether blue can read the orders that green stored.',
      endMs,
      load: paymentsAndReceipts,
      faults: (_knobs, chance) => [
        crash(`shop#${chance.integer(4, 6)}`).at(chance.integer(2_700, 3_100)),
      ],
      variant: 'new-status',
    }),
  },
  untoleratedFaults: [
    {
      kind: 'knob',
      target: 'defect=wrong-price',
      checks: ['correct-price', 'correct-receipts'],
      reason:
        'A version that ignores vouchers charges too much without reporting an error. The smoke test has no voucher, and the deployer observes only failures, so it promotes the release.',
    },
    {
      kind: 'knob',
      target: 'defect=double-discount',
      checks: ['correct-price', 'correct-receipts'],
      reason:
        'A version that applies a voucher twice charges too little without reporting an error, so neither the smoke test nor the observation detects it.',
    },
    {
      kind: 'knob',
      target: 'defect=voucher-hang',
      scenarios: ['crash'],
      checks: ['lost-requests'],
      reason:
        'A payment that hangs counts as a failure only after the timeout of 3 s. In this scenario, the crash of a green instance triggers the rollback sooner, so more payments fail if the deployer is down at that time.',
    },
  ],
  charts: [
    { title: 'Requests in flight', unit: 'requests', series: ['router.blue', 'router.green'] },
    {
      title: 'Failed requests',
      unit: '1/s',
      series: ['customers.pay.failed', 'visitors.receipt.failed'],
    },
  ],
})
