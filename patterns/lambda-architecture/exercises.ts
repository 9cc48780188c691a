import {
  always,
  crash,
  delay,
  eventually,
  exercise,
  forRequirement,
  pause,
  type Run,
  slow,
  type Trial,
  type Witness,
} from 'orrery'
import {
  countExactViews,
  findAcknowledgedPosition,
  findResponse,
  listOutages,
  listPublications,
  listResponses,
  listViewers,
  maxLagMs,
} from './checks.ts'

const limits = { responseMs: 1_000, stalenessMs: 2_200, clicksRead: 190, failedCalls: 80 }

/** A slow link makes it likely that a job finishes between the two reads of a query. */
const slowSpeedLink: Trial = { scenario: 'night', knobs: { speedLatencyMs: 120 }, seeds: 3 }

/** These trials interrupt the speed layer while it is idle, consuming, and expiring clicks. */
const speedLayerFailures: Trial[] = [
  { faults: [crash('speed').at(800, { restartAfterMs: 100 })], seeds: 1 },
  {
    faults: [
      slow('database/speed', 100).from(500).until(950),
      crash('database/speed').at(950, { restartAfterMs: 200 }),
    ],
    seeds: 1,
  },
  { faults: [crash('database/speed').at(1_850, { restartAfterMs: 350 })], seeds: 1 },
]

/** The run ends with clicks on both sides of the only cutoff. */
const singleJob: Trial = {
  faults: [crash('batch').at(2_600, { restartAfterMs: 60_000 })],
  seeds: 1,
}

/** These checks need further batch jobs, which the trial `singleJob` prevents. */
const multipleJobChecks = ['batch-catches-up', 'nobody-clicks-any-more', 'jobs-grow-with-history']

const speedLayerEquivalents = {
  'speed.ts swallow-error handle(count)':
    'The serving layer treats a response without `expired` as an unavailable speed layer.',
  'speed.ts swallow-error handle(expire)':
    'The batch layer only logs the error, and the next job expires the same clicks.',
  'speed.ts respond-early await db.transaction(async(tx) => { await tx.que':
    'The expiration is still atomic, and the next job repeats it if it is lost.',
  'speed.ts respond-early handle(expire)':
    'The batch layer does not depend on the response, and the next job repeats a lost expiration.',
}

/** Compares each response with the batch view plus the expected real-time view. */
function findWrongSum(
  run: Run,
  countRecent: (cutoff: number, through: number) => number,
): Witness | undefined {
  return findResponse(run, ({ result: { views, cutoff, through } }) => {
    const [batch, recent] = [countExactViews(run, cutoff), countRecent(cutoff, through)]
    const expected = `${batch} from the batch view plus ${recent} after position ${cutoff}`
    return views !== batch + recent && `the count is ${views}; expected ${expected}`
  })
}

const findWrongRawSum = (run: Run): Witness | undefined =>
  findWrongSum(run, (cutoff, through) => through - cutoff)

/**
 * Finds a response that is not marked as degraded although the speed layer is unavailable. The
 * start of an outage is exempt, because a cached real-time view can still be recent enough.
 */
function findUnreportedOutage(run: Run): Witness | undefined {
  const outages = listOutages(run).filter(({ instance }) => instance.endsWith('speed'))
  return forRequirement(
    'degraded-response',
    findResponse(
      run,
      ({ sentMs, endMs, result }) =>
        !result.degraded &&
        outages.some(({ fromMs, untilMs }) => fromMs + maxLagMs <= sentMs && endMs! < untilMs) &&
        'the response has degraded: false while the speed layer is unavailable; expected true',
    ),
  )
}

function findExpiredRows(run: Run): Witness | undefined {
  const cutoff = listPublications(run).findLast(({ outcome }) => outcome === 'ok')?.payload.cutoff
  const rows = run.table('speed', 'recent_clicks').filter(({ position }) => position <= cutoff)
  if (rows.length === 0) return undefined
  return {
    because: `the number of rows at or below cutoff ${cutoff} is ${rows.length}; expected 0`,
    requirement: 'rows-expire',
    subject: `cutoff ${cutoff}`,
  }
}

