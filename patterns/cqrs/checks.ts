import {
  always,
  type CallView,
  checkLinearizability,
  compare,
  eventually,
  evidence,
  type RequestRules,
  type Run,
  type SentRequest,
  sometimes,
  type Witness,
} from 'orrery'
import { computeSampleRating, finalQueriesMs, firstNewOrder, products } from './lab.ts'

/** The checks also judge the commands that a business rule rejects, if their order exists. */
function isCommand({ body, knobs }: SentRequest): boolean {
  const { type, user, order, rating, text, expectedVersion } = body
  const isSampleOrder = order >= 1 && order <= knobs.existingReviews
  const isNewOrder = order >= firstNewOrder && order < firstNewOrder + 30
  if (typeof user !== 'string' || !Number.isInteger(order)) return false
  if (!isSampleOrder && !isNewOrder) return false
  const hasContent = [1, 2, 3, 4, 5].includes(rating) && typeof text === 'string'
  if (type === 'postReview') return hasContent && expectedVersion === undefined
  if (!Number.isInteger(expectedVersion)) return false
  if (type === 'editReview') return hasContent
  return type === 'withdrawReview' && rating === undefined && text === undefined
}

export const requestRules: RequestRules = {
  'POST /commands': { isValid: isCommand },
  'GET /products/:id': { isValid: ({ path }) => products.some((id) => path === `/products/${id}`) },
  'GET /reviews/:id': {
    isValid: ({ path }) => /^\/reviews\/\d{1,9}(\?minVersion=\d+)?$/.test(path),
  },
  'POST /stock-updates': {
    isValid: ({ body }) =>
      typeof body.id === 'string' &&
      typeof body.product === 'string' &&
      Number.isInteger(body.change),
    identify: ({ body }) => body.id,
  },
}

/** The stock of each product in `stock/simulation/stock-data.ts`. */
const initialStock = 8

interface Review {
  order: number
  rating: number | null
  text: string
  version: number
}

interface Result {
  version?: number
  error?: string
}

export const isAboutStock = ({ method }: CallView): boolean =>
  ['POST /stock-updates', 'GET /items/:id'].includes(method)

/** Returns each request with its command type or query name as `method`, and its parsed bodies. */
export const listRequests = (run: Run) =>
  run
    .requests()
    .filter((call) => !isAboutStock(call))
    .map((call) => {
      const {
        event,
        endEvent,
        lastEvent,
        request,
        from,
        sentMs,
        endMs,
        latencyMs,
        waitedMs,
        outcome,
        failed,
      } = call
      const {
        path,
        response,
        request: { json },
      } = call.http!
      const [, collection, id] = path.split(/[/?]/)
      const isPage = collection === 'products'
      const minVersion = Number(/minVersion=(\d+)/.exec(path)?.[1])
      return {
        ...{
          event,
          endEvent,
          lastEvent,
          request,
          from,
          sentMs,
          endMs,
          latencyMs,
          waitedMs,
          outcome,
          failed,
        },
        method: String(json?.type ?? (isPage ? 'page' : 'review')),
        payload: json ?? (isPage ? { product: id } : { order: Number(id), minVersion }),
        result: failed ? undefined : response?.json,
      }
    })
export type Request = ReturnType<typeof listRequests>[number]

export const listEvents = (run: Run) => run.published('reviews')
const hasNoFaults = (run: Run): boolean => !run.hasFaults()
/** In the variant `triggered`, calls to a function take the place of the events. */
export const listInvocations = (run: Run) => run.calls('products', 'POST /review-changes')
const hasReadModel = (run: Run): boolean => listEvents(run).length + listInvocations(run).length > 0

const reviewWritePattern = /\b(insert\s+into|update|delete\s+from)\s+(\w+\.)?"?reviews\b/i

/** A statement that the user sends can change a review without a command. */
const hasOnlyCommands = (run: Run): boolean =>
  !run
    .events('query')
    .some(({ instance, name }) => instance === 'you' && reviewWritePattern.test(name))

export const listCommands = (run: Run): Request[] =>
  listRequests(run).filter(({ method }) => method.endsWith('Review'))
export const listQueries = (run: Run, name: string): Request[] =>
  listRequests(run).filter(({ method, outcome }) => method === name && outcome === 'ok')
const listStored = (run: Run): Review[] =>
  run.table('reviews', 'reviews').map((row) => ({ ...row, order: row.order_id }))

