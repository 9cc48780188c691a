import { always, type CallView, exercise, type Run } from 'orrery'
import fullHouseSolution from './exercises/full-house/solution.patch'
import wrongGiveUpAfter700Ms from './exercises/full-house/wrong-give-up-after-700-ms.patch'
import wrongOneLimitForAllServers from './exercises/full-house/wrong-one-limit-for-all-servers.patch'
import wrongTellAllWhoWantLamps from './exercises/full-house/wrong-tell-all-who-want-lamps.patch'
import ownServerSolution from './exercises/own-server/solution.patch'
import wrongServerForEachFunction from './exercises/own-server/wrong-server-for-each-function.patch'
import wrongSpreadLoadMoreEvenly from './exercises/own-server/wrong-spread-load-more-evenly.patch'
import payingGoesOnSolution from './exercises/paying-goes-on/solution.patch'
import wrongKeepServerForPaying from './exercises/paying-goes-on/wrong-keep-server-for-paying.patch'
import wrongKeepServerForSearching from './exercises/paying-goes-on/wrong-keep-server-for-searching.patch'

const waited = (run: Run) => (visit: CallView) => visit.latencyMs ?? run.endMs - visit.sentMs
/** P95 of what the visits of a rush's time waited that `which` chooses, ms. */
function p95(run: Run, which: (visit: CallView) => boolean) {
  const chosen = run.requests().filter((visit) => visit.sentMs > 1_200 && which(visit))
  return run.percentile(chosen.map(waited(run)), 0.95)
}

const mostWaitMs = 700
const leastPerSecond = 15

/** Visits in four seconds of the rush. */
const inRush = (run: Run) => run.requests().filter(({ sentMs }) => sentMs > 1_200 && sentMs < 5_200)
const lamps = (run: Run) => inRush(run).filter(({ payload }) => payload.shop === 'lamps')
const slowest = (run: Run) => lamps(run).reduce((a, b) => (waited(run)(b) > waited(run)(a) ? b : a))
const longestWaitMs = (run: Run) => Math.ceil(waited(run)(slowest(run)))
const servedPerSecond = (run: Run) => lamps(run).filter(servedIn(run)).length / 4

/** Whether a server has answered a visit: a kind word from the router serves nobody. */
function servedIn(run: Run) {
  const answered = run.calls('server', 'visit').filter(({ outcome }) => outcome === 'ok')
  const done = new Set(answered.map(({ request }) => request))
  return ({ request, outcome }: CallView) => outcome === 'ok' && done.has(request)
}

/** The first visit of the rush that `which` chooses, and that no server has answered. */
function turnedAway(run: Run, which: (visit: CallView) => boolean) {
  const isServed = servedIn(run)
  const away = inRush(run).find((visit) => which(visit) && !isServed(visit))
  return (
    away && {
      event: away.event,
      because: `somebody who wanted ${away.payload.shop} was turned away`,
    }
  )
}

/** Those whom `which` chooses have to be served, and 95 of 100 within 500 ms. */
function suffers(run: Run, which: (visit: CallView) => boolean) {
  const late = p95(run, which)
  if (late >= 500) return { because: `one in twenty waited ${late.toFixed(0)} ms or more` }
  return turnedAway(run, which)
}

export default [
  exercise({
    id: 'own-server',
    title: 'A server for each shop',
    task: 'In `naive/router.ts` the lamp shop’s visitors fill all four servers. Give each shop a server of its own, so that books, shoes and tea stay open. What has the lamp shop gained by it?',
    hint: 'A visit says which `shop` it is for, and the servers are called `server#1` to `server#4`.',
    answer:
      'Nothing: it has one server now instead of four, and waits longer than before. The split protects the others. To help the lamp shop itself takes more servers, and those that are added have to go to it.',
    scenario: 'hot-shop',
    variant: 'naive',
    suspends: ['a second after help has come, half wait no longer than a second'],
    check: always('books, shoes and tea are served within 500 ms', (run) => {
      return suffers(run, ({ payload }) => payload.shop !== 'lamps')
    }),
    solution: ownServerSolution,
    wrong: [
      {
        title: 'A server for each function',
        told: 'one in twenty waited',
        edits: wrongServerForEachFunction,
      },
      {
        title: 'Spread the load more evenly',
        told: 'one in twenty waited',
        edits: wrongSpreadLoadMoreEvenly,
      },
    ],
  }),

  exercise({
    id: 'full-house',
    title: 'Full house',
    task: 'Targets, for the lamp shop on television: whoever is served has an answer within 700 ms; at least 15 a second are served; no visitor of another shop is turned away. The rest of its own may be told at once that the shop is full. Why is that better than a long queue?',
    hint: '`router.ts` knows how many visits each server has open. How many of 40 ms each fit into 700?',
    answer:
      'The server does the same number of visits either way. In the queue each of them comes seconds late, and many are for people who have left. Turned away at once, they know where they stand, and may come back when help has come.',
    scenario: 'hot-shop',
    suspends: ['a second after help has come, half wait no longer than a second'],
    targets: [
      { title: 'longest wait for lamps', unit: 'ms', atMost: mostWaitMs, measure: longestWaitMs },
      { title: 'served a second', atLeast: leastPerSecond, measure: servedPerSecond },
    ],
    check: always('served within 700 ms, or told at once', (run) => {
      const away = turnedAway(run, ({ payload }) => payload.shop !== 'lamps')
      if (away) return away
      const waitMs = longestWaitMs(run)
      if (waitMs > mostWaitMs)
        return { event: slowest(run).event, because: `a visitor waited ${waitMs} ms` }
      const served = servedPerSecond(run)
      return served < leastPerSecond ? { because: `${served} a second were served` } : undefined
    }),
    solution: fullHouseSolution,
    wrong: [
      {
        title: 'Give up after 700 ms',
        told: 'a second were served',
        edits: wrongGiveUpAfter700Ms,
      },
      {
        title: 'Tell all who want lamps that it is full',
        told: '0 a second were served',
        edits: wrongTellAllWhoWantLamps,
      },
      {
        title: 'One limit for all servers',
        told: 'was turned away',
        edits: wrongOneLimitForAllServers,
      },
    ],
  }),

  exercise({
    id: 'paying-goes-on',
    title: 'Paying goes on',
    task: 'Everybody searches, in `naive/router.ts` four clones do everything, and nobody can pay. Keep one server for paying, and leave the rest as it is. Why need not every function have servers of its own?',
    hint: 'A visit says what it `does`. Three servers take turns for the others; the fourth is `server#4`.',
    answer:
      'Each group needs room of its own for its worst hour, and what is idle in one does not help another. So one separates what must not suffer with the rest, or what needs far more than the rest, and leaves together what may suffer together.',
    scenario: 'hot-function',
    variant: 'naive',
    suspends: [
      'who has nothing to do with the rush does not notice it',
      'a second after help has come, half wait no longer than a second',
    ],
    check: always('whoever pays is served within 500 ms', (run) => {
      return suffers(run, ({ payload }) => payload.does === 'pay')
    }),
    solution: payingGoesOnSolution,
    wrong: [
      {
        title: 'Keep a server for paying that the others use too',
        told: 'one in twenty waited',
        edits: wrongKeepServerForPaying,
      },
      {
        title: 'Keep a server for searching',
        told: 'one in twenty waited',
        edits: wrongKeepServerForSearching,
      },
    ],
  }),
]
