import { always, eventually, exercise, type Run } from 'orrery'
import hopSolution from './exercises/hop/solution.patch'
import wrongAnyHopShorterThanWindow from './exercises/hop/wrong-any-hop-shorter-than-window.patch'
import wrongMakeWindowTwiceAsLong from './exercises/hop/wrong-make-window-twice-as-long.patch'
import lastSolution from './exercises/last/solution.patch'
import wrongCloseEverythingEveryHalfSecond from './exercises/last/wrong-close-everything-every-half-second.patch'
import wrongMakeGapShorter from './exercises/last/wrong-make-gap-shorter.patch'
import sixSolution from './exercises/six/solution.patch'
import wrongKeepAsManyAsLimitSays from './exercises/six/wrong-keep-as-many-as-limit-says.patch'
import wrongKeepExactlyTenSeconds from './exercises/six/wrong-keep-exactly-ten-seconds.patch'

const alarms = (run: Run) =>
  run.calls('login', 'alarm').filter(({ payload }) => payload.user === 'anna')

/** The sixth wrong password for Anna's account, as the guard gets it. */
const sixth = (run: Run) =>
  run
    .deliveries('attempts')
    .filter(({ to, payload }) => to === 'guard' && payload.user === 'anna')[5]

const delayMs = (run: Run) => (alarms(run)[0]?.sentMs ?? run.endMs) - (sixth(run)?.atMs ?? 0)

/** Most times that the guard keeps for one account. */
const places = (run: Run) =>
  Math.max(
    0,
    ...run
      .events('state')
      .filter(({ instance }) => instance === 'guard')
      .map(({ payload }) => (Array.isArray(payload) ? payload.length : 1)),
  )

export default [
  exercise({
    id: 'hop',
    title: 'Hop over the cut',
    task: 'In `naive/guard.ts` a burst across the stroke of ten is not seen. Count in hopping windows of ten seconds. How far may they hop, if *every* burst of three seconds is to lie whole in one of them?',
    hint: 'A try then belongs to several windows, and each needs a count of its own. `report.ts` shows how their beginnings are found.',
    answer:
      'Seven seconds at most. Two neighbours overlap by size less hop, and a burst that begins just before the second window has to end before the first one does. So the overlap must be as long as the burst.',
    scenario: 'burst',
    variant: 'naive',
    check: eventually('a burst is reported wherever it falls, and nothing else is', (run) => {
      const [first] = alarms(run)
      if (run.scenario === 'tunnel')
        return first && { event: first.event, because: 'eight tries in 15 s raised the alarm' }
      if (first) return undefined
      const because = `the burst that began at ${run.knobs.burstMs / 1_000} s lay whole in no window`
      return { event: sixth(run)?.event, because }
    }),
    trials: [
      { knobs: { burstMs: 17_100 }, seeds: 1 },
      { knobs: { burstMs: 13_500 }, seeds: 1 },
      { scenario: 'tunnel', seeds: 1 },
    ],
    solution: hopSolution,
    wrong: [
      {
        title: 'Any hop shorter than the window',
        told: 'lay whole in no window',
        edits: wrongAnyHopShorterThanWindow,
      },
      {
        title: 'Make the window twice as long',
        told: 'eight tries in 15 s',
        edits: wrongMakeWindowTwiceAsLong,
      },
    ],
  }),

  exercise({
    id: 'six',
    title: 'Six times are enough',
    task: 'Targets for `guard.ts`: an alarm within 100 ms of the sixth try’s arrival, and never more than six places in memory for one account, however many tries there are. Why are six enough?',
    hint: 'The alarm asks only whether *more than five* lie within ten seconds. Which of the times in `all` can decide that?',
    answer:
      'If the sixth from the end is less than ten seconds old, there are more than five; how many more does not matter. An attack with a million tries then needs no more memory than a forgetful user.',
    scenario: 'burst',
    targets: [
      { title: 'From the sixth try to the alarm', unit: 'ms', atMost: 100, measure: delayMs },
      { title: 'Places for one account', atMost: 6, measure: places },
    ],
    check: always('an alarm within 100 ms, from six places', (run) => {
      const event = sixth(run)?.event
      if (alarms(run).length === 0) return { event, because: 'Anna’s burst raised no alarm' }
      if (delayMs(run) > 100)
        return {
          event,
          because: `the alarm came ${Math.round(delayMs(run))} ms after the sixth try`,
        }
      if (places(run) <= 6) return undefined
      return { event, because: `the guard kept ${places(run)} times for one account` }
    }),
    solution: sixSolution,
    wrong: [
      {
        title: 'Keep exactly ten seconds',
        told: 'the guard kept 8 times',
        edits: wrongKeepExactlyTenSeconds,
      },
      {
        title: 'Keep as many as the limit says',
        told: 'raised no alarm',
        edits: wrongKeepAsManyAsLimitSays,
      },
    ],
  }),

  exercise({
    id: 'last',
    title: 'The last session',
    task: 'Ben mistypes at 26 s, and then nobody does. His session is never told. Have `sessions.ts` close it, without splitting anybody else’s. Why does code that only listens to events lose the last session?',
    hint: '`goOn` ends what has been quiet, but who calls it when nothing comes? `every` does something again and again, and `performance.now()` is the time.',
    answer:
      'A session ends because something does *not* happen, and no event tells that. Where events stop, a clock has to go on. It must stay behind by as long as a try may be on its way, or it ends sessions that go on.',
    scenario: 'pauses',
    check: eventually('every session is told in the end', (run) => {
      const told = run.published('sessions')
      const lost = run
        .requests()
        .find(
          ({ payload: { user, atMs } }) =>
            !told.some(
              ({ payload: it }) => it.user === user && it.fromMs <= atMs && atMs <= it.toMs,
            ),
        )
      if (!lost) return undefined
      const { user, atMs } = lost.payload
      return { event: lost.event, because: `${user}’s session of ${atMs / 1_000} s is still open` }
    }),
    solution: lastSolution,
    wrong: [
      {
        title: 'Make the gap shorter',
        told: 'is still open',
        edits: wrongMakeGapShorter,
      },
      {
        title: 'Close everything every half second',
        told: 'leaves out the try',
        edits: wrongCloseEverythingEveryHalfSecond,
      },
    ],
  }),
]
