/**
 * Queries finished runs in real lab processes. The database at an event must match the run's row
 * history, and no query may change the run.
 */

import { describe, expect, test, vi } from 'vitest'
import type { RunDoneReport, RunSpec } from '../../app/model/protocol/run-types.ts'
import type { SqlQueryRequest, SqlQueryResult } from '../../app/model/protocol/sql-query.ts'
import { TableHistory } from '../../app/model/trace/indexes/table-history.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { readOutboxLab } from '../fixtures/read-outbox-lab.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { isThoroughTestRun, labsFolder } from '../support/test-scope.ts'

vi.setConfig({ testTimeout: 240_000 })

/** Executes a run and returns its report and a function that queries it. */
async function finishRun(spec: Omit<RunSpec, 'knobs' | 'history'>, knobs: RunSpec['knobs'] = {}) {
  const fullSpec: RunSpec = { knobs, history: true, ...spec }
  const done = await supervisor.run(fullSpec).done
  const runQuery = (query: Partial<SqlQueryRequest>): Promise<SqlQueryResult> =>
    supervisor.query(done.run, fullSpec, {
      service: null,
      at: null,
      sql: '',
      rows: 1_000,
      ...query,
    })
  return { done, runQuery }
}

const randomEventCount = isThoroughTestRun ? 30 : 6

/** Generates a fixed sequence of pseudorandom numbers. */
function* generateRandom(max: number): Generator<number> {
  for (let x = 12_345; ;) {
    x = (Math.imul(x, 1_103_515_245) + 12_345) >>> 0
    yield 1 + (x % max)
  }
}

/** Sorts rows for comparison, because neither side guarantees an order. */
const sortRows = (rows: readonly (readonly (string | null)[])[]) =>
  rows.map((row) => JSON.stringify(row)).sort()

type RunQuery = (query: Partial<SqlQueryRequest>) => Promise<SqlQueryResult>

/** Compares every table at an event with the state computed from the committed row changes. */
async function compare(done: RunDoneReport, runQuery: RunQuery, event: number): Promise<void> {
  const history = new TableHistory(done.shapes, done.changes)
  while (history.remaining > 0) history.extend(10_000)
  for (const { service, table, columns, slots } of history.seek(event)) {
    const names = columns.map((column) => `"${column}"`).join(', ')
    const result = await runQuery({ service, at: event, sql: `select ${names} from "${table}"` })
    const rows = slots.filter((row) => row !== null)
    expect({ event, table, problem: result.problem, rows: sortRows(result.rows) }).toEqual({
      event,
      table,
      problem: null,
      rows: sortRows(rows),
    })
  }
}

describe('querying a database at an event', () => {
  // The cases cover a crash between commit and publish, compensated sales, and a shared read model.
  test.each([
    ['transactional-outbox', 'pattern', 'crash-between'],
    ['saga-orchestrated', 'pattern', 'orchestrator-dies'],
    ['transactional-outbox', 'plain-consumer', 'crash-after-publish'],
  ])('matches the row history (%s, %s, %s)', { tags: 'slow' }, async (id, variant, scenario) => {
    const { done, runQuery } = await finishRun({
      lab: readLabFiles(labsFolder, id),
      variant,
      scenario,
      seed: 3,
    })
    expect(done.result.events).toBeGreaterThan(300)
    expect(done.changes.length).toBeGreaterThan(10)
    const events = generateRandom(done.result.events)
    for (let i = 0; i < randomEventCount; i++)
      await compare(done, runQuery, events.next().value as number)
    await compare(done, runQuery, 0)
    await compare(done, runQuery, done.result.events)
    // Check for off-by-one errors around a commit.
    const { event } = done.changes[Math.floor(done.changes.length / 2)]!
    for (const near of [event - 1, event, event + 1]) await compare(done, runQuery, near)
  })

  test('is correct in a long run for which only some snapshots are retained', {
    tags: 'slow',
  }, async () => {
    const files = { ...readOutboxLab().files }
    files['lab.ts'] = files['lab.ts']!.replace('count: 20', 'count: 500')
    const spec = { lab: { id: 'transactional-outbox', files }, variant: 'pattern', seed: 2 }
    const { done, runQuery } = await finishRun(
      { ...spec, scenario: 'crash-between' },
      { rate: 100 },
    )
    expect(done.result.events).toBeGreaterThan(10_000)
    const events = generateRandom(done.result.events)
    for (let i = 0; i < randomEventCount; i++)
      await compare(done, runQuery, events.next().value as number)
  })

  test('hides changes that are uncommitted or that a crash rolled back', async () => {
    const files = readOutboxLab()
    const code = {
      'order.ts': `import { db, handle, sleep } from 'orrery'
await db.migrate('create table orders (id text primary key, item text)')
handle('placeOrder', async (order: { id: string; item: string }) => {
  await db.transaction(async (tx) => {
    await tx.query('insert into orders values ($1, $2)', [order.id, order.item])
    await sleep(50)
    if (order.id.endsWith('02')) throw new Error('no')
  })
  return { accepted: order.id }
})
`,
    }
    const faults = [
      { kind: 'crash', target: 'order', when: { side: 'after', point: 'query', nth: 3 } },
    ]
    const spec = { lab: files, variant: 'pattern', scenario: 'bad-order', seed: 1, code }
    const { done, runQuery } = await finishRun({ ...spec, faults } as Omit<
      RunSpec,
      'knobs' | 'history'
    >)
    const inserts = await runQuery({
      sql: "select event from events where kind = 'execute' and name like 'insert into orders%' order by event",
    })
    expect(inserts.rows.length).toBeGreaterThan(2)
    for (const [event] of inserts.rows) {
      const at = Number(event)
      const { rows, notes } = await runQuery({
        service: 'order',
        at,
        sql: 'select count(*) from orders',
      })
      const open = notes.filter((note) => /A transaction is open/.test(note))
      expect(open).toHaveLength(1)
      const committed = done.changes.filter(
        (change) => change.event <= at && change.table === 'orders',
      )
      expect(rows).toEqual([[String(committed.length)]])
      await compare(done, runQuery, at)
    }
    await compare(done, runQuery, done.result.events)
  })
})

