import { always, eventually, exercise, type Run } from 'orrery'
import catchUpSolution from './exercises/catch-up/solution.patch'
import wrongDoNotWaitUntilMail from './exercises/catch-up/wrong-do-not-wait-until-mail.patch'
import wrongTenMailsAtOnce from './exercises/catch-up/wrong-ten-mails-at-once.patch'
import oneQueueSolution from './exercises/one-queue/solution.patch'
import wrongNameGroupInOneOfThem from './exercises/one-queue/wrong-name-group-in-one-of-them.patch'
import wrongNotificationTakesFromItToo from './exercises/one-queue/wrong-notification-takes-from-it-too.patch'
import pointsSolution from './exercises/points/solution.patch'
import wrongLetOrderBringItsPoints from './exercises/points/wrong-let-order-bring-its-points.patch'
import wrongTenthOfAllAmountsTogether from './exercises/points/wrong-tenth-of-all-amounts-together.patch'

/** Ms from notification's return until the last mail that was due by then has gone out. */
function catchUpMs(run: Run) {
  const [back] = run.events('restart')
  if (!back) return 0
  const late = run.published('OrderPlaced').filter(({ atMs }) => atMs < back.atMs)
  const due = new Set(late.map(({ request }) => request))
  const ends = [...run.events('worked'), ...run.events('ack')]
    .filter(({ instance, request }) => instance === 'notification' && due.has(request))
    .map(({ atMs }) => atMs)
  return Math.max(...ends) - back.atMs
}

/** Services that got each order's event. */
const readers = (run: Run, id: string) =>
  run
    .deliveries('OrderPlaced')
    .filter(({ payload }) => payload.id === id)
    .map(({ to }) => to)

export default [
  exercise({
    id: 'points',
    title: 'Points for every order',
    task: 'Each bonus programme gives a point for each full 10 of an order’s amount. Keep the sum in `state.points`, and edit `loyalty.ts` only. Why does the team of `order.ts` not need to know, and what must they never do from now on?',
    hint: 'The amount comes with the event already: take it beside `customer` [5].',
    answer:
      'They say what happened, and not what for. But now somebody counts on `amount`: dropping or renaming it, or giving it in cents, breaks a service they have never heard of. An event is a contract. Fields may be added; what goes has to be announced.',
    scenario: 'newcomers',
    check: eventually('each programme has the points of its orders, by its own count', (run) => {
      const [first] = run.published('OrderPlaced')
      const added = Object.keys(first?.payload ?? {}).filter(
        (field) => !['id', 'customer', 'amount'].includes(field),
      )
      if (added.length > 0)
        return { event: first?.event, because: `the order team had to add “${added.join(', ')}”` }
      const due = new Map<string, number>()
      for (const { to, payload } of run.deliveries('OrderPlaced')) {
        if (!to.startsWith('loyalty')) continue
        due.set(to, (due.get(to) ?? 0) + Math.floor(payload.amount / 10))
      }
      return [...due].flatMap(([who, points]) => {
        const last = run
          .events('state')
          .findLast(({ instance, name }) => instance === who && name === 'points')
        const has = last?.payload ?? 'no'
        if (has === points) return []
        return [{ event: last?.event, because: `${who} has ${has} points, and ${points} are due` }]
      })
    }),
    solution: pointsSolution,
    wrong: [
      {
        title: 'Let the order bring its points',
        told: 'the order team had to add “points”',
        edits: wrongLetOrderBringItsPoints,
      },
      {
        title: 'A tenth of all amounts together',
        told: 'are due',
        edits: wrongTenthOfAllAmountsTogether,
      },
    ],
  }),

  exercise({
    id: 'catch-up',
    title: 'Thirty mails in 300 ms',
    task: 'When notification is back, thirty mails are due, and the last goes out more than 600 ms later. The target: 300 ms. Why does nobody else have to change for it?',
    hint: 'Look at what `connect` in `notification.ts` costs, and how often it is called.',
    answer:
      'The queue sets no pace. How fast, in what way and with what a listener works is behind its subscription, where no other can see it.',
    scenario: 'mail-down',
    targets: [
      { title: 'until the last late mail is out', unit: 'ms', atMost: 300, measure: catchUpMs },
    ],
    check: always('late mails are out within 300 ms', (run) => {
      const tookMs = Math.round(catchUpMs(run))
      return tookMs <= 300
        ? undefined
        : { because: `notification worked ${tookMs} ms on what had waited` }
    }),
    solution: catchUpSolution,
    wrong: [
      {
        title: 'Ten mails at once',
        told: 'on what had waited',
        edits: wrongTenMailsAtOnce,
      },
      {
        title: 'Do not wait until a mail is out',
        told: 'on what had waited',
        edits: wrongDoNotWaitUntilMail,
      },
    ],
  }),

  exercise({
    id: 'one-queue',
    title: 'One queue for two',
    task: 'Many drawings of publish/subscribe show a single queue from which all services take. Build that: give fulfilment and billing one group, `office`. What does each of them see now, and why?',
    hint: '`loyalty.ts` [5] shows where a group is named.',
    answer:
      'About half of the orders each: parcels without a bill, and bills without a parcel. Nothing is lost and nothing overloaded. One queue means that who takes an event has it alone. That is right for two instances that do the same work, and wrong for two kinds of work.',
    scenario: 'newcomers',
    suspends: ['every group handles every order'],
    check: always('each order comes to one of the two', (run) =>
      run.published('OrderPlaced').flatMap(({ event, payload: { id } }) => {
        const who = readers(run, id).filter((to) => to === 'fulfilment' || to === 'billing')
        if (who.length === 1) return []
        const where = who.length === 0 ? 'neither' : 'both'
        return [{ event, because: `${id} came to ${where} of the two` }]
      }),
    ),
    solution: oneQueueSolution,
    wrong: [
      {
        title: 'Name the group in one of them',
        told: 'came to both',
        edits: wrongNameGroupInOneOfThem,
      },
      {
        title: 'Notification takes from it too',
        told: 'came to neither',
        edits: wrongNotificationTakesFromItToo,
      },
    ],
  }),
]
