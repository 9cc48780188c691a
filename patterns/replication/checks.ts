import {
  always,
  type CallView,
  checkLinearizability,
  compare,
  eventually,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

export const requestRules: RequestRules = {
  visit: { isValid: ({ body }) => typeof body.id === 'string' && typeof body.address === 'string' },
  // The checks know the sample orders, but not which log positions exist.
  list: { isValid: ({ body }) => /^order-[1-8]$/.test(body.id) && !body.position },
}

const stores = ['store#1', 'store#2', 'store#3']
const isOk = ({ outcome }: CallView) => outcome === 'ok'
const isLeaderless = (run: Run) => run.calls('store', 'get').length > 0
const hasLeader = (run: Run) => !isLeaderless(run)

/** Lists the faults that make an instance or a link unavailable. */
export const listOutages = (run: Run) =>
  ['crash', 'pause', 'partition'].flatMap((kind) => run.events(kind))

export const listWrites = (run: Run) => run.calls('shop', 'update')
export const listReads = (run: Run) => run.calls('shop', 'list').filter(isOk)

export const measureP95 = (run: Run, calls: readonly CallView[]) =>
  run.percentile(
    calls.filter(isOk).map(({ latencyMs }) => latencyMs!),
    0.95,
  )

/**
 * Returns whether `address` had been written before `write` started. Overlapping writes can take
 * effect in either order, and a write without a confirmation can take effect at any later time.
 */
function isOlderThan(writes: readonly CallView[], address: string, write: CallView): boolean {
  return writes
    .filter(({ payload }) => payload.address === address)
    .every((source) => isOk(source) && source.endMs! < write.sentMs)
}

/** Names the store that served a stale read. */
function describeSource(run: Run, read: CallView, missed: CallView): string {
  const source = [...run.calls('store', 'read'), ...run.calls('store', 'get')].find(
    ({ parent, result }) =>
      parent?.event === read.event && result?.address === read.result?.address,
  )
  if (source === undefined) return ''
  const position = missed.result?.position
  const write = position === undefined ? 'that write' : `position ${position}`
  return ` The old address came from ${source.to}, which had not applied ${write}.`
}

/** Finds the reads that return something older than a confirmed write that they must reflect. */
function findStaleReads(
  run: Run,
  mustReflect: (read: CallView, write: CallView) => boolean,
): Witness[] {
  const writes = listWrites(run)
  return listReads(run).flatMap((read) => {
    const address = read.result?.address ?? null
    const ofOrder = writes.filter(({ payload }) => payload.id === read.payload.id)
    const missed = ofOrder.findLast(
      (write) =>
        isOk(write) &&
        write.endEvent < read.event &&
        mustReflect(read, write) &&
        isOlderThan(ofOrder, address, write),
    )
    if (missed === undefined) return []
    const because =
      `A stale read of ${read.payload.id} returned "${address}", but "${missed.payload.address}" ` +
      `had been confirmed ${Math.round(read.sentMs - missed.endMs!)} ms earlier.` +
      describeSource(run, read, missed)
    // When the visit ends, the map shows the saved and the displayed address.
    return {
      event: Math.max(read.endEvent, read.parent?.endEvent ?? 0),
      because,
      subject: read.payload.id,
      related: [missed.event],
    }
  })
}

export const findStaleReloads = (run: Run) =>
  findStaleReads(run, (read, write) => read.request === write.request)
export const findAllStaleReads = (run: Run) => findStaleReads(run, () => true)

/** Returns a function that counts the stores whose final log contains an address. */
function createLogCounter(run: Run) {
  const logs = stores.map((store) => new Set(run.table(store, 'log').map((row) => row.address)))
  return (address: string) => logs.filter((log) => log.has(address)).length
}

/** Lists the confirmed writes that fewer than two stores have at the end of the run. */
function listLostWrites(run: Run) {
  const writes = listWrites(run)
  const countLogs = hasLeader(run) ? createLogCounter(run) : undefined
  // A leaderless store has no log, so it must have the write or a later one.
  const rows = countLogs ? [] : stores.flatMap((store) => run.table(store, 'orders'))
  const countRows = (write: CallView) =>
    rows.filter(
      ({ id, address }) => id === write.payload.id && !isOlderThan(writes, address, write),
    ).length
  return writes
    .filter(isOk)
    .map((write) => ({ write, replicas: countLogs?.(write.payload.address) ?? countRows(write) }))
    .filter(({ replicas }) => replicas < 2)
}

export const findLostWrites = (run: Run): Witness[] =>
  listLostWrites(run).map(({ write, replicas }) => ({
    event: write.endEvent,
    isFinal: true,
    because:
      `The confirmed write of "${write.payload.address}" to ${write.payload.id} is on ` +
      `${replicas} of the 3 stores at the end. It must be on at least 2.`,
    subject: [write.payload.address, write.payload.id],
    missing:
      replicas === 0 && hasLeader(run)
        ? { service: 'store#2', table: 'log', column: 'address', value: write.payload.address }
        : undefined,
  }))

/** Reports the failed requests among those that were sent after `fromMs`. */
export function findFailedRequests(run: Run, fromMs = 0): Witness | undefined {
  const requests = run.requests().filter(({ sentMs }) => sentMs >= fromMs)
  const failed = requests.filter((request) => !isOk(request))
  if (failed.length === 0) return undefined
  const { event, method, error, outcome, request } = failed[0]!
  const declined = run
    .calls('store', 'read')
    .findLast((read) => read.request === request && read.result === null)
  const position = declined?.payload.position ?? 0
  const positions = declined ? ` ${declined.to} declined a read of position ${position}.` : ''
  const because = `${failed.length} of ${requests.length} requests failed, but none may fail. The first was \`${method}\`, with the error “${error ?? outcome}”.${positions}`
  return {
    event,
    because,
    requirement: ['no-failures', 'store-outage-tolerated', 'reads-available'],
    highlights: [`position ${position}`, method],
  }
}

/** Finds the reads that return an address that was never written or that was rolled back. */
function findInvalidReads(run: Run): Witness[] {
  const writes = listWrites(run)
  const countLogs = hasLeader(run) ? createLogCounter(run) : undefined
  return listReads(run).flatMap(({ payload: { id }, result, endEvent: event }) => {
    const address = result?.address ?? null
    const isWritten =
      address === `${id.replace('order-', '')} Old Road` ||
      writes.some(({ payload }) => payload.id === id && payload.address === address)
    if (result?.id !== id || !isWritten) {
      const actual = JSON.stringify(result ?? null)
      const because = `A read of ${id} returned ${actual} instead of a stored { id, address }.`
      return { event, because, subject: id }
    }
    if (countLogs === undefined || countLogs(address) >= 2) return []
    const because = `A read of ${id} returned "${address}", which never reached a second store.`
    return { event, because, subject: id, highlights: [address] }
  })
}

function findDivergentStores(run: Run): Witness[] {
  const countEvents = (kind: string, store: string) =>
    run.events(kind).filter(({ instance }) => instance === store).length
  const [first, ...others] = stores.filter(
    (store) => countEvents('crash', store) <= countEvents('restart', store),
  )
  const expected = first === undefined ? [] : run.table(first, 'orders')
  return others.flatMap((store) => {
    const actual = new Map(run.table(store, 'orders').map((row) => [row.id, row.address]))
    return expected
      .filter(({ id, address }) => actual.get(id) !== address)
      .map(({ id, address }) => ({
        because: `${id} has "${actual.get(id)}" on ${store}, but "${address}" on ${first}.`,
        subject: id,
      }))
  })
}

/** Tests whether one copy of each order could have given all the responses to the clients. */
export function checkHistory(run: Run) {
  const reads = run.calls('shop', 'list').filter(({ outcome }) => outcome === 'ok')
  const calls = [...run.calls('shop', 'update'), ...reads]
  const history = calls.map(({ method, payload, result, outcome, sentMs, endMs }) => {
    const isWrite = method === 'update'
    const address = String((isWrite ? payload : result)?.address)
    return {
      input: { id: String(payload?.id), isWrite, address },
      startMs: sentMs,
      // A write that failed may still take effect.
      endMs: outcome === 'ok' ? endMs : undefined,
    }
  })
  type Input = (typeof history)[number]['input']
  const order = {
    initial: '',
    step: (stored: string, { id, isWrite, address }: Input) => ({
      valid: isWrite || address === (stored || `${id.replace('order-', '')} Old Road`),
      state: isWrite ? address : stored,
    }),
  }
  const { linearizable, violation } = checkLinearizability(history, order, { key: ({ id }) => id })
  if (linearizable === undefined) throw new Error('The history is too large to check.')
  const operations = history.map(({ input, startMs, endMs }, index) => {
    const { event, endEvent, from } = calls[index]!
    const label = `${input.isWrite ? 'write' : 'read'} ${input.address}`
    return { event, endEvent, client: from, key: input.id, label, startMs, endMs }
  })
  return { operations, violation }
}

/** The time that a message and its statements can add to the shipping interval. */
const transitMs = 80
const quorumRun = (w: number, r: number) => ({
  variant: 'leaderless',
  scenario: 'one-answer',
  knobs: { w, r },
})

/** A store rejects the entries of an epoch once it has learned of a later one. */
function isFenced(run: Run, { to, outcome, payload, endMs = 0 }: CallView): boolean {
  if (outcome !== 'failed') return false
  return run
    .calls('store')
    .some(
      (call) =>
        call.to === to &&
        call.payload?.epoch > payload.epoch &&
        (call.startedMs ?? Infinity) <= endMs,
    )
}

export default [
  always('A customer who reloads sees their own write or a newer one', findStaleReloads, {
    id: 'read-your-writes',
    role: 'invariant',
  }),

  always('Every confirmed write is on at least two stores', findLostWrites, {
    id: 'no-lost-writes',
    role: 'invariant',
  }),

  always('Reads return only addresses that were written and not rolled back', findInvalidReads, {
    id: 'valid-reads',
    role: 'invariant',
  }),

  eventually('All running stores converge to the same orders', findDivergentStores, {
    id: 'convergence',
    role: 'invariant',
    when: hasLeader,
  }),

  always('A leaderless read is never older than the last confirmed write', findAllStaleReads, {
    id: 'quorum-reads',
    role: 'invariant',
    precondition: 'a read calls get on a replica',
    when: isLeaderless,
  }),

  always(
    'Without faults, a read is stale by at most the shipping interval plus the time in transit',
    (run) =>
      findStaleReads(
        run,
        (read, write) =>
          read.sentMs - write.endMs! > run.knobs.lagMs + run.knobs.slowLinkMs + transitMs,
      ),
    { id: 'bounded-staleness', role: 'performance', when: (run) => listOutages(run).length === 0 },
  ),

  always('Without faults, no request fails', (run) => findFailedRequests(run), {
    id: 'no-failed-requests',
    role: 'performance',
    when: (run) => listOutages(run).length === 0,
  }),

  always(
    'Requests succeed again within 500 ms of the leader crash',
    (run) => findFailedRequests(run, (run.events('crash')[0]?.atMs ?? 0) + 500),
    { id: 'failover-time', role: 'performance', scenarios: ['leader-dies'] },
  ),

  always(
    'A leader crash loses at most the writes of the last shipping interval',
    (run) => {
      const crashMs = run.events('crash')[0]?.atMs ?? 0
      const limitMs = run.knobs.lagMs + transitMs
      return listLostWrites(run)
        .filter(({ write }) => crashMs - write.endMs! > limitMs)
        .map(({ write }) => ({
          event: write.endEvent,
          because:
            `A write that was confirmed ${Math.round(crashMs - write.endMs!)} ms before the ` +
            `crash is lost. The limit is ${limitMs} ms.`,
        }))
    },
    { id: 'bounded-loss', role: 'demonstration', scenarios: ['leader-dies'] },
  ),

  sometimes(
    'A follower stores entries from the leader',
    (run) => {
      const sent = run
        .calls('store', 'append')
        .find(({ failed, payload }) => !failed && payload.batch.at(-1)?.epoch > 0)
      return sent && { event: sent.endEvent, because: `${sent.to} stored entries of ${sent.from}.` }
    },
    {
      id: 'log-shipped',
      role: 'demonstration',
      when: hasLeader,
      never: 'No follower stored entries from the leader',
    },
  ),

  sometimes(
    'A follower is promoted to leader',
    (run) => {
      const promotion = run.calls('store', 'promote').find(isOk)
      if (promotion === undefined) return undefined
      const because = `${promotion.to} became the leader of epoch ${promotion.payload.epoch}.`
      return { event: promotion.endEvent, because }
    },
    {
      id: 'follower-promoted',
      role: 'demonstration',
      scenarios: ['leader-dies', 'partition'],
      when: hasLeader,
      never: 'No follower was promoted to leader',
    },
  ),

  sometimes(
    'A store rejects entries from the old leader',
    (run) => {
      const fenced = run.calls('store', 'append').find((append) => isFenced(run, append))
      if (fenced === undefined) return undefined
      const because =
        `${fenced.to} is in a later epoch and rejected entries that ` +
        `${fenced.from} sent in epoch ${fenced.payload.epoch}.`
      return { event: fenced.endEvent, because }
    },
    {
      id: 'old-leader-fenced',
      role: 'demonstration',
      scenarios: ['partition'],
      when: hasLeader,
      never: 'No store rejected entries from the old leader',
    },
  ),

  compare('Reading with a log position removes the stale reloads', {
    id: 'position-removes-stale-reads',
    runs: { naive: { scenario: 'reload', variant: 'naive' }, pattern: { scenario: 'reload' } },
    measure: (run) => findStaleReloads(run).length,
    unit: 'stale reloads',
    holds: ({ naive, pattern }) => naive > 0 && pattern === 0,
  }),

  compare('After a synchronous write, stale reloads are rare unless a follower lags', {
    id: 'stale-reads-need-lag',
    runs: {
      fastLinks: { scenario: 'reload', variant: 'naive', knobs: { slowLinkMs: 0 } },
      slowLink: { scenario: 'reload', variant: 'naive' },
    },
    measure: (run) => findStaleReloads(run).length,
    unit: 'stale reloads',
    holds: ({ fastLinks, slowLink }) => fastLinks === 0 && slowLink > 0,
  }),

  compare('Reads from followers are not linearizable, even with read-your-writes', {
    id: 'not-linearizable',
    runs: {
      naive: { scenario: 'reload', variant: 'naive' },
      withPosition: { scenario: 'reload', variant: 'asynchronous', knobs: { lagMs: 500 } },
    },
    measure: (run) => Number(checkHistory(run).violation !== undefined),
    unit: 'violations per run',
    seeds: 3,
    holds: ({ naive, withPosition }) => naive > 0 && withPosition > 0,
  }),

  compare('A failover loses confirmed writes only with asynchronous replication', {
    id: 'asynchronous-loses-writes',
    runs: {
      asynchronous: { variant: 'asynchronous', scenario: 'leader-dies' },
      synchronous: { scenario: 'leader-dies' },
    },
    measure: (run) => listLostWrites(run).length,
    unit: 'lost writes',
    holds: ({ asynchronous, synchronous }) => asynchronous > 0 && synchronous === 0,
  }),

  compare('Synchronous replication adds a round trip to each write', {
    id: 'synchronous-latency',
    runs: {
      asynchronous: { scenario: 'reload', variant: 'asynchronous' },
      synchronous: { scenario: 'reload' },
    },
    measure: (run) => run.mean(listWrites(run).flatMap(({ latencyMs }) => latencyMs ?? [])),
    unit: 'ms per write',
    holds: ({ asynchronous, synchronous }) => synchronous >= asynchronous + 20,
  }),

  compare('Leaderless reads are stale with R + W ≤ N, but not with R + W > N', {
    id: 'quorum-overlap',
    runs: { disjoint: quorumRun(1, 1), overlapping: quorumRun(2, 2) },
    measure: (run) => findAllStaleReads(run).length,
    unit: 'stale reads',
    seeds: 2,
    holds: ({ disjoint, overlapping }) => disjoint > 0 && overlapping === 0,
  }),
]
