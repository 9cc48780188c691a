import {
  always,
  type CallView,
  crash,
  delay,
  duplicate,
  exercise,
  pause,
  type Run,
  skew,
  type Witness,
} from 'orrery'
import {
  affectsPost,
  createClockReader,
  createOutageTest,
  findAcceptedFutureParents,
  findDecreasingIds,
  findLostMembers,
  findMisorderedReplies,
  findOverlappingLeases,
  maxLeadMs,
  toleranceMs,
} from './checks.ts'
import { idScenarios, leaseScenarios, listIssuedIds, listLeases, listSuccesses } from './lab.ts'

const maxLatencyMs = 50
const maxStatements = 25
/** How late the lock service can notice that a lease has expired. */
const expiryToleranceMs = 20

/** Skips the scenarios in which the editable file handles no requests. */
const skipAllBut = (...relevant: string[]) =>
  Object.fromEntries(
    [...idScenarios, ...leaseScenarios, 'index-keys']
      .filter((id) => !relevant.includes(id))
      .map((id) => [id, 'This scenario tests another exercise or another service.']),
  )

const stepClock = (target: string, stepMs: number, atMs: number) =>
  skew(target, { stepMs }).at(atMs)
const restartAt = (target: string, atMs: number, restartAfterMs = 50) =>
  crash(target).at(atMs, { restartAfterMs })

function listPostsOutsideOutages(run: Run) {
  const isInOutage = createOutageTest(run, affectsPost)
  return listSuccesses(run.calls('chat', 'post')).filter((call) => !isInOutage(call))
}

const getMaxLatencyMs = (run: Run) =>
  Math.max(0, ...listPostsOutsideOutages(run).map(({ latencyMs }) => latencyMs!))

const countStatements = (run: Run) =>
  run.events('query').filter(({ instance }) => instance.startsWith('chat')).length

const findSlowPosts = (run: Run): Witness[] =>
  listPostsOutsideOutages(run)
    .filter(({ latencyMs }) => latencyMs! > maxLatencyMs)
    .map(({ endEvent, latencyMs }) => ({
      event: endEvent,
      because: `a post took ${Math.round(latencyMs!)} ms, but the limit is ${maxLatencyMs} ms`,
      requirement: 'posts-succeed',
    }))

function checkIds(run: Run): Witness[] {
  const count = countStatements(run)
  const because = `chat ran ${count} SQL statements, but the limit is ${maxStatements}`
  const isOverLimit = count > maxStatements && run.events('crash').length === 0
  return [
    ...findDecreasingIds(run),
    ...findSlowPosts(run),
    ...(isOverLimit ? [{ because, requirement: 'few-statements' }] : []),
  ]
}

const checkReplies = (run: Run): Witness[] => [
  ...findMisorderedReplies(run),
  ...findAcceptedFutureParents(run),
  ...findSlowPosts(run),
]

function findErrors(run: Run, service: string, database: string): Witness[] {
  const isInOutage = createOutageTest(run, (node) => node === `database/${database}`)
  return run
    .calls(service)
    .filter((call) => call.outcome === 'failed' && !isInOutage(call))
    .map(({ endEvent, method, error }) => ({
      event: endEvent,
      because: `${method} threw an error, but expected a response (${error})`,
      requirement: ['no-errors', 'accepts-current-token'],
    }))
}

