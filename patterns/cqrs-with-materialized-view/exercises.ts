import { always, crash, exercise, type Run } from 'orrery'
import askOnceSolution from './exercises/ask-once/solution.patch'
import wrongAskForFirstTenOnly from './exercises/ask-once/wrong-ask-for-first-ten-only.patch'
import wrongWaitLessForSummary from './exercises/ask-once/wrong-wait-less-for-summary.patch'
import countedOnceSolution from './exercises/counted-once/solution.patch'
import wrongRememberAllInMemory from './exercises/counted-once/wrong-remember-all-in-memory.patch'
import wrongRememberLastOne from './exercises/counted-once/wrong-remember-last-one.patch'
import fewerWritesSolution from './exercises/fewer-writes/solution.patch'
import wrongAcknowledgeAtOnce from './exercises/fewer-writes/wrong-acknowledge-at-once.patch'
import wrongWriteMoreSeldom from './exercises/fewer-writes/wrong-write-more-seldom.patch'

/** Each time the view was written: a transaction, or a statement without one. */
const commits = (run: Run) => {
  const first = run.deliveries('review.posted')[0]?.event ?? 0
  let isOpen = false
  return run.events('rows').filter(({ event, instance, name }) => {
    if (instance !== 'search' || event < first) return false
    const isWrite = name === 'commit' || (!isOpen && /^(insert|update|delete)/.test(name))
    if (/^(begin|commit|rollback)/.test(name)) isOpen = name === 'begin'
    return isWrite
  })
}
/** From the event to its place in the view, at the most. */
const oldest = (run: Run) => {
  const written = commits(run)
  const ages = run.deliveries('review.posted').map(({ event, atMs }) => {
    const next = written.find((commit) => commit.event > event)
    return (next?.atMs ?? run.endMs) - atMs
  })
  return Math.max(0, ...ages)
}
/** What searches in the naive way ask of others, at the most. */
const asked = (run: Run) => {
  const calls = new Map<number, number>()
  for (const { from, request } of [...run.calls('reviews'), ...run.calls('courses')])
    if (from === 'search') calls.set(request, (calls.get(request) ?? 0) + 1)
  return Math.max(0, ...calls.values())
}

export default [
  exercise({
    id: 'counted-once',
    title: 'Each review counts once',
    task: 'In `counting` a review that is delivered twice has twice the stars. Make a second delivery harmless, wherever the service dies. Why is it not enough to remember the last one?',
    hint: 'Each event says which review it is about: `id`. Where can `search.ts` keep what it has counted, so that both are there or neither?',
    answer:
      'Copies need not be neighbours, and memory dies with the service. What was counted has to be in the same transaction as the count. Then there is no moment in which one is known without the other.',
    scenario: 'twice',
    variant: 'counting',
    trials: [
      { faults: [crash('search').after('query', 45, { restartAfterMs: 200 })], seeds: 1 },
      { faults: [crash('search').after('query', 40, { restartAfterMs: 200 })], seeds: 1 },
    ],
    check: always('a course has the reviews that were written', (run) => {
      const written = run.table('reviews', 'reviews')
      for (const { course, title, reviews } of run.table('search', 'found')) {
        const own = written.filter((review) => review.course === course).length
        if (own !== reviews) return { because: `${title} has ${own} reviews, and shows ${reviews}` }
      }
      return undefined
    }),
    solution: countedOnceSolution,
    wrong: [
      {
        title: 'Remember the last one',
        told: 'and shows',
        edits: wrongRememberLastOne,
      },
      {
        title: 'Remember all in memory',
        told: 'and shows',
        edits: wrongRememberAllInMemory,
      },
    ],
  }),

  exercise({
    id: 'fewer-writes',
    title: 'Fewer writes',
    task: 'Targets: the view is written 25 times at most for some 60 reviews, and none is in it later than 500 ms after its event. It has to be right also if the service dies in between. When may a review be acknowledged?',
    hint: 'A subscription acknowledges when its handler’s promise is fulfilled, and `concurrency` lets many wait at once. `every` can write what has gathered.',
    answer:
      'After it was written. What is acknowledged earlier lives in memory alone, and nobody will send it again. The price of gathering is age: each search may be that much behind.',
    scenario: 'rush',
    trials: [{ faults: [crash('search').at(2_740, { restartAfterMs: 200 })], seeds: 2 }],
    suspends: ['a new review is in the view within 250 ms'],
    targets: [
      { title: 'Writes of the view', atMost: 25, measure: (run) => commits(run).length },
      { title: 'Oldest news', unit: 'ms', atMost: 500, measure: oldest },
    ],
    check: always('few writes, and nothing old', (run) => {
      const writes = commits(run).length
      if (writes > 25) return { because: `the view was written ${writes} times` }
      const age = Math.round(oldest(run))
      if (age > 500 && run.events('crash').length === 0)
        return { because: `a review was in the view only after ${age} ms` }
      const missing = run.table('reviews', 'reviews').length - run.table('search', 'counted').length
      return missing === 0 ? undefined : { because: `${missing} reviews are not in the view` }
    }),
    solution: fewerWritesSolution,
    wrong: [
      {
        title: 'Acknowledge at once',
        told: 'are not in the view',
        edits: wrongAcknowledgeAtOnce,
      },
      {
        title: 'Write more seldom',
        told: 'only after',
        edits: wrongWriteMoreSeldom,
      },
    ],
  }),

  exercise({
    id: 'ask-once',
    title: 'Without a view',
    task: 'For a small platform a second database is too much. In `naive` let a search make two calls at most, and 95 of 100 take 20 ms at most, still sorted by all stars. What does the view still have over it?',
    hint: '`summary` in `reviews.ts` answers for one course. One statement can answer for many: `where course = any($1) group by course`.',
    answer:
      'It works while the others are down, and a search gives them no work. Sorting by what another service owns always means fetching all of it first, however few are shown.',
    scenario: 'evening',
    variant: 'naive',
    suspends: ['a search asks no other service'],
    check: always('two calls at most, and quick', (run) => {
      const calls = asked(run)
      if (calls > 2) return { because: `a search makes ${calls} calls` }
      const waits = run.calls('search', 'search').map(({ latencyMs = run.endMs }) => latencyMs)
      const p95 = run.percentile(waits, 0.95)
      return p95 > 20 ? { because: `one in twenty takes ${Math.round(p95)} ms` } : undefined
    }),
    solution: askOnceSolution,
    wrong: [
      {
        title: 'Wait less for a summary',
        told: 'a search makes',
        edits: wrongWaitLessForSummary,
      },
      {
        title: 'Ask for the first ten only',
        told: 'a search makes',
        edits: wrongAskForFirstTenOnly,
      },
    ],
  }),
]
