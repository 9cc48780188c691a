import { type Chance, constant, crash, type Knobs, lab, poisson, scenario, start } from 'orrery'

const client = { to: 'shop', timeoutMs: 1_500 }

const searches = (rate: number, untilMs: number, chance: Chance) =>
  constant({
    ...client,
    from: 'searchers',
    method: 'search',
    rate,
    startMs: chance.integer(0, 50),
    untilMs,
    payload: (_n, chance) => ({ word: chance.pick(['toast', 'tea', 'Teapot', 'kettle']) }),
  })

const checkouts = (rate: number, untilMs: number, shape = poisson) =>
  shape({
    ...client,
    from: 'buyers',
    method: 'checkout',
    rate,
    untilMs,
    payload: (_n, chance) => ({
      id: chance.id('order'),
      item: 'Kettle',
      card: chance.chance(0.1) ? 'expired' : 'valid',
    }),
  })

const reviewer = { ...client, from: 'reviewers', method: 'review' }

/** Every third review is invalid, but it is so short that the validator rejects it quickly. */
const reviews = (untilMs: number, chance: Chance) =>
  constant({
    ...reviewer,
    rate: 4,
    startMs: chance.integer(0, 100),
    untilMs,
    payload: (n, chance) => ({
      text: n % 3 === 2 ? 'Great!' : `Order ${chance.integer(1_000, 9_999)} arrived on time`,
    }),
  })

/** The final punctuation mark makes the validator backtrack for more than 3 s. */
const slowTexts = [
  'This toaster has changed our morning!',
  'Best toaster our kitchen has enjoyed!',
  'This toaster can finally fit waffles.',
]

/** Creates the load of a customer who submits the same review repeatedly. */
function slowReviews({ slowReviews: count }: Knobs, startMs: number, chance: Chance) {
  const text = chance.pick(slowTexts)
  const load = { ...reviewer, rate: 10, count, startMs: startMs + chance.integer(0, 200) }
  return count === 0 ? [] : [constant({ ...load, payload: () => ({ text }) })]
}

/** The teams that have a change, in the order in which they finish it. */
export const teams = ['catalogue', 'warehouse', 'reviews'] as const

