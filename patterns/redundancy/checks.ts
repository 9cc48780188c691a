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
import { priceCpuMs } from './lab.ts'

export const requestRules: RequestRules = {
  sell: {
    isValid: ({ body }) => typeof body.buyer === 'string' && body.buyer !== '',
    identify: ({ body }) => body.buyer,
  },
}

type Ticket = { buyer: string; seat: number; term: number }

export const listTickets = (run: Run) => run.table<Ticket>('ledger', 'tickets')
/** Lists the valid requests for a method. The bots send only invalid ones. */
export const listRequests = (run: Run, name: string) =>
  run.requests().filter(({ method, from }) => method === name && from !== 'bots')
const succeeded = ({ outcome }: CallView) => outcome === 'ok'

/** Lists the elections that a candidate won, in the order of their terms. */
export const listElections = (run: Run) =>
  run
    .calls('ledger', 'elect')
    .filter((call) => succeeded(call) && call.result?.isElected)
    .sort((a, b) => a.result.term - b.result.term)

/** Pairs each stored ticket with the call that sent it, whatever the outcome of that call was. */
function listStoredWrites(run: Run) {
  const writes = run.calls('ledger', 'write')
  return listTickets(run)
    .map((ticket) => ({
      ...ticket,
      call: writes.find(
        ({ payload }) =>
          payload.buyer === ticket.buyer &&
          payload.seat === ticket.seat &&
          payload.term === ticket.term,
      ),
    }))
    .sort((a, b) => (a.call?.event ?? 0) - (b.call?.event ?? 0))
}

const at = (call: CallView | undefined) => (call ? { event: call.event } : {})

function findDoubleSales(run: Run) {
  const writes = listStoredWrites(run)
  return writes.flatMap((write) => {
    const first = writes.find(({ seat }) => seat === write.seat)!
    if (first.buyer === write.buyer) return []
    const because =
      `${first.term === write.term ? '' : 'split brain: '}${write.call?.from} (term ` +
      `${write.term}) sold seat ${write.seat}, which ${first.call?.from} (term ${first.term}) ` +
      'had already sold; expected one buyer per seat'
    return [
      {
        ...(write.call && { event: write.call.lastEvent }),
        because,
        subject: [`seat ${write.seat}`, write.call?.from, first.call?.from],
      },
    ]
  })
}

/** Finds tickets that were sent after a later election, or that its winner did not see. */
export function findStaleTickets(run: Run) {
  const elections = listElections(run)
  return listStoredWrites(run).flatMap(({ seat, term, call }) => {
    const later = elections.find(
      ({ result, endEvent }) =>
        result.term > term && (result.lastSeat < seat || endEvent < (call?.event ?? 0)),
    )
    if (!later) return []
    const because =
      `the ledger stored seat ${seat} from term ${term} after term ${later.result.term} ` +
      'had begun; expected it to reject the write'
    return [{ ...at(call), because, subject: `seat ${seat}` }]
  })
}

function findWrongSeats(run: Run) {
  const tickets = listTickets(run)
  return listRequests(run, 'sell').flatMap((call): Witness[] => {
    const { buyer } = call.payload
    const seats = tickets.filter((ticket) => ticket.buyer === buyer).map(({ seat }) => seat)
    const event = call.endEvent
    if (seats.length > 1)
      return [
        {
          event,
          because: `${buyer} has ${seats.length} tickets, but expected one`,
          requirement: ['current-term-writes', 'one-ticket-per-buyer'],
          subject: buyer,
        },
      ]
    if (!succeeded(call) || (seats.length === 1 && seats[0] === call.result?.seat)) return []
    const stored = seats.length === 0 ? 'no ticket' : `seat ${seats[0]}`
    const because = `${buyer} received seat ${call.result?.seat}, but the ledger stores ${stored}`
    return [{ event, because, requirement: 'current-term-writes', subject: buyer }]
  })
}

