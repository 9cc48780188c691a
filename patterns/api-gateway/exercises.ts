import { always, type CallView, exercise, type Run } from 'orrery'
import aQuickDoorSolution from './exercises/a-quick-door/solution.patch'
import wrongKeepChoice from './exercises/a-quick-door/wrong-keep-choice.patch'
import wrongLeaveSuggestionsOut from './exercises/a-quick-door/wrong-leave-suggestions-out.patch'
import wrongStrikeOutWork from './exercises/a-quick-door/wrong-strike-out-work.patch'
import keepMineSolution from './exercises/keep-mine/solution.patch'
import wrongKeepThemForShorterTime from './exercises/keep-mine/wrong-keep-them-for-shorter-time.patch'
import wrongKeepThemLikeVideos from './exercises/keep-mine/wrong-keep-them-like-videos.patch'
import wrongPutPersonIntoEveryKey from './exercises/keep-mine/wrong-put-person-into-every-key.patch'
import toTheDoorSolution from './exercises/to-the-door/solution.patch'
import wrongAddLineThatWasForgotten from './exercises/to-the-door/wrong-add-line-that-was-forgotten.patch'
import wrongOnlySendEverythingThroughGateway from './exercises/to-the-door/wrong-only-send-everything-through-gateway.patch'

const services = ['videos', 'comments', 'suggestions']

const most = { pageMs: 200, commentsMs: 250 }
const pages = (run: Run) => run.requests().filter(({ method }) => method === 'watch')
const readers = (run: Run) => run.requests().filter(({ from }) => from === 'readers')
function p95Ms(run: Run, calls: readonly CallView[]) {
  const waits = calls.map(({ latencyMs = run.endMs }) => latencyMs)
  return Math.ceil(run.percentile(waits, 0.95))
}
const pageMs = (run: Run) => p95Ms(run, pages(run))
const commentsMs = (run: Run) => p95Ms(run, readers(run))

/** Whether choosing still takes its time, wherever it is done and however long it is kept. */
function isChosen(run: Run) {
  const workUs = new Map<number, number>()
  for (const { request, value } of run.events('work'))
    workUs.set(request, (workUs.get(request) ?? 0) + value)
  return Math.max(...workUs.values()) >= 1_000 * run.knobs.rankMs
}

