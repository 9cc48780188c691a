import {
  always,
  crash,
  drop,
  duplicate,
  eventually,
  exercise,
  type Run,
  type Witness,
} from 'orrery'
import {
  computeZ,
  findOtherFleet,
  getReport,
  hasWinner,
  isPromoted,
  listCanaryCalls,
  listExposed,
  listVisits,
} from './checks.ts'
import { countPlannedVisitors } from './lab.ts'

const noAnalyst = 'The code under test does not take part in the A/B test.'
const noExperiment = 'The stopping rule does not take part in a release.'
const differentExposure =
  'Correct designs send different numbers of purchases to a defective version. The checks bound that number.'

function findUnroutedRequest(run: Run): Witness | undefined {
  if (run.events('crash').length > 0) return undefined
  const routed = new Set(
    ['buy', 'visit'].flatMap((m) => run.calls('shop', m)).map((c) => c.request),
  )
  const lost = run.requests().find((call) => call.service === 'router' && !routed.has(call.request))
  return (
    lost && {
      event: lost.event,
      because: 'A request reached no shop. Expected it to be routed.',
      requirement: 'never-throws',
    }
  )
}

function findSkewedSplit(run: Run): Witness | undefined {
  if (run.scenario !== 'ab') {
    const { size } = listExposed(run)
    if (size >= 2 || run.events('crash').length > 0) return undefined
    return { because: `${size} customers reached v2. Expected about 10.` }
  }
  const visits = listVisits(run)
  const { aaShare, aaTests } = run.knobs
  const getShare = (test: number) => (test === 0 ? 0.5 : aaShare / 100)
  const getPercent = (matches: (groups: string) => boolean) =>
    (100 * visits.filter(({ groups }) => matches(groups)).length) / visits.length
  let average = 0
  for (let test = 1; test <= aaTests; test++) {
    const selected = getPercent((groups) => groups[test] === 'B')
    average += selected / aaTests
    if (Math.abs(selected - aaShare) > 13) {
      return {
        because: `An experiment selected ${Math.round(selected)}% of the visitors. Expected about ${aaShare}%.`,
      }
    }
    for (const other of test > 2 ? [test - 1, 1] : [test - 1]) {
      const [p, q] = [getShare(test), getShare(other)]
      const expected = 100 * (p * q + (1 - p) * (1 - q))
      const same = getPercent((groups) => groups[test] === groups[other])
      if (Math.abs(same - expected) <= 13) continue
      return {
        because: `Two experiments put ${Math.round(same)}% of the visitors in the same group. Expected about ${Math.round(expected)}%, as with independent assignments.`,
        requirement: 'independent-keys',
      }
    }
  }
  // With these sample sizes, 4.5 standard errors are less than one percentage point.
  const standardError = Math.sqrt((aaShare * (100 - aaShare)) / (visits.length * aaTests))
  if (aaTests < 150 || Math.abs(average - aaShare) <= 4.5 * standardError) return undefined
  return {
    because: `On average, the experiments selected ${average.toFixed(1)}% of the visitors. Expected ${aaShare}%.`,
  }
}

function findWideExposure(run: Run): Witness | undefined {
  const exposed = [...listExposed(run).values()]
  if (run.scenario !== 'canary' || exposed.length <= 22) return undefined
  return {
    event: exposed.at(-1)!,
    because: `${listCanaryCalls(run).length} purchases from ${exposed.length} different customers reached v2. Expected the same 10 or so customers each time.`,
  }
}

/** Each step must observe 40 purchases before the canary can advance. */
function findShortStep(run: Run): Witness | undefined {
  const calls = listCanaryCalls(run)
  const second = run.events('launch')[1]
  if (!second) return undefined
  const promotion = run.events('drain').find(({ peer }) => peer === 'shop#1' || peer === 'shop#2')
  const first = calls.filter(({ event }) => event < second.event).length
  const next = calls.filter(({ event }) => event > second.event && event < (promotion?.event ?? 0))
  const count = Math.min(first, promotion ? next.length : first)
  if (count >= 40) return undefined
  return {
    because: `The canary passed a step after ${count} purchases. Expected at least 40.`,
    requirement: 'step-size',
  }
}

function findWrongVerdict(run: Run): Witness | undefined {
  const { bug, baseErrors, crashes } = run.knobs
  if (crashes === 'yes' || run.events('crash').some((e) => !e.instance.includes('database'))) {
    return undefined
  }
  if (bug <= baseErrors && !isPromoted(run)) {
    return {
      because: 'A release with the same error rate as v1 was not promoted. Expected a promotion.',
      requirement: 'healthy-release-promoted',
    }
  }
  return bug >= baseErrors + 15 ? findOtherFleet(run, 'v1') : undefined
}

