import { always, exercise, type Run } from 'orrery'
import aPictureSolution from './exercises/a-picture/solution.patch'
import wrongAskWebsApiWhichHasThem from './exercises/a-picture/wrong-ask-webs-api-which-has-them.patch'
import wrongSendAllPicturesAndLet from './exercises/a-picture/wrong-send-all-pictures-and-let.patch'
import graphqlForAllSolution from './exercises/graphql-for-all/solution.patch'
import wrongAskAgainAfter200Ms from './exercises/graphql-for-all/wrong-ask-again-after-200-ms.patch'
import wrongAskForPriceAlone from './exercises/graphql-for-all/wrong-ask-for-price-alone.patch'
import wrongGiveUpInTime from './exercises/graphql-for-all/wrong-give-up-in-time.patch'
import wrongMakeQueryQuicker from './exercises/graphql-for-all/wrong-make-query-quicker.patch'
import onePriceSolution from './exercises/one-price/solution.patch'
import wrongInEachBackend from './exercises/one-price/wrong-in-each-backend.patch'
import wrongInPhonesBackend from './exercises/one-price/wrong-in-phones-backend.patch'

const people = (run: Run) => run.requests().filter(({ from }) => from === 'people')

/** What 95 of 100 people with a phone wait at most, ms. */
function p95(run: Run) {
  const waits = people(run).map(({ latencyMs, sentMs }) => latencyMs ?? run.endMs - sentMs)
  return Math.ceil(run.percentile(waits, 0.95))
}
const mostMs = 200

/** Phones that wait too long, or are quick only because they show an error. */
function badlyServed(run: Run) {
  if (p95(run) > mostMs) return { because: `one in twenty waited ${p95(run)} ms` }
  const failed = people(run).find(({ outcome }) => outcome === 'failed')
  return failed && { event: failed.endEvent, because: 'a phone shows an error' }
}

export default [
  exercise({
    id: 'a-picture',
    title: 'A picture on the phone',
    task: 'The app is to show a picture as well: `image`, the first of the catalogue’s `images`. Phones stay as quick as they are, and get nothing that they don’t show. Whom do you have to ask?',
    hint: '`phone.ts` shows what stands in `fields`. Its backend, `phone-api.ts`, has all that the catalogue knows.',
    answer:
      'Nobody but yourselves: the app and its backend belong to one team, and the catalogue had the pictures all the time. With one API for everybody you would ask for a field that the others don’t need, and wait for their next release.',
    scenario: 'rush',
    trials: [{ scenario: 'edge-of-town', seeds: 2 }],
    check: always('phones show one picture, and get no more', (run) => {
      for (const { endEvent: event, outcome, result, payload } of people(run))
        if (outcome === 'ok' && !String(result.image).startsWith('https://'))
          return { event, because: `the phone shows no picture of ${payload.id}` }
      for (const { endEvent: event, result, from } of run.calls('phone-api', 'product'))
        if (from === 'phone' && JSON.stringify(result ?? '').length > 200)
          return { event, because: 'a phone gets more than it shows' }
      return badlyServed(run)
    }),
    solution: aPictureSolution,
    wrong: [
      {
        title: 'Send all pictures, and let the app choose',
        told: 'gets more than it shows',
        edits: wrongSendAllPicturesAndLet,
      },
      {
        title: 'Ask the web’s API, which has them',
        told: 'one in twenty waited',
        edits: wrongAskWebsApiWhichHasThem,
      },
    ],
  }),

  exercise({
    id: 'one-price',
    title: 'One price',
    task: 'Everything is 15 % off today, and cents are dropped: 17 becomes 14. Phones and browsers have to show the same. Where does the rule belong, now that there are two backends?',
    hint: 'Each backend could do it, and each team would round as it likes. `catalogue.ts` stands behind both.',
    answer:
      'Behind both, where there is one of it. A backend for a frontend chooses, combines and leaves out. What is *true* for all clients isn’t its business: rules that are copied drift apart. A library for both would tie their releases together again.',
    scenario: 'rush',
    check: always('a price is 15 % less, on every screen', (run) => {
      for (const { endEvent: event, from, outcome, payload, result } of run.requests()) {
        if (outcome !== 'ok') continue
        const due = Math.floor((10 * payload.id + 7) * 0.85)
        if (result.price !== due)
          return {
            event,
            because: `${from === 'people' ? 'a phone' : 'a browser'} says ${result.price} for what costs ${due} today`,
          }
      }
      return undefined
    }),
    solution: onePriceSolution,
    wrong: [
      {
        title: 'In the phone’s backend',
        told: 'a browser says',
        edits: wrongInPhonesBackend,
      },
      {
        title: 'In each backend, in its own words',
        told: 'a phone says',
        edits: wrongInEachBackend,
      },
    ],
  }),

  exercise({
    id: 'graphql-for-all',
    title: 'GraphQL, and no queue',
    task: 'Phones now ask the web’s GraphQL endpoint for a name and a price (`asks` is `graphql`). Targets: 95 of 100 wait 200 ms at most in the rush, and still say in `fields` what they want. Why does asking for less not shorten the queue?',
    hint: 'Bytes are saved already. What do phones and browsers still share? `phone-api.ts` runs on a processor of its own, and could answer a `query` as well.',
    answer:
      'Because a queue is worked off in order: 3 ms of work behind two hundred pages are still behind them. GraphQL decides what is in an answer, not who has to wait for whom. For that, run it once for each kind of client.',
    scenario: 'rush',
    knobs: { asks: 'graphql' },
    targets: [{ title: 'P95 of phones', unit: 'ms', atMost: mostMs, measure: p95 }],
    check: always('phones query what they show, and wait 200 ms at most', (run) => {
      const queries = ['phone-api', 'web-api'].flatMap((service) => run.calls(service, 'query'))
      if (queries.length === 0) return { because: 'no phone sent a query' }
      const poor = people(run).find(({ outcome, result }) => {
        return outcome === 'ok' && (result.name === undefined || result.price === undefined)
      })
      if (poor) return { event: poor.endEvent, because: 'a phone shows no name, or no price' }
      const names = new Map(
        run
          .calls('catalogue', 'product')
          .filter(({ outcome }) => outcome === 'ok')
          .map(({ payload, result }) => [payload.id, result.name]),
      )
      const odd = people(run).find(({ outcome, payload, result }) => {
        return outcome === 'ok' && result.name !== names.get(payload.id)
      })
      if (odd)
        return { event: odd.endEvent, because: 'a phone shows what the catalogue never said' }
      return badlyServed(run)
    }),
    solution: graphqlForAllSolution,
    wrong: [
      {
        title: 'Ask for the price alone',
        told: 'shows no name',
        edits: wrongAskForPriceAlone,
      },
      {
        title: 'Make the query quicker',
        told: 'one in twenty waited',
        edits: wrongMakeQueryQuicker,
      },
      {
        title: 'Ask again after 200 ms',
        told: 'one in twenty waited',
        edits: wrongAskAgainAfter200Ms,
      },
      {
        title: 'Give up in time',
        told: 'shows an error',
        edits: wrongGiveUpInTime,
      },
    ],
  }),
]
