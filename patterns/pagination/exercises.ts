import { always, type CallView, eventually, exercise, type Run } from 'orrery'
import largestFirstSolution from './exercises/largest-first/solution.patch'
import wrongGoOnWithSameAmount from './exercises/largest-first/wrong-go-on-with-same-amount.patch'
import wrongGoOnWithSmallerAmounts from './exercises/largest-first/wrong-go-on-with-smaller-amounts.patch'
import previousPageSolution from './exercises/previous-page/solution.patch'
import wrongOffsetJustForGoingBack from './exercises/previous-page/wrong-offset-just-for-going-back.patch'
import wrongServerRemembersWhereOneWas from './exercises/previous-page/wrong-server-remembers-where-one-was.patch'
import soonAndSmallSolution from './exercises/soon-and-small/solution.patch'
import soonAndSmallWrongAllOnOnePage from './exercises/soon-and-small/wrong-all-on-one-page.patch'
import wrongDoNotPause from './exercises/soon-and-small/wrong-do-not-pause.patch'
import whatCameMeanwhileSolution from './exercises/what-came-meanwhile/solution.patch'
import wrongAllOnOnePage from './exercises/what-came-meanwhile/wrong-all-on-one-page.patch'
import wrongTurnEachPageRound from './exercises/what-came-meanwhile/wrong-turn-each-page-round.patch'

const pagesOf = (run: Run, { request }: CallView) =>
  run.calls('payments', 'list').filter((call) => call.request === request && call.outcome === 'ok')

const idsOf = ({ result }: CallView): number[] =>
  result.payments.map(({ id }: { id: number }) => id)

/** The most rows that Postgres touched for one page, and where; 0 if it was not asked. */
function mostTouched(run: Run): { rows: number; event: number } {
  const most = { rows: 0, event: 0 }
  const look = (plan: { 'Actual Rows': number; Plans?: never[] }, event: number): void => {
    for (const part of plan.Plans ?? []) look(part, event)
    if (plan['Actual Rows'] > most.rows) Object.assign(most, { rows: plan['Actual Rows'], event })
  }
  for (const { payload, event } of run.events('rows')) {
    const plan = payload?.[0]?.['QUERY PLAN']
    if (plan) look(plan[0].Plan, event)
  }
  return most
}

const mostReadingMs = 1_500
const mostRows = 250
const readingMs = (run: Run) => Math.ceil(run.calls('reader', 'addUp')[0]?.latencyMs ?? run.endMs)

