import {
  always,
  type CallView,
  compare,
  eventually,
  type RequestRules,
  type Run,
  type SentRequest,
  sometimes,
  type Witness,
} from 'orrery'

const isBetween = (value: number, min: number, max = 2 ** 31 - 1): boolean =>
  Number.isInteger(value) && value >= min && value <= max
const hasMovieFields = ({ body }: SentRequest): boolean =>
  typeof body.title === 'string' &&
  typeof body.genre === 'string' &&
  isBetween(body.year, 1000, 9999)

const checkoutRoute = 'POST /checkout'
export const paymentRoute = 'POST /v1/payments'
export const transferRoute = 'POST /bank.Bank/Transfer'

export const requestRules: RequestRules = {
  [checkoutRoute]: {
    isValid: ({ body }) =>
      typeof body.id === 'string' &&
      /^[\w-]{1,64}$/.test(body.id) &&
      isBetween(body.account, 1, 9) &&
      isBetween(body.cents, 1),
    identify: ({ body }) => body.id,
  },
  // The checks know the bytes of the terminals, but not those of another client.
  [transferRoute]: { isValid: () => false },
  'POST /v2/movies': { isValid: hasMovieFields },
  'PUT /v2/movies/:id': { isValid: hasMovieFields },
}

const rpcScenarios = ['release', 'new-field', 'revenue']
const restScenarios = ['resources', 'replay', 'lost-responses', 'old-client']

const isFromLearner = ({ from }: CallView) => from === 'you'

// ---- Transfers ----

type TransferRow = { id: string; payer: number; payee: number; cents: number; note?: string | null }

export const readTransfers = (run: Run) =>
  new Map(run.table<TransferRow>('bank', 'transfers').map((row) => [row.id, row]))

export const isSuccess = ({ http }: CallView) => http?.status === 200 || http?.status === 204

export const describeFailure = ({ http, error, outcome }: CallView): string =>
  http?.response ? `${http.status} ${http.response.body}`.trim() : (error ?? outcome)

/** A terminal's fields have fixed offsets, and all of its bytes are ASCII. */
function readPayment(request: CallView) {
  const { body, json } = request.http!.request
  if (request.from !== 'terminals')
    return { request, id: json.id as string, payer: json.account, cents: json.cents }
  const id = body.slice(8, 8 + body.charCodeAt(7))
  return { request, id, payer: body.charCodeAt(1), cents: body.charCodeAt(5) }
}

/** Lists the transfers that clients requested. */
export function listPayments(run: Run) {
  const payments = run
    .requests()
    .filter(({ from, method }) => method === checkoutRoute || from === 'terminals')
    .filter(({ from, http }) => from === 'terminals' || http?.request.json)
    .map(readPayment)
  // If the learner reuses an ID with other values, either request can be the one that is booked.
  return payments.filter(({ id, payer, cents }) =>
    payments.every((it) => it.id !== id || (it.payer === payer && it.cents === cents)),
  )
}

export function findWrongTransfers(run: Run): Witness[] {
  const [transfers, statements] = [readTransfers(run), run.events('execute')]
  return listPayments(run).flatMap(({ request, id, payer, cents }) => {
    const row = transfers.get(id)
    const expected = `${cents} cents from account ${payer} to account 1`
    if (row === undefined) {
      if (!isSuccess(request)) return []
      const because = `The confirmed payment ${id} has no transfer; expected ${expected}.`
      return {
        event: request.endEvent,
        because,
        requirement: 'old-bank-works',
        subject: [id, `account ${payer}`],
      }
    }
    const observed = `${row.cents} cents from account ${row.payer} to account ${row.payee}`
    if (observed === expected) return []
    return {
      event:
        statements.findLast((it) => it.request === request.request)?.event ?? request.lastEvent,
      because: `The bank moved ${observed}; expected ${expected}.`,
      requirement: 'old-bank-works',
      subject: [`account ${payer}`, `account ${row.payer}`],
      highlights: [cents],
    }
  })
}

/** Accounts 1 to 9 exist. */
const listUnknownPayers = (run: Run) => listPayments(run).filter(({ payer }) => payer > 9)