export default lab({
  // The monolith has five cores, and the five services have one each. The gateway does no CPU
  // work, so the microservices gain nothing from the shop's cores.
  services: {
    shop: { replicas: ({ shops }) => shops, cores: ({ cores }) => cores },
    catalogue: { replicas: ({ catalogues }) => catalogues },
    orders: {},
    payment: {},
    warehouse: {},
    // The method `stars` exists only in an exercise.
    reviews: { cpuMs: { stars: 1 } },
    deployer: {},
    // Only the scenario with the contract tests starts the pipeline.
    pipeline: { replicas: 0 },
  },
  links: [{ from: '*', to: '*', latencyMs: [0.8, 1.2] }],
  knobs: {
    slowReviews: {
      about: 'Submissions of the slow review (in the two scenarios that have one)',
      unit: 'reviews',
      min: 0,
      max: 12,
      default: 6,
    },
    cores: { about: 'CPU cores per shop instance', unit: 'cores', min: 1, max: 8, default: 5 },
    shops: { about: 'Replicas of the shop', unit: 'replicas', min: 1, max: 4, default: 1 },
    catalogues: {
      about: 'Replicas of the catalogue service',
      unit: 'replicas',
      min: 1,
      max: 3,
      default: 1,
    },
    reviewLimit: {
      about: 'Maximum concurrent reviews per shop instance (naive variant)',
      unit: 'reviews',
      min: 1,
      max: 50,
      default: 50,
    },
    stepMs: {
      about: 'CPU time per checkout step or stored review',
      unit: 'ms',
      min: 0.5,
      max: 2,
      step: 0.5,
      default: 1,
    },
    busMs: {
      about: 'CPU time per message on the bus (bus variant)',
      unit: 'ms',
      min: 0.25,
      max: 2,
      step: 0.25,
      default: 2,
    },
  },
  scenarios: {
    toaster: scenario({
      title: 'Slow review validation',
      about:
        'After about 1 s, a customer repeatedly submits a review that takes more than 3 s of CPU time to validate. Watch which other requests time out.',
      endMs: 6_200,
      load: (knobs, chance) => [
        searches(8, 4_600, chance),
        checkouts(8, 4_600),
        reviews(4_600, chance),
        ...slowReviews(knobs, 900, chance),
      ],
      variant: 'naive',
    }),
    clones: scenario({
      title: 'Slow reviews with three replicas',
      about:
        'The shop has three replicas with two cores each, and the slow review is submitted twelve times. Watch how the load balancer spreads it over the replicas.',
      endMs: 3_600,
      knobs: { shops: 3, cores: 2, catalogues: 2, slowReviews: 12 },
      load: (knobs, chance) => [
        searches(8, 2_000, chance),
        checkouts(8, 2_000),
        ...slowReviews(knobs, 100, chance),
      ],
      variant: 'naive',
    }),
    sale: scenario({
      title: 'Heavy search traffic',
      about:
        'Searches need 1.3 cores, so the catalogue service has two replicas and the monolith has six cores. Compare the latency of the two designs, and then remove a catalogue replica.',
      endMs: 3_400,
      knobs: { catalogues: 2, cores: 6 },
      load: (_knobs, chance) => [searches(65, 1_800, chance), checkouts(20, 1_800)],
    }),
    'many-orders': scenario({
      title: 'Heavy checkout traffic through a bus',
      about:
        'Ninety checkouts per second pass through an enterprise service bus that has one core, as each service does. Compare the utilization of the bus with that of the services.',
      endMs: 3_000,
      knobs: { cores: 1 },
      load: [checkouts(90, 1_400)],
      variant: 'bus',
    }),
    'partial-failure': scenario({
      title: 'Warehouse crash during checkout',
      about:
        'The warehouse service crashes and restarts 500 ms later. Watch the orders that are paid but not shipped.',
      endMs: 3_600,
      load: (_knobs, chance) => [searches(5, 2_000, chance), checkouts(12, 2_000, constant)],
      faults: (_knobs, chance) => [
        crash('warehouse').at(chance.integer(400, 700), { restartAfterMs: 500 }),
      ],
    }),
    releases: scenario({
      title: 'Releases of three teams',
      about:
        'The catalogue team fixes the search for "towel", the warehouse team renames a field, and the reviews team introduces a bug. Watch when each change goes live and what the rollback removes.',
      endMs: 6_000,
      load: (_knobs, chance) => [
        constant({
          ...client,
          from: 'searchers',
          method: 'search',
          rate: 5,
          startMs: chance.integer(20, 50),
          untilMs: 4_600,
          payload: () => ({ word: 'towel' }),
        }),
        checkouts(5, 4_600, constant),
        reviews(4_600, chance),
        constant({
          from: 'teams',
          to: 'deployer',
          method: 'submit',
          rate: 1.25,
          count: teams.length,
          startMs: 110,
          payload: (n) => ({ team: teams[n - 1] }),
        }),
      ],
      variant: 'naive',
    }),
    contracts: scenario({
      title: 'Contract tests before a release',
      about:
        'In a test environment without customers, versions 2 and 3 of the warehouse are tested against the contract of the order service. Watch which fields decide the result.',
      endMs: 2_000,
      load: (_knobs, chance) => [
        constant({
          from: 'teams',
          to: 'pipeline',
          method: 'verify',
          rate: 1.25,
          count: 2,
          startMs: chance.integer(50, 150),
          payload: (n) => ({ version: `v${n + 1}` }),
        }),
      ],
      faults: [start('pipeline').at(0)],
    }),
  },
  charts: [
    {
      title: 'P95 latency by feature',
      unit: 'ms',
      series: ['buyers.checkout.p95', 'searchers.search.p95', 'reviewers.review.p95'],
    },
    {
      title: 'Failed requests by feature',
      unit: '1/s',
      series: ['buyers.checkout.failed', 'searchers.search.failed', 'reviewers.review.failed'],
    },
  ],
})
