import {
  burst,
  type Chance,
  constant,
  crash,
  type HttpLoadRequest,
  type Knobs,
  lab,
  poisson,
  scenario,
} from 'orrery'

const imageNames = Array.from({ length: 20 }, (_, index) => `image-${index + 1}.svg`)
const admin = { authorization: 'Bearer example-admin-token' }

/** The visitors in each region use the edge server that is nearest to them. */
const europe = { from: 'europe', to: 'edge#1' }
const brazil = { from: 'brazil', to: 'edge#2' }
const listRegions = ({ edges }: Knobs) => [europe, brazil].slice(0, edges)

function shuffle(names: readonly string[], chance: Chance): string[] {
  const remaining = [...names]
  return names.map(() => remaining.splice(chance.integer(0, remaining.length - 1), 1)[0]!)
}

/** Draws from a Zipf distribution, in which the nth image has the weight 1 / n ** skew. */
function pickByPopularity(skew: number, chance: Chance): string {
  const weights = imageNames.map((_, index) => (index + 1) ** -skew)
  let remaining = (chance.integer(0, 999_999) / 1e6) * weights.reduce((a, b) => a + b)
  for (const [index, weight] of weights.entries()) {
    remaining -= weight
    if (remaining < 0) return imageNames[index]!
  }
  return imageNames.at(-1)!
}

const session = (chance: Chance) => ({ cookie: `session=${chance.id('user')}` })

type Query = Record<string, string>

const getFile = (
  pickName: (n: number, chance: Chance) => string,
  pickQuery?: (n: number) => Query,
) => ({
  method: 'GET /static/:name',
  http: (n: number, chance: Chance) => ({
    params: { name: pickName(n, chance) },
    query: pickQuery?.(n) ?? {},
    headers: session(chance),
  }),
})

const getCart = {
  method: 'GET /cart',
  http: (_n: number, chance: Chance) => ({ headers: session(chance) }),
}

const buyers = (startMs: number, untilMs: number) =>
  constant({ from: 'buyers', to: 'origin', ...getCart, rate: 4, startMs, untilMs })

/** In push mode, a release pipeline makes the origin upload its files to the edge servers. */
function release({ filled }: Knobs, chance: Chance) {
  if (filled !== 'push') return []
  const request = { method: 'POST /releases', http: { headers: admin } }
  const startMs = chance.integer(30, 80)
  return [burst({ from: 'pipeline', to: 'origin', ...request, size: 1, startMs })]
}

/** Returns requests that the origin and the edge server must reject. */
function listInvalidRequests(chance: Chance) {
  const send = (to: string, verb: string, http: HttpLoadRequest) =>
    burst({
      from: 'faulty-client',
      to,
      method: `${verb} /static/:name`,
      http,
      size: 1,
      startMs: chance.integer(500, 700),
    })
  const params = { name: 'logo.svg' }
  return [
    send('origin', 'PUT', { params: { name: 'missing.svg' }, headers: admin, body: '<svg/>' }),
    send('edge#1', 'PUT', { params, body: '<svg/>' }),
    send('edge#1', 'DELETE', { params }),
    send('edge#1', 'POST', { params, headers: admin }),
    send('edge#1', 'DELETE', { path: '/static/%E0', headers: admin }),
    send('edge#1', 'PUT', { params, headers: { ...admin, 'cache-control': 'private' } }),
  ]
}

