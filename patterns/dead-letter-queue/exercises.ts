import { always, crash, eventually, exercise, type Knobs, type Run } from 'orrery'
import askAtTheDoorSolution from './exercises/ask-at-the-door/solution.patch'
import wrongLeaveItOutOfQueue from './exercises/ask-at-the-door/wrong-leave-it-out-of-queue.patch'
import wrongLookAfterItHasBeenSent from './exercises/ask-at-the-door/wrong-look-after-it-has-been-sent.patch'
import letOthersPassSolution from './exercises/let-others-pass/solution.patch'
import wrongRetryFaster from './exercises/let-others-pass/wrong-retry-faster.patch'
import wrongTryOnce from './exercises/let-others-pass/wrong-try-once.patch'
import wrongLogItAndReturn from './exercises/no-hope-no-retry/wrong-log-it-and-return.patch'
import wrongOneAttemptForAll from './exercises/no-hope-no-retry/wrong-one-attempt-for-all.patch'

const hasAddress = ({ payload }: { payload: { address: string | null } }) =>
  payload.address !== null

/** Good orders that the broker has put aside. */
const buriedAlive = (run: Run) => {
  const good = new Set(
    run
      .calls('shop', 'placeOrder')
      .filter(hasAddress)
      .map(({ payload }) => payload.id),
  )
  return run.events('deadLetter').find(({ payload }) => good.has(payload.id))
}

const mostWaitMs = 150
const retries = { maxAttempts: 5, retryDelayMs: 100 }
const patienceMs = ({ maxAttempts, retryDelayMs }: Knobs) => (maxAttempts - 1) * retryDelayMs

/** How long each good order lay in the queue. */
function waits(run: Run) {
  const begun = new Map(
    run
      .deliveries('orders')
      .map(({ id, atMs }) => [id, atMs] as const)
      .reverse(),
  )
  const good = run.published('orders').filter(hasAddress)
  return good.map(({ id, event, atMs }) => {
    return { id, event, ms: Math.round((begun.get(id) ?? run.endMs) - atMs) }
  })
}

/** How often each bad order was tried, and for how long. */
function attempts(run: Run) {
  const bad = run.calls('shop', 'placeOrder').filter((call) => !hasAddress(call))
  return bad.map(({ payload: { id }, event }) => {
    const tries = run.deliveries('orders').filter((one) => one.id === id && !hasAddress(one))
    const ms = Math.round((tries.at(-1)?.atMs ?? 0) - (tries[0]?.atMs ?? 0))
    return { id, event, count: tries.length, ms }
  })
}

