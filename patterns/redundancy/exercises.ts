import {
  always,
  crash,
  delay,
  duplicate,
  evidence,
  exercise,
  forRequirement,
  partition,
  pause,
  type Run,
  type Witness,
} from 'orrery'
import {
  findFalsePositives,
  findLateDetections,
  findStaleTickets,
  listDetections,
  listElections,
  listNodes,
  listRequests,
  listTickets,
  measurePriceP95Ms,
} from './checks.ts'
import { priceCpuMs, zones } from './lab.ts'

const maxDetectionMs = 310
const maxPauseMs = 240
const maxLatencyMs = 3
const maxHeartbeats = 25
const maxPurchaseMs = 2_000
const maxErrorMs = 3_000
const maxAttempts = 100

/** These checks describe the scenarios as written, and the trials add further faults. */
const scenarioChecks = [
  'dead-leader-found-within',
  'seats-sold-again-soon',
  'pause-taken-death',
  'old-leader-refused',
]

/** The leader crashes while its writes wait for the database, so it misses their responses. */
const lostResponses = [
  pause('database/ledger').from(400).until(600),
  crash('node#1').at(590, { restartAfterMs: 100 }),
]

/** Writes and an election wait for the database together. */
const concurrentElection = pause('database/ledger').from(700).until(1_500)

const ignoredElectionError = {
  'ledger.ts swallow-error handle(elect)':
    'A node treats a response without a term like an error and tries again after its timeout.',
}

const hasLedgerCrash = (run: Run) =>
  run.events('crash').some(({ instance }) => instance.includes('ledger'))

/** Compares each response to `write` with the table and with the elections. */
function findWrongWriteResponses(run: Run): Witness[] {
  const tickets = listTickets(run)
  const elections = run.calls('ledger', 'elect')
  return run.calls('ledger', 'write').flatMap((call) => {
    const { outcome, payload, result, event: sentEvent, endEvent: event } = call
    const report = (problem: string, requirement?: string) => [
      { event, because: `a write in term ${payload.term} ${problem}`, requirement },
    ]
    if (outcome === 'failed' && !hasLedgerCrash(run))
      return report('threw; expected a response', 'current-term-writes')
    if (outcome !== 'ok') return []
    const newer = listElections(run).find(
      (election) => election.result.term > payload.term && election.endEvent < sentEvent,
    )
    if (newer && result?.ok !== false)
      return report(`succeeded after term ${newer.result.term} had begun; expected { ok: false }`)
    if (result?.ok === false) {
      const mayHaveEnded = elections.some(
        (election) => election.event < event && election.payload.afterTerm >= payload.term,
      )
      return mayHaveEnded
        ? []
        : report('was rejected, but that term had not ended', 'current-term-writes')
    }
    const seat = tickets.find(({ buyer }) => buyer === payload.buyer)?.seat
    if (result?.ok === true && seat !== undefined && result.seat === seat) return []
    return report(
      `returned ${JSON.stringify(result)}, but the stored seat is ${seat}`,
      'current-term-writes',
    )
  })
}

const findRepeatedWins = (run: Run): Witness[] =>
  listElections(run)
    .filter(({ payload, result }) => result.term !== payload.afterTerm + 1)
    .map(({ endEvent, payload, result }) => ({
      event: endEvent,
      because:
        `a candidate for term ${payload.afterTerm + 1} was granted term ${result.term}; ` +
        'expected it to lose the election',
    }))

const anyOf = (...patterns: RegExp[]) =>
  new RegExp(patterns.map(({ source }) => source).join('|'), 'is')

/** Matches a `lock table` statement that uses the default mode or one of the given modes. */
const tableLock = (table: string, modes: string) =>
  new RegExp(String.raw`\block\s[^;]*\b${table}\b(?![^;]*\bin\s+(?!\s|(${modes})\s+mode))`)

