import { always, eventually, exercise, type Run } from 'orrery'
import allButOneSolution from './exercises/all-but-one/solution.patch'
import wrongGiveAllOfThemLessTime from './exercises/all-but-one/wrong-give-all-of-them-less-time.patch'
import wrongTakeFirstThatAnswers from './exercises/all-but-one/wrong-take-first-that-answers.patch'
import askAgainSolution from './exercises/ask-again/solution.patch'
import wrongAllPricesOrError from './exercises/ask-again/wrong-all-prices-or-error.patch'
import wrongLongerDeadline from './exercises/ask-again/wrong-longer-deadline.patch'
import wrongShorterDeadline from './exercises/ask-again/wrong-shorter-deadline.patch'
import howFarSolution from './exercises/how-far/solution.patch'
import wrongCountReports from './exercises/how-far/wrong-count-reports.patch'
import wrongSayHowManyThereWillBe from './exercises/how-far/wrong-say-how-many-there-will-be.patch'

const searches = (run: Run) => run.calls('search', 'search')

const mostSearchMs = 130
const leastWholePercent = 98

/** Searches that lack a price; one that failed lacks them all. */
const partial = (run: Run) =>
  searches(run).filter(({ result }) => !result?.asked || result.heard !== result.asked)
const wholePercent = (run: Run) => 100 - (100 * partial(run).length) / searches(run).length

function slowest(run: Run) {
  const times = searches(run).map(({ event, sentMs, latencyMs = run.endMs - sentMs }) => {
    return { event, ms: Math.ceil(latencyMs) }
  })
  return times.reduce((a, b) => (b.ms > a.ms ? b : a))
}

export default [
  exercise({
    id: 'ask-again',
    title: 'Whole answers in 130 ms',
    task: 'Each vendor now takes 300 ms once in a hundred times. Have 98 of 100 searches answered with all eight prices, and all of them within 130 ms. Why does a shorter deadline not do it, and a longer one neither?',
    hint: 'A vendor that has not answered after 65 ms will not do so soon. Asked once more it most likely takes its usual time. The place is [1] in `search.ts`.',
    answer:
      'Eight vendors that are slow once in a hundred times make one search in thirteen slow. A deadline only chooses between waiting for the slow one and leaving it out. A second question gets round it: 65 ms and 61 more, and that it meets a slow moment too happens once in ten thousand times.',
    scenario: 'calm',
    knobs: { times: 'hiccups' },
    // Two questions to one vendor take longer than either.
    suspends: ['a search takes as long as its slowest vendor, not as all together'],
    targets: [
      {
        title: 'slowest search',
        unit: 'ms',
        atMost: mostSearchMs,
        measure: (run) => slowest(run).ms,
      },
      {
        title: 'searches with all prices',
        unit: '%',
        atLeast: leastWholePercent,
        measure: wholePercent,
      },
    ],
    check: eventually('98 of 100 searches have all prices, and none takes over 130 ms', (run) => {
      const { event, ms } = slowest(run)
      if (ms > mostSearchMs) return { event, because: `a search took ${ms} ms` }
      if (wholePercent(run) >= leastWholePercent) return undefined
      const lacking = partial(run)
      return { event: lacking[0]!.endEvent, because: `${lacking.length} searches lack a price` }
    }),
    solution: askAgainSolution,
    wrong: [
      {
        title: 'A shorter deadline',
        told: 'searches lack a price',
        edits: wrongShorterDeadline,
      },
      {
        title: 'All prices, or an error',
        told: 'searches lack a price',
        edits: wrongAllPricesOrError,
      },
      {
        title: 'A longer deadline',
        told: 'a search took 30',
        edits: wrongLongerDeadline,
      },
    ],
  }),

  exercise({
    id: 'all-but-one',
    title: 'Do not wait for the last',
    task: 'While a vendor hangs each search takes 150 ms. Answer as soon as all vendors but one have said their price. What does a traveller lose by it, and how often?',
    hint: '`Promise.allSettled` [2] waits for all. Collect the prices as they come, and go on when there are enough, or when no more can come.',
    answer:
      'The cheapest room, when it is with the one that was left out: in one of eight searches, if vendors are equally dear. And that in every search, also when nobody hangs. A search engine lives well with it; for eight hotels one would rather wait 60 ms.',
    scenario: 'vendor-hangs',
    suspends: ['a search takes as long as its slowest vendor, not as all together'],
    check: always('a search with seven prices of eight is answered within 70 ms', (run) => {
      for (const { result, latencyMs, endEvent } of searches(run)) {
        if (!result || result.heard < result.asked - 1)
          return { event: endEvent, because: `an answer with ${result?.heard ?? 0} prices` }
        if (latencyMs! > 70)
          return { event: endEvent, because: `an answer after ${Math.round(latencyMs!)} ms` }
      }
      return undefined
    }),
    solution: allButOneSolution,
    wrong: [
      {
        title: 'Take the first that answers',
        told: 'an answer with 1 prices',
        edits: wrongTakeFirstThatAnswers,
      },
      {
        title: 'Give all of them less time',
        told: 'an answer with',
        edits: wrongGiveAllOfThemLessTime,
      },
    ],
  }),

  exercise({
    id: 'how-far',
    title: 'How far is my report?',
    task: 'Whoever asks for a report is told `ready: false`, for seconds. Add `parts`, the number of vendors that have sent theirs. What would you do for a vendor that never sends any?',
    hint: '`result` in `report.ts` has the parts of this id before it.',
    answer:
      'Give the report a deadline as well, a longer one: after it the report is ready without that vendor, and says so. The id makes that possible, because a part that comes too late still knows where it belongs.',
    scenario: 'reports',
    check: always('each answer says how many parts are in', (run) => {
      const sent = run.events('ack').filter(({ instance }) => instance === 'report')
      const taken = new Map(run.deliveries('report.part').map((part) => [part.event, part]))
      for (const { payload, result, endEvent, startedMs } of run.calls('report', 'result')) {
        const own = sent.filter(({ value, atMs }) => {
          return atMs <= startedMs! && taken.get(value)?.payload.id === payload.id
        })
        if (result?.parts !== own.length)
          return {
            event: endEvent,
            because: `${payload.id} says ${result?.parts} parts, and ${own.length} are in`,
          }
      }
      return undefined
    }),
    solution: howFarSolution,
    wrong: [
      {
        title: 'Count the reports',
        told: 'parts, and',
        edits: wrongCountReports,
      },
      {
        title: 'Say how many there will be',
        told: 'says 8 parts',
        edits: wrongSayHowManyThereWillBe,
      },
    ],
  }),
]
