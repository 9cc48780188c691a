/** The explanation of a wrong board includes the decision that differs from the reference. */

import path from 'node:path'
import { expect, test } from 'vitest'
import { type DesignRun, DesignRunGroup } from '../../app/design/challenge/design-run.ts'
import { buildBoardDesign } from '../../app/design/diagnosis/board-design.ts'
import { explainRun } from '../../app/design/diagnosis/explain-run.ts'
import { designFailureSchema } from '../../app/design/diagnosis/failure-types.ts'
import { listViolations } from '../../app/design/diagnosis/list-violations.ts'
import { designMeasurementsSchema } from '../../app/design/diagnosis/measurement-types.ts'
import type { BoardPlace } from '../../app/design/whiteboard/board-types.ts'
import { getKit, getReferenceBoard } from '../../app/design/whiteboard/kit-library.ts'
import type { NamedBoard } from '../../app/design/whiteboard/named-board-types.ts'
import { changeBoard, listNamedBoards } from '../../app/design/whiteboard/named-boards.ts'
import { judgeDesign } from '../../app/judge/plan-design.ts'
import { askAboutFailure } from '../../app/progress/interview/ask-about-failure.ts'
import { getInterviewPath, parseInterview } from '../../app/progress/interview/parse-interview.ts'
import { isOverload } from '../../renderer/screens/whiteboard/model/classify-failure.ts'
import { analyzeBoard } from '../../renderer/screens/whiteboard/model/design.ts'
import { markFailure } from '../../renderer/screens/whiteboard/overview/mark-failure.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { queue, sharedCache } from './board-changes.ts'
import { listOutcomes } from './design-cases.ts'

const challenges = readChallenges(path.join(repositoryRoot, 'patterns'))

async function judge(
  id: string,
  { stage, changes = {} }: Omit<NamedBoard, 'name'>,
  trial: string,
  ignoredCheck = '',
) {
  const challenge = challenges.find((item) => item.id === id)!
  const board = changeBoard(getReferenceBoard(challenge, stage), changes)
  const drawn = buildBoardDesign(getKit(challenge), board, stage)
  const runs: DesignRun[] = []
  const verdict = await judgeDesign(
    { challenge, files: drawn.files, stage, practice: { trials: [trial], seed: 1 } },
    { run: new DesignRunGroup(supervisor).run, onDecisiveRun: (run) => runs.push(run) },
  )
  const { report } = runs[0]!
  const checks = report.result.checks.filter((check) => check.id !== ignoredCheck)
  const run = { ...runs[0]!, report: { ...report, result: { ...report.result, checks } } }
  const { measurements, failure } = explainRun(run, drawn)
  return {
    verdict,
    mark: failure && markFailure(analyzeBoard(drawn.kit, board, stage), failure),
    measurements: designMeasurementsSchema.parse(measurements),
    // An overload has no history, so only the tests that need one parse it.
    get failure() {
      return designFailureSchema.parse(failure)
    },
  }
}

const timeout = 300_000

/** Returns the path in a board at which a place has its settings. */
function toPath(place: BoardPlace): string {
  if (place.type === 'hop') return `routes.${place.route}`
  if (place.type === 'step') return `routes.${place.step}`
  if (place.type === 'table') return `tables.${place.table}`
  if (place.type === 'choice') return `choices.${place.choice}`
  if (place.type === 'shardKey') return `shardKeys.${place.service}`
  return place.type === 'machine'
    ? `system.${place.machine.kind}s.${place.machine.name}`
    : place.type
}

