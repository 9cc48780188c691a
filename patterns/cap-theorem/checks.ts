import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { checkHistory, isOk, listOrders, listRequests, readIds, readSoldOrders } from './lab.ts'

const isText = (value: unknown): boolean => typeof value === 'string' && value !== ''

export const requestRules: RequestRules = {
  buy: {
    isValid: ({ body }) => isText(body.orderId),
    identify: ({ body }) => body.orderId,
  },
  like: {
    isValid: ({ body }) => isText(body.likeId),
    identify: ({ body }) => body.likeId,
  },
}

const nodes = ['shop#1', 'shop#2']
const hasBuyers = (run: Run) => listRequests(run, 'buy').length > 0
const hasVisitors = (run: Run) => listRequests(run, 'like').length > 0
export const getEvent = ({ event, endEvent }: CallView) => Math.max(event, endEvent)
export const formatResult = ({ result }: CallView) => JSON.stringify(result) ?? 'nothing'

/** Lists the periods in which a node, its database, or a link is unavailable. */
function listOutages(run: Run) {
  const endKinds = { crash: 'restart', pause: 'unpause', partition: 'heal' }
  return Object.entries(endKinds).flatMap(([kind, endKind]) =>
    run.events(kind).map(({ event, atMs, instance, peer }) => {
      const ends = run
        .events(endKind)
        .filter((end) => end.event > event && end.instance === instance && end.peer === peer)
      const affected = nodes.filter((node) => instance.endsWith(node) || peer === node)
      const isBetweenNodes = kind === 'partition' && affected.length === 2
      const untilMs = ends[0]?.atMs ?? Infinity
      return { kind, fromMs: atMs, untilMs, unavailable: isBetweenNodes ? [] : affected }
    }),
  )
}

/** Returns functions that tell which outages can explain the outcome of a request. */
export function analyzeOutages(run: Run) {
  const recoveryMs = 100
  const { patienceMs } = run.knobs
  // A pause of this length leaves enough time for the round trip and for queued requests.
  const shortPauseMs = Math.max(patienceMs / 2, patienceMs - 60)
  const outages = listOutages(run)
  const listOverlapping = ({ sentMs, endMs }: CallView) =>
    outages.filter(
      ({ fromMs, untilMs }) => fromMs <= (endMs ?? run.endMs) && sentMs <= untilMs + recoveryMs,
    )
  const isNodeDown = (request: CallView) =>
    listOverlapping(request).some(({ unavailable }) => unavailable.includes(request.to))
  return {
    isNodeDown,
    canReachPeer: (request: CallView) =>
      !isNodeDown(request) &&
      listOverlapping(request).every(
        ({ kind, fromMs, untilMs }) => kind === 'pause' && untilMs - fromMs <= shortPauseMs,
      ),
  }
}

export function findFailures(requests: readonly CallView[], condition: string): Witness[] {
  const failed = requests.filter((request) => !isOk(request))
  const total = evidence.count('Failed requests', failed, { atMost: 0 })
  return failed.map((request) => ({
    event: getEvent(request),
    ...total,
    because:
      `A \`${request.method}\` request to ${request.to} failed ${condition}. ` +
      `${failed.length} of ${requests.length} such requests failed; expected 0.`,
  }))
}

/** Finds the failed requests whose own node was running and reachable by its clients. */
export function findUnavailable(run: Run, requests: readonly CallView[]) {
  const { isNodeDown } = analyzeOutages(run)
  const served = requests.filter((request) => !isNodeDown(request))
  return findFailures(served, 'although that node was running')
}

export const listSales = (run: Run) =>
  listOrders(run)
    .flatMap(({ responses }) => responses.find(({ result }) => result?.sold) ?? [])
    .sort((a, b) => a.endEvent - b.endEvent)

/** States whether a node responded without knowing what the other node had done. */
function explainResponse(run: Run, request: CallView): string {
  const calls = run.calls('shop').filter(({ parent }) => parent?.event === request.event)
  if (calls.length === 0) return ` ${request.to} responded without asking the other node.`
  return calls.some(isOk)
    ? ''
    : ` ${request.to} responded although its call to the other node failed.`
}

