/**
 * Declares the exercises. The reference is docs/author/exercises.md. The starting code, the
 * solutions, and the wrong answers of each exercise are the patches in exercises/<id>/, which the
 * `patch` command writes. A differently built solution shows that the check grades behavior and not
 * one design.
 */
import {
  always,
  type CallView,
  crash,
  delay,
  exercise,
  formatMs,
  forRequirement,
  pause,
  type Run,
  type Witness,
} from 'orrery'
import {
  findConcurrentCalls,
  findExcessCalls,
  findStalePrices,
  getAgeMs,
  listPricingCalls,
  listRequestsOutsideOutages,
  listSuccesses,
  toleranceMs,
} from './checks.ts'

// An answer must also pass the lab's checks, so every exercise states what they require. The app
// collapses these constraints. A plain sentence is an assumption that no check tests by itself.
const commonConstraints = [
  'The age of a price counts from its `pricedAtMs` until the shop returns it.',
  'Keep the 500 ms timeout, because `pricing` can be slow.',
  { text: 'The shop returns the quotes from `pricing` unchanged.', checks: ['correct-prices'] },
  { text: 'No request fails outside an outage of `pricing`.', checks: ['no-failed-requests'] },
  {
    text: 'In a run without an outage, at most a third of the requests reach `pricing`.',
    checks: ['pricing-load'],
  },
]

// The tasks, the targets, and the checks share these limits.
const ttlMs = 1_000
const maxPricingCalls = 60
const maxStaleMs = 2_000

// If one check tests several items, its witnesses name them by `id`.
const freshPrices = { id: 'fresh-prices', text: `No price is more than ${ttlMs} ms old.` }

// No default trial has a slow dependency. In this one, a call almost reaches its timeout.
const slowResponse = { faults: [delay('pricing', 'shop', 1, 450)] }

const findExpiredPrices = (requests: readonly CallView[]): Witness[] =>
  forRequirement('fresh-prices', findStalePrices(requests, ttlMs, 'endMs'))

function checkExpiry(run: Run): Witness[] {
  const excessCalls = run.scenario === 'steady-traffic' ? findExcessCalls(run, maxPricingCalls) : []
  return [...findExpiredPrices(run.requests()), ...forRequirement('few-calls', excessCalls)]
}

function checkCoalescing(run: Run): Witness[] {
  return [...findConcurrentCalls(run), ...findExpiredPrices(run.requests())]
}

/** Finds the failed requests for which the shop had received a recent enough price. */
function findAvoidableFailures(run: Run): Witness[] {
  const quotes = listSuccesses(listPricingCalls(run))
  return run.requests().flatMap(({ event, failed, payload, sentMs, endMs = run.endMs }) => {
    if (!failed) return []
    const usable = quotes.find(
      (quote) =>
        quote.payload.productId === payload.productId &&
        quote.endMs! < sentMs &&
        endMs - quote.sentMs < maxStaleMs - toleranceMs,
    )
    if (usable === undefined) return []
    const age = formatMs(sentMs - usable.sentMs)
    return {
      event,
      because: `the request failed while a ${age} old price was available; expected that price`,
    }
  })
}

function checkFallback(run: Run): Witness[] {
  return [
    ...findExpiredPrices(listRequestsOutsideOutages(run)),
    ...forRequirement('age-limit', findStalePrices(run.requests(), maxStaleMs, 'endMs')),
    ...findAvoidableFailures(run),
  ]
}

