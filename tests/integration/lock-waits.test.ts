/** Tests that a statement that waits names the lock and its holder, wherever a run is shown. */

import { expect, test } from 'vitest'
import { writeOtlpTrace } from '../../app/analysis/formats/otlp-trace.ts'
import { formatStory } from '../../app/analysis/story/format-story.ts'
import { tellStory } from '../../app/analysis/story/tell-story.ts'
import { fixedEpochMs } from '../../app/model/protocol/run-epoch.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import { findLongestBlock, listBlockRows } from '../../app/model/trace/lock-waits.ts'
import type { TraceReader } from '../../app/model/trace/reader.ts'
import { describeEvent } from '../../app/model/trace/text/describe-event.ts'
import { createProgramSpec } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { runWithTrace } from '../support/traced-run.ts'

const update = `await tx.query('update accounts set balance = balance + 1 where id = 1')`

/** Runs each body in the transaction of one request. The requests arrive 100 ms apart. */
async function run(bodies: readonly string[], options: Partial<RunSpec> = {}) {
  const code = `import { db, handle, sleep } from 'orrery'
await db.migrate('create table accounts (id int primary key, balance int); insert into accounts values (1, 0), (2, 0)')
const bodies = [${bodies.map((body) => `async (tx) => { ${body} }`).join(', ')}]
handle('go', (n) => db.transaction(bodies[n - 1] ?? (async () => {})))`
  const spec = createProgramSpec({ 'app.ts': code }, '{ app: { database: true } }', 3_000)
  const { done, trace } = await runWithTrace(supervisor, { ...spec, ...options, history: true })
  expect(done.result.error).toBeNull()
  const tell = (event: number) =>
    formatStory(tellStory({ ...done, trace }, { event, because: 'account 1 is wrong' })).join('\n')
  return { trace, tell, result: done.result }
}

const listRows = (trace: TraceReader, kind: number): number[] =>
  Array.from({ length: trace.count }, (_, at) => at + 1).filter((row) => trace.kind(row) === kind)