export function findOversoldLamps(run: Run): Witness[] {
  const sales = listSales(run)
  return sales.slice(run.knobs.stock).map(({ endEvent }) => {
    const confirmed = sales.filter((sale) => sale.endEvent <= endEvent)
    const west = confirmed.filter(({ from }) => from === 'west').length
    const because =
      `The shop has sold ${confirmed.length} lamps (${west} in the west and ` +
      `${confirmed.length - west} in the east), but the stock was ${run.knobs.stock}.`
    return {
      event: endEvent,
      because,
      ...evidence.count('Lamps sold', confirmed, { atMost: run.knobs.stock }),
    }
  })
}

export function findLinearizabilityViolation(run: Run): Witness | undefined {
  const { violation, violatingCall: call } = checkHistory(run)
  if (violation === undefined) return undefined
  const response = call ? `\`${call.method}\` on ${call.to} returned ${formatResult(call)}` : ''
  const because =
    `The history is not linearizable: ${response}, but a single copy of the stock would have ` +
    `${violation.state.left} lamps left.${call ? explainResponse(run, call) : ''}`
  return { event: call?.endEvent, because }
}

export function findStaleStockReads(run: Run): Witness[] {
  const sales = listSales(run)
  return listRequests(run, 'stock').flatMap((read) => {
    const sold = sales.filter(({ endEvent }) => endEvent < read.event).length
    const limit = Math.max(0, run.knobs.stock - sold)
    if (!isOk(read) || read.result?.left <= limit) return []
    const because =
      `A stock read on ${read.to} returned ${formatResult(read)} after ${sold} confirmed sales; ` +
      `expected at most ${limit} lamps left.${explainResponse(run, read)}`
    return { event: read.endEvent, because, subject: read.to }
  })
}

function findIncorrectSalesRows(run: Run): Witness[] {
  const stored = readSoldOrders(run)
  const orders = listOrders(run)
  const mismatches = orders.flatMap(({ id, responses }) =>
    responses
      .filter(({ result }) => result?.sold !== stored.has(id))
      .map((response) => ({
        event: response.endEvent,
        because:
          `${id} returned ${formatResult(response)}, but it is ` +
          `${stored.has(id) ? 'in' : 'not in'} \`sales\`; expected {"sold":${stored.has(id)}}.`,
        subject: id,
      })),
  )
  const unknown = [...stored]
    .filter((id) => !orders.some((order) => order.id === id))
    .map((id) => ({ because: `\`sales\` contains ${id}; expected only the buyers' order IDs.` }))
  const because = `\`sales\` contains ${stored.size} orders, but the stock was ${run.knobs.stock}.`
  return [...mismatches, ...unknown, ...(stored.size > run.knobs.stock ? [{ because }] : [])]
}

const countDistinctLikes = (likes: readonly CallView[]) =>
  new Set(likes.map(({ payload }) => payload.likeId)).size

/** Finds the reads whose count lacks a confirmed like that they must include. */
export function findStaleCounts(
  run: Run,
  mustInclude: (read: CallView, like: CallView) => boolean = () => true,
): Witness[] {
  const likes = listRequests(run, 'like').filter(isOk)
  return listRequests(run, 'likes').flatMap((read) => {
    const min = countDistinctLikes(
      likes.filter((like) => like.endEvent < read.event && mustInclude(read, like)),
    )
    if (!isOk(read) || read.result?.count >= min) return []
    const because = `${read.to} returned ${formatResult(read)}; expected at least ${min} likes.`
    return { event: read.endEvent, because, subject: read.to }
  })
}