export default [
  // The first exercise is a warm-up: at most 50 words and three lines of code, solvable from the
  // lesson's core. A comment in its starting code supplies the API. It needs one wrong answer.
  exercise({
    id: 'store-the-quote',
    level: 'warm-up',
    title: 'Fill the cache',
    task: 'The shop looks in its cache, but every lookup misses. Change `load` so that later requests for the same product are hits.',
    checklist: [
      {
        text: `\`pricing\` receives at most ${maxPricingCalls} calls.`,
        checks: ['few-calls', 'pricing-load'],
      },
    ],
    hint: 'Nothing keeps the quote after `load` has returned it.',
    success: 'Each miss now fills the cache, so a product costs about one call per TTL.',
    question: 'Why does the number of calls hardly change if the traffic doubles?',
    answer:
      'The additional requests are hits. The calls depend on the number of products and the TTL.',
    scenario: 'steady-traffic',
    editable: ['shop.ts'],
    check: always('pricing receives few calls', (run) => findExcessCalls(run, maxPricingCalls), {
      id: 'few-calls',
      role: 'performance',
    }),
  }),

  exercise({
    id: 'expire-entries',
    // In a rebuild, the learner reconstructs code that the lab contains.
    level: 'rebuild',
    // The title and the task name the goal, but not the edit.
    title: 'Limit the age of cached prices',
    task: 'The shop caches each price forever. Keep its prices recent without overloading `pricing`.',
    // The checklist holds the requirements that decide the design. The app marks each one.
    checklist: [
      freshPrices,
      {
        id: 'few-calls',
        text: `\`pricing\` receives at most ${maxPricingCalls} calls in steady traffic.`,
      },
    ],
    constraints: commonConstraints,
    // These appear after success, and `answer` is the model answer to `question`.
    success: 'The age limit is the TTL of an entry.',
    question: 'Why do the two limits conflict?',
    hint: 'The cache in `shop.ts` does not record when it stored a quote.',
    answer:
      'Only a new call can replace an old price. A lower age limit therefore needs more calls: ' +
      'about one per product in each TTL, as long as the product is in demand.',
    scenario: 'steady-traffic',
    knobs: { ttlMs },
    // All other files are read-only. `editable` also turns on the default trials: the other
    // scenarios, a duplicated message, and a crash.
    editable: ['shop.ts'],
    // start.patch applies to `variant`. The solutions apply to the result.
    variant: 'naive',
    // An answer need not pass these checks of the lab. This one belongs to the next exercise.
    suspends: ['coalesced-misses'],
    trials: [slowResponse],
    // At least one exercise has targets and leaves the approach open.
    targets: [
      {
        title: 'Oldest price',
        unit: 'ms',
        // A target needs the same tolerance as the check, or the two can disagree.
        atMost: ttlMs + toleranceMs,
        measure: (run) =>
          Math.max(0, ...listSuccesses(run.requests()).map((call) => getAgeMs(call, 'endMs'))),
      },
      {
        title: 'Calls to pricing',
        atMost: maxPricingCalls,
        measure: (run) => listPricingCalls(run).length,
      },
    ],
    check: always('prices are fresh and pricing receives few calls', checkExpiry, {
      id: 'fresh-and-cheap',
      role: 'performance',
    }),
  }),

  exercise({
    id: 'coalesce-misses',
    level: 'rebuild',
    // The app links to the section of the lesson that the exercise needs.
    section: 'concurrent-misses',
    title: 'Prevent a cache stampede',
    task: 'Every request that misses the cache calls `pricing`, even if a call for the same product is in flight. Remove the duplicate calls.',
    checklist: [
      {
        text: 'Each product has at most one call in flight.',
        checks: ['no-stampede', 'coalesced-misses'],
      },
      freshPrices,
    ],
    constraints: commonConstraints,
    success: 'This is request coalescing.',
    question: 'What happens to the waiting requests if the call fails?',
    hint: '`shop.ts` stores a quote only after it arrives. What could it store before then?',
    answer:
      'If they share the call, they all receive its error. The shop must then forget the call, ' +
      'or later requests receive the same error after `pricing` has recovered.',
    scenario: 'steady-traffic',
    knobs: { ttlMs },
    editable: ['shop.ts'],
    variant: 'naive',
    trials: [slowResponse],
    check: always('prices are fresh and calls do not overlap', checkCoalescing, {
      id: 'no-stampede',
      role: 'performance',
    }),
  }),

  exercise({
    id: 'serve-stale',
    // The solution of an extension appears nowhere in the lab.
    level: 'extension',
    section: 'an-outage-of-the-source',
    title: 'Keep serving prices during an outage',
    task: 'While `pricing` is down or unresponsive, requests for expired entries fail. Return the last known price instead.',
    checklist: [
      {
        text: `During an outage, a request succeeds if the shop has a price that is at most ${maxStaleMs} ms old.`,
      },
      { id: 'age-limit', text: `No price is ever more than ${maxStaleMs} ms old.` },
      { id: 'fresh-prices', text: `Outside an outage, no price is more than ${ttlMs} ms old.` },
    ],
    constraints: [
      { text: 'Each product has at most one call in flight.', checks: ['coalesced-misses'] },
      ...commonConstraints,
    ],
    success: 'HTTP caches call this fallback `stale-if-error`.',
    question: 'For which requests would you not use this fallback?',
    hint: 'An expired entry is still in the cache when the shared call [3] fails.',
    answer:
      'Do not use it where an old value causes more harm than an error. A product page can show ' +
      'an old price, but checkout should confirm the price before it charges the customer.',
    scenario: 'pricing-outage',
    knobs: { ttlMs },
    // Without `variant` and start.patch, an exercise starts from the reference solution.
    editable: ['shop.ts'],
    suspends: ['bounded-staleness'],
    // For each clause of the task, add a trial that defeats the laziest answer.
    trials: [
      // The scenario's outage is too short to test the age limit.
      {
        scenario: 'steady-traffic',
        faults: [crash('pricing').at(500, { restartAfterMs: 3_000 })],
        seeds: 2,
      },
      // Calls to a paused service time out, and the fallback ages while the shop waits.
      { scenario: 'steady-traffic', faults: [pause('pricing').from(500).until(3_900)], seeds: 2 },
      // A second outage needs the prices that the shop received after the first one.
      { faults: [crash('pricing').at(2_400, { restartAfterMs: 800 })], seeds: 2 },
    ],
    check: always('old prices replace errors, within the age limit', checkFallback, {
      id: 'stale-if-error',
      role: 'demonstration',
    }),
    // `verify` reports each mutation of a solution that grading accepts. Improve the check or add
    // a trial. If the mutant still meets the task, list it under `equivalentMutants` instead.
  }),
]
