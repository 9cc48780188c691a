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
import { formatOperation, formatValue, type Operation, type Value } from './lab.ts'

function isOperation(
  key: string,
  { action, item, amount = Number.NaN, address }: Operation,
): boolean {
  if (key.startsWith('cart/'))
    return (action === 'add' || action === 'remove') && typeof item === 'string'
  if (key.startsWith('counter/')) return Number.isInteger(amount) && Math.abs(amount) <= 1_000_000
  return key.startsWith('address/') && typeof address === 'string'
}

export const requestRules: RequestRules = {
  write: {
    isValid: ({ body }) =>
      typeof body.requestId === 'string' && isOperation(body.key, body.operation),
    identify: ({ body }) => body.requestId,
  },
  read: { isValid: ({ body }) => /^(cart|counter|address)\//.test(body.key) },
}

type Version = Record<string, number>

/** A committed write. Its version identifies the writes that its leader had processed. */
export type Write = { request: CallView; leader: string; operation: Operation; version: Version }

export const listLeaders = (run: Run) =>
  Array.from({ length: run.knobs.leaders }, (_, index) => `leader#${index + 1}`)

const listResponses = (run: Run) =>
  run
    .requests()
    .filter(({ outcome }) => outcome === 'ok')
    .sort((a, b) => a.endEvent - b.endEvent)

/** Lists the committed writes, including those whose response did not reach the client. */
export function listWrites(run: Run): Write[] {
  const requests = new Map(run.requests().map((request) => [request.payload.requestId, request]))
  return listLeaders(run).flatMap((leader) =>
    run.table<{ id: string; version: Version }>(leader, 'requests').flatMap(({ id, version }) => {
      const request = requests.get(id)
      return request ? [{ request, leader, operation: request.payload.operation, version }] : []
    }),
  )
}

export const isIncluded = ({ leader, version }: Write, other: Version) =>
  version[leader]! <= (other[leader] ?? 0)

const happenedBefore = (a: Write, b: Write) => a !== b && isIncluded(a, b.version)

/** Lists the additions or addresses that no write has observed and then removed or replaced. */
function listSurvivors(writes: readonly Write[]): Write[] {
  const cancels = (later: Write, earlier: Write) =>
    later.operation.action !== 'add' &&
    later.operation.item === earlier.operation.item &&
    happenedBefore(earlier, later)
  return writes.filter(
    (write) => write.operation.action !== 'remove' && !writes.some((b) => cancels(b, write)),
  )
}

const getName = ({ operation }: Write) => operation.item ?? operation.address ?? ''

/** Computes the correct value from the writes alone, without the data types of the service. */
export function computeValue(key: string, writes: readonly Write[]): Value {
  if (key.startsWith('counter/')) {
    return writes.reduce((total, { operation }) => total + (operation.amount ?? 0), 0)
  }
  return [...new Set(listSurvivors(writes).map(getName))].sort()
}

const normalize = (value: unknown) =>
  JSON.stringify(Array.isArray(value) ? value.toSorted() : value)

const describeWrite = ({ operation, leader, request }: Write) =>
  `"${formatOperation(operation)}" on ${leader} at ${Math.round(request.sentMs)} ms`

/** Looks for consecutive changes of one leader that add up to the error of a counter. */
function explainDifference(difference: number, writes: readonly Write[]): string {
  for (const [index, first] of writes.entries()) {
    const following = writes.slice(index).filter(({ leader }) => leader === first.leader)
    let sum = 0
    for (const [others, { operation }] of following.entries()) {
      sum += operation.amount ?? 0
      if (Math.abs(sum) !== Math.abs(difference)) continue
      const later = others > 0 ? `, together with the next ${others} on that leader` : ''
      const result = sum === difference ? 'counted twice' : 'lost'
      return ` The write ${describeWrite(first)} is ${result}${later}.`
    }
  }
  return ''
}

/** Names one write that the wrong value fails to reflect. */
function explain(actual: unknown, expected: Value, writes: readonly Write[]): Witness {
  if (!Array.isArray(expected)) {
    const cause = explainDifference(Number(actual) - expected, writes)
    return {
      because: `That is the sum of the amounts that the leader has accepted or received.${cause}`,
    }
  }
  if (!Array.isArray(actual)) return { because: 'The value must be an array.' }
  const lost = listSurvivors(writes).find((write) => !actual.includes(getName(write)))
  if (lost)
    return { because: `The write ${describeWrite(lost)} is lost.`, highlights: [getName(lost)] }
  const extra = writes.filter((a) => actual.includes(getName(a)) && !expected.includes(getName(a)))
  const undone = writes.findLast((b) =>
    extra.some((a) => a.operation.item === b.operation.item && happenedBefore(a, b)),
  )
  if (undone === undefined) {
    const hasDuplicate = new Set(actual).size < actual.length
    return { because: `The array has ${hasDuplicate ? 'a duplicate' : 'an unexpected'} element.` }
  }
  return {
    because: `An older value survived the write ${describeWrite(undone)}.`,
    requirement: 'observed-remove',
    highlights: [undone.operation.item],
  }
}

/** Compares every response with the writes that its leader had accepted or received. */
export function findWrongValues(run: Run): Witness[] {
  const allWrites = listWrites(run)
  return listResponses(run).flatMap(({ to, payload: { key }, result, endEvent }) => {
    const writes = allWrites
      .filter((write) => write.request.payload.key === key && isIncluded(write, result.version))
      .sort((a, b) => a.request.event - b.request.event)
    const expected = computeValue(key, writes)
    if (normalize(result.value) === normalize(expected)) return []
    const returned = `${to} returned ${formatValue(result.value)} for ${key}`
    const reason = explain(result.value, expected, writes)
    return {
      ...reason,
      event: endEvent,
      because: `${returned}. Expected ${formatValue(expected)}. ${reason.because}`,
      subject: [key, to],
    }
  })
}

/** Returns the last successful read of each key from each leader. */
function listFinalReads(run: Run): CallView[] {
  const reads = listResponses(run).filter(({ method }) => method === 'read')
  return [...new Map(reads.map((read) => [`${read.to} ${read.payload.key}`, read])).values()]
}

function findMissedWrites(run: Run): Witness[] {
  const committed = new Map(listWrites(run).map((write) => [write.request.event, write]))
  const confirmed = listResponses(run).filter(({ method }) => method === 'write')
  return listFinalReads(run).flatMap(({ to, payload: { key }, result, sentMs, endEvent }) => {
    // The user can write so late that no read follows the next round of anti-entropy.
    const dueMs = sentMs - run.knobs.antiEntropyMs - 200
    const writes = confirmed
      .filter(({ payload }) => payload.key === key)
      .filter(({ from, endMs }) => from !== 'you' || endMs! < dueMs)
    const received = writes.filter(({ event }) => {
      const write = committed.get(event)
      return write !== undefined && isIncluded(write, result.version)
    })
    if (received.length === writes.length) return []
    return {
      event: endEvent,
      because: `${to} still returns ${formatValue(result.value)} for ${key}, and it has ${received.length} of the confirmed writes. Expected all ${writes.length}.`,
      subject: [key, to],
    }
  })
}

function findDivergence(run: Run): Witness[] {
  const reads = listFinalReads(run)
  return reads.flatMap(({ to, payload: { key }, result, endEvent }) => {
    const first = reads.find(({ payload }) => payload.key === key)!
    if (normalize(result.value) === normalize(first.result.value)) return []
    return {
      event: endEvent,
      because: `${to} returned ${formatValue(result.value)} for ${key}. Expected the same value as ${first.to}, which returned ${formatValue(first.result.value)}.`,
      subject: [key, first.to, to],
    }
  })
}

/** Returns whether the client's leader was down or restarting during the request. */
function overlapsCrash(run: Run, { from, to, sentMs, endMs = run.endMs }: CallView): boolean {
  const region = ['eu-clients', 'us-clients', 'asia-clients'].indexOf(from)
  const leader = region < 0 ? to : `leader#${region + 1}`
  return run.events('crash').some(({ instance, atMs }) => {
    const restart = run.events('restart').find((e) => e.instance === leader && e.atMs >= atMs)
    return instance === leader && atMs <= endMs && sentMs <= (restart?.atMs ?? run.endMs) + 20
  })
}

function findUnavailability(run: Run): Witness[] {
  return run.requests().flatMap((request) => {
    const { method, from, outcome, error, latencyMs = 0, event, endEvent } = request
    if ((outcome === 'ok' && latencyMs <= 30) || overlapsCrash(run, request)) return []
    const result =
      outcome === 'ok' ? `took ${Math.round(latencyMs)} ms` : `failed (${error ?? outcome})`
    return {
      event: Math.max(event, endEvent),
      because: `A ${method} from ${from} ${result}. Expected a response within 30 ms.`,
    }
  })
}

function findConcurrentWrites(run: Run): Witness[] {
  const writes = listWrites(run)
  return writes.flatMap((b) => {
    const a = writes.find(
      (a) =>
        a.request.event < b.request.event &&
        a.request.payload.key === b.request.payload.key &&
        !happenedBefore(a, b) &&
        !happenedBefore(b, a),
    )
    if (a === undefined) return []
    const because = `The writes ${describeWrite(a)} and ${describeWrite(b)} are concurrent.`
    return { event: b.request.event, because }
  })
}

function findSiblings(run: Run): Witness[] {
  return listResponses(run)
    .filter(({ payload, result }) => payload.key.startsWith('address/') && result.value?.length > 1)
    .map(({ to, result, endEvent }) => ({
      event: endEvent,
      because: `${to} returned the siblings ${formatValue(result.value)}.`,
    }))
}

const countWrongValues = (run: Run) => findWrongValues(run).length

const compareWithPattern = (variant: string, scenario: string) => ({
  runs: { faulty: { variant, scenario }, pattern: { variant: 'pattern', scenario } },
  measure: countWrongValues,
  unit: 'wrong responses',
  holds: ({ faulty, pattern }: { faulty: number; pattern: number }) => faulty > 0 && pattern === 0,
})

export default [
  always('Each response reflects every write that its leader has received', findWrongValues, {
    id: 'no-lost-writes',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),
  eventually('Every leader receives every confirmed write', findMissedWrites, {
    id: 'all-writes-replicated',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),
  eventually('All leaders return the same value', findDivergence, {
    id: 'convergence',
    role: 'invariant',
  }),
  always('A running leader serves every request within 30 ms', findUnavailability, {
    id: 'no-failed-requests',
    role: 'performance',
  }),
  sometimes('Two leaders accept concurrent writes to the same key', findConcurrentWrites, {
    id: 'concurrent-writes',
    role: 'demonstration',
    never: 'No two leaders accepted concurrent writes to the same key',
  }),
  sometimes('A read returns concurrent addresses as siblings', findSiblings, {
    id: 'siblings',
    role: 'demonstration',
    scenarios: ['clock-skew'],
    never: 'No read returned concurrent addresses as siblings',
  }),
  compare('Last write wins loses an item that the observed-remove set keeps', {
    id: 'lww-loses-writes',
    ...compareWithPattern('naive', 'concurrent-adds'),
  }),
  compare('Last write wins loses an increment that the PN-counter keeps', {
    id: 'lww-loses-increments',
    ...compareWithPattern('naive', 'missed-updates'),
  }),
  compare('A removed item returns only in the cart without tombstones', {
    id: 'tombstones-keep-removals',
    ...compareWithPattern('no-tombstones', 'removed-item'),
  }),
  compare('With last write wins, clock skew lets an older address beat its replacement', {
    id: 'skew-reverses-order',
    runs: {
      skewed: { variant: 'naive', scenario: 'clock-skew' },
      exact: { variant: 'naive', scenario: 'clock-skew', knobs: { skewMs: 0 } },
      pattern: { variant: 'pattern', scenario: 'clock-skew' },
    },
    measure: (run) =>
      findWrongValues(run).filter(({ event = 0 }) => event < run.events('partition')[0]!.event)
        .length,
    unit: 'wrong responses before the partition',
    holds: ({ skewed, exact, pattern }) => skewed > 0 && exact === 0 && pattern === 0,
  }),
  compare('Anti-entropy repairs a leader that missed updates', {
    id: 'anti-entropy-repairs',
    runs: {
      without: { variant: 'no-anti-entropy', scenario: 'missed-updates' },
      pattern: { variant: 'pattern', scenario: 'missed-updates' },
    },
    measure: (run) => findMissedWrites(run).length,
    unit: 'outdated leaders',
    holds: ({ without, pattern }) => without > 0 && pattern === 0,
  }),
]