function findWrongRejections(run: Run): Witness[] {
  return listUnknownPayers(run).flatMap(({ request, payer }) => {
    const { status } = request.http!
    if (status === 422 || (request.failed && run.hasFaults())) return []
    return {
      event: request.lastEvent,
      because: `The checkout from the unknown account ${payer} returned ${status ?? 'nothing in time'}; expected 422.`,
    }
  })
}

/** A payment that is not confirmed when the request begins may or may not be included. */
function findWrongRevenue(run: Run): Witness[] {
  const sum = (amounts: { cents: number }[]) =>
    amounts.reduce((total, { cents }) => total + Number(cents), 0)
  const most = sum([...readTransfers(run).values()].filter(({ payee }) => payee === 1))
  return run
    .requests()
    .filter((call) => call.method === 'GET /revenue' && isSuccess(call))
    .flatMap(({ event, endEvent, http }) => {
      const confirmed = listPayments(run).filter(
        ({ request }) => isSuccess(request) && request.endEvent < event,
      )
      const least = sum([...new Map(confirmed.map((it) => [it.id, it])).values()])
      const { cents } = http!.response?.json ?? {}
      if (cents >= least && cents <= most) return []
      const expected = least >= most ? least : `${least} to ${most}`
      return { event: endEvent, because: `The revenue is ${cents} cents; expected ${expected}.` }
    })
}

// ---- The gateway ----

const listInvoicePayments = (run: Run) =>
  run.requests().filter(({ from, method }) => from === 'apps' && method === paymentRoute)

/** Reads the digits from the text, because parsing the JSON could round them. */
export const readInvoiceId = ({ http }: CallView) =>
  /"invoiceId":\s*"?(\d+)/.exec(http!.request.body)?.[1]

export function findWrongInvoices(run: Run): Witness[] {
  const transfers = readTransfers(run)
  return listInvoicePayments(run).flatMap((call) => {
    if (!isSuccess(call)) return []
    const [id, { from }] = [readInvoiceId(call), call.http!.request.json ?? {}]
    const confirmed = call.http!.response?.json?.invoiceId
    const isBooked = transfers.has(`invoice-${id}`)
    if (isBooked && confirmed === id) return []
    const because = isBooked
      ? `The response has the invoice ID ${JSON.stringify(confirmed)}; expected the string "${id}".`
      : `The gateway confirmed that account ${from} paid invoice ${confirmed}; expected invoice ${id}.`
    return { event: call.endEvent, because }
  })
}

/** A gateway can reject the ID that is a number, or it can read all of its digits. */
const gatewayOutcomes = [
  { request: 'a valid payment', statuses: [200] },
  { request: 'an unknown invoice', statuses: [404] },
  { request: 'malformed JSON', statuses: [400] },
  { request: 'a call that missed its deadline', statuses: [504] },
  { request: 'an ID that is a JSON number', statuses: [200, 400] },
]

function findWrongStatuses(run: Run): Witness[] {
  return listInvoicePayments(run).flatMap(({ http, lastEvent }, index) => {
    const { request, statuses } = gatewayOutcomes[index]!
    if (statuses.includes(http!.status!)) return []
    return {
      event: lastEvent,
      because: `The gateway returned ${http!.status ?? 'nothing in time'} for ${request}; expected ${statuses.join(' or ')}.`,
    }
  })
}

// ---- Movies ----

type Fields = { title: string; year: number; genre: string }

/** These values repeat the sample data of the catalog. */
const sampleFields = (id: number): Fields => ({
  title: `${['Quiet', 'Distant', 'Frozen'][id % 3]} ${['Harbor', 'Orchard', 'Signal', 'Valley'][id % 4]}`,
  year: 1980 + id,
  genre: 'Drama',
})

/** Formats a JSON value with sorted keys, so that equal values have equal text. */
const canonical = (value: unknown): string =>
  JSON.stringify(value, (_key, item) =>
    item && typeof item === 'object' && !Array.isArray(item)
      ? Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1)))
      : item,
  ) ?? 'no JSON'

const readMovies = (run: Run) =>
  new Map<number, Fields>(
    run
      .table('catalog', 'movies')
      .map((row) => [row.id, { title: row.title, year: row.year, genre: row.genre }]),
  )

export const listHttpRequests = (run: Run) =>
  run
    .requests()
    .filter(({ http, service }) => http && !['shop', 'bank', 'gateway'].includes(service))
