import {
  burst,
  type Chance,
  constant,
  drop,
  type HttpLoadRequest,
  lab,
  scenario,
  start,
  stop,
} from 'orrery'

// ---- RPC clients ----

const customers = { from: 'customers', to: 'shop', method: 'POST /checkout', timeoutMs: 600 }

const createOrder = (chance: Chance) => ({
  id: chance.id('order'),
  account: chance.integer(2, 9),
  cents: chance.integer(100, 999),
})

const checkouts = (count: number, chance: Chance, notes: (string | undefined)[] = [undefined]) =>
  constant({
    ...customers,
    rate: 12,
    count,
    startMs: chance.integer(30, 40),
    http: (n, chance) => ({ json: { ...createOrder(chance), note: notes[n % notes.length] } }),
  })

const orderNotes = [undefined, 'Rent', '', 'Café']

/** Encodes a field of ASCII text whose number is below 16 and whose length is below 128. */
const textField = (number: number, text: string) => [
  number * 8 + 2,
  text.length,
  ...[...text].map((character) => character.charCodeAt(0)),
]

/** Payment terminals were built from an old IDL, which also had `string coupon = 5`. */
const terminalPayments = (chance: Chance) =>
  constant({
    from: 'terminals',
    to: 'bank',
    method: 'POST /bank.Bank/Transfer',
    rate: 6,
    count: 7,
    startMs: chance.integer(60, 120),
    timeoutMs: 600,
    http: (_n, chance) => ({
      headers: { 'content-type': 'application/proto' },
      body: Uint8Array.of(
        ...[8, chance.integer(2, 9), 16, 1, 24, chance.integer(10, 127)],
        ...textField(4, chance.id('order')),
        ...textField(5, `SAVE${chance.integer(10, 99)}`),
      ),
    }),
  })

/** Starts version 2 of the bank and drains version 1. */
const deployV2 = (atMs: number) => [
  start('bank', { version: 'v2' }).at(atMs),
  stop('bank#1', { drainMs: 300 }).at(atMs),
]

// ---- Clients of the gateway ----

/** The bodies are text, because a JavaScript number cannot hold these IDs. */
const invoicePayments = [
  '{"invoiceId": "9007199254740995", "from": 2}',
  '{"invoiceId": "42", "from": 3}',
  '{"invoiceId": "9007199254740996", "from":',
  '{"invoiceId": "9007199254740997", "from": 5}',
  '{"invoiceId": 9007199254740993, "from": 6}',
]

// ---- REST clients ----
// Movies 1 to 40 exist at the start, and the first nine have a review.

const v1 = '/v1/movies/:id'
const v2 = '/v2/movies/:id'
const browsers = { from: 'browsers', to: 'edge', timeoutMs: 800 }
const oldClient = { ...browsers, from: 'old client' }
/** The back office calls the catalog directly, so the edge does not see its writes. */
const backOffice = { ...browsers, from: 'back office', to: 'catalog' }

/** Sends one request. */
const send = (client: typeof browsers, startMs: number, method: string, http: HttpLoadRequest) =>
  burst({ ...client, size: 1, startMs, method, http })

const movie = (id: number) => ({ params: { id } })
const createFields = (chance: Chance, titles: string[]) => ({
  title: chance.pick(titles),
  year: chance.integer(1970, 2025),
  genre: chance.pick(['Comedy', 'Thriller', 'Western']),
})
const newFields = (chance: Chance) => createFields(chance, ['Paper Comet', 'The Last Ferry'])
const update = (id: number, chance: Chance) => ({
  ...movie(id),
  json: createFields(chance, ['Winter Garden', 'The Salt Road']),
})

/** Reads movies 7 and 8 in turn. */
const reads = (client: typeof browsers, route: string, count: number, startMs: number) =>
  constant({
    ...client,
    method: `GET ${route}`,
    rate: 10,
    count,
    startMs,
    http: (n) => movie(8 - (n % 2)),
  })