export default [
  exercise({
    id: 'let-others-pass',
    title: 'Let the others pass at once',
    task: 'With retries of 100 ms a bad order holds up the rest for 0.4 s; with retries of a minute it would be four minutes. Targets: no good order waits longer than 150 ms, and a bad one still has its five attempts, over 400 ms at least. Both have to hold with several bad orders and a longer `retryDelayMs` too. Which promise of the queue did you give up, and who could notice?',
    hint: 'The options of `consume` in `fulfilment.ts` [2] say how often and how late. `concurrency` says how many at once.',
    answer:
      'Order. What is worked on at once ends in any order, and the bad one comes last of all. Whoever sends two messages about the same thing notices: a parcel leaves, and its change of address comes after it.',
    scenario: 'poison',
    knobs: retries,
    trials: [{ scenario: 'several', knobs: { retryDelayMs: 400 } }],
    targets: [
      {
        title: 'The longest wait of a good order',
        unit: 'ms',
        atMost: mostWaitMs,
        measure: (run) => Math.max(...waits(run).map(({ ms }) => ms)),
      },
      {
        title: 'Time that a bad order is given',
        unit: 'ms',
        atLeast: patienceMs(retries),
        measure: (run) => Math.min(...attempts(run).map(({ ms }) => ms)),
      },
    ],
    check: always(
      'no good order waits longer than 150 ms, and a bad one has its retries',
      (run) => {
        const { maxAttempts } = run.knobs
        for (const { id, event, count, ms } of attempts(run)) {
          if (count < maxAttempts)
            return {
              event,
              because: `${id} was put aside after ${count} of ${maxAttempts} deliveries`,
            }
          if (ms < patienceMs(run.knobs))
            return {
              event,
              because: `${id} was given up after ${ms} ms: what passes in a second needs longer`,
            }
        }
        const late = waits(run).find(({ ms }) => ms > mostWaitMs)
        return late && { event: late.event, because: `${late.id} waited ${late.ms} ms` }
      },
    ),
    solution: letOthersPassSolution,
    wrong: [
      {
        title: 'Retry faster',
        told: 'what passes in a second needs longer',
        edits: wrongRetryFaster,
      },
      {
        title: 'Try once',
        told: 'was put aside after 1 of 5 deliveries',
        edits: wrongTryOnce,
      },
    ],
  }),

  exercise({
    id: 'no-hope-no-retry',
    title: 'Do not retry what has no hope',
    task: 'A missing address will be missing at the fifth attempt too. Put such an order aside at the first failure, and keep the five attempts for everything else. Support must still learn the reason. What do you have to know about an error to decide this?',
    hint: '`fulfilment.ts` throws a `NoAddress` of its own. Whoever catches it can `enqueue` the order into `orders.dead` and return: that deals with it. `support.ts` [3] reads the reason from `died`, which is undefined then.',
    answer:
      'Whether it is about the message or about the world. The first is there again however often you try, the second passes. An error has to say which it is: here by its class, elsewhere by a code.',
    scenario: 'poison',
    // A good order whose packer dies is tried again.
    trials: [{ faults: [20, 40, 60].map((nth) => crash('fulfilment').before('query', nth)) }],
    suspends: [
      'an order that cannot be packed is tried the set number of times, then put aside',
      'a dead letter says how often it failed and why',
    ],
    check: eventually(
      'order 99 is delivered once, put aside with a reason, and replayed; others have their retries',
      (run) => {
        const alive = buriedAlive(run)
        if (alive)
          return {
            event: alive.event,
            because: `${alive.payload.id} has an address, and was put aside at its first failure`,
          }
        const tries = run.deliveries('orders').filter((one) => !hasAddress(one))
        if (tries.length !== 1)
          return { event: tries[1]?.event, because: `o-99 was delivered ${tries.length} times` }
        const letter = run.table('support', 'letters').find(({ id }) => id === 'o-99')
        if (!letter) return { event: tries[0]?.event, because: 'support has no letter about o-99' }
        if (!letter.reason?.includes('no street'))
          return { because: `the letter about o-99 gives “${letter.reason}” as its reason` }
        const parcels = run.table('fulfilment', 'parcels')
        return parcels.some((parcel) => parcel.order_id === 'o-99')
          ? undefined
          : { because: 'o-99 was replayed and is not packed' }
      },
    ),
    // This solution changes part of a line that an earlier solution also changes. A patch matches
    // whole lines, so it would not apply on top of that solution.
    solution: [
      {
        file: 'fulfilment.ts',
        find: 'import { consume, db, knob,',
        put: 'import { consume, db, enqueue, knob,',
      },
      {
        file: 'fulfilment.ts',
        find: 'pack)\n',
        put: "(order: Order) =>\n    pack(order).catch((error) => {\n      if (!(error instanceof NoAddress)) throw error\n      return enqueue('orders.dead', { ...order, reason: error.message }, { id: order.id })\n    }))\n",
      },
      {
        file: 'support.ts',
        find: '  address: string | null\n',
        put: '  address: string | null\n  reason?: string\n',
      },
      {
        file: 'support.ts',
        find: 'died?.attempts, died?.because]',
        put: 'died?.attempts ?? 1, died?.because ?? order.reason]',
      },
    ],
    wrong: [
      {
        title: 'One attempt for all',
        told: 'has an address, and was put aside',
        edits: wrongOneAttemptForAll,
      },
      {
        title: 'Log it and return',
        told: 'support has no letter about o-99',
        edits: wrongLogItAndReturn,
      },
    ],
  }),

  exercise({
    id: 'ask-at-the-door',
    title: 'Ask while the customer is there',
    task: 'A dead letter is the most expensive way to find an empty field. Refuse an order without street and town when it is placed. Which causes of dead letters can never be refused at the door?',
    hint: '`placeOrder` in `shop.ts` hands on whatever it gets. What it throws before `enqueue`, the customer reads.',
    answer:
      'All that is not yet wrong, or not to be seen from there: an item that is out of stock by the time it is packed, a street the carrier does not know, a message of a version that its reader has not learnt, a mistake in the packer itself.',
    scenario: 'several',
    check: eventually('orders without an address are refused, and nothing dies', (run) => {
      const queued = new Set(run.published('orders').map(({ id }) => id))
      for (const call of run.calls('shop', 'placeOrder')) {
        const { event, outcome, payload } = call
        const wrong = hasAddress(call)
          ? outcome !== 'ok' && 'has an address, and was refused'
          : outcome === 'ok'
            ? 'has no address, and was accepted'
            : queued.has(payload.id) && 'was refused, and lies in the queue all the same'
        if (wrong) return { event, because: `${payload.id} ${wrong}` }
      }
      const [dead] = run.events('deadLetter')
      return dead && { event: dead.event, because: `${dead.payload.id} was put aside` }
    }),
    solution: askAtTheDoorSolution,
    wrong: [
      {
        title: 'Leave it out of the queue, and thank the customer',
        told: 'has no address, and was accepted',
        edits: wrongLeaveItOutOfQueue,
      },
      {
        title: 'Look after it has been sent',
        told: 'lies in the queue all the same',
        edits: wrongLookAfterItHasBeenSent,
      },
    ],
  }),
]
