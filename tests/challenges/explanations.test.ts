/** Explains changed reference boards. `board-explanations.ts` covers the named ones. */

import path from 'node:path'
import { expect, test } from 'vitest'
import { buildBoardDesign } from '../../app/design/diagnosis/board-design.ts'
import { listViolations } from '../../app/design/diagnosis/list-violations.ts'
import { getKit, getReferenceBoard } from '../../app/design/whiteboard/kit-library.ts'
import type { NamedBoard } from '../../app/design/whiteboard/named-board-types.ts'
import { changeBoard } from '../../app/design/whiteboard/named-boards.ts'
import { judgeDesign } from '../../app/judge/plan-design.ts'
import { isOverload } from '../../renderer/screens/whiteboard/model/classify-failure.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { sharedCache } from './board-changes.ts'
import { host, listOutcomes } from './design-cases.ts'
import { explainBoard } from './explain-board.ts'

const challenges = readChallenges(path.join(repositoryRoot, 'patterns'))

function judge(
  id: string,
  { stage, changes = {} }: Omit<NamedBoard, 'name'>,
  trial: string,
  ignoredCheck?: string,
) {
  const challenge = challenges.find((item) => item.id === id)!
  const item = { name: 'changed', base: stage, stage, board: changes, trial }
  return explainBoard(challenge, item, ignoredCheck)
}

const timeout = 300_000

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

test('blames a unique key that refuses a post, not the consistency', { timeout }, async () => {
  const changes = { 'tables.posts.unique': [['author']] }
  const { verdict, failure } = await judge('news-feed', { stage: 1, changes }, 'basic')
  const reasons = listViolations({ ...verdict, failure }).map(({ reason }) => reason)
  expect(reasons.join()).toContain('added no row to the table posts')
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
  const run: typeof host.run = async (...args) => {
    const report = await host.run(...args)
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
  const { run } = host
  const request = { challenge, files, stage: 2, lastFailedTrial: 'basic' }
  const verdict = await judgeDesign(request, { run })
  expect(verdict).toMatchObject({ passed: false, runs: 2 })
  expect(await judgeDesign(request, { run, processes: 2 })).toEqual(verdict)
})
