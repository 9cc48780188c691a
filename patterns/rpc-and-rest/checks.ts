import {
  always,
  type CallView,
  compare,
  eventually,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

export const explicitSubjects = true

const rpcScenarios = ['release', 'new-field']
const restScenarios = ['resources', 'replay', 'lost-responses', 'old-client']

/** Returns the event at which a call ended, or at which it was sent if it is still pending. */
const lastEvent = ({ event, endEvent }: CallView) => Math.max(event, endEvent)

// ---- Transfers ----

type TransferRow = { id: string; payer: number; payee: number; cents: number; note?: string | null }

export const readTransfers = (run: Run) =>
  new Map(run.table<TransferRow>('bank', 'transfers').map((row) => [row.id, row]))

/** Lists the transfers that clients requested. A terminal's fields have fixed offsets. */
export function listPayments(run: Run) {
  const requests = run.requests().filter(({ http }) => http === undefined)
  return requests.map((request) => {
    const { payload } = request
    if (request.method === 'checkout')
      return { request, id: payload.id as string, payer: payload.account, cents: payload.cents }
    const id = String.fromCharCode(...payload.slice(8, 8 + payload[7]))
    return { request, id, payer: payload[1], cents: payload[5] }
  })
}

export function findWrongTransfers(run: Run): Witness[] {
  const [transfers, statements] = [readTransfers(run), run.events('execute')]
  return listPayments(run).flatMap(({ request, id, payer, cents }) => {
    const row = transfers.get(id)
    const expected = `${cents} cents from account ${payer} to account 1`
    if (row === undefined) {
      if (request.outcome !== 'ok') return []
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
      event: statements.find((it) => it.request === request.request)?.event ?? lastEvent(request),
      because: `The bank moved ${observed}; expected ${expected}.`,
      requirement: 'old-bank-works',
      subject: [`account ${payer}`, `account ${row.payer}`],
      highlights: [cents],
    }
  })
}

function findWrongBalances(run: Run): Witness[] {
  const requested = new Set(listPayments(run).map(({ id }) => id))
  const transfers = [...readTransfers(run).values()]
  const unknown = transfers.find(({ id }) => !requested.has(id))
  if (unknown)
    return [
      {
        because: `The bank booked ${unknown.id}; expected only the IDs that clients sent.`,
        subject: unknown.id,
      },
    ]
  return run.table('bank', 'accounts').flatMap(({ id, balance }) => {
    const sum = (side: 'payer' | 'payee') =>
      transfers.reduce((total, row) => total + (row[side] === id ? Number(row.cents) : 0), 0)
    const expected = sum('payee') - sum('payer')
    if (Number(balance) === expected) return []
    return {
      because: `Account ${id} has a balance of ${balance} cents; expected ${expected}.`,
      subject: id,
    }
  })
}

/** The samples contain only ASCII, so each character of their JSON is one byte. */
function findWrongSizes(run: Run): Witness[] {
  return run.requests().flatMap(({ outcome, payload, result, endEvent }) => {
    const bytes = JSON.stringify(payload.message).length
    if (outcome !== 'ok' || (result?.json === bytes && result.binary < bytes)) return []
    const because = `The sizes are ${JSON.stringify(result)}; expected ${bytes} bytes of JSON and fewer in binary.`
    return { event: endEvent, because }
  })
}

// ---- Customers ----

type Fields = { firstName: string; lastName: string; city: string }

/** These values repeat the sample data of the bank. */
const sampleCount = 40
const sampleFields = (id: number): Fields => ({
  firstName: ['Ada', 'Bob', 'Mary Ann'][id % 3]!,
  lastName: ['Berg', 'Dahl', 'Holm', 'Vega'][id % 4]!,
  city: 'Vienna',
})

/** Formats a JSON value with sorted keys, so that equal values have equal text. */
const canonical = (value: unknown): string =>
  JSON.stringify(value, (_key, item) =>
    item && typeof item === 'object' && !Array.isArray(item)
      ? Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1)))
      : item,
  ) ?? 'no JSON'