const listBatchReads = (run: Run, method: string) =>
  run.calls('dataset', method).filter(({ from, outcome }) => from === 'batch' && outcome === 'ok')

const countClicksRead = (run: Run): number =>
  [...listBatchReads(run, 'scan'), ...listBatchReads(run, 'tail')].flatMap(({ result }) => result)
    .length

/** Returns the greatest age of an acknowledged click that a response did not include. */
function measureStalenessMs(run: Run): number {
  const acknowledgments = run
    .calls('dataset', 'append')
    .flatMap(({ outcome, endMs }) => (outcome === 'ok' ? endMs! : []))
    .sort((a, b) => a - b)
    .map((atMs) => ({ atMs, position: findAcknowledgedPosition(run, atMs) }))
  const ages = listResponses(run).map(({ sentMs, result }) => {
    const omitted = acknowledgments.find(({ position }) => position > result.through)
    return sentMs - (omitted?.atMs ?? sentMs)
  })
  return Math.ceil(Math.max(0, ...ages))
}

/** Finds a new batch view whose job did not scan every click up to its cutoff. */
function findPartialScan(run: Run): Witness | undefined {
  let previous = { cutoff: 0, event: 0 }
  for (const { event, payload } of listPublications(run)) {
    const { cutoff } = payload
    if (cutoff === previous.cutoff) continue
    const positions = listBatchReads(run, 'scan')
      .filter(({ endEvent }) => endEvent > previous.event && endEvent < event)
      .flatMap(({ result }) => result.map((click: { position: number }) => click.position))
    const scanned = new Set(positions.filter((position) => position <= cutoff)).size
    if (scanned < cutoff)
      return {
        event,
        because: `the job scanned ${scanned} clicks; expected all ${cutoff}`,
        highlights: [cutoff],
      }
    previous = { cutoff, event }
  }
  return undefined
}

/** Finds a request to expire clicks that no published batch view includes yet. */
function findEarlyExpiration(run: Run): Witness | undefined {
  const published = listPublications(run).filter(({ outcome }) => outcome === 'ok')
  const early = run
    .calls('speed', 'expire')
    .find(
      ({ sentMs, payload }) =>
        !published.some((p) => p.endMs! <= sentMs && p.payload.cutoff >= payload.cutoff),
    )
  if (early === undefined) return undefined
  const because = `the job expired position ${early.payload.cutoff} before it published a view that includes it`
  return { event: early.event, because }
}

function findRetryStorm(run: Run): Witness | undefined {
  const failed = [...run.calls('dataset'), ...run.calls('serving')].filter(
    ({ from, outcome }) => from === 'batch' && outcome !== 'ok',
  ).length
  if (failed <= limits.failedCalls) return undefined
  return {
    because: `${failed} calls from batch failed; expected at most ${limits.failedCalls}`,
    requirement: 'few-failed-calls',
  }
}

function findMissedLimit(run: Run): Witness | undefined {
  if (run.events('crash').some(({ instance }) => instance !== 'speed')) return undefined
  const measurements: [name: string, actual: number, limit: number, requirement: string][] = [
    [
      'the number of clicks that jobs read',
      countClicksRead(run),
      limits.clicksRead,
      'few-clicks-read',
    ],
    [
      'the age of the oldest omitted click in ms',
      measureStalenessMs(run),
      limits.stalenessMs,
      'fresh-response',
    ],
  ]
  const missed = measurements.find(([, actual, limit]) => actual > limit)
  return (
    missed && {
      because: `${missed[0]} is ${missed[1]}; expected at most ${missed[2]}`,
      requirement: missed[3],
    }
  )
}

const freshnessRule = {
  text: `Responses include every click that is ${maxLagMs} ms old.`,
  checks: ['responses-are-fresh'],
}

