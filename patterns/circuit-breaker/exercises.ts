import { always, exercise, partition, type Run, slow } from 'orrery'
import acceptAndChargeLaterSolution from './exercises/accept-and-charge-later/solution.patch'
import wrongCatchEveryError from './exercises/accept-and-charge-later/wrong-catch-every-error.patch'
import wrongCatchInsideBreaker from './exercises/accept-and-charge-later/wrong-catch-inside-breaker.patch'
import askLessOftenSolution from './exercises/ask-less-often/solution.patch'
import wrongDoubleWithoutEnd from './exercises/ask-less-often/wrong-double-without-end.patch'
import wrongNeverStartAgainFromBeginning from './exercises/ask-less-often/wrong-never-start-again-from-beginning.patch'
import noticeSoonerSolution from './exercises/notice-sooner/solution.patch'
import wrongHardlyWait from './exercises/notice-sooner/wrong-hardly-wait.patch'
import wrongOpenAtOneFailure from './exercises/notice-sooner/wrong-open-at-one-failure.patch'
import threeGoodTrialsSolution from './exercises/three-good-trials/solution.patch'
import wrongCountGoodTrialsWhateverFailed from './exercises/three-good-trials/wrong-count-good-trials-whatever-failed.patch'
import wrongLetEverybodyThroughUntilThree from './exercises/three-good-trials/wrong-let-everybody-through-until-three.patch'

/** Turns of the breaker, in order. */
function switches(run: Run) {
  return run.events('state').filter((change) => change.name === 'breaker')
}

const seconds = (ms: number) => `${(ms / 1_000).toFixed(1)} s`

const most = { wasted: 5, lost: 2 }
/** Seconds that all who got no receipt have waited, together. */
function wasted(run: Run) {
  const unserved = run.requests().filter(({ result }) => !result?.receipt)
  return Math.round(unserved.reduce((sum, it) => sum + (it.latencyMs ?? run.endMs), 0) / 100) / 10
}
/** Shoppers without a receipt who came well before the outage at 4 s. */
const lost = (run: Run) =>
  run.requests().filter(({ sentMs, result }) => sentMs < 3_800 && !result?.receipt).length

