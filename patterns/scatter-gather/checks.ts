import {
  always,
  type CallView,
  compare,
  type RequestRules,
  type Run,
  type SentRequest,
  sometimes,
  type Witness,
} from 'orrery'

const readParameter = (path: string, name: string): string | null =>
  new URLSearchParams(path.split('?')[1]).get(name)

function isPageQuery({ path }: SentRequest): boolean {
  const read = (name: string): number => Number(readParameter(path, name) || Number.NaN)
  const offset = read('offset')
  const limit = read('limit')
  const hasNumbers =
    [read('x'), read('y')].every(Number.isFinite) && [offset, limit].every(Number.isInteger)
  return hasNumbers && offset >= 0 && limit >= 1 && offset + limit <= 100
}

export const requestRules: RequestRules = {
  'GET /search': {
    isValid: ({ path }) => ['city', 'checkIn'].every((name) => readParameter(path, name)),
  },
  'GET /hotels': { isValid: isPageQuery },
  'POST /reports': {
    isValid: ({ body }) => typeof body.id === 'string' && body.id !== '',
    identify: ({ body }) => body.id,
  },
}

/** Replaces some fields of a call. A copy would lose the others, because they are getters. */
const withFields = (call: CallView, fields: Partial<CallView>): CallView =>
  new Proxy(call, { get: (_, key) => Reflect.get(key in fields ? fields : call, key) })

interface Quote {
  vendor: string
  price: number
}

const quoteScenarios = ['two-searches', 'vendor-hangs', 'calm']
const searchScenarios = [...quoteScenarios, 'shards']

const isRejected = ({ http }: CallView): boolean => Math.floor((http?.status ?? 0) / 100) === 4

/** Returns the arguments of a request, which are in its body, its path, or its query string. */
function readArguments({ http }: CallView): Record<string, unknown> {
  if (http?.method !== 'GET') return http?.request.json ?? {}
  const [path = '', query] = http.path.split('?')
  if (http.route === '/reports/:id') return { id: path.split('/')[2] }
  const entries = [...new URLSearchParams(query)].reverse()
  return Object.fromEntries(
    path.endsWith('/hotels') ? entries.map(([name, text]) => [name, Number(text)]) : entries,
  )
}

const decoded = new WeakMap<CallView, CallView>()

/** Makes a call's arguments its payload and its JSON body its result. A 4xx status fails. */
function decode(call: CallView): CallView {
  if (!decoded.has(call)) {
    decoded.set(
      call,
      withFields(call, {
        ...(isRejected(call) && { outcome: 'failed', failed: true }),
        http: call.http,
        payload: readArguments(call),
        result: call.http?.response?.json,
      }),
    )
  }
  return decoded.get(call)!
}

export const listCalls = (run: Run, service: string, method?: string): CallView[] =>
  run.calls(service, method).map(decode)

/** Lists the requests to the service that the scenario is about. */
export function listRequests(run: Run): CallView[] {
  const route = { shards: '/hotels', reports: '/reports' }[run.scenario] ?? '/search'
  return run
    .requests()
    .filter(({ http }) => http?.route.startsWith(route))
    .map(decode)
}

export const format = (value: unknown) => JSON.stringify(value) ?? 'nothing'
export const sameNames = (actual: unknown, expected: readonly string[]) =>
  Array.isArray(actual) && format(actual.toSorted()) === format(expected.toSorted())
const listInstances = (service: string, count: number) =>
  Array.from({ length: count }, (_, index) => `${service}#${index + 1}`)
export const listVendors = (run: Run) => listInstances('vendor', run.knobs.vendors)
export const listOffices = (run: Run) => listInstances('office', run.knobs.offices)
export const listReportRequests = (run: Run) =>
  listOffices(run).flatMap((office) => run.deliveries(`requests.${office.replace('#', '-')}`))
const getWorkerService = (run: Run) => (run.scenario === 'shards' ? 'shard' : 'vendor')
const getWaitMs = (run: Run, call: CallView) => call.latencyMs ?? run.endMs - call.sentMs