const readCustomers = (run: Run) =>
  new Map(
    run.table('bank', 'customers').map(({ id, version, first_name, last_name, city }) => {
      const fields: Fields = { firstName: first_name, lastName: last_name, city }
      return [id as number, { version: version as number, fields }]
    }),
  )

/** Lists the HTTP requests of the clients, with the properties that the checks compare. */
function listHttpRequests(run: Run) {
  return run.requests().flatMap((call) => {
    if (call.http === undefined) return []
    const { method, path, status, request, response } = call.http
    return {
      call,
      method,
      path,
      status,
      response,
      label: `${method} ${path}`,
      id: Number(path.split('/')[3]),
      isV1: path.startsWith('/v1/'),
      isAccounts: path.endsWith('/accounts'),
      fields: request.json as Fields,
      /** The version that the customer has after a successful PUT. */
      version: Number(request.headers['if-match']?.replaceAll('"', '')) + 1,
      sentMs: call.sentMs,
      endMs: call.endMs ?? run.endMs,
    }
  })
}
type HttpRequest = ReturnType<typeof listHttpRequests>[number]

const listWrites = (requests: HttpRequest[], method: string, id: number) =>
  requests.filter((it) => it.method === method && it.id === id && !it.isV1)
const isRejected = ({ status = 500 }: HttpRequest) => status >= 400 && status < 500
/** A retried DELETE returns 404 if its first attempt removed the customer. */
const isConfirmed = ({ method, status }: HttpRequest) =>
  status === 204 || (method === 'DELETE' && status === 404)

/** Lists the POST requests that may have created a customer before the read ended. */
const listCreations = (requests: HttpRequest[], read: HttpRequest) =>
  requests.filter(
    (it) => it.method === 'POST' && !it.isV1 && !isRejected(it) && it.sentMs <= read.endMs,
  )

/** A write that bypasses the edge must be visible only after cached responses have expired. */
function mustSee(run: Run, read: HttpRequest, write: HttpRequest): boolean {
  const delayMs = write.call.service === 'bank' ? run.knobs.maxAgeSeconds * 1_000 : 0
  return isConfirmed(write) && write.endMs + delayMs < read.sentMs
}

/** Lists the statuses below 500 that are correct. Overlapping writes can allow two of them. */
function listCorrectStatuses(run: Run, requests: HttpRequest[], request: HttpRequest): number[] {
  const { method, id, fields, version } = request
  if (request.isV1 && method !== 'GET') return [404, 405]
  if (method === 'POST') return [fields.firstName ? 201 : 400]
  if (Number.isNaN(id)) return [404]
  if (method === 'PATCH' || method === 'OPTIONS') return [405]
  if (method === 'HEAD') return [200]
  if (id > sampleCount) {
    const creations = listCreations(requests, request)
    const creation = creations.find((it) => it.response?.headers.location === `/v2/customers/${id}`)
    if (creation && creation.endMs < request.sentMs) return [200]
    return id <= sampleCount + creations.length ? [200, 404] : [404]
  }
  if (method === 'DELETE') return [204, 404]
  if (method === 'GET') {
    const deletions = listWrites(requests, 'DELETE', id)
    if (deletions.some((it) => mustSee(run, request, it))) return [404]
    return deletions.some((it) => it.sentMs <= request.endMs) ? [200, 404] : [200]
  }
  const others = listWrites(requests, 'PUT', id).filter((it) => it.fields.city !== fields.city)
  const rivals = others.filter((it) => it.version >= version && it.sentMs <= request.endMs)
  const isSettled = (it: HttpRequest) => isConfirmed(it) && it.endMs < request.sentMs
  if (rivals.some(isSettled)) return [412]
  const hasBase = version === 2 || others.some((it) => it.version === version - 1 && isSettled(it))
  return hasBase && rivals.length === 0 ? [204] : [204, 412]
}

function represent({ id, isV1 }: HttpRequest, fields: Fields): string {
  if (isV1)
    return canonical({ id, name: `${fields.firstName} ${fields.lastName}`, city: fields.city })
  const links = { self: `/v2/customers/${id}`, accounts: `/v2/customers/${id}/accounts` }
  return canonical({ id, ...fields, links })
}

