import {
  always,
  type CallView,
  crash,
  drop,
  evidence,
  exercise,
  partition,
  pause,
  type Run,
  slow,
  type Witness,
} from 'orrery'
import { findFailures, findOwner, listAttempts, listReads, listRequests } from './checks.ts'

const checkOptions = { role: 'performance' } as const
const maxLookups = 25
const maxExtraPercent = 35

const hasOutage = (run: Run) =>
  ['crash', 'pause', 'partition', 'slow'].some((kind) => run.events(kind).length > 0)

const hadNoEffect = ({ outcome, error }: CallView) =>
  outcome === 'refused' || (outcome === 'failed' && !!error?.includes('is not on this shard'))

const lacksPurchaseId = ({ method, payload }: CallView) => method === 'stamp' && !payload.purchaseId

const listAttemptsOf = (run: Run, { request }: CallView) =>
  listAttempts(run).filter((attempt) => attempt.request === request)

/**
 * Requests may fail if the ambassador crashes. A stamp without a purchase ID may also fail if the
 * network loses messages and the outcome of an attempt is unknown.
 */
function findFailedRequest(run: Run): Witness | undefined {
  if (run.scenario === 'ambassador-dies') return undefined
  const losesMessages = run.scenario === 'bad-line' || run.events('partition').length > 0
  const mayFail = (request: CallView) =>
    losesMessages && lacksPurchaseId(request) && !listAttemptsOf(run, request).every(hadNoEffect)
  const required = listRequests(run).filter((request) => !mayFail(request))
  return findFailures(run, required)[0]
}

/** Finds a stamp without a purchase ID that was repeated although it might have been counted. */
function findUnsafeRetry(run: Run): Witness | undefined {
  for (const request of listRequests(run).filter(lacksPurchaseId)) {
    const attempts = listAttemptsOf(run, request).filter(({ method }) => method === 'stamp')
    const index = attempts.slice(0, -1).findIndex((attempt) => !hadNoEffect(attempt))
    if (index < 0) continue
    const { to, error, outcome } = attempts[index]!
    return {
      event: attempts[index + 1]!.event,
      because: `A stamp that is not idempotent was repeated after a call to ${to} with the result "${error ?? outcome}". Expected a retry only after a refused connection or WrongShard.`,
      requirement: 'safe-retries',
      subject: to,
    }
  }
  return undefined
}

function findRoutingWaste(run: Run): Witness | undefined {
  if (run.scenario !== 'shard-moves' || hasOutage(run) || run.events('drop').length > 0) {
    return undefined
  }
  const lookups = run.calls('directory', 'map')
  if (lookups.length > maxLookups) {
    return {
      event: lookups[maxLookups]!.event,
      because: `The directory received ${lookups.length} lookups. Expected at most ${maxLookups}.`,
      requirement: ['few-lookups', 'direct-routing'],
    }
  }
  const movedMs = run.calls('directory', 'move').at(-1)!.sentMs
  const stale = listAttempts(run).find(
    ({ sentMs, to, payload }) => sentMs > movedMs + 500 && to !== findOwner(run, payload.id),
  )
  return (
    stale && {
      event: stale.event,
      because: `More than 500 ms after the move, a call went to ${stale.to}. Expected ${findOwner(run, stale.payload.id)}.`,
      requirement: 'direct-routing',
    }
  )
}

function getReadP95Ms(run: Run): number {
  const latencies = listReads(run).map(({ latencyMs }) => latencyMs ?? run.endMs)
  return Math.ceil(run.percentile(latencies, 0.95))
}

const getExtraPercent = (run: Run) =>
  Math.round((100 * listAttempts(run).length) / listRequests(run).length) - 100