export default lab({
  services: {
    shop: {},
    bank: { database: true, cpuMs: { '*': 1 } },
    edge: {},
    catalog: { database: true, cpuMs: { '*': 1 } },
    gateway: {},
  },
  env: {
    PORT: '3000',
    DATABASE_URL: 'postgres://localhost',
    BANK_URL: 'http://bank:3000',
    CATALOG_URL: 'http://catalog:3000',
  },
  stepOver: ['lib/query.ts', 'lib/rpc-server.ts'],
  links: [
    { from: 'shop', to: 'bank', latencyMs: [2, 4] },
    { from: 'gateway', to: 'bank', latencyMs: [2, 4] },
    { from: 'edge', to: 'catalog', latencyMs: [4, 8] },
  ],
  knobs: {
    maxAgeSeconds: {
      about: 'The max-age that the catalog sends with a movie (0 prevents reuse)',
      unit: 's',
      min: 0,
      max: 4,
      step: 1,
      default: 1,
    },
    pageSize: {
      about: 'The number of transfers that the bank reads at a time for a stream',
      unit: 'transfers',
      min: 1,
      max: 500,
      step: 1,
      default: 200,
    },
  },
  scenarios: {
    release: scenario({
      title: 'Release with a changed IDL',
      about:
        'Customers pay the shop while version 2 of the bank replaces version 1. Compare the accounts that the shop sends with those that the bank decodes.',
      variant: 'naive',
      endMs: 2_000,
      load: (_knobs, chance) => [checkouts(18, chance)],
      faults: (_knobs, chance) => deployV2(chance.integer(725, 760)),
    }),
    'new-field': scenario({
      title: 'Unknown fields',
      about:
        'Old payment terminals send a field that the bank no longer defines. Both versions of the bank skip it and book the transfer.',
      endMs: 1_700,
      load: (_knobs, chance) => [checkouts(14, chance, orderNotes), terminalPayments(chance)],
      faults: (_knobs, chance) => deployV2(chance.integer(390, 425)),
    }),
    resources: scenario({
      title: 'Cached resources',
      about:
        'Browsers read and update movies through the edge, and the back office updates one movie directly at the catalog. Watch the cache hits and misses.',
      endMs: 2_400,
      load: (_knobs, chance) => [
        reads(browsers, v2, 20, chance.integer(40, 60)),
        send(backOffice, 400, `PUT ${v2}`, update(8, chance)),
        send(browsers, 1_000, `PUT ${v2}`, update(7, chance)),
        send(browsers, 1_500, `GET ${v2}/reviews`, movie(7)),
      ],
    }),
    replay: scenario({
      title: 'Repeated requests',
      about:
        'A client sends a GET, a PUT, a DELETE, and a POST request twice each, and then it lists the movies. Watch the responses and the movies table.',
      endMs: 1_200,
      load: (_knobs, chance) => {
        const id = chance.integer(10, 38)
        const requests: [string, HttpLoadRequest][] = [
          [`GET ${v2}`, movie(id)],
          [`PUT ${v2}`, update(id + 1, chance)],
          [`DELETE ${v2}`, movie(id + 2)],
          ['POST /v2/movies', { json: newFields(chance) }],
        ]
        const repeated = requests.flatMap(([method, http], index) =>
          [50, 130].map((offsetMs) => send(browsers, index * 180 + offsetMs, method, http)),
        )
        return [...repeated, send(browsers, 800, 'GET /v2/movies', {})]
      },
    }),
    'lost-responses': scenario({
      title: 'Lost responses',
      about:
        'The network drops the responses to a GET, a PUT, a DELETE, and a POST request. Watch which of them the edge retries.',
      endMs: 1_000,
      load: (_knobs, chance) => {
        const id = chance.integer(10, 38)
        return [
          send(browsers, 50, `GET ${v2}`, movie(id)),
          send(browsers, 60, `PUT ${v2}`, update(id + 1, chance)),
          send(browsers, 70, `DELETE ${v2}`, movie(id + 2)),
          send(browsers, 80, 'POST /v2/movies', { json: newFields(chance) }),
        ]
      },
      faults: [1, 2, 3, 4].map((nth) => drop('catalog', 'edge', nth)),
    }),
    'old-client': scenario({
      title: 'Two API versions',
      about:
        'Browsers read movies through version 2 of the REST API, and an old client still uses version 1.',
      variant: 'v2-only',
      endMs: 1_200,
      load: [reads(browsers, v2, 6, 50), reads(oldClient, v1, 6, 100)],
    }),
    'unanswered-calls': scenario({
      title: 'Payments that time out',
      about:
        'The network drops one response of the bank and, later, one request of the shop. Compare what the shop sees with what the bank books.',
      endMs: 6_000,
      load: (_knobs, chance) => [
        constant({
          ...customers,
          timeoutMs: 5_000,
          rate: 1,
          count: 4,
          startMs: chance.integer(30, 40),
          http: (_n, chance) => ({ json: createOrder(chance) }),
        }),
      ],
      faults: [drop('bank', 'shop', 2), drop('shop', 'bank', 4)],
    }),
    revenue: scenario({
      title: 'A status code and a stream',
      about:
        'Eight customers pay, and the bank rejects a ninth, whose account does not exist. The shop then adds up its payments, which the bank sends as a stream.',
      // Small pages let a few payments show that the bank sends while it reads.
      knobs: { pageSize: 3 },
      endMs: 1_600,
      load: (_knobs, chance) => [
        checkouts(8, chance),
        burst({
          ...customers,
          size: 1,
          startMs: 750,
          http: { json: { ...createOrder(chance), account: 42 } },
        }),
        burst({
          ...customers,
          from: 'staff',
          method: 'GET /revenue',
          size: 1,
          startMs: 900,
          http: {},
        }),
      ],
    }),
    translation: scenario({
      title: 'JSON requests to an RPC service',
      about:
        'Apps pay five invoices through a gateway that translates JSON to RPC. Compare each request with the call that the bank receives, and each result with the HTTP status.',
      variant: 'unchecked-numbers',
      endMs: 2_400,
      load: (_knobs, chance) => [
        constant({
          from: 'apps',
          to: 'gateway',
          method: 'POST /v1/payments',
          rate: 2.5,
          count: invoicePayments.length,
          startMs: chance.integer(30, 60),
          timeoutMs: 600,
          http: (n) => ({
            headers: { 'content-type': 'application/json' },
            body: invoicePayments[n - 1],
          }),
        }),
      ],
      faults: [drop('bank', 'gateway', 3)],
    }),
  },
  charts: [{ title: 'Cache hits and misses', unit: '1/s', series: ['edge.hits', 'edge.misses'] }],
  untoleratedFaults: [
    {
      kind: 'duplicate',
      target: 'edge',
      checks: ['one-customer-per-post'],
      reason:
        'POST is not idempotent, so a request that is delivered twice creates two movies. Preventing that requires an idempotency key, which this API does not have.',
    },
  ],
})