function findInvalidCounts(run: Run): Witness[] {
  const likes = listRequests(run, 'like')
  const inflated = listRequests(run, 'likes').flatMap((read) => {
    const max = countDistinctLikes(likes.filter(({ event }) => event < read.endEvent))
    if (!isOk(read) || read.result?.count <= max) return []
    const because = `${read.to} returned ${formatResult(read)}; expected at most ${max} likes.`
    return { event: read.endEvent, because, subject: read.to }
  })
  return [...inflated, ...findStaleCounts(run, (read, like) => read.to === like.to)]
}

/** A like must be visible after 200 ms, or 400 ms after the outages that delay it. */
function findOverdueLikes(run: Run): Witness[] {
  const outages = listOutages(run).sort((a, b) => a.fromMs - b.fromMs)
  const getDeadlineMs = (like: CallView) =>
    outages.reduce(
      (dueMs, { fromMs, untilMs }) => (fromMs <= dueMs ? Math.max(dueMs, untilMs + 400) : dueMs),
      like.endMs! + 200,
    )
  return findStaleCounts(
    run,
    (read, like) => read.to === like.to || read.sentMs > getDeadlineMs(like),
  )
}

function findMissingRows(run: Run): Witness[] {
  const likes = listRequests(run, 'like').filter(isOk)
  const confirmed: Record<string, string[]> = {
    sales: listSales(run).map(({ payload }) => payload.orderId),
    likes: likes.map(({ payload }) => payload.likeId),
  }
  return Object.entries(confirmed).flatMap(([table, ids]) => {
    const replicas = nodes.map((node) => ({ node, rows: readIds(run, node, table) }))
    const expected = new Set([...ids, ...replicas.flatMap(({ rows }) => [...rows])])
    return replicas
      .filter(({ rows }) => rows.size < expected.size)
      .map(({ node, rows }) => ({
        because: `\`${table}\` on ${node} has ${rows.size} of the ${expected.size} expected rows.`,
        subject: node,
      }))
  })
}

function findSlowRequests(run: Run): Witness[] {
  const { isNodeDown } = analyzeOutages(run)
  const limitMs = run.knobs.patienceMs + 30
  return run.requests().flatMap((request) => {
    const waitedMs = request.latencyMs ?? run.endMs - request.sentMs
    if (waitedMs <= limitMs || isNodeDown(request)) return []
    const because =
      `A \`${request.method}\` request to ${request.to} waited ${Math.ceil(waitedMs)} ms; ` +
      `expected at most ${limitMs} ms.`
    return { event: getEvent(request), because, subject: request.to }
  })
}

const countFailures = (run: Run) => run.requests().filter((request) => !isOk(request)).length

