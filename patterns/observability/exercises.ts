import { always, drop, exercise, type Run } from 'orrery'
import askAtOnceSolution from './exercises/ask-at-once/solution.patch'
import wrongAskOneAndCountAnswerTwice from './exercises/ask-at-once/wrong-ask-one-and-count-answer-twice.patch'
import wrongDoNotWaitForThem from './exercises/ask-at-once/wrong-do-not-wait-for-them.patch'
import wrongTakeFirstAnswer from './exercises/ask-at-once/wrong-take-first-answer.patch'
import passItOnSolution from './exercises/pass-it-on/solution.patch'
import wrongLogMore from './exercises/pass-it-on/wrong-log-more.patch'
import wrongSearchByTimeInstead from './exercises/pass-it-on/wrong-search-by-time-instead.patch'
import wrongThirdOrderIsThirdRequest from './exercises/pass-it-on/wrong-third-order-is-third-request.patch'
import whatBuyersFeelSolution from './exercises/what-buyers-feel/solution.patch'
import wrongRingAbove50Already from './exercises/what-buyers-feel/wrong-ring-above-50-already.patch'
import wrongRingAtEverySlowCheckout from './exercises/what-buyers-feel/wrong-ring-at-every-slow-checkout.patch'
import wrongRingWhenSomebodyWaits from './exercises/what-buyers-feel/wrong-ring-when-somebody-waits.patch'

/** What searches for buyers who had an answer brought. */
const found = (run: Run) => {
  const ids = new Set(run.calls('gateway', 'checkout').map(({ result }) => result?.id))
  const searches = run.calls('collector', 'find').filter(({ payload }) => ids.has(payload.id))
  return searches.map(({ endEvent, payload, result }) => {
    const spans = (result ?? []) as readonly { service: string }[]
    return {
      event: endEvent,
      id: payload.id,
      lines: spans.length,
      services: new Set(spans.map((span) => span.service)),
    }
  })
}

/** When the alarm first rang; undefined if it never did. */
const ring = (run: Run) =>
  run.events('state').find(({ name, payload }) => name === 'alert' && payload === 'firing')
const slow = (run: Run) =>
  run.calls('gateway', 'checkout').filter(({ latencyMs = 0 }) => latencyMs > 1_000)