export default [
  exercise({
    id: 'accept-and-charge-later',
    title: 'Say yes, and charge later',
    task: 'An error at once is better than an error in a second, but the shopper still leaves. Make `checkout` accept the order while the breaker refuses: answer `{ order, paid: false, later: true }` instead of failing. Errors of payments itself still fail. What has to happen to these orders afterwards, and where would you keep them?',
    hint: 'What `guarded` throws in `checkout.ts` is one of two things: an error of the call, or `Unavailable`. Only the second says that payments was never asked. Catch that one, around `guarded` and not inside of it, or the breaker learns nothing.',
    answer:
      'Somebody has to charge them once payments is back, and to tell the shopper if the card is declined; until then nothing ships. So they belong into a table or a queue, not into memory: the process may die before. Each is charged under its own id, so that a second attempt charges nothing twice.',
    scenario: 'outage',
    trials: [{ scenario: 'brown-out' }, { scenario: 'crash' }],
    check: always('whom the breaker refuses gets an order, all others an honest answer', (run) => {
      const asked = new Set(run.calls('payments', 'charge').map(({ request }) => request))
      for (const { event, request, payload, outcome, result } of run.requests()) {
        const { id } = payload
        const isLater = outcome === 'ok' && result?.later === true
        if (asked.has(request) && isLater)
          return {
            event,
            because: `${id} is to be charged later, and may have been charged already`,
          }
        if (asked.has(request) || outcome === 'pending') continue
        if (!isLater)
          return { event, because: `${id} was turned away, though nothing was wrong with it` }
        if (result.paid !== false)
          return { event, because: `${id} is called paid, and nobody paid` }
      }
      return undefined
    }),
    solution: acceptAndChargeLaterSolution,
    wrong: [
      {
        title: 'Catch every error',
        told: 'may have been charged already',
        edits: wrongCatchEveryError,
      },
      {
        title: 'Catch inside the breaker',
        told: 'may have been charged already',
        edits: wrongCatchInsideBreaker,
      },
    ],
  }),

  exercise({
    id: 'ask-less-often',
    title: 'Ask less and less often',
    task: 'In a long outage a trial every second is noise, and with a thousand instances it is load. Double the open time after each failed trial, up to 8 s, and start again from `openMs` after a success. Rerun *outage*: how much later can the service come back now, and who decides whether that is a good trade?',
    hint: "`admit` in `checkout.ts` compares with `knob('openMs')`. Put a variable in its place, and let `turn` set it: it sees every change, and `state.breaker` still says from where.",
    answer:
      'In *outage* not at all, by luck: a trial happens to come just after the end. In general by the last wait, which is up to 8 s instead of one, while payments is well and shoppers are refused. It saves payments a few calls a minute. For a single caller that is a bad trade; with a thousand of them, whose trials keep a weak service down, a good one. Whoever runs payments knows which it is, and whoever loses the orders has to agree.',
    scenario: 'outage',
    trials: [
      // Two bouts and more: what was learnt in the first must not count in the next.
      { scenario: 'brown-out' },
      // Long enough for a wait that has to be cut to 8 s.
      {
        knobs: { openMs: 2_200, timeoutMs: 200 },
        faults: [partition('checkout', 'payments').from(11_900).until(19_000)],
      },
    ],
    suspends: ['once payments is well again, checkout is too'],
    check: always('each failed trial doubles the wait before the next, up to 8 s', (run) => {
      const turns = switches(run)
      const lastMs = run.requests().at(-1)?.sentMs ?? 0
      let failed = 0
      for (const [at, { event, atMs, payload }] of turns.entries()) {
        if (payload === 'closed') failed = 0
        if (payload !== 'open') continue
        const next = turns[at + 1]
        const waitedMs = (next?.atMs ?? lastMs) - atMs
        const wantedMs = Math.min(8_000, run.knobs.openMs * 2 ** failed)
        const after = failed === 0 ? 'it had just opened' : `${failed} trials had failed`
        // The next shopper may take a moment to come.
        if (waitedMs > wantedMs + 500)
          return {
            event,
            because: `${after}, and nobody asked for ${seconds(waitedMs)} instead of ${seconds(wantedMs)}`,
          }
        if (next && waitedMs < wantedMs - 1)
          return {
            event: next.event,
            because: `${after}, and the next came after ${seconds(waitedMs)}, not ${seconds(wantedMs)}`,
          }
        failed += 1
      }
      return undefined
    }),
    solution: askLessOftenSolution,
    wrong: [
      {
        title: 'Never start again from the beginning',
        told: 'it had just opened, and nobody asked for',
        edits: wrongNeverStartAgainFromBeginning,
      },
      {
        title: 'Double without an end',
        told: 'instead of 8.0 s',
        edits: wrongDoubleWithoutEnd,
      },
    ],
  }),

  exercise({
    id: 'three-good-trials',
    title: 'Believe the third answer',
    task: 'One good answer closes the breaker, and in a brown-out it is open again within a second. Let it close only after three successful trials in a row, one at a time. Count the switches of *brown-out* before and after. Why does it not help here, and against what would it?',
    hint: 'In `checkout.ts`, `succeeded` closes a half-open breaker at once, and `admit` lets nobody through but the first. Count in the one, and in the other let the next caller pass when no trial is out.',
    answer:
      'There are as many as before. Payments is slow, not broken: it answers a lone trial in time, and the third as well as the first. What it cannot serve is the crowd that comes when the breaker closes; letting callers in a few at a time would help. Three trials help against a service that fails by chance: if every second call fails, one trial closes the breaker half of the time, three in a row one time in eight.',
    scenario: 'brown-out',
    trials: [
      { scenario: 'crash' },
      // Payments comes back by fits and starts: a good trial, a bad one.
      {
        scenario: 'outage',
        faults: Array.from({ length: 15 }, (_, nth) =>
          slow('payments', 100)
            .from(12_000 + 200 * nth)
            .until(12_100 + 200 * nth),
        ),
      },
    ],
    suspends: [
      'half-open, it lets exactly one call through',
      'a trial that succeeds closes it, one that fails opens it again',
    ],
    check: always('it closes after three good trials in a row, one at a time', (run) => {
      const turns = switches(run)
      const calls = run.calls('payments', 'charge')
      for (const [at, { event, payload }] of turns.entries()) {
        const end = turns[at + 1]
        if (payload !== 'half-open') continue
        const trials = calls.filter(
          (it) => it.event > event && it.event < (end?.event ?? it.event + 1),
        )
        const crowd = trials.find((it, nth) => nth > 0 && it.event < trials[nth - 1]!.endEvent)
        if (crowd)
          return { event: crowd.event, because: 'a trial left while another was still out' }
        const good = trials.filter((it) => it.outcome === 'ok').length
        if (end?.payload === 'closed' && good !== 3)
          return {
            event: end.event,
            because: `it closed after ${good} good trials in a row, not 3`,
          }
        if (end?.payload === 'open' && good === trials.length)
          return { event: end.event, because: 'it opened again, and no trial had failed' }
      }
      return undefined
    }),
    solution: threeGoodTrialsSolution,
    wrong: [
      {
        title: 'Let everybody through until three have succeeded',
        told: 'a trial left while another was still out',
        edits: wrongLetEverybodyThroughUntilThree,
      },
      {
        title: 'Count good trials, whatever failed between them',
        told: 'good trials in a row, not 3',
        edits: wrongCountGoodTrialsWhateverFailed,
      },
    ],
  }),

  exercise({
    id: 'notice-sooner',
    title: 'Notice it sooner',
    task: 'In *outage* some thirty shoppers wait in vain before the breaker opens. Targets: all who get no receipt wait 5 s at most, taken together, and before the outage at most 2 go without one. Why does it help so little to open at the first failure?',
    hint: 'When does `checkout.ts` learn that a call has failed [4]? Compare that with what the slowest charges take while payments is well.',
    answer:
      'Silence is a failure only when the timeout is over, and until then everybody is let in: 24 shoppers in 400 ms. Four more failures add only four to them. Half the timeout lets half as many wait half as long. Its floor is the slowest answer of a good day; below that the breaker makes outages of its own.',
    scenario: 'outage',
    targets: [
      { title: 'Waited in vain, all together', unit: 's', atMost: most.wasted, measure: wasted },
      { title: 'Not served before the outage', atMost: most.lost, measure: lost },
    ],
    check: always('an outage costs little waiting, and a good day few orders', (run) => {
      if (lost(run) > most.lost)
        return { because: `${lost(run)} got no receipt while payments was well` }
      if (wasted(run) > most.wasted) return { because: `shoppers waited ${wasted(run)} s in vain` }
      const isBack = run.calls('payments', 'charge').at(-1)?.outcome === 'ok'
      return isBack ? undefined : { because: 'payments came back, and checkout did not' }
    }),
    solution: noticeSoonerSolution,
    wrong: [
      { title: 'Open at one failure', told: 'in vain', edits: wrongOpenAtOneFailure },
      { title: 'Hardly wait', told: 'payments was well', edits: wrongHardlyWait },
    ],
  }),
]
