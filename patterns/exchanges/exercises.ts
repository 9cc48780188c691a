import { always, eventually, exercise, type Run } from 'orrery'
import askForReturnsSolution from './exercises/ask-for-returns/solution.patch'
import wrongCatchWhatComesBack from './exercises/ask-for-returns/wrong-catch-what-comes-back.patch'
import wrongWaitLongerForConfirmation from './exercises/ask-for-returns/wrong-wait-longer-for-confirmation.patch'
import enoughInHandSolution from './exercises/enough-in-hand/solution.patch'
import wrongOneLetterAtTime from './exercises/enough-in-hand/wrong-one-letter-at-time.patch'
import wrongWorkOnAllEightAtOnce from './exercises/enough-in-hand/wrong-work-on-all-eight-at-once.patch'
import lostPropertySolution from './exercises/lost-property/solution.patch'
import wrongAlternateAloneWithoutQueue from './exercises/lost-property/wrong-alternate-alone-without-queue.patch'
import wrongQueueThatGetsEverything from './exercises/lost-property/wrong-queue-that-gets-everything.patch'
import ordersAndNothingElseSolution from './exercises/orders-and-nothing-else/solution.patch'
import wrongBindExactKey from './exercises/orders-and-nothing-else/wrong-bind-exact-key.patch'
import wrongStarForCountry from './exercises/orders-and-nothing-else/wrong-star-for-country.patch'

/** Queues that got a copy of a request's letter. */
const queuesOf = (run: Run) => {
  const queues = new Map<number, string[]>()
  for (const { request, name } of run.events('route')) {
    queues.set(request, [...(queues.get(request) ?? []), name])
  }
  return queues
}
const nobodyGets = 'a letter is confirmed that nobody gets'

const most = { waiting: 3, dozenMs: 75 }
const inAccounting = (run: Run, kind: string) =>
  run.events(kind).filter(({ instance }) => instance.startsWith('accounting'))
/** An invoice is written when it is counted for its country. */
const invoices = (run: Run) =>
  inAccounting(run, 'state').filter(({ name, payload }) => name === 'home' && payload > 0)
/** Orders that have no invoice yet when the second accountant wakes. */
function waiting(run: Run) {
  const wokeMs = run.events('unpause')[0]?.atMs ?? run.endMs
  return run.requests().length - invoices(run).filter(({ atMs }) => atMs < wokeMs).length
}
const dozenMs = (run: Run) =>
  Math.ceil((invoices(run)[11]?.atMs ?? run.endMs) - run.requests()[0]!.sentMs)