const measureP95 = (run: Run, calls: readonly { waitedMs: number }[]): number =>
  run.percentile(
    calls.map(({ waitedMs }) => waitedMs),
    0.95,
  )
const listPageCalls = (run: Run) => run.requests('GET /products/:id')
const measureCommandP95 = (run: Run): number => measureP95(run, listCommands(run))
const measurePageP95 = (run: Run): number => measureP95(run, listPageCalls(run))

/** Returns the review that a command stores if it is accepted. */
const toReview = ({ payload }: Request): Review => ({
  order: payload.order,
  rating: payload.rating ?? null,
  text: payload.text ?? '',
  version: (payload.expectedVersion ?? 0) + 1,
})

/** Returns an existing review as it is at the start of the run. */
const toSampleReview = (order: number): Review => ({
  order,
  rating: computeSampleRating(order),
  text: 'Sample review text. '.repeat(25),
  version: 1,
})

const isSame = (a: Review | null | undefined, b: Review): boolean =>
  a?.version === b.version && a.rating === b.rating && a.text === b.text

/** Returns the changes that may have taken effect by a time, including failed commands. */
const listPossibleChanges = (commands: Request[], byMs: number): Review[] =>
  commands.filter(({ result, sentMs }) => !result?.error && sentMs <= byMs).map(toReview)

/** Specifies the business rules for one order. */
function decide(lastChange: Review | null, command: Request): Result {
  const next = toReview(command)
  const current = lastChange ?? (next.order < firstNewOrder ? toSampleReview(next.order) : null)
  if (command.payload.rating > 5) return { error: 'invalid-rating' }
  if (command.payload.user !== `u-${next.order % 10}`) return { error: 'not-the-buyer' }
  if (command.method === 'postReview')
    return current ? { error: 'already-reviewed' } : { version: 1 }
  if (!current?.rating) return { error: 'not-found' }
  if (current.version + 1 !== next.version) return { error: 'version-conflict' }
  return { version: next.version }
}

export function findWrongDecision(run: Run): Witness | undefined {
  const commands = listCommands(run).filter(({ outcome }) => outcome !== 'refused')
  const { linearizable, violation } = checkLinearizability<Review | null, Request, Result>(
    commands.map((command) => ({
      input: command,
      output: command.result ?? {},
      startMs: command.sentMs,
      ...(command.outcome === 'ok' && { endMs: command.endMs! }),
    })),
    {
      initial: null,
      step(state, command, output) {
        const { version, error } = decide(state, command)
        const valid = !output || (output.version === version && output.error === error)
        return { valid, state: error ? state : toReview(command) }
      },
    },
    { key: ({ payload }) => payload.order },
  )
  if (linearizable === undefined) throw new Error('The history is too large to check.')
  if (violation === undefined) return undefined
  const command = commands[violation.index]!
  const [actual, expected] = [command.result, decide(violation.state, command)]
  return {
    event: command.endEvent,
    because: `${command.method} for order ${command.payload.order} returned ${JSON.stringify(actual)}; expected ${JSON.stringify(expected)}`,
    highlights: [command.method, actual?.error],
    subject: `order ${command.payload.order}`,
  }
}

/** Returns a product's visible reviews, with the newest order first. */
const selectVisible = (reviews: Review[], product: string): Review[] =>
  reviews
    .filter(({ order, rating }) => rating !== null && products[order % 3] === product)
    .sort((a, b) => b.order - a.order)

/** Returns the first difference between a page and the reviews that it should show. */
function findDifference({ result }: Request, visible: Review[]): string | undefined {
  if (result?.reviews !== visible.length)
    return `counts ${result?.reviews} reviews; expected ${visible.length}`
  for (const [index, { order, rating, text }] of visible.slice(0, 3).entries()) {
    const shown = result.latest?.[index]
    const actual = JSON.stringify([shown?.order, shown?.author, shown?.rating, shown?.text])
    const expected = JSON.stringify([order, `Buyer ${order % 10}`, rating, text])
    if (actual !== expected)
      return `lists ${actual.slice(0, 60)}; expected ${expected.slice(0, 60)}`
  }
  const length = Math.min(3, visible.length)
  if (result.latest?.length !== length)
    return `lists ${result.latest?.length} reviews; expected ${length}`
  if (length === 0)
    return result.average === null
      ? undefined
      : `has an average of ${result.average}; expected null`
  const average = visible.reduce((sum, { rating }) => sum + rating!, 0) / visible.length
  if (Math.abs(result.average - average) < 1e-9) return undefined
  return `has an average rating of ${result.average}; expected ${average}`
}

