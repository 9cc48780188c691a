import {
  always,
  crash,
  eventually,
  evidence,
  exercise,
  type Run,
  type Trial,
  type Witness,
} from 'orrery'
import {
  countWithStatus,
  failsImmediately,
  findWrongRow,
  getLastRelease,
  getVersion,
  isGoodRelease,
  listFinalVersions,
  listFleetChanges,
  listLaunches,
  listRenames,
  replicas,
} from './checks.ts'

const maxRolloutMs = 3_600

const duplicate = 'Health checks only read, and repeating a rename stores the same name.'

const databaseOutage = (atMs: number): Trial => ({
  faults: [crash('database/main').at(atMs, { restartAfterMs: 1_500 })],
  seeds: 1,
})

const unknownUsers: Trial = { knobs: { unknownUsers: 40 }, seeds: 1 }

function findConfirmationDuringOutage(run: Run): Witness | undefined {
  const outage = run.events('crash').find(({ instance }) => !/^(shop#|deployer)/.test(instance))
  if (!outage) return undefined
  const restart = run.events('restart').find(({ instance }) => instance === outage.instance)
  const untilMs = restart?.atMs ?? run.endMs
  const confirmed = run
    .requests()
    .filter(({ method, outcome }) => method === 'rename' && outcome === 'ok')
    .find(({ sentMs, endMs }) => sentMs > outage.atMs && endMs! < untilMs)
  return (
    confirmed && {
      event: confirmed.endEvent,
      because: `${confirmed.to} confirmed a rename while the database was down. Expected no confirmation before the name is stored.`,
      requirement: 'confirms-after-storing',
    }
  )
}

/** The wrapper also simulates the defect, so only an unwrapped handler can avoid it. */
function findUnmonitoredHandler(run: Run): Witness | undefined {
  if (!failsImmediately(run)) return undefined
  const call = run
    .requests()
    .find((item) => item.outcome === 'ok' && getVersion(run, item) === getLastRelease(run))
  return (
    call && {
      event: call.endEvent,
      because: `A \`${call.method}\` request to ${getLastRelease(run)} bypassed the simulated defect. Expected \`monitored\` to wrap the handler.`,
      requirement: 'handlers-monitored',
    }
  )
}

/** Checks the new column of each user whose last confirmed rename was handled by v2. */
function findMissingDualWrite(run: Run): Witness | undefined {
  return findWrongRow(run, 'full_name', (user) => {
    const last = listRenames(run, user).findLast(({ outcome }) => outcome === 'ok')
    return last !== undefined && getVersion(run, last) === 'v2'
  })
}

function findUnfinishedMigration(run: Run): Witness | undefined {
  if (run.knobs.releases < 4 || !isGoodRelease(run)) return undefined
  if (!run.table('shop', 'users').some((row) => 'name' in row)) return undefined
  return { because: 'The table still has the column `name`. Expected it to be dropped.' }
}

function findCapacityViolation(run: Run, minimum: number, maximum: number): Witness | undefined {
  const changes = listFleetChanges(run)
  let before = replicas
  for (const { event, kind, actor, fleet } of changes) {
    const serving = countWithStatus(fleet, 'serving')
    // A crash or an exit also reduces the capacity, but the deployer cannot prevent that.
    if (kind === 'drain' && actor === 'deployer' && serving < before && serving < minimum) {
      return {
        event,
        ...evidence.level(
          'Instances in service',
          changes,
          (it) => countWithStatus(it.fleet, 'serving'),
          { atLeast: minimum },
        ),
        value: serving,
        because: `${serving} instances are in service. Expected at least ${minimum}.`,
        requirement: 'capacity-bounds',
      }
    }
    if (fleet.size > maximum) {
      return {
        event,
        ...evidence.level('Existing instances', changes, (it) => it.fleet.size, {
          atMost: maximum,
        }),
        value: fleet.size,
        because: `${fleet.size} instances exist. Expected at most ${maximum}.`,
        requirement: ['capacity-bounds', 'surge-limit'],
      }
    }
    before = serving
  }
  return undefined
}

const isRolledBack = (run: Run) => listFinalVersions(run).every((version) => version === 'v1')

function findIgnoredFailedRequest(run: Run): Witness | undefined {
  const call = run
    .requests()
    .find((item) => item.outcome === 'failed' && getVersion(run, item) === 'v2')
  if (!call || isRolledBack(run)) return undefined
  return {
    event: call.endEvent,
    because: `The deployer kept v2 in service after ${call.to} failed a request. Expected a rollback to v1.`,
    requirement: 'rolls-back',
    subject: call.to,
  }
}

/** More than five launches of v2 mean that one has failed, even if a later attempt succeeded. */
function findIgnoredFailedStart(run: Run): Witness | undefined {
  const extraLaunch = listLaunches(run, 'v2')[replicas]
  if (run.knobs.failure !== 'startup' || !extraLaunch) return undefined
  if (isRolledBack(run)) return undefined
  return {
    event: extraLaunch.event,
    because: 'The deployer kept v2 in service after a failed start. Expected a rollback to v1.',
    requirement: 'rolls-back',
  }
}

/** Measures the time from the first drain or launch until five instances of v2 are in service. */
function measureRolloutMs(run: Run) {
  const changes = listFleetChanges(run)
  const done = changes.find(({ fleet }) => {
    const updated = new Map([...fleet].filter(([, { version }]) => version === 'v2'))
    return countWithStatus(updated, 'serving') >= replicas
  })
  return Math.ceil((done?.atMs ?? run.endMs) - (changes[1]?.atMs ?? 0))
}

const measureMinimumInService = (run: Run) =>
  Math.min(...listFleetChanges(run).map(({ fleet }) => countWithStatus(fleet, 'serving')))

function findSlowRollout(run: Run): Witness | undefined {
  if (!isGoodRelease(run) || run.events('crash').length > 0) return undefined
  const tookMs = measureRolloutMs(run)
  if (tookMs <= maxRolloutMs) return undefined
  return { because: `The rollout took ${tookMs} ms. Expected at most ${maxRolloutMs} ms.` }
}

/** Trials for both deployer exercises: each kind of defect, and restarts of the deployer. */
const deployerTrials: Trial[] = [
  { scenario: 'bug', seeds: 2 },
  { scenario: 'bug', knobs: { failure: 'startup' }, seeds: 1 },
  // With some of these seeds, the first instance starts and a later one fails to start.
  { scenario: 'bug', knobs: { failure: 'startup', bug: 30 }, seeds: 5 },
  // With some of these seeds, the first instance works and a later one fails every request.
  { knobs: { failure: 'instance', bug: 25 }, seeds: 5 },
  { scenario: 'bug', knobs: { bugAfterMs: 1_000 }, seeds: 1 },
  { scenario: 'bug', knobs: { bugAfterMs: 2_000 }, seeds: 2 },
  { name: 'restart', faults: [crash('deployer').at(1_000, { restartAfterMs: 50 })], seeds: 1 },
  {
    name: 'restart',
    scenario: 'bug',
    faults: [crash('deployer').at(2_300, { restartAfterMs: 50 })],
    seeds: 1,
  },
  // The sixth health check goes to the first new instance, before it has served a request.
  {
    scenario: 'bug',
    name: 'restart',
    faults: [crash('deployer').after('call:health', 6, { restartAfterMs: 50 })],
    seeds: 1,
  },
  // The second query stores the decision to roll back, when several instances run v2.
  {
    scenario: 'bug',
    knobs: { bugAfterMs: 2_000 },
    name: 'restart',
    faults: [crash('deployer').after('query', 2, { restartAfterMs: 50 })],
    seeds: 1,
  },
]

const deployerConstraints = [
  'A defect affects either some instances from their start or all instances after up to 2 s of uptime. An affected instance then fails every request.',
  'Running instances of the shop do not crash, and grading does not combine a restart of the deployer with a failed start.',
  'Each run lasts at least 13 s, but the traffic can end after 4 s, so a longer initial delay can hide a defect.',
]

const completeRollback = {
  id: 'rolls-back',
  text: 'If any instance of v2 fails a request or exits at startup, exactly five instances run v1 at the end.',
}

const handlerConstraints = [
  {
    id: 'confirms-after-storing',
    text: 'A rename is confirmed only after the name is stored.',
  },
  { id: 'handlers-monitored', text: 'The handlers keep their `monitored` wrappers.' },
  {
    text: 'The responses stay the same, including those for unknown users.',
    checks: ['rename-response'],
  },
]

const deployerSkips = {
  duplicate,
  scenarios: {
    early: 'The task concerns a single rollout.',
    bug: 'The trials run this scenario with each kind of defect.',
  },
  failedRequests:
    'Correct designs expose a defective release for different periods. The checks allow no failed request with a good release.',
}

export default [
  exercise({
    id: 'write-both-columns',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Keep the old version’s data current',
    task: 'Version 2 adds `full_name`. No request fails, but users see outdated names after it handles a rename. Correct its `rename`.',
    checklist: [
      {
        text: 'Both versions read the current name.',
        checks: ['no-stale-reads', 'no-lost-writes'],
      },
      { text: 'Version 2 still stores it in `full_name`.' },
    ],
    hint: 'Consider which column the remaining instances of v1 read.',
    success: 'Version 2 is now backward compatible, so it can run next to v1 and be rolled back.',
    question: 'Why must v2 still read `name`, although it writes both columns?',
    answer:
      'The remaining instances of v1 write only `name`, so `full_name` is empty or outdated for each user that v1 renamed last.',
    scenario: 'renamed',
    editable: ['shop@v2.ts'],
    check: eventually(
      'Version 2 stores each confirmed rename in both columns',
      (run) => findWrongRow(run, 'name') ?? findMissingDualWrite(run),
      { id: 'both-columns-are-written', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'both',
    alias: 'add-a-column',
    level: 'rebuild',
    section: 'how-it-works',
    title: 'Add a column without breaking the old version',
    task: 'Version 2 renames the column `name` to `full_name`, so the instances of v1 fail during the rollout. Change `shop@v2.ts` so that it introduces `full_name` without breaking them.',
    checklist: [
      {
        text: 'The rollout completes, and no request fails unless the database is down.',
        checks: ['compatible-schema', 'zero-downtime', 'rollout-completes'],
      },
      {
        text: 'Every profile read returns the last confirmed name, whichever versions handled the rename and the read.',
        checks: ['no-stale-reads'],
      },
      { text: 'After v2 confirms a rename, `full_name` holds the new name.' },
      {
        text: 'The column `name` stays current, so that a rollback to v1 loses no rename.',
        checks: ['no-lost-writes'],
      },
    ],
    constraints: [...handlerConstraints, 'The next release, v3, works alongside your version.'],
    success: 'This is the expand step. Either version can now serve any request.',
    question: 'Why is it not enough to copy all names to the new column when v2 starts?',
    hint: 'You cannot change v1. Consider which column it reads, which column it writes, and for how long it keeps running.',
    answer:
      'Instances of v1 keep running after the copy, and they write only the old column, so the copy becomes stale. Version 2 must therefore keep reading the old column until v1 is gone, unless a trigger copies each write to the new column.',
    scenario: 'renamed',
    variant: 'naive',
    editable: ['shop@v2.ts'],
    trials: [
      { scenario: 'early', knobs: { releases: 2 }, seeds: 2 },
      databaseOutage(5_500),
      unknownUsers,
      // The database stays down, so a write that follows its confirmation is missing at the end.
      {
        scenario: 'bug',
        knobs: { bug: 0, bugAfterMs: 2_000, batch: 2 },
        faults: [crash('database/main').at(5_700)],
        seeds: 3,
      },
    ],
    skip: { duplicate, scenarios: { early: 'A trial runs this scenario up to v3.' } },
    check: eventually(
      'Version 2 monitors its handlers and stores each confirmed rename in the new column',
      (run) =>
        findConfirmationDuringOutage(run) ??
        findUnmonitoredHandler(run) ??
        findMissingDualWrite(run),
      { id: 'new-column-is-written', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'drop-column',
    level: 'rebuild',
    section: 'change-a-schema-with-expand-and-contract',
    title: 'Finish the migration and drop the old column',
    task: 'Version 2 writes both columns and reads `name`. The next three releases are meant to complete the rename, but they return stale names. Correct them.',
    checklist: [
      { text: 'Every profile read returns the last confirmed name.', checks: ['no-stale-reads'] },
      {
        text: 'All four rollouts complete, and no request fails unless the database is down.',
        checks: ['compatible-schema', 'zero-downtime', 'rollout-completes'],
      },
      {
        text: 'From the end of the rollout of v3 onward, `full_name` holds the current name of every user.',
        checks: ['no-lost-writes'],
      },
      { text: 'After the rollout of v5, the column `name` no longer exists.' },
      {
        text: 'If a release is defective and is rolled back, the preceding release fails no request and loses no rename.',
        checks: ['limited-impact', 'complete-rollback', 'compatible-schema', 'no-lost-writes'],
        trials: ['rollback'],
      },
    ],
    constraints: handlerConstraints,
    success: 'This completes expand and contract. Each release works next to its predecessor.',
    question:
      'Why can the release that stops writing the old column not also drop it, even in a transaction?',
    hint: 'Each migration runs while instances of the previous version still serve requests. Also consider a row that v2 updated first and v1 updated afterward.',
    answer:
      'The migration runs when the first new instance starts, and the remaining instances of the previous release still write the column. A transaction makes the schema change atomic, but it does not replace the code of those instances. You can drop a column only when no running version, and no version that you might roll back to, uses it.',
    scenario: 'early',
    variant: 'pattern',
    editable: ['shop@v3.ts', 'shop@v4.ts', 'shop@v5.ts'],
    trials: [
      { knobs: { releases: 2, batch: 1 }, seeds: 3 },
      ...[6_500, 10_200, 14_200].map(databaseOutage),
      unknownUsers,
      ...[2, 3, 4].map((releases) => ({
        name: 'rollback',
        scenario: 'bug',
        knobs: { releases, batch: 2 },
        seeds: 1,
      })),
    ],
    skip: {
      duplicate,
      scenarios: {
        renamed: 'This scenario ends with v2, so it runs none of the editable files.',
        bug: 'The trials run this scenario with a defect in each editable release.',
      },
    },
    check: eventually(
      'The releases monitor their handlers, confirm only stored renames, and drop the old column',
      (run) =>
        findConfirmationDuringOutage(run) ??
        findUnmonitoredHandler(run) ??
        findUnfinishedMigration(run),
      { id: 'old-column-is-dropped', role: 'demonstration' },
    ),
  }),

  exercise({
    id: 'sooner',
    alias: 'shorten-the-rollout',
    level: 'extension',
    section: 'the-steps-of-a-batch',
    title: 'Shorten the rollout without increasing its risk',
    task: 'The deployer replaces one instance at a time, which takes about 5 s. Make the rollout faster without exposing more instances to an obvious defect. You can ignore the parameter `batch`.',
    checklist: [
      {
        text: 'With a good release, no request fails, and five instances of v2 are in service within 3.6 s of the first stop or start.',
        checks: ['fast-rollout', 'zero-downtime', 'rollout-completes'],
      },
      {
        id: 'capacity-bounds',
        text: 'At least three instances are always in service, and at most five exist, including those that are starting or draining.',
      },
      {
        text: 'If v2 fails every request from the start or always exits at startup, only one instance of it is ever started, and no request to v1 fails.',
        checks: ['limited-impact'],
      },
      { ...completeRollback, checks: ['fast-rollout', 'complete-rollback', 'one-version'] },
    ],
    constraints: [
      {
        text: 'If the deployer restarts, it finishes the rollout or the rollback within the same limits, except for the time limit.',
        trials: ['restart'],
      },
      ...deployerConstraints,
    ],
    success:
      'The first batch still limits an obvious defect to one instance, and the later batches save time.',
    question: 'The five instances are 48% utilized. Why should a batch not contain three of them?',
    hint: 'The batches do not need to have the same size. Consider what the deployer knows about the release before the first batch and after it.',
    answer:
      'The load keeps 2.4 instances busy. Three remaining instances run at 80% utilization, but two would need 120%, so their queues would grow until the batch returns. A first batch of one instance limits the impact of an obvious defect, and larger batches afterward save time.',
    scenario: 'renamed',
    variant: 'pattern',
    editable: ['deployer.ts'],
    trials: deployerTrials,
    skip: deployerSkips,
    suspends: ['minimum-capacity'],
    targets: [
      { title: 'Rollout duration', unit: 'ms', atMost: maxRolloutMs, measure: measureRolloutMs },
      { title: 'Fewest instances in service', atLeast: 3, measure: measureMinimumInService },
    ],
    check: always(
      'The rollout takes at most 3.6 s with three to five instances and stops at a failure',
      (run) =>
        findCapacityViolation(run, 3, replicas) ??
        findIgnoredFailedRequest(run) ??
        findIgnoredFailedStart(run) ??
        findSlowRollout(run),
      { id: 'fast-rollout', role: 'performance' },
    ),
  }),

  exercise({
    id: 'start-first',
    alias: 'add-surge',
    level: 'extension',
    section: 'trade-offs',
    title: 'Keep full capacity with surge instances',
    task: 'The deployer drains each batch before it starts the replacements, so capacity drops. Keep the full capacity during both rollouts and rollbacks.',
    checklist: [
      {
        text: 'The deployer never takes a running instance out of service if fewer than five would remain. Any replacement that runs v2 can fail to start.',
      },
      {
        id: 'surge-limit',
        text: 'At most 5 + `batch` instances exist, including those that are starting or draining. Grading varies `batch`.',
      },
      { ...completeRollback, checks: ['surge-capacity', 'complete-rollback', 'one-version'] },
      {
        text: 'If the deployer restarts, it finishes the rollout or the rollback within the same limits.',
        trials: ['restart'],
      },
    ],
    constraints: [
      {
        text: 'With a good release, no request fails, and exactly five instances run v2 at the end.',
        checks: ['zero-downtime', 'rollout-completes'],
      },
      {
        text: 'If v2 fails every request from the start or always exits at startup, at most `batch` instances of it are ever started, and no request to v1 fails.',
        checks: ['limited-impact'],
      },
      ...deployerConstraints,
    ],
    success:
      'This is a rolling deployment with surge, which Kubernetes configures with `maxSurge`.',
    question: 'What does this strategy cost, and when is it necessary?',
    hint: 'Change the order of the steps in `replaceBatch`. Then consider what it finds after a replacement has failed to start, or after the deployer has crashed between the steps.',
    answer:
      'Surge needs resources for one additional batch during the rollout, including database connections. It is necessary if the remaining instances could not handle the load without one batch. It also preserves capacity when the new version cannot start, because the old instances have not been stopped yet.',
    scenario: 'renamed',
    variant: 'pattern',
    editable: ['deployer.ts'],
    trials: [
      ...deployerTrials,
      { knobs: { batch: 2 }, seeds: 1 },
      { scenario: 'bug', knobs: { batch: 2, failure: 'startup' }, seeds: 1 },
      { scenario: 'bug', knobs: { batch: 2, failure: 'startup', bug: 50 }, seeds: 3 },
      { scenario: 'bug', knobs: { batch: 2, bugAfterMs: 1_000 }, seeds: 1 },
    ],
    skip: deployerSkips,
    check: always(
      'The rollout keeps full capacity, adds at most one batch, and stops at a failure',
      (run) =>
        findCapacityViolation(run, replicas, replicas + run.knobs.batch) ??
        findIgnoredFailedRequest(run) ??
        findIgnoredFailedStart(run),
      { id: 'surge-capacity', role: 'performance' },
    ),
  }),
]
