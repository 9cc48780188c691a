import {
  always,
  crash,
  delay,
  drop,
  eventually,
  exercise,
  pause,
  type Run,
  slow,
  type Witness,
} from 'orrery'
import {
  findWrongReads,
  findWrongSideOutput,
  findWrongTotals,
  hasNoFaults,
  listAnnouncements,
  listWronglyDiverted,
  measureLatencyMs,
} from './checks.ts'

const maxAnnouncements = 9

const countBatchAnnouncements = (run: Run): number => listAnnouncements(run, 'batch').length

function findExcessAnnouncements(run: Run): Witness[] {
  const count = countBatchAnnouncements(run)
  const isLimited = run.scenario === 'very-late' && run.knobs.batchMs >= 2_000 && hasNoFaults(run)
  if (!isLimited || count <= maxAnnouncements) return []
  return [
    {
      because: `the job called announce ${count} times; expected at most ${maxAnnouncements}`,
      requirement: 'few-announcements',
    },
  ]
}

function findWrongClosings(run: Run): Witness[] {
  const isEarly = listWronglyDiverted(run).length > 0
  const cause = isEarly ? 'closed too early' : 'did not close when the allowed lateness ended'
  return findWrongTotals(run, 'stream').map((error) => ({
    ...error,
    because: `a round ${cause}, so ${error.because}`,
  }))
}

function findWrongWarnings(run: Run): Witness[] {
  const votes = run.requests('vote')
  return votes.flatMap(({ from, payload: { id }, sentMs, event }) => {
    const warnings = run.published('warnings').filter(({ payload }) => payload?.id === id)
    const isInvalid = from === 'fast-phone'
    const delayMs = Math.ceil((warnings[0]?.atMs ?? sentMs) - sentMs)
    if (isInvalid && delayMs > 250) {
      const because = `the jury was warned of ${id} after ${delayMs} ms; expected at most 250 ms`
      return { event: warnings[0]?.event, because, requirement: 'jury-warned', subject: id }
    }
    if (warnings.length === Number(isInvalid)) return []
    const because = `the jury received ${warnings.length || 'no'} warnings of ${id}; expected ${isInvalid ? 'one' : 'no'} warning`
    return { event, because, requirement: 'jury-warned', subject: id }
  })
}

function findWrongTurnout(run: Run): Witness[] {
  const expected = new Set(run.published('votes').map(({ payload }) => payload.id)).size
  const reports = run.published('turnout')
  const last = reports.at(-1)
  if (last === undefined)
    return [
      {
        because: `the sponsor received no turnout report; expected a total of ${expected}`,
        requirement: 'turnout-reported',
      },
    ]
  if (last.payload?.votes !== expected) {
    const because = `the last turnout report, from the ${last.from} service, has a total of ${last.payload?.votes}; expected all ${expected} votes`
    return [{ event: last.event, because, requirement: 'turnout-reported' }]
  }
  return reports.slice(1).flatMap(({ event, atMs }, i) => {
    const gapMs = Math.floor(atMs - reports[i]!.atMs)
    const because = `two turnout reports were ${gapMs} ms apart; expected at least 1 s`
    return gapMs < 1_000 ? { event, because, requirement: 'turnout-reported' } : []
  })
}

const onTimeScenario = 'nobody-late'

const coveredByVeryLate = {
  train: 'The very-late scenario contains the same votes.',
  [onTimeScenario]: 'The very-late scenario contains the same votes.',
}