/** Lists the correct bodies of a successful read, from the oldest to the newest. */
function listCorrectBodies(run: Run, requests: HttpRequest[], read: HttpRequest): string[] {
  if (read.isAccounts) return [canonical([{ id: read.id, balance: 0 }])]
  if (read.id > sampleCount)
    return listCreations(requests, read).map(({ fields }) => represent(read, fields))
  const updates = listWrites(requests, 'PUT', read.id).filter(
    (it) => it.sentMs <= read.endMs && !isRejected(it),
  )
  const oldest = Math.max(1, ...updates.map((it) => (mustSee(run, read, it) ? it.version : 1)))
  return [{ version: 1, fields: sampleFields(read.id) }, ...updates]
    .filter(({ version }) => version >= oldest)
    .map(({ fields }) => represent(read, fields))
}

export function findWrongResponses(run: Run): Witness[] {
  const requests = listHttpRequests(run)
  return requests.flatMap((request) => {
    const { status, label, call } = request
    if (status === undefined || status >= 500) return []
    const report = (observed: unknown, expected: unknown) => ({
      event: call.endEvent,
      because: `${label} returned ${observed}; expected ${expected}.`,
      subject: request.path,
    })
    const statuses = listCorrectStatuses(run, requests, request)
    if (!statuses.includes(status)) return report(status, statuses.join(' or '))
    if (status !== 200 || request.method === 'HEAD') return []
    const [body, bodies] = [
      canonical(request.response?.json),
      listCorrectBodies(run, requests, request),
    ]
    return bodies.includes(body) ? [] : report(body, bodies.at(-1))
  })
}

function findWrongRows(run: Run): Witness[] {
  const [requests, rows] = [listHttpRequests(run), readCustomers(run)]
  const problems: Witness[] = []
  for (let id = 1; id <= sampleCount; id++) {
    const row = rows.get(id)
    const report = (expected: string) =>
      problems.push({
        because: `Customer ${id} is ${row ? canonical(row) : 'missing'}; expected ${expected}.`,
        subject: `customer ${id}`,
      })
    const deletions = listWrites(requests, 'DELETE', id)
    const updates = listWrites(requests, 'PUT', id).filter((it) => !isRejected(it))
    const oldest = Math.max(1, ...updates.filter(isConfirmed).map(({ version }) => version))
    const expected = [{ version: 1, fields: sampleFields(id) }, ...updates]
      .filter(({ version }) => version >= oldest)
      .map(({ version, fields }) => canonical({ version, fields }))
    if (row && deletions.some(isConfirmed)) report('no row after the confirmed DELETE')
    else if (row ? !expected.includes(canonical(row)) : deletions.length === 0)
      report(expected.at(-1)!)
  }
  for (const { status, response, fields, call } of requests) {
    if (status !== 201) continue
    const location = response?.headers.location ?? 'no Location header'
    const row = rows.get(Number(location.split('/')[3]))
    if (canonical(row?.fields) === canonical(fields)) continue
    const because = `POST returned 201 with ${location}; expected the URL of the new customer.`
    problems.push({ event: call.endEvent, because })
  }
  return problems
}

/** Finds the POST requests that created more than one customer. */
function listRepeatedPosts(run: Run) {
  const rows = [...readCustomers(run).values()].map(({ fields }) => canonical(fields))
  return listHttpRequests(run)
    .filter(({ method }) => method === 'POST')
    .map(({ call, fields }) => {
      return { call, count: rows.filter((row) => row === canonical(fields)).length }
    })
    .filter(({ count }) => count > 1)
}

// ---- Caching and retries ----

const callsFromEdge = (run: Run) => run.calls('bank').filter(({ from }) => from === 'edge')
export const listBankReads = (run: Run) =>
  callsFromEdge(run).filter(({ http }) => http?.method === 'GET')
const getMaxAgeMs = ({ http }: CallView) =>
  Number(/max-age=(\d+)/.exec(http?.response?.headers['cache-control'] ?? '')?.[1] ?? 0) * 1_000

