import { type Chance, closedLoop, type Knobs, lab, poisson, scenario, slow } from 'orrery'

/** The CPU time of one query in dependency.ts, which gives a capacity of 50 queries per second. */
export const queryMs = 20

// Every request names a different product, so checks can match it with its queries.
const getProduct = ({ timeoutMs }: Knobs) => ({
  to: 'gateway',
  method: 'getProduct',
  payload: (_n: number, chance: Chance) => ({ productId: chance.id('product'), timeoutMs }),
})

// Reviews appear on several kinds of page, which allow them different amounts of time.
const getReviews = ({ timeoutMs }: Knobs) => ({
  to: 'gateway',
  method: 'getReviews',
  payload: (_n: number, chance: Chance) => ({
    productId: chance.id('product'),
    timeoutMs: chance.integer(Math.round(0.6 * timeoutMs), Math.round(1.4 * timeoutMs)),
  }),
})

/** Creates the normal load, which uses half of the catalog's capacity. */
const normalLoad = (knobs: Knobs, reviewRate: number, untilMs: number) => [
  poisson({ from: 'shoppers', ...getProduct(knobs), rate: 25, untilMs }),
  poisson({ from: 'reviewers', ...getReviews(knobs), rate: reviewRate, untilMs }),
]

/** Creates the additional load that raises the total to twice the catalog's capacity. */
const crowd = (knobs: Knobs, startMs: number, durationMs: number) =>
  poisson({ from: 'crowd', ...getProduct(knobs), rate: 75, startMs, untilMs: startMs + durationMs })

export default lab({
  services: { gateway: {}, shop: {}, catalog: {}, reviews: {} },
  links: [
    { from: '*', to: 'gateway', latencyMs: [0.5, 1] },
    { from: 'gateway', to: 'shop', latencyMs: [0.5, 1] },
    { from: 'shop', to: 'catalog', latencyMs: [0.5, 1] },
    { from: 'shop', to: 'reviews', latencyMs: [0.5, 1] },
  ],
  knobs: {
    connections: {
      about: 'Connections from the shop to both dependencies together',
      unit: 'connections',
      min: 4,
      max: 16,
      step: 2,
      default: 8,
    },
    queueLimit: {
      about: 'Maximum queue length per dependency, in variants with a bounded queue',
      unit: 'requests',
      min: 4,
      max: 14,
      default: 8,
    },
    timeoutMs: {
      about: 'Timeout per attempt for a product (reviews use 60% to 140% of it)',
      unit: 'ms',
      min: 300,
      max: 800,
      step: 50,
      default: 400,
    },
    attempts: {
      about: 'Maximum attempts that the gateway makes per request',
      unit: 'attempts',
      min: 1,
      max: 3,
      default: 3,
    },
    slowdown: {
      about: 'Factor by which the reviews service slows down in its scenario',
      unit: 'times',
      min: 1,
      max: 40,
      default: 30,
    },
  },
  scenarios: {
    rush: scenario({
      title: 'Twice the capacity',
      about:
        'Product requests arrive at twice the capacity of the catalog, and the gateway does not retry. Watch the queue in the shop and the responses that arrive in time.',
      endMs: 3_000,
      load: (knobs) => [poisson({ from: 'crowd', ...getProduct(knobs), rate: 100, startMs: 100 })],
      knobs: { attempts: 1 },
      variant: 'naive',
    }),
    spike: scenario({
      title: 'Short traffic spike',
      about:
        'For 1.6 s, product requests arrive at twice the capacity of the catalog. The load then returns to half of the capacity. Watch whether goodput recovers.',
      endMs: 8_500,
      load: (knobs, chance) => [
        ...normalLoad(knobs, 5, 7_000),
        crowd(knobs, chance.integer(500, 700), 1_600),
      ],
      variant: 'naive',
    }),
    'slow-reviews': scenario({
      title: 'Slow reviews service',
      about:
        'The reviews service slows down for about 1.6 s under normal load. Watch the latency of product requests, which use only the catalog.',
      endMs: 5_500,
      load: (knobs) => normalLoad(knobs, 20, 4_400),
      faults: ({ slowdown }, chance) =>
        slowdown > 1 ? [slow('reviews', slowdown).from(chance.integer(600, 900)).until(2_400)] : [],
      variant: 'shared-pool',
    }),
    overload: scenario({
      title: 'Sustained overload',
      about:
        'Product requests arrive at twice the capacity of the catalog for 2.6 s. Compare the queries that the catalog runs with the responses that arrive in time.',
      endMs: 4_400,
      load: (knobs, chance) => [
        ...normalLoad(knobs, 5, 2_800),
        crowd(knobs, chance.integer(100, 200), 2_600),
      ],
      variant: 'unbounded-queue',
    }),
    'batch-job': scenario({
      title: 'Batch job that waits for responses',
      about:
        'Eight workers each request the next product as soon as the previous response arrives. Backpressure slows them to the speed of the catalog.',
      endMs: 2_500,
      load: (knobs, chance) => [
        closedLoop({
          from: 'batch',
          ...getProduct(knobs),
          users: 8,
          thinkMs: 1,
          startMs: chance.integer(50, 150),
          untilMs: 1_500,
        }),
      ],
    }),
  },
  charts: [
    {
      title: 'Product attempts, catalog queries, and goodput',
      unit: '1/s',
      series: ['gateway.getProductAttempts', 'catalog.queries', 'gateway.getProductGoodput'],
    },
    { title: 'Product latency', unit: 'ms', series: ['shoppers.getProduct'] },
    {
      title: 'Queue length in the shop',
      unit: 'requests',
      series: ['shop.sharedQueue', 'shop.catalogQueue', 'shop.reviewsQueue'],
    },
  ],
})
