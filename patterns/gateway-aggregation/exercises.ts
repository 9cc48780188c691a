import { always, type CallView, exercise, type Run } from 'orrery'
import aBadDaySolution from './exercises/a-bad-day/solution.patch'
import wrongDoWithoutPrice from './exercises/a-bad-day/wrong-do-without-price.patch'
import wrongTryEveryPartAgain from './exercises/a-bad-day/wrong-try-every-part-again.patch'
import wrongWaitLonger from './exercises/a-bad-day/wrong-wait-longer.patch'
import eachAloneSolution from './exercises/each-alone/solution.patch'
import wrongEveryPartMayBeMissing from './exercises/each-alone/wrong-every-part-may-be-missing.patch'
import wrongOnlyReviewsMayBeMissing from './exercises/each-alone/wrong-only-reviews-may-be-missing.patch'
import wrongWhatHasNoPriceCosts0 from './exercises/each-alone/wrong-what-has-no-price-costs-0.patch'
import oneNeedsAnotherSolution from './exercises/one-needs-another/solution.patch'
import wrongOneAfterOther from './exercises/one-needs-another/wrong-one-after-other.patch'
import wrongPriceAndStockAtOnce from './exercises/one-needs-another/wrong-price-and-stock-at-once.patch'

const pages = (run: Run) => run.requests().filter(({ method }) => method === 'page')
const waitedMs = (run: Run, { latencyMs, sentMs }: CallView) => latencyMs ?? run.endMs - sentMs
const priceOf = (id: number) => 5 * id

/** The first page that says something else than what its thing costs. */
function mispriced(run: Run) {
  for (const { endEvent: event, payload, outcome, result } of pages(run)) {
    if (outcome !== 'ok' || result.price === priceOf(payload.id)) continue
    const says = result.price === undefined ? 'has no price' : `says ${result.price} €`
    return {
      event,
      because: `article ${payload.id} costs ${priceOf(payload.id)} €, and its page ${says}`,
    }
  }
  return undefined
}

const leastServed = 98
const mostP99Ms = 280
const shown = (run: Run) => pages(run).filter(({ outcome }) => outcome === 'ok')
/** In percent, rounded down to a tenth. */
const served = (run: Run) => Math.floor((1_000 * shown(run).length) / pages(run).length) / 10
function p99Ms(run: Run) {
  const waits = pages(run).map((page) => waitedMs(run, page))
  return Math.ceil(run.percentile(waits, 0.99))
}

export default [
  exercise({
    id: 'each-alone',
    title: 'A page for every buyer',
    task: 'In `naive` one part that fails takes the page with it. Let everybody who could buy have a page. Which part must not be missing, and why not?',
    hint: '`Promise.all` in `gateway.ts` rejects as soon as one of its promises does. Give those that may be missing an answer for that case, one by one.',
    answer:
      'The price: nobody can buy without it, and a page that says nothing or 0 does harm that an error doesn’t. What a page can’t do without is no matter of technique. Somebody who knows the shop has to say it.',
    scenario: 'reviews-down',
    variant: 'naive',
    trials: [{ scenario: 'bad-day' }],
    check: always('a page is there whenever its price is, and with it', (run) => {
      const wrong = mispriced(run)
      if (wrong) return wrong
      const priced = new Set(
        run
          .calls('price')
          .filter(({ outcome }) => outcome === 'ok')
          .map(({ request }) => request),
      )
      const lost = pages(run).find(({ request, outcome }) => {
        return outcome === 'failed' && priced.has(request)
      })
      return (
        lost && {
          event: lost.endEvent,
          because: `article ${lost.payload.id} had its price, and nobody could buy it`,
        }
      )
    }),
    solution: eachAloneSolution,
    wrong: [
      {
        title: 'Every part may be missing',
        told: 'has no price',
        edits: wrongEveryPartMayBeMissing,
      },
      {
        title: 'What has no price costs 0',
        told: 'says 0 €',
        edits: wrongWhatHasNoPriceCosts0,
      },
      {
        title: 'Only reviews may be missing',
        told: 'nobody could buy it',
        edits: wrongOnlyReviewsMayBeMissing,
      },
    ],
  }),

  exercise({
    id: 'one-needs-another',
    title: 'One part needs another',
    task: 'Three colours of a chair share their reviews. Which model a chair belongs to is in the answer of stock, `model`, and reviews want it beside the `id`. Ask for it in `side-by-side`, and make nobody wait longer than necessary. What does a page take now?',
    hint: 'In `together` in `gateway.ts`, `stock` is a promise of what you need. `stock.then(…)` goes on when it is there, and price doesn’t have to wait for that.',
    answer:
      'The longest *way* through the page: stock and then reviews, 20 + 60 ms with their hops, and not the sum of all three. Price is asked meanwhile. Draw what needs what; the longest path through that drawing is the time, and everything beside it is free.',
    scenario: 'side-by-side',
    suspends: ['parts asked at once take as long as the slowest'],
    check: always('reviews know the model, and a page takes 190 ms at most', (run) => {
      for (const { event, payload } of run.calls('reviews', 'get'))
        if (payload.model !== payload.id % 10)
          return {
            event,
            because: `reviews of article ${payload.id} were asked for without its model`,
          }
      const slow = pages(run).find((page) => waitedMs(run, page) > 190)
      return (
        slow && {
          event: slow.event,
          because: `the page of article ${slow.payload.id} took ${Math.round(waitedMs(run, slow))} ms`,
        }
      )
    }),
    solution: oneNeedsAnotherSolution,
    wrong: [
      {
        title: 'One after the other',
        told: 'took 2',
        edits: wrongOneAfterOther,
      },
      {
        title: 'Price and stock at once, then reviews',
        told: 'took 19',
        edits: wrongPriceAndStockAtOnce,
      },
    ],
  }),

  exercise({
    id: 'a-bad-day',
    title: 'A bad day',
    task: 'Targets, for `bad-day`: 98 of 100 visitors get a page, and 99 of 100 wait 280 ms at most, also while reviews hang. Why not simply try everything again?',
    hint: 'In `gateway.ts` a page is lost only when its price fails, which takes 30 ms, and a page may wait for 150. What could be done with the rest?',
    answer:
      'A second try costs what the first one took. Price fails after 30 ms, so there is time for another, and 5 % of 5 % is next to nothing. Reviews that hang use up the whole limit, and a second try would use it up again, for a part that the page can do without.',
    scenario: 'bad-day',
    targets: [
      { title: 'Visitors who get a page', unit: '%', atLeast: leastServed, measure: served },
      { title: 'P99 of pages', unit: 'ms', atMost: mostP99Ms, measure: p99Ms },
    ],
    check: always('98 % get a page, and 99 % wait 280 ms at most', (run) => {
      const wrong = mispriced(run)
      if (wrong) return wrong
      if (served(run) < leastServed) return { because: `only ${served(run)} % got a page` }
      if (p99Ms(run) > mostP99Ms) return { because: `one in a hundred waited ${p99Ms(run)} ms` }
      const dropped = ['stock', 'reviews'].find(
        (part) => !shown(run).some(({ result }) => part in result),
      )
      return dropped ? { because: `no page shows its ${dropped} any more` } : undefined
    }),
    solution: aBadDaySolution,
    wrong: [
      {
        title: 'Try every part again',
        told: 'one in a hundred waited',
        edits: wrongTryEveryPartAgain,
      },
      {
        title: 'Wait longer',
        told: 'got a page',
        edits: wrongWaitLonger,
      },
      {
        title: 'Do without the price',
        told: 'has no price',
        edits: wrongDoWithoutPrice,
      },
    ],
  }),
]