/** Finds reads that no fresh response from the bank supports. */
export function findExpiredReads(run: Run): Witness[] {
  const responses = listBankReads(run).filter(({ http }) => http?.status === 200)
  return listHttpRequests(run).flatMap(({ method, status, path, label, call, sentMs }) => {
    if (method !== 'GET' || status !== 200) return []
    const sources = responses.filter(
      (it) => it.http!.path === path.replace('/v1/', '/v2/') && it.endEvent < call.endEvent,
    )
    if (sources.some((it) => it.endMs! + getMaxAgeMs(it) >= sentMs)) return []
    const latest = sources.at(-1)
    const observed = latest
      ? `a response that was ${Math.round(sentMs - latest.endMs!)} ms old`
      : 'data that the bank had not sent'
    const limitMs = latest ? getMaxAgeMs(latest) : run.knobs.maxAgeSeconds * 1_000
    const because = `${label} returned ${observed}; expected an age of at most ${limitMs} ms.`
    return { event: call.endEvent, because, requirement: 'max-age', subject: path }
  })
}

/** Finds version 2 reads that lack a header of the bank or, if they are cache hits, their age. */
function findWrongHeaders(run: Run): Witness[] {
  const responses = listBankReads(run).filter(({ http }) => http?.status === 200)
  return listHttpRequests(run).flatMap(({ method, status, path, label, call, response, isV1 }) => {
    if (method !== 'GET' || status !== 200 || isV1) return []
    const headers = response?.headers ?? {}
    const describe = (name: string) =>
      name in headers ? `${name}: ${headers[name]}` : `no ${name}`
    const findProblem = ({ http, endMs }: CallView) => {
      const changed = Object.entries(http!.response?.headers ?? {}).find(
        ([name, value]) => name !== 'content-length' && headers[name] !== value,
      )
      if (changed) return `${describe(changed[0])}; expected the bank's ${changed.join(': ')}`
      const ageSeconds = Math.floor((call.sentMs - endMs!) / 1_000)
      if (ageSeconds < 0 || Number(headers.age) >= ageSeconds) return undefined
      return `${describe('age')}; expected an Age header of at least ${ageSeconds} on a cache hit`
    }
    // Other checks report a body that the bank has not sent.
    const problems = responses
      .filter((it) => it.http!.path === path && it.endEvent < call.endEvent)
      .filter((it) => canonical(it.http!.response?.json) === canonical(response?.json))
      .map(findProblem)
    if (problems.length === 0 || problems.includes(undefined)) return []
    return {
      event: call.endEvent,
      because: `The headers of ${label} have ${problems.at(-1)}.`,
      requirement: 'forwards-response',
      subject: path,
    }
  })
}

/** Finds reads that reached the bank although the edge had a fresh response. */
function findNeedlessReads(run: Run): Witness[] {
  const reads = listBankReads(run)
  const writes = listHttpRequests(run).filter(({ method }) => method !== 'GET')
  return reads.flatMap(({ http, sentMs, event }) => {
    const fresh = reads.find(
      (it) =>
        it.http!.path === http!.path &&
        it.http!.status === 200 &&
        it.endMs! < sentMs &&
        sentMs < it.sentMs + getMaxAgeMs(it) - 10 &&
        !writes.some(
          (write) =>
            write.path === http!.path && write.endMs >= it.sentMs && write.sentMs <= sentMs,
        ),
    )
    if (fresh === undefined) return []
    const ageMs = Math.round(sentMs - fresh.endMs!)
    const because = `GET ${http!.path} reached the bank ${ageMs} ms after a cacheable response; expected a cache hit.`
    return { event, because }
  })
}

const retryLimits = { attempts: 3, timeoutMs: 100, totalMs: 500 }

