/** Services observe PostgreSQL's behavior in real lab processes. */

import { describe, expect, test, vi } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { CommitTimes } from '../../app/simulation/postgres/backends/commit-times.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { listLogLines, runWithTrace } from '../support/traced-run.ts'

vi.setConfig({ testTimeout: 300_000 })

interface Setup {
  /** The size of each instance's pool. */
  readonly sessions?: number | undefined
  readonly replicas?: number
  readonly faults?: string
  readonly endMs?: number
  readonly host?: RunSpec['host']
}

/** The code of a test starts at line 6 of its service. */
const prelude = `import { db, handle, log, self, sleep } from 'orrery'
await db.migrate('create table t (id serial primary key, v int, at timestamptz default now()); insert into t (v) values (1)')
const outcome = (work) => work.then(() => 'ok', (error) => error.code)
const value = async (sql) => Object.values((await db.query(sql)).rows[0])[0]
handle('go', async () => {
`

/** Runs `code` in one request for each instance. */
async function run(
  code: string,
  { sessions, replicas = 1, faults = '', endMs = 3_000, host }: Setup = {},
) {
  const files = {
    'lab.ts': `import { burst, crash, lab, scenario } from 'orrery'
export default lab({
  services: { shop: { database: true, replicas: ${replicas} } },
  database: { ${sessions === undefined ? '' : `sessions: ${sessions}`} },
  scenarios: {
    test: scenario({
      title: 'Test', about: 'What happens?', endMs: ${endMs}, faults: [${faults}],
      load: [burst({ to: 'shop', method: 'go', size: ${replicas} })],
    }),
  },
})`,
    'checks.ts': `import { always } from 'orrery'
export default [always('The run ends', () => undefined)]`,
    'services/shop.ts': `${prelude}${code.trim()}\n})`,
  }
  const lab = { id: 'database-behavior', files }
  const spec = {
    lab,
    variant: 'pattern',
    scenario: 'test',
    seed: 1,
    knobs: {},
    ...(host && { host }),
  }
  const { result, trace } = await runWithTrace(supervisor, spec)
  expect(result.error).toBeNull()
  const logs = listLogLines(trace)
  const runWarnings = result.remarks.map(({ line, message }) => [line, message])
  return {
    logs,
    remarks: runWarnings,
    values: result.tables.shop?.t?.map((row) => (row as { v: number }).v),
  }
}

const abandonedTransaction = `
  const abandoned = outcome(db.transaction(async (tx) => {
    await tx.query('set local idle_in_transaction_session_timeout = 100')
    await tx.query('update t set v = 10')
    await sleep(1_000)
    log('resumed')
  }))
  await sleep(50)
  await db.query('update t set v = v + 1')
  log('updated')
  log(await abandoned)`

