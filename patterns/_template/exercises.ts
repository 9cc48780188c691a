import { always, exercise, type Run } from 'orrery'
import forgetSolution from './exercises/forget/solution.patch'
import wrongBeginSecondAgainAtEachUse from './exercises/forget/wrong-begin-second-again-at-each-use.patch'
import wrongRememberNothing from './exercises/forget/wrong-remember-nothing.patch'
import keepFiveSolution from './exercises/keep-five/solution.patch'
import wrongForgetOneThatCameFirst from './exercises/keep-five/wrong-forget-one-that-came-first.patch'
import wrongTakeNoMore from './exercises/keep-five/wrong-take-no-more.patch'
import workOnceSolution from './exercises/work-once/solution.patch'
import wrongLookAgainWhenWorkIsDone from './exercises/work-once/wrong-look-again-when-work-is-done.patch'
import wrongMarkItAsKnown from './exercises/work-once/wrong-mark-it-as-known.patch'

/** Questions in order, each with whether its answer was worked out for it. */
function asked(run: Run) {
  const worked = new Set(run.events('work').map(({ request }) => request))
  return run.requests().map(({ event, payload, sentMs, endMs = run.endMs, request }) => {
    return { event, question: payload.question, sentMs, endMs, isNew: worked.has(request) }
  })
}

// Each limit and each measure has a name, so that targets and check cannot disagree.
const most = { ageMs: 1_000, workedOut: 70 }
const workedOut = (run: Run) => asked(run).filter(({ isNew }) => isNew).length

/** The oldest answer that was used again. */
function oldest(run: Run) {
  const madeMs = new Map<number, number>()
  let found = { event: 0, ageMs: 0 }
  for (const { question, isNew, sentMs, endMs, event } of asked(run)) {
    const ageMs = Math.round(sentMs - (madeMs.get(question) ?? -run.endMs))
    if (isNew) madeMs.set(question, endMs)
    else if (ageMs > found.ageMs) found = { event, ageMs }
  }
  return found
}

export default [
  exercise({
    id: 'forget',
    title: 'Forget after a second',
    // Ends with a question, to be answered after the run.
    task: 'Answers may change. Targets: no answer is used that is older than a second, and for some 200 questions at most 70 are worked out. What does that do to the waiting time?',
    // Speaks of the code that is open.
    hint: '`known` in `answer.ts` has no idea when an answer was made [2]. Keep the time beside it.',
    answer:
      'Most answers still come at once. About once a second somebody waits for each question, and with a slow answer and many questions that is somebody all the time.',
    scenario: 'repeated',
    // Checks of the lab that the solution may break. All others have to hold.
    suspends: ['a question answered before is answered at once'],
    // One task of a lab sets numbers and leaves the way open. Best are two that pull apart.
    targets: [
      {
        title: 'The oldest answer used',
        unit: 'ms',
        atMost: most.ageMs,
        measure: (run) => oldest(run).ageMs,
      },
      { title: 'Answers worked out', atMost: most.workedOut, measure: workedOut },
    ],
    check: always('answers are used again, for one second at most', (run) => {
      const { event, ageMs } = oldest(run)
      if (ageMs > most.ageMs)
        return { event, because: `an answer was ${ageMs} ms old, and was used` }
      const count = workedOut(run)
      return count > most.workedOut ? { because: `${count} answers were worked out` } : undefined
    }),
    solution: forgetSolution,
    // What people really try. The test refuses each, in a sentence that has `told` in it.
    wrong: [
      {
        title: 'Remember nothing',
        told: 'answers were worked out',
        edits: wrongRememberNothing,
      },
      {
        title: 'Begin the second again at each use',
        told: 'and was used',
        edits: wrongBeginSecondAgainAtEachUse,
      },
    ],
  }),

  exercise({
    id: 'keep-five',
    title: 'Keep five answers',
    task: 'Memory is limited. Keep the five answers used last, and no more. Rerun and count how often an answer was there: why about half the time?',
    hint: '`known` in `answer.ts` is a `Map`, which remembers the order in which keys were set. Deleting and setting again moves one to the end.',
    answer:
      'There are ten questions, all asked equally often, and five answers are kept. Where a few questions are asked most of the time, five answers go much further.',
    scenario: 'repeated',
    suspends: ['a question answered before is answered at once'],
    check: always('the five answers used last are there, and no others', (run) => {
      /** Questions by their last use, the latest last. */
      let used: number[] = []
      const madeMs = new Map<number, number>()
      for (const { question, isNew, sentMs, endMs, event } of asked(run)) {
        const at = used.indexOf(question)
        const others = used.length - at - 1
        // Questions that come while one is worked out may change places.
        if (at >= 0 && isNew && others < 3 && sentMs > (madeMs.get(question) ?? 0))
          return { event, because: `${question} was forgotten, ${others} questions after its use` }
        if (!isNew && others > 7)
          return {
            event,
            because: `${question} was still there, ${others} questions after its use`,
          }
        if (isNew) madeMs.set(question, endMs)
        used = [...used.filter((one) => one !== question), question]
      }
      return undefined
    }),
    solution: keepFiveSolution,
    wrong: [
      {
        title: 'Forget the one that came first',
        told: 'was forgotten',
        edits: wrongForgetOneThatCameFirst,
      },
      {
        title: 'Take no more when it is full',
        told: 'questions after its use',
        edits: wrongTakeNoMore,
      },
    ],
  }),

  exercise({
    id: 'work-once',
    title: 'Work it out once',
    task: 'Two readers who ask a new question at the same time both have it worked out. Let the second one wait for the first one’s answer. What happens to all who wait when the work fails?',
    hint: '`answer.ts` remembers an answer when it is there. A promise of it is there at once.',
    answer:
      'They all get its error, and so does everybody after them, since the failed promise is remembered. Forget it where it fails.',
    scenario: 'repeated',
    knobs: { workMs: 50 },
    suspends: ['a question answered before is answered at once'],
    check: always('each question is worked out once', (run) => {
      const seen = new Set<number>()
      const again = asked(run).find(({ question, isNew }) => {
        return isNew && seen.size === seen.add(question).size
      })
      return again && { event: again.event, because: `${again.question} was worked out again` }
    }),
    solution: workOnceSolution,
    wrong: [
      {
        title: 'Look again when the work is done',
        told: 'was worked out again',
        edits: wrongLookAgainWhenWorkIsDone,
      },
      {
        title: 'Mark it as known before it is',
        told: 'gave 0',
        edits: wrongMarkItAsKnown,
      },
    ],
  }),
]