/** Compares the attempts for each request, and the client's response, with the retry policy. */
export function findWrongRetries(run: Run): Witness[] {
  const calls = callsFromEdge(run)
  const hasResponse = ({ http, latencyMs = 0 }: CallView) =>
    http?.status !== undefined && latencyMs <= retryLimits.timeoutMs
  return listHttpRequests(run).flatMap(
    ({ call, method, path, label, status, response, sentMs, endMs }) => {
      const attempts = calls.filter(({ request }) => request === call.request)
      const report = (observed: string, expected: string, requirement?: string) => ({
        event: lastEvent(call),
        because: `${label} ${observed}; expected ${expected}.`,
        requirement,
        subject: path,
      })
      const [earlier, last] = [attempts.slice(0, -1), attempts.at(-1)]
      const isIdempotent = ['GET', 'HEAD', 'OPTIONS', 'PUT', 'DELETE'].includes(method)
      const count = `was sent ${attempts.length === 1 ? 'once' : `${attempts.length} times`}`
      if (!isIdempotent && earlier.some(({ outcome }) => outcome !== 'refused'))
        return report(
          count,
          'no retry of a non-idempotent request that may have been processed',
          'no-unsafe-retry',
        )
      if (earlier.some(hasResponse))
        return report(
          'was retried after the bank had responded',
          'that response',
          'forwards-response',
        )
      if (attempts.length > retryLimits.attempts)
        return report(count, `at most ${retryLimits.attempts} attempts`, 'retries-idempotent')
      if (status === undefined || endMs - sentMs > retryLimits.totalMs) {
        const observed = status ? `took ${Math.round(endMs - sentMs)} ms` : 'received no response'
        return report(observed, `a response within ${retryLimits.totalMs} ms`, 'timely-response')
      }
      if (last === undefined)
        return report(`returned ${status} without calling the bank`, 'a cache miss')
      // An attempt lasts until it ends or the edge stops waiting for it.
      for (const [index, attempt] of attempts.entries()) {
        const untilMs = Math.min(attempt.endMs ?? run.endMs, attempts[index + 1]?.sentMs ?? endMs)
        const waitedMs = Math.round(untilMs - attempt.sentMs)
        const hasEnded =
          attempt.endMs === untilMs && !['timeout', 'aborted'].includes(attempt.outcome)
        const isTooLong = waitedMs > retryLimits.timeoutMs + 1 && attempt.endMs === untilMs
        if (isTooLong || (!hasEnded && waitedMs < retryLimits.timeoutMs))
          return report(
            `waited ${waitedMs} ms for an attempt`,
            'a timeout of 100 ms',
            'attempt-timeout',
          )
      }
      if (hasResponse(last)) {
        const sent = last.http!
        if (status !== sent.status)
          return report(`returned ${status}`, `the bank's ${sent.status}`, 'forwards-response')
        if (canonical(response?.json) !== canonical(sent.response?.json))
          return report(
            `returned ${canonical(response?.json)}`,
            "the bank's body",
            'forwards-response',
          )
        const header = Object.entries(sent.response?.headers ?? {}).find(
          ([name, value]) => name !== 'content-length' && response?.headers[name] !== value,
        )
        return header
          ? report(`changed the ${header[0]} header`, "the bank's value", 'forwards-response')
          : []
      }
      const hasFailed = ['refused', 'lost'].includes(last.outcome) && last.endMs! <= endMs
      const expected = hasFailed ? 502 : 504
      if (status !== expected)
        return report(
          `returned ${status} without a response from the bank`,
          String(expected),
          'gateway-status',
        )
      if (isIdempotent && attempts.length < retryLimits.attempts)
        return report(
          `${count} and returned ${status}`,
          `${retryLimits.attempts} attempts`,
          'retries-idempotent',
        )
      return []
    },
  )
}

/** Returns the periods in which an instance or the database was crashed or paused. */
export function listOutages(run: Run) {
  const list = (begin: string, end: string) =>
    run.events(begin).map(({ instance, atMs }) => ({
      fromMs: atMs,
      untilMs:
        run.events(end).find((it) => it.instance === instance && it.atMs >= atMs)?.atMs ??
        run.endMs,
    }))
  return [...list('crash', 'restart'), ...list('pause', 'unpause')]
}