/** The expected results are known only for the scenario's own requests. */
const listScriptedRequests = (run: Run) =>
  listHttpRequests(run).filter((call) => !isFromLearner(call))
const listRequests = (run: Run, ...methods: string[]) =>
  listScriptedRequests(run).filter(({ http }) => methods.includes(http!.method))
const listLearnerWrites = (run: Run) =>
  listHttpRequests(run).filter((call) => isFromLearner(call) && call.http!.method !== 'GET')
const getId = ({ http }: CallView) =>
  Number.parseInt((http!.response?.headers.location ?? http!.path).split('/')[3] ?? '', 10)
const isChangedByLearner = (run: Run, call: CallView) =>
  listLearnerWrites(run).some((write) => getId(write) === getId(call))
const report = (
  call: CallView,
  observed: string,
  expected: unknown,
  requirement?: string,
): Witness => ({
  event: call.lastEvent,
  because: `${call.http!.method} ${call.http!.path} ${observed}; expected ${expected}.`,
  subject: call.http!.path,
  requirement,
})

/** Compares JSON values. An object can have more fields than expected. */
function contains(actual: unknown, expected: unknown): boolean {
  if (typeof expected !== 'object' || expected === null) return actual === expected
  if (Array.isArray(expected) && (!Array.isArray(actual) || actual.length !== expected.length))
    return false
  return Object.entries(expected).every(([key, value]) => contains(Object(actual)[key], value))
}

function represent(read: CallView, fields: Fields): object {
  const [id, { path }] = [getId(read), read.http!]
  if (path.endsWith('/reviews')) return [{ id, stars: (id % 5) + 1 }]
  if (path.startsWith('/v1/'))
    return { id, name: `${fields.title} (${fields.year})`, genre: fields.genre }
  return { id, ...fields, links: { self: path, reviews: `${path}/reviews` } }
}

/** No scenario deletes a movie that it reads, or updates that movie twice. */
function listCorrectBodies(run: Run, read: CallView): object[] {
  const original = represent(read, sampleFields(getId(read)))
  const update = listRequests(run, 'PUT').find((it) => getId(it) === getId(read))
  if (!update || update.event > read.endEvent) return [original]
  const updated = represent(read, update.http!.request.json as Fields)
  // The edge misses a write that bypasses it, or that a fault makes overlap with a read.
  const mayBeMissed = update.service === 'catalog' || run.hasFaults()
  const staleMs = mayBeMissed ? run.knobs.maxAgeSeconds * 1_000 + 100 : 0
  return !update.failed && update.endMs! + staleMs < read.sentMs ? [updated] : [updated, original]
}

/** A repeated DELETE returns 404 if its first attempt removed the movie. */
const correctStatuses: Record<string, number[]> = {
  GET: [200],
  PUT: [200, 204],
  DELETE: [200, 204, 404],
  POST: [201],
}

/** The collection contains the movies that the scenario has just created. */
function findUnlistedMovies(run: Run, read: CallView): Witness[] {
  if (listLearnerWrites(run).length > 0) return []
  const body = read.http!.response?.json
  const ids = Array.isArray(body) ? body.map((movie) => movie?.id) : []
  return listRequests(run, 'POST')
    .filter((post) => post.http!.status === 201 && post.endEvent < read.event)
    .filter((post) => !ids.includes(getId(post)))
    .map((post) => report(read, `omitted movie ${getId(post)}`, 'the newest movies'))
}

export function findWrongResponses(run: Run): Witness[] {
  return listScriptedRequests(run).flatMap((call) => {
    if (call.failed || isChangedByLearner(run, call)) return []
    const { method, status, response } = call.http!
    const statuses = correctStatuses[method]!
    if (!statuses.includes(status!))
      return report(call, `returned ${status}`, statuses.join(' or '))
    if (method !== 'GET') return []
    if (call.http!.path === '/v2/movies') return findUnlistedMovies(run, call)
    const bodies = listCorrectBodies(run, call)
    if (bodies.some((body) => contains(response?.json, body))) return []
    return report(call, `returned ${canonical(response?.json)}`, canonical(bodies[0]))
  })
}

function findWrongRows(run: Run): Witness[] {
  const rows = readMovies(run)
  return listRequests(run, 'PUT', 'DELETE', 'POST').flatMap((call) => {
    if (isChangedByLearner(run, call)) return []
    const { method, request } = call.http!
    const row = rows.get(getId(call))
    const observed = row ? canonical(row) : 'no row'
    const expected = method === 'DELETE' ? 'no row' : canonical(request.json)
    return call.failed || observed === expected ? [] : report(call, `left ${observed}`, expected)
  })
}