/**
 * Returns a function that lists the sets of visible reviews that explain a page. Each review can be
 * at any version that was written by then, because reviews are projected independently.
 */
function createPageExplainer(run: Run): (page: Request) => Review[][] {
  const samples = listStored(run)
    .filter(({ order }) => order < firstNewOrder)
    .map(({ order }) => toSampleReview(order))
  const existing = new Map(products.map((product) => [product, selectVisible(samples, product)]))
  const commands = listCommands(run)
  return (page) => {
    const { product } = page.payload
    // A new review that is withdrawn looks like one that has not been projected yet.
    const changes = listPossibleChanges(commands, page.endMs!).filter(
      ({ order, rating }) =>
        products[order % 3] === product && (rating !== null || order < firstNewOrder),
    )
    let states: Review[][] = [[]]
    for (const order of new Set(changes.map((change) => change.order))) {
      const versions = changes.filter((change) => change.order === order)
      states = states.flatMap((state) => [state, ...versions.map((review) => [...state, review])])
    }
    return states
      .map((state) => {
        const changed = new Set(state.map(({ order }) => order))
        const unchanged = existing.get(product)!.filter(({ order }) => !changed.has(order))
        return selectVisible([...state, ...unchanged], product)
      })
      .filter((visible) => findDifference(page, visible) === undefined)
  }
}

/** Finds pages that lack a change that was accepted at least `ageMs` before the query. */
export function findStalePages(run: Run, ageMs: number): Witness[] {
  const explain = createPageExplainer(run)
  const commands = listCommands(run)
  const accepted = commands.filter(({ result }) => result?.version)
  return listQueries(run, 'page').flatMap((page) => {
    const states = explain(page)
    const possible = listPossibleChanges(commands, page.endMs!)
    const missed = accepted.find((command) => {
      const { order, version } = toReview(command)
      if (products[order % 3] !== page.payload.product) return false
      if (command.endMs! + ageMs > page.sentMs) return false
      const mayBeWithdrawn = possible.some((change) => change.order === order && !change.rating)
      return states.every((state) => {
        const shown = state.find((review) => review.order === order)
        return shown ? shown.version < version : !mayBeWithdrawn
      })
    })
    if (!missed || states.length === 0) return []
    const age = Math.round(page.sentMs - missed.endMs!)
    return {
      event: page.endEvent,
      because: `the ${page.payload.product} page lacks a change to order ${missed.payload.order} that was accepted ${age} ms before the query`,
      subject: [`order ${missed.payload.order}`, page.payload.product],
    }
  })
}

function findSlowP95(
  run: Run,
  kind: string,
  calls: readonly CallView[],
  limitMs: number,
): Witness | undefined {
  const p95 = measureP95(run, calls)
  if (p95 <= limitMs) return undefined
  return {
    event: calls.find(({ latencyMs = Infinity }) => latencyMs > limitMs)?.event,
    ...evidence.latency(`Latency of ${kind}`, calls, {
      statistic: 0.95,
      atMost: limitMs,
    }),
    because: `P95 latency is ${Math.ceil(p95)} ms; expected at most ${limitMs} ms`,
  }
}

export function findWrongFinalPages(run: Run): Witness[] {
  const stored = listStored(run)
  return listQueries(run, 'page')
    .filter(({ sentMs }) => sentMs >= finalQueriesMs)
    .flatMap((page) => {
      const { product } = page.payload
      const visible = selectVisible(stored, product)
      const difference = findDifference(page, visible)
      const because = `the final ${product} page ${difference}`
      const differing = visible
        .slice(0, 3)
        .find(({ text }, index) => page.result?.latest?.[index]?.text !== text)
      const subject = [product, differing && `order ${differing.order}`, differing?.text]
      return difference ? { event: page.endEvent, because, subject } : []
    })
}

export const hasInventory = (run: Run): boolean =>
  run.knobs.stock === 'on' && run.events('rows').some(({ instance }) => instance === 'inventory')

/** Latency means nothing after a fault, or in a variant that lacks the scenario's services. */
const isLatencyMeaningful = (run: Run): boolean =>
  hasNoFaults(run) && (run.scenario !== 'stock' || hasInventory(run))