/** Describes each wait without its times. The requests are numbered from 1. */
function describeWaits(trace: TraceReader): string[] {
  const begins = listRows(trace, EventKind.query).filter((row) => trace.name(row) === 'begin')
  const toNumber = (request: number) =>
    begins.findIndex((row) => trace.request(row) === request) + 1
  return listRows(trace, EventKind.block).map((row) => {
    const text = describeEvent(trace, row)
      .replace(/ at [\d.]+ ms/, '')
      .replace(/#(\d+)/, (_, request) => String(toNumber(Number(request))))
    return `${toNumber(trace.request(row))}: ${text}`
  })
}

test('names the holder of a row, even for a statement that is second in line', async () => {
  const { trace } = await run([`${update}; await sleep(500)`, `${update}; await sleep(50)`, update])
  expect(describeWaits(trace)).toEqual([
    '2: app block waits for a row lock in accounts, held by the transaction that app began (request 1)',
    '3: app block waits for a row lock in accounts, held by the transaction that app began (request 1)',
    '3: app block waits for a row lock in accounts, held by the transaction that app began (request 2)',
  ])
  const [, first, second] = listRows(trace, EventKind.block)
  expect(trace.name(trace.value(first!))).toBe('begin')
  const blocks = listBlockRows(trace, trace.parent(first!))
  expect(blocks).toEqual([first, second])
  const execution = listRows(trace, EventKind.execute).find(
    (row) => trace.parent(row) === trace.parent(first!),
  )
  expect(findLongestBlock(trace, blocks, execution!)).toBe(first)
})

test('tells the holder of a table lock from a statement that is only ahead in its queue', async () => {
  const read = `await tx.query('select * from accounts')`
  const lock = `await tx.query('lock table accounts')`
  const { trace } = await run([`${read}; await sleep(500)`, lock, read])
  expect(describeWaits(trace)).toEqual([
    '2: app block waits for a table lock on accounts, held by the transaction that app began (request 1)',
    '3: app block waits for a table lock on accounts, queued behind the transaction that app began (request 2)',
  ])
})

test('names the key of an advisory lock, and counts those that share it', async () => {
  const share = `await tx.query('select pg_advisory_xact_lock_shared(7)'); await sleep(500)`
  const { trace } = await run([share, share, `await tx.query('select pg_advisory_xact_lock(7)')`])
  expect(describeWaits(trace)).toEqual([
    '3: app block waits for the advisory lock 7, held by the transaction that app began and 1 more (request 1)',
  ])
})

test('an exported span has an event for the wait of its statement', async () => {
  const { trace, result } = await run([`${update}; await sleep(500)`, update])
  const info = { ...result, lab: 'program', variant: 'pattern', seed: 1, knobs: {} }
  const { resourceSpans } = JSON.parse([...writeOtlpTrace(trace, info)].join(''))
  const spans: { events?: { name: string }[] }[] = resourceSpans.flatMap(
    ({ scopeSpans }: { scopeSpans: { spans: unknown[] }[] }) => scopeSpans[0]!.spans,
  )
  const waiting = spans.filter(({ events }) => events?.some(({ name }) => name === 'block'))
  expect(waiting).toHaveLength(1)
  expect(JSON.stringify(waiting)).toMatch(/update accounts.*waits for a row lock in accounts/)
})

test('records no wait for transactions on different rows', async () => {
  const { trace } = await run([`${update}; await sleep(500)`, update.replace('id = 1', 'id = 2')])
  expect(describeWaits(trace)).toEqual([])
})

test('the history of a deadlock calls each holder by its letter', async () => {
  const other = update.replace('id = 1', 'id = 2')
  const { trace, tell } = await run([
    `${update}; await sleep(150); ${other}`,
    `${other}; ${update}`,
  ])
  const history = tell(listRows(trace, EventKind.refuse)[0]!)
  expect(history).toMatch(
    / B app: .*deadlock.*row lock in accounts, held by the transaction that A /,
  )
})

test('a history says for how long a fault delays a commit', async () => {
  const holds = [{ table: 'accounts', nth: 1, forMs: 40 }]
  const faults = [{ kind: 'overlap', target: 'database/app', holds }] as const
  const { trace, tell } = await run([update], { faults })
  expect(tell(listRows(trace, EventKind.delay)[0]!)).toContain(
    'A fault delays the commit by 40 ms, so the transaction stays open.',
  )
})

test('a history shows both waits of a deadlock that the run does not outlast', async () => {
  const share = `await sleep(2_500 - performance.now()); await tx.query('select from accounts for share'); await sleep(50); ${update}`
  const { trace, tell } = await run([share, share])
  const story = tell(trace.parent(listRows(trace, EventKind.block)[0]!))
  expect(story.match(/It waits for a row lock/g)).toHaveLength(2)
})

test.each([
  [`${update}; ${update.replace('tx', 'db')}`, /same request.*use tx\.query/],
  [
    `await db.query('select pg_advisory_lock(1)'); await Promise.all([db.query('select pg_sleep(2)'), db.query('select pg_advisory_lock(1)')])`,
    /db is a pool/,
  ],
])('warns about a request that blocks itself with %s', async (body, advice) => {
  const { result } = await run([body])
  expect(result.remarks.map(({ message }) => message).join()).toMatch(advice)
})

test('an idle session waits for its client', async () => {
  const { trace } = await run([
    'await sleep(500)',
    `await tx.query("select state, wait_event from pg_stat_activity where xact_start is not null order by 1")`,
  ])
  const row = listRows(trace, EventKind.rows).find((it) => /wait_event/.test(trace.name(it)))!
  expect(trace.payload(row)).toEqual([
    { state: 'active', wait_event: null },
    { state: 'idle in transaction', wait_event: 'ClientRead' },
  ])
})

test('a response follows from its own statement if several end while the database is busy', async () => {
  const nap = (id: number) =>
    `await tx.query("select ${id}, pg_sleep_until('${new Date(fixedEpochMs + 500).toISOString()}')")`
  const { trace } = await run([nap(1), nap(2), nap(3)])
  const responses = listRows(trace, EventKind.rows).filter((row) =>
    /pg_sleep/.test(trace.name(row)),
  )
  expect(responses).toHaveLength(3)
  for (const row of responses) {
    expect(trace.kind(trace.parent(row))).toBe(EventKind.execute)
    expect(trace.name(trace.parent(row))).toBe(trace.name(row))
  }
})
