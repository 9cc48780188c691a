import { always, eventually, exercise, type Run } from 'orrery'
import atThisRateSolution from './exercises/at-this-rate/solution.patch'
import wrongWarnWhenHalfIsGone from './exercises/at-this-rate/wrong-warn-when-half-is-gone.patch'
import wrongWarnWhenItIsGone from './exercises/at-this-rate/wrong-warn-when-it-is-gone.patch'
import laterSolution from './exercises/later/solution.patch'
import wrongAnswerWithEmptyPage from './exercises/later/wrong-answer-with-empty-page.patch'
import wrongAskOnceMore from './exercises/later/wrong-ask-once-more.patch'
import wrongAskOnceMoreSecondLater from './exercises/later/wrong-ask-once-more-second-later.patch'
import wrongAskTwentyTimesAtOnce from './exercises/later/wrong-ask-twenty-times-at-once.patch'
import lessIsEnoughSolution from './exercises/less-is-enough/solution.patch'
import wrongAskSameServerOnceMore from './exercises/less-is-enough/wrong-ask-same-server-once-more.patch'
import wrongServeWhateverIsThere from './exercises/less-is-enough/wrong-serve-whatever-is-there.patch'

const turnedAway = (run: Run) => run.requests().filter(({ outcome }) => outcome !== 'ok')

const leastServed = 99
const patienceMs = 8_000
/** In percent, rounded down to a hundredth. */
function served(run: Run) {
  const all = run.requests().length
  return Math.floor((10_000 * (all - turnedAway(run).length)) / all) / 100
}
const longestMs = (run: Run) =>
  Math.ceil(run.requests().reduce((most, { latencyMs = 0 }) => Math.max(most, latencyMs), 0))