function findWrongStock(run: Run): Witness[] {
  const updates = run.table('inventory', 'stock_updates')
  const lost = run
    .requests('POST /stock-updates')
    .filter(
      ({ http }) => http?.status === 200 && !updates.some(({ id }) => id === http.request.json?.id),
    )
    .map(({ endEvent }) => ({
      event: endEvent,
      because: 'an accepted stock update has 0 rows; expected 1',
    }))
  const wrong = run.table('inventory', 'stock_levels').flatMap(({ product, stock }) => {
    const expected = updates
      .filter((update) => update.product === product)
      .reduce((sum, { change }) => sum + change, initialStock)
    if (stock === expected && stock >= 0) return []
    return {
      because: `the stock of ${product} is ${stock}; expected ${Math.max(0, expected)}`,
      subject: product,
    }
  })
  return [...lost, ...wrong]
}

function findStaleStock(run: Run): Witness[] {
  const lastUpdateMs = Math.max(
    0,
    ...run.requests('POST /stock-updates').map(({ sentMs }) => sentMs),
  )
  return run
    .requests('GET /items/:id')
    .filter(
      ({ sentMs, http }) =>
        sentMs >= Math.max(finalQueriesMs, lastUpdateMs + 1_000) && http?.status === 200,
    )
    .flatMap(({ endEvent, http }) => {
      const level = run
        .table('inventory', 'stock_levels')
        .find(({ product }) => http?.path.endsWith(`/items/${product}`))
      const shown = http?.response?.json?.stock
      if (!level || shown === level.stock) return []
      return {
        event: endEvent,
        because: `the catalog shows a stock of ${shown} for ${level.product}; expected ${level.stock}`,
        subject: level.product,
      }
    })
}

