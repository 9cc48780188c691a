import { always, type CallView, eventually, exercise, type Run } from 'orrery'
import holdThemSolution from './exercises/hold-them/solution.patch'
import wrongHoldAllOfThemHowever from './exercises/hold-them/wrong-hold-all-of-them-however.patch'
import wrongWaitAndThenLetItThrough from './exercises/hold-them/wrong-wait-and-then-let-it-through.patch'
import oneCountSolution from './exercises/one-count/solution.patch'
import wrongAskWhetherThereIsToken from './exercises/one-count/wrong-ask-whether-there-is-token.patch'
import wrongHalfLimitForEachGateway from './exercises/one-count/wrong-half-limit-for-each-gateway.patch'
import ordersFirstSolution from './exercises/orders-first/solution.patch'
import wrongLetInEveryOrderHowever from './exercises/orders-first/wrong-let-in-every-order-however.patch'
import wrongServeOrdersOnly from './exercises/orders-first/wrong-serve-orders-only.patch'

/** Calls that came through to the API, by user. */
function passed(run: Run): Map<string, CallView[]> {
  const found = new Map<string, CallView[]>()
  for (const call of run.calls('api', 'get')) {
    const { user } = call.payload
    const before = found.get(user)
    if (before) before.push(call)
    else found.set(user, [call])
  }
  return found
}

const leastOrdersPercent = 99
const leastPerSecond = 95

const served = (run: Run) => run.calls('api', 'get').filter(({ outcome }) => outcome === 'ok')

/** Counted where people send them: an order that the gateway drops is turned away too. */
function ordersIn(run: Run) {
  const done = new Set(served(run).map(({ request }) => request))
  const all = run.requests().filter(({ payload }) => payload.page === '/order')
  const away = all.filter(({ request }) => !done.has(request))
  return { all, away, percent: Math.floor((1_000 * (all.length - away.length)) / all.length) / 10 }
}

function servedPerSecond(run: Run) {
  const asked = run.requests()
  return Math.round((1_000 * served(run).length) / (asked.at(-1)!.sentMs - asked[0]!.sentMs))
}