/** Finds the requests that were denied although no lease could have been valid. */
function findNeedlessDenials(run: Run): Witness[] {
  const leaseMs = run.knobs.leaseMs + expiryToleranceMs
  const restarts = run.events('restart').filter(({ instance }) => instance === 'lock')
  const acquires = run.calls('lock', 'acquire')
  const periods = [
    ...[{ atMs: 0 }, ...restarts].map(({ atMs }) => ({ fromMs: atMs, untilMs: atMs + leaseMs })),
    ...listLeases(run).map(({ call, release }) => ({
      fromMs: call.sentMs,
      untilMs: Math.min(
        call.endMs! + leaseMs,
        release?.outcome === 'ok' ? release.endMs! : Infinity,
      ),
    })),
    // A request whose response was lost may have received the lease.
    ...acquires
      .filter(({ outcome }) => outcome !== 'ok' && outcome !== 'refused' && outcome !== 'failed')
      .map(({ sentMs, endMs = sentMs }) => ({ fromMs: sentMs, untilMs: endMs + leaseMs })),
  ]
  return acquires
    .filter((call) => call.result === null)
    .filter(({ sentMs, endMs }) => !periods.some((p) => p.fromMs <= endMs! && sentMs <= p.untilMs))
    .map(({ endEvent, from }) => ({
      event: endEvent,
      because: `the lock denied ${from} a lease that was free, but expected a grant`,
      requirement: 'grants-free-lease',
      subject: from,
    }))
}

/** Compares each response of the store with the tokens and the lists that it had accepted. */
function findWrongStoreResponses(run: Run): Witness[] {
  const calls = [...run.calls('store', 'read'), ...run.calls('store', 'write')]
  const accepted = listSuccesses(calls).filter(({ result }) => result?.ok === true)
  return listSuccesses(calls).flatMap((call) => {
    const { method, payload, result, endEvent: event } = call
    const isNewer = (other: CallView) => other.payload.token > payload.token
    const subject = `a ${method} with token ${payload.token}`
    if (result?.ok !== true) {
      const isStale = calls.some((other) => isNewer(other) && other.event < event)
      const because = `the store rejected ${subject}, but had received no higher token`
      return isStale && result?.ok === false
        ? []
        : { event, because, requirement: 'accepts-current-token' }
    }
    const newer = accepted.find((other) => isNewer(other) && other.endMs! < call.startedMs!)
    if (newer === undefined) return []
    const because = `the store accepted ${subject}, but expected ${newer.payload.token} or higher`
    return { event, because, requirement: 'rejects-stale-token' }
  })
}

/** The response to a duplicated request reaches no caller, so it appears only as an event. */
function findRejectedDuplicates(run: Run): Witness[] {
  const calls = [...run.calls('store', 'read'), ...run.calls('store', 'write')]
  return run
    .events('reply')
    .filter(({ instance, payload }) => instance === 'store' && payload?.ok === false)
    .flatMap(({ event, name, request }) => {
      const earlier = calls.filter((call) => call.event < event)
      const highest = Math.max(...earlier.map(({ payload }) => payload.token))
      const attempts = earlier.filter((call) => call.request === request && call.method === name)
      if (attempts.some(({ payload }) => payload.token < highest)) return []
      const subject = `a ${name} with token ${highest}`
      const because = `the store rejected ${subject}, but had received no higher token`
      return { event, because, requirement: 'accepts-current-token' }
    })
}

function findUnknownMembers(run: Run): Witness[] {
  const users = run.requests().map(({ payload }) => payload.user)
  const stored: string[] = run.table('store', 'room')[0]?.members ?? []
  return stored
    .filter((user) => !users.includes(user))
    .map((user) => ({
      because: `the list contains ${user}, but expected only users who joined`,
      subject: user,
    }))
}

/** Compares each timestamp with a clock that has made only the steps within the limit. */
function findUntrustedTimestamps(run: Run): Witness[] {
  const readClock = createClockReader(run)
  const readTrustedClock = createClockReader(run, run.knobs.maxOffsetMs)
  return listIssuedIds(run).flatMap(({ call, timestampMs }) => {
    const trusted = readTrustedClock(call)
    const minMs = Math.floor(Math.min(trusted.minMs, readClock(call).minMs))
    const maxMs = Math.ceil(trusted.ceilingMs + maxLeadMs)
    const actual = `${call.to} issued an ID with the timestamp ${timestampMs} ms`
    const report = (problem: string, requirement?: string) => ({
      event: call.endEvent,
      because: `${actual}, ${problem}`,
      requirement,
      subject: call.to,
    })
    if (timestampMs > maxMs)
      return report(
        `but expected at most ${maxMs} ms, so it has followed a jump beyond the limit`,
        'ignores-clock-jump',
      )
    if (timestampMs >= minMs - toleranceMs) return []
    return report(
      `but expected at least ${minMs} ms, so it has fallen behind a clock that it should follow`,
      'keeps-up-with-clock',
    )
  })
}