/** Returns whether a call ended with an error other than the caller's own timeout. */
export const hasFailed = ({ outcome }: CallView) => ['refused', 'failed', 'lost'].includes(outcome)

/** Returns whether a request has invalid arguments, which the service must reject. */
export const isInvalid = (call: CallView) => call.from === 'invalid-clients'

/** Tests each successful search with its calls to the workers. `test` describes a violation. */
export function inspectSearches(
  run: Run,
  test: (search: CallView, calls: CallView[]) => Witness | undefined,
): Witness[] {
  const calls = Map.groupBy(listCalls(run, getWorkerService(run)), ({ request }) => request)
  return listRequests(run).flatMap((search) => {
    if (search.outcome !== 'ok' || isInvalid(search)) return []
    const witness = test(search, calls.get(search.request) ?? [])
    return witness ? [{ ...witness, event: search.endEvent }] : []
  })
}

export const getMissing = ({ result }: CallView): string[] =>
  Array.isArray(result?.missing) ? result.missing : []

function findLateSearches(run: Run): Witness[] {
  const limitMs = run.knobs.deadlineMs + 5
  const calls = Map.groupBy(listCalls(run, getWorkerService(run)), ({ request }) => request)
  return listRequests(run)
    .filter((search) => getWaitMs(run, search) > limitMs)
    .map((search) => {
      const open = calls
        .get(search.request)
        ?.find(({ endMs = run.endMs }) => endMs > search.sentMs + limitMs)
      const cause = open ? ` It did not stop waiting for ${open.to} at the deadline.` : ''
      return {
        event: search.lastEvent,
        because: `A search waited ${Math.round(getWaitMs(run, search))} ms for its response. Expected at most ${limitMs} ms.${cause}`,
      }
    })
}

export function describeSequentialCalls(run: Run, search: CallView, calls: CallView[]) {
  const slowestMs = Math.max(0, ...calls.map((call) => getWaitMs(run, call)))
  if (search.latencyMs! < slowestMs + 2) return undefined
  const last = calls.at(-1)
  const delayMs = Math.round((last ?? search).sentMs - search.sentMs)
  const cause = delayMs > 1 ? ` Its call to ${last!.to} started only after ${delayMs} ms.` : ''
  return {
    because: `A search took ${Math.round(search.latencyMs!)} ms. Expected about ${Math.round(slowestMs)} ms, the latency of its slowest call.${cause}`,
  }
}

function describeWrongQuotes(run: Run, search: CallView, calls: CallView[]) {
  const quotes: Quote[] = search.result?.quotes
  if (!Array.isArray(quotes)) {
    return { because: `The response was ${format(search.result)}. Expected { quotes, missing }.` }
  }
  const received = calls.filter(
    ({ outcome, payload }) =>
      outcome === 'ok' &&
      payload?.city === search.payload.city &&
      payload.checkIn === search.payload.checkIn,
  )
  const invented = quotes.findIndex(
    (quote) =>
      !received.some(({ to, result }) => to === quote?.vendor && result?.price === quote.price),
  )
  if (invented >= 0) {
    return {
      because: `The response contains ${format(quotes[invented])}. Expected only quotes that vendors returned for this search.`,
    }
  }
  const vendors = new Set(quotes.map(({ vendor }) => vendor))
  if (vendors.size < quotes.length) {
    return {
      because: `The response has ${quotes.length} quotes from ${vendors.size} vendors. Expected at most one quote per vendor.`,
    }
  }
  const prices = quotes.map(({ price }) => price)
  if (format(prices) !== format(prices.toSorted((a, b) => a - b))) {
    return { because: `The prices are ${format(prices)}. Expected ascending order.` }
  }
  const missing = listVendors(run).filter((vendor) => !vendors.has(vendor))
  if (sameNames(search.result.missing, missing)) return undefined
  return {
    because: `The missing vendors are listed as ${format(search.result.missing)}. Expected ${format(missing)}.`,
  }
}

