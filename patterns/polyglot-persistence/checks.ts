import {
  always,
  type CallView,
  compare,
  type EventView,
  eventually,
  type RequestRules,
  type Run,
  type SentRequest,
  sometimes,
  type Witness,
} from 'orrery'
import { finalCheckoutMs, writeDelayMs } from './lab.ts'

const isBetween = (value: number, min: number, max = 2 ** 31 - 1): boolean =>
  Number.isInteger(value) && value >= min && value <= max
const hasProductId = ({ path }: SentRequest): boolean =>
  isBetween(Number(path.split('/').at(-1)), 1, 300)

export const requestRules: RequestRules = {
  'GET /products/:id': { isValid: hasProductId },
  'GET /checkout/:id': { isValid: hasProductId },
  'PUT /prices/:id': {
    isValid: (request) => hasProductId(request) && isBetween(request.body.price, 1),
  },
  'PUT /carts/:id': { isValid: ({ body }) => typeof body === 'object' && body !== null },
}

const range = (length: number): number[] => Array.from({ length }, (_, index) => index + 1)
export const getInitialPrice = (product: number): number => 5 + ((product * 7919) % 95)

export const routes = {
  page: 'GET /products/:id',
  checkout: 'GET /checkout/:id',
  average: 'GET /average-price',
  reprice: 'PUT /prices/:id',
  put: 'PUT /products/:id',
  saveCart: 'PUT /carts/:id',
  readCart: 'GET /carts/:id',
}
type Operation = keyof typeof routes
type Exchange = Pick<
  CallView,
  | 'event'
  | 'endEvent'
  | 'lastEvent'
  | 'request'
  | 'sentMs'
  | 'endMs'
  | 'outcome'
  | 'failed'
  | 'payload'
  | 'result'
>

/** `payload` is the request's JSON with the product of its path, and `result` is the response's. */
function toExchange(call: CallView): Exchange {
  const { event, endEvent, lastEvent, request, sentMs, endMs, outcome, failed, http } = call
  const payload = { ...http?.request.json, product: Number(http?.path.split('/').at(-1)) }
  const result = http?.response?.json ?? {}
  return { event, endEvent, lastEvent, request, sentMs, endMs, outcome, failed, payload, result }
}

export const listRequests = (run: Run, operation: Operation): Exchange[] =>
  run.requests(routes[operation]).map(toExchange)
export const listResponses = (run: Run, operation: Operation): Exchange[] =>
  listRequests(run, operation).filter(({ failed }) => !failed)
export const listCopies = (run: Run): Exchange[] =>
  run.calls('documents', routes.put).map(toExchange)

export const listStatements = (run: Run, { request }: Exchange): EventView[] =>
  run.events('execute').filter((statement) => statement.request === request)

/** Returns the number of 8 kB blocks that a request accessed. */
export const sumBlocks = (run: Run, request: Exchange): number =>
  listStatements(run, request).reduce((sum, { payload }) => sum + (payload?.pages ?? 0), 0)

/** Returns the largest number of blocks that one request of this method accessed. */
export const countBlocks = (run: Run, method: Operation): number =>
  Math.max(0, ...listResponses(run, method).map((request) => sumBlocks(run, request)))

/** Returns the prices that a read can return. A failed change may or may not have taken effect. */
function listValidPrices(run: Run, product: number, read: Exchange): number[] {
  const changes = listRequests(run, 'reprice').filter(
    ({ payload, sentMs }) => payload.product === product && sentMs <= read.endMs!,
  )
  const completed = changes.filter(({ outcome, endMs }) => outcome === 'ok' && endMs! < read.sentMs)
  const prices = changes
    .filter(({ outcome, endMs }) => outcome !== 'ok' || !completed.some((c) => c.sentMs > endMs!))
    .map(({ payload }) => payload.price)
  return completed.length > 0 ? prices : [getInitialPrice(product), ...prices]
}

function listValidAverages(run: Run, read: Exchange): number[] {
  let sums = [0]
  for (const product of range(300)) {
    const prices = listValidPrices(run, product, read)
    sums = sums.flatMap((sum) => prices.map((price) => sum + price))
  }
  return sums.map((sum) => sum / 300)
}

export function findIncorrectPrices(run: Run): Witness[] {
  const checkouts = listResponses(run, 'checkout').flatMap((read) => {
    const { product } = read.payload
    const valid = listValidPrices(run, product, read)
    if (valid.includes(read.result.price)) return []
    const actual = `product ${product} costs ${JSON.stringify(read.result.price)} at checkout`
    const isCopied = read.result.price === read.result.page?.price
    const cause = isCopied ? ', which is the price of its page' : ''
    return {
      event: read.endEvent,
      because: `${actual}${cause}; expected ${valid.join(' or ')}`,
      subject: `product ${product}`,
    }
  })
  const averages = listResponses(run, 'average').flatMap((read) => {
    const valid = listValidAverages(run, read)
    if (valid.some((average) => Math.abs(average - read.result) < 0.001)) return []
    const actual = `the average price is ${JSON.stringify(read.result)}`
    return { event: read.endEvent, because: `${actual}; expected ${valid[0]!.toFixed(3)}` }
  })
  return [...checkouts, ...averages]
}