/** Finds the POST requests that created more than one movie. */
function listRepeatedPosts(run: Run) {
  const rows = [...readMovies(run).values()].map(canonical)
  const learnerBodies = listLearnerWrites(run).map(({ http }) => canonical(http!.request.json))
  return listRequests(run, 'POST')
    .filter(({ http }) => !learnerBodies.includes(canonical(http!.request.json)))
    .map((call) => ({
      call,
      count: rows.filter((row) => row === canonical(call.http!.request.json)).length,
    }))
    .filter(({ count }) => count > 1)
}

// ---- Caching and retries ----

export const listAttempts = (run: Run, { request }: CallView) =>
  run.calls('catalog').filter((call) => call.from === 'edge' && call.request === request)

const listCacheHits = (run: Run) =>
  listRequests(run, 'GET').filter((call) => !call.failed && listAttempts(run, call).length === 0)

function findExpiredReads(run: Run): Witness[] {
  const pausedMs = run.outages('edge').reduce((sum, it) => sum + it.untilMs - it.fromMs, 0)
  const getExpiryMs = ({ http, endMs }: CallView) =>
    endMs! +
    1_000 * Number(/max-age=(\d+)/.exec(http!.response?.headers['cache-control'] ?? '')?.[1])
  return listCacheHits(run).flatMap((hit) => {
    const isFresh = run
      .calls('catalog')
      .some(
        (it) =>
          it.http?.path === hit.http!.path &&
          it.endEvent < hit.endEvent &&
          hit.sentMs <= getExpiryMs(it) + pausedMs + 1,
      )
    return isFresh
      ? []
      : report(hit, 'was answered without a fresh response', 'a call to the catalog')
  })
}

/** Compares the attempts for each request, and the client's response, with the retry policy. */
export function findWrongRetries(run: Run): Witness[] {
  return listScriptedRequests(run).flatMap((call) => {
    const { method, status } = call.http!
    const attempts = listAttempts(run, call)
    const [earlier, last] = [attempts.slice(0, -1), attempts.at(-1)]
    // An earlier read can have filled the cache.
    if (method === 'GET' && status === 200 && attempts.length === 0) return []
    const count = `was sent ${attempts.length === 1 ? 'once' : `${attempts.length} times`}`
    const catalogStatus = last?.http?.status
    if (method === 'POST' && earlier.some(({ outcome }) => outcome !== 'refused'))
      return report(call, count, 'no retry of a non-idempotent request', 'no-unsafe-retry')
    if (earlier.some(({ http }) => http?.status))
      return report(
        call,
        'was retried after the catalog had responded',
        'that response',
        'forwards-response',
      )
    if (attempts.length > 3 || (method !== 'POST' && !catalogStatus && attempts.length < 3))
      return report(call, count, '3 attempts', 'retries-idempotent')
    const expected =
      catalogStatus ?? (['refused', 'lost'].includes(last?.outcome ?? '') ? 502 : 504)
    if (status === expected) return []
    return report(
      call,
      `returned ${status ?? 'nothing in time'}`,
      expected,
      catalogStatus ? 'forwards-response' : 'gateway-status',
    )
  })
}

function findAvoidableFailures(run: Run): Witness[] {
  const server = restScenarios.includes(run.scenario) ? 'catalog' : 'bank'
  const outages = [server, `database/${server}`].flatMap((name) => run.outages(name))
  const mustSucceed = listPayments(run).flatMap((it) => (it.payer > 9 ? [] : it.request.event))
  return run.requests().flatMap((call) => {
    const { from, sentMs, endMs = run.endMs, http } = call
    const isRejected = mustSucceed.includes(call.event) && (http?.status ?? 0) >= 400
    if (!call.failed && !isRejected) return []
    if (outages.some((it) => sentMs <= it.untilMs + 20 && endMs >= it.fromMs)) return []
    return {
      event: call.lastEvent,
      because: `A ${call.method} request from ${from === 'you' ? 'you' : `the ${from}`} failed (${describeFailure(call)}); expected no failure while the ${server} is healthy.`,
    }
  })
}