/** Ranks the whole index, except for the missing shards, and compares the requested page. */
function describeWrongPage(run: Run, search: CallView, calls: CallView[]) {
  const { x, y, offset, limit } = search.payload
  const { hotels, missing } = search.result ?? {}
  if (!Array.isArray(hotels) || !Array.isArray(missing)) {
    return { because: `The response was ${format(search.result)}. Expected { hotels, missing }.` }
  }
  const shards = listInstances('shard', run.knobs.shards)
  const expected = Array.from({ length: 120 }, (_, id) => id)
    .filter((id) => !missing.includes(shards[Math.floor((id * shards.length) / 120)]))
    .map((id) => ({ id, distance: Math.abs(id - x) + Math.abs(((id * 37) % 20) - y) }))
    .sort((a, b) => a.distance - b.distance || a.id - b.id)
    .slice(offset, offset + limit)
  const describe = (page: typeof expected) =>
    format(page.map((hotel) => [hotel?.id, hotel?.distance]))
  if (describe(hotels) !== describe(expected)) {
    return {
      because: `The page at offset ${offset} has the IDs and distances ${describe(hotels)}. Expected ${describe(expected)}.`,
    }
  }
  const received = new Set(calls.flatMap(({ result }) => result ?? []).map(({ id }) => id))
  const invented = expected.find(({ id }) => !received.has(id))
  return (
    invented && {
      because: `No shard returned hotel ${invented.id}. Expected only results from shards.`,
    }
  )
}

/** Describes a worker that is listed as missing although its response had arrived. */
export function describeDiscardedResponse(search: CallView, calls: CallView[]) {
  const discarded = calls.find(
    ({ to, outcome, endMs }) =>
      outcome === 'ok' && endMs! < search.endMs! - 0.01 && getMissing(search).includes(to),
  )
  return (
    discarded && {
      because: `${discarded.to} responded in time but is listed as missing. Expected its result in the response.`,
      requirement: 'two-attempts',
      subject: discarded.to,
    }
  )
}

function describeOmittedWorker(run: Run, search: CallView, calls: CallView[]) {
  const deadlineMs = search.sentMs + run.knobs.deadlineMs
  const isExcused = (call: CallView) =>
    hasFailed(call) || Math.min(call.endMs ?? run.endMs, search.endMs!) >= deadlineMs - 1
  const omitted = getMissing(search).find(
    (worker) => !calls.some((call) => call.to === worker && isExcused(call)),
  )
  if (omitted === undefined) return undefined
  return {
    because: `${omitted} is listed as missing, but no call to it failed or reached the deadline. Expected to wait for up to ${run.knobs.deadlineMs} ms.`,
  }
}

/** A successful poll for a report whose order succeeded before the poll was sent. */
export interface Poll {
  poll: CallView
  /** The first successful order for the report. */
  order: CallView
  /** The earliest possible deadline. An order that failed might still have stored the report. */
  earliestDeadlineMs: number
  /** The room counts that had been delivered to the aggregator when the poll ended, by vendor. */
  delivered: Map<string, number>
  /** The vendors whose parts the aggregator had acknowledged before the poll and the deadline. */
  stored: string[]
}

/** Tests each successful poll of an accepted report. `test` describes a violation. */
export function inspectPolls(run: Run, test: (poll: Poll) => string | undefined): Witness[] {
  const deliveries = run.deliveries('report.part')
  const acks = new Map(run.events('ack').map(({ value, atMs }) => [value, atMs]))
  return listCalls(run, 'report', 'GET /reports/:id').flatMap((poll) => {
    const { id } = poll.payload
    const orders = listCalls(run, 'report', 'POST /reports').filter(
      ({ payload }) => payload.id === id,
    )
    const order = orders.find(({ outcome }) => outcome === 'ok')
    if ((poll.failed && !isRejected(poll)) || !order || order.endEvent > poll.event) return []
    const parts = deliveries.filter(
      ({ payload, event }) => payload.id === id && event < poll.endEvent,
    )
    const earliestDeadlineMs = orders[0]!.sentMs + run.knobs.reportDeadlineMs
    const cutoffMs = Math.min(poll.sentMs, earliestDeadlineMs)
    const acknowledged = parts.filter(
      ({ event }) => event > order.event && (acks.get(event) ?? Infinity) < cutoffMs,
    )
    const because = test({
      poll,
      order,
      earliestDeadlineMs,
      // The first part of each vendor counts.
      delivered: new Map(parts.toReversed().map(({ payload }) => [payload.vendor, payload.rooms])),
      stored: [...new Set(acknowledged.map(({ payload }) => payload.vendor))],
    })
    return because ? [{ event: poll.endEvent, because }] : []
  })
}

