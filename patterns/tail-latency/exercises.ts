import { always, eventually, exercise, type Run } from 'orrery'
import askSoonerSolution from './exercises/ask-sooner/solution.patch'
import wrongAskLaterInstead from './exercises/ask-sooner/wrong-ask-later-instead.patch'
import wrongDoNotAskTwice from './exercises/ask-sooner/wrong-do-not-ask-twice.patch'
import wrongThreeHundredHedgesAndNoMore from './exercises/ask-sooner/wrong-three-hundred-hedges-and-no-more.patch'
import goodEnoughSolution from './exercises/good-enough/solution.patch'
import wrongAlwaysWaitFor150Ms from './exercises/good-enough/wrong-always-wait-for-150-ms.patch'
import wrongCountWhatSleepHasWon from './exercises/good-enough/wrong-count-what-sleep-has-won.patch'
import wrongHardlyWaitAtAll from './exercises/good-enough/wrong-hardly-wait-at-all.patch'
import wrongRaceWholePage from './exercises/good-enough/wrong-race-whole-page.patch'
import shareOfSlowSolution from './exercises/share-of-slow/solution.patch'
import wrongCountCalls from './exercises/share-of-slow/wrong-count-calls.patch'
import wrongPerCentInsteadOfShare from './exercises/share-of-slow/wrong-per-cent-instead-of-share.patch'

const pages = (run: Run) => run.requests().filter(({ method }) => method === 'open')

const mostPageMs = 160
const slowPercent = 1
/** The unlucky parts may be left out, and two in a hundred more for chance. */
const mostMissing = (unluckyPercent: number) => unluckyPercent + 2

/** Each page: how long it took, how many parts had come by then, and how long ago the last. */
function served(run: Run) {
  const calls = run.calls('leaf', 'read').filter(({ outcome }) => outcome === 'ok')
  return pages(run).map(({ event, request, sentMs, endMs = run.endMs, result }) => {
    const come = calls.filter((it) => it.request === request && it.endMs! <= endMs)
    const there = new Set(come.map(({ payload }) => payload.part)).size
    const idleMs = endMs - Math.max(...come.map((it) => it.endMs!))
    return { event, result, there, idleMs, tookMs: Math.round(endMs - sentMs) }
  })
}
function missingPercent(run: Run) {
  const share = run.mean(served(run).map(({ there }) => there)) / run.knobs.parts
  return Number((100 - 100 * share).toFixed(1))
}