export default [
  always(
    'P95 command latency is at most 50 ms',
    (run) =>
      findSlowP95(
        run,
        'commands',
        [...run.requests('POST /commands'), ...run.requests('POST /stock-updates')],
        50,
      ),
    {
      id: 'whoever-writes-waits-30',
      role: 'performance',
      when: isLatencyMeaningful,
    },
  ),

  always(
    'P95 page latency is at most 80 ms at up to 50 pages per second per instance',
    (run) =>
      findSlowP95(run, 'pages', [...listPageCalls(run), ...run.requests('GET /items/:id')], 80),
    {
      id: 'readers-get-page-within',
      role: 'performance',
      when: (run) =>
        isLatencyMeaningful(run) &&
        (run.scenario !== 'sale' || run.knobs.readRate <= 50 * run.knobs.readers),
    },
  ),

  always(
    'queries do not call the command service',
    (run) => {
      const calls = run.calls('reviews').filter(({ from }) => from.startsWith('products'))
      const because = `the number of calls from products to reviews is ${calls.length}; expected 0`
      const last = calls.at(-1)
      return (
        last && {
          event: last.event,
          because,
          ...evidence.count('Calls from products to reviews', calls, { atMost: 0 }),
        }
      )
    },
    { id: 'readers-not-touch-write', role: 'invariant', scenarios: ['sale', 'copies'] },
  ),

  always('every command is accepted or rejected as the business rules require', findWrongDecision, {
    id: 'review-buyer-order-fit',
    role: 'invariant',
  }),

  always(
    'every accepted command is stored',
    (run) => {
      const stored = new Map(listStored(run).map((review) => [review.order, review]))
      return listCommands(run).flatMap(({ payload, result, endEvent: event }) => {
        const version = stored.get(payload.order)?.version ?? 0
        if (!(version < result?.version)) return []
        const because = `order ${payload.order} is stored at version ${version}; expected at least ${result.version}`
        return { event, because, subject: `order ${payload.order}` }
      })
    },
    { id: 'accepted-commands-stored', role: 'invariant' },
  ),

  always(
    'a rejected command stores nothing and publishes nothing',
    (run) => {
      const possible = listPossibleChanges(listCommands(run), run.endMs)
      const stored = listStored(run).filter(({ order }) => order >= firstNewOrder)
      const published: Review[] = listEvents(run)
        .filter(({ from }) => from !== 'you')
        .map(({ payload }) => payload)
      return [...stored, ...published]
        .filter((review) => !possible.some((it) => it.order === review.order && isSame(review, it)))
        .map(({ order, version }) => ({
          because: `version ${version} of order ${order} matches 0 accepted commands; expected 1`,
          subject: `order ${order}`,
        }))
    },
    { id: 'rejected-command-changes-nothing', role: 'invariant' },
  ),

  always(
    'the count, average, and reviews of every page agree with accepted commands',
    (run) => {
      const explain = createPageExplainer(run)
      return listQueries(run, 'page')
        .filter((page) => explain(page).length === 0)
        .map(({ endEvent, payload, result }) => ({
          event: endEvent,
          because: `the ${payload.product} page has ${result?.reviews} reviews and an average of ${result?.average}; expected totals and reviews that match accepted commands`,
          requirement: 'withdrawn-not-listed',
          subject: payload.product,
        }))
    },
    {
      id: 'each-average-reviews',
      role: 'invariant',
      cannotJudge: ['messages'],
      when: hasOnlyCommands,
    },
  ),

  eventually('the final pages match the write model', findWrongFinalPages, {
    id: 'end-read-side-shows',
    role: 'invariant',
    cannotJudge: ['messages'],
    scenarios: ['sale', 'copies'],
  }),

  always(
    'pages show each change within one polling interval plus 150 ms',
    (run) => findStalePages(run, run.knobs.pollMs + 150),
    { id: 'accepted-gets-read-side', role: 'performance', when: hasNoFaults },
  ),

  always('the stock includes each accepted update once and is never oversold', findWrongStock, {
    id: 'stock-is-exact',
    role: 'invariant',
    when: hasInventory,
  }),

  eventually('the final catalog pages show the stock of the inventory', findStaleStock, {
    id: 'catalog-shows-stock',
    role: 'invariant',
    cannotJudge: ['messages'],
    when: hasInventory,
  }),

  sometimes('a page lacks a change that was already accepted', (run) => findStalePages(run, 0), {
    id: 'reader-shown-true-moment',
    role: 'demonstration',
    scenarios: ['sale'],
    when: hasReadModel,
    never: 'No page lacked an accepted change',
  }),

  sometimes(
    'a command that is based on an old version is rejected',
    (run) =>
      listCommands(run)
        .filter(({ result }) => result?.error === 'version-conflict')
        .map(({ endEvent, method, payload }) => ({
          event: endEvent,
          because: `${method} expected version ${payload.expectedVersion} of order ${payload.order}`,
        })),
    {
      id: 'command-rejected',
      role: 'demonstration',
      scenarios: ['sale', 'copies'],
      never: 'No command was rejected for its old version',
    },
  ),

  compare('separate models keep a filter for pages out of the rules, even on the same tables', {
    id: 'models-protect-rules',
    runs: {
      oneModel: { scenario: 'withdrawal', variant: 'one-model' },
      sameTables: { scenario: 'withdrawal', variant: 'naive' },
    },
    measure: (run) =>
      listCommands(run).filter(({ method, result }) => method === 'postReview' && result?.version)
        .length,
    unit: 'accepted reviews of one order',
    holds: ({ oneModel, sameTables }) => oneModel === 2 && sameTables === 1,
  }),

  compare('a read model lowers command latency, even if both models share one database', {
    id: 'read-model-protects-commands',
    runs: { naive: { variant: 'naive' }, separate: {}, shared: { knobs: { databases: 'shared' } } },
    measure: measureCommandP95,
    unit: 'ms (P95)',
    holds: ({ naive, separate, shared }) => naive > 3 * Math.max(separate, shared),
  }),

  compare('a second query instance lowers page latency only if there is a read model', {
    id: 'queries-scale-out',
    runs: {
      one: { knobs: { readers: 1 } },
      two: {},
      naiveOne: { variant: 'naive', knobs: { readers: 1 } },
      naiveTwo: { variant: 'naive' },
    },
    measure: measurePageP95,
    unit: 'ms (P95)',
    holds: ({ one, two, naiveOne, naiveTwo }) => one > 3 * two && naiveTwo > 0.9 * naiveOne,
  }),

  compare('ten times as many queries add no statements to the command side', {
    id: 'queries-spare-command-side',
    runs: { light: { knobs: { readRate: 10 } }, heavy: {} },
    measure: (run) => run.events('query').filter(({ instance }) => instance === 'reviews').length,
    unit: 'statements',
    holds: ({ light, heavy }) => Math.abs(heavy - light) <= 2,
  }),
]
