import { always, eventually, exercise, type Run } from 'orrery'
import inBatchesSolution from './exercises/in-batches/solution.patch'
import wrongAddBatchAndLeaveRest from './exercises/in-batches/wrong-add-batch-and-leave-rest.patch'
import wrongCollectDifferencesInMemory from './exercises/in-batches/wrong-collect-differences-in-memory.patch'
import oneStarNeedsWordsSolution from './exercises/one-star-needs-words/solution.patch'
import wrongLeaveItOutOfPage from './exercises/one-star-needs-words/wrong-leave-it-out-of-page.patch'
import wrongLeaveItToConstraint from './exercises/one-star-needs-words/wrong-leave-it-to-constraint.patch'
import wrongLookAtNewReviewsOnly from './exercises/one-star-needs-words/wrong-look-at-new-reviews-only.patch'
import wrongKeepItUntilEventComes from './exercises/spare-the-database/wrong-keep-it-until-event-comes.patch'
import wrongKeepPageForMinute from './exercises/spare-the-database/wrong-keep-page-for-minute.patch'
import starsApartSolution from './exercises/stars-apart/solution.patch'
import wrongAskServiceThatHasReviews from './exercises/stars-apart/wrong-ask-service-that-has-reviews.patch'
import wrongBeginWithBest from './exercises/stars-apart/wrong-begin-with-best.patch'
import wrongCountLinesThatAreAtHand from './exercises/stars-apart/wrong-count-lines-that-are-at-hand.patch'

/** Statements of products that change the table of ratings. */
const ratingWrites = (run: Run) =>
  run.events('query').filter(({ instance, name }) => {
    return instance.startsWith('products') && /(update|into|from)\s+ratings\b/i.test(name)
      ? !/^\s*select/i.test(name)
      : false
  })

const most = { queries: 60, ageMs: 1_000 }
/** Statements of products for a hundred pages. */
function queries(run: Run) {
  const own = run.events('query').filter(({ instance }) => instance.startsWith('products'))
  return Math.round((100 * own.length) / run.calls('products', 'page').length)
}
/** The longest time since a product really had as many reviews as its page said. */
function ageMs(run: Run) {
  const productOf = new Map(run.table('reviews', 'orders').map((it) => [it.id, it.product]))
  const changes = run.calls('reviews').filter(({ result }) => result?.accepted)
  const ages = run.calls('products', 'page').map(({ payload, result, endMs = run.endMs }) => {
    const reviewed = new Set<string>()
    let trueUntilMs = 0
    for (const { payload: review, sentMs } of changes) {
      if (sentMs > endMs || productOf.get(review.order) !== payload.product) continue
      if (reviewed.size === result?.reviews) trueUntilMs = sentMs
      if (review.rating === null) reviewed.delete(review.order)
      else reviewed.add(review.order)
    }
    return reviewed.size === result?.reviews ? 0 : endMs - trueUntilMs
  })
  return Math.round(Math.max(0, ...ages))
}
const inProducts = (find: string, put: string) => ({ file: 'products.ts', find, put })
const keepFor = (ms: number) => [
  inProducts('// [4]', 'const kept = new Map<string, { page: object; atMs: number }>()\n\n// [4]'),
  inProducts(
    '// rendering\n',
    `// rendering\n  const last = kept.get(product)\n  if (last && Date.now() - last.atMs < ${ms}) return last.page\n`,
  ),
  inProducts('return { reviews, average', 'const page = { reviews, average'),
  inProducts(' }\n})', ' }\n  kept.set(product, { page, atMs: Date.now() })\n  return page\n})'),
]