export default lab({
  services: {
    browser: { replicas: ({ browsers }) => browsers },
    edge: { replicas: ({ edges }) => edges, routes: ['/static/:name'] },
    origin: {
      database: true,
      routes: ['/static/:name'],
      cpuMs: { 'GET /static/:name': ({ workMs }) => workMs, 'GET /cart': 5 },
    },
  },
  links: ({ distanceMs }) => [
    { from: 'edge', to: 'origin', latencyMs: distanceMs, bandwidth: 1_250_000 },
    { from: 'origin', to: 'edge', latencyMs: distanceMs, bandwidth: 1_250_000 },
    { from: 'browser', to: 'origin', latencyMs: distanceMs },
    ...['browser', 'europe', 'brazil'].map((from) => ({ from, to: 'edge', latencyMs: 5 })),
  ],
  knobs: {
    ttlMs: {
      about: 'Longest TTL that the origin allows',
      unit: 'ms',
      min: 2_000,
      max: 14_000,
      step: 1_000,
      default: 10_000,
    },
    staleSeconds: {
      about: 'How long an expired file can replace an error (stale-if-error)',
      unit: 's',
      min: 0,
      max: 60,
      step: 30,
      default: 60,
    },
    filled: {
      about: 'How files first reach the edge servers',
      options: ['push', 'pull'],
      default: 'push',
    },
    workMs: {
      about: 'CPU time of the origin for each file request',
      unit: 'ms',
      min: 0,
      max: 40,
      step: 5,
      default: 25,
    },
    rate: {
      about: 'Base request rate per edge server',
      unit: '1/s',
      min: 20,
      max: 60,
      step: 10,
      default: 40,
    },
    distanceMs: {
      about: 'One-way latency to the origin',
      unit: 'ms',
      min: 50,
      max: 200,
      step: 50,
      default: 100,
    },
    skew: {
      about: 'Zipf exponent of image popularity in the hit ratio and origin crash scenarios',
      unit: 'exponent',
      min: 0,
      max: 2,
      step: 0.5,
      default: 1,
    },
    durationSeconds: {
      about: 'Duration of the traffic in the hit ratio scenario',
      unit: 's',
      min: 3,
      max: 30,
      step: 27,
      default: 3,
    },
    edges: {
      about: 'Number of edge servers',
      unit: 'servers',
      min: 1,
      max: 2,
      step: 1,
      default: 2,
    },
    browsers: {
      about: 'Number of browsers in the page scenario',
      unit: 'browsers',
      min: 0,
      max: 1,
      step: 1,
      default: 0,
    },
    near: {
      about: 'What the browser loads from the edge server in the page scenario',
      options: ['nothing', 'images', 'everything'],
      default: 'nothing',
    },
    images: {
      about: 'How the browser loads the images of the page: sequentially or in parallel',
      options: ['in-turn', 'at-once'],
      default: 'in-turn',
    },
    unusualRequests: {
      about: 'Whether the changed files scenario has invalid requests and repeats an upload',
      options: ['off', 'on'],
      default: 'off',
    },
  },
  scenarios: {
    'two-regions': scenario({
      title: 'One logo in two regions',
      about:
        'Visitors in Europe and later in Brazil request a logo from an origin that is 50 ms away. A designer then replaces it. Watch the latency and the version in each region.',
      variant: 'ttl-only',
      knobs: { filled: 'pull', ttlMs: 3_000, distanceMs: 50, workMs: 0 },
      endMs: ({ ttlMs }) => ttlMs + 3_300,
      load: (knobs, chance) => [
        ...release(knobs, chance),
        ...listRegions(knobs).map((region, index) =>
          constant({
            ...region,
            ...getFile(() => 'logo.svg'),
            rate: knobs.rate / 10,
            startMs: 1_600 * index + chance.integer(0, 20),
            untilMs: knobs.ttlMs + 2_900,
          }),
        ),
        burst({
          from: 'designer',
          to: 'origin',
          method: 'PUT /static/:name',
          size: 1,
          startMs: 2_400,
          http: { params: { name: 'logo.svg' }, headers: admin, body: '<svg id="new"/>' },
        }),
      ],
    }),
    release: scenario({
      title: 'Simultaneous expiry after a release',
      about:
        'A release pushes 20 images to both edge servers. Visitors arrive after half of the TTL and request the images at a constant rate. Watch the queue at the origin when the TTL ends.',
      variant: 'naive',
      knobs: { workMs: 40 },
      endMs: ({ ttlMs }) => ttlMs + 3_700,
      load: (knobs, chance) => {
        // The pushes arrive after one and a half round trips.
        const pushedMs = 3 * knobs.distanceMs
        const [startMs, untilMs] = [pushedMs + knobs.ttlMs / 2, pushedMs + knobs.ttlMs + 1_100]
        const visitors = listRegions(knobs).map((region) => {
          const names = shuffle(imageNames, chance)
          return constant({
            ...region,
            ...getFile((n) => names[n % names.length]!),
            rate: knobs.rate * 0.55,
            startMs: startMs + chance.integer(0, 25),
            untilMs,
          })
        })
        return [...release(knobs, chance), ...visitors, buyers(startMs, untilMs + 400)]
      },
    }),
    page: scenario({
      title: 'Page load from a distant origin',
      about:
        'A browser opens a connection and loads a page with ten images. The origin is 200 ms away, and an edge server is 5 ms away. Count the round trips.',
      endMs: 7_000,
      knobs: { workMs: 0, distanceMs: 200, edges: 1, browsers: 1 },
      load: (knobs, chance) => {
        const startMs = chance.integer(800, 900)
        const open = burst({ from: 'reader', to: 'browser', method: 'open', size: 1, startMs })
        return knobs.near === 'nothing' ? [open] : [...release(knobs, chance), open]
      },
    }),
    'popular-file': scenario({
      title: 'Concurrent misses for a popular file',
      about:
        'Most visitors request the same image, which is not cached yet and has a short TTL. Some also open their carts. Count the requests that reach the origin for each miss.',
      variant: 'no-collapsing',
      knobs: { filled: 'pull', ttlMs: 2_000, edges: 1 },
      endMs: 5_000,
      load: (knobs, chance) => {
        const [popular, ...others] = shuffle(imageNames, chance)
        const period = { startMs: chance.integer(100, 120), untilMs: 2_400 }
        const region = listRegions(knobs).at(-1)!
        const bursts = { ...region, ...period, everyMs: 1_100 }
        return [
          ...release(knobs, chance),
          poisson({ ...region, ...getFile(() => popular!), rate: knobs.rate * 1.25, ...period }),
          burst({ ...bursts, ...getCart, size: 4 }),
          burst({ ...bursts, ...getFile((n) => others[n % 2]!), size: 4 }),
          burst({ ...region, ...period, ...getFile(() => 'missing.svg'), size: 2 }),
        ]
      },
    }),
    'origin-dies': scenario({
      title: 'Origin crash',
      about:
        'The origin crashes after about 1.2 s and stays down. The cached files then expire. Compare push with pull, and set stale-if-error to 0.',
      knobs: { ttlMs: 2_000, edges: 1 },
      endMs: 5_000,
      load: (knobs, chance) => [
        ...release(knobs, chance),
        ...listRegions(knobs).map((region) =>
          poisson({
            ...region,
            ...getFile((_n, chance) => pickByPopularity(knobs.skew, chance)),
            rate: knobs.rate * 0.4,
            startMs: 500,
            untilMs: 2_900,
          }),
        ),
      ],
      faults: (_knobs, chance) => [crash('origin').at(chance.integer(1_150, 1_250))],
    }),
    'new-logo': scenario({
      title: 'Changed files',
      about:
        'A designer replaces the logo, then another image, and then the logo again. Watch which version the visitors receive after each upload.',
      variant: 'no-purge',
      knobs: { filled: 'pull' },
      endMs: 7_500,
      load: (knobs, chance) => {
        const names = ['logo.svg', ...shuffle(imageNames, chance).slice(0, 4)]
        // Every second request is for the logo, starting with the first.
        const pickName = (n: number) => names[n % 2 === 1 ? 0 : 1 + ((n / 2) % 4)]!
        // Some links to the logo have a query string, which a purge must also cover.
        const pickQuery = (n: number): Query => (n % 4 === 3 ? { ref: 'newsletter' } : {})
        const period = { startMs: chance.integer(100, 120), untilMs: 3_800 }
        const isUnusual = knobs.unusualRequests === 'on'
        const repeatedId = isUnusual ? chance.id('logo') : undefined
        return [
          ...release(knobs, chance),
          ...listRegions(knobs).map((region) =>
            constant({
              ...region,
              ...getFile(pickName, pickQuery),
              rate: knobs.rate * 0.35,
              ...period,
            }),
          ),
          constant({
            from: 'designer',
            to: 'origin',
            method: 'PUT /static/:name',
            rate: 1.1,
            count: 3,
            // The first upload follows one interval later, at about 1 s.
            startMs: chance.integer(100, 190),
            http: (n, chance) => ({
              params: { name: names[n === 2 ? 1 : 0]! },
              headers: admin,
              body: `<svg id="${repeatedId && n !== 2 ? repeatedId : chance.id('design')}"/>`,
            }),
          }),
          ...(isUnusual ? listInvalidRequests(chance) : []),
        ]
      },
    }),
    'hit-ratio': scenario({
      title: 'Hit ratio',
      about:
        'Visitors request 20 images, of which a few are much more popular than the rest. Change the TTL, the request rate, and the Zipf exponent, and compare the hits with the misses.',
      knobs: { filled: 'pull', ttlMs: 4_000, workMs: 2, edges: 1 },
      endMs: ({ durationSeconds }) => durationSeconds * 1_000 + 1_500,
      load: (knobs, chance) => [
        ...release(knobs, chance),
        poisson({
          ...europe,
          ...getFile((_n, chance) => pickByPopularity(knobs.skew, chance)),
          rate: knobs.rate,
          untilMs: knobs.durationSeconds * 1_000,
        }),
      ],
    }),
  },
  charts: [
    { title: 'File requests at the origin', unit: '1/s', series: ['origin.GET /static/:name'] },
    { title: 'Cache results', unit: '1/s', series: ['edge.HIT', 'edge.MISS', 'edge.STALE'] },
    { title: 'Cart latency', unit: 'ms', series: ['buyers.GET /cart'] },
  ],
  untoleratedFaults: [
    {
      kind: 'crash',
      target: 'edge',
      checks: ['recovery'],
      reason:
        'Visitors use only their nearest edge server, so their requests fail while it is down. A real CDN reroutes them with DNS or anycast. A restarted edge server also has an empty cache, so it cannot cover an outage of the origin.',
    },
    {
      kind: 'crash',
      target: 'origin',
      scenarios: ['origin-dies'],
      checks: ['recovery'],
      reason:
        'If the origin crashes during the release, an edge server may not receive the files. It cannot serve those files during the later outage unless a visitor has requested them before it.',
    },
    {
      kind: 'crash',
      target: 'origin',
      scenarios: ['two-regions', 'release', 'popular-file', 'hit-ratio'],
      checks: ['lost-requests'],
      reason:
        'If the origin is down while the cache is still cold, every request for an uncached file fails, including those that would otherwise have shared a fetch or been hits.',
    },
    {
      kind: 'delay',
      target: 'origin',
      scenarios: ['origin-dies'],
      checks: ['recovery'],
      reason:
        'If the release is delayed until after the origin crashes, the edge server has only the files that visitors requested before the crash.',
    },
    {
      kind: 'crash',
      target: 'database/origin',
      scenarios: ['origin-dies'],
      checks: ['recovery'],
      reason:
        'An edge server cannot cache a file while the origin is unable to read it, so more files are missing from the cache during the later outage.',
    },
  ],
})
