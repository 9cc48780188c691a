/** Runs the generated code that bounds retries, fallbacks, and concurrent cache misses. */
import path from 'node:path'
import { expect, test } from 'vitest'
import { createDesignRunSpec, prepareDesign } from '../../app/design/challenge/assemble-lab.ts'
import { readTrace } from '../../app/design/challenge/design-run.ts'
import { buildBoardDesign } from '../../app/design/diagnosis/board-design.ts'
import { getKit, getReferenceBoard } from '../../app/design/whiteboard/kit-library.ts'
import type { BoardChanges } from '../../app/design/whiteboard/named-board-types.ts'
import { changeBoard } from '../../app/design/whiteboard/named-boards.ts'
import { EventKind, type TracePart } from '../../app/model/trace/format.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { repositoryRoot as root } from '../support/source-files.ts'
import { memoryCache, queue, sharedCache } from './board-changes.ts'
import { host } from './design-cases.ts'

const shortener = readChallenges(path.join(root, 'patterns')).find(
  ({ id }) => id === 'url-shortener',
)!

/** The only user creates a link, and then sends two rounds of simultaneous requests for it. */
const writeClient = (method: string, count: number): string => `
  import { runWorkload } from '../judge/workload.ts'
  runWorkload({
    async setup(session) {
      const { answer } = await session.send('shorten', { key: 'k', url: 'https://example.com' })
      session.isSingleAttempt = true
      for (let round = 0; round < 2; round++)
        await Promise.all(Array.from({ length: ${count} }, () => session.send('${method}', answer)))
    },
    async traffic() {},
    async audit() {},
  })`

/** Reads are slow enough to overlap, and both replicas and takedowns always fail. */
const addFailures = (code: string): string =>
  code
    .replace(/.*select url from links/, 'await new Promise((end) => setTimeout(end, 200))\n$&')
    .replace('db.queryReplica(sql, params)', "Promise.reject(new Error('No replica'))")
    .replace('update links', 'update missing')

async function run(changes: BoardChanges, client: string, seconds = 1) {
  const board = changeBoard(getReferenceBoard(shortener, 1), {
    'system.services.api.size': 'large',
    ...changes,
  })
  const { files } = buildBoardDesign(getKit(shortener), board, 1)
  const { trials } = shortener.spec
  const basic = { ...trials.basic!, rate: 1, setup: 1, seconds, stalenessProbes: [] }
  const spec = { ...shortener.spec, trials: { ...trials, basic } }
  const challenge = {
    ...shortener,
    spec,
    library: {
      ...shortener.library,
      'url-shortener/challenge.ts': `export default ${JSON.stringify(spec)}`,
      'url-shortener/client.ts': client,
    },
  }
  const design = prepareDesign(challenge, { ...files, 'api.ts': addFailures(files['api.ts']!) })
  const parts: TracePart[] = []
  const { result } = await host.run(createDesignRunSpec(design, 'basic', 1), (part) =>
    parts.push(part),
  )
  const trace = readTrace({ parts })
  const rows = Array.from({ length: trace.count }, (_, index) => index + 1)
  const count = (kind: number, name = '') =>
    rows.filter((row) => trace.kind(row) === kind && trace.name(row).includes(name)).length
  return { count, tables: result.tables }
}

test.each([sharedCache('code', 100), memoryCache('code', 100)])(
  'concurrent misses in $store share one query, and a later miss gets its own',
  async (hop) => {
    const changes = { 'system.caches': { cache: { zone: 'a' } }, 'routes.findLink': [hop] }
    const { count } = await run(changes, writeClient('resolve', 8))
    expect(count(EventKind.query, 'select url')).toBe(2)
    expect(count(EventKind.reply, 'resolve')).toBe(16)
  },
)

test('at most ten reads at a time fall back to the primary', async () => {
  const changes = {
    'system.databases.main.readReplicas': ['a'],
    'routes.findLink': [{ part: 'replica', onMiss: 'trust', maxLagMs: 500 }],
  }
  const { count } = await run(changes, writeClient('resolve', 13))
  expect(count(EventKind.query, 'select url')).toBe(2 * 10)
  expect(count(EventKind.fail, 'resolve')).toBe(2 * 3)
})

test.each([
  queue('api', 1),
  { part: 'log', log: 'takedowns', partitionKey: 'code', service: 'api', onDuplicate: 'apply' },
])('a message in a $part becomes a dead letter after 20 attempts', async (hop) => {
  const changes = {
    'system.broker': { zone: 'a' },
    'system.logs': { takedowns: { partitions: 1 } },
    'routes.clearLinks': [hop],
  }
  const { count } = await run(changes, writeClient('disable', 1), 250)
  expect(count(EventKind.query, 'update missing')).toBe(2 * 20)
  expect(count(EventKind.deadLetter)).toBe(2)
})

test('an outbox keeps a row as a dead letter after 20 attempts', async () => {
  const outbox = { part: 'outbox', intervalMs: 1000, limit: 10, leaseMs: 100 }
  const { count, tables } = await run(
    { 'routes.clearLinks': [outbox] },
    writeClient('disable', 1),
    120,
  )
  expect(count(EventKind.query, 'update missing')).toBe(2 * 20)
  expect(tables.api!.clear_links_outbox).toMatchObject([{ attempts: 20 }, { attempts: 20 }])
})
