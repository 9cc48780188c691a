import { always, exercise, type Run } from 'orrery'
import neighboursSolution from './exercises/neighbours/solution.patch'
import wrongBiggerIndex from './exercises/neighbours/wrong-bigger-index.patch'
import wrongFewerJoins from './exercises/neighbours/wrong-fewer-joins.patch'
import notInCirclesSolution from './exercises/not-in-circles/solution.patch'
import wrongAnotherIndex from './exercises/not-in-circles/wrong-another-index.patch'
import wrongGoTwoStepsOnly from './exercises/not-in-circles/wrong-go-two-steps-only.patch'
import twoQuestionsSolution from './exercises/two-questions/solution.patch'
import wrongColumnBesideDocument from './exercises/two-questions/wrong-column-beside-document.patch'
import wrongCopyThatNoNewPriceReaches from './exercises/two-questions/wrong-copy-that-no-new-price-reaches.patch'
import wrongIndexOnPriceInDocument from './exercises/two-questions/wrong-index-on-price-in-document.patch'

/** Pages of 8 kB that the first question of a kind touched. */
function touched(run: Run, method: string): number {
  const asked = run.requests().find((it) => it.method === method && it.outcome === 'ok')
  return run
    .events('execute')
    .filter(({ request, payload }) => request === asked?.request && payload?.pages)
    .reduce((sum, { payload }) => sum + payload.pages, 0)
}
const touches = (run: Run, method: string, most: number) => {
  const pages = touched(run, method)
  const name = method === 'page' ? 'a product page' : 'the average price'
  return pages > most ? { because: `${name} touches ${pages} pages` } : undefined
}

/** A product page without its pictures or attributes; undefined if all are whole. */
const torn = (run: Run) => {
  const found = run.calls('catalogue', 'page').find(({ outcome, result }) => {
    const { pictures = [], attributes = {} } = result ?? {}
    const isWhole = pictures.length === 5 && Object.keys(attributes).length === 16
    return outcome === 'ok' && !isWhole
  })
  return found && { event: found.event, because: 'a product page lacks pictures or attributes' }
}

export default [
  exercise({
    id: 'not-in-circles',
    title: 'Not in circles',
    task: 'In `circles` the search among friends touches 1,332 pages for 231 people. Let it touch 800 at most, and find the same people. Why do ways multiply, when people don’t?',
    hint: 'Many ways lead to one person. Postgres drops rows it has had before if `near` in `friends.ts` puts its two parts together in another way.',
    answer:
      'Each way to a person is a row, and from each row all ways go on. So visit nobody twice. That is true of a graph database as well; what it saves besides is the index at each step.',
    scenario: 'friends',
    variant: 'circles',
    check: always('few pages, and everybody is found', (run) => {
      const found = run.calls('friends', 'near')[0]?.result
      if (found !== 231) return { because: `${found} people are found, and there are 231` }
      const pages = touched(run, 'near')
      return pages > 800 ? { because: `${pages} pages are touched` } : undefined
    }),
    solution: notInCirclesSolution,
    wrong: [
      {
        title: 'Go two steps only',
        told: 'people are found',
        edits: wrongGoTwoStepsOnly,
      },
      {
        title: 'Another index',
        told: 'pages are touched',
        edits: wrongAnotherIndex,
      },
    ],
  }),

  exercise({
    id: 'two-questions',
    title: 'A page and an average',
    task: 'Targets, for `documents`: a product page touches 5 pages at most, and the average price 10. Why is it not enough to give the price a column beside the document?',
    hint: 'Postgres reads whole pages, and a page holds five documents. How many prices would fit?',
    answer:
      'A row lies together. To read its narrow column, the page with its wide one is fetched too. In a table of its own 200 prices fill a page. That is a second model of the same facts, and each new price has to reach both.',
    scenario: 'documents',
    variant: 'documents',
    targets: [
      {
        title: 'Pages for a product page',
        atMost: 5,
        measure: (run) => touched(run, 'page'),
      },
      {
        title: 'Pages for the average price',
        atMost: 10,
        measure: (run) => touched(run, 'average'),
      },
    ],
    check: always(
      'both are cheap',
      (run) => torn(run) ?? touches(run, 'page', 5) ?? touches(run, 'average', 10),
    ),
    solution: twoQuestionsSolution,
    wrong: [
      {
        title: 'A column beside the document',
        told: 'touches',
        edits: wrongColumnBesideDocument,
      },
      {
        title: 'A copy that no new price reaches',
        told: 'and the average by',
        edits: wrongCopyThatNoNewPriceReaches,
      },
      {
        title: 'An index on the price in the document',
        told: 'touches',
        edits: wrongIndexOnPriceInDocument,
      },
    ],
  }),

  exercise({
    id: 'neighbours',
    title: 'What is read together',
    task: 'In `tables` a product page touches 28 pages, since its attributes were written over the years. Let it touch 14 at most, with the same tables. Which stores do this by themselves?',
    hint: 'The indexes find all 16 attributes at once. Where do these lie? Postgres can put a table into the order of one of its indexes: `cluster`.',
    answer:
      'Wide-column stores such as Cassandra: all rows with one partition key lie together, sorted. Postgres sorts once, when told to, and what is written later goes where there is room.',
    scenario: 'tables',
    variant: 'tables',
    suspends: ['no question touches far more than its own model needs'],
    check: always(
      'a product page touches 14 pages at most, and is whole',
      (run) => torn(run) ?? touches(run, 'page', 14),
    ),
    solution: neighboursSolution,
    wrong: [
      {
        title: 'A bigger index',
        told: 'touches',
        edits: wrongBiggerIndex,
      },
      {
        title: 'Fewer joins',
        told: 'lacks pictures',
        edits: wrongFewerJoins,
      },
    ],
  }),
]