describe('query isolation', () => {
  test.each([
    ['delete from orders', /^Queries are read-only/],
    ['create table mine (a int)', /^Queries are read-only/],
    ['with gone as (delete from orders returning 1) select * from gone', /^Queries are read-only/],
    ["select nextval('outbox_sequence_seq')", /^Queries are read-only/],
    ['select 1; select 2', /^Run one statement at a time/],
    ['select nope from orders', /^Postgres: column "nope" does not exist/],
    ['copy orders from stdin', /^Queries are read-only/],
    ["copy orders to '/tmp/x'", /permission denied/],
    ['', /^There is no query to run/],
    ['select pg_terminate_backend(pg_backend_pid())', /terminating connection/],
    [
      'with recursive t(n) as (select 1 union all select n + 1 from t) select count(*) from t',
      /^The query was stopped/,
    ],
    [
      "select repeat('x', 200000000) from generate_series(1, 50)",
      /^The query (was stopped|terminated)/,
    ],
  ])('rejects the query and preserves the data: %s', async (sql, expectedMessage) => {
    const { runQuery } = await getOutboxRun()
    const result = await runQuery({ service: 'order', sql })
    expect(result.problem?.message).toMatch(expectedMessage)
    const after = await runQuery({ service: 'order', sql: 'select count(*) from orders' })
    expect({ problem: after.problem, rows: after.rows }).toEqual({ problem: null, rows: [['18']] })
  })

  test('applies the query time limit to the trace tables too', { tags: 'slow' }, async () => {
    const { runQuery } = await getOutboxRun()
    const sql = 'select count(*) from events a, events b, events c, events d, events e'
    const { problem } = await runQuery({ service: null, sql })
    expect(problem?.message).toMatch(/^The query was stopped after the time limit of 5 s/)
  })

  test('returns from pg_sleep immediately', async () => {
    const { runQuery } = await getOutboxRun()
    const { problem, rows } = await runQuery({ service: 'order', sql: 'select pg_sleep(3600)' })
    expect({ problem, rows }).toEqual({ problem: null, rows: [['']] })
  })

  test('discards session settings after each query', async () => {
    const { runQuery } = await getOutboxRun()
    await runQuery({ service: 'order', sql: 'set search_path = pg_catalog' })
    await runQuery({ service: 'order', sql: 'set transaction read write' })
    await runQuery({ service: 'order', sql: "select set_config('statement_timeout', '1', false)" })
    await runQuery({ service: 'order', sql: 'reset role' })
    await runQuery({ service: 'order', sql: 'commit' })
    await runQuery({ service: 'order', sql: 'select pg_advisory_lock(7)' })
    const { rows } = await runQuery({
      service: 'order',
      sql: `select current_user, current_setting('statement_timeout'),
        current_setting('transaction_read_only'),
        (select count(*) from orders), (select count(*) from pg_locks where locktype = 'advisory')`,
    })
    expect(rows).toEqual([['order_role', '0', 'on', '18', '0']])
  })

  test('reports truncated rows and cells', async () => {
    const { runQuery } = await getOutboxRun()
    const many = await runQuery({
      service: 'order',
      sql: 'select generate_series(1, 100000)',
      rows: 250,
    })
    expect(many.rows).toHaveLength(250)
    expect(many.notes).toEqual(['The result was truncated to the first 250 rows.'])
    const exact = await runQuery({
      service: 'order',
      sql: 'select generate_series(1, 250)',
      rows: 250,
    })
    expect({ notes: exact.notes, tag: exact.tag.slice(0, 6) }).toEqual({ notes: [], tag: 'SELECT' })
    const long = await runQuery({ service: 'order', sql: "select repeat('é', 30000)" })
    expect(long.notes).toEqual(['Cells longer than 20 kB were truncated.'])
    expect(long.rows[0]![0]!.length).toBe(10_001)
  })
})

