import { always, eventually, exercise, type Run } from 'orrery'
import keepTheLineShortSolution from './exercises/keep-the-line-short/solution.patch'
import wrongGiveUpAfter140Ms from './exercises/keep-the-line-short/wrong-give-up-after-140-ms.patch'
import wrongLetNobodyWait from './exercises/keep-the-line-short/wrong-let-nobody-wait.patch'
import wrongMakePagesCheaper from './exercises/keep-the-line-short/wrong-make-pages-cheaper.patch'
import objectiveSolution from './exercises/objective/solution.patch'
import wrongAddUpHistogramUpTo100 from './exercises/objective/wrong-add-up-histogram-up-to-100.patch'
import wrongPerCentInsteadOfShare from './exercises/objective/wrong-per-cent-instead-of-share.patch'
import twoAtOnceSolution from './exercises/two-at-once/solution.patch'
import wrongLetGatewayAskForTwo from './exercises/two-at-once/wrong-let-gateway-ask-for-two.patch'
import wrongTakeLimitAway from './exercises/two-at-once/wrong-take-limit-away.patch'
import whereTheWaitIsSolution from './exercises/where-the-wait-is/solution.patch'
import wrongCountFromArrivalAtGateway from './exercises/where-the-wait-is/wrong-count-from-arrival-at-gateway.patch'
import wrongStartClockOfQueueInServer from './exercises/where-the-wait-is/wrong-start-clock-of-queue-in-server.patch'

/** Pages that were answered, with their times. */
const answered = (run: Run) =>
  run.requests().filter(({ method, outcome }) => method === 'get' && outcome === 'ok')

const ms = (value: number | undefined) =>
  typeof value === 'number' ? `${value.toFixed(1)} ms` : 'nothing'

const most = { p95Ms: 150, lostPercent: 20 }
function p95Ms(run: Run) {
  const waits = answered(run).map(({ latencyMs = 0 }) => latencyMs)
  return Math.round(run.percentile(waits, 0.95))
}
const lostPercent = (run: Run) =>
  Math.round(100 - (100 * answered(run).length) / run.calls('gateway', 'get').length)