export function findAvoidableFailures(run: Run): Witness[] {
  const outages = listOutages(run)
  return run.requests().flatMap((request) => {
    const { outcome, sentMs, endMs = run.endMs, http, method, error, from } = request
    const isExcused = outages.some((it) => sentMs <= it.untilMs + 20 && endMs >= it.fromMs)
    if (outcome === 'ok' || isExcused) return []
    const label = http ? `${http.method} ${http.path}` : `A ${method} request from the ${from}`
    return {
      event: lastEvent(request),
      because: `${label} failed (${http?.status ?? error ?? outcome}); expected no failure while the bank is healthy.`,
    }
  })
}

export default [
  always('The bank books each confirmed transfer as its client requested', findWrongTransfers, {
    id: 'meant-booked',
    role: 'invariant',
    scenarios: [...rpcScenarios, 'unanswered-calls'],
  }),
  eventually('Each balance equals the sum of the booked transfers', findWrongBalances, {
    id: 'balances-match',
    role: 'invariant',
    scenarios: [...rpcScenarios, 'unanswered-calls'],
  }),
  always('Protocol Buffers encodes each sample in fewer bytes than JSON', findWrongSizes, {
    id: 'binary-shorter-json',
    role: 'invariant',
    scenarios: ['sizes'],
  }),
  always('Each HTTP response has the correct status and representation', findWrongResponses, {
    id: 'changed-reads',
    role: 'invariant',
    scenarios: [...restScenarios, 'new-field'],
  }),
  always('The edge reuses a response only as long as Cache-Control allows', findExpiredReads, {
    id: 'max-age-respected',
    role: 'invariant',
    scenarios: restScenarios,
  }),
  always("Version 2 reads keep the bank's headers, and cache hits add Age", findWrongHeaders, {
    id: 'headers-preserved',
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
    'A POST that a client sends once creates at most one customer',
    (run) =>
      listRepeatedPosts(run).map(({ call, count }) => ({
        event: lastEvent(call),
        because: `One POST created ${count} customers; expected at most 1.`,
        requirement: 'no-unsafe-retry',
      })),
    { id: 'one-customer-per-post', role: 'invariant', scenarios: ['resources', 'lost-responses'] },
  ),
  always('A GET does not reach the bank while the edge has a fresh response', findNeedlessReads, {
    id: 'bank-asked-once-until',
    role: 'performance',
    scenarios: ['resources'],
  }),
  always('The edge retries idempotent requests that get no response', findWrongRetries, {
    id: 'retry-policy',
    role: 'demonstration',
    scenarios: ['lost-responses'],
  }),
  always('No request fails while the bank is healthy', findAvoidableFailures, {
    id: 'no-avoidable-failures',
    role: 'demonstration',
    scenarios: [...rpcScenarios, 'sizes', 'resources', 'replay', 'old-client'],
  }),
  sometimes(
    'The bank books a transfer that contains an unknown field',
    (run) =>
      run
        .requests()
        .filter(({ from, outcome }) => from === 'terminals' && outcome === 'ok')
        .map(({ endEvent }) => ({
          event: endEvent,
          because: 'A terminal sent field 5, which the bank skipped.',
        })),
    { id: 'unknown-field-skipped', role: 'demonstration', scenarios: ['new-field'] },
  ),
  sometimes(
    'The edge serves a GET from its cache',
    (run) => {
      const forwarded = new Set(listBankReads(run).map(({ request }) => request))
      return listHttpRequests(run)
        .filter(({ status, call }) => status === 200 && !forwarded.has(call.request))
        .map(({ call, label }) => ({
          event: call.endEvent,
          because: `${label} returned 200 without a call to the bank.`,
        }))
    },
    {
      id: 'answer-comes-edge',
      role: 'demonstration',
      scenarios: ['resources'],
      when: (run) => run.knobs.maxAgeSeconds > 0,
    },
  ),
  sometimes(
    'A repeated POST creates a second customer',
    (run) =>
      listRepeatedPosts(run)
        .slice(-1)
        .map(({ call, count }) => ({
          event: lastEvent(call),
          because: `The table has ${count} customers with the same name and city.`,
        })),
    { id: 'post-repeats-effect', role: 'demonstration', scenarios: ['replay'] },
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
