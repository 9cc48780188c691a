/** These checks also grade exercises, so they read only calls, tables, and engine events. */
import {
  always,
  type CallView,
  compare,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import {
  getTimestampMs,
  idScenarios,
  leaseScenarios,
  listIssuedIds,
  listLeases,
  listSuccesses,
  splitId,
} from './lab.ts'

const isMessageId = (value: unknown): boolean =>
  typeof value === 'string' && /^\d{1,19}$/.test(value)

export const requestRules: RequestRules = {
  post: { isValid: ({ body }) => body.replyTo === undefined || isMessageId(body.replyTo) },
  join: { isValid: ({ body }) => typeof body.user === 'string' },
  insertBatch: { isValid: ({ body }) => ['uuidv4', 'uuidv7'].includes(body.keyType) },
}

/** Allows for network latency and for clocks that are rounded to milliseconds. */
export const toleranceMs = 5
/** How far an ID can run ahead of its clock, once initially and once more for each restart. */
export const maxLeadMs = 1_000

/** Lists the changes to wall clocks. `drift` is null if a change keeps the clock's rate. */
export const listClockChanges = (run: Run) =>
  run.events('skew').map(({ event, instance, atMs, payload }) => {
    const step = /steps (back|forward) by ([\d.]+)/.exec(payload)
    const drift = /runs (?:([\d.]+) ppm (fast|slow)|at the correct rate)/.exec(payload)
    return {
      event,
      instance,
      atMs,
      stepMs: Number(step?.[2] ?? 0) * (step?.[1] === 'back' ? -1 : 1),
      drift: drift && (Number(drift[1] ?? 0) / 1e6) * (drift[2] === 'slow' ? -1 : 1),
    }
  })

/** Formats an ID by its fields, because two IDs of 18 digits are hard to compare. */
function formatId(run: Run, id: bigint): string {
  const { timestampMs, counter } = splitId(run, id)
  return `(timestamp ${timestampMs} ms, counter ${counter})`
}

/**
 * Returns a function that computes an instance's wall clock from the run's clock faults, apart from
 * steps beyond `maxStepMs`. `ceiling` is the time that the clock would show if it had never stepped
 * back or run slow.
 */
export function createClockReader(run: Run, maxStepMs = Infinity) {
  const changes = listClockChanges(run).filter(({ stepMs }) => Math.abs(stepMs) <= maxStepMs)
  const read = (instance: string, atMs: number) => {
    const clock = { reading: atMs, ceiling: atMs }
    const add = (ms: number) => {
      clock.reading += ms
      clock.ceiling += Math.max(0, ms)
    }
    let sinceMs = 0
    let rate = 0
    for (const change of changes) {
      if (change.instance !== instance || change.atMs > atMs) continue
      add((change.atMs - sinceMs) * rate)
      add(change.stepMs)
      sinceMs = change.atMs
      rate = change.drift ?? rate
    }
    add((atMs - sinceMs) * rate)
    return clock
  }
  // The clock can step while a call is in flight, so a call has a range of readings.
  return ({ to, sentMs, endMs = run.endMs }: CallView) => {
    const steps = changes.map(({ atMs }) => atMs).filter((atMs) => sentMs < atMs && atMs < endMs)
    const times = [sentMs, endMs, ...steps.flatMap((atMs) => [atMs - 0.001, atMs])]
    const readings = times.map((atMs) => read(to, atMs).reading)
    return {
      minMs: Math.min(...readings),
      maxMs: Math.max(...readings),
      ceilingMs: read(to, endMs).ceiling,
    }
  }
}

/** Returns a predicate for calls that overlap a crash, pause, or partition of a matching node. */
export function createOutageTest(run: Run, isRelevant: (node: string, call: CallView) => boolean) {
  const endKinds = { crash: 'restart', pause: 'unpause', partition: 'heal' }
  const outages = Object.entries(endKinds).flatMap(([startKind, endKind]) =>
    run.events(startKind).map(({ instance, atMs }) => {
      const end = run.events(endKind).find((end) => end.instance === instance && end.atMs >= atMs)
      const endMs = end?.atMs ?? run.endMs
      // An instance that restarts while its database is down needs time to retry its startup.
      const delaysStartup =
        instance.startsWith('database/') &&
        run.events('restart').some((restart) => atMs < restart.atMs && restart.atMs < endMs)
      return { instance, fromMs: atMs, untilMs: endMs + (delaysStartup ? 1_000 : 20) }
    }),
  )
  return (call: CallView) =>
    outages.some(
      ({ instance, fromMs, untilMs }) =>
        isRelevant(instance, call) && call.sentMs <= untilMs && (call.endMs ?? run.endMs) >= fromMs,
    )
}

export const affectsPost = (node: string, { to }: CallView) =>
  to === '' || node === to || node === 'database/coordination'

const getParentMs = (run: Run, { payload }: CallView) =>
  payload.replyTo === undefined ? -Infinity : getTimestampMs(run, BigInt(payload.replyTo))

function findDuplicateIds(run: Run): Witness[] {
  const firstCalls = new Map<bigint, CallView>()
  return listIssuedIds(run).flatMap(({ call, id }) => {
    const first = firstCalls.get(id)
    firstCalls.set(id, first ?? call)
    if (first === undefined) return []
    const because =
      `${call.to} issued the ID ${formatId(run, id)} at ${Math.round(call.endMs!)} ms, but expected a new ID: ` +
      `another message received it at ${Math.round(first.endMs!)} ms${describeCause(run, call)}`
    return { event: call.endEvent, because, subject: call.to }
  })
}

/** Names what an instance had been through before it issued an ID that was too low. */
function describeCause(run: Run, { to, endEvent }: CallView): string {
  const isEarlier = (it: { instance: string; event: number }) =>
    it.instance === to && it.event < endEvent
  if (!listClockChanges(run).some((it) => isEarlier(it) && it.stepMs < 0)) return ''
  const restart = run.events('restart').some(isEarlier)
    ? ', and a restart had erased its memory'
    : ''
  return `. Its clock had stepped back${restart}`
}

/** Concurrent requests can receive their IDs in any order. */
export function findDecreasingIds(run: Run): Witness[] {
  const issued = listIssuedIds(run)
  const highest = new Map<string, bigint>()
  let next = 0
  return [...issued]
    .sort((a, b) => a.call.event - b.call.event)
    .flatMap(({ call, id }) => {
      for (; issued[next]!.call.endEvent < call.event; next++) {
        const earlier = issued[next]!
        if (earlier.id > (highest.get(earlier.call.to) ?? 0n))
          highest.set(earlier.call.to, earlier.id)
      }
      const previous = highest.get(call.to)
      if (previous === undefined || id > previous) return []
      const because =
        `${call.to} issued ${formatId(run, id)}, but expected an ID above its earlier ` +
        `${formatId(run, previous)}${describeCause(run, call)}`
      return { event: call.endEvent, because, subject: call.to }
    })
}

export function findMisorderedReplies(run: Run): Witness[] {
  return listIssuedIds(run).flatMap(({ call, id }) => {
    const { replyTo } = call.payload
    if (replyTo === undefined || id > BigInt(replyTo)) return []
    const because =
      `the reply ${formatId(run, id)} from ${call.to} sorts before its parent ` +
      `${formatId(run, BigInt(replyTo))}, but expected it to sort after the parent`
    return { event: call.endEvent, because, subject: call.to }
  })
}

function findInaccurateTimestamps(run: Run): Witness[] {
  const readClock = createClockReader(run)
  const restarts = run.events('restart')
  const replies = run
    .calls('chat', 'post')
    .filter(({ payload }) => payload.replyTo !== undefined)
    .map((call) => ({ to: call.to, event: call.event, call, parentMs: getParentMs(run, call) }))
    .filter(({ call, parentMs }) => {
      return parentMs <= readClock(call).maxMs + run.knobs.maxOffsetMs + toleranceMs
    })
  return listIssuedIds(run).flatMap(({ call, timestampMs }) => {
    const { to, endEvent } = call
    const { minMs, ceilingMs } = readClock(call)
    const parents = replies.filter((reply) => reply.to === to && reply.event < endEvent)
    const starts = 1 + restarts.filter((it) => it.instance === to && it.event < endEvent).length
    const maxMs = Math.max(ceilingMs, ...parents.map((it) => it.parentMs)) + starts * maxLeadMs
    if (timestampMs >= minMs - toleranceMs && timestampMs <= maxMs + toleranceMs) return []
    const because =
      `${to} issued an ID with the timestamp ${timestampMs} ms, ` +
      `but expected ${Math.floor(minMs)} to ${Math.ceil(maxMs)} ms`
    return { event: endEvent, because, subject: to }
  })
}

export function findAcceptedFutureParents(run: Run): Witness[] {
  const readClock = createClockReader(run)
  return listIssuedIds(run).flatMap(({ call }) => {
    const aheadMs = Math.round(getParentMs(run, call) - readClock(call).maxMs)
    if (aheadMs <= run.knobs.maxOffsetMs + toleranceMs) return []
    const because =
      `${call.to} accepted a parent that was ${aheadMs} ms ahead of its clock, ` +
      `but the limit is ${run.knobs.maxOffsetMs} ms`
    return { event: call.endEvent, because, requirement: 'rejects-future-parent', subject: call.to }
  })
}

function findFailedRequests(run: Run): Witness[] {
  const readClock = createClockReader(run)
  const isInOutage = createOutageTest(run, affectsPost)
  const isExcused = (call: CallView) =>
    isInOutage(call) ||
    getParentMs(run, call) - readClock(call).minMs > run.knobs.maxOffsetMs - toleranceMs
  const failed = idScenarios.includes(run.scenario)
    ? run.calls('chat', 'post').filter((call) => call.outcome !== 'ok' && !isExcused(call))
    : run.requests().filter(({ outcome }) => outcome !== 'ok')
  return failed.map(({ event, endEvent, outcome, error }) => ({
    event: Math.max(event, endEvent),
    because: `${failed.length} requests failed, but expected none (${error ?? outcome})`,
    requirement: 'posts-succeed',
  }))
}

export function findOverlappingLeases(run: Run): Witness[] {
  const leases = listLeases(run)
  return leases.flatMap(({ call, fromMs, untilMs }, index) => {
    const other = leases.slice(0, index).find((earlier) => earlier.untilMs > fromMs)
    if (other === undefined || untilMs <= fromMs) return []
    const because =
      `the lease has two holders, but the limit is one: ${call.from} received it ` +
      `${Math.round(fromMs - other.fromMs)} ms into the ${run.knobs.leaseMs} ms lease of ` +
      other.call.from
    return { event: call.endEvent, because, subject: [other.call.from, call.from] }
  })
}

function findDecreasingTokens(run: Run): Witness[] {
  const leases = listLeases(run)
  return leases.flatMap(({ call, token }) => {
    const other = leases.find((it) => it.call.endEvent < call.event && !(token > it.token))
    if (other === undefined) return []
    const because = `the lock issued the token ${token}, but expected one above ${other.token}`
    return { event: call.endEvent, because }
  })
}

export function findLostMembers(run: Run): Witness[] {
  const stored: string[] = run.table('store', 'room')[0]?.members ?? []
  const writes = listSuccesses(run.calls('store', 'write')).filter(({ result }) => result?.ok)
  return listSuccesses(run.requests('join'))
    .filter(({ payload }) => !stored.includes(payload.user))
    .map(({ payload: { user }, endEvent }) => {
      const added = writes.findIndex(({ payload }) => payload.members.includes(user))
      const overwrite = writes.slice(added + 1).find((it) => !it.payload.members.includes(user))
      const because =
        `${user} is missing from the member list, but the join was confirmed` +
        (overwrite ? `; ${overwrite.from} overwrote it with token ${overwrite.payload.token}` : '')
      return { event: overwrite?.endEvent ?? endEvent, because, subject: user }
    })
}

function findExcessPages(run: Run): Witness[] {
  const list = (keyType: string) =>
    listSuccesses(run.requests()).filter(({ payload }) => payload.keyType === keyType)
  const randomPages = Math.min(...list('uuidv4').map(({ result }) => result.indexPages))
  return list('uuidv7')
    .filter(({ result }) => result.indexPages * 5 > randomPages)
    .map(({ endEvent, result }) => ({
      event: endEvent,
      because:
        `ordered keys spanned ${result.indexPages} index pages, ` +
        `but expected at most a fifth of the ${randomPages} that random keys spanned`,
    }))
}

const idInvariant = { role: 'invariant', scenarios: idScenarios } as const
const leaseInvariant = { role: 'invariant', scenarios: leaseScenarios } as const

export default [
  always('every message receives a unique ID', findDuplicateIds, {
    id: 'unique-ids',
    ...idInvariant,
  }),
  always('the IDs of each instance increase', findDecreasingIds, {
    id: 'increasing-ids',
    ...idInvariant,
  }),
  always('every reply sorts after its parent', findMisorderedReplies, {
    id: 'causal-order',
    role: 'invariant',
    scenarios: ['clock-offset'],
  }),
  always('the timestamp of each ID is within its allowed range', findInaccurateTimestamps, {
    id: 'accurate-timestamps',
    ...idInvariant,
  }),
  always('no parent beyond the maximum offset is accepted', findAcceptedFutureParents, {
    id: 'bounded-offset',
    role: 'invariant',
    scenarios: ['clock-offset'],
  }),
  always('the lease has at most one holder', findOverlappingLeases, {
    id: 'one-holder',
    ...leaseInvariant,
  }),
  always('every confirmed member is in the stored list', findLostMembers, {
    id: 'no-lost-updates',
    ...leaseInvariant,
  }),
  always('fencing tokens increase', findDecreasingTokens, {
    id: 'increasing-tokens',
    ...leaseInvariant,
  }),
  always('no request fails, except in an outage or beyond the maximum offset', findFailedRequests, {
    id: 'no-failed-requests',
    role: 'performance',
  }),
  always('ordered keys span at most a fifth as many index pages', findExcessPages, {
    id: 'index-locality',
    role: 'demonstration',
    scenarios: ['index-keys'],
  }),
  sometimes(
    'the store rejects a write from a former lease holder',
    (run) =>
      listSuccesses(run.calls('store', 'write'))
        .filter(({ result }) => result?.ok === false)
        .map(({ endEvent, from, payload }) => ({
          event: endEvent,
          because: `the store rejected the write of ${from} with token ${payload.token}`,
        })),
    {
      id: 'fenced-write',
      role: 'demonstration',
      scenarios: ['worker-pause', 'shorter-pause'],
      never: 'The store never rejected a write from a former lease holder',
    },
  ),

  compare('a backward step repeats IDs only if they follow the wall clock', {
    id: 'duplicates-after-step',
    runs: {
      naive: { variant: 'naive', scenario: 'clock-step' },
      pattern: { variant: 'pattern', scenario: 'clock-step' },
    },
    measure: (run) => findDuplicateIds(run).length,
    unit: 'duplicate IDs',
    seeds: 3,
    holds: ({ naive, pattern }) => naive > 0 && pattern === 0,
  }),
  compare('only the hybrid logical clock orders every reply after its parent', {
    id: 'misordered-replies',
    runs: {
      naive: { variant: 'naive', scenario: 'clock-offset' },
      snowflake: { variant: 'snowflake', scenario: 'clock-offset' },
      hybrid: { scenario: 'clock-offset' },
    },
    measure: (run) => findMisorderedReplies(run).length,
    unit: 'misordered replies',
    holds: ({ naive, snowflake, hybrid }) => naive > 0 && snowflake > 0 && hybrid === 0,
  }),
  compare('a clock step loses an update only if the lease uses the wall clock', {
    id: 'lost-updates-after-step',
    runs: {
      wallClock: { variant: 'wall-clock-lease', scenario: 'lease-clock-step' },
      monotonic: { variant: 'no-fencing', scenario: 'lease-clock-step' },
    },
    measure: (run) => findLostMembers(run).length,
    unit: 'lost updates',
    holds: ({ wallClock, monotonic }) => wallClock > 0 && monotonic === 0,
  }),
  compare('a pause loses an update only without fencing', {
    id: 'lost-updates-after-pause',
    runs: {
      unfenced: { variant: 'no-fencing', scenario: 'worker-pause' },
      fenced: { scenario: 'worker-pause' },
    },
    measure: (run) => findLostMembers(run).length,
    unit: 'lost updates',
    holds: ({ unfenced, fenced }) => unfenced > 0 && fenced === 0,
  }),
]