export default [
  exercise({
    id: 'where-the-wait-is',
    title: 'Network or queue?',
    task: 'The gateway knows how long a request waited, not where. Have the server tell how long it stood in line, and answer `networkMs` and `queueMs` besides. Which of the two grows with `rate`?',
    hint: 'In `server.ts` the handler begins when the line is over, so it cannot see its beginning. `gateway.ts` can: send `sentMs` along with the call, and subtract. One clock serves the whole run; between real machines it would not, and you would have to measure differences on one of them.',
    answer:
      'The queue. The network takes as long for one request as for a hundred. The line is short while the server is mostly idle, and grows without end as it gets busy: by the formula of the note 40 ms on average at 80 requests a second, 90 ms at 90.',
    scenario: 'busy',
    trials: [{ scenario: 'stall' }, { knobs: { rate: 30, networkMs: 20 } }],
    check: always('network + queue + processing = response', (run) => {
      for (const { result, event, latencyMs = 0 } of answered(run)) {
        const { networkMs, queueMs, processingMs } = result
        const sumMs = networkMs + queueMs + processingMs
        if (Number.isNaN(sumMs))
          return {
            event,
            because: `network: ${ms(networkMs)}, queue: ${ms(queueMs)} in the answer`,
          }
        if (Math.abs(networkMs - run.knobs.networkMs) > 0.01)
          return {
            event,
            because: `the network took ${ms(run.knobs.networkMs)}, and ${ms(networkMs)} are told of it`,
          }
        if (Math.abs(sumMs - latencyMs) > 0.01)
          return { event, because: `the parts are ${ms(sumMs)}, the whole was ${ms(latencyMs)}` }
      }
      return undefined
    }),
    solution: whereTheWaitIsSolution,
    wrong: [
      {
        title: 'Start the clock of the queue in the server',
        told: 'are told of it',
        edits: wrongStartClockOfQueueInServer,
      },
      {
        title: 'Count from the arrival at the gateway',
        told: 'are told of it',
        edits: wrongCountFromArrivalAtGateway,
      },
    ],
  }),

  exercise({
    id: 'objective',
    title: 'How many were fast enough?',
    task: 'Management asks for one number: the share of requests answered within 100 ms. Add it to the report as `within100`, from 0 to 1. Can you compute it from the percentiles that are there? From the mean?',
    hint: '`report` in `gateway.ts` has all response times in `sorted`. The histogram only knows in which ten milliseconds each of them lies.',
    answer:
      'From the percentiles only roughly: if P75 is below 100 ms and P90 above, it lies between 75 and 90 %. From the mean not at all, since a few very slow requests move it as much as many that are a little slow. Count it where the times are. Counts can also be added up over ten servers, and percentiles cannot.',
    scenario: 'busy',
    trials: [{ scenario: 'stall' }, { knobs: { rate: 90 } }],
    check: eventually('the report tells the share within 100 ms', (run) => {
      const report = run.requests().find(({ method }) => method === 'report')
      const waits = answered(run)
      const share = waits.filter(({ latencyMs = 0 }) => latencyMs <= 100).length / waits.length
      const told = report?.result?.within100
      const event = report?.event
      if (typeof told !== 'number')
        return { event, because: 'there is no `within100` in the report' }
      if (told > 1)
        return { event, because: `${told.toFixed(1)} is reported, and a share is 1 at most` }
      if (Math.abs(told - share) < 1e-9) return undefined
      const inWords = `${(100 * share).toFixed(1)} % were, and ${(100 * told).toFixed(1)} % are reported`
      return { event, because: inWords }
    }),
    solution: objectiveSolution,
    wrong: [
      {
        title: 'Add up the histogram up to 100',
        told: '% are reported',
        edits: wrongAddUpHistogramUpTo100,
      },
      {
        title: 'Per cent instead of a share',
        told: 'a share is 1 at most',
        edits: wrongPerCentInsteadOfShare,
      },
    ],
  }),

  exercise({
    id: 'two-at-once',
    title: 'Two at once, same processor',
    task: 'Let the server begin two pages at once. It still has one processor. What happens to the processing times, what to the response times, and which of the two would you have celebrated?',
    hint: '`handle` in `server.ts` takes options behind the handler, and has one there that says how many pages are worked on at a time.',
    answer:
      'Processing times rise from 11 to 20 ms on average, since two pages share the processor. Response times stay what they were, 51 ms: it is the same work, done by the same processor. The waiting has only moved from the line into the handler. Who measures nothing but processing would call this a loss, and the way back a success.',
    scenario: 'busy',
    trials: [{ scenario: 'stall' }, { knobs: { rate: 90 } }],
    check: always('the server begins two pages at once', (run) => {
      const pages = run.calls('server', 'render').filter(({ endMs }) => endMs !== undefined)
      let most = { event: 0, count: 0 }
      for (const { event, startedMs } of pages) {
        const begun = pages.filter((it) => it.startedMs! <= startedMs! && it.endMs! > startedMs!)
        if (begun.length > most.count) most = { event, count: begun.length }
      }
      const { event, count } = most
      if (count === 2) return undefined
      const because = count < 2 ? 'no two pages were begun at once' : `it began ${count} at once`
      return { event, because }
    }),
    solution: twoAtOnceSolution,
    wrong: [
      {
        title: 'Take the limit away',
        told: 'it began',
        edits: wrongTakeLimitAway,
      },
      {
        title: 'Let the gateway ask for two at once',
        told: 'no two pages were begun at once',
        edits: wrongLetGatewayAskForTwo,
      },
    ],
  }),

  exercise({
    id: 'keep-the-line-short',
    title: 'Fast for most',
    task: 'At 95 requests a second the line hardly ever ends. Targets: P95 of the pages that are served is 150 ms at most, and at most 20 % of the clients get none. Each page still costs the server its work. Why must the first number never be shown without the second?',
    hint: 'What a request will wait is known when it arrives: some 10 ms for each one before it. `get` in `gateway.ts` [1] can count those, and throw.',
    answer:
      'A percentile knows only those who were served, so it gets better with everyone who is sent away: the best is had by serving hardly anybody. Refusing pays when it is done at the door, and only while the line is long. A timeout refuses after the wait, and leaves the work in the line for those behind.',
    scenario: 'busy',
    knobs: { rate: 95 },
    targets: [
      { title: 'P95 of the pages served', unit: 'ms', atMost: most.p95Ms, measure: p95Ms },
      {
        title: 'Clients without a page',
        unit: '%',
        atMost: most.lostPercent,
        measure: lostPercent,
      },
    ],
    check: always('pages come soon, and most clients get one', (run) => {
      const [p95, lost] = [p95Ms(run), lostPercent(run)]
      if (lost > most.lostPercent) return { because: `${lost} % of the clients got no page` }
      if (p95 > most.p95Ms) return { because: `one in twenty waited ${p95} ms or more` }
      const { count, mean = 0 } = run.metric('server.processing')
      // By chance the mean of some 500 pages is a little off, but not by a fifth.
      const isWorked = count >= answered(run).length && mean > 0.8 * run.knobs.serviceMs
      return isWorked ? undefined : { because: 'pages were served without their work' }
    }),
    solution: keepTheLineShortSolution,
    wrong: [
      { title: 'Let nobody wait', told: 'got no page', edits: wrongLetNobodyWait },
      {
        title: 'Give up after 140 ms',
        told: 'got no page',
        edits: wrongGiveUpAfter140Ms,
      },
      {
        title: 'Make the pages cheaper',
        told: 'without their work',
        edits: wrongMakePagesCheaper,
      },
    ],
  }),
]
