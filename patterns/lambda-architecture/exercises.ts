import { always, crash, exercise, type Run } from 'orrery'
import lineSolution from './exercises/line/solution.patch'
import wrongForgetNothing from './exercises/line/wrong-forget-nothing.patch'
import wrongMakeBatchTenTimesAsFast from './exercises/line/wrong-make-batch-ten-times-as-fast.patch'
import twiceSolution from './exercises/twice/solution.patch'
import wrongLeaveOutWhoeverIsCalledRobot from './exercises/twice/wrong-leave-out-whoever-is-called-robot.patch'
import wrongSkipClick from './exercises/twice/wrong-skip-click.patch'
import wholeAgainSolution from './exercises/whole-again/solution.patch'
import wrongEachSecond from './exercises/whole-again/wrong-each-second.patch'
import wrongEveryThreeSeconds from './exercises/whole-again/wrong-every-three-seconds.patch'

const answers = (run: Run) => run.calls('site', 'views').filter(({ outcome }) => outcome === 'ok')
const clicks = (run: Run) => run.calls('site', 'watch')

/** People who had watched at a time. */
function people(run: Run, atMs: number) {
  const before = clicks(run).filter(({ sentMs }) => sentMs < atMs)
  return new Set(before.map(({ payload }) => payload.who).filter((who) => who !== 'robot')).size
}

const mostShortMs = 3_200
const mostLookedAt = 3_000

/** Clicks that all batches together looked at: each at all that came before it. */
function lookedAt(run: Run) {
  const started = run.events('work').filter(({ instance }) => instance === 'batch')
  return started.flatMap(({ atMs }) => clicks(run).filter(({ sentMs }) => sentMs < atMs)).length
}

/** The longest time for which the page showed too few views, or no number, and where it ended. */
function longestShort(run: Run) {
  let longest = { ms: 0, event: 0 }
  let sinceMs: number | undefined
  for (const { event, sentMs, outcome, result } of run.calls('site', 'views')) {
    if (outcome === 'ok' && result >= people(run, sentMs - 50)) sinceMs = undefined
    else sinceMs ??= sentMs
    const ms = Math.round(sentMs - (sinceMs ?? sentMs))
    if (ms > longest.ms) longest = { ms, event }
  }
  return longest
}

export default [
  exercise({
    id: 'line',
    title: 'Each click in one number',
    task: 'In `naive/speed.ts` the count begins at zero whenever a batch is done. Mend it, so that whoever has watched is in exactly one of the two numbers. Nobody noticed this for a year; why does it come right each night?',
    hint: '`untilMs` is the line: the batch has what came before it. Which of the clicks in `recent` does it have?',
    answer:
      'The next batch counts all of history, so it has the people that this one lost. But it loses others: those who come while it counts. So the page is short by those who come during one count, never by more, and when nobody watches any more it is right.',
    scenario: 'night',
    variant: 'naive',
    check: always('each click is in one number, and only in one', (run) => {
      for (const { endEvent: event, endMs, sentMs, result } of answers(run)) {
        const watched = people(run, sentMs - 50)
        if (result < watched)
          return { event, because: `${result} are shown, and ${watched} people had watched` }
        const all = clicks(run).filter((click) => click.sentMs <= endMs!).length
        if (result > all) return { event, because: `${result} are shown, after ${all} clicks` }
      }
      return undefined
    }),
    solution: lineSolution,
    wrong: [
      {
        title: 'Make the batch ten times as fast',
        told: 'people had watched',
        edits: wrongMakeBatchTenTimesAsFast,
      },
      {
        title: 'Forget nothing',
        told: 'clicks',
        edits: wrongForgetNothing,
      },
    ],
  }),

  exercise({
    id: 'whole-again',
    title: 'Whole again, and not too dear',
    task: 'Targets: after a death of the speed layer, whenever it is, the page is short for 3.2 s at most; and all batches together look at no more than 3,000 clicks. How often do you count? Why not each second?',
    hint: 'What dies just after a batch has drawn its line is whole when the *next* one is done. How long is that, with `batchMs` and `countingMs`?',
    answer:
      'Every two seconds: the interval and the counting make not quite three. A batch looks at all of history, so twice as many batches cost twice as much, and each costs more than the last. That is why the hours between two batches are left to something quick.',
    scenario: 'speed-dies',
    trials: [3_400, 4_400].map((atMs) => ({ faults: [crash('speed').at(atMs)], seeds: 2 })),
    targets: [
      {
        title: 'time the page is short',
        unit: 'ms',
        atMost: mostShortMs,
        measure: (run) => longestShort(run).ms,
      },
      { title: 'clicks that batches look at', atMost: mostLookedAt, measure: lookedAt },
    ],
    check: always('short for 3.2 s at most, and no more than 3,000 clicks looked at', (run) => {
      const looked = lookedAt(run)
      if (looked > mostLookedAt) return { because: `batches looked at ${looked} clicks` }
      const { ms, event } = longestShort(run)
      return ms > mostShortMs ? { event, because: `the page was short for ${ms} ms` } : undefined
    }),
    solution: wholeAgainSolution,
    wrong: [
      {
        title: 'Each second',
        told: 'looked at',
        edits: wrongEachSecond,
      },
      {
        title: 'Every three seconds',
        told: 'was short',
        edits: wrongEveryThreeSeconds,
      },
    ],
  }),

  exercise({
    id: 'twice',
    title: 'One rule, written twice',
    task: 'Readers complain that the number falls. Have the speed layer leave out the robot and reloads too, so that the page never shows more than three views too many. What happens when somebody changes the rule in one of the two files?',
    hint: 'Each click says `who` it was. How many people are there in `recent`?',
    answer:
      'The number jumps each night, by the difference of the two rules, and nobody knows which is right. That is the price of this architecture: the same thing is written twice, for two systems, and has to be changed twice. A shared library helps, but the windows differ: the speed layer never sees all of history.',
    scenario: 'night',
    check: always('never more than three views too many', (run) => {
      for (const { endEvent: event, endMs, result } of answers(run)) {
        const watched = people(run, endMs!)
        if (result > watched + 3)
          return { event, because: `${result} are shown for ${watched} people` }
      }
      return undefined
    }),
    suspends: ['the number falls, because false views are taken out'],
    solution: twiceSolution,
    wrong: [
      {
        title: 'Leave out whoever is called robot',
        told: 'are shown for',
        edits: wrongLeaveOutWhoeverIsCalledRobot,
      },
      {
        title: 'Skip a click if the one before was by the same',
        told: 'are shown for',
        edits: wrongSkipClick,
      },
    ],
  }),
]
