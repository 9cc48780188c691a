import {
  always,
  type CallView,
  compare,
  eventually,
  type MessageView,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

interface Movement {
  id: string
  account: string
  kind: string
  amount: number
  branch: string
}

const isMovement = ({ id, account, kind, amount, branch, ...unknown }: Movement): boolean =>
  Object.keys(unknown).length === 0 &&
  [id, account, branch].every((text) => typeof text === 'string' && /^\P{C}{1,100}$/u.test(text)) &&
  (kind === 'open' || kind === 'deposit') &&
  Number.isSafeInteger(amount) &&
  amount >= 0 &&
  amount <= 1_000_000_000

export const requestRules: RequestRules = {
  'POST /movements': {
    isValid: ({ body, knobs }) => knobs.log === 'topic' && body.movements.every(isMovement),
  },
  send: {
    isValid: ({ body, knobs }) => knobs.log === 'replicas' && typeof body.id === 'string',
    identify: ({ body }) => body.id,
  },
}

const replicas = ['replica#1', 'replica#2', 'replica#3']

const usesTopic = (run: Run): boolean => run.knobs.log === 'topic'
const usesReplicas = (run: Run): boolean => !usesTopic(run)
/** With a shorter retention period, records can expire before a consumer reads them. */
const retainsAll = (run: Run): boolean => usesTopic(run) && run.knobs.keepMs > run.endMs

export const listDeliveries = (run: Run, service = 'ledger'): MessageView[] =>
  run.deliveries('movements').filter(({ to }) => to.startsWith(service))

/** Keeps the first message for each movement. */
function deduplicate(messages: readonly MessageView[]): MessageView[] {
  const seen = new Set<string>()
  return messages.filter(({ payload }) => !seen.has(payload?.id) && seen.add(payload?.id))
}

export const listRecords = (run: Run): MessageView[] => deduplicate(run.published('movements'))

const listMovements = (run: Run): Movement[] =>
  run
    .requests()
    .flatMap(({ http }) => http?.request.json?.movements ?? [])
    .filter(Boolean)

export function sumBy(records: MessageView[], field: 'account' | 'branch'): Map<string, number> {
  const sums = new Map<string, number>()
  for (const { payload } of records)
    sums.set(payload?.[field], (sums.get(payload?.[field]) ?? 0) + payload?.amount)
  return sums
}

function findReorderedRecords(run: Run): Witness[] {
  const ranks = new Map(listMovements(run).map(({ id }, rank) => [id, rank]))
  const records = new Map(listRecords(run).map((record) => [record.payload?.id, record]))
  // The client defines the order within a request, and the broker defines it between requests.
  const isOlder = (a: string, b: string): boolean =>
    records.get(a)!.request === records.get(b)!.request
      ? ranks.get(a)! < ranks.get(b)!
      : records.get(a)!.event < records.get(b)!.event
  const deliveries = deduplicate(listDeliveries(run))
  const witnesses = deliveries.flatMap(({ event, payload, partition }, index) => {
    const earlier = deliveries
      .slice(index + 1)
      .find(
        (other) =>
          other.payload?.account === payload?.account && isOlder(other.payload?.id, payload?.id),
      )
    if (!earlier) return []
    const because = `a deposit to ${payload.account} in partition ${partition} was delivered before an older record in partition ${earlier.partition}; expected the older record first`
    return {
      event,
      because,
      subject: payload.account,
      isBeforeOpening: earlier.payload.kind === 'open',
    }
  })
  // Deposits that overtake an opening come first, because the ledger rejects them.
  return witnesses.sort((a, b) => Number(b.isBeforeOpening) - Number(a.isBeforeOpening))
}

export function findIncorrectBalances(run: Run): Witness[] {
  const accounts = run.table('ledger', 'accounts')
  // If a request failed, a later deposit can name an account that was never opened.
  const records = listRecords(run)
  const valid = records.filter(({ event, request, payload }) => {
    const opening = records.find(
      (other) => other.payload?.kind === 'open' && other.payload.account === payload?.account,
    )
    if (opening === undefined) return false
    // The ledger rejects a second opening of an account.
    if (payload.kind === 'open') return opening.payload.id === payload.id
    return opening.event < event || opening.request === request
  })
  return [...sumBy(valid, 'account')].flatMap(([account, expected]) => {
    const actual = accounts.find(({ id }) => id === account)?.balance
    if (Number(actual) === expected) return []
    const event = listDeliveries(run).findLast(({ payload }) => payload?.account === account)?.event
    const isEarly =
      listDeliveries(run).find((d) => d.payload?.account === account)?.payload.kind === 'deposit'
    const cause = isEarly ? ' (a deposit was delivered before the opening)' : ''
    return {
      event,
      because: `the balance of ${account} is ${actual ?? 'missing'}; expected ${expected}${cause}`,
      subject: account,
    }
  })
}

/** A repeated opening changes no balance, so only its rejection shows that it was applied twice. */
function findRejectedOpenings(run: Run): Witness[] {
  const openings = listRecords(run).filter(({ payload }) => payload?.kind === 'open')
  return run.table('ledger', 'rejected').flatMap(({ id }) => {
    const account = openings.find(({ payload }) => payload.id === id)?.payload.account
    if (openings.filter(({ payload }) => payload.account === account).length !== 1) return []
    const event = listDeliveries(run).findLast(({ payload }) => payload?.id === id)?.event
    const because = `the only opening of ${account} is stored as rejected; expected it to be accepted once`
    return { event, because, subject: account }
  })
}

/** Lists what happened to a branch's records that can explain a wrong total. */
function explainTotal(run: Run, branch: string, isTooHigh: boolean): string {
  const ofBranch = (messages: readonly MessageView[]) =>
    messages.filter(({ payload }) => payload?.branch === branch)
  const published = ofBranch(run.published('movements'))
  const delivered = ofBranch(listDeliveries(run, 'audit'))
  const repeats = delivered.filter(({ attempt }) => attempt > 1).length
  const counts: [string, number][] = isTooHigh
    ? [
        ['movements that were published twice', published.length - deduplicate(published).length],
        ['records that were delivered again', repeats],
      ]
    : [
        [
          'movements that audit never received',
          deduplicate(published).length - deduplicate(delivered).length,
        ],
        ['records that were delivered again', repeats],
      ]
  const facts = counts.filter(([, count]) => count > 0).map(([fact, count]) => `${fact}: ${count}`)
  return facts.length > 0 ? ` (${facts.join('; ')})` : ''
}

export function findIncorrectTotals(run: Run): Witness[] {
  const totals = run.table('audit', 'totals')
  return [...sumBy(listRecords(run), 'branch')].flatMap(([branch, expected]) => {
    const actual = totals.find((row) => row.branch === branch)?.amount
    if (Number(actual) === expected) return []
    const because = `the total of ${branch} is ${actual ?? 'missing'}; expected ${expected}`
    return {
      because: `${because}${explainTotal(run, branch, Number(actual ?? 0) > expected)}`,
      subject: branch,
    }
  })
}

/** Returns the largest number of records that were published but not yet delivered to ledger. */
function measurePeakLag(run: Run): number {
  const deliveries = deduplicate(listDeliveries(run))
  const lags = listRecords(run).map(
    ({ event }, index) => index + 1 - deliveries.filter((other) => other.event < event).length,
  )
  return Math.max(0, ...lags)
}

const listAcknowledged = (run: Run): CallView[] =>
  run.requests().filter(({ outcome, failed }) => outcome === 'ok' && !failed)

const hasRecord = (run: Run, replica: string, { payload, result }: CallView): boolean =>
  run
    .table(replica, 'log')
    .some(({ id, position }) => id === payload.id && position === result?.offset)

export function findLostRecords(run: Run): Witness[] {
  const { leader } = run.table('controller', 'metadata')[0]
  return listAcknowledged(run)
    .filter((request) => !hasRecord(run, leader, request))
    .map(({ endEvent, payload, result }) => ({
      event: endEvent,
      subject: [payload.id, leader],
      isFinal: true,
      because: `${payload.id} was acknowledged at offset ${result?.offset}, but the leader ${leader} lacks it; expected no loss`,
    }))
}

export function findUnreplicatedRecords(run: Run): Witness[] {
  return listAcknowledged(run).flatMap((request) => {
    const count = replicas.filter((replica) => hasRecord(run, replica, request)).length
    if (count >= 2) return []
    const because = `${request.payload.id} was acknowledged, but it is on ${count} of 3 replicas; expected at least 2`
    return {
      event: request.endEvent,
      because,
      requirement: 'replicated',
      subject: request.payload.id,
      value: count,
      limit: 2,
      isFinal: true,
    }
  })
}

const acksRuns = {
  leaderOnly: { variant: 'acks-1', scenario: 'leader-crash' },
  all: { scenario: 'leader-crash' },
}

export default [
  always('the records of each account are delivered in order', findReorderedRecords, {
    id: 'account-records-read-order',
    role: 'invariant',
    when: usesTopic,
  }),

  eventually('every balance includes each published movement once', findIncorrectBalances, {
    id: 'every-record-read',
    role: 'invariant',
    when: retainsAll,
  }),

  always('the ledger rejects no valid opening of an account', findRejectedOpenings, {
    id: 'openings-are-accepted',
    role: 'invariant',
    when: usesTopic,
  }),

  always(
    'the topic contains every accepted movement as the client sent it',
    (run) => {
      const describe = (movement?: Movement): string =>
        JSON.stringify([
          movement?.id,
          movement?.account,
          movement?.kind,
          movement?.amount,
          movement?.branch,
        ])
      const requested = new Set(listMovements(run).map(describe))
      const records = run.published('movements')
      const unknown = records
        .filter(({ from, payload }) => from !== 'you' && !requested.has(describe(payload)))
        .map(({ event }) => ({ event, because: 'a record matches 0 movements; expected 1' }))
      const missing = listAcknowledged(run).flatMap(({ endEvent: event, replyEvent, http }) => {
        const movements: Movement[] = http?.request.json?.movements ?? []
        const result = http?.response?.json
        const expected = movements.length
        const published = movements.filter(({ id }) =>
          records.some((record) => record.payload?.id === id && record.event < replyEvent),
        ).length
        if (published === expected && result?.accepted === expected) return []
        const because = `the bank responded with ${JSON.stringify(result)} after publishing ${published} records; expected ${expected} accepted and published`
        return { event, because }
      })
      return [...unknown, ...missing]
    },
    { id: 'accepted-movements-published', role: 'invariant', when: usesTopic },
  ),

  always(
    'no request fails',
    (run) =>
      run
        .requests()
        .filter(({ outcome, failed }) => failed || outcome !== 'ok')
        .map(({ event, outcome, http }) => ({
          event,
          because: `the outcome is ${http?.status ?? outcome}; expected ok`,
        })),
    {
      id: 'requests-succeed',
      role: 'performance',
      when: (run) => run.scenario !== 'followers-stall',
    },
  ),

  always(
    'consumers beyond the number of partitions are idle',
    (run) => {
      const active = new Set(listDeliveries(run).map(({ to }) => to)).size
      if (active <= run.knobs.partitions) return undefined
      return {
        because: `${active} consumers received records; expected at most ${run.knobs.partitions}`,
      }
    },
    {
      id: 'more-readers-partitions-nothing',
      role: 'demonstration',
      scenarios: ['slow'],
      when: usesTopic,
    },
  ),

  sometimes(
    'a rebalance assigns a partition to another consumer',
    (run) => {
      const crashEvent = run.events('crash')[0]?.event ?? Number.POSITIVE_INFINITY
      const moved = run.events('assign').find(({ event }) => event > crashEvent)
      return moved && { event: moved.event, because: `${moved.instance} takes over ${moved.name}` }
    },
    {
      id: 'partition-goes-another-reader',
      role: 'demonstration',
      scenarios: ['reader-dies'],
      when: usesTopic,
      never: 'No rebalance assigned a partition to another consumer',
    },
  ),

  sometimes(
    'a record whose offset was not committed is delivered again',
    (run) =>
      listDeliveries(run)
        .filter(({ attempt }) => attempt > 1)
        .map(({ event, to, partition, offset }) => ({
          event,
          because: `${to} resumes partition ${partition} at offset ${offset}`,
        })),
    {
      id: 'record-redelivered',
      role: 'demonstration',
      scenarios: ['reader-dies'],
      when: usesTopic,
      never: 'No record was delivered again',
    },
  ),

  eventually('the audit totals include each published movement once', findIncorrectTotals, {
    id: 'comes-later-reads-all',
    role: 'invariant',
    scenarios: ['audit'],
    when: retainsAll,
  }),

  always('the current leader has every acknowledged record', findLostRecords, {
    id: 'acknowledged-records-survive',
    role: 'invariant',
    when: usesReplicas,
  }),

  always('every acknowledged record is on at least two replicas', findUnreplicatedRecords, {
    id: 'acknowledged-records-replicated',
    role: 'invariant',
    when: usesReplicas,
  }),

  compare('balances are wrong without a key, but correct with the account as the key', {
    id: 'key-preserves-order',
    runs: { naive: { scenario: 'pause', variant: 'naive' }, keyed: { scenario: 'pause' } },
    measure: (run) => findIncorrectBalances(run).length,
    unit: 'wrong balances',
    holds: ({ naive, keyed }) => naive > 0 && keyed === 0,
  }),

  compare('a crash loses records only if the offset is committed before the work', {
    id: 'early-commit-loses-records',
    runs: {
      before: { variant: 'commit-first', scenario: 'reader-dies' },
      after: { scenario: 'reader-dies' },
    },
    measure: (run) => findIncorrectBalances(run).length,
    unit: 'wrong balances',
    holds: ({ before, after }) => before > 0 && after === 0,
  }),

  compare('three consumers reduce the lag, but not with a hot key, and a fourth does not help', {
    id: 'consumers-reduce-lag',
    runs: {
      one: { scenario: 'slow' },
      three: { scenario: 'slow', knobs: { readers: 3 } },
      four: { scenario: 'slow', knobs: { readers: 4 } },
      hotKey: { scenario: 'hot-key' },
    },
    measure: measurePeakLag,
    unit: 'records of peak lag',
    seeds: 2,
    holds: ({ one, three, four, hotKey }) =>
      three < 0.7 * one && four >= three - 1 && hotKey > 1.5 * three,
  }),

  compare('a consumer loses records if it falls behind the retention period', {
    id: 'retention-deletes-unread-records',
    runs: { short: { scenario: 'slow', knobs: { keepMs: 1_000 } }, long: { scenario: 'slow' } },
    measure: (run) => listRecords(run).length - deduplicate(listDeliveries(run)).length,
    unit: 'unread records',
    holds: ({ short, long }) => short > 0 && long === 0,
  }),

  compare('a leader crash loses acknowledged records with acks=1, but not with acks=all', {
    id: 'acks-all-loses-nothing',
    runs: acksRuns,
    measure: (run) => findLostRecords(run).length,
    unit: 'lost records',
    holds: ({ leaderOnly, all }) => leaderOnly > 0 && all === 0,
  }),

  compare('writes take longer with acks=all than with acks=1', {
    id: 'acks-all-adds-latency',
    runs: acksRuns,
    // Only the writes before the first fault count.
    measure: (run) =>
      run.mean(
        run.requests().flatMap(({ sentMs, latencyMs = 0 }) => (sentMs < 800 ? latencyMs : [])),
      ),
    unit: 'ms',
    holds: ({ leaderOnly, all }) => all > 2 * leaderOnly,
  }),

  compare('acks=all acknowledges unreplicated records unless two replicas must be in sync', {
    id: 'minimum-isr-protects-records',
    runs: {
      one: { variant: 'min-isr-1', scenario: 'followers-stall' },
      two: { scenario: 'followers-stall' },
    },
    measure: (run) => findUnreplicatedRecords(run).length,
    unit: 'records on one replica',
    holds: ({ one, two }) => one > 0 && two === 0,
  }),
]