export default [
  exercise({
    id: 'choose-batch-or-stream',
    level: 'warm-up',
    section: 'choose-by-how-long-the-result-can-wait',
    title: 'Choose batch or stream for two new tasks',
    task: 'Nothing runs `reportTurnout` or `warnJury` yet. Add each function’s name to the list that suits it.',
    checklist: [
      {
        id: 'jury-warned',
        text: 'The jury receives one warning within 250 ms of an invalid vote.',
      },
      {
        id: 'turnout-reported',
        text: 'The sponsor receives at most one report per second, and the last one counts every vote.',
      },
    ],
    hint: 'For each task, ask how long its result can wait and whether it needs one vote or all of them. Write a name without quotes or parentheses, as in `[someTask]`.',
    success:
      'The urgent task now runs for each event, and the task that can wait needs no state of its own.',
    question:
      'The sponsor now wants a live turnout. What would `reportTurnout` need in the stream processor?',
    answer:
      'It would receive one vote at a time, so it would need a running total that survives a crash. It would also have to store the IDs of the counted votes with that total, because a vote can arrive twice. The batch job needs neither, because it recounts a table that holds each vote once.',
    scenario: 'fast-clock',
    editable: ['lib/tasks.ts'],
    check: eventually(
      'the warning is prompt, and the turnout is complete',
      (run) => [...findWrongWarnings(run), ...findWrongTurnout(run)],
      { id: 'tasks-meet-their-needs', role: 'performance' },
    ),
  }),

  exercise({
    id: 'keep-round-open',
    level: 'warm-up',
    section: 'late-data-and-allowed-lateness',
    title: 'Keep a round open for late votes',
    task: '`closeRounds` closes a round as soon as the watermark reaches its end, so the live scoreboard misses the votes from the train. Apply the allowed lateness.',
    checklist: [
      { text: 'Votes within the allowed lateness count.', trials: ['main'] },
      { text: 'Later votes do not count.', trials: ['short-lateness'] },
    ],
    hint: 'To keep a round open for longer, `oldestOpenMs` must be earlier than the watermark.',
    success: 'Both scoreboards now name song B as the winner of round 1.',
    question: 'Why should the processor not keep every round open forever?',
    answer:
      'It stores a tally and the vote IDs for each open round, so its state would grow without a limit. No result would ever be final either.',
    scenario: 'train',
    editable: ['stream.ts'],
    check: eventually('each round stays open for the allowed lateness', findWrongClosings, {
      id: 'round-stays-open',
      role: 'invariant',
    }),
    trials: [{ name: 'short-lateness', knobs: { latenessMs: 500 }, seeds: 1 }],
  }),

  exercise({
    id: 'correct',
    alias: 'count-late-votes',
    level: 'rebuild',
    section: 'votes-after-the-allowed-lateness',
    title: 'Count late votes in the stream',
    task: 'The stream processor drops every vote that arrives after the watermark has reached the end of its round. Keep each round open until the watermark reaches its end plus the `latenessMs` parameter.',
    checklist: [
      {
        text: 'The votes for closed rounds, and no others, are published unchanged to the topic `late-votes`, at least once. The board includes every other vote exactly once.',
        trials: ['main'],
      },
      { text: 'This holds for any `latenessMs`, and after a crash or an outage.' },
    ],
    constraints: [
      {
        text: 'Without a fault, the board includes a vote within 250 ms.',
        checks: ['stream-latency'],
      },
      'Do not change how the watermark advances.',
    ],
    success: 'The processor now has allowed lateness and a side output.',
    question: 'Why does the allowed lateness not delay any result?',
    hint: 'Look at the time from which `closeRounds` computes the first open round. The broker redelivers a vote only if the handler throws or the process crashes.',
    answer:
      'The processor announces a new total after every vote, so no result waits for a round to close. The allowed lateness determines only how long the processor retains the tally and the vote IDs of a round. It costs storage, and the result stays provisional for longer.',
    scenario: 'very-late',
    variant: 'naive',
    editable: ['stream.ts'],
    check: eventually(
      'every vote is counted or sent to the side output',
      (run) => [...findWrongTotals(run, 'stream'), ...findWrongSideOutput(run)],
      { role: 'invariant' },
    ),
    trials: [
      // The watermark is at 2,750 ms when the train's votes arrive.
      { knobs: { latenessMs: 750 }, seeds: 1 },
      { knobs: { latenessMs: 1_000 }, seeds: 1 },
      // Round 1 must still be closed when the first late vote is redelivered.
      { faults: [crash('stream').before('publish', 1)], seeds: 1 },
      { faults: [crash('stream').before('publish', 3)], seeds: 1 },
      // The seventh vote is the last one in round 1, so no later vote announces its total.
      { scenario: onTimeScenario, faults: [crash('stream').before('call:announce', 7)], seeds: 1 },
      // Without a transaction, one of these crashes separates a vote's ID from its tally.
      ...[2, 3, 4].map((nth) => ({ faults: [crash('stream').after('query', nth)], seeds: 1 })),
      // These crashes separate the two writes if each has its own transaction.
      { faults: [crash('stream').after('commit', 2)], seeds: 1 },
      { faults: [crash('stream').after('commit', 3)], seeds: 1 },
      // The second late vote is lost on its way to the broker. If an answer loses an
      // acknowledgment instead, the crash causes a redelivery before the run ends.
      { faults: [drop('stream', 'broker', 30), crash('stream').at(7_000)], seeds: 1 },
      { faults: [crash('database/stream').at(2_900, { restartAfterMs: 1_500 })], seeds: 1 },
      { faults: [crash('database/contest').at(3_050, { restartAfterMs: 3_000 })], seeds: 1 },
      // The outage starts just before the last vote of round 1 and outlasts a few retries.
      {
        scenario: onTimeScenario,
        faults: [crash('database/contest').at(1_700, { restartAfterMs: 6_000 })],
        seeds: 1,
      },
    ],
    skip: { scenarios: coveredByVeryLate },
    equivalentMutants: {
      'stream.ts remove-write tx.query(with expired as(delete from counted_vot':
        'A closed round is never read again, so the deletion only frees storage.',
      'stream.ts remove-write tx.query(delete from counted_votes where round <':
        'A closed round is never read again, so the deletion only frees storage.',
    },
  }),

  exercise({
    id: 'revise-board',
    level: 'rebuild',
    section: 'revised-results',
    title: 'Accept revised results',
    task: 'The board keeps the first result for each source and round and ignores all revisions. Change `contest.ts` so that it shows the newest result.',
    checklist: [
      {
        text: '`getResults` returns only the announced result with the most votes for each source and round, with the same fields.',
        trials: ['main'],
      },
      {
        text: 'This holds if calls to `announce` overlap, are repeated, or arrive out of order. An acknowledged result survives a crash or a database outage.',
      },
    ],
    constraints: [
      'A newer result never has fewer votes for either song.',
      {
        text: '`vote` still stores each vote in the log before it responds.',
        checks: ['accepted-votes-logged'],
      },
    ],
    success: 'The board now accepts revisions and ignores outdated results.',
    question:
      'Why do the producers send totals instead of increments, and what could go wrong if the board compared in one statement and wrote in another?',
    hint: 'A call that timed out can still arrive after its retry and after later calls. The payload already shows which of two results is newer.',
    answer:
      'Storing a total twice has no further effect, whereas adding an increment twice counts a vote twice. The comparison and the write must be atomic. At READ COMMITTED, two overlapping transactions could both read the old row, and the smaller total could be written last.',
    scenario: 'very-late',
    editable: ['contest.ts'],
    check: always('the board shows the newest result', findWrongReads, { role: 'invariant' }),
    trials: [
      { faults: [delay('stream', 'contest', 3, 1_900)], seeds: 1 },
      // This delayed result differs from the newest one only in the votes for song A.
      { faults: [delay('stream', 'contest', 6, 1_100)], seeds: 1 },
      // This delayed result differs from the newest one only in the votes for song B.
      { faults: [delay('stream', 'contest', 17, 2_000)], seeds: 1 },
      // The delayed result arrives after the board has restarted.
      { faults: [delay('batch', 'contest', 1, 4_200), crash('contest').at(6_200)], seeds: 1 },
      // The results of two batch runs wait for the database together, and the older one is second.
      {
        faults: [
          delay('batch', 'contest', 1, 2_550),
          pause('database/contest').from(4_950).until(5_090),
        ],
        seeds: 1,
      },
      { faults: [crash('contest').at(6_300)], seeds: 1 },
      { faults: [crash('database/contest').at(3_050, { restartAfterMs: 1_200 })], seeds: 1 },
      { faults: [crash('broker').at(2_900, { restartAfterMs: 700 })], seeds: 1 },
    ],
    skip: {
      scenarios: { ...coveredByVeryLate, 'fast-clock': 'The board does not use the watermark.' },
    },
  }),

  exercise({
    id: 'reprocess-rounds',
    level: 'extension',
    section: 'reprocessing',
    title: 'Correct old rounds with few calls',
    task: 'The batch job counts only the two newest rounds, so it misses the votes from the ferry. Make it correct old rounds without announcing every round in every run.',
    checklist: [
      {
        text: 'The batch result includes every vote exactly once, however late it arrives, even after a crash or an outage.',
      },
      {
        id: 'few-announcements',
        text: `In the scenario with the train and the ferry, the job calls \`announce\` at most ${maxAnnouncements} times if there is no fault and \`batchMs\` is at least 2,000.`,
      },
      {
        text: 'Without a fault, each vote reaches the board within `batchMs` plus 250 ms.',
        checks: ['batch-latency'],
      },
    ],
    success: 'The job now announces only the rounds that have changed.',
    question:
      'Why is a longer lookback not enough, and why would tracking the highest processed sequence number be unsafe if the archive had several writers?',
    hint: 'Most runs of the job announce totals that the board already has. Consider what the job could record, and whether it should do so before or after the call.',
    answer:
      'A vote can be later than any fixed lookback. Sequence numbers are assigned before the commit, so with several writers, a lower number can become visible after the job has passed it. Record the total or the votes that the job has read, and do so only after the board has acknowledged them. A crash between the two steps then only repeats a call. Marking a whole round as announced would also mark the votes that arrived during the call.',
    scenario: 'very-late',
    editable: ['batch.ts'],
    check: eventually(
      'the batch job corrects every round with few calls',
      (run) => [...findWrongTotals(run, 'batch'), ...findExcessAnnouncements(run)],
      { role: 'invariant' },
    ),
    targets: [
      { title: 'calls to announce', atMost: maxAnnouncements, measure: countBatchAnnouncements },
      {
        title: 'highest latency of the batch result',
        unit: 'ms',
        atMost: 2_750,
        measure: (run) => measureLatencyMs(run, 'batch'),
      },
    ],
    trials: [
      { knobs: { batchMs: 2_000 }, seeds: 1 },
      { knobs: { batchMs: 750 }, seeds: 1 },
      // The ferry's votes reach the archive while the job is announcing round 1.
      { faults: [delay('batch', 'contest', 3, 300)], seeds: 1 },
      { faults: [crash('contest').at(7_300, { restartAfterMs: 3_000 })], seeds: 1 },
      { faults: [crash('batch').before('call:announce', 6)], seeds: 1 },
      { faults: [crash('database/batch').at(2_900, { restartAfterMs: 2_500 })], seeds: 1 },
      // One of these crashes follows the insert of a vote that is the only one in its round.
      ...[1, 2, 3, 4, 5, 6].map((nth) => ({
        scenario: 'old-round',
        faults: [crash('batch').after('query', nth)],
        seeds: 1,
      })),
      // The database stores the only vote of round 3 but crashes before it responds, so the
      // redelivered vote looks like a duplicate.
      {
        scenario: 'old-round',
        faults: [
          slow('database/batch', 200).from(3_900).until(4_100),
          crash('database/batch').at(4_100, { restartAfterMs: 500 }),
        ],
        seeds: 1,
      },
    ],
    skip: { scenarios: coveredByVeryLate },
  }),
]