const countCanaryPurchases = (run: Run) => listCanaryCalls(run).length

function findSlowVerdict(run: Run): Witness | undefined {
  const count = countCanaryPurchases(run)
  if (run.knobs.bug < 60 || run.knobs.baseErrors > 1 || count <= 25) return undefined
  return { because: `${count} purchases went to the defective version. Expected at most 25.` }
}

/** After a crash of a canary instance, the controller has 1 s to stop all of them. */
function findIgnoredCrash(run: Run): Witness | undefined {
  const names = new Set(run.events('launch').map(({ peer }) => peer))
  const drains = run.events('drain')
  const exits = drains.filter(({ instance, peer }) => instance === peer)
  const crashes = run.events('crash')
  const first = [...exits, ...crashes]
    .filter(({ instance }) => names.has(instance))
    .sort((a, b) => a.event - b.event)[0]
  if (!first || crashes.some(({ instance }) => instance === 'controller')) return undefined
  const remaining = findOtherFleet(run, 'v1')
  if (remaining) {
    const cause = `${first.instance} (v2) crashed at ${Math.round(first.atMs)} ms, but the controller did not complete a rollback.`
    return { event: first.event, because: `${cause} ${remaining.because}`, subject: first.instance }
  }
  const lastMs = Math.max(
    ...drains.map(({ atMs }) => atMs),
    run.calls('controller', 'release')[0]?.endMs ?? run.endMs,
  )
  if (lastMs - first.atMs <= 1_000) return undefined
  return {
    event: first.event,
    because: `The rollback ended ${Math.round(lastMs - first.atMs)} ms after ${first.instance} crashed. Expected at most 1,000 ms.`,
    subject: first.instance,
  }
}

function findBusyPolling(run: Run): Witness | undefined {
  const calls = [...run.calls('router'), ...run.calls('shop')]
  const count = calls.filter(({ from }) => from === 'controller').length
  if (count <= 1_000) return undefined
  return {
    because: `The controller made ${count} calls. Expected at most 1,000.`,
    requirement: 'few-calls',
  }
}

function findMissingOutcome(run: Run): Witness | undefined {
  const [call] = run.calls('controller', 'release')
  const hasCrashed = run.events('crash').some(({ instance }) => instance === 'controller')
  if (hasCrashed || typeof call?.result?.promoted === 'boolean') return undefined
  return {
    because: 'The release request returned no outcome. Expected `promoted` to be true or false.',
    requirement: 'reports-outcome',
  }
}

function findWrongResult(run: Run): Witness | undefined {
  const planned = countPlannedVisitors(run.knobs)
  const visits = listVisits(run)
  if (visits.length < planned || run.events('crash').length > 0) return undefined
  const report = getReport(run)
  if (report.length === 0) return { because: 'The analyst returned no report. Expected results.' }
  for (const [test, result] of report.entries()) {
    if (!result.winner || result.visitors > planned) {
      return {
        because: `Test ${test + 1} had no result after ${planned} visitors. Expected one.`,
        requirement: 'result-at-planned-size',
        subject: `test ${test + 1}`,
      }
    }
    if (hasWinner(result)) continue
    if (result.visitors < planned) {
      return {
        because: `Test ${test + 1} ended without a winner after ${result.visitors} visitors. Expected all ${planned} planned visitors.`,
        requirement: 'result-at-planned-size',
        subject: `test ${test + 1}`,
      }
    }
    const z = computeZ(visits, test, planned)
    if (Math.abs(z) > 2.7) {
      return {
        because: `Test ${test + 1} has no winner at z = ${z.toFixed(2)}. Expected a winner.`,
        requirement: 'clear-leader-wins',
        subject: `test ${test + 1}`,
      }
    }
  }
  return undefined
}

function findFalsePositives(run: Run): Witness | undefined {
  const wrong = getReport(run).slice(1).filter(hasWinner).length
  const { aaTests } = run.knobs
  if (aaTests < 150 || (wrong >= 0.01 * aaTests && wrong <= 0.1 * aaTests)) return undefined
  return {
    because: `${wrong} of ${aaTests} A/A tests reported a winner. Expected about 5%, and between 1% and 10%.`,
  }
}