function findWrongPrices(run: Run) {
  const valid = new Set([40, ...listTickets(run).map(({ seat }) => 40 + seat)])
  const quotes = run.calls('node', 'price')
  return listRequests(run, 'price')
    .filter(succeeded)
    .filter(({ request, result }) => {
      const isQuoted = (call: CallView) =>
        call.request === request && call.result?.euros === result?.euros
      return !valid.has(result?.euros) || !quotes.some(isQuoted)
    })
    .map(({ endEvent, result }) => ({
      event: endEvent,
      because: `the price was ${result?.euros}; expected a node's price for a stored seat`,
    }))
}

const findFailures = (run: Run, method: string) =>
  listRequests(run, method)
    .filter((call) => !succeeded(call))
    .map(({ event, endEvent, outcome }) => ({
      event: outcome === 'pending' ? event : endEvent,
      because: `a ${method} request ended as "${outcome}", but expected a successful response`,
    }))

/** Measures the time from each crash of a leader to the request that wins the next election. */
export function listDetections(run: Run) {
  const elections = listElections(run)
  return run.events('crash').flatMap(({ event, instance, atMs }) => {
    const index = elections.findLastIndex(({ endEvent }) => endEvent < event)
    if (elections[index]?.from !== instance) return []
    const related = elections.slice(index + 1, index + 2).map((call) => call.event)
    return [
      { event, related, tookMs: Math.ceil((elections[index + 1]?.sentMs ?? run.endMs) - atMs) },
    ]
  })
}

export const findLateDetections = (run: Run, limitMs: number) =>
  listDetections(run)
    .filter(({ tookMs }) => tookMs > limitMs)
    .map(({ event, related, tookMs }) => ({
      event,
      related,
      because: `detecting the crash took ${tookMs} ms, but the limit is ${limitMs} ms`,
      requirement: 'fast-detection',
    }))

/** Finds the elections that replaced a leader that had not crashed. */
export function findFalsePositives(run: Run) {
  const elections = listElections(run)
  return elections.slice(1).flatMap(({ from, endEvent }, index) => {
    const previous = elections[index]!
    const hasCrashed = run
      .events('crash')
      .some((e) => e.instance === previous.from && e.event > previous.event && e.event < endEvent)
    const because = `${from} replaced ${previous.from}, which had not crashed`
    return hasCrashed ? [] : [{ event: endEvent, because, requirement: 'tolerates-pause' }]
  })
}

const getTimeoutMs = ({ knobs }: Run) => knobs.beatMs * knobs.misses
const listLatencies = (run: Run, method: string) =>
  listRequests(run, method).map(({ sentMs, endMs = run.endMs }) => endMs - sentMs)

export const measurePriceP95Ms = (run: Run): number =>
  run.percentile(listLatencies(run, 'price'), 0.95)

/** Lists the nodes in the order of their numbers, including those that started during the run. */
export function listNodes(run: Run): string[] {
  const names = new Set(run.events('ready').map(({ instance }) => instance))
  const count = [...names].filter((name) => name.startsWith('node#')).length
  return Array.from({ length: count }, (_, index) => `node#${index + 1}`)
}

const findSlowRequests = (run: Run, method: string, limitMs: number) =>
  listRequests(run, method)
    .filter(({ waitedMs }) => waitedMs > limitMs)
    .map(({ lastEvent, waitedMs }) => ({
      event: lastEvent,
      value: waitedMs,
      limit: limitMs,
      unit: 'ms',
      because: `a request took ${Math.ceil(waitedMs)} ms, but the limit is ${limitMs} ms`,
    }))

/** Whether two nodes can serve the price requests at no more than 70% utilization. */
const hasHeadroom = ({ knobs }: Run) => (knobs.prices * priceCpuMs) / 2_000 <= 0.7