let shared: ReturnType<typeof finishRun> | null = null
const getOutboxRun = () => {
  const spec = { lab: readOutboxLab(), variant: 'pattern', scenario: 'crash-between' }
  shared ??= finishRun({ ...spec, seed: 1 })
  return shared
}

describe('querying the trace tables', () => {
  test('contains every trace row up to the selected event', async () => {
    const { done, runQuery } = await getOutboxRun()
    const { events } = done.result
    const count = async (at: number | null, table: string) =>
      Number((await runQuery({ at, sql: `select count(*) from ${table}` })).rows[0]![0])
    expect(await count(null, 'events')).toBe(events)
    expect(await count(200, 'events')).toBe(200)
    expect(await count(0, 'events')).toBe(0)
    for (const table of ['messages', 'calls', 'spans']) {
      const total = await count(null, table)
      expect(total).toBeGreaterThan(10)
      expect(await count(events, table)).toBe(total)
      expect(await count(200, table)).toBeLessThan(total)
    }
  })

  test('shows a call as pending before its end event', async () => {
    const { runQuery } = await getOutboxRun()
    const [row] = (
      await runQuery({
        sql: "select event, end_event, end_ms - sent_ms = latency_ms from calls where outcome = 'ok' limit 1",
      })
    ).rows
    const [event, end, adds] = row!
    expect(adds).toBe('t')
    const sql = `select outcome, end_ms is null, result is null from calls where event = ${event}`
    expect((await runQuery({ at: Number(end) - 1, sql })).rows).toEqual([['pending', 't', 't']])
    expect((await runQuery({ at: Number(end), sql })).rows).toEqual([['ok', 'f', 'f']])
  })

  test('includes the service tables as they were at the event', async () => {
    const { runQuery } = await getOutboxRun()
    const sql = 'select count(*) from orders o left join shipments s on s.order_id = o.id'
    expect((await runQuery({ sql })).rows).toEqual([['18']])
    const [event] = (
      await runQuery({
        sql: "select event from calls where outcome = 'ok' order by event offset 3 limit 1",
      })
    ).rows[0]!
    const early = Number((await runQuery({ at: Number(event), sql })).rows[0]![0])
    expect(early).toBeGreaterThan(0)
    expect(early).toBeLessThan(18)
    const quoted = await runQuery({ sql: 'select count(*) from "order".orders' })
    expect(quoted.rows).toEqual([['18']])
  })

  test('reproduces a run that the process has evicted', async () => {
    const { done, runQuery } = await finishRun({
      lab: readOutboxLab(),
      variant: 'naive',
      scenario: 'crash-between',
      seed: 5,
    })
    const query = {
      at: null,
      sql: 'select md5(string_agg(e::text, $$ $$ order by event)) from events e',
    }
    const before = await runQuery(query)
    // A process retains only its last few runs.
    for (let seed = 10; seed < 15; seed++) {
      await finishRun({
        lab: readLabFiles(labsFolder, 'retry'),
        variant: 'pattern',
        scenario: 'blip',
        seed,
      })
    }
    const again = await runQuery(query)
    expect(again.problem).toBeNull()
    expect(again.rows).toEqual(before.rows)
    expect(done.result.error).toBeNull()
  })
})