export default [
  exercise({
    id: 'later',
    title: 'One server, and 99 of 100 served',
    task: 'In *One server, and nothing beside it* no other machine can help. Serve 99 of 100 visitors all the same; each is ready to wait for eight seconds. Why does it not help to ask again at once?',
    hint: '`either` in `shop.ts` gives up when it has asked everybody once. An outage lasts a second on average, and one in a thousand of them longer than seven.',
    answer:
      'A server that was down a millisecond ago is down now. Twenty questions at one instant are one question. Redundancy in time needs time: enough of it for the cause to go away. The visitor pays for that by waiting, so it suits orders and uploads more than pages.',
    scenario: 'alone',
    trials: [{ knobs: { plan: 2 }, seeds: 1 }],
    suspends: ['as many visitors are served as the formula says'],
    targets: [
      { title: 'Visitors served', unit: '%', atLeast: leastServed, measure: served },
      { title: 'The longest wait', unit: 'ms', atMost: patienceMs, measure: longestMs },
    ],
    check: eventually('99 of 100 visitors are served, within eight seconds', (run) => {
      const all = run.requests()
      const waitMs = longestMs(run)
      if (waitMs > patienceMs)
        return {
          event: all.find(({ latencyMs = 0 }) => Math.ceil(latencyMs) === waitMs)?.event,
          because: `a visitor waited ${(waitMs / 1_000).toFixed(1)} s`,
        }
      const empty = all.find(({ outcome, result }) => outcome === 'ok' && !result?.seats?.length)
      if (empty) return { event: empty.event, because: 'a visitor got a page without seats' }
      if (served(run) >= leastServed) return undefined
      const away = turnedAway(run)
      return {
        event: away[0]?.event,
        because: `${away.length} of ${all.length} visitors were turned away`,
      }
    }),
    solution: laterSolution,
    wrong: [
      {
        title: 'Ask twenty times at once',
        told: 'were turned away',
        edits: wrongAskTwentyTimesAtOnce,
      },
      {
        title: 'Ask once more, a second later',
        told: 'were turned away',
        edits: wrongAskOnceMoreSecondLater,
      },
      {
        title: 'Ask once more, when it is surely back',
        told: 'a visitor waited',
        edits: wrongAskOnceMore,
      },
      {
        title: 'Answer with an empty page',
        told: 'a page without seats',
        edits: wrongAnswerWithEmptyPage,
      },
    ],
  }),

  exercise({
    id: 'less-is-enough',
    title: 'A page without offers sells tickets',
    task: 'In *A page that needs both* a visitor is turned away when only the offers are missing. Serve the page without them, with `null` in their place. Without seats it stays an error. What does the page’s availability depend on now?',
    hint: '`both` in `shop.ts` waits for all parts, and fails with the first that fails. Only one of them has to be there: the first.',
    answer:
      'On the one server that has the seats: 90 % instead of 81 %. The offers are down as often as before, but nobody is turned away for it. Whatever a page can do without should be unable to stop it; that is fault tolerance at a reduced level.',
    scenario: 'chain',
    trials: [{ knobs: { plan: 2 }, seeds: 1 }],
    suspends: ['as many visitors are served as the formula says'],
    check: always('a page has its seats, and may lack its offers', (run) => {
      const made = new Map<string, string>()
      for (const { request, payload, outcome } of run.calls('server', 'make'))
        made.set(`${request} ${payload.part}`, outcome)
      for (const { event, request, outcome, result } of run.requests()) {
        const hasSeats = made.get(`${request} seats`) === 'ok'
        const hasOffers = made.get(`${request} offers`) === 'ok'
        if (outcome !== 'ok' && hasSeats)
          return { event, because: 'a visitor was turned away, and only the offers were missing' }
        if (outcome === 'ok' && !hasSeats)
          return { event, because: 'a visitor got a page without seats' }
        if (outcome === 'ok' && !hasOffers && result?.[1] !== null)
          return { event, because: 'a page does not say that its offers are missing' }
      }
      return undefined
    }),
    solution: lessIsEnoughSolution,
    wrong: [
      {
        title: 'Serve whatever is there',
        told: 'a page without seats',
        edits: wrongServeWhateverIsThere,
      },
      {
        title: 'Ask the same server once more',
        told: 'only the offers were missing',
        edits: wrongAskSameServerOnceMore,
      },
    ],
  }),

  exercise({
    id: 'at-this-rate',
    title: 'It will not last',
    task: 'When the budget is at 0 it is too late to do anything. Set `state.warning` to `true` as soon as it is clear that the budget will not last the month, fifty visitors before its end at the latest; and never in a month in which it lasts. Why is half a budget no reason to warn?',
    hint: '`spend` in `shop.ts` knows how much is left. It has to know as well how much of the month is over: count the visitors in `open`, and compare the two shares.',
    answer:
      'Half of it may be gone when half of the month is, and then all is well. What counts is the speed: spent twice as fast as time goes by, it lasts half a month. Many teams wake somebody when a month’s budget burns ten times too fast, and write a ticket at twice.',
    scenario: 'alone',
    trials: [
      { scenario: 'month', seeds: 1 },
      { knobs: { promise: 85 }, seeds: 1 },
    ],
    check: eventually(
      'there is a warning where the budget does not last, and nowhere else',
      (run) => {
        const { visitors, promise } = run.knobs
        const allowed = Math.round((visitors * (100 - promise)) / 100)
        const all = run.requests()
        const warned = run
          .events('state')
          .find(({ name, payload }) => name === 'warning' && payload)
        const end = turnedAway(run)[allowed - 1]
        if (!end)
          return (
            warned && { event: warned.event, because: 'there was a warning, and the budget lasted' }
          )
        const left = all.filter(({ event }) => {
          return event > (warned?.event ?? run.endMs * 1_000) && event < end.event
        }).length
        return left < 50
          ? {
              event: end.event,
              because: warned
                ? `the warning came ${left} visitors before the budget was spent`
                : 'the budget was spent, and there was no warning',
            }
          : undefined
      },
    ),
    solution: atThisRateSolution,
    wrong: [
      {
        title: 'Warn when half is gone',
        told: 'and the budget lasted',
        edits: wrongWarnWhenHalfIsGone,
      },
      {
        title: 'Warn when it is gone',
        told: 'before the budget was spent',
        edits: wrongWarnWhenItIsGone,
      },
    ],
  }),
]