export default [
  always('The bank books each confirmed transfer as its client requested', findWrongTransfers, {
    id: 'meant-booked',
    role: 'invariant',
    scenarios: [...rpcScenarios, 'unanswered-calls'],
  }),
  always('The shop answers a checkout from an unknown account with 422', findWrongRejections, {
    id: 'unknown-account-rejected',
    role: 'invariant',
    scenarios: ['revenue'],
  }),
  always('The revenue that the shop reports includes each confirmed payment', findWrongRevenue, {
    id: 'revenue-complete',
    role: 'invariant',
    scenarios: ['revenue'],
  }),
  always('Each payment that the gateway confirms is for the requested invoice', findWrongInvoices, {
    id: 'requested-invoice-paid',
    role: 'invariant',
    scenarios: ['translation'],
  }),
  always('The gateway translates each outcome to its HTTP status', findWrongStatuses, {
    id: 'statuses-translated',
    role: 'demonstration',
    scenarios: ['translation'],
  }),
  always('Each HTTP response has the correct status and representation', findWrongResponses, {
    id: 'changed-reads',
    role: 'invariant',
    scenarios: restScenarios,
  }),
  always('The edge reuses a response only as long as Cache-Control allows', findExpiredReads, {
    id: 'max-age-respected',
    role: 'invariant',
    scenarios: restScenarios,
  }),
  eventually(
    'Confirmed writes are stored, and a repeated PUT or DELETE adds no change',
    findWrongRows,
    {
      id: 'writes-applied-once',
      role: 'invariant',
      scenarios: restScenarios,
    },
  ),
  eventually(
    'A POST that a client sends once creates at most one movie',
    (run) =>
      listRepeatedPosts(run).map(({ call, count }) => ({
        event: call.lastEvent,
        because: `One POST created ${count} movies; expected at most 1.`,
        requirement: 'no-unsafe-retry',
      })),
    { id: 'one-customer-per-post', role: 'invariant', scenarios: ['lost-responses'] },
  ),
  always('The edge retries idempotent requests that get no response', findWrongRetries, {
    id: 'retry-policy',
    role: 'demonstration',
    scenarios: ['lost-responses'],
  }),
  always('No request fails while its server is healthy', findAvoidableFailures, {
    id: 'no-avoidable-failures',
    role: 'demonstration',
    scenarios: [...rpcScenarios, 'resources', 'replay', 'old-client'],
  }),
  sometimes(
    'The bank books a transfer that contains an unknown field',
    (run) =>
      run
        .requests()
        .filter((call) => call.from === 'terminals' && isSuccess(call))
        .map(({ endEvent }) => ({
          event: endEvent,
          because: 'A terminal sent field 5, which the bank skipped.',
        })),
    {
      id: 'unknown-field-skipped',
      role: 'demonstration',
      scenarios: ['new-field'],
      never: 'The bank never booked a transfer that contained an unknown field',
    },
  ),
  sometimes(
    'The edge serves a GET from its cache',
    (run) =>
      listCacheHits(run).map(({ endEvent, http }) => ({
        event: endEvent,
        because: `GET ${http!.path} returned 200 without a call to the catalog.`,
      })),
    {
      id: 'answer-comes-edge',
      role: 'demonstration',
      scenarios: ['resources'],
      when: (run) => run.knobs.maxAgeSeconds > 0,
      never: 'The edge never served a GET from its cache',
    },
  ),
  sometimes(
    'A repeated POST creates a second movie',
    (run) =>
      listRepeatedPosts(run)
        .slice(-1)
        .map(({ call, count }) => ({
          event: call.lastEvent,
          because: `The table has ${count} movies with the same title and year.`,
        })),
    {
      id: 'post-repeats-effect',
      role: 'demonstration',
      scenarios: ['replay'],
      never: 'No repeated POST created a second movie',
    },
  ),
  compare('Renumbering fields reverses transfers, and reordering them does not', {
    id: 'renumbering-reverses-transfers',
    runs: {
      renumbered: { variant: 'naive', scenario: 'release' },
      reordered: { variant: 'pattern', scenario: 'release' },
    },
    measure: (run) => findWrongTransfers(run).length,
    unit: 'wrong transfers',
    holds: ({ renumbered, reordered }) => renumbered > 0 && reordered === 0,
  }),
]
