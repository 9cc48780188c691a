/** Runs the generated code of shared databases, cache shards, standbys, and retries. */
import path from 'node:path'
import { expect, test } from 'vitest'
import { createDesignRunSpec, prepareDesign } from '../../app/design/challenge/assemble-lab.ts'
import { readTrace } from '../../app/design/challenge/design-run.ts'
import { buildBoardDesign } from '../../app/design/diagnosis/board-design.ts'
import { measureDesign } from '../../app/design/diagnosis/measure-design.ts'
import { getKit, getReferenceBoard } from '../../app/design/whiteboard/kit-library.ts'
import type { BoardChanges } from '../../app/design/whiteboard/named-board-types.ts'
import { changeBoard } from '../../app/design/whiteboard/named-boards.ts'
import { EventKind, type TracePart } from '../../app/model/trace/format.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { repositoryRoot as root } from '../support/source-files.ts'
import { queue } from './board-changes.ts'
import { host } from './design-cases.ts'

const challenges = readChallenges(path.join(root, 'patterns'))

async function runBoard(
  id: string,
  stage: number,
  trial: string,
  changes: BoardChanges,
  mayFail: readonly string[] = [],
) {
  const challenge = challenges.find((item) => item.id === id)!
  const board = changeBoard(getReferenceBoard(challenge, stage), changes)
  const drawn = buildBoardDesign(getKit(challenge), board, stage)
  const design = prepareDesign(challenge, drawn.files)
  const spec = createDesignRunSpec(design, trial, 1)
  const parts: TracePart[] = []
  const run = { design, spec, parts, report: await host.run(spec, (part) => parts.push(part)) }
  expect(run.report.result.error).toBeNull()
  const failed = run.report.result.checks.filter(({ held }) => !held)
  expect(failed.filter((check) => !mayFail.includes(check.id!))).toEqual([])
  const trace = readTrace(run)
  const links = measureDesign(run, trace, drawn).links.map(({ from, to }) => `${from} > ${to}`)
  return { trace, links, system: design.system }
}

test('a worker that shares a database reads its replica without a call', async () => {
  const { links } = await runBoard('news-feed', 2, 'basic', {
    'system.services.worker.database': 'main',
    'system.databases.main.readReplicas': ['a'],
    'routes.listFollowers': [{ part: 'replica', onMiss: 'trust', maxLagMs: 500 }],
  })
  expect(links.filter((link) => link.startsWith('worker')).sort()).toEqual([
    'worker > cache',
    'worker > database/main-replica-1',
  ])
})

test('a worker that shares a database commits its inbox with the work', async () => {
  const { links } = await runBoard('url-shortener', 4, 'basic', {
    'system.services.counter.database': 'main',
    'tables.counts.at': 'api',
    'routes.clearLinks': [{ ...queue('counter', 2), onDuplicate: 'skip' }],
  })
  expect(links).toContain('counter > database/main')
  expect(links).not.toContain('counter > api')
})

test.each(['news-feed', 'chat', 'ride-sharing'])('%s uses every shard of a cache', async (id) => {
  const { links, system } = await runBoard(id, 3, 'basic', {
    'system.caches.cache': { zone: 'a', standby: 'b', shards: 2 },
  })
  expect(links).toEqual(expect.arrayContaining(['api > cache-0', 'api > cache-1']))
  const shard = { zones: ['a', 'b'], price: 40 }
  expect(system.machines.filter(({ kind }) => kind === 'cache')).toMatchObject([shard, shard])
})

test('a standby keeps the feeds in a failover, but not if all machines crash', async () => {
  const changes = { 'system.caches.cache.standby': 'b' }
  // The failover can lose the last posts.
  const { trace } = await runBoard('news-feed', 4, 'crashes', changes, [
    'own-posts',
    'delivered-posts',
  ])
  const rebuilt = new Set<string>()
  const repetitions = [0]
  for (let row = 1; row <= trace.count; row++) {
    if (trace.kind(row) === EventKind.crash && trace.lane(trace.instance(row)).name === 'cache') {
      repetitions.push(0)
    } else if (trace.kind(row) === EventKind.query && trace.name(row).includes('except select')) {
      const reader = JSON.stringify(trace.payload(row))
      if (repetitions.length === 1) rebuilt.add(reader)
      else if (rebuilt.has(reader)) repetitions[repetitions.length - 1]!++
    }
  }
  expect(repetitions.map(Boolean)).toEqual([false, false, true])
})
