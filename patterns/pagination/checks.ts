import {
  always,
  type CallView,
  compare,
  eventually,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

const isBetween = (value: number, min: number, max = 2 ** 31 - 1): boolean =>
  Number.isInteger(value) && value >= min && value <= max
const readId = (path: string): number => Number(path.split('/')[2])
const isStep = ({ direction, limit }: { direction: string; limit: number }): boolean =>
  ['next', 'previous'].includes(direction) && isBetween(limit, 1)

export const requestRules: RequestRules = {
  'GET /totals': { isValid: ({ path }) => /^\/totals(\?limit=[1-9]\d*)?$/.test(path) },
  browse: { isValid: ({ body }) => isBetween(body.limit, 1) && body.steps.every(isStep) },
  cancelUnread: { isValid: ({ body }) => isBetween(body.count, 1) },
  'POST /payments': {
    isValid: ({ body }) => isBetween(body.amount, 1) && typeof body.reference === 'string',
    identify: ({ body }) => body.reference,
  },
  'DELETE /payments/:id': { isValid: ({ path }) => isBetween(readId(path), 1) },
  // The checks also judge invalid limits, but they cannot tell whether a user's token is valid.
  'GET /payments': { isValid: ({ path }) => !path.includes('token=') },
}

/** An HTTP call whose messages are parsed. */
export interface ApiCall
  extends Pick<CallView, 'event' | 'endEvent' | 'sentMs' | 'endMs' | 'request' | 'result'> {
  path: string
  status: number | undefined
  /** A 4xx response is `rejected`. */
  outcome: CallView['outcome'] | 'rejected'
  limit: string | undefined
  token: string | undefined
}

function parseCall(call: CallView): ApiCall {
  const { event, endEvent, sentMs, endMs, request } = call
  const { path, status, response } = call.http!
  const query = new URLSearchParams(path.split('?')[1])
  const outcome = call.outcome === 'ok' && status! >= 400 ? 'rejected' : call.outcome
  const [limit, token] = [query.get('limit') ?? undefined, query.get('token') || undefined]
  const result = response?.json
  return {
    event,
    endEvent,
    sentMs,
    endMs,
    request,
    path,
    status,
    outcome,
    limit,
    token,
    result,
  }
}

export interface PageCall extends ApiCall {
  /** The method of the scenario's request that caused the call, such as `GET /totals`. */
  origin: string | undefined
}

export function listPageCalls(run: Run): PageCall[] {
  const origins = new Map(run.requests().map(({ request, method }) => [request, method]))
  return run
    .calls('payments', 'GET /payments')
    .map((call) => ({ ...parseCall(call), origin: origins.get(call.request) }))
}

export const listExportCalls = (run: Run): ApiCall[] =>
  run.calls('reader', 'GET /totals').map(parseCall)
const listPayCalls = (run: Run) =>
  run
    .calls('payments', 'POST /payments')
    .map((call) => ({ ...parseCall(call), payload: call.http!.request.json }))
const listCancelCalls = (run: Run): ApiCall[] =>
  run.calls('payments', 'DELETE /payments/:id').map(parseCall)

interface Payment {
  id: number
  amount: number
}

/** A payment and the trace events that bound the period in which it existed. */
interface History extends Payment {
  addSent: number
  addConfirmed: number
  deleteSent: number
  deleteConfirmed: number
}

export type Order = (a: Payment, b: Payment) => number
export const newestFirst: Order = (a, b) => b.id - a.id

const never = Number.POSITIVE_INFINITY
const exportScenarios = ['sales', 'cancellations', 'deep', 'repeated-export']
export const maxBlocks = 40

const isPage = (call: ApiCall): boolean =>
  call.outcome === 'ok' &&
  Array.isArray(call.result?.payments) &&
  call.result.payments.every((row: Payment | null) => Number.isInteger(row?.id))
const rowsOf = (page: ApiCall): Payment[] => page.result.payments
const limitOf = (call: ApiCall): number => Math.min(Number(call.limit ?? 20), 100)

/** Reconstructs every payment from the sample data and the writes that clients sent. */
function listHistories(run: Run): History[] {
  const histories = new Map<number, History>()
  const add = (id: number, amount: number, addSent: number, addConfirmed: number) =>
    histories.set(id, {
      id,
      amount,
      addSent,
      addConfirmed,
      deleteSent: never,
      deleteConfirmed: never,
    })
  for (let id = 1; id <= run.knobs.payments; id++) add(id, 5 + ((id * 37) % 97), 0, 0)
  // A repeated reference adds no payment. Its response has the ID of the original.
  const idsByReference = new Map<string, number>()
  for (const { result, payload, event, endEvent } of listPayCalls(run)) {
    if (result?.id === undefined || idsByReference.get(payload.reference) === result.id) continue
    idsByReference.set(payload.reference, result.id)
    add(result.id, payload.amount, event, endEvent)
  }
  for (const { path, outcome, event, endEvent } of listCancelCalls(run)) {
    const history = histories.get(readId(path))
    if (!history) continue
    history.deleteSent = Math.min(history.deleteSent, event)
    if (outcome === 'ok') history.deleteConfirmed = Math.min(history.deleteConfirmed, endEvent)
  }
  return [...histories.values()]
}

const existedThroughout = (row: History, from: number, to: number): boolean =>
  row.addConfirmed < from && row.deleteSent > to
const mayHaveExisted = (row: History, page: ApiCall): boolean =>
  row.addSent < page.endEvent && row.deleteConfirmed > page.event

/** Groups the pages into passes, in which each request uses a token of the preceding page. */
function listPasses(run: Run): PageCall[][] {
  const passes: PageCall[][] = []
  for (const page of listPageCalls(run).filter(isPage)) {
    const token = page.token
    const pass = passes.find((pages) => {
      const { request, result } = pages.at(-1)!
      return token && request === page.request && [result.next, result.previous].includes(token)
    })
    if (pass) pass.push(page)
    else passes.push([page])
  }
  return passes
}

const listExports = (run: Run): PageCall[][] =>
  listPasses(run).filter(([first]) => first!.origin === 'GET /totals' && !first!.token)
const isFinished = (pass: ApiCall[]): boolean => !pass.at(-1)!.result.next

/** Returns the event at which the map shows the page, which is just after it arrives. */
function findDisplayEvent(run: Run, page: ApiCall): number {
  const updates = run.events('state').filter(({ atMs }) => atMs === page.endMs)
  return Math.max(page.endEvent, updates.at(-1)?.event ?? 0)
}

export function findDuplicates(run: Run): Witness[] {
  return listExports(run).flatMap((pass) => {
    const firstPages = new Map<number, number>()
    return pass.flatMap((page, index) =>
      rowsOf(page).flatMap(({ id }) => {
        const first = firstPages.get(id)
        if (first === undefined) {
          firstPages.set(id, index)
          return []
        }
        const because = `Payment ${id} was on page ${first + 1} and again on page ${index + 1}; expected it once.`
        return [{ event: findDisplayEvent(run, page), because, subject: `payment ${id}` }]
      }),
    )
  })
}

export function findSkippedPayments(run: Run): Witness[] {
  const histories = listHistories(run).sort(newestFirst)
  return listExports(run)
    .filter(isFinished)
    .flatMap((pass) => {
      const received = new Set(pass.flatMap(rowsOf).map(({ id }) => id))
      const last = pass.at(-1)!
      return histories
        .filter((row) => existedThroughout(row, pass[0]!.event, last.endEvent))
        .filter(({ id }) => !received.has(id))
        .map(({ id }) => {
          const gap = pass.find((page) => rowsOf(page).some((row) => row.id < id)) ?? last
          const start = rowsOf(gap)[0]?.id ?? id
          const cause =
            start < id ? `, because page ${pass.indexOf(gap) + 1} started at payment ${start}` : ''
          const because = `Payment ${id} existed throughout the export but was on no page${cause}; expected it once.`
          return {
            event: findDisplayEvent(run, gap),
            because,
            subject: [`payment ${id}`, `payment ${start}`],
          }
        })
    })
}

function findWrongTotals(run: Run): Witness[] {
  const exports = listExports(run).filter(isFinished)
  return listExportCalls(run)
    .filter(({ outcome }) => outcome === 'ok')
    .flatMap(({ request, result, endEvent }) => {
      // A duplicated request produces two passes, and the response can come from either.
      const totals = exports
        .filter(([first]) => first!.request === request)
        .map((pass) => pass.flatMap(rowsOf))
        .map((rows) => ({ count: rows.length, sum: rows.reduce((n, row) => n + row.amount, 0) }))
      if (totals.some(({ count, sum }) => count === result?.count && sum === result.sum)) return []
      const expected = totals[0] ? JSON.stringify(totals[0]) : 'it to read up to the last page'
      const because = `The export returned ${JSON.stringify(result)}; expected ${expected}.`
      return [{ event: endEvent, because }]
    })
}

/** Compares every page with the payments that existed while it was read. */
export function findWrongPages(run: Run, order: Order, needsPrevious = false): Witness[] {
  const histories = listHistories(run)
  const byId = new Map(histories.map((row) => [row.id, row]))
  // If a write has no response, its row might exist under an unknown ID.
  const unconfirmed = listPayCalls(run).filter(({ outcome }) => outcome !== 'ok')

  function describeProblem(page: ApiCall, source: ApiCall | undefined): Witness | undefined {
    const token = page.token
    const { next, previous } = page.result
    if (token && !source) return undefined
    const isBackward = source !== undefined && token !== source.result.next
    const edge = source && rowsOf(source).at(isBackward ? 0 : -1)
    const rows = rowsOf(page)
    const limit = limitOf(page)
    if (rows.length > limit)
      return { because: `has ${rows.length} payments; expected at most ${limit}` }
    for (const [index, row] of rows.entries()) {
      const history = byId.get(row.id)
      const isStored = history
        ? history.amount === row.amount && mayHaveExisted(history, page)
        : unconfirmed.some(({ payload }) => payload.amount === row.amount)
      if (!isStored)
        return { because: `contains ${JSON.stringify(row)}; expected only stored payments` }
      if (Object.keys(row).length > 2) {
        return {
          because: `contains ${JSON.stringify(row)}; expected only the fields \`id\` and \`amount\``,
        }
      }
      const before = rows[index - 1]
      if (before && order(before, row) >= 0) {
        return {
          because: `lists payment ${before.id} before payment ${row.id}; expected the specified order`,
          requirement: 'correct-order',
          subject: [`payment ${before.id}`, `payment ${row.id}`],
        }
      }
    }

    // The remaining comparisons follow the direction in which the client moves.
    const isAfter = (a: Payment, b: Payment | undefined) =>
      b === undefined || (isBackward ? order(b, a) : order(a, b)) > 0
    const [near, far] = isBackward ? [rows.at(-1), rows[0]] : [rows[0], rows.at(-1)]
    const side = isBackward ? 'before' : 'after'
    if (near && !isAfter(near, edge)) {
      return {
        because: `contains payment ${near.id}; expected only payments ${side} payment ${edge?.id}`,
        subject: [`payment ${near.id}`, `payment ${edge?.id}`],
      }
    }
    const ids = new Set(rows.map(({ id }) => id))
    const stored = histories.filter((row) => existedThroughout(row, page.event, page.endEvent))
    const omitted = stored.find(
      (row) =>
        !ids.has(row.id) && isAfter(row, edge) && (rows.length < limit || isAfter(far!, row)),
    )
    if (omitted) {
      const start = edge ? `directly ${side} payment ${edge.id}` : 'at the start of the list'
      return {
        because: `omits payment ${omitted.id}; expected the ${limit} payments ${start}`,
        subject: `payment ${omitted.id}`,
      }
    }

    const [onward, back] = isBackward ? ['previous', 'next'] : ['next', 'previous']
    const hasToken = (name: string) => Boolean(page.result[name])
    for (const value of [next, previous]) {
      if (!value || typeof value === 'string') continue
      return { because: `has a token of type ${typeof value}; expected a string` }
    }
    if (next && next === previous)
      return { because: 'has equal `next` and `previous` tokens; expected two' }
    if (far && !hasToken(onward) && stored.some((row) => isAfter(row, far))) {
      return {
        because: `has no \`${onward}\` token; expected one, because more payments exist`,
        requirement: ['next-token', 'has-tokens'],
      }
    }
    if (needsPrevious && near && !hasToken(back) && stored.some((row) => isAfter(near, row))) {
      return {
        because: `has no \`${back}\` token; expected one, because more payments exist`,
        requirement: 'has-tokens',
      }
    }
    if (unconfirmed.length > 0) return undefined
    const possible = histories.filter((row) => mayHaveExisted(row, page))
    if (hasToken(onward) && !possible.some((row) => isAfter(row, far ?? edge))) {
      return {
        because: `has a \`${onward}\` token; expected none, because the list ends there`,
        requirement: ['next-token', 'no-extra-tokens'],
      }
    }
    if (!source && previous && near && !possible.some((row) => isAfter(near, row))) {
      return {
        because: 'has a `previous` token; expected none on the first page',
        requirement: 'no-extra-tokens',
      }
    }
    return undefined
  }

  const malformed = listPageCalls(run)
    .filter((call) => call.outcome === 'ok' && !isPage(call))
    .map(({ endEvent, result }) => ({
      event: endEvent,
      because: `The API returned ${JSON.stringify(result)?.slice(0, 80)}; expected a page of payments.`,
    }))
  const incorrect = listPasses(run).flatMap((pass) =>
    pass.flatMap((page, index) => {
      const problem = describeProblem(page, pass[index - 1])
      if (!problem) return []
      return [
        {
          ...problem,
          event: findDisplayEvent(run, page),
          because: `Response ${index + 1} ${problem.because}.`,
        },
      ]
    }),
  )
  return [...malformed, ...incorrect]
}

/** Returns the engine's count of the database blocks that each successful page accessed. */
function measureBlocks(run: Run): { page: ApiCall; blocks: number }[] {
  // The statements of a duplicated or abandoned call cannot be told apart from those of another.
  if (run.events('duplicate').length > 0) return []
  const statements = run.events('execute')
  const calls = listPageCalls(run)
  const followsTimeout = ({ request }: ApiCall, index: number) =>
    calls.slice(0, index).findLast((call) => call.request === request)?.outcome === 'timeout'
  return calls
    .filter((call, index) => call.outcome === 'ok' && !followsTimeout(call, index))
    .map((page) => ({
      page,
      blocks: statements
        .filter(({ event, request }) => {
          return request === page.request && event > page.event && event < page.endEvent
        })
        .reduce((sum, { payload }) => sum + (payload?.pages ?? 0), 0),
    }))
}

export function findExpensivePages(run: Run, bound: number, maxLimit = 100): Witness[] {
  return measureBlocks(run)
    .filter(({ page, blocks }) => blocks > bound && limitOf(page) <= maxLimit)
    .sort((a, b) => b.blocks - a.blocks)
    .map(({ page, blocks }) => ({
      event: findDisplayEvent(run, page),
      because: `A page with a limit of ${limitOf(page)} accessed ${blocks} database blocks; expected at most ${bound}.`,
      requirement: 'few-blocks',
    }))
}

const describeOutcome = ({ status, outcome }: ApiCall): string =>
  status === undefined ? outcome : `status ${status}`

export function findFailedReads(run: Run): Witness[] {
  // Retries must not conceal an API that fails without a fault.
  const pages = run.events('crash').length > 0 ? [] : listPageCalls(run)
  const calls = [
    ...pages.filter(
      ({ origin, outcome }) =>
        origin !== 'GET /payments' && ['failed', 'rejected'].includes(outcome),
    ),
    ...listExportCalls(run).filter(({ outcome }) => outcome !== 'ok'),
  ].map((call) => ({
    ...call,
    name: `GET ${call.path.split('?')[0]}`,
    text: describeOutcome(call),
  }))
  const sessions = run
    .requests()
    .filter(({ service, failed }) => service === 'browser' && failed)
    .map(({ endEvent, method, outcome }) => ({ endEvent, name: method, text: outcome }))
  return [...calls, ...sessions].map(({ name, text, endEvent }) => ({
    event: endEvent < 0 ? undefined : endEvent,
    because: `The outcome of \`${name}\` was ${text}; expected ok.`,
    highlights: [name],
  }))
}

/** Status 400 tells the client that a retry is pointless, whereas status 500 does not. */
const validationError = 'a validation error with status 400'

function findMishandledInput(run: Run): Witness[] {
  return run
    .requests('GET /payments')
    .map(parseCall)
    .flatMap((call) => {
      const { limit = '20', token, path, status, endEvent } = call
      const isValid = token === undefined && /^[1-9]\d*$/.test(limit)
      if (status === (isValid ? 200 : 400)) return []
      const because = `The outcome of \`GET ${path}\` was ${describeOutcome(call)}; expected ${isValid ? 'status 200' : validationError}.`
      return [{ event: endEvent < 0 ? undefined : endEvent, because }]
    })
}

/** An edited token can still be valid, so the API can return a page or a validation error. */
function findUnvalidatedTokens(run: Run): Witness[] {
  return listPageCalls(run)
    .filter(({ origin, outcome }) => origin === 'editTokens' && outcome === 'failed')
    .map((call) => ({
      event: call.endEvent,
      because: `The outcome of a request with an edited token was ${describeOutcome(call)}; expected ${validationError}.`,
    }))
}

function findLostWrites(run: Run): Witness[] {
  const stored = new Map(run.table<Payment>('payments', 'payments').map((row) => [row.id, row]))
  return listHistories(run).flatMap(({ id, amount, deleteSent, deleteConfirmed }) => {
    const row = stored.get(id)
    if (row && deleteConfirmed !== never) {
      return [
        {
          because: `Payment ${id} is still stored; expected its cancellation to delete it.`,
          subject: `payment ${id}`,
        },
      ]
    }
    if (row?.amount === amount || deleteSent !== never) return []
    return [
      {
        because: `The amount of payment ${id} is ${row?.amount}; expected ${amount}.`,
        subject: `payment ${id}`,
      },
    ]
  })
}

function findConcurrentWrite(run: Run): Witness | undefined {
  const [request] = listExportCalls(run)
  const write = [...listPayCalls(run), ...listCancelCalls(run)].find(
    ({ sentMs }) => request && sentMs > request.sentMs && sentMs < (request.endMs ?? run.endMs),
  )
  return write && { event: write.event, because: 'A write was sent during the export.' }
}

const bothVariants = (scenario: string) => ({
  offset: { variant: 'naive', scenario },
  keyset: { variant: 'pattern', scenario },
})

export default [
  always('an export receives no payment twice', findDuplicates, {
    id: 'no-payment-added-up',
    role: 'invariant',
    scenarios: exportScenarios,
  }),
  eventually('an export receives every payment that exists throughout it', findSkippedPayments, {
    id: 'every-payment-all-time',
    role: 'invariant',
    scenarios: exportScenarios,
  }),
  always('each page continues the list, newest first', (run) => findWrongPages(run, newestFirst), {
    id: 'pages-continue-list',
    role: 'invariant',
  }),
  always('an export returns the totals of all its pages', findWrongTotals, {
    id: 'totals-match-pages',
    role: 'invariant',
    scenarios: exportScenarios,
  }),
  always(
    `a page accesses at most ${maxBlocks} database blocks`,
    (run) => findExpensivePages(run, maxBlocks),
    { id: 'page-costs-gives-row', role: 'performance', scenarios: ['deep', 'leafing'] },
  ),
  eventually('every export and browsing session succeeds', findFailedReads, {
    id: 'reads-succeed',
    role: 'performance',
    scenarios: [...exportScenarios, 'leafing'],
  }),
  always(
    'the API rejects exactly the invalid limits and tokens',
    (run) => [...findMishandledInput(run), ...findUnvalidatedTokens(run)],
    {
      id: 'invalid-input-rejected',
      role: 'demonstration',
      scenarios: ['invalid-requests'],
    },
  ),
  eventually('the table reflects every confirmed write', findLostWrites, {
    id: 'writes-are-stored',
    role: 'invariant',
    scenarios: ['sales', 'cancellations'],
    // A check can read at most 10,000 rows of a table.
    when: (run) => run.knobs.payments <= 9_000,
  }),
  sometimes('the table changes during an export', findConcurrentWrite, {
    id: 'list-changes-while-read',
    role: 'demonstration',
    scenarios: ['sales', 'cancellations'],
    never: 'The table did not change during an export',
  }),
  compare('concurrent inserts make an offset repeat rows, but not a cursor', {
    id: 'offset-repeats-rows',
    runs: bothVariants('sales'),
    measure: (run) => findDuplicates(run).length,
    unit: 'repeated rows',
    holds: ({ offset, keyset }) => offset > 0 && keyset === 0,
  }),
  compare('concurrent deletes make an offset skip rows, but not a cursor', {
    id: 'offset-skips-rows',
    runs: bothVariants('cancellations'),
    measure: (run) => findSkippedPayments(run).length,
    unit: 'skipped rows',
    holds: ({ offset, keyset }) => offset > 0 && keyset === 0,
  }),
  compare('the cost of a page grows with its offset, but not with the depth of a cursor', {
    id: 'offset-cost-grows',
    runs: bothVariants('deep'),
    measure: (run) => {
      const pages = measureBlocks(run)
      return (pages.at(-1)?.blocks ?? 0) / (pages[0]?.blocks ?? 1)
    },
    unit: 'times the blocks of the first page',
    holds: ({ offset, keyset }) => offset > 10 && keyset > 0 && keyset < 2,
  }),
]
