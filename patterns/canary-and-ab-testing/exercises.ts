import { always, exercise, type Run } from 'orrery'
import customersSolution from './exercises/customers/solution.patch'
import wrongJudgeItSooner from './exercises/customers/wrong-judge-it-sooner.patch'
import wrongSmallerShare from './exercises/customers/wrong-smaller-share.patch'
import oneLookSolution from './exercises/one-look/solution.patch'
import wrongHalfAsManyLooks from './exercises/one-look/wrong-half-as-many-looks.patch'
import wrongMoreVisitorsBeforeEachLook from './exercises/one-look/wrong-more-visitors-before-each-look.patch'
import soonerSolution from './exercises/sooner/solution.patch'
import wrongAtFirstFailure from './exercises/sooner/wrong-at-first-failure.patch'
import wrongOnlyHigherBar from './exercises/sooner/wrong-only-higher-bar.patch'

/** Purchases that the new version was sent. */
function atCanary(run: Run) {
  const fresh = new Set(run.events('restart').map(({ instance }) => instance))
  return run.calls('shop', 'buy').filter(({ to }) => fresh.has(to))
}

export default [
  exercise({
    id: 'customers',
    title: 'Fifteen customers at most',
    task: 'In `naive/router.ts` chance sends one request in ten to the new version, and some forty of a hundred customers have met it when it is taken back. See to it that no more than 15 do. How does a second router come to the same choice?',
    hint: 'What does the router know of a request that is the same the next time?',
    answer:
      'By itself, and after a restart too, if a rule on the customer decides. A list of those who were chosen would have to be shared, and asked for with each request. Use a hash of the customer and of the release’s name, so that it is not always the same people who try what is new.',
    scenario: 'canary',
    variant: 'naive',
    check: always('at most 15 customers meet the new version', (run) => {
      const met = new Set(atCanary(run).map(({ payload }) => payload.customer)).size
      if (met === 0) return { because: 'nobody tries the new version' }
      return met > 15 ? { because: `${met} customers met it` } : undefined
    }),
    solution: customersSolution,
    wrong: [
      {
        title: 'A smaller share',
        told: 'customers met it',
        edits: wrongSmallerShare,
      },
      {
        title: 'Judge it sooner',
        told: 'customers met it',
        edits: wrongJudgeItSooner,
      },
    ],
  }),

  exercise({
    id: 'sooner',
    title: 'Back sooner',
    task: 'Now the new version fails every second purchase, and `analyst.ts` still lets fifty people try. Targets: it is taken back after at most 25 purchases; and one that fails as seldom as the old version stays. Why not stop at the first failure?',
    hint: 'Two numbers decide: how many purchases there must be, and how far apart the versions. If you ask sooner, what must become of the other?',
    answer:
      'Because the old version fails too, once in a hundred purchases. Among a hundred purchases of a good version there is a failure in 63 % of all releases. What counts is the difference to the old version, measured in standard errors; and whoever looks early and often needs a higher bar.',
    scenario: 'canary',
    knobs: { bug: 50 },
    trials: [{ scenario: 'good', knobs: { bug: 1 }, seeds: 4 }],
    check: always('a broken version goes after 25 purchases, a good one stays', (run) => {
      const tried = atCanary(run).length
      const [gone] = run.events('drain')
      if (run.knobs.bug <= 1)
        return gone && { event: gone.event, because: 'a good version was taken back' }
      return tried > 25 ? { because: `${tried} purchases went to a broken version` } : undefined
    }),
    targets: [
      {
        title: 'purchases sent to the broken version',
        atMost: 25,
        measure: (run) => atCanary(run).length,
      },
    ],
    solution: soonerSolution,
    wrong: [
      {
        title: 'At the first failure',
        told: 'a good version was taken back',
        edits: wrongAtFirstFailure,
      },
      {
        title: 'Only a higher bar',
        told: 'went to a broken version',
        edits: wrongOnlyHigherBar,
      },
    ],
  }),

  exercise({
    id: 'one-look',
    title: 'Seldom a false winner',
    task: 'In `peeking/analyst.ts` each A/B test is looked at ten times, and stops at the first winner. A and B are the same. Have at most 11 % of the tests find one. Why does a winner after a tenth of the visitors mean so little?',
    hint: 'By how much do two equal versions differ at *some* instant of a test, and by how much at its end?',
    answer:
      'Not because there were few visitors: the formula allows for that. But it allows for one look, and there are ten chances to be wrong. Look once, at the size fixed before. Or look ten times with a higher bar, 2.56 in place of 1.96, and plan for more visitors.',
    scenario: 'ab',
    variant: 'peeking',
    check: always('at most 11 % of the tests find a winner', (run) => {
      const tests = run.requests().filter(({ outcome }) => outcome === 'ok')
      const found = tests.filter(({ result }) => result.winner).length
      if (found === 0)
        return { because: 'no test ever finds a winner, so a better version has none' }
      if (found <= tests.length * 0.11) return undefined
      return { because: `${found} of ${tests.length} tests found a winner between equals` }
    }),
    solution: oneLookSolution,
    wrong: [
      {
        title: 'More visitors before each look',
        told: 'found a winner',
        edits: wrongMoreVisitorsBeforeEachLook,
      },
      {
        title: 'Half as many looks',
        told: 'found a winner',
        edits: wrongHalfAsManyLooks,
      },
    ],
  }),
]