/** Compares `rooms` and `missing` in a poll's response with the parts of that report. */
export function describeWrongTotal(run: Run, { poll, delivered, stored }: Poll) {
  const missing = getMissing(poll)
  const vendors = listOffices(run)
  const included = vendors.filter((vendor) => !missing.includes(vendor))
  if (!Array.isArray(poll.result?.missing) || included.length + missing.length > vendors.length) {
    return `The response was ${format(poll.result)}. Expected a list of vendors in \`missing\`.`
  }
  const lost = stored.find((vendor) => missing.includes(vendor))
  if (lost) {
    return `The report lists ${lost} as missing. Expected its part, which the aggregator had acknowledged.`
  }
  const absent = included.find((vendor) => !delivered.has(vendor))
  if (absent) {
    return `The report includes ${absent}, whose part for this report had not arrived. Expected it to be listed as missing.`
  }
  const rooms = included.reduce((sum, vendor) => sum + delivered.get(vendor)!, 0)
  if (poll.result.rooms === rooms) return undefined
  return `The report has ${poll.result.rooms} rooms. Expected ${rooms}, the sum of its parts.`
}

function findWrongReports(run: Run): Witness[] {
  return inspectPolls(run, (item) => {
    const { result, payload, event } = item.poll
    if (typeof result?.ready !== 'boolean') {
      return `A poll for an accepted report returned ${format(result)}. Expected its status.`
    }
    const final = listCalls(run, 'report', 'GET /reports/:id').find(
      (poll) => poll.payload.id === payload.id && poll.result?.ready && poll.endEvent < event,
    )
    if (final && (!result.ready || result.rooms !== final.result.rooms)) {
      return `A finished report changed to ${format(result)}. Expected ${format(final.result)}.`
    }
    return result.ready ? describeWrongTotal(run, item) : undefined
  })
}

function describeUntimelyReport(run: Run, { poll, order, earliestDeadlineMs, stored }: Poll) {
  const { reportDeadlineMs, offices } = run.knobs
  const ageMs = poll.endMs! - order.sentMs
  if (poll.result?.ready) {
    if (getMissing(poll).length === 0 || poll.endMs! >= earliestDeadlineMs) return undefined
    return `A partial report was ready after ${Math.round(ageMs)} ms. Expected it to wait ${reportDeadlineMs} ms.`
  }
  if (stored.length < offices && poll.sentMs <= order.endMs! + reportDeadlineMs) return undefined
  return `A report with ${stored.length} of ${offices} parts was not ready after ${Math.round(ageMs)} ms. Expected it to be ready with the last part or after ${reportDeadlineMs} ms.`
}

const measureMeanLatency = (run: Run) =>
  run.mean(listRequests(run).map((search) => getWaitMs(run, search)))
export const measureCompletePercent = (run: Run) =>
  run.mean(listRequests(run).map(({ result }) => (result?.missing?.length === 0 ? 100 : 0)))