export default [
  always('The shop sells no more lamps than it has', findOversoldLamps, {
    id: 'no-more-sold',
    role: 'invariant',
    when: hasBuyers,
  }),

  always('Purchases and stock reads are linearizable', findLinearizabilityViolation, {
    id: 'linearizable',
    role: 'invariant',
    when: hasBuyers,
  }),

  always('A stock read is never stale', findStaleStockReads, {
    id: 'no-stale-stock',
    role: 'invariant',
    when: hasBuyers,
  }),

  always('The stored sales match the responses and fit the stock', findIncorrectSalesRows, {
    id: 'sales-stored',
    role: 'invariant',
    when: hasBuyers,
  }),

  always(
    'A running node serves every like and every read of the count',
    (run) => findUnavailable(run, listRequests(run, 'like', 'likes')),
    { id: 'likes-available', role: 'invariant', when: hasVisitors },
  ),

  always("A count includes the node's own likes and counts no like twice", findInvalidCounts, {
    id: 'valid-counts',
    role: 'invariant',
    when: hasVisitors,
  }),

  eventually('Both replicas converge and contain every confirmed write', findMissingRows, {
    id: 'convergence',
    role: 'invariant',
  }),

  always(
    'Both nodes count a like within 200 ms, or within 400 ms after an outage',
    findOverdueLikes,
    { id: 'bounded-staleness', role: 'performance', when: hasVisitors },
  ),

  always(
    'No request fails while the nodes can communicate',
    (run) => {
      const requests = run.requests().filter(analyzeOutages(run).canReachPeer)
      return findFailures(requests, 'although the other node could respond in time')
    },
    { id: 'no-errors-while-connected', role: 'performance' },
  ),

  always(
    'The west node serves every purchase and stock read while it is running',
    (run) =>
      findUnavailable(
        run,
        listRequests(run, 'buy', 'stock').filter(({ from }) => from === 'west'),
      ),
    { id: 'leader-available', role: 'invariant', when: hasBuyers },
  ),

  always('A running node responds or fails within the timeout plus 30 ms', findSlowRequests, {
    id: 'bounded-wait',
    role: 'performance',
  }),

  sometimes(
    'A purchase fails during the partition',
    (run) =>
      listRequests(run, 'buy')
        .filter((buy) => !isOk(buy))
        .map((buy) => ({ event: getEvent(buy), because: `A purchase on ${buy.to} failed.` })),
    {
      id: 'purchase-fails',
      role: 'demonstration',
      scenarios: ['lamps'],
      // A variant that oversells does not wait for the other node.
      when: (run) =>
        run.knobs.cutMs >= run.knobs.patienceMs + 400 && findOversoldLamps(run).length === 0,
      never: 'No purchase failed during the partition',
    },
  ),

  sometimes('A visitor sees a stale count of likes', (run) => findStaleCounts(run), {
    id: 'stale-count-observed',
    role: 'demonstration',
    scenarios: ['likes'],
    when: (run) => run.knobs.cutMs >= 700 && countFailures(run) === 0,
    never: 'No visitor saw a stale count of likes',
  }),

  sometimes('A count of likes is stale on a healthy network', (run) => findStaleCounts(run), {
    id: 'stale-without-partition',
    role: 'demonstration',
    scenarios: ['whole'],
    // The CP variant forwards reads to the leader, so its counts are current.
    when: (run) => run.calls('shop', 'likes').every(({ parent }) => parent === undefined),
    never: 'No count of likes was stale on a healthy network',
  }),

  compare('During a partition, only the AP stock is oversold', {
    id: 'ap-oversells',
    runs: { naive: { scenario: 'lamps', variant: 'naive' }, pattern: { scenario: 'lamps' } },
    measure: (run) => findOversoldLamps(run).length,
    unit: 'oversold lamps',
    holds: ({ naive, pattern }) => naive > 0 && pattern === 0,
  }),

  compare('Requests fail only with CP, and only during a partition', {
    id: 'cp-fails-requests',
    runs: {
      cp: { scenario: 'lamps' },
      ap: { scenario: 'lamps', variant: 'naive' },
      connectedCp: { scenario: 'whole' },
      connectedAp: { scenario: 'whole', variant: 'naive' },
    },
    measure: countFailures,
    unit: 'failed requests',
    holds: ({ cp, ap, connectedCp, connectedAp }) => cp > 0 && ap + connectedCp + connectedAp === 0,
  }),

  compare('AP counts can be stale even without a partition, but CP counts cannot', {
    id: 'ap-is-stale',
    runs: {
      ap: { scenario: 'whole' },
      cp: { scenario: 'whole', variant: 'strict' },
      partitionedCp: { scenario: 'likes', variant: 'strict' },
    },
    measure: (run) => findStaleCounts(run).length,
    unit: 'stale reads',
    seeds: 2,
    holds: ({ ap, cp, partitionedCp }) => ap > 0 && cp + partitionedCp === 0,
  }),

  compare('Without a partition, CP adds a round trip to each purchase in the east', {
    id: 'cp-adds-latency',
    runs: { cp: { scenario: 'whole' }, ap: { scenario: 'whole', variant: 'naive' } },
    measure: (run) =>
      run.mean(
        listRequests(run, 'buy').flatMap(({ from, latencyMs }) =>
          from === 'east' ? (latencyMs ?? []) : [],
        ),
      ),
    unit: 'ms per purchase',
    holds: ({ cp, ap }) => cp >= ap + 4,
  }),
]
