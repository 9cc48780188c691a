import { always, eventually, exercise, type Run } from 'orrery'
import allAboutOneSolution from './exercises/all-about-one/solution.patch'
import wrongAskAllColumnsAtOnce from './exercises/all-about-one/wrong-ask-all-columns-at-once.patch'
import wrongAskForFirstTwoOnly from './exercises/all-about-one/wrong-ask-for-first-two-only.patch'
import askACopySolution from './exercises/ask-a-copy/solution.patch'
import wrongAskOnceAndRememberAnswer from './exercises/ask-a-copy/wrong-ask-once-and-remember-answer.patch'
import wrongIndexOnAgeAtTill from './exercises/ask-a-copy/wrong-index-on-age-at-till.patch'
import changedRowsSolution from './exercises/changed-rows/solution.patch'
import wrongCopyAllOfItEachTime from './exercises/changed-rows/wrong-copy-all-of-it-each-time.patch'
import wrongCopyLastFiveHundredAgain from './exercises/changed-rows/wrong-copy-last-five-hundred-again.patch'

const slowest = (run: Run) =>
  run.percentile(
    run.calls('till', 'buy').map(({ latencyMs }) => latencyMs ?? run.endMs),
    0.95,
  )

/** How long the first customer whom an answer leaves out had been one. */
const oldest = (run: Run) => {
  const joined = run.calls('till', 'join').map(({ endMs }) => endMs ?? run.endMs)
  const ages = run.calls('office', 'averageAge').map(({ sentMs, result }) => {
    if (result === undefined) return run.endMs
    return sentMs - (joined[result.customers - run.knobs.customers] ?? sentMs)
  })
  return Math.max(0, ...ages)
}

const names = ['age', 'city', 'visits', 'points']

export default [
  exercise({
    id: 'ask-a-copy',
    title: 'Targets: fast at the till, fresh enough in the office',
    task: 'The office asks the till, and buyers wait. Reach two targets: **19 of 20 buyers are served within 10 ms, and no answer is older than 800 ms.** Why does it not matter that the average is a little wrong?',
    hint: "The till tells what has changed since a number: `call('till', 'changes', { after })` gives rows with `id`, `age` and `mark`, the number to ask from next time. Keep the ages in a table of `office.ts`, and look every half second.",
    answer:
      'Half a second of new customers moves an average over years by nothing that anybody would notice. Whoever sells needs the truth of this moment, about one row; whoever looks for a pattern needs many rows, and yesterday’s will do.',
    scenario: 'sale',
    variant: 'naive',
    check: always('19 of 20 buyers within 10 ms, answers 800 ms old at most', (run) => {
      const age = oldest(run)
      if (age > 800) return { because: `an answer was ${Math.round(age)} ms old` }
      const waitMs = slowest(run)
      if (waitMs <= 10) return undefined
      return { because: `one buyer in twenty waited ${Math.round(waitMs)} ms, behind the analyst` }
    }),
    targets: [
      { title: '19 of 20 buyers within', unit: 'ms', atMost: 10, measure: slowest },
      { title: 'oldest answer', unit: 'ms', atMost: 800, measure: oldest },
    ],
    solution: askACopySolution,
    wrong: [
      {
        title: 'An index on the age, at the till',
        told: 'behind the analyst',
        edits: wrongIndexOnAgeAtTill,
      },
      {
        title: 'Ask once, and remember the answer',
        told: 'ms old',
        edits: wrongAskOnceAndRememberAnswer,
      },
    ],
  }),

  exercise({
    id: 'changed-rows',
    title: 'Carry over what was edited, too',
    task: 'The till tells the office of rows with a greater `id` than the last it knows [7]. For weeks the copy looks right; then somebody compares. Let changed rows arrive as well. Why did nobody notice sooner?',
    hint: 'Every change gives a row the next `version`, and there is an index on it. `mark` is what the office asks from next time.',
    answer:
      'The numbers that people compare first were right: how many customers there are, and who is new. An edit moves an average by a hair. A copy has to be *checked* against its original now and then, value by value, since nothing about it fails.',
    scenario: 'correction',
    variant: 'by-id',
    check: eventually('a corrected age is right in the copy', (run) => {
      const here = run.table('till', 'customers').find(({ id }) => id === 421)!.age
      const there = run.table('office', 'age')[0].list[420]
      return here === there
        ? undefined
        : { because: `customer 421 is ${here}, and ${there} in the copy` }
    }),
    solution: changedRowsSolution,
    wrong: [
      {
        title: 'Copy all of it each time',
        told: 'behind a statement that read',
        edits: wrongCopyAllOfItEachTime,
      },
      {
        title: 'Copy the last five hundred again',
        told: 'in the copy',
        edits: wrongCopyLastFiveHundredAgain,
      },
    ],
  }),

  exercise({
    id: 'all-about-one',
    title: 'The wrong store for one customer',
    task: 'The office shows all about one customer, and reads four columns for it. Let `profile` touch 5 pages at most, with nothing missing. What would selling cost on columns?',
    hint: 'Somebody has these four numbers side by side. `profile` in `office.ts` can ask for them.',
    answer:
      'A new customer would be four writes in four places instead of one, and each sale two. Rows keep together what is used together at the till; columns keep together what is used together in the office.',
    scenario: 'questions',
    check: always('all about one customer from 5 pages at most', (run) => {
      const asked = run.requests().filter(({ method }) => method === 'profile')
      const customers = run.table('till', 'customers')
      for (const { event, request, result, payload } of asked) {
        const missing = names.find((name) => result?.[name] === undefined)
        if (missing) return { event, because: `\`${missing}\` is missing` }
        const customer = customers.find(({ id }) => id === payload.id)!
        const wrong = names.find((name) => result[name] !== customer[name])
        if (wrong)
          return {
            event,
            because: `${wrong} is said to be ${result[wrong]}, not ${customer[wrong]}`,
          }
        const pages = run
          .events('execute')
          .filter((it) => it.request === request && it.payload?.pages)
          .reduce((sum, { payload }) => sum + payload.pages, 0)
        if (pages > 5) return { event, because: `it took ${pages} pages` }
      }
      return undefined
    }),
    solution: allAboutOneSolution,
    wrong: [
      {
        title: 'Ask for the first two only',
        told: 'is missing',
        edits: wrongAskForFirstTwoOnly,
      },
      {
        title: 'Ask all columns at once',
        told: 'it took',
        edits: wrongAskAllColumnsAtOnce,
      },
    ],
  }),
]
