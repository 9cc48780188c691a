import { always, exercise, type Run } from 'orrery'
import freshAndCheapSolution from './exercises/fresh-and-cheap/solution.patch'
import wrongRefreshAtEveryTick from './exercises/fresh-and-cheap/wrong-refresh-at-every-tick.patch'
import wrongRefreshForEveryEightReviews from './exercises/fresh-and-cheap/wrong-refresh-for-every-eight-reviews.patch'
import howOldIsItSolution from './exercises/how-old-is-it/solution.patch'
import wrongRememberItInVariable from './exercises/how-old-is-it/wrong-remember-it-in-variable.patch'
import wrongSayWhatTimeItIs from './exercises/how-old-is-it/wrong-say-what-time-it-is.patch'
import notMoreThanNeededSolution from './exercises/not-more-than-needed/solution.patch'
import wrongCountAndNeverBeginAgain from './exercises/not-more-than-needed/wrong-count-and-never-begin-again.patch'
import wrongLetFifthReviewerDoIt from './exercises/not-more-than-needed/wrong-let-fifth-reviewer-do-it.patch'
import wrongTickLessOften from './exercises/not-more-than-needed/wrong-tick-less-often.patch'
import oneTopicOnlySolution from './exercises/one-topic-only/solution.patch'
import wrongForgetToRefreshIt from './exercises/one-topic-only/wrong-forget-to-refresh-it.patch'
import wrongRefreshItByClock from './exercises/one-topic-only/wrong-refresh-it-by-clock.patch'

const refreshes = (run: Run) =>
  run
    .events('query')
    .filter(({ name }) => /refresh materialized view (concurrently )?top_courses/i.test(name))

const most = { behindMs: 250, refreshes: 12 }
/** The longest that a review waited for the next refresh. */
function behindMs(run: Run) {
  const all = refreshes(run)
  const waits = run.calls('courses', 'postReview').map(({ sentMs }) => {
    return (all.find(({ atMs }) => atMs >= sentMs)?.atMs ?? run.endMs) - sentMs
  })
  return Math.round(Math.max(0, ...waits))
}

