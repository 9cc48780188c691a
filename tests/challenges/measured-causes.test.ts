/** An explanation leads to the measured cause, whichever requirement breaks first. */

import path from 'node:path'
import { expect, test } from 'vitest'
import type { DesignRun } from '../../app/design/challenge/design-run.ts'
import { buildBoardDesign } from '../../app/design/diagnosis/board-design.ts'
import { explainRun } from '../../app/design/diagnosis/explain-run.ts'
import { listViolations } from '../../app/design/diagnosis/list-violations.ts'
import { getKit, getReferenceBoard } from '../../app/design/whiteboard/kit-library.ts'
import type { BoardChanges } from '../../app/design/whiteboard/named-board-types.ts'
import { changeBoard } from '../../app/design/whiteboard/named-boards.ts'
import { judgeDesign } from '../../app/judge/plan-design.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { repositoryRoot as root } from '../support/source-files.ts'
import { host } from './design-cases.ts'

const challenges = readChallenges(path.join(root, 'patterns'))

async function explain(
  id: string,
  stage: number,
  trial: string,
  changes: BoardChanges,
  editApi = (code: string) => code,
) {
  const challenge = challenges.find((item) => item.id === id)!
  const board = changeBoard(getReferenceBoard(challenge, stage), changes)
  const drawn = buildBoardDesign(getKit(challenge), board, stage)
  const files = { ...drawn.files, 'api.ts': editApi(drawn.files['api.ts']!) }
  const runs: DesignRun[] = []
  const verdict = await judgeDesign(
    { challenge, files, stage, practice: { trials: [trial], seed: 1 } },
    { ...host, onDecisiveRun: (run) => runs.push(run) },
  )
  expect(verdict.error).toBeUndefined()
  const result = { ...verdict, ...explainRun(runs[0]!, drawn) }
  return { ...result, labs: [...new Set(listViolations(result).map(({ lab }) => lab))] }
}

test('blames a missing index for the posts that it delays', async () => {
  const changes = { 'tables.follows.indexes': null, 'system.services.api.size': 'small' }
  const { labs, measurements, failure } = await explain('news-feed', 2, 'peak', changes)
  expect(labs).toEqual(['indexing'])
  expect(measurements.exhausted!.costliest).toMatchObject({
    name: 'rebuildFeed',
    rows: { table: 'follows', examined: 1800 },
  })
  expect(failure).toMatchObject({
    requirement: 'delivered-posts',
    operation: 'post',
    places: [{ table: 'follows' }, { step: 'rebuildFeed' }],
  })
  // A feed that must be rebuilt is a miss, even if its key exists.
  const { hitRatio, keys } = measurements.machines.find(({ cache }) => cache)!.cache!
  expect(hitRatio).toBeLessThan(0.9)
  expect(keys).toBe(60)
})

test('finds a scan on a read replica', async () => {
  const { labs } = await explain('url-shortener', 3, 'peak', {
    'tables.links.unique': [['key']],
    'system.databases.main.readReplicas': ['a'],
  })
  expect(labs).toEqual(['indexing'])
})

test('does not blame an index for too many cheap queries', async () => {
  const { labs } = await explain('news-feed', 2, 'peak', { 'choices.delivery': 'onRead' })
  expect(labs).toEqual(['feed-fan-out'])
})

test('names the lost cache for which a restarted instance waits', async () => {
  const { failure, cause } = await explain('url-shortener', 3, 'zone', {}, (code) =>
    code.replace('cache.connect()', 'await cache.connect()'),
  )
  expect(cause).toMatch(/uses cache, which was unavailable .* api\.ts:\d+/)
  expect(failure!.findings).toMatchObject([{ kind: 'cannotStart', name: 'cache' }])
  expect(failure!.story.rows[0]).toMatchObject({ kind: 'fault', path: ['cache'] })
})

test('names the lost database on which a migration fails', async () => {
  const { failure } = await explain('url-shortener', 4, 'zone', {
    'tables.links.at': 'counter',
    'tables.counts.at': 'api',
    'system.databases': { main: { zone: 'a' }, analytics: { zone: 'b', standby: 'a' } },
    routes: { countClicks: [{ part: 'background' }] },
  })
  expect(failure!.findings).toMatchObject([{ kind: 'cannotStart', name: 'main' }])
})

test('a busy database does not hide the error of a handler', async () => {
  // Half of the attempts query the database, which makes it busy but does not saturate it.
  const handler = `handle('orders', async ({ customer }) => {
    if (Math.random() < 0.5) await listOrders({ customer })
    return customer.missing.length
  })`
  const { usage, bottleneck, failure } = await explain('online-shop', 3, 'peak', {}, (code) =>
    code.replace(/handle\('orders', .*/, handler),
  )
  expect(usage[0]!.machines[0]!.utilization).toBeGreaterThan(0.6)
  expect(bottleneck).toBeNull()
  expect(failure).toMatchObject({ requirement: 'availability', operation: 'orders' })
})