export default [
  exercise({
    id: 'good-enough',
    title: 'Good enough',
    task: 'A page with 99 of its 100 parts is a page. Targets: every page is there within 160 ms, and at most 3 % of all parts are left out. A page says in `parts` how many it has and in `missing` how many it lacks, and a complete one does not wait. Compare leaving out with hedging: what does each cost, and for which pages may you choose?',
    hint: 'The handler of `open` in `page.ts` waits for `Promise.all(parts)`. Race each part against a `sleep`, not all of them together, and count what the sleep has won.',
    answer:
      'Leaving out costs no call, and nearly two pages in three their completeness; hedging costs four calls in a hundred, and the page is whole. Leave out where a page is of use without the part: search results, recommendations, advertisements. Not where each part counts: a basket, a bill, a balance.',
    scenario: 'unhedged',
    knobs: { slowPercent },
    trials: [{ scenario: 'ten' }, { knobs: { slowPercent: 5 } }],
    suspends: [
      'without hedging, 1 − 0.99ⁿ of the pages are slow, as chance allows',
      'a page takes as long as its slowest call',
    ],
    targets: [
      {
        title: 'The slowest page',
        unit: 'ms',
        atMost: mostPageMs,
        measure: (run) => Math.max(...served(run).map(({ tookMs }) => tookMs)),
      },
      {
        title: 'Parts left out',
        unit: '%',
        atMost: mostMissing(slowPercent),
        measure: missingPercent,
      },
    ],
    check: always('every page is there within 160 ms, and tells what it lacks', (run) => {
      for (const { event, result, there, idleMs, tookMs } of served(run)) {
        const { parts, missing } = result ?? {}
        const lacks = run.knobs.parts - there
        if (tookMs > mostPageMs) return { event, because: `a page took ${tookMs} ms` }
        if (parts !== there || missing !== lacks)
          return {
            event,
            because: `a page had ${there} parts and lacked ${lacks}; it told ${parts} and ${missing}`,
          }
        if (lacks === 0 && idleMs > 5)
          return { event, because: `a page was complete, and came ${idleMs.toFixed(0)} ms later` }
      }
      const percent = missingPercent(run)
      if (percent <= mostMissing(run.knobs.slowPercent)) return undefined
      return { because: `${percent} % of the parts were left out` }
    }),
    solution: goodEnoughSolution,
    wrong: [
      {
        title: 'Race the whole page',
        told: 'it told 0 and 100',
        edits: wrongRaceWholePage,
      },
      {
        title: 'Count what the sleep has won as a part',
        told: 'it told 100 and 0',
        edits: wrongCountWhatSleepHasWon,
      },
      {
        title: 'Hardly wait at all',
        told: 'of the parts were left out',
        edits: wrongHardlyWaitAtAll,
      },
      {
        title: 'Always wait for 150 ms',
        told: 'a page was complete, and came',
        edits: wrongAlwaysWaitFor150Ms,
      },
    ],
  }),

  exercise({
    id: 'ask-sooner',
    title: 'Ask sooner',
    task: 'Set `hedgeMs` to 10 instead of 40 and look at the calls: nearly four fifths of them are asked twice, and many a third time. Now set a limit in the code: at most one hedge for every ten calls so far. Why is a limit needed at all, on the day all leaves are slow?',
    hint: '`hedged` in `page.ts` runs once for every call that is wanted, and its loop once more for every hedge. Count both in the module, beside `pages`, and leave the loop when there are too many.',
    answer:
      'On that day every call is late, so each is asked three times: the leaves get three times the work when they can bear it least. With the limit it is a tenth more at worst. It does not make asking too soon a good idea: after 10 ms the hedges go to calls that would have had their answer at 20, none is left for the unlucky ones, and most pages are slow again. Ask a little above P95, and keep the limit for the bad day.',
    scenario: 'hundred',
    knobs: { hedgeMs: 10 },
    // The day on which many leaves are slow.
    trials: [{ knobs: { slowPercent: 10 } }],
    suspends: ['hedged, all pages but one in thirty are there within 200 ms'],
    check: always('at most a tenth more calls at any time, and some', (run) => {
      const asked = new Set<string>()
      let hedges = 0
      for (const { event, request, payload } of run.calls('leaf', 'read')) {
        const part = `${request} ${payload.part}`
        if (asked.has(part)) hedges += 1
        asked.add(part)
        if (hedges > asked.size / 10)
          return { event, because: `${hedges} hedges for the first ${asked.size} calls` }
      }
      return hedges === 0 ? { because: 'nobody was asked twice' } : undefined
    }),
    solution: askSoonerSolution,
    wrong: [
      {
        title: 'Ask later instead',
        told: 'hedges for the first',
        edits: wrongAskLaterInstead,
      },
      {
        title: 'Three hundred hedges, and no more',
        told: 'hedges for the first',
        edits: wrongThreeHundredHedgesAndNoMore,
      },
      {
        title: 'Do not ask twice',
        told: 'nobody was asked twice',
        edits: wrongDoNotAskTwice,
      },
    ],
  }),

  exercise({
    id: 'share-of-slow',
    title: 'The number for the wall',
    task: 'Add to the report, as `slowShare`, the share of pages that took a second or more, from 0 to 1. Then work out by hand which share of slow *calls* would leave only one page in a hundred slow.',
    hint: '`report` in `page.ts` has two lists of times, `calls` and `pages`. Which of them does a visitor know?',
    answer:
      'A page of a hundred calls is fast if all are: (1 − p)¹⁰⁰ = 0.99. So p is 1 − 0.99^(1/100), about 0.0001: one slow call in ten thousand, a hundred times fewer than now. Few services can be made that good, which is why one hedges.',
    scenario: 'unhedged',
    trials: [{ scenario: 'ten' }, { scenario: 'hundred' }],
    check: eventually('the report tells the share of slow pages', (run) => {
      const report = run.requests().find(({ method }) => method === 'report')
      const all = pages(run)
      const slow = all.filter(({ latencyMs = run.endMs }) => latencyMs >= 1_000).length / all.length
      const told = report?.result?.slowShare
      const event = report?.event
      if (typeof told !== 'number')
        return { event, because: 'there is no `slowShare` in the report' }
      if (told > 1)
        return { event, because: `${told.toFixed(1)} is reported, and a share is 1 at most` }
      if (Math.abs(told - slow) < 1e-9) return undefined
      const percent = (share: number) => `${(100 * share).toFixed(1)} %`
      return {
        event,
        because: `${percent(slow)} of the pages were slow, ${percent(told)} are reported`,
      }
    }),
    solution: shareOfSlowSolution,
    wrong: [
      {
        title: 'Count the calls',
        told: 'of the pages were slow',
        edits: wrongCountCalls,
      },
      {
        title: 'Per cent instead of a share',
        told: 'a share is 1 at most',
        edits: wrongPerCentInsteadOfShare,
      },
    ],
  }),
]