const exclusiveModes = String.raw`(access\s+|share\s+row\s+)?exclusive`
const exclusiveTermLock = anyOf(
  /\bleadership\b.*\bfor\s+(no\s+key\s+)?update\b/,
  /\bupdate\s+(only\s+)?leadership\b/,
  tableLock('leadership', exclusiveModes),
)
const termLock = anyOf(
  /\bleadership\b.*\bfor\s+share\b/,
  tableLock('leadership', 'share'),
  exclusiveTermLock,
)
const exclusiveLock = anyOf(
  /\bpg_advisory_xact_lock\b/,
  tableLock('tickets', exclusiveModes),
  exclusiveTermLock,
)
const termRead = /^(?=.*\bleadership\b).*(\bterm\b|\*)/is
const uniqueBuyer = anyOf(
  /\bbuyer\s+\w[^,]*\b(unique|primary\s+key)\b/,
  /\b(unique|primary\s+key)\b[^(;]*\(\s*buyer\s*\)/,
  /\bon\s+conflict\s*\(\s*buyer\s*\)/,
)
const ticketInsert = /\binto\s+tickets\b/i
const ticketLookup = /\b(from|join|using|update|merge\s+into)\s+tickets\b/i

/** Removes comments, identifier quotes, and the default schema from a statement. */
const normalizeSql = (sql: string) =>
  sql.replace(/--.*|\/\*[\s\S]*?\*\//g, ' ').replace(/"|\bpublic"?\./gi, '')

const listStatements = (run: Run) =>
  run
    .events('execute')
    .map(({ event, request, name }) => ({ event, request, sql: normalizeSql(name) }))

/**
 * Groups the executed statements into transactions. A statement outside one forms its own. Attempts
 * of one request cannot be told apart, so their transactions count as one if they overlap.
 */
function listTransactions(run: Run) {
  const transactions: { event: number; request: number; statements: string[] }[] = []
  const openCounts = new Map<number, number>()
  for (const { event, request, sql } of listStatements(run)) {
    const open = openCounts.get(request) ?? 0
    if (open === 0) transactions.push({ event, request, statements: [sql] })
    else transactions.findLast((other) => other.request === request)!.statements.push(sql)
    if (/^\s*begin\b/i.test(sql)) openCounts.set(request, open + 1)
    if (/^\s*(commit|rollback)\s*$/i.test(sql)) openCounts.set(request, Math.max(0, open - 1))
  }
  return transactions
}

/**
 * Finds transactions that insert a ticket without protection. A missing lock does harm only with
 * rare timing, so this test looks for it in the SQL. It is limited to the trials in which
 * statements wait for the database together.
 */
function findUnprotectedWrites(
  run: Run,
  isProtected: (statements: string[]) => boolean,
  because: string,
): Witness[] {
  if (!run.events('pause').some(({ instance }) => instance.includes('ledger'))) return []
  const transactions = listTransactions(run)
  // A migration can declare a function or a trigger that takes the lock.
  const routines = transactions
    .flatMap(({ statements }) => statements)
    .filter((sql) => /\bcreate\s+(or\s+replace\s+)?(function|procedure)\b/i.test(sql))
    .flatMap((sql) => sql.split(';'))
  return transactions
    .filter(({ statements }) => statements.some((sql) => ticketInsert.test(sql)))
    .filter(({ statements }) => !isProtected([...routines, ...statements]))
    .map(({ event }) => ({ event, because }))
}

/** A term that was read before the lock can be out of date by the time that the lock is granted. */
function readsTermUnderLock(statements: string[]) {
  const index = statements.findIndex((sql) => termLock.test(sql))
  return index >= 0 && statements.slice(index).some((sql) => termRead.test(sql))
}

const findUnlockedWrites = (run: Run) =>
  forRequirement(
    ['locks-leadership', 'fencing-unchanged'],
    findUnprotectedWrites(
      run,
      readsTermUnderLock,
      'the transaction that inserts a ticket did not lock the leadership row against updates ' +
        'when it read the term, so an election could commit before it',
    ),
  )

/** A statement's snapshot predates its own lock, so the lookup must be a later statement. */
function hasLookupUnderLock(statements: string[]) {
  const index = statements.findIndex((sql) => exclusiveLock.test(sql))
  return index >= 0 && statements.slice(index + 1).some((sql) => ticketLookup.test(sql))
}

function findRacingInserts(run: Run) {
  const buyers = listTickets(run).map(({ buyer }) => buyer)
  // Another check reports actual duplicates.
  if (new Set(buyers).size < buyers.length) return []
  if (listStatements(run).some(({ sql }) => uniqueBuyer.test(sql))) return []
  return forRequirement(
    'one-ticket-per-buyer',
    findUnprotectedWrites(
      run,
      hasLookupUnderLock,
      'two concurrent writes could both insert a ticket for this buyer; ' +
        'expected a unique constraint, or a lookup after an exclusive lock on a row that exists',
    ),
  )
}

const findForwardedInvalidPurchases = (run: Run): Witness[] =>
  run
    .requests()
    .filter(({ from }) => from === 'bots')
    .filter(
      ({ outcome, request }) =>
        outcome === 'ok' || run.calls('node', 'sell').some((call) => call.request === request),
    )
    .map(({ event, payload }) => ({
      event,
      because: `the gateway accepted ${JSON.stringify(payload)}; expected a validation error`,
      requirement: 'fencing-unchanged',
    }))

/**
 * Measures the time from a crashed leader's last heartbeat to the next election. It determines the
 * worst case for both a crash and a pause, wherever they fall between two heartbeats.
 */
function findUnsafeTimeouts(run: Run): Witness[] {
  const elections = listElections(run)
  return listDetections(run).flatMap(({ event }) => {
    const index = elections.findLastIndex(({ endEvent }) => endEvent < event)
    const [leader, successor] = [elections[index], elections[index + 1]]
    if (!leader || !successor) return []
    const times = run
      .calls('node', 'heartbeat')
      .filter(({ payload, to }) => payload.term === leader.result.term && to === successor.from)
      .filter(({ startedMs }) => startedMs !== undefined)
      .map(({ sentMs }) => sentMs)
    // A short term has too few heartbeats to measure their interval.
    if (times.length < 5) return []
    const gaps = times.slice(1).map((sentMs, previous) => sentMs - times[previous]!)
    const minimumMs = Math.round(run.percentile(gaps, 0.5)) + maxPauseMs + maxLatencyMs
    const silenceMs = Math.round(successor.sentMs - times.at(-1)!)
    const report = (problem: string, requirement?: string) => [
      {
        event: successor.event,
        because: `an election began ${silenceMs} ms after the last heartbeat was sent, ${problem}`,
        requirement,
      },
    ]
    if (silenceMs > maxDetectionMs)
      return report(
        `so detection can take that long, but the limit is ${maxDetectionMs} ms`,
        'fast-detection',
      )
    if (silenceMs >= minimumMs) return []
    return report(
      `so a ${maxPauseMs} ms pause could replace a leader that had not crashed; expected at ` +
        `least ${minimumMs} ms`,
      'tolerates-pause',
    )
  })
}

const getDetectionMs = (run: Run) => Math.max(0, ...listDetections(run).map(({ tookMs }) => tookMs))

/** Counts the heartbeats to the gateway in the last second, when one node is the leader. */
const countHeartbeats = (run: Run) =>
  run
    .calls('gateway', 'heartbeat')
    .filter(({ sentMs }) => sentMs >= run.endMs - 1_000 && sentMs < run.endMs).length

function checkDetector(run: Run): Witness[] {
  const count = countHeartbeats(run)
  const because = `the leader sent ${count} heartbeats per second; the limit is ${maxHeartbeats}`
  return [
    ...findFalsePositives(run),
    ...findLateDetections(run, maxDetectionMs),
    ...(count > maxHeartbeats ? [{ because, requirement: 'heartbeat-rate' }] : []),
    ...findUnsafeTimeouts(run),
  ]
}

function checkPurchases(run: Run): Witness[] {
  const attempts = run.calls('node', 'sell')
  const affectsLedger = (kind: string) =>
    run.events(kind).some(({ instance }) => instance.includes('ledger'))
  // Two trials keep the ledger unavailable until the end of the run.
  const isLedgerLost =
    (affectsLedger('crash') && !affectsLedger('restart')) ||
    (affectsLedger('pause') && !affectsLedger('unpause'))
  const limitMs = isLedgerLost ? maxErrorMs : maxPurchaseMs
  return listRequests(run, 'sell').flatMap((call) => {
    const event = call.outcome === 'pending' ? call.event : call.endEvent
    const report = (problem: string, requirement?: string) => [
      { event, because: `a purchase ${problem}`, requirement },
    ]
    const count = attempts.filter(({ request }) => request === call.request).length
    const tookMs = Math.ceil((call.endMs ?? run.endMs) - call.sentMs)
    if (count > maxAttempts)
      return report(`made ${count} attempts, but the limit is ${maxAttempts}`, 'bounded-attempts')
    if (tookMs > limitMs)
      return report(
        `waited ${tookMs} ms, but the limit is ${limitMs} ms`,
        isLedgerLost ? 'fails-fast' : undefined,
      )
    if (call.outcome === 'ok' || isLedgerLost) return []
    return report(`ended as "${call.outcome}", but expected a seat`)
  })
}

/** Finds the false positives, and reports how recent the candidate's last heartbeat was. */
const findNeedlessElections = (run: Run): Witness[] =>
  findFalsePositives(run).map((witness) => {
    const { event, because } = witness
    const { from, sentMs } = listElections(run).find(({ endEvent }) => endEvent === event)!
    const lastMs = run
      .calls('node', 'heartbeat')
      .findLast(({ to, startedMs = Infinity }) => to === from && startedMs <= sentMs)?.startedMs
    if (lastMs === undefined) return witness
    const ageMs = Math.round(sentMs - lastMs)
    return {
      ...witness,
      because: `${because}. Its timer expired only ${ageMs} ms after a heartbeat`,
    }
  })

function checkCapacity(run: Run): Witness | undefined {
  const needed = Math.ceil((run.knobs.prices * priceCpuMs) / 1_000)
  const count = listNodes(run).length
  const crashes = run.events('crash')
  const p95Ms = Math.round(measurePriceP95Ms(run))
  if (p95Ms > 150) {
    const because =
      `P95 price latency is ${p95Ms} ms; expected at most 150 ms. The outage left ` +
      `${count - crashes.length} of ${count} nodes, and the load needs ${needed}`
    return {
      event: listRequests(run, 'price').at(-1)?.event,
      because,
      requirement: 'survives-zone-outage',
      ...evidence.latency('Latency of price requests', listRequests(run, 'price'), {
        statistic: 0.95,
        atMost: 150,
      }),
    }
  }
  // The limit allows every zone to have the same number of nodes.
  const limit = zones.length * Math.ceil(needed / (zones.length - 1))
  if (count <= limit) return undefined
  return {
    because: `${count} nodes run for a load that needs ${needed}, but ${limit} are enough`,
    requirement: 'no-excess-nodes',
  }
}

const withoutZones = { 'zone-outage': 'The task does not concern the capacity for prices.' }

export default [
  exercise({
    id: 'survive-a-zone-outage',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Run enough nodes to lose a zone',
    task: '`countNodes` plans one spare node, but a zone outage can stop several. Return a number that survives the loss of any one zone.',
    checklist: [
      { id: 'survives-zone-outage', text: 'The remaining nodes carry the load.' },
      {
        id: 'no-excess-nodes',
        text: 'At any load, the largest zone has no more nodes than necessary.',
      },
    ],
    constraints: ['P95 price latency is at most 150 ms.'],
    hint: 'After the outage, `zones - 1` zones must hold `needed` nodes. How many is that for each zone? `Math.ceil` rounds up.',
    success: 'The spare capacity now covers a whole failure domain.',
    question: 'Why is it cheaper to survive a zone outage with three zones than with two?',
    answer:
      'With two zones, each must carry the whole load, so you run 200% of the capacity that you need. With three, each must carry half, so you run 150%.',
    scenario: 'zone-outage',
    knobs: { nodes: 3 },
    editable: ['lib/capacity.ts'],
    trials: [{ knobs: { prices: 40 } }],
    check: always('the nodes survive a zone outage without excess capacity', checkCapacity, {
      id: 'capacity-for-a-zone',
      role: 'performance',
    }),
  }),

  exercise({
    id: 'restart-the-timer',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Keep a healthy leader',
    task: 'The standbys keep replacing a leader that works, although its heartbeats arrive. Finish the `heartbeat` handler in `node.ts`.',
    checklist: [
      { text: 'A leader that sends heartbeats is not replaced.' },
      {
        text: 'A standby still takes over after a crash.',
        checks: ['dead-leader-found-within', 'leader-elected'],
      },
    ],
    hint: 'The timer should measure the silence since the last heartbeat, so every valid heartbeat matters.',
    success: 'This is a failure detector: only an unbroken silence now starts an election.',
    question: 'Why must a heartbeat from an older term not restart the timer?',
    answer:
      'Its sender has been replaced and can no longer write, so the heartbeat says nothing about the current leader. If it restarted the timer, a former leader could hide the crash of its successor.',
    scenario: 'crash',
    editable: ['node.ts'],
    check: always('only a leader that has crashed is replaced', findNeedlessElections, {
      id: 'healthy-leader-stays',
      role: 'performance',
    }),
  }),

  exercise({
    id: 'fence',
    level: 'rebuild',
    section: 'fence-in-one-atomic-step',
    title: 'Prevent a former leader from selling seats',
    task: 'The ledger stores every ticket that it receives, so a leader that resumes after a pause sells seats twice. Change `write` in `ledger.ts` so that it fences former leaders.',
    checklist: [
      {
        text: 'Once a newer term has been granted, a write from an older term stores nothing and returns `{ ok: false }`, even if the new leader has not written yet.',
        checks: ['fenced-writes', 'no-seat-sold-twice', 'nothing-written-under-term'],
      },
      {
        id: 'current-term-writes',
        text: 'A write from the current term returns `{ ok: true, seat }` with the stored seat. A buyer who already has a ticket keeps it.',
        checks: ['fenced-writes', 'stored-seat'],
      },
      {
        id: 'locks-leadership',
        text: 'A write locks the `leadership` row against updates until it commits, because transactions can overlap.',
      },
    ],
    constraints: [
      'The rules also hold after the ledger restarts, and if a write runs concurrently with an election.',
      'Keep the `tickets` table and the behavior of `elect`.',
    ],
    success: 'The ledger now fences former leaders, so a false positive cannot corrupt the data.',
    question: 'Why is it not enough for a node to confirm that it is the leader before it writes?',
    hint: 'The `leadership` table holds the current term. What can happen between two statements?',
    answer:
      'The node can pause between the confirmation and the write, and a standby can be elected ' +
      'in that interval. Only the system that stores the data can test the term and write in ' +
      'one atomic step. At the default isolation level, a transaction alone does not achieve ' +
      'that, so the write locks the row with `for share`. The term must also be durable, or a ' +
      'restart would remove the protection.',
    scenario: 'pause',
    variant: 'naive',
    editable: ['ledger.ts'],
    skip: { scenarios: withoutZones },
    suspends: scenarioChecks,
    trials: [
      { faults: [crash('database/ledger').at(400, { restartAfterMs: 200 })], seeds: 1 },
      // The former leader resumes before its successor has written anything.
      { knobs: { misses: 8, sales: 5 }, seeds: 4 },
      { faults: [crash('ledger').at(1_700, { restartAfterMs: 50 })], seeds: 2 },
      // A delayed write arrives after the election, and its buyer already has a ticket.
      { faults: [delay('node#1', 'ledger', 3, 1_800)], seeds: 1 },
      // The former leader resumes after the gateway has retried its purchases elsewhere.
      { faults: [pause('node#1').from(500).until(1_950)], seeds: 1 },
      { faults: [concurrentElection], seeds: 2 },
      // The gateway retries a purchase that has already been stored.
      { scenario: 'crash', faults: lostResponses, seeds: 1 },
    ],
    check: always(
      'the ledger rejects exactly the writes from terms that have ended',
      (run) => [
        ...findStaleTickets(run),
        ...findWrongWriteResponses(run),
        ...findRepeatedWins(run),
        ...findUnlockedWrites(run),
      ],
      { id: 'fenced-writes', role: 'invariant' },
    ),
    equivalentMutants: ignoredElectionError,
  }),

  exercise({
    id: 'hold-the-line',
    alias: 'retry-purchases',
    level: 'rebuild',
    section: 'what-buyers-see-during-a-failover',
    title: 'Complete purchases during a failover',
    task: 'The gateway tries each purchase once, so purchases fail during a failover. Change `gateway.ts` and `ledger.ts` so that they succeed, without selling a buyer two seats.',
    checklist: [
      {
        text: 'Each purchase returns `{ seat }` with its stored seat within 2 s, even if the leader crashes, pauses, or is cut off from all other services, or if the ledger or its database is down for up to 1.2 s.',
        checks: ['completed-purchases', 'stored-seat'],
      },
      {
        id: 'one-ticket-per-buyer',
        text: '`tickets` has at most one row per buyer, even if two writes arrive together. Enforce this with a unique constraint or an exclusive database lock, because transactions can overlap.',
        checks: ['completed-purchases', 'stored-seat'],
      },
      {
        id: 'fails-fast',
        text: 'If the ledger stays down or unresponsive, a purchase fails with an error within 3 s.',
      },
      {
        id: 'bounded-attempts',
        text: `The gateway makes at most ${maxAttempts} attempts per purchase.`,
      },
    ],
    constraints: [
      {
        id: 'fencing-unchanged',
        text: 'Keep the fencing with its row lock, and the input validation.',
      },
      'Keep the columns of `tickets` and the price requests.',
    ],
    success: 'A failover now delays purchases instead of failing them, and a retry is safe.',
    question: 'Why is a change to the gateway alone not enough?',
    hint:
      'A leader can crash after its write and before its response. What does the ledger do when ' +
      'the next leader sends another seat for the same buyer?',
    answer:
      'After a timeout or a lost connection, the gateway cannot know whether the ticket was ' +
      'stored, so a retry can buy a second seat. The ledger must make the write idempotent by ' +
      'storing one ticket per buyer and returning that ticket to a retry. The gateway can then ' +
      'retry every error, with a timeout per attempt, a delay, and an overall deadline. Locking ' +
      'the ticket with `for update` is not enough, because a missing row cannot be locked.',
    scenario: 'crash',
    editable: ['gateway.ts', 'ledger.ts'],
    skip: { scenarios: withoutZones },
    suspends: [
      ...scenarioChecks,
      'no-failed-purchases',
      'every-question-price-answered',
      'leader-elected',
    ],
    trials: [
      {
        knobs: { invalidSales: 2 },
        faults: [crash('database/ledger').at(330, { restartAfterMs: 1_200 })],
        seeds: 1,
      },
      // The first write arrives after its retry has been confirmed, but within the same term.
      { faults: [delay('node#1', 'ledger', 2, 850)], seeds: 1 },
      // The outage also delays the election.
      { faults: [crash('ledger').at(280, { restartAfterMs: 1_200 })], seeds: 2 },
      // No node can return a price, so the gateway must report an error.
      { faults: [partition('gateway', 'node').from(250).until(1_200)], seeds: 1 },
      // The ledger restarts between a stored write and its retry.
      { faults: [...lostResponses, crash('ledger').at(700, { restartAfterMs: 50 })], seeds: 2 },
      { scenario: 'pause', faults: [partition('node#1', '*').from(600).until(3_900)], seeds: 1 },
      { faults: [crash('ledger').at(500, { restartAfterMs: 10_000 })], seeds: 1 },
      // Each attempt waits for a timeout, so a limit on attempts does not bound the total time.
      { scenario: 'pause', faults: [pause('ledger').from(190).until(10_000)], seeds: 1 },
      // Two copies of each write wait for the database together.
      {
        faults: [
          pause('database/ledger').from(190).until(550),
          ...[2, 3, 4].map((nth) => duplicate('node#1', 'ledger', nth)),
        ],
        seeds: 1,
      },
      { scenario: 'pause', faults: [concurrentElection], seeds: 1 },
    ],
    check: always(
      'purchases succeed during a failover, with safe and bounded retries',
      (run) => [
        ...checkPurchases(run),
        ...findForwardedInvalidPurchases(run),
        ...findRacingInserts(run),
        ...findUnlockedWrites(run),
      ],
      { id: 'completed-purchases', role: 'performance' },
    ),
    equivalentMutants: ignoredElectionError,
  }),

  exercise({
    id: 'patience',
    alias: 'tune-the-detector',
    level: 'extension',
    section: 'how-it-works',
    title: 'Detect a crash sooner without false positives',
    task: 'A standby needs up to 400 ms to detect that the leader has crashed. Change `lib/failure-detector.ts` so that it needs less time but still tolerates short pauses. You can replace the parameters with your own values.',
    checklist: [
      {
        id: 'fast-detection',
        text: `A standby starts an election within ${maxDetectionMs} ms of each crash of a leader.`,
      },
      {
        id: 'tolerates-pause',
        text: `A leader that pauses for up to ${maxPauseMs} ms is not replaced, whenever the pause begins.`,
      },
      {
        id: 'heartbeat-rate',
        text: `The leader sends at most ${maxHeartbeats} heartbeats per second to each recipient.`,
      },
    ],
    constraints: [`Messages take 1 to ${maxLatencyMs} ms.`],
    success:
      'More frequent heartbeats have narrowed the gap between a tolerated pause and a detected crash.',
    question: 'Why must the detection time be longer than the longest pause that is tolerated?',
    hint: 'The timeout starts at the last heartbeat. How old can that be when the pause begins?',
    answer:
      'A pause can begin just before a heartbeat is due, so the standbys receive nothing for one ' +
      'interval plus the pause. A crash can happen just after a heartbeat, so detection can ' +
      'take the whole timeout. The two limits therefore differ by at least one interval. A ' +
      '50 ms interval and a 300 ms timeout meet both, at the cost of twice as many heartbeats.',
    scenario: 'crash',
    editable: ['lib/failure-detector.ts'],
    skip: {
      scenarios: {
        ...withoutZones,
        pause: 'Its pause is longer than the one that must be tolerated.',
      },
    },
    trials: [
      // The pauses begin at different points between two heartbeats.
      ...[400, 412, 424, 436, 448].map((fromMs) => ({
        faults: [
          pause('node#1')
            .from(fromMs)
            .until(fromMs + maxPauseMs),
        ],
        seeds: 1,
      })),
      // One of these two nodes is the second leader.
      ...['node#2', 'node#3'].map((node) => ({
        faults: [crash(node).at(1_700, { restartAfterMs: 1_000 })],
        seeds: 3,
      })),
      // The first leader has restarted and is the only node that can detect this crash.
      { faults: ['node#2', 'node#3'].map((node) => crash(node).at(2_900)), seeds: 2 },
    ],
    targets: [
      { title: 'Detection time', unit: 'ms', atMost: maxDetectionMs, measure: getDetectionMs },
      { title: 'Heartbeat rate', unit: '1/s', atMost: maxHeartbeats, measure: countHeartbeats },
    ],
    check: always('standbys detect crashes in time and tolerate short pauses', checkDetector, {
      id: 'tuned-detector',
      role: 'performance',
    }),
    equivalentMutants: {
      'lib/failure-detector.ts remove-write deadlineMs = Infinity':
        'The election attempt resets the deadline, and a repeated attempt cannot win a term twice.',
    },
  }),
]
