import { always, type CallView, crash, exercise, type Run } from 'orrery'
import intoTheStoreSolution from './exercises/into-the-store/solution.patch'
import wrongMoveCartsAndStaySticky from './exercises/into-the-store/wrong-move-carts-and-stay-sticky.patch'
import wrongOnlyLetBalancerForget from './exercises/into-the-store/wrong-only-let-balancer-forget.patch'
import wrongReadCartAddAndWrite from './exercises/into-the-store/wrong-read-cart-add-and-write.patch'
import signItSolution from './exercises/sign-it/solution.patch'
import wrongMakeItUnreadable from './exercises/sign-it/wrong-make-it-unreadable.patch'
import wrongRefuseWhatCantBeTrue from './exercises/sign-it/wrong-refuse-what-cant-be-true.patch'
import storeRestartsSolution from './exercises/store-restarts/solution.patch'
import wrongCopyInBrowserUnsigned from './exercises/store-restarts/wrong-copy-in-browser-unsigned.patch'
import wrongCopyInEachServer from './exercises/store-restarts/wrong-copy-in-each-server.patch'

/** Every shopper's confirmed clicks, in order. */
function byShopper(run: Run): CallView[][] {
  const found = new Map<number, CallView[]>()
  for (const click of run.requests().filter(({ outcome }) => outcome === 'ok')) {
    const { shopper } = click.payload
    found.set(shopper, [...(found.get(shopper) ?? []), click])
  }
  return [...found.values()]
}

/** Each cart that once has fewer things in it than were confirmed, with the new one. */
function short(run: Run) {
  return byShopper(run).flatMap((own) => {
    for (const { sentMs, endEvent: event, payload, result } of own) {
      const before = own.filter(({ endMs = run.endMs }) => endMs < sentMs).length
      if (result.things <= before)
        return {
          event,
          because: `shopper ${payload.shopper} put in ${before + 1} things and sees ${result.things}`,
        }
    }
    return []
  })
}

const mostCalls = 1
const leastServedPercent = 80

/** The most calls to the store that one click made. */
function storeCalls(run: Run) {
  const made = new Map<number, number>()
  for (const { request } of run.calls('store')) made.set(request, (made.get(request) ?? 0) + 1)
  return Math.max(0, ...made.values())
}

function servedPercent(run: Run) {
  const honest = run.requests().filter(({ payload }) => !payload.alters)
  return Math.floor((100 * honest.filter(({ outcome }) => outcome === 'ok').length) / honest.length)
}

export default [
  exercise({
    id: 'into-the-store',
    title: 'Move the carts',
    task: 'In `naive/shop.ts` a cart dies with its server. Move the carts into the store, so that a restart costs nobody anything, and the server that comes back has work at once. Why may the balancer now forget who was where?',
    hint: '`store.ts` has a method `add` that takes `{ session, price }` and answers with the cart. Then look at what `shop.ts` still asks the browser to remember.',
    answer:
      'Because there is nothing left at a server that a shopper could miss: each of them asks the store for the same cart. A sticky cookie would do no harm to the carts, but it would keep everybody away from the server that is back.',
    scenario: 'update',
    variant: 'naive',
    trials: [
      { faults: [crash('shop#1').at(4_400, { restartAfterMs: 200 })] },
      { knobs: { atOnce: 2 } },
    ],
    check: always('whichever server answers, the cart is whole', short),
    solution: intoTheStoreSolution,
    wrong: [
      {
        title: 'Move the carts, and stay sticky',
        told: 'clicks after its return',
        edits: wrongMoveCartsAndStaySticky,
      },
      {
        title: 'Only let the balancer forget',
        told: 'things and sees',
        edits: wrongOnlyLetBalancerForget,
      },
      {
        title: 'Read the cart, add, and write it back',
        told: 'things and sees',
        edits: wrongReadCartAddAndWrite,
      },
    ],
  }),

  exercise({
    id: 'sign-it',
    title: 'No prices of one’s own',
    task: 'In `unsigned/shop.ts` the cart travels in a cookie, and some people halve its price. Serve honest people as before, and refuse a cart that no server of ours has written. What can people still do with their cookie?',
    hint: 'All three servers run the same file, so they know the same secret. Make a short hash of secret and cart, send it along as a second cookie, and compare it before you believe the first.',
    answer:
      'Read it. What protects it only shows that somebody who knows the secret has written it; to hide the text, it would have to be encrypted as well. And they can go back to an old cart: its signature is valid too.',
    scenario: 'cheats',
    variant: 'unsigned',
    check: always('honest carts are served, rewritten ones refused', (run) => {
      for (const { event, payload, outcome } of run.requests()) {
        const who = `shopper ${payload.shopper}`
        if (payload.alters && outcome === 'ok')
          return { event, because: `${who} rewrote the cart, and it was accepted` }
        if (!payload.alters && outcome !== 'ok')
          return { event, because: `${who} had changed nothing, and was refused` }
      }
      return undefined
    }),
    solution: signItSolution,
    wrong: [
      {
        title: 'Make it unreadable',
        told: 'rewrote the cart, and it was accepted',
        edits: wrongMakeItUnreadable,
      },
      {
        title: 'Refuse what can’t be true',
        told: 'rewrote the cart, and it was accepted',
        edits: wrongRefuseWhatCantBeTrue,
      },
    ],
  }),

  exercise({
    id: 'store-restarts',
    title: 'The store restarts too',
    task: 'Targets: the store and a server are restarted, and no cart loses a thing; no rewritten cart is believed; the store gets at most one call for a click; 80 of 100 honest clicks are served. How you do it is up to you. Why would it not help to keep a copy in each server?',
    hint: 'Who is still there when both have died, and comes back by itself? Look at what `shop.ts` gives the browser to keep.',
    answer:
      'A server saw only the clicks that came to it, so its copy is old; and if each told all others of every click, three servers would do the work of three each, and still disagree for a moment. The shopper has seen every answer. The copy in the browser brings the store up to date when it has forgotten, and the store keeps two quick clicks apart, which a cookie alone can’t.',
    scenario: 'store-dies',
    trials: [
      { faults: [crash('shop#1').at(2_600, { restartAfterMs: 300 })] },
      { scenario: 'cheats', faults: [crash('store').at(2_600, { restartAfterMs: 50 })] },
    ],
    suspends: ['with the store, every cart is gone'],
    targets: [
      { title: 'carts that lose a thing', atMost: 0, measure: (run) => short(run).length },
      { title: 'calls to the store for a click', atMost: mostCalls, measure: storeCalls },
      { title: 'clicks served', unit: '%', atLeast: leastServedPercent, measure: servedPercent },
    ],
    check: always('no cart is short, for one call to the store at most', (run) => {
      const calls = storeCalls(run)
      if (calls > mostCalls) return { because: `the store was asked ${calls} times for one click` }
      const served = servedPercent(run)
      if (served < leastServedPercent)
        return { because: `only ${served} of 100 honest clicks were served` }
      return short(run)
    }),
    solution: storeRestartsSolution,
    wrong: [
      {
        title: 'A copy in each server',
        told: 'things and sees',
        edits: wrongCopyInEachServer,
      },
      {
        title: 'A copy in the browser, unsigned',
        told: 'with one more they cost',
        edits: wrongCopyInBrowserUnsigned,
      },
    ],
  }),
]