describe('statements and sessions', () => {
  test('statement_timeout cancels a statement in virtual time and rolls it back', async () => {
    const {
      logs,
      values,
      remarks: runWarnings,
    } = await run(
      `await db.query("set statement_timeout = '0.1s'")
      log(JSON.stringify((await db.query('show statement_timeout')).rows))
      const start = performance.now()
      log(await outcome(db.query('insert into t (v) select 2 from pg_sleep(1)')))
      log(Math.round(performance.now() - start))
      log(await outcome(db.query('insert into t (v) values (3)')), await outcome(db.query('vacuum t')))
      await db.query('reset statement_timeout')
      log(await outcome(db.transaction(async (tx) => {
        await tx.query('select set_config($1, $2, true)', ['statement_timeout', '50'])
        await tx.query('insert into t (v) values (4)')
        log(await outcome(tx.query('select pg_sleep(0.06)')))
      })))
      log(await outcome(db.query('select pg_sleep(0.2)')), await value('show statement_timeout'))
      log(await outcome(db.query("set lock_timeout = 'soon'")))
      log(await outcome(db.query("select set_config('lock_timeout', 'soon', false)")))`,
    )
    expect(logs).toEqual([
      '[{"statement_timeout":"100ms"}]',
      '57014',
      '100',
      'ok ok',
      '57014',
      '25P02',
      'ok 0',
      '22023',
      '22023',
    ])
    expect([values, runWarnings]).toEqual([[1, 3], []])
  })

  test('a timeout that a function sets applies to the next statement', async () => {
    const { logs } = await run(
      `await db.query("create function hurry() returns void language sql as 'set statement_timeout = 50'")
      log(await outcome(db.query('select pg_sleep(0.1)')))
      await db.query('select hurry()')
      log(await outcome(db.query('select pg_sleep(0.1)')))`,
    )
    expect(logs).toEqual(['ok', '57014'])
  })

  test('a timeout never expires by the wall clock', async () => {
    const { logs } = await run(
      `await db.query('do $$ begin set statement_timeout = 1; end $$')
      await db.query("select set_config('idle_session_timeout', '1', false)")
      log(await value("select length(md5(repeat('x', 5000000)))"))`,
    )
    expect(logs).toEqual(['32'])
  })

  test('idle_in_transaction_session_timeout releases the locks of a transaction', async () => {
    const { logs, values } = await run(abandonedTransaction)
    expect([logs, values]).toEqual([['updated', 'resumed', '25P03'], [2]])
  })

  test('transaction_timeout closes the connection', async () => {
    const { logs, values } = await run(
      `await db.query('set transaction_timeout = 100')
      log(await outcome(db.transaction(async (tx) => {
        for (let i = 0; i < 5; i++) await tx.query('update t set v = v + 1 from pg_sleep(0.03)')
      })))
      log(await value('show transaction_timeout'))`,
    )
    expect([logs, values]).toEqual([['25P04', '0'], [1]])
  })

  test('each instance gets its own currval from the first call', async () => {
    const { logs, remarks: runWarnings } = await run(
      `const id = await value('insert into t default values returning id')
      await sleep(50)
      log(id === await value("select currval('t_id_seq')::int"), id === await value('select lastval()::int'))`,
      { replicas: 2 },
    )
    expect([logs, runWarnings]).toEqual([['true true', 'true true'], []])
  })

  test('now() in a migration does not survive a round trip through a Date', async () => {
    const { logs } = await run(
      `log((await db.query('select from t where at > $1', [await value('select at from t')])).rowCount)`,
    )
    expect(logs).toEqual(['1'])
  })

  test('a write inside WITH pays for its commit', async () => {
    const { logs } = await run(
      `for (const inner of ['select v from t', 'update t set v = 2 returning v']) {
        const start = performance.now()
        const result = await value(\`with w as (\${inner}) select v from w\`)
        log(result, (performance.now() - start).toFixed(1))
      }`,
    )
    const commitMs = new CommitTimes(800, 1).next(1).durationUs / 1000
    expect(logs).toEqual(['1 0.4', `2 ${(0.4 + commitMs).toFixed(1)}`])
  })

  test('VACUUM marks a page that was just written as all-visible', async () => {
    const { logs } = await run(
      `await db.query('insert into t (v) values (2)')
      await db.query('vacuum t')
      log(await value("select relallvisible from pg_class where relname = 't'"))`,
    )
    expect(logs).toEqual(['1'])
  })

  test.each([
    ['in the same instant', 500],
    ['earlier', 400],
    ['later', 600],
  ])(
    'a database crash loses the waiting statement of an instance that crashes %s',
    async (_, atMs) => {
      const { values } = await run(
        `if (self.instance === 'shop#1') {
        await outcome(db.transaction(async (tx) => {
          await tx.query('update t set v = 2')
          await sleep(1_000)
        }))
      } else {
        await sleep(100)
        await outcome(db.query('update t set v = 3'))
      }`,
        {
          replicas: 2,
          faults: `crash('shop#2').at(${atMs}), crash('database/shop').at(500, { restartAfterMs: 50 })`,
        },
      )
      expect(values).toEqual([1])
    },
  )
})

test('timeouts also expire on the threads host', async () => {
  const { logs } = await run(abandonedTransaction, { host: 'threads' })
  expect(logs).toContain('25P03')
})

describe('concurrent sessions', () => {
  test('statement_timeout counts a lock wait and the work after it together', async () => {
    const { logs, values } = await run(
      `const limited = (sql) => outcome(db.transaction(async (tx) => {
        await sleep(10)
        await tx.query('set local statement_timeout = 100')
        await tx.query(sql)
      }))
      const hold = (ms) => db.transaction(async (tx) => {
        await tx.query('update t set v = v + 1')
        await sleep(ms)
      })
      log((await Promise.all([hold(200), limited('update t set v = 0')]))[1])
      log((await Promise.all([hold(70), limited('update t set v = 0 returning pg_sleep(0.06)')]))[1])`,
      { sessions: 2 },
    )
    expect([logs, values]).toEqual([['57014', '57014'], [3]])
  })

  test('a timeout whose name is computed applies', async () => {
    const { logs, remarks: runWarnings } = await run(
      `await db.query("do $$ begin execute 'set lock_' || 'timeout = 1'; end $$")
      log(await value("select setting from pg_settings where name = 'lock_' || 'timeout'"))`,
      { sessions: 2 },
    )
    expect([logs, runWarnings]).toEqual([['1'], []])
  })

  test.each([200, 3_000])('nested use of the pool gets one warning after %i ms', async (endMs) => {
    const { remarks: runWarnings } = await run(
      `await Promise.all([1, 2, 3].map(() => db.transaction(async () => {
        await db.query('select 1')
      })))`,
      { sessions: 3, endMs },
    )
    expect(runWarnings).toEqual([
      [7, expect.stringMatching(/connection pool of shop \(size 3\).*tx\.query/)],
    ])
  })

  test('a pool that is only busy gets no warning', async () => {
    const code = 'await Promise.all([1, 2, 3].map(() => db.transaction(() => sleep(500))))'
    expect((await run(code, { sessions: 2, endMs: 200 })).remarks).toEqual([])
  })
})