test.each([
  ['bank', 'locks-without-transaction', 'readsEarly'],
  ['bank', 'no-unique-key', 'sameRow'],
  ['bank', 'one-entry-per-key', 'insertsNothing'],
  ['news-feed', 'offset', ''],
  ['news-feed', 'long-ttl', 'fills cachedFor'],
  ['online-shop', 'no-unique-item', 'sameRow'],
  ['online-shop', 'charge-after-commit', 'unsent skips'],
  ['online-shop', 'long-ttl', 'fills cachedFor'],
  ['ride-sharing', 'charge-in-background', 'changesNothing neverStarts'],
  ['ride-sharing', 'no-unique-driver', 'readsEarly secondRow'],
  ['ride-sharing', 'one-ride-ever', 'insertsNothing'],
  ['ticket-sale', 'no-unique-key', 'secondRow'],
  ['ticket-sale', 'shards-by-order', 'otherShard'],
  ['url-shortener', 'hash-of-url', 'insertsNothing'],
  ['url-shortener', 'no-standby', 'unavailable'],
  ['url-shortener', 'stacked-caches', 'fills cachedFor'],
  ['url-shortener', 'no-fallback', 'interrupted'],
  ['url-shortener', 'trusts-a-miss', 'replica'],
  ['url-shortener', 'no-inbox', 'sameMessage'],
  ['url-shortener', 'clicks-in-background', 'unsent'],
  ['video-processing', 'consumer-in-api', 'occupies waits'],
  ['video-processing', 'retries-corrupt-chunks', 'failsAgain fails'],
  ['video-processing', 'job-per-video', 'deliveredAfter handledFor'],
])('explains the board %s/%s', { timeout }, async (id, name, findings) => {
  const boards = listNamedBoards(challenges.find((challenge) => challenge.id === id)!)
  const item = boards.find((board) => board.name === name)!
  const { verdict, failure } = await judge(id, item, item.fails![0])
  expect(listOutcomes(verdict)).toContain(item.fails![1])
  const isChanged = (place: BoardPlace) =>
    Object.keys(item.changes!).some((setting) => setting.startsWith(toPath(place)))
  expect(failure.places.filter(isChanged)).not.toEqual([])
  expect([...new Set(failure.findings.map(({ kind }) => kind))].join(' ')).toBe(findings)
  const events = failure.story.rows.map(({ event }) => event)
  expect(events).toEqual(expect.arrayContaining(failure.findings.map(({ event }) => event)))
  expect(events.length).toBeLessThanOrEqual(12)
  const { library } = challenges.find((challenge) => challenge.id === id)!
  const { failures } = parseInterview(id, library[getInterviewPath(id)]!)
  const question = askAboutFailure(failures, { ...verdict, failure })
  expect(question).toMatch(/^(?!.*Your design broke).+\?$/)
})

/** Judges a named board, and returns its first violation as a debrief states it. */
async function explainBoard(id: string, name: string) {
  const boards = listNamedBoards(challenges.find((challenge) => challenge.id === id)!)
  const item = boards.find((board) => board.name === name)!
  const { verdict, failure } = await judge(id, item, item.fails![0])
  const violations = listViolations({ ...verdict, failure })
  return { failure, violation: violations.find(({ id }) => id === failure.requirement)! }
}

test.each([
  ['rate-limiter', 'local-counters', 'choices.algorithm', 'rate-limiting', /allow.*allow/],
  ['rate-limiter', 'long-ttl', 'routes.findRule', 'caching', /setLimit.*allow/],
  ['rate-limiter', 'rules-only-in-cache', 'tables.rules', 'caching', /setLimit.*fault/],
  ['notifications', 'random-keys', 'choices.providerKey', 'idempotency', /send.*fault.*send/],
  ['notifications', 'in-background', 'routes.fanOut', 'transactional-outbox', /send.*fault/],
  ['notifications', 'never-retries', 'choices.errors', 'retry', /send.*status/],
  ['notifications', 'broker-in-one-zone', 'system.brokers.broker', 'redundancy', /fault/],
  ['file-sync', 'trusts-pubsub', 'routes.notify', 'server-push', /commit.*PUBLISH/],
  ['file-sync', 'shards-by-path', 'shardKeys.store', 'sharding', /changes.*commit.*changes/],
  ['job-scheduler', 'no-unique-key', 'tables.jobs', 'idempotency', /insert jobs.*insert jobs/],
  ['job-scheduler', 'no-heartbeat', 'choices.claim', 'async-api', /started.*started.*harm$/],
  ['job-scheduler', 'timers-in-memory', 'choices.trigger', 'async-api', /schedule.*fault/],
  ['job-scheduler', 'waiting-poll', 'routes.runJobs', 'async-api', /started.*cancel/],
])('shows what decided the failure of %s/%s', { timeout }, async (id, name, path, lab, history) => {
  const { failure, violation } = await explainBoard(id, name)
  expect(failure.places.map(toPath)).toContain(path)
  expect(violation.lab).toBe(lab)
  expect(failure.story.rows.map(({ label, kind }) => label || kind).join(' ')).toMatch(history)
})