export default [
  exercise({
    id: 'stars-apart',
    title: 'How many gave five, how many gave one?',
    task: 'The page should show `stars`, the number of reviews for one to five stars, as an array of five. Add it to the answer of `page`. Did the write side have to know? Then say which of two places you worked it out in, when it is asked or when it changes, and from which traffic on you would move it.',
    hint: '`page` in `products.ts`, at [6], reads two tables and could read a third time: `review_lines` has every rating. Its `lines` are the first five only.',
    answer:
      'It did not; the read side has all it needs. Counted when it is asked, it costs each reader a look through the product’s lines. As soon as there are more readers than reviews, and there always are, five more columns in `ratings` are cheaper: the same move as for the average.',
    scenario: 'quiet',
    trials: [{ scenario: 'copies' }],
    check: eventually(
      'each page has five numbers, from one star to five, for all reviews',
      (run) => {
        const pages = run.calls('products', 'page').filter(({ outcome }) => outcome === 'ok')
        for (const { result, event, payload } of pages) {
          const stars: unknown = result.stars
          if (!Array.isArray(stars) || stars.length !== 5)
            return { event, because: 'a page has no `stars` of five numbers' }
          const sum = stars.reduce((total: number, n: number) => total + n, 0)
          // Two look-ups are two moments: a review may come in between.
          if (Math.abs(sum - result.reviews) > 1) {
            const shown = `the page of the ${payload.product} has ${result.reviews} reviews`
            return { event, because: `${shown}, and stars for ${sum} of them` }
          }
          const all = stars.reduce((total: number, n: number, i: number) => total + n * (i + 1), 0)
          const average = result.average ?? 0
          // For the same reason one review may just have been edited.
          if (sum > 0 && sum === result.reviews && Math.abs(all - sum * average) > 4.1) {
            const [is, due] = [all / sum, average].map((mean) => mean.toFixed(1))
            return { event, because: `these stars have an average of ${is}, the page says ${due}` }
          }
        }
        return undefined
      },
    ),
    solution: starsApartSolution,
    wrong: [
      {
        title: 'Count the lines that are at hand',
        told: 'and stars for 5 of them',
        edits: wrongCountLinesThatAreAtHand,
      },
      {
        title: 'Begin with the best',
        told: 'these stars have an average of',
        edits: wrongBeginWithBest,
      },
      {
        title: 'Ask the service that has the reviews',
        told: 'asked reviews for stars',
        edits: wrongAskServiceThatHasReviews,
      },
    ],
  }),

  exercise({
    id: 'in-batches',
    title: 'Work the averages out twice a second',
    task: 'With ten thousand reviews a minute, one row a product is written over ten thousand times. Store the lines at once, and work out `ratings` every 500 ms from them. Rerun: what did the page show in between that was not true, and would a shop mind?',
    hint: 'At [5] in `products.ts` the second statement writes `ratings`. One statement in `every(500, …)` can do it for all products, from `review_lines` with a `group by`.',
    answer:
      'New lines beside an average that does not count them yet. A shop would not mind, nobody checks the sum. What it would mind is an average that never comes right again; worked out from the lines, each half second mends whatever went wrong before.',
    scenario: 'quiet',
    trials: [{ scenario: 'copies' }],
    check: always('no instance writes `ratings` more often than twice a second', (run) => {
      const last = new Map<string, number>()
      const writes = ratingWrites(run)
      if (writes.length === 0) return { because: '`ratings` was never written' }
      for (const { instance, atMs, event } of writes) {
        const gapMs = atMs - (last.get(instance) ?? 0)
        last.set(instance, atMs)
        // One batch may take a few statements.
        if (gapMs < 40 || gapMs > 400) continue
        const because = `${instance} wrote \`ratings\` again after ${Math.round(gapMs)} ms, when the next review came`
        return { event, because }
      }
      return undefined
    }),
    solution: inBatchesSolution,
    wrong: [
      {
        title: 'Add the batch, and leave the rest',
        told: 'when the next review came',
        edits: wrongAddBatchAndLeaveRest,
      },
      {
        title: 'Collect the differences in memory',
        told: 'the page of the',
        edits: wrongCollectDifferencesInMemory,
      },
    ],
  }),

  exercise({
    id: 'one-star-needs-words',
    title: 'A stricter rule',
    task: 'From now on a review of one star needs at least ten characters of text; anything shorter is rejected. Which files did you change? Which would you have had to look through if pages and reviews were one model?',
    hint: '`command` in `reviews.ts` holds the rules for all three commands, one line each. A withdrawal has no rating.',
    answer:
      'One file. With one model every page, list and average would be a query over the same tables, and each might have to know that old reviews do not follow the new rule.',
    scenario: 'quiet',
    trials: [{ scenario: 'sale', seeds: 10, knobs: { readRate: 40 } }],
    check: always('one star needs ten characters, whoever gives it and when', (run) => {
      for (const { method, payload, result, outcome, error, event } of run.requests()) {
        if (!/^(post|edit)Review$/.test(method)) continue
        if (payload.rating !== 1 || payload.text.length >= 10) continue
        const which = method === 'postReview' ? 'a new' : 'a changed'
        if (result?.accepted)
          return { event, because: `in ${which} review “${payload.text}” was enough for one star` }
        if (outcome === 'failed')
          return {
            event,
            because: `who wrote “${payload.text}” got an error, not a reason: ${error}`,
          }
      }
      return undefined
    }),
    solution: oneStarNeedsWordsSolution,
    wrong: [
      {
        title: 'Look at new reviews only',
        told: 'in a changed review',
        edits: wrongLookAtNewReviewsOnly,
      },
      {
        title: 'Leave it to a constraint',
        told: 'got an error, not a reason',
        edits: wrongLeaveItToConstraint,
      },
      {
        title: 'Leave it out of the page',
        told: 'in a new review',
        edits: wrongLeaveItOutOfPage,
      },
    ],
  }),

  exercise({
    id: 'spare-the-database',
    title: 'The same three pages, all day',
    task: 'In *sale* every page costs two look-ups, and nearly all find what the last one found. Targets: products sends its database at most 60 statements for 100 pages, and no page’s number of reviews is more than a second out of date. Why may the read side do this, and the write side not?',
    hint: '`page` in `products.ts` [6] could remember what it answered. There are three instances, and each event reaches only one of them.',
    answer:
      'A page is late already, and nothing is decided by it: a copy in memory is one more read model, a little later still. The write side decides. From an old copy it would accept what its rules forbid, and no later event would mend that.',
    scenario: 'sale',
    targets: [
      { title: 'Statements for 100 pages', atMost: most.queries, measure: queries },
      { title: 'The page most out of date', unit: 'ms', atMost: most.ageMs, measure: ageMs },
    ],
    check: always('pages cost few statements, and are a second old at most', (run) => {
      const [count, ms] = [queries(run), ageMs(run)]
      if (count > most.queries) return { because: `100 pages cost ${count} statements` }
      return ms > most.ageMs
        ? { because: `an instance showed a page ${ms} ms out of date` }
        : undefined
    }),
    // This solution changes part of a line that an earlier solution also changes. A patch matches
    // whole lines, so it would not apply on top of that solution.
    solution: keepFor(250),
    wrong: [
      { title: 'Keep a page for a minute', told: 'out of date', edits: wrongKeepPageForMinute },
      {
        title: 'Keep it until an event comes',
        told: 'out of date',
        edits: wrongKeepItUntilEventComes,
      },
    ],
  }),
]