function explainStalePage(run: Run, product: number, price: number): string {
  const writes = listCopies(run).filter(
    ({ payload }) => payload?.id === product && payload.price === price,
  )
  if (writes.length === 0) return 'because the catalogue never sent its latest price'
  return writes.some(({ outcome }) => outcome === 'ok')
    ? 'although the document store had confirmed a write of its latest price'
    : 'because no write of its latest price succeeded'
}

export function findStalePages(run: Run): Witness[] {
  // A crash at the very end can fail the final checkouts, which reveals nothing about the stores.
  const hasLateCrash = run.events('crash').some(({ atMs }) => atMs >= finalCheckoutMs - 400)
  return listRequests(run, 'checkout')
    .filter(({ sentMs }) => sentMs >= finalCheckoutMs)
    .flatMap(({ event, endEvent, outcome, payload: { product }, result }) => {
      if (outcome !== 'ok' && hasLateCrash) return []
      if (outcome !== 'ok')
        return {
          event,
          because: `the last checkout of product ${product} failed; expected a price`,
          subject: `product ${product}`,
        }
      if (result.page?.price === result.price) return []
      const actual = `the page of product ${product} still shows ${result.page?.price}`
      const cause = explainStalePage(run, product, result.price)
      return {
        event: endEvent,
        because: `${actual}, ${cause}; expected the checkout price, ${result.price}`,
        subject: `product ${product}`,
        highlights: [result.page?.price, result.price],
      }
    })
}

/** Finds pages that are stale more than 1 s after the last change and the last fault. */
export function findLatePages(run: Run): Witness[] {
  const quietMs = Math.max(
    ...listRequests(run, 'reprice').map(({ sentMs, endMs }) => endMs ?? sentMs),
    ...['crash', 'restart', 'unslow'].flatMap((kind) => run.events(kind).map(({ atMs }) => atMs)),
    ...run.events('delay').map(({ atMs }) => atMs + writeDelayMs),
  )
  return listResponses(run, 'checkout')
    .filter(({ sentMs, result }) => sentMs > quietMs + 1_000 && result.page?.price !== result.price)
    .map(({ endEvent, sentMs, payload, result }) => ({
      event: endEvent,
      because: `the page of product ${payload.product} still shows ${result.page?.price} ${Math.round(sentMs - quietMs)} ms after the last change or fault; expected ${result.price} within 1 s`,
    }))
}

function findRevertedPages(run: Run): Witness[] {
  const reads = listResponses(run, 'checkout')
  return reads.flatMap(({ endEvent, sentMs, payload: { product }, result: { page } }) => {
    const newer = reads.find(
      ({ endMs, payload, result }) =>
        payload.product === product && endMs! < sentMs && result.page?.version > page?.version,
    )
    if (!newer) return []
    const actual = `the page of product ${product} returned to version ${page.version}`
    return {
      event: endEvent,
      because: `${actual}; expected at least ${newer.result.page.version}`,
      subject: `product ${product}`,
    }
  })
}

function findIncorrectPages(run: Run): Witness[] {
  return [...listResponses(run, 'page'), ...listResponses(run, 'checkout')].flatMap((read) => {
    const { product } = read.payload
    const page = read.result.page ?? read.result
    const prices = listRequests(run, 'reprice')
      .filter(({ payload, sentMs }) => payload.product === product && sentMs <= read.endMs!)
      .map(({ payload }) => payload.price)
    const hasAttribute = (n: number): boolean =>
      page.attributes?.[`attribute ${n}`] === String.fromCharCode(96 + n).repeat(60 + (product % 9))
    const isCorrect =
      page?.id === product &&
      page.name === `Product ${product}` &&
      Number.isInteger(page.version) &&
      [getInitialPrice(product), ...prices].includes(page.price) &&
      range(16).every(hasAttribute)
    if (isCorrect) return []
    const because = `the page of product ${product} is incorrect; expected its ID, name, version, 16 attributes, and one of its prices`
    return { event: read.endEvent, because, subject: `product ${product}` }
  })
}

function findWrongCarts(run: Run): Witness[] {
  const saves = run.requests(routes.saveCart)
  return run.requests(routes.readCart).flatMap(({ event, endEvent, failed, http }) => {
    const saved = saves.findLast((save) => save.http!.path === http!.path && save.event < endEvent)
    if (failed || saved?.outcome !== 'ok' || saved.endEvent > event) return []
    const actual = JSON.stringify(http!.response?.json ?? {})
    const expected = JSON.stringify(saved.http!.request.json)
    const because = `the cart contains ${actual}; expected ${expected}`
    return actual === expected ? [] : { event: endEvent, because }
  })
}