test.each([
  ['chat', 'local-push', 'server-push'],
  ['file-sync', 'cache-in-one-zone', 'redundancy'],
])('does not blame the key that rejects a retry in %s/%s', { timeout }, async (id, name, lab) => {
  const { failure, violation } = await explainBoard(id, name)
  expect(failure.findings.map(({ kind }) => kind)).not.toContain('insertsNothing')
  expect(violation).toMatchObject({ lab, reason: expect.not.stringContaining('unique key') })
})

test('ends the history of a skipped change with the cursor that it names', {
  timeout,
}, async () => {
  const { story } = (await explainBoard('file-sync', 'sequence')).failure
  const [cursor] = /cursor \d+/.exec(story.message)!
  const reads = story.rows.filter(({ label }) => label === 'changes')
  expect(reads).toHaveLength(2)
  expect(reads[1]!.detail).toContain(cursor.replace(' ', ': '))
})

test('shows only the crash that separated a dual write', { timeout }, async () => {
  const changes = { 'system.broker': { zone: 'a' }, 'routes.charge': [queue('api', 10)] }
  const { verdict, failure, mark } = await judge(
    'online-shop',
    { stage: 2, changes },
    'interruptions',
  )
  expect(mark!.leg).toBe('charge,service/api,broker/broker,0')
  expect(mark!.text).toMatch(/^api#\d crashes between this step and the commit\.$/)
  expect(listViolations({ ...verdict, failure })).toMatchObject([{ lab: 'transactional-outbox' }])
  expect(failure.story.faults).toHaveLength(1)
  expect(failure.places).toContainEqual(expect.objectContaining({ route: 'charge' }))
})

test('does not blame a backlog for slow redirects', { timeout }, async () => {
  const changes = {
    'system.services.api': { replicas: 6, zones: ['a', 'b', 'c'], database: 'main' },
    'system.databases.main.readReplicas': null,
    'system.logs.clicks.partitions': 1,
    'routes.findLink': [sharedCache('code', 2000)],
    'routes.countClicks.1.partitionKey': 'code',
  }
  const { verdict, measurements, failure } = await judge(
    'url-shortener',
    { stage: 4, changes },
    'clicks',
    // The backlog does explain why the counts are late.
    'click-counts',
  )
  expect(measurements.exhausted).toMatchObject({ resource: 'consumers' })
  expect(failure).toMatchObject({ requirement: 'latency', operation: 'resolve' })
  expect(isOverload({ ...verdict, measurements, failure })).toBe(false)
})

test('marks a database on which redirects wait', { timeout }, async () => {
  const { failure } = await judge(
    'url-shortener',
    { stage: 4, changes: { 'routes.countClicks.1': null } },
    'clicks',
  )
  // The first slow redirect has joined a batch, so the failed call belongs to another request.
  expect(failure).toMatchObject({
    requirement: 'latency',
    places: [{ machine: { name: 'analytics' } }],
    findings: [{ kind: 'unavailable', name: 'analytics' }],
  })
})

test('marks the arrow that takes most of the time of a cache', { timeout }, async () => {
  const changes = { 'choices.delivery': 'onWrite' }
  const { measurements } = await judge('news-feed', { stage: 3, changes }, 'celebrity')
  expect(measurements.exhausted).toMatchObject({
    machine: 'cache',
    from: 'worker',
    step: 'writeFeeds',
  })
})

test('marks a push that stays in its instance', { timeout }, async () => {
  const { failure } = await judge(
    'chat',
    { stage: 2, changes: { 'routes.deliver': [] } },
    'servers',
  )
  expect(failure.places).toContainEqual({ type: 'step', step: 'deliver' })
  expect(failure.story.message).toMatch(/confirmed by api#(\d).*connected to api#(?!\1)/)
})

test('shows the crash that ended a subscription', { timeout }, async () => {
  const changes = { 'routes.deliver.0.onResubscribe': 'continue' }
  const { failure } = await judge('chat', { stage: 3, changes }, 'crashes')
  expect(failure.findings).toMatchObject([{ kind: 'noSubscriber' }])
  const faults = failure.story.rows.filter(({ kind }) => kind === 'fault')
  expect(faults).toMatchObject([{ notes: [{ value: expect.stringContaining('cache') }] }])
})

test('shows the updates of a counter that gave out a number twice', { timeout }, async () => {
  const changes = { 'routes.saveMessage': null, 'tables.messages.unique': [['key']] }
  const { failure } = await judge('chat', { stage: 1, changes }, 'isolation')
  const updates = failure.story.rows.filter(({ label }) => label === 'update conversations')
  expect(updates).toHaveLength(3)
})

test('shows the update that let a duplicate pass a unique index', { timeout }, async () => {
  const changes = { 'choices.code': 'random', 'tables.links.unique': [['url']] }
  const { failure } = await judge('url-shortener', { stage: 1, changes }, 'basic')
  const statements = failure.story.rows.filter(({ kind }) => kind === 'statement')
  expect(statements.map(({ label }) => label)).toEqual([
    'insert links',
    'update links',
    'insert links',
  ])
})

test('recommends idempotency if a duplicate breaks the pages', { timeout }, async () => {
  const changes = { 'tables.posts.unique': null }
  const { verdict, failure } = await judge('news-feed', { stage: 1, changes }, 'basic')
  expect(listViolations({ ...verdict, failure })).toMatchObject([
    { id: 'ordered-pages', lab: 'idempotency' },
  ])
})

test('blames a unique key that refuses a post, not the consistency', { timeout }, async () => {
  const changes = { 'tables.posts.unique': [['author']] }
  const { verdict, failure } = await judge('news-feed', { stage: 1, changes }, 'basic')
  const reasons = listViolations({ ...verdict, failure }).map(({ reason }) => reason)
  expect(reasons.join()).toContain('added no row to the table posts')
})

test('names the evictions that precede a violation', { timeout }, async () => {
  const { verdict, measurements } = await judge(
    'ride-sharing',
    { stage: 4, changes: { 'system.caches.cache.size': 'small' } },
    'stadium',
  )
  expect(verdict.bottleneck).toMatch(/The memory of cache was full/)
  expect(verdict.requirements.find(({ status }) => status === 'failed')!.lab).toBe('caching')
  expect(measurements.exhausted).toMatchObject({ machine: 'cache', resource: 'cache-memory' })
})

test('a partition key keeps the items of one partition in one record', { timeout }, async () => {
  const changes = {
    'routes.countClicks.0.waitMs': 150,
    'routes.countClicks.1.partitionKey': 'code',
  }
  const { verdict } = await judge('url-shortener', { stage: 4, changes }, 'clicks')
  expect(listOutcomes(verdict)).toEqual(['passed'])
})

test('names the consumer lag that makes a count late', { timeout }, async () => {
  const changes = {
    'system.logs.clicks.partitions': 8,
    'routes.countClicks.1.partitionKey': 'code',
  }
  const { verdict, failure } = await judge('url-shortener', { stage: 4, changes }, 'clicks')
  expect(verdict.cause).toMatch(/consumers of clicks were [\d.]+ s behind/)
  expect(failure.findings[0]).toMatchObject({ kind: 'deliveredAfter' })
  expect(failure.places[0]).toEqual({ type: 'hop', route: 'countClicks', index: 1 })
})

test('blames a lost cache, not the database that a retry reached', { timeout }, async () => {
  const changes = { 'system.caches.cache.standby': null }
  const { verdict, failure } = await judge('file-sync', { stage: 4, changes }, 'zones')
  expect(listViolations({ ...verdict, failure })[0]!.reason).toMatch(
    /database is down\. Its last attempt failed with: .* timed out/,
  )
  expect(failure.places[0]).toMatchObject({ machine: { kind: 'cache' } })
  const faults = failure.story.rows.filter(({ kind }) => kind === 'fault')
  expect(faults.map(({ path }) => path)).toEqual([['cache']])
})

test('does not blame the consumers for a lost broker', { timeout }, async () => {
  const changes = { 'system.broker': { zone: 'a' } }
  const { measurements, failure } = await judge('notifications', { stage: 4, changes }, 'zones')
  expect(measurements.exhausted).toBeNull()
  expect(failure.places).toContainEqual({
    type: 'machine',
    machine: { kind: 'broker', name: 'broker' },
  })
})

test('blames the outbox in which a late message waited', { timeout }, async () => {
  const changes = { 'routes.fanOut.0.intervalMs': 2000 }
  const { failure } = await judge('notifications', { stage: 3, changes }, 'campaign')
  expect(failure.findings).toMatchObject([{ kind: 'publishedAfter' }])
  expect(failure.places[0]).toEqual({ type: 'hop', route: 'fanOut', index: 0 })
})

test('blames a repeated credit, not the summary that shows it', { timeout }, async () => {
  const changes = { 'tables.entries.unique': null, 'tables.entries.indexes': [['account']] }
  const { failure } = await judge('bank', { stage: 4, changes }, 'merchant')
  expect(failure).toMatchObject({ requirement: 'posted-once', findings: [{ kind: 'sameRow' }] })
})

test('blames the cache whose result makes a handler throw', { timeout }, async () => {
  const changes = {
    'system.caches': { cache: { zone: 'a' } },
    'routes.findMatches': [sharedCache('drivers, key', 60_000)],
  }
  const { verdict, failure } = await judge('ride-sharing', { stage: 2, changes }, 'interruptions')
  expect(listViolations({ ...verdict, failure })).toMatchObject([{ lab: 'caching' }])
  expect(failure.places[0]).toEqual({ type: 'hop', route: 'findMatches', index: 0 })
})

test('reports a broken promise instead of a narrowly missed latency', { timeout }, async () => {
  const challenge = challenges.find(({ id }) => id === 'ride-sharing')!
  const board = changeBoard(getReferenceBoard(challenge, 2), { 'routes.charge': [] })
  const { files } = buildBoardDesign(getKit(challenge), board, 2)
  const group = new DesignRunGroup(supervisor)
  const run: typeof group.run = async (...args) => {
    const report = await group.run(...args)
    const latency = report.result.checks.find(({ id }) => id === 'latency')
    Object.assign(latency ?? {}, {
      held: false,
      witness: { event: 1, because: 'A request was slow.' },
      measurement: { value: 510, limit: 500, unit: 'ms' },
    })
    return report
  }
  const judgeTrials = async (...trials: string[]) =>
    listOutcomes(
      await judgeDesign({ challenge, files, stage: 2, practice: { trials, seed: 1 } }, { run }),
    )
  expect(await judgeTrials('basic', 'read-back')).toEqual(['latency'])
  expect(await judgeTrials('basic', 'interruptions')).toEqual(['charged-once'])
})

test('the number of processes does not change a verdict', { timeout }, async () => {
  const challenge = challenges[0]!
  const { files } = buildBoardDesign(getKit(challenge), getReferenceBoard(challenge, 1), 2)
  const { run } = new DesignRunGroup(supervisor)
  const request = { challenge, files, stage: 2, lastFailedTrial: 'basic' }
  const verdict = await judgeDesign(request, { run })
  expect(verdict).toMatchObject({ passed: false, runs: 2 })
  expect(await judgeDesign(request, { run, processes: 2 })).toEqual(verdict)
})