export default [
  exercise({
    id: 'hold-them',
    title: 'Hold them instead',
    task: 'A call that comes a moment too early is refused, and its program has to ask again. Let the gateway hold it until its token is there, if that takes a second at most, and refuse only the others: a *leaky bucket*. Why does a call have to take its token before it waits, and not after?',
    hint: '`bucketWaitMs` in `gateway.ts` says how long it is until there is a token. Let it take one that is not there yet: a bucket may go below nothing, and the next caller then waits longer.',
    answer:
      'While it waits, others come. If the token is still in the books they all count on the same one, wake up together and pass together. Taken beforehand, each has a token and an instant of its own, and calls leave evenly spaced.',
    scenario: 'flood',
    trials: [{ scenario: 'edge' }],
    suspends: ['who is told when to come back is served then, and not before'],
    check: always('a call that is up to a second early is held, and no other', (run) => {
      const left = new Map(run.calls('api', 'get').map((call) => [call.request, call.sentMs]))
      const refused = new Map(
        run.events('fail').map(({ request, payload }) => [request, payload?.retryAfterMs]),
      )
      for (const { event, request, payload, startedMs = run.endMs } of run.requests()) {
        const heldMs = (left.get(request) ?? run.endMs) - startedMs
        if (refused.get(request) <= 1_000)
          return {
            event,
            because: `${payload.user} was turned away, ${refused.get(request)} ms before its turn`,
          }
        if (!refused.has(request) && heldMs > 1_002)
          return {
            event,
            because: `a call of ${payload.user} was held for ${Math.round(heldMs)} ms`,
          }
      }
      return undefined
    }),
    solution: holdThemSolution,
    wrong: [
      {
        title: 'Wait, and then let it through',
        told: 'calls through within',
        edits: wrongWaitAndThenLetItThrough,
      },
      {
        title: 'Hold all of them, however long it takes',
        told: 'was held for',
        edits: wrongHoldAllOfThemHowever,
      },
    ],
  }),

  exercise({
    id: 'one-count',
    title: 'Two gateways, one count',
    task: 'With a second gateway the script gets twice its share, since each has a bucket for it. Let every user have one bucket, whichever gateway is asked. Why must looking into the bucket and taking from it be one step?',
    hint: "A gateway can call another: `instances('gateway')` has their names, and `handle` in `gateway.ts` may answer more than `get`. Choose for each user the one gateway that counts it.",
    answer:
      'Between a look and a taking there is a way through the network. Whoever looks meanwhile sees the same token, and both take it. So the question is not “how many are left?” but “may I have one?”. A shared store such as Redis has commands of that kind, or runs a short script without a break.',
    scenario: 'two-gateways',
    trials: [{ scenario: 'edge', knobs: { gateways: 2 } }],
    suspends: ['who is told when to come back is served then, and not before'],
    check: always('every user has one bucket, whichever gateway is asked', (run) => {
      const { limit, windowMs, burst } = run.knobs
      for (const [user, calls] of passed(run)) {
        let tokens = burst
        let beforeMs = 0
        for (const { event, sentMs } of calls) {
          const drippedIn = ((sentMs - beforeMs) * (limit - burst)) / windowMs
          tokens = Math.min(burst, tokens + drippedIn) - 1
          beforeMs = sentMs
          // Times differ a little on the way from the bucket to the API.
          if (tokens < -0.05)
            return { event, because: `${user} got a call through with nothing left in its bucket` }
        }
      }
      const app = run.requests().find(({ from, outcome }) => from === 'app' && outcome === 'failed')
      return (
        app && {
          event: app.event,
          because: 'the app was turned away, though it asks for less than its share',
        }
      )
    }),
    solution: oneCountSolution,
    wrong: [
      {
        title: 'Half the limit for each gateway',
        told: 'the app was turned away',
        edits: wrongHalfLimitForEachGateway,
      },
      {
        title: 'Ask whether there is a token, then take it',
        told: 'with nothing left in its bucket',
        edits: wrongAskWhetherThereIsToken,
      },
    ],
  }),

  exercise({
    id: 'orders-first',
    title: 'Orders first',
    task: 'In *Three hundred polite users* every fifth call is an order, and the throttle turns orders away like all others. Reach all of these: 99 of 100 orders are served; nobody waits longer at the API than now; and it still serves 95 calls a second. What would you have to know before you do this in earnest?',
    hint: '`api.ts` asks how many calls are inside [4], and `page` says what the caller wants. Who should find the door closed earlier?',
    answer:
      'Which calls matter most, and that has to be agreed upon while nothing is burning: an order brings money, but a page of prices may be the step before it. And nobody must be able to call itself important: here the API decides by what is asked for, not by what the caller says of itself.',
    scenario: 'crowd',
    targets: [
      {
        title: 'orders served',
        unit: '%',
        atLeast: leastOrdersPercent,
        measure: (run) => ordersIn(run).percent,
      },
      { title: 'calls served a second', atLeast: leastPerSecond, measure: servedPerSecond },
    ],
    check: eventually('99 of 100 orders are served, and 95 calls a second', (run) => {
      const { all, away, percent } = ordersIn(run)
      if (percent < leastOrdersPercent)
        return {
          event: away[0]?.event,
          because: `${away.length} of ${all.length} orders were turned away`,
        }
      const rate = servedPerSecond(run)
      return rate < leastPerSecond
        ? { because: `only ${rate} calls a second were served` }
        : undefined
    }),
    solution: ordersFirstSolution,
    wrong: [
      {
        title: 'Serve orders only',
        told: 'calls a second were served',
        edits: wrongServeOrdersOnly,
      },
      {
        title: 'Let in every order, however many are there',
        told: 'ms at the API',
        edits: wrongLetInEveryOrderHowever,
      },
    ],
  }),
]