export default [
  exercise({
    id: 'choose-customers',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Choose customers instead of requests',
    task: '`isSelected` decides at random for each request, so a 10% canary reaches a third of the customers. Use `hash` instead.',
    checklist: [
      {
        text: 'About 10% of the customers reach v2.',
        checks: ['canary-has-its-share', 'only-chosen-share-customers'],
      },
      { text: 'They stay on v2, also when its share grows.', checks: ['sticky-assignment'] },
    ],
    hint: 'The remainder of a division by 100 turns a hash into a number from 0 to 99.',
    success: 'The blast radius is now a fixed group of customers, however often they return.',
    question: 'Why should the hash include the name of the release?',
    answer:
      'If it used only the customer’s ID, the same customers would receive every canary and encounter every defect. With the name, each release selects another group.',
    scenario: 'canary',
    editable: ['lib/assignment.ts'],
    trials: [{ scenario: 'good' }],
    check: always(
      'The canary receives its share of the customers',
      (run) => findUnroutedRequest(run) ?? findSkewedSplit(run) ?? findWideExposure(run),
      { id: 'canary-has-its-share', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'customers',
    alias: 'write-a-hash',
    level: 'rebuild',
    section: 'how-it-works',
    title: 'Give each release and experiment its own split',
    task: 'The router selects requests at random, so a 10% canary reaches about a third of the customers. Rewrite `isSelected`, which serves both releases and experiments, with a hash function of your own.',
    checklist: [
      {
        text: 'Averaged over many keys, it selects exactly `percent` percent of the users, for any whole percentage.',
        checks: ['independent-splits', 'only-chosen-share-customers'],
      },
      {
        text: 'A user gets the same result from every router, also after a restart, and stays selected when the percentage increases.',
        checks: ['sticky-assignment', 'stable-design'],
      },
      {
        id: 'independent-keys',
        text: 'Different keys select users independently of each other.',
      },
    ],
    constraints: [{ id: 'never-throws', text: 'The function never throws.' }],
    success:
      'Each release and each experiment now has its own stable group, and no router stores anything.',
    question: 'Why should two experiments not use the same split?',
    hint: 'Derive a number from the arguments that do not change. Similar inputs must produce unrelated numbers, so a sum of character codes is not enough.',
    answer:
      'If two experiments use the same split, the same users receive both changes, and neither experiment can tell which change caused an effect. A hash of the key and the user ID gives each experiment its own split without any stored state. It also prevents the same customers from testing every release.',
    scenario: 'canary',
    variant: 'naive',
    editable: ['lib/assignment.ts'],
    trials: [
      { knobs: { share: 3 }, seeds: 1 },
      { scenario: 'ab', knobs: { aaShare: 13 }, seeds: 1 },
      { scenario: 'ab', knobs: { aaShare: 71 }, seeds: 1 },
      { scenario: 'good', knobs: { share: 9 }, seeds: 1 },
      { knobs: { share: 9, routers: 2 }, seeds: 1 },
      { faults: [crash('router').at(2_000, { restartAfterMs: 50 })], seeds: 1 },
    ],
    skip: {
      failedRequests: differentExposure,
      scenarios: { crash: 'The healthy release covers the same two steps.' },
    },
    check: always(
      'Each split has the requested size and is independent of the others',
      (run) => findUnroutedRequest(run) ?? findSkewedSplit(run),
      { id: 'independent-splits', role: 'invariant' },
    ),
    equivalentMutants: {
      'lib/assignment.ts remove-write bits = Math.imul(bits ^(bits >>> 16), 0x85ebca6b':
        'The remaining mixing step keeps the splits independent.',
      'lib/assignment.ts remove-write bits = Math.imul(bits ^(bits >>> 13), 0xc2b2ae35':
        'The remaining mixing step keeps the splits independent.',
    },
  }),

  exercise({
    id: 'one-look',
    alias: 'stop-peeking',
    level: 'rebuild',
    section: 'when-to-stop-an-a-b-test',
    title: 'Limit the false positives of an A/B test',
    task: 'Each test stops at the first of ten looks that is significant, so about 19% of the A/A tests report a winner. Change `decide` so that chance produces a winner only as often as planned.',
    checklist: [
      {
        text: 'About 5% of the A/A tests report a winner, and between 1% and 10% do in every run.',
        checks: ['valid-results', 'two-equal-versions-seldom'],
      },
      {
        id: 'result-at-planned-size',
        text: "Every test has a result after `planned` visitors, and it returns `'none'` only at that size.",
      },
      {
        id: 'clear-leader-wins',
        text: 'A group that leads by more than 2.7 standard errors at the planned size wins.',
      },
    ],
    constraints: [
      { text: 'A winner leads by at least 1.96 standard errors.', checks: ['significant-winners'] },
    ],
    success:
      'The threshold now matches the number of looks, so about one test in twenty has a false winner.',
    question:
      'Why does stopping at the first significant result increase the rate of false positives?',
    hint: 'The threshold 1.96 allows a 5% chance of a false positive for one evaluation. Change either the number of evaluations or the threshold.',
    answer:
      'The z-score of two equal groups varies as visitors arrive, and each look is another chance to observe it beyond the threshold. The small early samples are not the cause, because the standard error accounts for them. Either evaluate once at the planned size, or use a sequential test, such as ten looks with a threshold of 2.56.',
    scenario: 'ab',
    variant: 'peeking',
    editable: ['lib/stopping-rule.ts'],
    trials: [
      { knobs: { lift: 9 }, seeds: 1 },
      { knobs: { lift: 20 }, seeds: 1 },
    ],
    skip: {
      scenarios: { canary: noExperiment, crash: noExperiment, good: noExperiment },
    },
    check: eventually(
      'Each test reaches a supported result, and few A/A tests report a winner',
      (run) => findWrongResult(run) ?? findFalsePositives(run),
      { id: 'valid-results', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'detect-crashes',
    level: 'rebuild',
    section: 'detect-a-version-that-crashes',
    title: 'Roll back a release that crashes',
    task: 'The controller promotes a version that crashes, because it reads only error rates, and its rollback stops only the newest canary instance. Change `controller.ts` so that a crash causes a complete rollback.',
    checklist: [
      {
        text: 'If a canary instance crashes, the controller stops every instance of v2 and responds within 1 s.',
        checks: ['fast-crash-rollback', 'crash-rolls-back'],
      },
      {
        text: 'This holds even if the instance restarts after a few milliseconds.',
        trials: ['quick-restart'],
      },
      {
        text: 'If the controller itself restarts during or after a release, two instances of a single version remain at the end.',
        checks: ['one-version'],
      },
      {
        text: 'The routers receive new routes before an instance is stopped.',
        checks: ['nobody-sent-version-gone'],
      },
    ],
    constraints: [
      {
        id: 'step-size',
        text: 'A release still has two steps, each of which adds one canary instance and needs at least 40 purchases.',
      },
      { id: 'healthy-release-promoted', text: 'A healthy release is still promoted.' },
      { text: 'A high error rate still causes a rollback.', checks: ['broken-version-taken-back'] },
      {
        id: 'reports-outcome',
        text: 'The response `{ promoted }` reports the outcome, also for a repeated request.',
      },
      { text: 'A restarted router still receives its routes.', checks: ['failed-requests'] },
      { id: 'few-calls', text: 'The controller makes at most 1,000 calls in a run.' },
    ],
    success:
      'The controller now checks its instances directly, and it completes a rollback even after its own crash.',
    question: 'Why does the error rate not reveal these crashes?',
    hint: 'Read the `health` handler in `shop@v2.ts`. A restarted controller has no list of canary instances, but it can compare `instances` with `listStable`.',
    answer:
      'A crashed instance refuses connections, so the router sends each request to another instance, where it succeeds. Only the requests in flight fail, which are too few to be significant. The controller must check the instances directly and compare their boot IDs, because an instance can restart between two checks. It reads each ID as soon as the instance has started and keeps it for the whole release.',
    scenario: 'crash',
    variant: 'errors-only',
    editable: ['controller.ts'],
    trials: [
      { knobs: { crashAfter: 0 }, seeds: 1 },
      { knobs: { crashAfter: 10 }, seeds: 1 },
      { scenario: 'canary', knobs: { crashes: 'no', bug: 30 }, seeds: 1 },
      { scenario: 'good', seeds: 1 },
      {
        name: 'quick-restart',
        scenario: 'good',
        faults: [crash('shop#4').at(4_300, { restartAfterMs: 5 })],
        seeds: 1,
      },
      {
        scenario: 'good',
        faults: [crash('controller').at(9_000, { restartAfterMs: 50 })],
        seeds: 1,
      },
      // The first instance restarts just after it has started, or while the second one starts.
      {
        name: 'quick-restart',
        scenario: 'good',
        faults: [crash('shop#3').at(650, { restartAfterMs: 5 })],
        seeds: 1,
      },
      {
        name: 'quick-restart',
        scenario: 'good',
        faults: [crash('shop#3').at(3_700, { restartAfterMs: 5 })],
        seeds: 1,
      },
      { scenario: 'good', faults: [crash('controller').at(450, { restartAfterMs: 20 })], seeds: 1 },
      {
        scenario: 'good',
        faults: [crash('controller').at(2_000, { restartAfterMs: 50 })],
        seeds: 1,
      },
      { scenario: 'good', faults: [crash('router').at(6_500, { restartAfterMs: 50 })], seeds: 1 },
      { scenario: 'good', faults: [duplicate('pipeline', 'controller', 1)], seeds: 1 },
      {
        scenario: 'good',
        faults: [crash('database/controller').at(3_000, { restartAfterMs: 3_000 })],
        seeds: 1,
      },
    ],
    skip: {
      scenarios: {
        ab: noAnalyst,
        good: 'The trials run this scenario with and without faults.',
        canary: 'A trial runs this scenario.',
      },
    },
    check: eventually(
      'The controller rolls back within 1 s of a crash and promotes a healthy release',
      (run) =>
        findIgnoredCrash(run) ??
        findBusyPolling(run) ??
        findMissingOutcome(run) ??
        findWrongVerdict(run) ??
        findShortStep(run),
      { id: 'fast-crash-rollback', role: 'performance' },
    ),
    equivalentMutants: {
      'controller.ts swallow-error handle(release)':
        'The handler throws only if two versions are released concurrently, and the task has one version.',
      'controller.ts return-constant handle(release)':
        'The task has one version, so a repeated request must receive the first response.',
    },
  }),

  exercise({
    id: 'sooner',
    alias: 'reject-severe-defects',
    level: 'extension',
    section: 'the-steps-of-a-release',
    title: 'Roll back a severe defect sooner',
    task: 'Version 2 fails 60% of purchases, but the analysis waits for 40 of them before it decides. Change `judge` so that it rejects a severe defect sooner and still promotes healthy versions.',
    checklist: [
      {
        text: 'At most 25 purchases reach a version that fails 60% of them, if v1 fails 1%.',
        trials: ['main'],
      },
      {
        text: 'A version that fails 25% of purchases is still rolled back, if v1 fails 1%.',
        trials: ['smaller-defect'],
      },
      {
        text: 'A single failed purchase never causes a rollback, even if v1 fails none.',
        trials: ['single-error'],
      },
      {
        text: 'A version with the same error rate as v1 is promoted, whether that rate is 1%, 20%, or 60%.',
      },
    ],
    constraints: [
      {
        id: 'step-size',
        text: 'A canary passes a step only after at least 40 purchases.',
      },
    ],
    success:
      'The analysis now needs little data to reject a severe defect, and as much as before to pass a step.',
    question: 'Why can the analysis not roll back after a fixed number of errors?',
    hint: 'Passing and failing do not need the same amount of data. Keep comparing the canary with the baseline, and do not trust a z-score that rests on one or two errors.',
    answer:
      'A healthy version also produces errors, so it eventually reaches any fixed count, and it does so quickly if a dependency fails for both versions. The analysis must compare the two error rates. A large difference is significant after a few requests, whereas a few successful requests do not show that a version is healthy.',
    scenario: 'canary',
    knobs: { bug: 60 },
    editable: ['lib/analysis.ts'],
    trials: [
      { name: 'smaller-defect', knobs: { bug: 25 }, seeds: 2 },
      { scenario: 'good', knobs: { bug: 1 }, seeds: 2 },
      {
        name: 'single-error',
        scenario: 'good',
        knobs: { bug: 0, baseErrors: 0, share: 4 },
        faults: [drop('router', 'shop#3', 1)],
        seeds: 1,
      },
      { scenario: 'good', knobs: { bug: 20, baseErrors: 20 }, seeds: 3 },
      { scenario: 'good', knobs: { bug: 60, baseErrors: 60 }, seeds: 1 },
    ],
    skip: {
      failedRequests: differentExposure,
      duplicate: 'The analysis is a function of the counters and receives no messages.',
      scenarios: {
        ab: noAnalyst,
        good: 'The trials run this scenario with several error rates.',
        crash: 'Health checks detect crashes without the analysis.',
      },
    },
    check: eventually(
      'The analysis rejects a severe defect quickly and promotes a healthy version',
      (run) => findShortStep(run) ?? findWrongVerdict(run) ?? findSlowVerdict(run),
      { id: 'fast-verdict', role: 'performance' },
    ),
    targets: [
      {
        title: 'Purchases sent to the defective version',
        atMost: 25,
        measure: countCanaryPurchases,
      },
    ],
  }),
]