export default [
  exercise({
    id: 'add-both-views',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Include the newest clicks in the count',
    task: 'The count on this page changes only when a batch job finishes. Fix `mergeViews` so that it also includes the newer clicks.',
    checklist: [
      {
        text: 'Each response counts both the viewers up to the cutoff and the clicks after it.',
        checks: ['both-views-are-added', 'watched-two-numbers', 'nothing-both-numbers'],
      },
    ],
    hint: 'The two views cover different clicks, so neither can replace the other.',
    success:
      'This is the serving layer. Its count is exact up to the cutoff and an estimate after it.',
    question: 'Why can the count now fall, although clicks are never deleted?',
    answer:
      'The real-time view includes bots and reloads. When the next job moves the cutoff past those clicks, its exact count replaces the estimate.',
    scenario: 'night',
    editable: ['serving.ts'],
    check: always('each response is the sum of both views', findWrongRawSum, {
      id: 'both-views-are-added',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'line',
    alias: 'hand-over-at-the-cutoff',
    level: 'rebuild',
    section: 'three-rules-for-the-handover',
    title: 'Hand over to a new batch view without losing clicks',
    task: 'When a batch job finishes, the count loses viewers who clicked while the job was running. Change `speed.ts` so that the handover loses no click.',
    checklist: [
      {
        text: 'Every response equals the batch view plus one view for each click after its cutoff, up to the position that the response reports.',
        checks: ['handover-is-exact', 'watched-two-numbers', 'nothing-both-numbers'],
      },
      {
        id: 'rows-expire',
        text: 'Each `expire` call removes the rows that the batch view includes, even if newer clicks have arrived.',
      },
    ],
    constraints: [
      'The table `recent_clicks` and its column `position` remain.',
      freshnessRule,
      'No click is lost if the speed layer or its database restarts.',
    ],
    success: 'The two views now meet at the cutoff, without a gap or an overlap.',
    question: 'Why is the original defect easy to overlook?',
    hint: 'The `expire` request contains the last position that the batch job read. Which rows have arrived since then?',
    answer:
      'The next batch job reads the whole master dataset, so it restores the missing viewers. It then loses the viewers who clicked during its own run. The error therefore never accumulates, it disappears when traffic stops, and it looks like part of the expected correction for bots.',
    scenario: 'night',
    variant: 'naive',
    editable: ['speed.ts'],
    trials: [
      slowSpeedLink,
      ...speedLayerFailures,
      singleJob,
      { knobs: { batchMs: 1_000, clickMs: 20 }, seeds: 1 },
    ],
    suspends: multipleJobChecks,
    check: eventually(
      'each click is in exactly one view, and expired rows are deleted',
      (run) => findWrongRawSum(run) ?? findExpiredRows(run),
      { id: 'handover-is-exact', role: 'invariant' },
    ),
    equivalentMutants: {
      ...speedLayerEquivalents,
      'speed.ts respond-early await db.query(update progress set expired = gre':
        'No row is deleted before the update commits, and the next job repeats a lost update.',
    },
  }),

  exercise({
    id: 'merge-views',
    level: 'rebuild',
    section: 'recover-from-a-speed-layer-outage',
    title: 'Serve correct counts during handovers and outages',
    task: 'Queries fail while the speed layer is down, and they occasionally return too few views just after a batch job. Fix both defects in `serving.ts`.',
    checklist: [
      {
        id: 'queries-succeed',
        text: 'Every query succeeds within 1 s, even if the speed layer crashes, pauses, or loses its database connection.',
        checks: ['merge-is-correct', 'requests-succeed', 'failed-requests'],
      },
      {
        id: 'degraded-response',
        text: 'If the speed layer is unavailable, the response is the latest batch view, with `degraded: true` and `through` equal to `cutoff`.',
      },
      {
        text: 'Otherwise, it is a correct sum with `degraded: false`, even if a job finishes during the query.',
        checks: ['merge-is-correct', 'watched-two-numbers', 'nothing-both-numbers'],
      },
    ],
    constraints: [
      {
        ...freshnessRule,
        text: `${freshnessRule.text} They can be stale or degraded during an outage and for 700 ms after it.`,
      },
      'A healthy speed layer can take up to 250 ms to respond.',
      {
        text: 'Published batch views remain durable, and an older view never replaces a newer one.',
        checks: ['responses-are-valid'],
      },
    ],
    success:
      'The serving layer now detects a handover and falls back to a stale but correct count.',
    question: 'Why does the count fall during an outage, and what could a client do about it?',
    hint: 'Consider a job that publishes its view and calls `expire` between the two reads of `mergeViews`. `lib/types.ts` describes what the speed layer reports.',
    answer:
      'The fallback omits every click after the cutoff, so the count falls by the size of the real-time view until another job finishes or the speed layer returns. A client can use `degraded` to label the count as delayed, or it can keep showing its last merged count. It should not always keep the highest count, because that would also hide the legitimate corrections for bots.',
    scenario: 'speed-dies',
    editable: ['serving.ts'],
    trials: [
      slowSpeedLink,
      { scenario: 'night', faults: [pause('speed').from(900).until(2_900)], seeds: 1 },
      {
        scenario: 'night',
        faults: [crash('database/speed').at(900, { restartAfterMs: 900 })],
        seeds: 1,
      },
      { faults: [crash('serving').at(3_000, { restartAfterMs: 100 })], seeds: 1 },
      { faults: [crash('database/serving').at(1_800, { restartAfterMs: 400 })], seeds: 1 },
      { faults: [crash('database/serving').at(4_050, { restartAfterMs: 400 })], seeds: 1 },
      // The first publication arrives after the second one.
      { scenario: 'night', faults: [delay('batch', 'serving', 1, 2_600)], seeds: 1 },
    ],
    suspends: ['only-speed-layer-knew', 'jobs-grow-with-history', 'number-falls-because-false'],
    check: always(
      'every query returns a correct sum within 1 s and reports an outage of the speed layer',
      (run) =>
        findWrongRawSum(run) ??
        findUnreportedOutage(run) ??
        forRequirement(
          'queries-succeed',
          findResponse(
            run,
            ({ latencyMs = 0 }) =>
              latencyMs > limits.responseMs &&
              `a query took ${Math.ceil(latencyMs)} ms; expected at most ${limits.responseMs} ms`,
          ),
        ),
      { id: 'merge-is-correct', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'twice',
    alias: 'filter-in-the-speed-layer',
    level: 'extension',
    section: 'how-it-works',
    title: 'Apply the counting rules in the speed layer',
    task: 'The speed layer counts every click, so bots and reloads inflate the count until the next batch job. Apply the batch layer’s rules in `speed.ts`.',
    checklist: [
      {
        text: "A viewer counts once, and a viewer with more than `knob('maxClicks')` clicks does not count.",
        trials: ['main'],
      },
      {
        text: 'The rules apply only to the clicks after the requested cutoff, and they hold for any `maxClicks`.',
      },
    ],
    constraints: [
      freshnessRule,
      {
        id: 'rows-expire',
        text: 'Each `expire` call still deletes the expired rows from `recent_clicks`.',
      },
      'No click is lost if the speed layer or its database restarts.',
    ],
    success: 'The estimate is now closer, and the counting rules exist in two programs.',
    question: 'Why can the sum still differ from the next batch view?',
    hint: 'Each row of `recent_clicks` has a `viewer`. A viewer who has already been counted can later turn out to be a bot.',
    answer:
      'Distinct counts are not additive. A viewer with clicks on both sides of the cutoff counts once in each view, and a bot whose clicks span the cutoff can stay below the limit in both. An exact merge needs per-viewer counts from both layers. The rules also exist twice, in `batch.ts` and `speed.ts`, so a change to only one file makes the count jump after every job.',
    scenario: 'night',
    editable: ['speed.ts'],
    trials: [
      { knobs: { maxClicks: 3 }, seeds: 1 },
      { knobs: { maxClicks: 7, batchMs: 1_000 }, seeds: 1 },
      slowSpeedLink,
      ...speedLayerFailures,
      // The batch view is published while the speed layer still has the clicks that it includes.
      // With this schedule, the bot has clicks on both sides of the cutoff.
      { knobs: { batchMs: 1_000 }, faults: [delay('batch', 'speed', 1, 600)], seeds: 1 },
      singleJob,
    ],
    suspends: [...multipleJobChecks, 'number-falls-because-false'],
    check: always(
      'the real-time view excludes bots and reloads',
      (run) =>
        findWrongSum(run, (cutoff, through) => listViewers(run, cutoff, through).length) ??
        findExpiredRows(run),
      { id: 'speed-layer-applies-rules', role: 'invariant' },
    ),
    equivalentMutants: speedLayerEquivalents,
  }),

  exercise({
    id: 'whole-again',
    alias: 'schedule-batch-jobs',
    level: 'extension',
    section: 'recover-from-a-speed-layer-outage',
    title: 'Limit staleness within a scan budget',
    task: 'While the speed layer is down, the count is only as recent as the last batch view, and jobs run 3 s apart. Change the scheduling in `batch.ts`. About 60 clicks arrive during the first 2.7 s, and a scan takes 12 ms per click.',
    checklist: [
      {
        id: 'fresh-response',
        text: 'Every response includes each click that is 2.2 s old, even if the speed layer crashes or pauses.',
      },
      {
        id: 'few-clicks-read',
        text: 'All jobs together read at most 190 clicks from the dataset.',
      },
      {
        text: 'A batch view eventually includes every click, even one that arrives much later.',
        checks: ['batch-catches-up'],
      },
    ],
    constraints: [
      {
        text: 'Each new batch view comes from a complete `scan` up to its cutoff, and the job expires the real-time view after it has published the batch view.',
      },
      'After a crash of a service other than the speed layer, the limits on age and on reads do not apply.',
      {
        id: 'few-failed-calls',
        text: 'At most 80 of your calls fail during an outage of 3 s.',
      },
      'You can ignore `batchMs`.',
    ],
    success:
      'Jobs now run soon after new clicks arrive, and they do not run if nothing has changed.',
    question: 'Why can no schedule meet these limits indefinitely if clicks keep arriving?',
    hint: 'A click that just misses a cutoff waits for the current job, the delay, and the next job. Which jobs produce nothing new, and how long does a job wait for a paused speed layer?',
    answer:
      'Every job scans the whole history, so both its cost and its duration grow with the dataset. Worst-case staleness is two job durations plus the delay between them, and it eventually exceeds any fixed limit. Production systems add machines or recompute only recent partitions. If you skip jobs when there is no new data, you must still force a job when the counting rules change.',
    scenario: 'speed-dies',
    knobs: { batchMs: 3_000 },
    editable: ['batch.ts'],
    trials: [
      { scenario: 'night', faults: [crash('speed').at(100, { restartAfterMs: 60_000 })], seeds: 3 },
      { scenario: 'night', faults: [pause('speed').from(100).until(6_000)], seeds: 1 },
      // The last click arrives after the dataset has been idle for 3 s.
      {
        scenario: 'night',
        faults: [
          crash('batch').at(1_500, { restartAfterMs: 300 }),
          delay('viewers', 'dataset', 54, 3_500),
        ],
        seeds: 1,
      },
      {
        scenario: 'night',
        faults: [crash('serving').at(2_400, { restartAfterMs: 3_000 })],
        seeds: 1,
      },
      {
        scenario: 'night',
        faults: [crash('dataset').at(3_000, { restartAfterMs: 3_000 })],
        seeds: 1,
      },
    ],
    suspends: ['number-falls-because-false'],
    targets: [
      {
        title: 'age of the oldest omitted click',
        unit: 'ms',
        atMost: limits.stalenessMs,
        measure: measureStalenessMs,
      },
      { title: 'clicks that jobs read', atMost: limits.clicksRead, measure: countClicksRead },
    ],
    check: always(
      'complete scans keep the count within 2.2 s and read at most 190 clicks',
      (run) =>
        findPartialScan(run) ??
        findEarlyExpiration(run) ??
        findMissedLimit(run) ??
        findRetryStorm(run) ??
        (run.events('crash').length === 0 ? findExpiredRows(run) : undefined),
      { id: 'schedule-meets-limits', role: 'performance' },
    ),
  }),
]