export default [
  exercise({
    id: 'one-topic-only',
    title: 'A view of one topic',
    task: 'Nine of ten readers look at programming. Make a second materialized view `top_programming` with that topic alone, ready sorted, refresh it together with the other, and answer `top` for programming from it. Compare the pages. What do you pay when there are forty topics?',
    hint: 'The text at [2] in `courses.ts` makes the view: the same with another name and a `where` makes yours. `refresh` below it has one statement for one view.',
    answer:
      'Forty refreshes, each of them reading the reviews once more, and forty names in the code. An index over all topics gives the same few pages for one refresh. A view of its own pays where one topic has to be fresher than the others, or is read by somebody else.',
    scenario: 'scheduled',
    trials: [{ scenario: 'on-write' }],
    check: always(
      'programming is read from a view of its own, and is as fresh as the rest',
      (run) => {
        const reads = run.events('query').filter(({ name }) => /from top_programming/i.test(name))
        if (reads.length === 0) return { because: 'nothing was read from `top_programming`' }
        const isRefreshed = run.events('query').some(({ name }) => {
          return /refresh materialized view (concurrently )?top_programming/i.test(name)
        })
        if (!isRefreshed)
          return {
            because: 'nobody refreshes `top_programming`: it keeps no answer, or an old one',
          }
        const last = (method: string) =>
          run
            .calls('courses', method)
            .find(({ from, payload }) => from === 'auditor' && payload.topic === 'programming')
        const [view, live] = [last('top'), last('topLive')]
        const ids = (rows: readonly { id: number }[]) => rows.map(({ id }) => id).join(', ')
        if (JSON.stringify(view?.result) === JSON.stringify(live?.result)) return undefined
        const because = `the best are ${ids(view?.result ?? [])}, by the join ${ids(live?.result ?? [])}, or their sums differ`
        return { event: view?.event ?? 0, because }
      },
    ),
    solution: oneTopicOnlySolution,
    wrong: [
      {
        title: 'Forget to refresh it',
        told: 'nobody refreshes `top_programming`',
        edits: wrongForgetToRefreshIt,
      },
      {
        title: 'Refresh it by a clock of its own',
        told: 'it misses one of',
        edits: wrongRefreshItByClock,
      },
    ],
  }),

  exercise({
    id: 'not-more-than-needed',
    title: 'Refresh when it is worth it',
    task: 'In a quiet hour the view is worked out twice a second for a single review. Refresh on the clock only if at least five reviews have come since the last time. How old can an answer be now, and what would you add for a quiet night?',
    hint: '`changed` in `courses.ts` says *whether* a review has come. It may count instead: it is set in three places, and asked at [3].',
    answer:
      'As old as the night is long: four reviews wait for a fifth. Add a second reason: five reviews *or* one that has waited for ten minutes.',
    scenario: 'scheduled',
    knobs: { rate: 20 },
    trials: [{ knobs: { rate: 8 } }],
    suspends: ['no answer is older than the interval'],
    check: always('it is refreshed at the first tick after five reviews, and not before', (run) => {
      const posts = run.calls('courses', 'postReview')
      const ticks = refreshes(run)
      const atMs = [0, ...ticks.map((tick) => tick.atMs), run.endMs]
      for (const [n, untilMs] of atMs.slice(1).entries()) {
        const sinceMs = atMs[n]!
        const event = ticks[n]?.event ?? 0
        const news = posts.filter(({ sentMs }) => sentMs > sinceMs && sentMs < untilMs)
        const isTick = untilMs % run.knobs.everyMs < 20
        if (event > 0 && !isTick)
          return {
            event,
            because: 'a reviewer had to wait for the refresh: it is the clock’s work',
          }
        if (event > 0 && news.length < 5)
          return { event, because: `it was worked out for ${news.length} reviews` }
        const fifth = news[4]
        if (fifth && untilMs - fifth.sentMs > run.knobs.everyMs + 20)
          return { event: fifth.event, because: 'five reviews had come, and a tick went by' }
      }
      return undefined
    }),
    solution: notMoreThanNeededSolution,
    wrong: [
      {
        title: 'Count, and never begin again',
        told: 'it was worked out for',
        edits: wrongCountAndNeverBeginAgain,
      },
      {
        title: 'Let the fifth reviewer do it',
        told: 'a reviewer had to wait for the refresh',
        edits: wrongLetFifthReviewerDoIt,
      },
      {
        title: 'Tick less often',
        told: 'five reviews had come, and a tick went by',
        edits: wrongTickLessOften,
      },
    ],
  }),

  exercise({
    id: 'how-old-is-it',
    title: 'Say how old the answer is',
    task: 'An old answer that says so is half as bad. Let `top` answer `{ asOf, courses }`, `asOf` being the moment of the last refresh as `Date.now()` has it. What has it to be after a restart of the process, when the view is still there and your variables are not? Run *dropped*, where the process dies at 2.4 s.',
    hint: 'The view at [2] in `courses.ts` is worked out at some moment, and Postgres knows which: a column can say `now()`. It comes back as a `Date`, or a text that `new Date` reads.',
    answer:
      'What it was before. The time belongs to the data, so it has to be where they are: in the view, or in a row written by the same transaction. Whatever a process remembers about a table is a second truth.',
    scenario: 'scheduled',
    trials: [{ scenario: 'dropped' }],
    check: always('each answer says when it was true, also after a restart', (run) => {
      // A restart finds the view made, and only says once more how.
      const made = run.events('execute').filter(({ name, request, atMs }) => {
        const isMade = /create materialized view/i.test(name) && (request > 0 || atMs < 100)
        return isMade || /refresh materialized view/i.test(name)
      })
      for (const { result, event, endMs, outcome } of run.calls('courses', 'top')) {
        if (outcome !== 'ok') continue
        if (!Array.isArray(result?.courses) || typeof result.asOf !== 'number')
          return { event, because: 'an answer has no `asOf`, a number, or no `courses`' }
        const saysMs = Math.round(result.asOf - Date.UTC(2026, 0, 1))
        const lastMs = Math.round(made.findLast(({ atMs }) => atMs < endMs!)?.atMs ?? 0)
        if (Math.abs(saysMs - lastMs) <= 20) continue
        return { event, because: `it says that it is of ${saysMs} ms, the view is of ${lastMs} ms` }
      }
      return undefined
    }),
    solution: howOldIsItSolution,
    wrong: [
      {
        title: 'Remember it in a variable',
        told: 'the view is of',
        edits: wrongRememberItInVariable,
      },
      {
        title: 'Say what time it is',
        told: 'the view is of',
        edits: wrongSayWhatTimeItIs,
      },
    ],
  }),

  exercise({
    id: 'fresh-and-cheap',
    title: 'Fresh, and not dear',
    task: 'Forty reviews a second come for a while, then none. Targets: each of them, also the last, is in the view within 250 ms, and the view is worked out 12 times at most. What would ten times as many reviews cost, and what a tenth of the delay?',
    hint: 'At [3] in `courses.ts` two things are decided: how often the clock looks, and whether there is a reason to refresh. A review that waits for four more may wait for ever.',
    answer:
      'No refresh more: one takes in all that has come since the last. A tenth of the delay costs up to ten times as many, and each reads all reviews there ever were. Where that is too dear, keep a table and change only the row of the one course, as `kept-table` does.',
    scenario: 'scheduled',
    knobs: { rate: 40 },
    targets: [
      {
        title: 'Until a review is in the view',
        unit: 'ms',
        atMost: most.behindMs,
        measure: behindMs,
      },
      { title: 'Refreshes', atMost: most.refreshes, measure: (run) => refreshes(run).length },
    ],
    check: always('each review is soon in the view, for few refreshes', (run) => {
      const [ms, times] = [behindMs(run), refreshes(run).length]
      if (ms > most.behindMs) return { because: `a review waited ${ms} ms for a refresh` }
      if (times > most.refreshes) return { because: `the view was worked out ${times} times` }
      const lost = run.calls('courses', 'postReview').find(({ outcome }) => outcome !== 'ok')
      return lost && { event: lost.event, because: 'a review was not taken' }
    }),
    solution: freshAndCheapSolution,
    wrong: [
      {
        title: 'Refresh at every tick',
        told: 'the view was worked out',
        edits: wrongRefreshAtEveryTick,
      },
      {
        title: 'Refresh for every eight reviews',
        told: 'ms for a refresh',
        edits: wrongRefreshForEveryEightReviews,
      },
    ],
  }),
]
