import { always, eventually, exercise, type Run } from 'orrery'
import atTheDoorSolution from './exercises/at-the-door/solution.patch'
import wrongDivideByHowManyCome from './exercises/at-the-door/wrong-divide-by-how-many-come.patch'
import wrongWhatLastOnesWaited from './exercises/at-the-door/wrong-what-last-ones-waited.patch'
import beforeTheRushSolution from './exercises/before-the-rush/solution.patch'
import wrongDivideSecondByResponseTime from './exercises/before-the-rush/wrong-divide-second-by-response-time.patch'
import wrongTakeWhatIsAnsweredBusy from './exercises/before-the-rush/wrong-take-what-is-answered-busy.patch'
import someOfThemSolution from './exercises/some-of-them/solution.patch'
import wrongTakeInAsMany from './exercises/some-of-them/wrong-take-in-as-many.patch'
import wrongTakeInHundred from './exercises/some-of-them/wrong-take-in-hundred.patch'
import wrongTakeInNobodyWhile from './exercises/some-of-them/wrong-take-in-nobody-while.patch'

const named = (run: Run) => run.events('state').find(({ name }) => name === 'capacity')
/** Visitors a second at this time. */
const loadAt = (run: Run, atMs: number) => 10 + (80 * atMs) / (1_000 * run.knobs.climbS)

const leastReached = 95
const mostP95Ms = 500
/** The pages that reached a visitor while a fifth more came than the shop can serve, or more. */
function overrun(run: Run) {
  const strength = 1_000 / run.knobs.pageMs
  const lastMs = 1_000 * run.knobs.climbS
  const fromMs = ((1.2 * strength - 10) / 80) * lastMs
  const served = run.calls('shop', 'page').filter(({ endMs = run.endMs, outcome }) => {
    return outcome === 'ok' && endMs >= fromMs && endMs < lastMs
  })
  return { served, strength, rate: Math.round(served.length / ((lastMs - fromMs) / 1_000)) }
}
/** In percent of the pages that the shop could make. */
function reached(run: Run) {
  const { rate, strength } = overrun(run)
  return Math.floor((100 * rate) / strength)
}
/** Where no page reaches anybody, all have waited the second that they had. */
function p95Ms(run: Run) {
  const waits = overrun(run).served.map(({ latencyMs = 0 }) => latencyMs)
  return waits.length === 0 ? 1_000 : Math.ceil(run.percentile(waits, 0.95))
}

export default [
  exercise({
    id: 'before-the-rush',
    title: 'Know it beforehand',
    task: 'Now the dashboard learns what the shop can do by seeing it overrun. Let it name the capacity before 35 visitors a second come, as exactly as now. What does this way not see coming?',
    hint: 'The shop knows how long it has worked on its pages: `shop.ts` draws that time for each. How many would it have made, had it worked all the time?',
    answer:
      'Whatever gives out before the processor. Here nothing else can. In earnest it may be memory, connections, a lock that all pages need, or the database, and then the shop stops at 30 while its processor says 50. So work it out, and then test up to there.',
    scenario: 'evening',
    trials: [{ knobs: { pageMs: 16 }, seeds: 2 }],
    check: eventually('the capacity is named before 35 visitors a second come', (run) => {
      const capacity = named(run)
      if (capacity === undefined) return { because: 'no capacity was named' }
      const load = Math.round(loadAt(run, capacity.atMs))
      return load > 35
        ? { event: capacity.event, because: `when it was named, ${load} visitors a second came` }
        : undefined
    }),
    solution: beforeTheRushSolution,
    wrong: [
      {
        title: 'Take what is answered, busy or not',
        told: 'the dashboard says',
        edits: wrongTakeWhatIsAnsweredBusy,
      },
      {
        title: 'Divide a second by the response time',
        told: 'the dashboard says',
        edits: wrongDivideSecondByResponseTime,
      },
    ],
  }),

  exercise({
    id: 'at-the-door',
    title: 'Tell them at the door',
    task: 'Somebody comes in and asks: how long will it take? Put the answer on the screen every second, as `state.newcomerMs`. It may be wrong by a tenth. Why is the response time of the last second the wrong answer?',
    hint: '`show` in `dashboard.ts` knows how many are inside, and how many were answered in the last second.',
    answer:
      'It belongs to people who came earlier, when fewer were waiting. What counts is who stands before the newcomer, and how fast they are served: 100 inside at 50 a second is two seconds. That is Little’s law, inside = rate × time, read from right to left. It asks neither how long a page takes nor how many servers there are.',
    scenario: 'evening',
    trials: [{ knobs: { pageMs: 30 }, seeds: 2 }],
    check: always('who comes into a full shop was told how long it will take', (run) => {
      const reports = run.events('state').filter(({ name }) => name === 'newcomerMs')
      const visitors = run.calls('shop', 'page').filter(({ outcome }) => outcome === 'ok')
      for (const { event, payload } of reports) {
        const next = visitors.find((visitor) => visitor.event > event)
        const tookMs = next?.latencyMs ?? 0
        if (tookMs > 400 && !(Math.abs(payload - tookMs) < 0.1 * tookMs + 40))
          return {
            event: next?.event,
            because: `${Math.round(payload)} ms were on the screen, and it took ${Math.round(tookMs)}`,
          }
      }
      return reports.length === 0
        ? { because: 'there is no `newcomerMs` on the screen' }
        : undefined
    }),
    solution: atTheDoorSolution,
    wrong: [
      {
        title: 'What the last ones waited',
        told: 'were on the screen',
        edits: wrongWhatLastOnesWaited,
      },
      {
        title: 'Divide by how many come',
        told: 'were on the screen',
        edits: wrongDivideByHowManyCome,
      },
    ],
  }),

  exercise({
    id: 'some-of-them',
    title: 'Serve some of them',
    task: 'In *The same evening, and nobody waits longer than a second* the shop works all the time and in the end reaches nobody. While more come than it can serve, at least 95 of 100 pages that it could make have to reach a visitor, and 95 of 100 visitors who get one have it within half a second. Why does turning people away serve more of them?',
    hint: '`page` in `shop.ts` takes in everybody. How many may stand before the last one, if that one wants to be served in half a second?',
    answer:
      'The shop makes 50 pages a second, whoever comes. With everybody inside each page is made for somebody who has just left. With twenty inside nobody waits longer than 0.4 s, so each page still finds its visitor; and those who are turned away know it at once.',
    scenario: 'impatient',
    targets: [
      {
        title: 'Capacity that reaches visitors',
        unit: '%',
        atLeast: leastReached,
        measure: reached,
      },
      { title: 'P95 of those served', unit: 'ms', atMost: mostP95Ms, measure: p95Ms },
    ],
    check: eventually(
      'beyond its capacity the shop’s pages reach people, in half a second',
      (run) => {
        const { served, rate, strength } = overrun(run)
        if (reached(run) < leastReached)
          return {
            event: served.at(-1)?.event,
            because: `only ${rate} pages a second reached anybody, of ${Math.round(strength)}`,
          }
        const p95 = p95Ms(run)
        return p95 > mostP95Ms ? { because: `one in twenty waited ${p95} ms or more` } : undefined
      },
    ),
    solution: someOfThemSolution,
    wrong: [
      {
        title: 'Take in a hundred',
        told: 'reached anybody',
        edits: wrongTakeInHundred,
      },
      {
        title: 'Take in nobody while one is served',
        told: 'reached anybody',
        edits: wrongTakeInNobodyWhile,
      },
      {
        title: 'Take in as many as just have the patience',
        told: 'one in twenty waited',
        edits: wrongTakeInAsMany,
      },
    ],
  }),
]