export const blockLimits = { page: 6, average: 25 }

const compareBlocks = (name: string, id: string, method: Operation, variant: string) =>
  compare(name, {
    id,
    runs: { other: { variant, scenario: 'workload' }, suited: { scenario: 'workload' } },
    measure: (run) => countBlocks(run, method),
    unit: 'blocks',
    holds: ({ other, suited }) => suited > 0 && suited * 2 <= other,
  })

export default [
  eventually('every product page shows the checkout price', findStalePages, {
    id: 'stores-converge',
    role: 'invariant',
  }),

  always('no product page returns to an older version', findRevertedPages, {
    id: 'no-page-reverts',
    role: 'invariant',
  }),

  always('checkouts and averages include every confirmed price change', findIncorrectPrices, {
    id: 'new-price-page-average',
    role: 'invariant',
  }),

  always('every product page is complete', findIncorrectPages, {
    id: 'pages-complete',
    role: 'invariant',
  }),

  always('a cart contains what the customer saved', findWrongCarts, {
    id: 'carts-are-kept',
    role: 'invariant',
    scenarios: ['workload'],
  }),

  always(
    'no query exceeds its limit of database blocks',
    (run) =>
      (['page', 'average'] as const).flatMap((method) => {
        const limit = blockLimits[method]
        const blocks = countBlocks(run, method)
        if (blocks <= limit) return []
        return {
          event: listResponses(run, method)[0]?.endEvent,
          because: `the query \`${method}\` accesses ${blocks} blocks; expected at most ${limit}`,
          highlights: [method],
        }
      }),
    {
      id: 'no-question-touches-far',
      role: 'performance',
      scenarios: ['documents', 'workload'],
    },
  ),

  always(
    'requests succeed while the stores that they need are running',
    (run) => {
      const crashed = run.events('crash').map(({ instance }) => instance)
      if (crashed.some((instance) => !instance.includes('documents'))) return []
      return run
        .requests()
        .filter(({ outcome, service }) => outcome !== 'ok' && !(service === 'shop' && crashed[0]))
        .map(({ event, method, outcome }) => ({
          event,
          because: `a \`${method}\` request has the outcome "${outcome}"; expected success`,
        }))
    },
    { id: 'requests-succeed', role: 'performance' },
  ),

  sometimes(
    'a customer sees a page price that differs from the checkout price',
    (run) =>
      listResponses(run, 'checkout')
        .filter(({ result }) => result.page?.price !== result.price)
        .map(({ endEvent, payload, result }) => ({
          event: endEvent,
          because: `product ${payload.product} shows ${result.page?.price} and costs ${result.price}`,
        })),
    {
      id: 'stale-read',
      role: 'demonstration',
      scenarios: ['late-write'],
      never: 'No customer saw a page price that differed from the checkout price',
    },
  ),

  compare('an outage leaves stale pages with a dual write, but not with an outbox', {
    id: 'outbox-converges',
    runs: { naive: { variant: 'naive' }, outbox: {} },
    measure: (run) => findStalePages(run).length,
    unit: 'stale pages',
    holds: ({ naive, outbox }) => naive > 0 && outbox === 0,
  }),

  compare('a delayed write leaves a stale page unless the store compares versions', {
    id: 'versions-reject-late-writes',
    runs: {
      unversioned: { variant: 'unversioned', scenario: 'late-write' },
      versioned: { scenario: 'late-write' },
    },
    measure: (run) => findStalePages(run).length,
    unit: 'stale pages',
    holds: ({ unversioned, versioned }) => unversioned > 0 && versioned === 0,
  }),

  compareBlocks(
    'a document at least halves the cost of a product page',
    'document-wins',
    'page',
    'tables',
  ),
  compareBlocks(
    'narrow rows at least halve the cost of an average',
    'relational-wins',
    'average',
    'documents',
  ),

  compare('the mix of queries decides whether tables or documents are cheaper', {
    id: 'workload-decides',
    runs: {
      tablesFew: { scenario: 'workload', variant: 'tables', knobs: { reports: 0 } },
      documentsFew: { scenario: 'workload', variant: 'documents', knobs: { reports: 0 } },
      tablesMany: { scenario: 'workload', variant: 'tables', knobs: { reports: 1 } },
      documentsMany: { scenario: 'workload', variant: 'documents', knobs: { reports: 1 } },
    },
    measure: (run) => run.requests().reduce((sum, request) => sum + sumBlocks(run, request), 0),
    unit: 'blocks',
    holds: (blocks) =>
      blocks.documentsFew < blocks.tablesFew && blocks.tablesMany < blocks.documentsMany,
  }),
]