export default [
  always('Every search receives a response by its deadline', findLateSearches, {
    id: 'every-search-answered-deadline',
    role: 'performance',
    scenarios: ['two-searches', 'vendor-hangs', 'shards'],
  }),
  always(
    'A search takes no longer than its slowest call',
    (run) => inspectSearches(run, (search, calls) => describeSequentialCalls(run, search, calls)),
    { id: 'search-takes-long-slowest', role: 'performance', scenarios: quoteScenarios },
  ),
  always(
    'A search returns its own quotes in price order and names the missing vendors',
    (run) => inspectSearches(run, (search, calls) => describeWrongQuotes(run, search, calls)),
    { id: 'answer-says-vendors', role: 'invariant', scenarios: quoteScenarios },
  ),
  always(
    'A page matches the ranking of all hotels outside the missing shards',
    (run) => inspectSearches(run, (search, calls) => describeWrongPage(run, search, calls)),
    { id: 'correct-page', role: 'invariant', scenarios: ['shards'] },
  ),
  always(
    'A worker is missing only if its call fails or reaches the deadline',
    (run) => inspectSearches(run, (search, calls) => describeOmittedWorker(run, search, calls)),
    { id: 'waits-for-workers', role: 'performance', scenarios: searchScenarios },
  ),
  always('A finished report is the sum of its parts and does not change', findWrongReports, {
    id: 'each-report-own-numbers',
    role: 'invariant',
    scenarios: ['reports'],
  }),
  always(
    'A report is ready when its last part arrives or its deadline passes',
    (run) => inspectPolls(run, (poll) => describeUntimelyReport(run, poll)),
    { id: 'report-deadline', role: 'performance', scenarios: ['reports'] },
  ),
  always(
    'Every vendor receives the request for every accepted report',
    (run) =>
      listCalls(run, 'report', 'POST /reports').flatMap((order) => {
        const { outcome, payload, result, endEvent } = order
        if (outcome !== 'ok' || isInvalid(order)) return []
        const requests = listReportRequests(run)
        const own = requests.filter((request) => request.payload?.id === payload.id)
        const count = new Set(own.map(({ to }) => to)).size
        if (count === run.knobs.offices && result?.id === payload.id) return []
        const because = `An order returned ${format(result)} and reached ${count} vendors. Expected ${format(payload)} and ${run.knobs.offices} vendors.`
        return [{ event: endEvent, because }]
      }),
    { id: 'report-reaches-vendors', role: 'demonstration', scenarios: ['reports'] },
  ),
  always(
    'No valid request fails',
    (run) => {
      const failed = listRequests(run)
        .filter((request) => request.outcome !== 'ok' && !isInvalid(request))
        // The other checks decide whether a report should have been found.
        .filter(({ method, http }) => method !== 'GET /reports/:id' || http?.status !== 404)
      return failed.map(({ event, endEvent, outcome }) => ({
        event: Math.max(event, endEvent),
        because: `A request has the outcome ${outcome}. Expected no failures, but their number is ${failed.length}.`,
      }))
    },
    { id: 'no-failed-requests', role: 'demonstration' },
  ),
  sometimes(
    'A client receives a partial result',
    (run) =>
      listRequests(run)
        .filter(({ result }) => result?.ready !== false && result?.missing?.length > 0)
        .map((request) => ({
          event: request.endEvent,
          because: `The response lists ${getMissing(request).join(', ')} as missing.`,
        })),
    {
      id: 'search-answered-without-vendor',
      scenarios: ['two-searches', 'vendor-hangs', 'shards', 'reports'],
      never: 'No client received a partial result',
    },
  ),
  compare('A deadline reduces the highest search latency while a vendor is unreachable', {
    id: 'deadline-bounds-latency',
    runs: {
      naive: { variant: 'naive', scenario: 'vendor-hangs' },
      pattern: { variant: 'pattern', scenario: 'vendor-hangs' },
    },
    measure: (run) => Math.max(...listRequests(run).map((search) => getWaitMs(run, search))),
    unit: 'ms',
    holds: ({ naive, pattern }) => pattern <= 155 && naive > 5 * pattern,
  }),
  compare('With bounded vendor latency, 64 vendors add little to the latency of 2', {
    id: 'flat-latency',
    runs: {
      two: { scenario: 'calm', knobs: { vendors: 2 } },
      many: { scenario: 'calm', knobs: { vendors: 64 } },
    },
    measure: measureMeanLatency,
    unit: 'ms',
    holds: ({ two, many }) => many < 1.5 * two,
  }),
  compare('With stragglers, a larger fan-out produces fewer complete results', {
    id: 'stragglers-grow',
    runs: {
      two: { scenario: 'calm', knobs: { vendors: 2, times: 'hiccups' } },
      many: { scenario: 'calm', knobs: { vendors: 64, times: 'hiccups' } },
    },
    measure: measureCompletePercent,
    unit: '%',
    holds: ({ two, many }) => many < two - 10,
  }),
]