export default [
  exercise({
    id: 'to-the-door',
    title: 'No expired token inside',
    task: 'In `naive` every service checks its callers, and one of them forgot. Send everything through the gateway, so that no service ever sees an expired token. A script knows the address of comments as well: what else is needed?',
    hint: '`send` in `browser.ts` picks the service; the gateway has a method `send` that takes `{ verb, path, token }`. Then see what a handler in `comments.ts` can learn about its caller: its second parameter has `from`.',
    answer:
      'Comments must take calls from nobody but the gateway. A check at the door protects a house without back doors; usually a rule of the network or a certificate closes them, so that no service has to think of it.',
    scenario: 'expired',
    variant: 'naive',
    trials: [{ knobs: { scripts: 10 } }],
    check: always('an expired token ends at the door, whichever way it comes', (run) => {
      const expired = new Set<number>()
      for (const { event, request, from, payload, outcome } of run.requests()) {
        const hasExpired = payload.token.expires < '2026'
        if (hasExpired) expired.add(request)
        if (from === 'script' && outcome === 'ok')
          return { event, because: `a script went round the gateway, and removed ${payload.path}` }
        if (!hasExpired && outcome !== 'ok')
          return { event, because: `${payload.token.user} has a valid token, and was refused` }
      }
      for (const service of services)
        for (const { event, request, from, method, payload } of run.calls(service))
          if (from !== 'script' && expired.has(request))
            return {
              event,
              because: `${service} had to look at an expired token, for ${method} ${payload.path}`,
            }
      return undefined
    }),
    solution: toTheDoorSolution,
    wrong: [
      {
        title: 'Add the line that was forgotten',
        told: 'had to look at an expired token',
        edits: wrongAddLineThatWasForgotten,
      },
      {
        title: 'Only send everything through the gateway',
        told: 'went round the gateway',
        edits: wrongOnlySendEverythingThroughGateway,
      },
    ],
  }),

  exercise({
    id: 'keep-mine',
    title: 'Keep what is personal',
    task: 'Choosing suggestions is most of the work for a page, and what somebody may like stays the same for a second. Let the gateway keep suggestions too, as long as it keeps videos. Whose are they, when two people open the same page?',
    hint: '`get` in `gateway.ts` finds an answer again by its `key`, and keeps it if it is from videos. Both have to change.',
    answer:
      'Each has their own, so the person is part of the key. Real caches are told the same by a header: `Cache-Control: private`, or `Vary` with what the answer depends on. A time limit only shortens how long somebody sees what is not theirs.',
    scenario: 'page',
    check: always('suggestions are kept, for each person alone', (run) => {
      for (const { event, payload, result } of run.requests()) {
        const whose = result?.suggestions.for
        if (whose !== undefined && whose !== payload.token.user)
          return { event, because: `${payload.token.user} was shown what ${whose} may like` }
      }
      const askedMs = new Map<string, number>()
      for (const { event, from, payload, sentMs } of run.calls('suggestions', 'get')) {
        const what = `${from} ${payload.token.user}`
        const agoMs = sentMs - (askedMs.get(what) ?? Number.NEGATIVE_INFINITY)
        if (agoMs < run.knobs.keepMs)
          return {
            event,
            because: `what ${payload.token.user} may like was chosen again after ${Math.round(agoMs)} ms`,
          }
        askedMs.set(what, sentMs)
      }
      return undefined
    }),
    solution: keepMineSolution,
    wrong: [
      {
        title: 'Keep them like videos',
        told: 'was shown what',
        edits: wrongKeepThemLikeVideos,
      },
      {
        title: 'Keep them for a shorter time',
        told: 'was shown what',
        edits: wrongKeepThemForShorterTime,
      },
      {
        title: 'Put the person into every key',
        told: 'was asked for',
        edits: wrongPutPersonIntoEveryKey,
      },
    ],
  }),

  exercise({
    id: 'a-quick-door',
    title: 'A quick door',
    task: 'Targets, for `logic-inside`: 95 of 100 pages within 200 ms, each with what its own visitor may like, and 95 of 100 readers of comments served within 250 ms. Where did you put the 12 ms of work for a page, and why may they be there?',
    hint: 'Open `gateway.ts` and look for work that is not the same for every call. Is there a service that does it already?',
    answer:
      'Into the service for suggestions, which has two processors and nothing else to do. Whoever waits there wants suggestions. In the gateway everybody stands in that queue, and a new way of choosing is a new release of the one program that all calls pass through.',
    scenario: 'ranking',
    variant: 'logic-inside',
    targets: [
      { title: 'P95 of pages', unit: 'ms', atMost: most.pageMs, measure: pageMs },
      { title: 'P95 of comments', unit: 'ms', atMost: most.commentsMs, measure: commentsMs },
    ],
    check: always('95 of 100 pages take 200 ms at most, with suggestions of one’s own', (run) => {
      for (const { event, payload, outcome, result } of pages(run)) {
        const { user } = payload.token
        if (outcome === 'pending') continue
        if (outcome !== 'ok') return { event, because: `${user} got an error, and no page` }
        if (!result.suggestions?.next)
          return { event, because: `the page of ${user} has no suggestions` }
        if (result.suggestions.for !== user)
          return { event, because: `${user} was shown what ${result.suggestions.for} may like` }
      }
      if (pageMs(run) > most.pageMs)
        return { because: `one page in twenty took ${pageMs(run)} ms or more` }
      if (commentsMs(run) > most.commentsMs)
        return { because: `one reader in twenty waited ${commentsMs(run)} ms or more` }
      if (isChosen(run)) return undefined
      return { because: `choosing takes ${run.knobs.rankMs} ms, and nobody did that work` }
    }),
    solution: aQuickDoorSolution,
    wrong: [
      {
        title: 'Keep the choice',
        told: 'was shown what',
        edits: wrongKeepChoice,
      },
      {
        title: 'Leave the suggestions out',
        told: 'has no suggestions',
        edits: wrongLeaveSuggestionsOut,
      },
      {
        title: 'Strike out the work',
        told: 'nobody did that work',
        edits: wrongStrikeOutWork,
      },
    ],
  }),
]
