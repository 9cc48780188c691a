import { always, eventually, exercise, type Run } from 'orrery'
import aFurtherStepSolution from './exercises/a-further-step/solution.patch'
import wrongForEachBillThatComes from './exercises/a-further-step/wrong-for-each-bill-that-comes.patch'
import wrongWhereOrderComesIn from './exercises/a-further-step/wrong-where-order-comes-in.patch'
import expressLaneSolution from './exercises/express-lane/solution.patch'
import wrongMoreOrdersAtOnce from './exercises/express-lane/wrong-more-orders-at-once.patch'
import wrongQueueThatNobodyTakesFrom from './exercises/express-lane/wrong-queue-that-nobody-takes-from.patch'
import wrongCountOnlyWhatComesIn from './exercises/honest-no/wrong-count-only-what-comes-in.patch'
import wrongLetCustomerWaitInPlace from './exercises/honest-no/wrong-let-customer-wait-in-place.patch'

const most = { percent: 50, othersMs: 6_000 }

/** When reservation got each order, by its id. */
const begunMs = (run: Run) =>
  new Map([...run.deliveries('orders'), ...run.deliveries('express')].map((d) => [d.id, d.atMs]))

/** What orders over 250, or the others, waited for reservation on average. */
function waitMs(run: Run, isBig: boolean) {
  const begun = begunMs(run)
  const waits = [...run.published('orders'), ...run.published('express')]
    .filter(({ payload }) => payload.amount > 250 === isBig)
    .map(({ id, atMs }) => (begun.get(id) ?? run.endMs) - atMs)
  return Math.round(run.mean(waits))
}
const othersMs = (run: Run) => waitMs(run, false)
const percent = (run: Run) => Math.round((100 * waitMs(run, true)) / othersMs(run))

