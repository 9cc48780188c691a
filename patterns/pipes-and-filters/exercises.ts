import { always, crash, eventually, exercise, type Run } from 'orrery'
import decodeOnceSolution from './exercises/decode-once/solution.patch'
import wrongLeaveOutSmallestSize from './exercises/decode-once/wrong-leave-out-smallest-size.patch'
import wrongTakeThreeFilmsAtOnce from './exercises/decode-once/wrong-take-three-films-at-once.patch'
import noWorkForStolenFilmsSolution from './exercises/no-work-for-stolen-films/solution.patch'
import wrongLeaveJoinerAsItIs from './exercises/no-work-for-stolen-films/wrong-leave-joiner-as-it-is.patch'
import wrongLetComplianceClearThemAll from './exercises/no-work-for-stolen-films/wrong-let-compliance-clear-them-all.patch'
import theNextNarrowPlaceSolution from './exercises/the-next-narrow-place/solution.patch'
import wrongAcknowledgeAtOnceAndWorkAfterwards from './exercises/the-next-narrow-place/wrong-acknowledge-at-once-and-work-afterwards.patch'
import wrongDoNotWriteDown from './exercises/the-next-narrow-place/wrong-do-not-write-down.patch'
import wrongMakeTranscoderFasterStill from './exercises/the-next-narrow-place/wrong-make-transcoder-faster-still.patch'

const outcomes = (run: Run) => [
  ...run.published('film.published'),
  ...run.published('film.flagged'),
]

const unready = (run: Run) => run.requests().length - outcomes(run).length

/** Ms from the first upload until all are ready, or else to the end of the run. */
function wholeMs(run: Run) {
  const lastMs = unready(run) > 0 ? run.endMs : Math.max(...outcomes(run).map(({ atMs }) => atMs))
  return Math.ceil(lastMs - run.requests()[0]!.sentMs)
}

function late(run: Run, mostMs: number) {
  if (unready(run) > 0) return { because: `${unready(run)} films never came out` }
  const tookMs = wholeMs(run)
  return tookMs > mostMs ? { because: `the last was ready after ${tookMs} ms` } : undefined
}

const mostWholeMs = 2_300

/** Subtitles are 20 ms of work for a film: what is left out has not become faster. */
function skimped(run: Run) {
  const steps = run.events('work').filter(({ instance }) => instance.startsWith('subtitles'))
  const workedMs = steps.reduce((sum, { value }) => sum + value / 1_000, 0)
  const dueMs = 20 * run.published('film.published').length
  const because = `the subtitles need ${dueMs} ms of work, and got ${Math.round(workedMs)}`
  return workedMs < dueMs ? { because } : undefined
}

export default [
  exercise({
    id: 'decode-once',
    title: 'A hundred films in 3.2 seconds',
    task: 'Have all hundred ready 3.2 s after the upload, in every size, by a change in `transcode.ts` alone. Look at what it does three times. Why is the whole not twice as fast, though the transcoder is?',
    hint: 'The film is decoded once for each size, in the loop below [2].',
    answer:
      'Because the narrow place has moved. The transcoder needs 20 ms now and the subtitles 30, so they set the pace: 100 × 30 ms. Whatever you make faster from here on, look first at which queue is the longest.',
    scenario: 'premiere',
    trials: [{ scenario: 'transcoder-dies', seeds: 1 }],
    check: eventually('all are ready within 3.2 s, in three sizes', (run) => {
      for (const { payload, event } of run.published('film.transcoded'))
        if (payload.sizes?.length !== 3)
          return { event, because: `${payload.film} has only the sizes ${payload.sizes}` }
      return run.scenario === 'premiere' ? late(run, 3_200) : undefined
    }),
    solution: decodeOnceSolution,
    wrong: [
      {
        title: 'Leave out the smallest size',
        told: 'has only the sizes',
        edits: wrongLeaveOutSmallestSize,
      },
      {
        title: 'Take three films at once',
        told: 'the last was ready after 4',
        edits: wrongTakeThreeFilmsAtOnce,
      },
    ],
  }),

  exercise({
    id: 'the-next-narrow-place',
    title: 'The next narrow place',
    task: 'With two transcoders the hundred take 3 s. Have them ready within 2.3 s without another machine. Find the filter that is now always busy, and see what it does with its time. Why did this not help the transcoder?',
    hint: 'In `subtitles.ts` a third of the time is a `sleep`: somebody else is working. `subscribe` takes options, and one is `concurrency`.',
    answer:
      'The subtitles wait 10 of 30 ms for an answer, and meanwhile their machine can begin with another film: 20 ms of work for each are left. The transcoder only works; two films at once share one processor and are ready no sooner.',
    scenario: 'premiere',
    knobs: { transcoders: 2 },
    trials: [{ scenario: 'transcoder-dies', seeds: 1, faults: [crash('subtitles').at(600)] }],
    targets: [{ title: 'until all are ready', unit: 'ms', atMost: mostWholeMs, measure: wholeMs }],
    check: eventually('all are ready within 2.3 s', (run) => {
      if (run.scenario !== 'premiere') return undefined
      return late(run, mostWholeMs) ?? skimped(run)
    }),
    solution: theNextNarrowPlaceSolution,
    wrong: [
      {
        title: 'Make the transcoder faster still',
        told: 'the last was ready after 3',
        edits: wrongMakeTranscoderFasterStill,
      },
      {
        title: 'Do not write down what is said',
        told: 'ms of work, and got',
        edits: wrongDoNotWriteDown,
      },
      {
        title: 'Acknowledge at once, and work afterwards',
        told: 'never came out',
        edits: wrongAcknowledgeAtOnceAndWorkAfterwards,
      },
    ],
  }),

  exercise({
    id: 'no-work-for-stolen-films',
    title: 'No work for stolen films',
    task: 'Every tenth film is transcoded and then withheld. Let the transcoder have only what compliance has cleared: that one says `film.cleared`, and the transcoder hears it. What have you bought with it, and what does each honest film pay?',
    hint: 'Two files: `compliance.ts` publishes one more event, and `transcode.ts` subscribes to it. Stolen films must still be flagged, and what waits for their files would wait for ever.',
    answer:
      'A tenth of the dear transcoding. Each honest film pays 20 ms, since two steps that ran side by side now run in turn. Where machines are scarce that is a good trade; where one film has to be out quickly it is none. The joiner had to learn as well that a flagged film has no files.',
    scenario: 'premiere',
    trials: [{ scenario: 'one-film', seeds: 1 }],
    check: always('only cleared films are transcoded', (run) => {
      const sounds = new Map(run.requests().map(({ payload }) => [payload.film, payload.sound]))
      const wasted = run
        .published('film.transcoded')
        .find(({ payload }) => sounds.get(payload.film) === 'Moonlight Waltz')
      return (
        wasted && {
          event: wasted.event,
          because: `${wasted.payload.film} is stolen, and transcoded`,
        }
      )
    }),
    solution: noWorkForStolenFilmsSolution,
    wrong: [
      {
        title: 'Let compliance clear them all',
        told: 'is stolen, and transcoded',
        edits: wrongLetComplianceClearThemAll,
      },
      {
        title: 'Leave the joiner as it is',
        told: '10 films are not ready',
        edits: wrongLeaveJoinerAsItIs,
      },
    ],
  }),
]