export default [
  exercise({
    id: 'pass-it-on',
    title: 'Pass the id on',
    task: 'Support searches for `req-1` and finds half of the services. Mend that in the order service. Why may nobody but the edge invent ids?',
    hint: '`order.ts` is told an `id`, and tells payment, inventory and shipping a `number`. Nothing else in the system has to change.',
    answer:
      'An id is worth something if all who worked for one request say the same. Whoever invents another begins a second story, and nobody can tell that the two belong together. The order may well have a number of its own: then log both in one line, and pass on the request’s.',
    scenario: 'one-is-slow',
    variant: 'naive',
    // A checkout that never becomes an order: from then on the two numbers differ.
    trials: [{ faults: [drop('gateway', 'order', 1)], seeds: 1 }],
    check: always('a search finds all six services, and their lines alone', (run) => {
      for (const { event, id, lines, services } of found(run)) {
        if (services.size < 6)
          return { event, because: `${id} is still found in ${services.size} of 6 services only` }
        if (lines > 6)
          return { event, because: `${lines} lines are found for ${id}: some are of other buyers` }
      }
      return undefined
    }),
    solution: passItOnSolution,
    wrong: [
      {
        title: 'Search by time instead',
        told: 'some are of other buyers',
        edits: wrongSearchByTimeInstead,
      },
      {
        title: 'The third order is the third request',
        told: 'of 6 services only',
        edits: wrongThirdOrderIsThirdRequest,
      },
      {
        title: 'Log more',
        told: 'of 6 services only',
        edits: wrongLogMore,
      },
    ],
  }),

  exercise({
    id: 'what-buyers-feel',
    title: 'Ring for what buyers feel',
    task: 'Checkout takes five seconds, and the alarm is silent. Have the monitor ring within 30 s, but neither for three busy minutes nor for one slow checkout. Why is the wait of customers the better alarm?',
    hint: 'The monitor knows how long buyers waited: it draws `waitedMs`, and does nothing else with it. One slow checkout is seen at one of its visits, a slow supplier at each.',
    answer:
      'It is what one wants to prevent, whatever the cause: a supplier, a lock, a full queue, a cut line. A busy processor is one cause of many, and may be no trouble at all: payment was busy for minutes and nobody waited. Causes belong on the dashboard that is opened after the alarm.',
    scenario: 'one-is-slow',
    targets: [
      {
        title: 'From the first slow checkout to the alarm',
        unit: 's',
        atMost: 30,
        measure: (run) => ((ring(run)?.atMs ?? Number.NaN) - (slow(run)[0]?.sentMs ?? 0)) / 1_000,
      },
    ],
    trials: [
      { scenario: 'busy-for-minutes', seeds: 1 },
      // Only the one payment that the bank looks at is slow.
      { knobs: { supplierMs: 100 }, seeds: 2 },
      { knobs: { supplierMs: 1_500 }, seeds: 1 },
    ],
    check: always('the alarm rings for a slow supplier, and not for one slow checkout', (run) => {
      const first = slow(run)[0]
      const rang = ring(run)
      if (first && slow(run).length === 1 && rang)
        return {
          event: rang.event,
          because: 'one checkout was slow, and somebody was woken for it',
        }
      if (slow(run).length < 2 || (rang && rang.atMs - first!.sentMs <= 30_000)) return undefined
      return { event: first!.endEvent, because: 'buyers waited for seconds, and nobody was called' }
    }),
    solution: whatBuyersFeelSolution,
    wrong: [
      {
        title: 'Ring above 50 % already',
        told: 'nobody was called',
        edits: wrongRingAbove50Already,
      },
      {
        title: 'Ring when somebody waits for ten seconds',
        told: 'nobody was called',
        edits: wrongRingWhenSomebodyWaits,
      },
      {
        title: 'Ring at every slow checkout',
        told: 'somebody was woken for it',
        edits: wrongRingAtEverySlowCheckout,
      },
    ],
  }),

  exercise({
    id: 'ask-at-once',
    title: 'Read the gain before you run it',
    task: 'Inventory asks two suppliers in turn. Look at one checkout in *Trace*, say how long it will take if both are asked at once, and then do it. Why are all bars together now longer than the request?',
    hint: '`reserve` in `inventory.ts` waits for one answer before it asks for the next.',
    answer:
      'The two waits lie side by side: 2.5 s pass once and are counted twice. So a sum of bars is no duration. What decides is the longest way through them, the *critical path*, and only what shortens that helps.',
    scenario: 'one-is-slow',
    check: always('inventory waits for both suppliers, and for both at once', (run) => {
      for (const call of run.calls('inventory', 'reserve')) {
        const { endEvent, outcome, result, latencyMs = run.endMs } = call
        const answers = outcome === 'ok' ? (result?.answers?.length ?? 0) : 0
        if (answers !== 2)
          return { event: endEvent, because: `it went on with ${answers} of 2 answers` }
        const theirs = run.events('sleep').filter(({ instance, request }) => {
          return instance === 'inventory' && request === call.request
        })
        const theirMs = theirs.reduce((sum, { value }) => sum + value / 1_000, 0)
        if (theirMs < run.knobs.supplierMs - 20) {
          const because = `the suppliers need ${run.knobs.supplierMs} ms for the two answers, and had ${theirMs}`
          return { event: endEvent, because }
        }
        if (latencyMs > run.knobs.supplierMs / 2 + 100)
          return {
            event: endEvent,
            because: `it waited ${(latencyMs / 1_000).toFixed(1)} s, one after the other`,
          }
      }
      return undefined
    }),
    solution: askAtOnceSolution,
    wrong: [
      {
        title: 'Take the first answer',
        told: 'it went on with 1 of 2 answers',
        edits: wrongTakeFirstAnswer,
      },
      {
        title: 'Ask one, and count the answer twice',
        told: 'for the two answers, and had',
        edits: wrongAskOneAndCountAnswerTwice,
      },
      {
        title: 'Do not wait for them',
        told: 'it went on with 0 of 2 answers',
        edits: wrongDoNotWaitForThem,
      },
    ],
  }),
]