const timestampRequirement =
  "An ID's timestamp is never behind the instance's wall clock. It can be at most " +
  `${maxLeadMs} ms ahead of what that clock would show without backward steps`
const availabilityRequirement = `succeeds within ${maxLatencyMs} ms, unless the instance or its \
database is down`

export default [
  exercise({
    id: 'hold-timestamp',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Stop following the clock backward',
    task: 'This generator repeats IDs after its clock steps back. Change how `nextId` chooses `timestampMs`.',
    checklist: [
      {
        text: 'Each ID is greater than the earlier IDs of its instance.',
        checks: ['unique-ids', 'increasing-ids', 'ids-keep-increasing'],
      },
      { text: 'The timestamp is never behind the clock.', checks: ['accurate-timestamps'] },
    ],
    hint: 'The counter already rises for as long as the timestamp equals `last.timestampMs`.',
    success:
      'The timestamp now holds while the clock is behind it, and the counter keeps the IDs apart.',
    question: 'What happens if the instance restarts just after the step?',
    answer:
      'The restart erases `last`, so the new process follows the clock through milliseconds that the old one has already used. The generator must store a limit durably, as the next exercise asks.',
    scenario: 'clock-step',
    variant: 'naive',
    editable: ['lib/id-generator.ts'],
    check: always('IDs keep increasing after a backward step', findDecreasingIds, {
      id: 'ids-keep-increasing',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'unique-ids',
    level: 'rebuild',
    section: 'when-the-generator-restarts',
    title: 'Keep IDs unique when the clock steps back',
    task: 'The generator repeats IDs after a backward clock step, and a restart erases its memory. Change `nextId` so that it survives both. The instances share a PostgreSQL database, which you can use through `db`.',
    checklist: [
      {
        text: 'IDs are unique, and those of each instance increase, across clock steps, restarts, and database outages in any combination.',
        checks: ['unique-ids', 'increasing-ids', 'cheap-increasing-ids'],
      },
      {
        id: 'posts-succeed',
        text: `Every post ${availabilityRequirement}.`,
        checks: ['cheap-increasing-ids', 'no-failed-requests'],
      },
      {
        id: 'few-statements',
        text: `In a run without crashes, the two instances together execute at most ${maxStatements} SQL statements, not counting migrations.`,
      },
      {
        text: `${timestampRequirement}, plus ${maxLeadMs} ms for each restart.`,
        checks: ['accurate-timestamps'],
      },
    ],
    constraints: [
      'Keep the format of `lib/id-format.ts`, in which `maxCounter` can be as low as 3.',
    ],
    success: 'One write now protects many IDs, even if the instance restarts with a wrong clock.',
    question: 'What do you gain and lose by writing to the database less often?',
    hint:
      '`last` is enough to detect a backward step, but a restart erases it. Which value could ' +
      'you store once that covers many future IDs?',
    answer:
      'The generator stores a timestamp that is ahead of every ID that it has issued. A longer ' +
      'reservation needs fewer writes and can outlast a longer database outage. After a restart, ' +
      'however, the generator must skip the unused part, so its timestamps run further ahead.',
    scenario: 'clock-step',
    variant: 'naive',
    editable: ['lib/id-generator.ts'],
    skip: {
      scenarios: skipAllBut('clock-step'),
      failedRequests: 'The length of a reservation decides how many posts fail in an outage.',
    },
    trials: [
      { knobs: { counterBits: 2 }, faults: [stepClock('chat#2', -60_000, 900)], seeds: 1 },
      // The clocks step while the instances are down, and the instances restart twice.
      {
        faults: [restartAt('chat', 700), stepClock('chat', -5_000, 720), restartAt('chat', 1_600)],
        seeds: 2,
      },
      // A stored timestamp must also cover the IDs after a forward step.
      {
        faults: [
          stepClock('chat#2', 30_000, 900),
          restartAt('chat#2', 990),
          stepClock('chat#2', -30_000, 1_000),
          restartAt('chat#1', 1_900),
        ],
        seeds: 1,
      },
      // Reservations fail or stall, and then the instances lose their memory.
      ...[
        restartAt('database/coordination', 300, 1_450),
        pause('database/coordination').from(300).until(1_750),
      ].map((outage) => ({
        faults: [outage, restartAt('chat', 1_700, 100), stepClock('chat', -3_000, 1_720)],
        seeds: 1,
      })),
      { faults: [restartAt('database/coordination', 300, 1_100)], seeds: 1 },
      // The instances restart while they cannot read their reservations.
      {
        faults: [
          restartAt('database/coordination', 600, 400),
          restartAt('chat', 700, 100),
          stepClock('chat', -3_000, 720),
        ],
        seeds: 1,
      },
      // A stalled reservation does not cover the requests that arrive after a forward step.
      {
        faults: [
          pause('database/coordination').from(300).until(1_400),
          stepClock('chat', 30_000, 1_300),
          restartAt('chat', 1_404),
          stepClock('chat', -30_000, 1_410),
        ],
        seeds: 2,
      },
    ],
    targets: [
      { title: 'IDs out of order', atMost: 0, measure: (run) => findDecreasingIds(run).length },
      { title: 'Slowest post', unit: 'ms', atMost: maxLatencyMs, measure: getMaxLatencyMs },
      { title: 'SQL statements', atMost: maxStatements, measure: countStatements },
    ],
    check: always('IDs increase, with low latency and few statements', checkIds, {
      id: 'cheap-increasing-ids',
      role: 'performance',
    }),
  }),

  exercise({
    id: 'order-replies',
    level: 'rebuild',
    section: 'order-across-machines',
    title: 'Sort every reply after its parent',
    task: 'IDs are unique, but a reply from an instance with a slow clock sorts before its parent. Change `nextId` so that it sorts after the parent.',
    checklist: [
      {
        text: 'The ID of a reply is greater than `parentId`.',
        checks: ['causal-order', 'fast-causal-order'],
      },
      {
        id: 'rejects-future-parent',
        text: "If the parent's timestamp is more than `knob('maxOffsetMs')` ahead of the instance's wall clock, `nextId` throws, and the parent does not affect later IDs.",
        checks: ['bounded-offset', 'fast-causal-order'],
      },
      {
        id: 'posts-succeed',
        text: `Every other post ${availabilityRequirement}.`,
        checks: ['fast-causal-order', 'no-failed-requests'],
      },
    ],
    constraints: [
      {
        text: 'IDs remain unique and increase on each instance, even across clock steps and restarts and with a `maxCounter` as low as 3.',
        checks: ['unique-ids', 'increasing-ids'],
      },
      {
        text: `${timestampRequirement}, or of the latest accepted parent if that is later, plus ${maxLeadMs} ms for each restart.`,
        checks: ['accurate-timestamps'],
      },
    ],
    success: 'The generator is now a hybrid logical clock.',
    question: 'If one ID is lower than another, was its message posted first?',
    hint:
      '`decodeId` returns the timestamp and the counter of the parent. The generator already ' +
      'knows how to continue from a stamp that is ahead of its wall clock.',
    answer:
      'Not necessarily. A reply has a higher ID than its parent, and the IDs of each instance ' +
      'increase. Two messages that no chain of these relations connects can sort in either ' +
      'order, because the clocks disagree.',
    scenario: 'clock-offset',
    variant: 'snowflake',
    editable: ['lib/id-generator.ts'],
    skip: {
      scenarios: skipAllBut('clock-step', 'clock-offset'),
      failedRequests: 'Replies to a parent beyond the maximum offset must fail.',
    },
    trials: [
      { knobs: { counterBits: 2 }, seeds: 2 },
      // The offset is first within the limit and then beyond it, for both ends of the range.
      ...[1_000, 5_000].map((maxOffsetMs) => ({
        knobs: { maxOffsetMs },
        faults: [stepClock('chat#1', maxOffsetMs - 300, 100), stepClock('chat#1', 600, 1_200)],
        seeds: 2,
      })),
      // The limit applies to the wall clock, so small steps cannot add up beyond it.
      { faults: [300, 800, 1_300].map((atMs) => stepClock('chat#2', 900, atMs)), seeds: 1 },
      { faults: [stepClock('chat#2', 60_000, 700)], seeds: 1 },
      // The limit also applies to a parent that is older than the instance's last ID.
      { faults: [stepClock('chat', -5_000, 700)], seeds: 1 },
      // The timestamps that an instance adopted must survive its restart.
      {
        faults: [
          stepClock('chat#1', 1_100, 100),
          restartAt('chat#2', 900),
          restartAt('chat#2', 1_700),
        ],
        seeds: 2,
      },
      {
        scenario: 'clock-step',
        faults: [restartAt('chat', 1_200), stepClock('chat', -5_000, 1_220)],
        seeds: 1,
      },
    ],
    check: always('replies sort after their parents without waiting', checkReplies, {
      id: 'fast-causal-order',
      role: 'performance',
    }),
  }),

  exercise({
    id: 'one-holder',
    level: 'rebuild',
    section: 'measure-a-lease-with-a-monotonic-clock',
    title: 'Grant the lease to one worker at a time',
    task: 'The lock service can grant the lease while another worker still holds it. Change `lock.ts` so that the lease has at most one holder.',
    checklist: [
      {
        text: "A lease ends when its holder releases it, or after `knob('leaseMs')`. Until then, `acquire` returns `null`, even if the wall clock steps or drifts, the service restarts, or a message arrives late.",
        checks: ['one-holder', 'exclusive-and-available'],
      },
      {
        id: 'grants-free-lease',
        text: `Otherwise, \`acquire\` grants the lease. It may notice an expiry ${expiryToleranceMs} ms late, and it may return \`null\` for one lease duration after the service starts.`,
      },
    ],
    constraints: [
      {
        text: 'Each token is greater than all earlier tokens, even after a restart.',
        checks: ['increasing-tokens'],
      },
      { id: 'no-errors', text: '`acquire` may throw only while the database is down.' },
      'Keep the requests and responses: `acquire` returns `{ token }` or `null`, and `release` receives `{ token }`.',
    ],
    success: 'The lease now lasts for its full duration, whatever the wall clock shows.',
    question: 'Is the member list safe now?',
    hint:
      'There are three defects. Check which clock `now` reads, what a new process knows about ' +
      'the last lease, and whose lease a late `release` ends.',
    answer:
      'No. The lock service now counts the time correctly, but a worker can pause, or its write ' +
      'can be delayed, until after its lease has expired. Only the store can reject that write.',
    scenario: 'lease-clock-step',
    variant: 'wall-clock-lease',
    editable: ['lock.ts'],
    suspends: ['no-lost-updates', 'fenced-write'],
    skip: { scenarios: skipAllBut(...leaseScenarios) },
    trials: [
      // The service restarts during a lease, twice, and its clock steps while it is down.
      ...[-9_000, 9_000].map((stepMs) => ({
        faults: [
          restartAt('lock', 1_425, 10),
          stepClock('lock', stepMs, 1_430),
          restartAt('lock', 2_225, 10),
        ],
        seeds: 1,
      })),
      // A paused holder uses the whole lease, for each end of the range and with a fast clock.
      ...[200, 500].map((leaseMs) => ({
        scenario: 'worker-pause',
        knobs: { leaseMs },
        faults: [skew('lock', { driftPpm: 300_000 }).at(0)],
        seeds: 2,
      })),
      {
        scenario: 'worker-pause',
        knobs: { leaseMs: 500 },
        faults: [restartAt('lock', 690, 10)],
        seeds: 1,
      },
      // No lease can be granted without a token.
      { faults: [restartAt('database/coordination', 1_390, 100)], seeds: 1 },
      // A lease must expire after a backward step.
      { scenario: 'worker-pause', faults: [stepClock('lock', -60_000, 700)], seeds: 1 },
      // A late release arrives during the lease of a later holder.
      { faults: [delay('worker#1', 'lock', 2, 740)], seeds: 2 },
      // A late release arrives while a new process waits for the previous lease.
      { faults: [delay('worker#1', 'lock', 2, 740), restartAt('lock', 1_425, 10)], seeds: 1 },
    ],
    check: always(
      'the lease is granted if and only if it is free',
      (run) => [
        ...findOverlappingLeases(run),
        ...findNeedlessDenials(run),
        ...findErrors(run, 'lock', 'coordination'),
      ],
      { id: 'exclusive-and-available', role: 'performance' },
    ),
  }),

  exercise({
    id: 'fence-writes',
    level: 'rebuild',
    section: 'fencing-tokens',
    title: 'Protect the list from a former lease holder',
    task: 'A worker whose lease has expired can overwrite the member list. Every `read` and `write` already carries the `token` of its lease. Change `store.ts` so that it rejects former holders.',
    checklist: [
      {
        id: 'rejects-stale-token',
        text: 'If the store has accepted a request with a higher token, a `read` or `write` returns `{ ok: false }` and has no effect.',
      },
      {
        id: 'accepts-current-token',
        text: 'Every other request succeeds with the same response as now.',
      },
      {
        text: 'No confirmed join is lost from the `members` column of the table `room`, even if requests overlap, the database stalls, or the store restarts.',
        checks: ['no-lost-updates', 'stale-tokens-rejected'],
      },
    ],
    constraints: [
      'The rules for tokens also hold during overlaps, stalls, and restarts. While the database is down, a request may throw.',
      'Tokens increase with each grant, and a worker writes only after a successful read with the same token.',
    ],
    success: 'The store now enforces the lease, so the list is safe however long a worker pauses.',
    question: 'Why does it not help if the worker checks its lease just before it writes?',
    hint:
      'Consider a former holder whose write arrives after its successor has read the list but ' +
      'before the successor has written it. What must the store know at that time?',
    answer:
      'The worker can pause between the check and the write, and the network can delay the ' +
      'write. The comparison must be atomic with the write, so the store has to perform it.',
    scenario: 'worker-pause',
    variant: 'no-fencing',
    editable: ['store.ts'],
    skip: { scenarios: skipAllBut(...leaseScenarios) },
    trials: [
      // A stale write arrives between the successor's read and its write.
      { scenario: 'lease-clock-step', faults: [delay('worker#1', 'store', 2, 270)], seeds: 2 },
      // A stale read arrives at that time, or after the successor's write.
      ...[380, 520].map((byMs) => ({
        scenario: 'lease-clock-step',
        faults: [delay('worker#1', 'store', 1, byMs)],
        seeds: 1,
      })),
      // A stale write and the successor's read wait for the database together.
      {
        scenario: 'lease-clock-step',
        faults: [pause('database/data').from(690).until(1_000)],
        seeds: 2,
      },
      // The same two requests reach the stalled database in the opposite order.
      {
        scenario: 'lease-clock-step',
        faults: [delay('worker#1', 'store', 2, 270), pause('database/data').from(690).until(1_050)],
        seeds: 2,
      },
      // A stale read waits behind the successor's read, and the stale write then arrives first.
      {
        scenario: 'lease-clock-step',
        faults: [
          delay('worker#1', 'store', 1, 380),
          pause('database/data').from(690).until(1_050),
          delay('worker#2', 'store', 2, 30),
        ],
        seeds: 1,
      },
      // The current holder's read or write arrives twice.
      ...[1, 2].map((nth) => ({
        scenario: 'lease-clock-step',
        faults: [duplicate('worker#1', 'store', nth)],
        seeds: 1,
      })),
      // The store restarts before the stale write, after the successor's write or its read.
      ...[
        { restartMs: 1_900, resumeMs: 2_000 },
        { restartMs: 1_760, resumeMs: 1_770 },
      ].map(({ restartMs, resumeMs }) => ({
        faults: [pause('worker#1').from(1_450).until(resumeMs), restartAt('store', restartMs, 5)],
        seeds: 2,
      })),
      // A write that fails must not be confirmed.
      { faults: [restartAt('database/data', 1_450, 200)], seeds: 1 },
    ],
    check: always(
      'the store rejects exactly the requests with stale tokens',
      (run) => [
        ...findLostMembers(run),
        ...findWrongStoreResponses(run),
        ...findRejectedDuplicates(run),
        ...findUnknownMembers(run),
        ...findErrors(run, 'store', 'data'),
      ],
      { id: 'stale-tokens-rejected', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'ignore-clock-jumps',
    level: 'extension',
    section: 'when-a-clock-jumps-ahead',
    title: 'Ignore a clock that jumps far ahead',
    task: 'The clock of `chat#1` is 3 s ahead for only 100 ms, but its IDs keep that timestamp long afterward. Change `nextId` so that a large jump does not affect the IDs.',
    checklist: [
      {
        id: 'ignores-clock-jump',
        text: `Timestamps do not follow a forward step of more than \`knob('maxOffsetMs')\`. They stay at most ${maxLeadMs} ms ahead of a clock without that step.`,
      },
      {
        id: 'keeps-up-with-clock',
        text: 'Timestamps keep up with the clock in every other case: after a smaller step, after a long time without requests, and after a large backward step has been corrected.',
      },
    ],
    constraints: [
      {
        text: 'IDs remain unique and increase on each instance.',
        checks: ['unique-ids', 'increasing-ids'],
      },
      {
        text: 'No post fails, unless its instance is paused or down.',
        checks: ['no-failed-requests'],
      },
      'The clock is correct when the instance starts, and grading varies `maxOffsetMs`.',
    ],
    hint: '`performance.now()` tells you how much time has really passed. What should `Date.now()` show after that time?',
    success: 'The generator now checks each reading of the wall clock against the monotonic clock.',
    question: 'What happens if the clock was wrong at startup, and the jump is its correction?',
    answer:
      'The generator cannot tell a correction from an error, so it keeps the wrong time until it restarts. Its IDs remain unique, but their timestamps are too low. A production service should report the jump, so that an operator or a comparison with other machines can decide which reading is right.',
    scenario: 'clock-spike',
    variant: 'snowflake',
    editable: ['lib/id-generator.ts'],
    suspends: ['accurate-timestamps'],
    skip: { scenarios: skipAllBut('clock-spike') },
    trials: [
      { faults: [stepClock('chat#2', 800, 900)], seeds: 1 },
      { knobs: { maxOffsetMs: 5_000 }, faults: [stepClock('chat#2', 3_600_000, 900)], seeds: 1 },
      { knobs: { maxOffsetMs: 1_000 }, faults: [pause('chat#2').from(700).until(1_850)], seeds: 1 },
      { faults: [stepClock('chat#2', -60_000, 900), stepClock('chat#2', 60_000, 1_100)], seeds: 1 },
    ],
    check: always(
      'timestamps follow the clock, except through a large jump',
      findUntrustedTimestamps,
      { id: 'trusted-timestamps', role: 'performance' },
    ),
  }),
]