export default [
  exercise({
    id: 'express-lane',
    title: 'A lane for the big orders',
    task: 'Orders over 250 shall not stand in line with the bargains. Targets for the rush: on average they wait for reservation at most half as long as the others, and the others 6 s at most. If you need another queue, call it `express`. Who pays for it, and what happens when half of all orders are express?',
    hint: '`enqueue` in `front.ts` [1] names the queue: let the amount decide. In `reservation.ts` the function that `consume` gets [2] may serve two queues, if it has a name.',
    answer:
      'All the others pay. Reservation does no more than before, so whoever overtakes lets somebody wait. When half of the orders are express, there are two slow queues: a lane is fast only as long as few may use it.',
    scenario: 'spike',
    trials: [{ scenario: 'spike-three-consumers' }],
    suspends: ['the backlog drains at the consumers’ pace, in proportion to their number'],
    targets: [
      {
        title: 'Wait of big orders, against the others',
        unit: '%',
        atMost: most.percent,
        measure: percent,
      },
      { title: 'Wait of the others', unit: 'ms', atMost: most.othersMs, measure: othersMs },
    ],
    check: always('big orders wait half of the others’ time, and those not too long', (run) => {
      const begun = begunMs(run)
      const left = run.published('express').find(({ id }) => !begun.has(id))
      if (left) return { event: left.event, because: `${left.id} lies in express, untouched` }
      const [big, rest] = [waitMs(run, true), othersMs(run)]
      if (percent(run) <= most.percent && rest <= most.othersMs) return undefined
      return { because: `orders over 250 waited ${big} ms on average, the others ${rest} ms` }
    }),
    solution: expressLaneSolution,
    wrong: [
      {
        title: 'A queue that nobody takes from',
        told: 'lies in express, untouched',
        edits: wrongQueueThatNobodyTakesFrom,
      },
      {
        title: 'More orders at once',
        told: 'orders over 250 waited',
        edits: wrongMoreOrdersAtOnce,
      },
    ],
  }),

  exercise({
    id: 'honest-no',
    title: 'An honest no',
    task: 'A queue without an end promises everybody everything. Let the front refuse an order while a hundred are unfinished. For that it has to hear of those that are done: let mail say so, over a queue. What is better about an error now than about a mail in ten minutes, and for whom?',
    hint: '`mail.ts` is the end of the line: let it enqueue into `finished`, and let `front.ts` count what comes from there beside what it has `taken`.',
    answer:
      'The customer can decide: wait, come back, or buy elsewhere. Those already in line keep a promise that can be kept. The shop loses an order today in place of a customer.',
    scenario: 'spike',
    suspends: ['every customer has a yes within 250 ms'],
    check: eventually(
      'some are refused, but only while a hundred are unfinished, and nobody needs 5.5 s',
      (run) => {
        const taken = [...run.published('orders'), ...run.published('express')]
        const sent = new Map(run.deliveries('mails').map(({ id, atMs }) => [id, atMs]))
        const endOf = (id: string) => sent.get(id) ?? run.endMs
        const slow = taken.find(({ id, atMs }) => endOf(id) - atMs > 5_500)
        const refused = run.requests().filter(({ outcome }) => outcome === 'failed')
        if (refused.length === 0)
          return { event: slow?.event, because: 'nobody was refused, however long the line was' }
        for (const { event, sentMs, payload } of refused) {
          const open = taken.filter(({ id, atMs }) => atMs <= sentMs && endOf(id) > sentMs).length
          // Word of the last ones may be under way.
          if (open < 95)
            return { event, because: `${payload.id} was refused while ${open} were unfinished` }
        }
        return slow && { event: slow.event, because: `${slow.id} was taken and needed longer` }
      },
    ),
    // This solution changes part of a line that an earlier solution also changes. A patch matches
    // whole lines, so it would not apply on top of that solution.
    solution: [
      {
        file: 'front.ts',
        find: 'import { enqueue,',
        put: 'import { consume, enqueue,',
      },
      {
        file: 'front.ts',
        find: 'let taken = 0\n',
        put: "let taken = 0\nlet finished = 0\nconsume('finished', () => {\n  finished += 1\n})\n",
      },
      {
        file: 'front.ts',
        find: "handle('placeOrder', async (order: Order) => {\n",
        put: "handle('placeOrder', async (order: Order) => {\n  if (taken - finished >= 100) throw new Error('too many orders, please come back later')\n  taken += 1\n",
      },
      {
        file: 'front.ts',
        find: "  taken += 1\n  metric.count('taken')",
        put: "  metric.count('taken')",
      },
      {
        file: 'mail.ts',
        find: 'import { consume, log,',
        put: 'import { consume, enqueue, log,',
      },
      {
        file: 'mail.ts',
        find: '  const tookMs =',
        put: "  await enqueue('finished', id)\n  const tookMs =",
      },
    ],
    wrong: [
      {
        title: 'Count only what comes in',
        told: 'was refused while',
        edits: wrongCountOnlyWhatComesIn,
      },
      {
        title: 'Let the customer wait in place of the order',
        told: 'nobody was refused',
        edits: wrongLetCustomerWaitInPlace,
      },
    ],
  }),

  exercise({
    id: 'a-further-step',
    title: 'A further step',
    task: 'Every charged order earns a point for each full 10 of its amount. Put `{ id, points }` into a queue `points`, for a service that another team will write next month, and change neither the front nor reservation. What becomes of the points until then, and what must somebody watch?',
    hint: '`billing.ts` knows what is charged, and when a bill has come a second time: look at what its `if` is for.',
    answer:
      'They lie in the queue, and nobody waits for them. Somebody has to watch how many there are and how old the first one is: a queue without a reader only grows, and a broker’s disk ends, or its patience with old messages.',
    scenario: 'consumer-dies',
    trials: [{ scenario: 'quiet' }],
    check: eventually('each charged order has its points in the queue, once', (run) => {
      const points = run.published('points')
      const early = points.find(({ from }) => /^(front|reservation)/.test(from))
      if (early)
        return {
          event: early.event,
          because: `${early.payload.id} earned points in ${early.from}, before it was charged`,
        }
      for (const { event, payload, outcome } of run.requests()) {
        if (outcome !== 'ok') continue
        const own = points.filter((one) => one.payload.id === payload.id)
        const [first] = own
        const due = Math.floor(payload.amount / 10)
        if (!first) return { event, because: `${payload.id} was charged and has no points` }
        if (own.length > 1)
          return {
            event: own[1]?.event,
            because: `${payload.id} has its points ${own.length} times: its bill came again`,
          }
        if (first.payload.points !== due)
          return {
            event: first.event,
            because: `${payload.id} has ${first.payload.points} points for ${payload.amount}`,
          }
      }
      return undefined
    }),
    solution: aFurtherStepSolution,
    wrong: [
      {
        title: 'For each bill that comes',
        told: 'its bill came again',
        edits: wrongForEachBillThatComes,
      },
      {
        title: 'Where the order comes in',
        told: 'before it was charged',
        edits: wrongWhereOrderComesIn,
      },
    ],
  }),
]