export default [
  always('no seat is sold twice', findDoubleSales, { id: 'no-seat-sold-twice', role: 'invariant' }),
  always('the ledger stores no ticket from a term that has ended', findStaleTickets, {
    id: 'nothing-written-under-term',
    role: 'invariant',
  }),
  always('each buyer has at most one ticket and receives the stored seat', findWrongSeats, {
    id: 'stored-seat',
    role: 'invariant',
  }),
  always('each price comes from a node and reflects a stored ticket', findWrongPrices, {
    id: 'valid-prices',
    role: 'invariant',
  }),
  always('no purchase fails', (run) => findFailures(run, 'sell'), {
    id: 'no-failed-purchases',
    role: 'performance',
  }),
  always(
    'no price request fails if two nodes can carry the load',
    (run) => findFailures(run, 'price'),
    {
      id: 'every-question-price-answered',
      role: 'performance',
      when: hasHeadroom,
    },
  ),
  eventually(
    'a leader sends heartbeats at the end of the run',
    (run) => {
      const lastMs = run.calls('gateway', 'heartbeat').at(-1)?.sentMs ?? 0
      const silenceMs = Math.round(run.endMs - lastMs)
      // A fault may have started a failover shortly before the end.
      const limitMs = 2 * getTimeoutMs(run)
      if (silenceMs <= limitMs) return undefined
      return {
        because: `the last heartbeat is ${silenceMs} ms old; expected at most ${limitMs} ms`,
      }
    },
    { id: 'leader-elected', role: 'invariant' },
  ),
  always(
    'a standby detects a crash within the timeout plus 10 ms',
    (run) => findLateDetections(run, getTimeoutMs(run) + 10),
    { id: 'dead-leader-found-within', role: 'performance', scenarios: ['crash'] },
  ),
  always(
    'a crash delays a purchase by at most the timeout plus 200 ms',
    (run) => findSlowRequests(run, 'sell', getTimeoutMs(run) + 200),
    { id: 'seats-sold-again-soon', role: 'performance', scenarios: ['crash'] },
  ),
  sometimes('a pause causes a false positive', findFalsePositives, {
    id: 'pause-taken-death',
    scenarios: ['pause'],
    never: 'No pause caused a false positive',
  }),
  sometimes(
    'the ledger rejects a write from the former leader',
    (run) =>
      run
        .calls('ledger', 'write')
        .filter(({ result }) => result?.ok === false)
        .map(({ endEvent, from, payload }) => ({
          event: endEvent,
          because: `the ledger rejected seat ${payload.seat} from ${from} in term ${payload.term}`,
        })),
    {
      id: 'old-leader-refused',
      scenarios: ['pause'],
      never: 'The ledger never rejected a write from the former leader',
    },
  ),
  compare('fencing prevents the double sales that a pause causes', {
    id: 'fencing-prevents-double-sales',
    runs: {
      naive: { variant: 'naive', scenario: 'pause' },
      fenced: { variant: 'pattern', scenario: 'pause' },
    },
    measure: (run) => findDoubleSales(run).length,
    unit: 'seats sold twice',
    holds: ({ naive, fenced }) => naive > 0 && fenced === 0,
  }),
  compare('after a crash, nodes that were 60% busy keep up, and nodes that were 87% busy do not', {
    id: 'headroom',
    runs: {
      enough: { scenario: 'crash', knobs: { prices: 45 } },
      tooLittle: { scenario: 'crash', knobs: { prices: 65 } },
    },
    measure: measurePriceP95Ms,
    unit: 'ms P95 price latency',
    holds: ({ enough, tooLittle }) => enough < 150 && tooLittle > 2 * enough,
  }),
  compare('if the load needs three nodes, five survive a zone outage, and four do not', {
    id: 'zone-headroom',
    runs: {
      four: { scenario: 'zone-outage' },
      five: { scenario: 'zone-outage', knobs: { nodes: 5 } },
    },
    measure: measurePriceP95Ms,
    unit: 'ms P95 price latency',
    holds: ({ four, five }) => five < 150 && four > 300,
  }),
]