function findMissedTarget(run: Run): Witness | undefined {
  if (run.scenario !== 'bad-line' || hasOutage(run)) return undefined
  if (run.knobs.purchaseIds === 'omitted') return undefined
  const extra = getExtraPercent(run)
  if (extra > maxExtraPercent) {
    return {
      because: `The shards received ${extra}% extra calls. Expected at most ${maxExtraPercent}%.`,
      requirement: 'few-extra-calls',
    }
  }
  const limitMs = 77 + 6 * run.knobs.networkMs
  const p95Ms = getReadP95Ms(run)
  if (p95Ms <= limitMs) return undefined
  return {
    ...evidence.values(
      'Latency of reads',
      listReads(run),
      ({ latencyMs }) => latencyMs ?? run.endMs,
      { statistic: 0.95, atMost: limitMs, unit: 'ms' },
    ),
    because: `The P95 latency of reads was ${p95Ms} ms. Expected at most ${limitMs} ms.`,
    requirement: 'p95-latency',
  }
}

/** Finds a read that was answered without a call to a shard. */
function findCachedRead(run: Run): Witness | undefined {
  if (run.scenario === 'ambassador-dies') return undefined
  const forwarded = new Set(listAttempts(run).map(({ request }) => request))
  const read = listReads(run).find(({ request }) => !forwarded.has(request))
  return (
    read && {
      event: read.event,
      because: 'A read caused no shard call. Expected at least 1.',
      requirement: 'requests-reach-shard',
    }
  )
}

/** The old shard applies these calls shortly before the move, but its responses are lost. */
const lossesBeforeMove = [4, 5, 6, 7, 8, 9, 10, 11].map((nth) => drop('shard#2', 'ambassador', nth))

/** A shard stays down, so the router must give up at its deadline. */
const permanentOutage = {
  scenario: 'ambassador-dies',
  faults: [crash('shard#1').at(100)],
  seeds: 1,
}

/** One shard stops responding, and the other one returns errors because its database is down. */
const unhealthyShards = {
  scenario: 'ambassador-dies',
  knobs: { purchaseIds: 'omitted' },
  faults: [
    partition('ambassador', 'shard#1').from(100).until(2_200),
    crash('database/shard#2').at(100, { restartAfterMs: 1_000 }),
  ],
  seeds: 2,
}

/** The partition has no owner for 300 ms, so both shards reject its calls. */
const interruptedMove = {
  scenario: 'shard-moves',
  faults: [crash('directory').after('call:export', 1, { restartAfterMs: 300 })],
  seeds: 2,
}

/** A stamp without a purchase ID must also be retried when a shard rejects it. */
const moveWithoutKeys = { ...interruptedMove, knobs: { purchaseIds: 'omitted' } }

/** Calls to the old shard time out, and the partition has a new owner before they are retried. */
const timeoutsDuringMove = {
  scenario: 'shard-moves',
  knobs: { purchaseIds: 'omitted' },
  faults: [partition('ambassador', 'shard#2').from(450).until(3_200)],
  seeds: 3,
}

/** A shard crashes after it applies a call, so the connection breaks and the outcome is unknown. */
const lostConnections = {
  scenario: 'bad-line',
  knobs: { purchaseIds: 'omitted' },
  faults: ['shard#1', 'shard#2'].flatMap((shard) =>
    [5, 11, 17].map((nth) => crash(shard).after('query', nth, { restartAfterMs: 20 })),
  ),
  seeds: 2,
}

