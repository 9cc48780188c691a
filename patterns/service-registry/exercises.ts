import { always, exercise, partition, type Run } from 'orrery'
import fewVainCallsSolution from './exercises/few-vain-calls/solution.patch'
import wrongAskAndTellAllTime from './exercises/few-vain-calls/wrong-ask-and-tell-all-time.patch'
import wrongLeaseAsLongAsHeartbeat from './exercises/few-vain-calls/wrong-lease-as-long-as-heartbeat.patch'
import signOffSolution from './exercises/sign-off/solution.patch'
import wrongSayNothingAndWait from './exercises/sign-off/wrong-say-nothing-and-wait.patch'
import wrongSignOffAndCloseAtOnce from './exercises/sign-off/wrong-sign-off-and-close-at-once.patch'
import theLastListSolution from './exercises/the-last-list/solution.patch'
import wrongAskRegistrySecondTime from './exercises/the-last-list/wrong-ask-registry-second-time.patch'
import wrongKeepItOnly from './exercises/the-last-list/wrong-keep-it-only.patch'

const orders = (run: Run) => run.requests().filter(({ method }) => method === 'order')

const mostVain = 7
const mostPerSecond = 20

const deathIn = (run: Run) =>
  run.events('crash').find(({ instance }) => instance.startsWith('stock'))
/** Requests to the registry, rounded up to a tenth. */
const askedPerSecond = (run: Run) =>
  Math.ceil((10_000 * run.calls('registry').length) / run.endMs) / 10

function vainCalls(run: Run) {
  const death = deathIn(run)
  return run
    .calls('stock', 'look')
    .filter(({ to, sentMs }) => death && to === death.instance && sentMs > death.atMs)
}

/** An order that was confirmed, though no instance of stock had answered for it. */
function unchecked(run: Run) {
  const looks = run.calls('stock', 'look').filter(({ outcome }) => outcome === 'ok')
  const known = new Set(looks.map(({ payload }) => payload.id))
  const order = orders(run).find(
    ({ outcome, payload }) => outcome === 'ok' && !known.has(payload.id),
  )
  return order && { event: order.event, because: `stock never answered for ${order.payload.id}` }
}

export default [
  exercise({
    id: 'the-last-list',
    title: 'Orders without a registry',
    task: 'In `naive` the shop forgets where stock lives when the registry is away. Let no order be lost, neither while it is gone nor just after it is back. What do you risk by it?',
    hint: '`renew` in `shop.ts` turns every failure into an empty list. And what does a registry answer that has just been started?',
    answer:
      'Calls to old addresses. But they change rarely and one by one, so yesterday’s list is mostly right, and a wrong address costs one vain call. It is worse than none where an address may belong to somebody else by now. There the other side has to prove who it is.',
    scenario: 'registry-dies',
    variant: 'naive',
    trials: [{ scenario: 'cut-off', seeds: 2 }],
    check: always('no order finds the list empty', (run) => {
      const lost = orders(run).filter(({ outcome }) => outcome === 'failed')
      const [first] = lost
      if (!first) return unchecked(run)
      const because = `${lost.length} orders were turned away, the first at ${(first.sentMs / 1_000).toFixed(1)} s`
      return { event: first.endEvent, because }
    }),
    solution: theLastListSolution,
    wrong: [
      {
        title: 'Keep it only when no answer comes',
        told: 'orders were turned away',
        edits: wrongKeepItOnly,
      },
      {
        title: 'Ask the registry a second time',
        told: 'orders were turned away',
        edits: wrongAskRegistrySecondTime,
      },
    ],
  }),

  exercise({
    id: 'sign-off',
    title: 'Leave without an error',
    task: 'An instance that is told to stop closes at once, and is called in vain until its lease has run out. Let it leave so that no call reaches it in vain, and have it closed within a second. What is left for the lease to do?',
    hint: '`leave` in `stock.ts` can tell the registry, which has a method `leave` that takes `{ instance }`. But who has a copy of the list?',
    answer:
      'To notice those who die without a word. Signing off is the polite way, and nobody is polite in a power cut. The order counts: sign off first, then work on until every caller has a new list, and only then close.',
    scenario: 'update',
    check: always('no call reaches a closed instance, and it closes within a second', (run) => {
      const told = run.requests().find(({ method }) => method === 'leave')
      for (const { event, to, sentMs, outcome, payload } of run.calls('stock', 'look')) {
        if (outcome === 'failed')
          return { event, because: `${payload.id} came to ${to}, which was closed` }
        if (to === told?.to && sentMs > told.sentMs + 1_000)
          return { event, because: `${to} was to stop, and was still at work a second later` }
      }
      return undefined
    }),
    solution: signOffSolution,
    wrong: [
      {
        title: 'Sign off, and close at once',
        told: 'which was closed',
        edits: wrongSignOffAndCloseAtOnce,
      },
      {
        title: 'Say nothing, and wait for the lease to end',
        told: 'still at work a second later',
        edits: wrongSayNothingAndWait,
      },
    ],
  }),

  exercise({
    id: 'few-vain-calls',
    title: 'Few vain calls',
    task: 'Targets, for `instance-dies`: at most 7 calls to the dead instance, at most 20 requests a second to the registry, and nobody healthy is taken off the list, also where two heartbeats in a hundred are late. Why not simply a shorter lease?',
    hint: 'Who is the first to learn that an instance is dead? Look at the `catch` in `shop.ts`.',
    answer:
      'A lease as short as a heartbeat takes a late message for a death, and a shorter heartbeat is more requests, from every instance, all day. The caller knows after its first call in vain. It strikes the address from its own list, and the registry may take its time.',
    scenario: 'instance-dies',
    trials: [
      {
        scenario: 'cut-off',
        seeds: 1,
        faults: [partition('shop', 'stock#1').from(8_000).until(8_100)],
      },
    ],
    targets: [
      {
        title: 'calls to the dead instance',
        atMost: mostVain,
        measure: (run) => vainCalls(run).length,
      },
      {
        title: 'requests a second to the registry',
        atMost: mostPerSecond,
        measure: askedPerSecond,
      },
    ],
    check: always(
      '7 vain calls, 20 requests a second to the registry, nobody healthy forgotten',
      (run) => {
        const vain = vainCalls(run)
        const over = vain[mostVain]
        if (over)
          return { event: over.event, because: `the dead instance got ${vain.length} calls` }
        const perSecond = askedPerSecond(run)
        if (perSecond > mostPerSecond)
          return { because: `the registry got ${perSecond} requests a second` }
        const death = deathIn(run)
        const forgotten = run.events('state').find(({ instance, name, payload }) => {
          return instance === 'registry' && payload === 'silent' && name !== death?.instance
        })
        if (!forgotten) return unchecked(run)
        return {
          event: forgotten.event,
          because: `${forgotten.name} lives, and was taken off the list`,
        }
      },
      { scenarios: ['instance-dies'] },
    ),
    solution: fewVainCallsSolution,
    wrong: [
      {
        title: 'A lease as long as a heartbeat',
        told: 'was taken off the list',
        edits: wrongLeaseAsLongAsHeartbeat,
      },
      {
        title: 'Ask and tell all the time',
        told: 'requests a second',
        edits: wrongAskAndTellAllTime,
      },
    ],
  }),
]