export default [
  exercise({
    id: 'what-came-meanwhile',
    title: 'Read what came meanwhile, too',
    task: 'The accountant’s sum lacks what was paid while the program read. Have `list` begin with the oldest payment. Why can a list that begins with the newest never be complete, however it is cut into pages?',
    hint: 'In `payments.ts` the query at [3] says which way it goes, twice: in `where` and in `order by`. And the first page now begins after number 0.',
    answer:
      'What is new comes in at the top, and the reader walks away from there. Read from the oldest, the new payments lie ahead of it, and the last page ends with the last payment. (With many writers at once a number can become visible after a higher one: a reader that lives on for months has to stay a little behind.)',
    scenario: 'sales',
    trials: [{ scenario: 'cancellations' }],
    check: eventually('what was paid before the last page is added up', (run) => {
      const reading = run.calls('reader', 'addUp')[0]
      const pages = reading ? pagesOf(run, reading) : []
      const large = pages.find(({ result }) => result.payments.length > 20)
      if (large)
        return {
          event: large.event,
          because: `${large.result.payments.length} payments were on one page`,
        }
      const read = new Set(pages.flatMap(idsOf))
      const lastMs = pages.at(-1)?.sentMs ?? 0
      const sales = run.calls('payments', 'pay')
      const missed = sales.filter(
        ({ endMs = run.endMs }, at) => endMs < lastMs && !read.has(run.knobs.payments + at + 1),
      )
      return (
        missed[0] && {
          event: missed[0].event,
          because: `payments that came while it read, and were on no page: ${missed.length}`,
        }
      )
    }),
    solution: whatCameMeanwhileSolution,
    wrong: [
      {
        title: 'Turn each page round',
        told: 'and were on no page',
        edits: wrongTurnEachPageRound,
      },
      {
        title: 'All on one page',
        told: 'were on one page',
        edits: wrongAllOnOnePage,
      },
    ],
  }),

  exercise({
    id: 'largest-first',
    title: 'The largest first',
    task: 'The accountant wants the largest payments first. Many amounts occur several times, and a page can end in the middle of them. Why does it suffice that the *last* thing you sort by is unique?',
    hint: 'After which payment does the next page begin? The token at [2] in `payments.ts` has to say enough to answer that. Postgres compares rows as well: `(a, b) < (1, 2)`.',
    answer:
      'Whatever the amounts leave open, the number decides: each payment has one place in the order, so “after this one” is clear. And `(amount, id) < ($1, $2)` is one range of one index; the same written with `or` often isn’t.',
    scenario: 'sales',
    trials: [{ scenario: 'cancellations' }],
    check: always('the amounts go down', (run) => {
      const [reading] = run.calls('reader', 'addUp')
      let before = Number.POSITIVE_INFINITY
      for (const { result, event } of reading ? pagesOf(run, reading) : [])
        for (const { id, amount } of result.payments) {
          if (amount > before)
            return { event, because: `payment ${id} of ${amount} came after one of ${before}` }
          before = amount
        }
      return undefined
    }),
    solution: largestFirstSolution,
    wrong: [
      {
        title: 'Go on with smaller amounts',
        told: 'and on no page',
        edits: wrongGoOnWithSmallerAmounts,
      },
      {
        title: 'Go on with the same amount',
        told: 'was added up 2 times',
        edits: wrongGoOnWithSameAmount,
      },
    ],
  }),

  exercise({
    id: 'previous-page',
    title: 'Back',
    task: 'People want to go back. Reach this: each answer has a `previous` beside `next` that leads to the page before, whoever leafs and whatever is sold meanwhile, and no page touches more than 21 rows. Why is the order turned round in SQL, and then again in the code?',
    hint: 'A token may also say which way to go. The page before is the 20 payments right above the first one of this page: which 20 does `where id > $1 order by id desc` give?',
    answer:
      '`limit` keeps the beginning of what is sorted. Sorted from the newest, the beginning is the top of the whole list; sorted from the oldest, it is what lies next to this page. Then the rows are right and upside down, so the code turns them.',
    scenario: 'leafing',
    check: always('back leads to the page before, for 21 rows at most', (run) => {
      const { rows, event } = mostTouched(run)
      if (rows === 0) return { because: 'Postgres was not asked what it touches' }
      if (rows > 21) return { event, because: `${rows} rows were touched for one page` }
      for (const leafing of run.calls('reader', 'leaf')) {
        const pages = pagesOf(run, leafing)
        const seen = pages.slice(0, 1)
        let at = 0
        for (const [nth, step] of leafing.payload.steps.entries()) {
          at += step === 'next' ? 1 : -1
          const page = pages[nth + 1]
          if (!page) return { event: leafing.event, because: `there was no page ${at + 1}` }
          const expected = seen[at]
          if (expected && String(idsOf(expected)) !== String(idsOf(page)))
            return {
              event: page.endEvent,
              because: `page ${at + 1} began with payment ${idsOf(expected)[0]}, and now with ${idsOf(page)[0]}`,
            }
          seen[at] = page
        }
      }
      return undefined
    }),
    solution: previousPageSolution,
    wrong: [
      {
        title: 'An offset, just for going back',
        told: 'rows were touched for one page',
        edits: wrongOffsetJustForGoingBack,
      },
      {
        title: 'The server remembers where one was',
        told: 'and now with',
        edits: wrongServerRemembersWhereOneWas,
      },
    ],
  }),

  exercise({
    id: 'soon-and-small',
    title: 'Soon done, in small steps',
    task: 'Adding up two thousand payments takes 4 s. Targets: it takes 1.5 s at most, and no page touches more than 250 rows. Ten pages a second are allowed, as before. Why can’t the reader ask for four pages at the same time?',
    hint: '`addUp` in `reader.ts` mostly waits for its next turn. How many turns fit into 1.5 s, and what does each have to bring?',
    answer:
      'The token for a page comes with the page before it. That is the price of beginning after a payment: offsets could be worked out beforehand. What is left is the size of a page, and a server sets a limit to that, since it reads, holds and sends a page in one piece while others wait.',
    scenario: 'deep',
    targets: [
      { title: 'time to add up', unit: 'ms', atMost: mostReadingMs, measure: readingMs },
      { title: 'rows for a page', atMost: mostRows, measure: (run) => mostTouched(run).rows },
    ],
    check: eventually('all is added up in 1.5 s, for 250 rows a page at most', (run) => {
      const { rows, event } = mostTouched(run)
      if (rows === 0) return { because: 'Postgres was not asked what it touches' }
      if (rows > mostRows) return { event, because: `${rows} rows were touched for one page` }
      const [reading] = run.calls('reader', 'addUp')
      if (reading?.result?.count !== run.knobs.payments)
        return { because: 'the accountant was not told of every payment once' }
      const pages = run.calls('payments', 'list')
      const early = pages.slice(10).find(({ sentMs }, at) => sentMs - pages[at]!.sentMs < 999)
      if (early) return { event: early.event, because: 'more than ten pages were read in a second' }
      const tookMs = readingMs(run)
      return tookMs > mostReadingMs ? { because: `adding up took ${tookMs} ms` } : undefined
    }),
    solution: soonAndSmallSolution,
    wrong: [
      { title: 'All on one page', told: 'rows were touched', edits: soonAndSmallWrongAllOnOnePage },
      { title: 'Do not pause', told: 'more than ten pages', edits: wrongDoNotPause },
    ],
  }),
]