export default [
  exercise({
    id: 'ask-for-returns',
    title: 'Say no when nobody listens',
    task: 'Goods that come back are announced as `return.created`, and no queue is bound to that. The customer is told that all is well. Publish with `mandatory`, so that the shop hears of it and the customer too. Why would this not have helped on the day when Europe opened?',
    hint: '`publish` in `shop.ts` [2] takes it beside `key`. What it rejects with, the handler throws, and so the call fails.',
    answer:
      'The board got a copy of each European order. `mandatory` asks whether *anybody* has one, not whether everybody has who should: the broker cannot know who that is.',
    scenario: 'changes',
    suspends: [nobodyGets],
    check: always('no customer is told yes when nobody gets the letter', (run) => {
      const queues = queuesOf(run)
      return run.requests().flatMap(({ event, method, outcome, payload: { id } }) => {
        if (method === 'placeOrder' && outcome !== 'ok') {
          return [{ event, because: `${id} was turned away, though accounting waits for it` }]
        }
        if (outcome !== 'ok' || queues.has(event)) return []
        return [{ event, because: `${id} is confirmed, and its letter lies in no queue` }]
      })
    }),
    solution: askForReturnsSolution,
    wrong: [
      {
        title: 'Catch what comes back, and log it',
        told: 'its letter lies in no queue',
        edits: wrongCatchWhatComesBack,
      },
      {
        title: 'Wait longer for the confirmation',
        told: 'its letter lies in no queue',
        edits: wrongWaitLongerForConfirmation,
      },
    ],
  }),

  exercise({
    id: 'orders-and-nothing-else',
    title: 'Orders, all of them, and nothing else',
    task: 'Accounting is sent cancellations, only to throw them away. The target: every order has an invoice, none has two, and no cancellation comes to accounting. Change bindings only. You may use more than one: why does an order that fits two of them not come twice?',
    hint: 'The pattern in `accounting.ts` [4] says how a key begins, and what may follow.',
    answer:
      'An exchange asks of each queue whether any of its bindings fits, and puts one copy in. Bindings are no subscriptions: `order.created` and `order.created.*` together do the same as `order.created.#`.',
    scenario: 'changes',
    check: always('accounting gets no cancellation', (run) => {
      const methods = new Map(run.requests().map(({ event, method }) => [event, method]))
      return run
        .deliveries('invoices')
        .filter(({ request }) => methods.get(request) === 'cancelOrder')
        .map(({ event, payload: { id } }) => {
          return { event, because: `the cancellation of ${id} came to accounting` }
        })
    }),
    solution: ordersAndNothingElseSolution,
    wrong: [
      {
        title: 'Bind the exact key',
        told: 'no letter went to accounting',
        edits: wrongBindExactKey,
      },
      {
        title: 'A star for the country',
        told: 'no letter went to accounting',
        edits: wrongStarForCountry,
      },
    ],
  }),

  exercise({
    id: 'lost-property',
    title: 'A home for what nobody wants',
    task: 'Some letters fit no binding, and are gone. Give `events` an alternate exchange, with a queue `unclaimed` behind it. Why is that often better than an error in the shop?',
    hint: 'In `shop.ts`: an exchange of type `fanout`, a queue bound to it, and its name as `alternate` where `events` is declared [1].',
    answer:
      'The shop has done its part, and its customer cannot mend a missing binding. In the queue the letter waits for somebody who can, and is there to be sent again. It needs somebody who looks: alarm on its length.',
    scenario: 'changes',
    suspends: [nobodyGets],
    check: eventually(
      'every letter lies in a queue, and the unclaimed in one of their own',
      (run) => {
        const queues = queuesOf(run)
        return run.requests().flatMap(({ event, payload: { id } }) => {
          const own = queues.get(event) ?? []
          if (own.length === 0) return [{ event, because: `a letter about ${id} lies in no queue` }]
          if (own.length === 1 || !own.includes('unclaimed')) return []
          return [{ event, because: `a letter about ${id} has its readers, and is unclaimed too` }]
        })
      },
    ),
    solution: lostPropertySolution,
    wrong: [
      {
        title: 'A queue that gets everything',
        told: 'and is unclaimed too',
        edits: wrongQueueThatGetsEverything,
      },
      {
        title: 'The alternate alone, without a queue',
        told: 'lies in no queue',
        edits: wrongAlternateAloneWithoutQueue,
      },
    ],
  }),

  exercise({
    id: 'enough-in-hand',
    title: 'Never idle, and little in hand',
    task: 'In *One accountant is away* half of the sixteen orders wait for somebody who sleeps. Targets: at most 3 wait for the sleeper, and twelve invoices are written within 75 ms of the orders. Each still takes 5 ms of work, and is written once. What would you choose if the broker were ten times as far away?',
    hint: '`consume` in `accounting.ts` [5] says how many letters an accountant holds. The broker is 1 ms away: what does an accountant do between acknowledging one letter and getting the next?',
    answer:
      'A prefetch of five. An accountant needs the letter it works on, and enough others to last while its acknowledgement goes to the broker and the next letter comes back. Here that takes 2 ms, and one more is enough; 20 ms are four letters’ work. More than that makes nobody faster, and only waits when its holder does.',
    scenario: 'stuck',
    targets: [
      { title: 'Orders that wait for the sleeper', atMost: most.waiting, measure: waiting },
      {
        title: 'Until twelve invoices are written',
        unit: 'ms',
        atMost: most.dozenMs,
        measure: dozenMs,
      },
    ],
    check: eventually('three orders wait at most, and twelve are invoiced within 75 ms', (run) => {
      const written = invoices(run)
      const orders = run.requests().length
      if (written.length !== orders)
        return { because: `${written.length} invoices were written for ${orders} orders` }
      const workUs = inAccounting(run, 'work').reduce((sum, { value }) => sum + value, 0)
      if (workUs < 5_000 * orders)
        return { because: 'an invoice takes 5 ms, and less work was done' }
      if (waiting(run) > most.waiting)
        return {
          event: written.at(-1)?.event,
          because: `${waiting(run)} orders waited for the sleeper`,
        }
      if (dozenMs(run) <= most.dozenMs) return undefined
      return {
        event: written[11]?.event,
        because: `twelve invoices took ${dozenMs(run)} ms: the one who is awake was idle in between`,
      }
    }),
    solution: enoughInHandSolution,
    wrong: [
      { title: 'One letter at a time', told: 'was idle in between', edits: wrongOneLetterAtTime },
      {
        title: 'Work on all eight at once',
        told: 'waited for the sleeper',
        edits: wrongWorkOnAllEightAtOnce,
      },
    ],
  }),
]
