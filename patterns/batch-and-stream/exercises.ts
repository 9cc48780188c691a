import { eventually, exercise, type Run } from 'orrery'
import correctSolution from './exercises/correct/solution.patch'
import wrongCloseContestTenSecondsLater from './exercises/correct/wrong-close-contest-ten-seconds-later.patch'
import wrongGoByWhenVoteArrives from './exercises/correct/wrong-go-by-when-vote-arrives.patch'
import memorySolution from './exercises/memory/solution.patch'
import wrongCloseContestLaterInstead from './exercises/memory/wrong-close-contest-later-instead.patch'
import wrongFiveSecondsAreEnough from './exercises/memory/wrong-five-seconds-are-enough.patch'
import whenSolution from './exercises/when/solution.patch'
import wrongCountMomentVoteCloses from './exercises/when/wrong-count-moment-vote-closes.patch'
import wrongCountMoreOften from './exercises/when/wrong-count-more-often.patch'

const results = (run: Run, by: string) =>
  run.calls('contest', 'announce').filter(({ payload }) => payload.by === by)

const told = ({ a, b }: { a: number; b: number }) => `A ${a}, B ${b}`

/** Votes that had been cast in time and had come. */
function cast(run: Run, untilMs = run.endMs) {
  const votes = run.requests().filter(({ sentMs }) => sentMs < untilMs)
  const of = (song: string) => votes.filter(({ payload }) => payload.song === song).length
  return { a: of('A'), b: of('B') }
}

const most = { firstS: 3, rightS: 15, keptS: 20 }
/** Seconds after the closing, rounded up to a tenth. What never happens takes until the end. */
const afterClosingS = (run: Run, atMs = run.endMs) =>
  Math.max(0, Math.ceil((atMs - 60_000) / 100) / 10)
const firstS = (run: Run) => afterClosingS(run, results(run, 'stream')[0]?.sentMs)
/** From when on the board is right. */
function rightS(run: Run) {
  const all = results(run, 'stream')
  const right = told(cast(run))
  const lastWrong = all.findLastIndex(({ payload }) => told(payload) !== right)
  return afterClosingS(run, all[lastWrong + 1]?.sentMs)
}
const contests = (run: Run) => run.events('state').filter(({ name }) => name === 'contests')
function keptS(run: Run) {
  const all = contests(run)
  return afterClosingS(run, all[all.findLastIndex(({ payload }) => payload !== 0) + 1]?.atMs)
}

export default [
  exercise({
    id: 'correct',
    title: 'Take it back',
    task: 'In `naive/stream.ts` a vote that comes after the closing is thrown away, though it was cast in time. Have the stream correct its answer, without giving the first one any later. Why must a board be able to take a result back?',
    hint: 'After its announcement a contest is deleted. What if it stayed for twenty seconds more, and were announced again?',
    answer:
      'Because nobody knows when everything is in. Whoever never takes back must wait for the slowest phone, and then for a slower one. An answer that may change can come at once. The board should say so: “so far”.',
    scenario: 'train',
    variant: 'naive',
    check: eventually('a first answer within 3 s, and in the end the right one', (run) => {
      const all = results(run, 'stream')
      const [first, last] = [all[0], all.at(-1)]
      if (first === undefined || first.sentMs > 63_000)
        return { event: first?.event, because: 'the first answer came too late' }
      const { a, b } = cast(run)
      if (last!.payload.a === a && last!.payload.b === b) return undefined
      const because = `the board ends with ${told(last!.payload)}, and cast in time were ${told({ a, b })}`
      return { event: last!.event, because }
    }),
    solution: correctSolution,
    wrong: [
      {
        title: 'Close the contest ten seconds later',
        told: 'came too late',
        edits: wrongCloseContestTenSecondsLater,
      },
      {
        title: 'Go by when a vote arrives',
        told: 'cast in time were',
        edits: wrongGoByWhenVoteArrives,
      },
    ],
  }),

  exercise({
    id: 'memory',
    title: 'Patience costs memory',
    task: 'Targets for `stream.ts`: a first answer within 3 s of the closing; the right one within 15 s; and 20 s after the closing the contest is out of memory. Why does patience cost memory here, and not time?',
    hint: 'The train is there ten seconds after the closing. The watermark is two seconds behind the clock.',
    answer:
      'The first answer never waits. What waits is the open contest behind it, one for each key and window, for as long as votes may be late. With a million keys that is what decides how patient a stream can be.',
    scenario: 'train',
    targets: [
      { title: 'Until the first answer', unit: 's', atMost: most.firstS, measure: firstS },
      { title: 'Until the right answer', unit: 's', atMost: most.rightS, measure: rightS },
      { title: 'Until the contest is forgotten', unit: 's', atMost: most.keptS, measure: keptS },
    ],
    check: eventually('answered at 63 s, right at 75 s, forgotten at 80 s', (run) => {
      const all = results(run, 'stream')
      if (firstS(run) > most.firstS)
        return { event: all[0]?.event, because: 'the first answer came too late' }
      if (rightS(run) > most.rightS) {
        const { payload, event } = all.findLast(
          ({ sentMs }) => afterClosingS(run, sentMs) <= most.rightS,
        )!
        const says = `at ${60 + most.rightS} s the board says ${told(payload)}`
        return { event, because: `${says}; from then on it has to say ${told(cast(run))}` }
      }
      if (keptS(run) <= most.keptS) return undefined
      return {
        event: contests(run).at(-1)?.event,
        because: `the contest stayed in memory for ${keptS(run)} s after the closing`,
      }
    }),
    solution: memorySolution,
    wrong: [
      {
        title: 'Five seconds are enough',
        told: 'at 75 s the board says',
        edits: wrongFiveSecondsAreEnough,
      },
      {
        title: 'Close the contest later instead',
        told: 'came too late',
        edits: wrongCloseContestLaterInstead,
      },
    ],
  }),

  exercise({
    id: 'when',
    title: 'When is a batch complete?',
    task: 'The jury wants one answer of the batch, within 18 s of the closing, and it must be right the first time. Change when `batch.ts` counts. How do you know that all votes are in?',
    hint: 'It counts at each multiple of `batchMs`, and does nothing before the closing. Which multiple is late enough, and not too late?',
    answer:
      'You don’t. Someone decides how long to wait, here until the train has been. A batch is right because it *waits*, not because it is a batch: started the moment the vote closes, it finds the same as the stream.',
    scenario: 'train',
    check: eventually('its first answer is right, and there within 18 s', (run) => {
      const first = results(run, 'batch')[0]
      if (first === undefined || first.sentMs > 78_000)
        return { event: first?.event, because: 'the jury waited for more than 18 s' }
      const { a, b } = cast(run)
      if (first.payload.a === a && first.payload.b === b) return undefined
      return { event: first.event, because: `its first answer was ${told(first.payload)}` }
    }),
    solution: whenSolution,
    wrong: [
      {
        title: 'Count the moment the vote closes',
        told: 'its first answer was',
        edits: wrongCountMomentVoteCloses,
      },
      {
        title: 'Count more often',
        told: 'its first answer was',
        edits: wrongCountMoreOften,
      },
    ],
  }),
]