export default [
  exercise({
    id: 'reload-the-map',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Reload an outdated shard map',
    task: 'The ambassador loads the shard map only when it starts, so requests fail after a move. Fix `route`.',
    checklist: [
      {
        id: 'requests-succeed',
        text: 'Every request succeeds after the move.',
        checks: ['map-is-reloaded', 'every-profile-read'],
      },
      { id: 'few-lookups', text: `The directory receives at most ${maxLookups} lookups.` },
    ],
    hint: 'Find the place where `route` learns that an attempt has failed.',
    success: 'The ambassador now follows a move, and the service did not change.',
    question: 'Why does the ambassador not ask the directory before every call?',
    answer:
      'Every call would take another round trip, and the directory would have to handle the whole traffic of all services. An outage of the directory could also stop every request. A cached map is safe here, because a shard rejects calls for customers that it does not own.',
    scenario: 'shard-moves',
    variant: 'pattern',
    editable: ['lib/router.ts'],
    check: always(
      'Requests follow the move with few lookups',
      (run) => findFailedRequest(run) ?? findRoutingWaste(run),
      { id: 'map-is-reloaded', ...checkOptions },
    ),
  }),

  exercise({
    id: 'forget-the-map',
    alias: 'discover-shards',
    level: 'rebuild',
    section: 'when-the-old-shard-is-gone',
    title: 'Follow a partition to its new shard',
    task: "The ambassador uses a hard-coded shard map, so requests fail after a move. Make it follow the directory. `call('directory', 'map')` returns the current owner of each partition, such as `['shard#1', 'shard#3']`.",
    checklist: [
      {
        text: 'Every request succeeds, whichever partition moves to whichever shard, even if it moves twice, or if the old shard stops responding to the ambassador or shuts down after the move.',
        checks: ['requests-follow-partition', 'every-profile-read'],
      },
      {
        text: 'Requests also succeed if the directory loses a response, restarts during the move, or goes down after you have loaded the new map.',
        checks: ['requests-follow-partition', 'every-profile-read'],
        trials: ['directory-faults'],
      },
      {
        id: 'direct-routing',
        text: `In a run without faults, the directory receives at most ${maxLookups} lookups, and calls go straight to the owner from 500 ms after a move starts.`,
      },
    ],
    constraints: [
      {
        id: 'safe-retries',
        text: 'A call that is not idempotent is still repeated only after a refused connection or a `WrongShard` error. It may fail if its outcome is unknown.',
      },
      {
        text: 'A request makes at most 15 shard calls within 1 s.',
        checks: ['bounded-retries', 'retry-deadline'],
      },
      {
        text: 'The ambassador adds at most 0.3 ms to the median latency.',
        checks: ['ambassador-costs-half-again'],
      },
    ],
    success:
      'The ambassador now discovers the shards, and the service still knows only one address.',
    question: 'Why is it not enough to reload the map after a `WrongShard` error?',
    hint: 'Cache the map in `lib/shard-map.ts`, and decide when to reload it. Consider what `route` observes when the old shard is gone, and give the call to the directory a timeout.',
    answer:
      'Only a running, reachable shard can return `WrongShard`. A shard that was shut down refuses connections or does not respond, so the ambassador must also reload the map after those failures, or poll the directory. It keeps the cached map when a reload fails, so that a directory outage does not stop requests.',
    scenario: 'shard-moves',
    editable: ['lib/router.ts', 'lib/shard-map.ts'],
    check: always(
      'Requests follow the partition with few lookups',
      (run) => findFailedRequest(run) ?? findUnsafeRetry(run) ?? findRoutingWaste(run),
      { id: 'requests-follow-partition', ...checkOptions },
    ),
    trials: [
      { knobs: { afterMove: 'shut-down', purchaseIds: 'omitted' }, seeds: 3 },
      { knobs: { afterMove: 'move-back' }, seeds: 1 },
      { knobs: { move: 'even-to-shard-2' }, seeds: 1 },
      { faults: [partition('ambassador', 'shard#2').from(575).until(3_200)], seeds: 1 },
      timeoutsDuringMove,
      { name: 'directory-faults', faults: [drop('directory', 'ambassador', 1)], seeds: 1 },
      { name: 'directory-faults', faults: [drop('directory', 'ambassador', 2)], seeds: 2 },
      { ...moveWithoutKeys, name: 'directory-faults' },
      lostConnections,
      permanentOutage,
      unhealthyShards,
      {
        name: 'directory-faults',
        faults: [crash('directory').at(1_200), crash('shard#1').at(1_400, { restartAfterMs: 200 })],
        seeds: 1,
      },
      { scenario: 'bad-line', knobs: { purchaseIds: 'omitted' }, seeds: 2 },
    ],
  }),

  exercise({
    id: 'stamps-too',
    alias: 'idempotent-stamps',
    level: 'rebuild',
    section: 'retry-only-what-is-safe-to-repeat',
    title: 'Make stamps safe to retry',
    task: 'The ambassador does not retry a stamp after a timeout, so some stamps fail. Terminals send `{ id, purchaseId }`. Change the service and the shard so that a retry is safe.',
    checklist: [
      {
        text: 'Every stamp that has a `purchaseId` succeeds despite lost messages, a move, or a short shard pause or restart.',
      },
      {
        text: 'Each purchase adds exactly one to `customers.stamps`, even if a terminal resends it after up to 15 other purchases, with or without IDs.',
        checks: ['no-stamp-counts-twice', 'no-stamp-is-lost'],
      },
      {
        text: 'This also holds if two attempts overlap, or if a process restarts or the customer moves between them. A move copies whole rows of `customers` and no other table.',
        checks: ['no-stamp-counts-twice', 'no-stamp-is-lost'],
        trials: ['interruptions', 'crash', 'races'],
      },
    ],
    constraints: [
      'A stamp without a `purchaseId` counts once if it succeeds. It may fail if a message is lost, and then counts at most once.',
      {
        text: 'Reads and stamps still return `{ id, name, stamps }`, with a count that includes every confirmed stamp. They still fail for a customer who does not exist.',
        checks: ['correct-customer'],
      },
      'Transactions can overlap. If you read a row before you update it, lock it.',
    ],
    success: 'The purchase ID is now an idempotency key, so the ambassador can retry a stamp.',
    question: 'Why can the ambassador not solve this problem alone?',
    hint: 'The last argument of `callStore` enables retries after a timeout. Before you change it, let the shard recognize a purchase that it has already counted. Where must that record be stored to survive a move?',
    answer:
      'A timeout looks the same whether the request or the response was lost, so the ambassador cannot know whether the stamp was added. The shard can know if it stores an idempotency key in the same transaction as the stamp. The key must come from the terminal to cover resent purchases, and it must move with the customer. Two attempts can overlap, so check and record the key in one `UPDATE`, or lock the row with `SELECT … FOR UPDATE`. At READ COMMITTED, a transaction alone does not stop both attempts from finding the key absent.',
    scenario: 'bad-line',
    editable: ['profile.ts', 'shard.ts'],
    check: always('Every stamp with a purchase ID succeeds', findFailedRequest, {
      id: 'every-stamp-succeeds',
      ...checkOptions,
    }),
    trials: [
      { name: 'interruptions', scenario: 'shard-moves', faults: lossesBeforeMove, seeds: 3 },
      { ...interruptedMove, name: 'interruptions' },
      {
        knobs: { purchaseIds: 'repeated' },
        name: 'interruptions',
        faults: [crash('shard#2').at(1_000, { restartAfterMs: 200 })],
        seeds: 1,
      },
      {
        scenario: 'shard-moves',
        knobs: { purchaseIds: 'repeated' },
        name: 'interruptions',
        faults: [crash('profile').at(1_300, { restartAfterMs: 1 })],
        seeds: 1,
      },
      { knobs: { purchaseIds: 'mixed' }, seeds: 1 },
      { ...lostConnections, name: 'interruptions', knobs: { purchaseIds: 'unique' }, seeds: 3 },
      {
        // A stamp and its retry wait for the paused database, so their statements interleave.
        scenario: 'shard-moves',
        knobs: { customerIds: 'some-unknown' },
        name: 'interruptions',
        faults: [1, 3].map((n) => pause(`database/shard#${n}`).from(900).until(1_350)),
        seeds: 1,
      },
      { knobs: { purchaseIds: 'omitted' }, seeds: 2 },
    ],
  }),

  exercise({
    id: 'try-again-sooner',
    alias: 'shorter-timeouts',
    level: 'extension',
    section: 'retry-only-what-is-safe-to-repeat',
    title: 'Reduce tail latency on a lossy network',
    task: "Each lost message delays a request by more than 200 ms. Change the router so that it recovers sooner for any `networkMs`, which is the one-way latency to the shards and is available as `knob('networkMs')`.",
    checklist: [
      {
        id: 'p95-latency',
        text: 'When messages are lost but the shards are healthy, the P95 latency of reads is at most 77 ms + 6 × `networkMs` (80 ms by default).',
      },
      {
        id: 'few-extra-calls',
        text: `In those runs, the shards receive at most ${maxExtraPercent}% more calls than the clients send.`,
      },
      {
        id: 'requests-reach-shard',
        text: 'Every idempotent request reaches a shard and succeeds, even if a shard takes about 30 ms longer than usual, pauses for 300 ms, or restarts after 200 ms.',
        checks: ['fast-retries', 'every-profile-read'],
      },
      {
        id: 'safe-retries',
        text: 'A call that is not idempotent is still repeated only after a refused connection or a `WrongShard` error. Unless a message is lost, it succeeds on the slower shard too.',
      },
    ],
    constraints: [
      {
        text: 'If a shard stays down or stops responding, a request makes at most 15 calls and stops retrying after 1 s.',
        checks: ['bounded-retries', 'retry-deadline'],
      },
      'All requests still succeed during a move. Idempotent requests succeed even if the old shard stops responding.',
    ],
    success: 'Every service behind this ambassador now recovers sooner, without a new release.',
    question: 'What goes wrong if the timeout is shorter than the shard’s response time?',
    hint: 'A healthy shard needs about 3 ms plus the round trip. `route` uses the same timeout for every attempt, but the first attempt and a retry do not need the same one.',
    answer:
      'The router abandons calls that would have succeeded, but the shard still processes them. Each retry adds load and makes the shard slower, so requests can fail although no message is lost. Start slightly above the normal response time, and increase the timeout for retries. A call that cannot be retried gains nothing from a short timeout, so keep the long one for it.',
    scenario: 'bad-line',
    editable: ['lib/router.ts'],
    targets: [
      { title: 'P95 latency of reads', unit: 'ms', atMost: 80, measure: getReadP95Ms },
      { title: 'Extra shard calls', unit: '%', atMost: maxExtraPercent, measure: getExtraPercent },
    ],
    check: always(
      'Requests succeed within the latency and load targets',
      (run) =>
        findFailedRequest(run) ??
        findUnsafeRetry(run) ??
        findCachedRead(run) ??
        findMissedTarget(run),
      { id: 'fast-retries', ...checkOptions },
    ),
    trials: [
      { knobs: { networkMs: 12 }, seeds: 1 },
      { knobs: { networkMs: 40 }, seeds: 1 },
      ...[0.5, 12, 40].map((networkMs) => ({
        knobs: { networkMs },
        faults: [slow('shard#1', 15).from(400).until(3_200)],
        seeds: networkMs === 0.5 ? 2 : 1,
      })),
      {
        faults: [
          pause('shard#1').from(500).until(800),
          crash('shard#2').at(1_200, { restartAfterMs: 200 }),
        ],
        seeds: 2,
      },
      { knobs: { purchaseIds: 'omitted' }, seeds: 2 },
      { scenario: 'shard-moves', knobs: { afterMove: 'shut-down' }, seeds: 2 },
      moveWithoutKeys,
      lostConnections,
      permanentOutage,
      unhealthyShards,
      timeoutsDuringMove,
      ...[0.5, 40].map((networkMs) => ({
        scenario: 'shard-moves',
        knobs: { purchaseIds: 'omitted', networkMs },
        faults: [slow('shard#1', 15).from(900).until(3_200)],
        seeds: 1,
      })),
    ],
  }),
]
