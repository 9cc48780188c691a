/** Runs SQL files in every order, and compares the findings with what PostgreSQL documents. */

import { readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, test } from 'vitest'
import { searchOrders, viewOrderSteps } from '../../app/judge/plan-orders.ts'
import type { LevelResult, OrderViews, SessionView } from '../../app/model/protocol/order-types.ts'
import { addOrderSentences } from '../../workers/cli/output/order-report.ts'
import { runCommandIn } from '../support/run-command.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { createTestFolder, writeFiles } from '../support/temporary-files.ts'

const readExample = (name: string) =>
  readFileSync(path.join(repositoryRoot, 'resources/races', `${name}.sql`), 'utf8')
const search = (text: string, maxOrders?: number) =>
  searchOrders(supervisor, { text, maxOrders }).done

/** Returns the kinds of finding at each level, apart from waits. */
async function listFindings(text: string): Promise<string[]> {
  const { levels, error } = await search(text)
  expect(error).toBeNull()
  return levels.map(({ findings }) =>
    findings.flatMap(({ kind }) => (kind === 'wait' ? [] : kind)).join(' '),
  )
}

/** Both sessions have the same statements, in which `N` is their number. */
const twice = (setup: string, session: string, marker = '') =>
  [
    setup,
    ...[1, 2].map((n) => `-- session s${n} ${marker}\n${session.replaceAll('N', `${n}`)}`),
  ].join('\n')
const readCommitted = '-- isolation read committed\n'
const accounts = `create table accounts (id integer primary key, balance integer, version integer);
insert into accounts values (1, 100, 1), (2, 100, 1);`

describe('the anomalies of the isolation levels', () => {
  test.each([
    ['lost-update', ['anomaly', 'retry', 'retry']],
    ['read-skew', ['anomaly', '', '']],
    ['write-skew', ['invariant anomaly', 'invariant anomaly', 'retry']],
    ['read-only-anomaly', ['anomaly', 'anomaly', 'retry']],
    ['deadlock', ['deadlock', 'deadlock retry', 'deadlock retry']],
    ['batch-deadlock', ['deadlock', 'deadlock retry', 'deadlock retry']],
    ['blocking-migration', ['', '', '']],
  ])('%s', { timeout: 60_000 }, async (name, expected) => {
    expect(await listFindings(readExample(name))).toEqual(expected)
  })

  test('no level has a dirty read, and only Read Committed has a phantom', async () => {
    const reader = `${accounts}\n-- session reader\nselect count(*) from accounts;\nselect count(*) from accounts;`
    const writer = '\n-- session writer\nbegin; insert into accounts values (3, 0, 1);'
    expect(await listFindings(`${reader}${writer} rollback;`)).toEqual(['', '', ''])
    expect(await listFindings(`${reader}${writer} commit;`)).toEqual(['anomaly', '', ''])
  })

  test('a check before an insert fails with an error, or needs a retry if it is serializable', async () => {
    const session = `select count(*) = 0 as is_free from accounts where id = 3 \\gset
      \\if :is_free
      insert into accounts values (3, N, 1);
      \\endif`
    expect(await listFindings(twice(accounts, session))).toEqual(['error', 'error', 'retry'])
  })

  test('counts the orders of two sessions that never wait', async () => {
    const { levels } = await search(readCommitted + twice(accounts, 'select 1; select 2;'))
    expect(levels).toMatchObject([{ orders: 20, pausedOrders: 0, verdict: 'passed' }])
  })
})

describe('correct sessions', () => {
  const notes = `create table notes (id serial, token uuid default gen_random_uuid(), text text,
    at timestamptz default now(), chance float default random());`
  test.each([
    [
      'generated values',
      notes,
      "insert into notes (text) values ('N') returning *; insert into notes (text) values ('last N');",
    ],
    [
      'a key that a second row uses',
      `${notes} create table tags (note integer, name text);`,
      "insert into notes (text) values ('N') returning id \\gset\ninsert into tags values (:id, 'N');",
    ],
    [
      'times and transaction IDs',
      accounts,
      'select clock_timestamp() - now(), pg_current_xact_id(); select pg_sleep(2), now();',
    ],
    [
      'a random value after a wait',
      `${notes} insert into notes (text) values ('');`,
      "update notes set text = text || 'N', chance = random(), token = gen_random_uuid() returning *;",
    ],
    [
      'a row lock',
      accounts,
      'select balance from accounts where id = 1 for update \\gset\nupdate accounts set balance = :balance + N where id = 1;',
    ],
    [
      'an advisory lock that is not released',
      accounts,
      'select pg_advisory_lock(1); update accounts set balance = balance + N where id = 1;',
    ],
    ['an error that every serial order has', accounts, 'insert into accounts values (3, N, 1);'],
    [
      'an error before a return to a savepoint',
      accounts,
      'savepoint s; select 1 / 0; rollback to s; select N;',
    ],
    [
      'a large table',
      'create table t as select n, 0 as v from generate_series(1, 5000) n;',
      'update t set v = v + N where n = 7; delete from t where n = 10 + N;',
    ],
  ])('have no finding with %s', async (_, setup, session) => {
    expect(await listFindings(readCommitted + twice(setup, session))).toEqual([''])
  })

  test('have no finding because of the order of unsorted rows', async () => {
    const writers = twice(
      'create table t (n integer);',
      'insert into t values (N); insert into t values (N0);',
    )
    const reader = '\n-- session reader\nselect n, array_agg(n) over () from t;'
    expect(await listFindings(readCommitted + writers + reader)).toEqual([''])
  }, 60_000)

  test.each([
    [
      'an optimistic lock',
      'select balance, version from accounts where id = 1 \\gset\nupdate accounts set balance = :balance + N, version = :version + 1 where id = 1 and version = :version;',
    ],
    [
      'a lock that is only tried',
      'select pg_try_advisory_xact_lock(1) as got \\gset\n\\if :got\nupdate accounts set balance = balance + N where id = 1;\n\\endif',
    ],
    [
      'a lock timeout',
      "set lock_timeout = '2s'; update accounts set balance = balance + N where id = 1;",
    ],
  ])('only need a retry with %s', async (_, session) => {
    expect(await listFindings(readCommitted + twice(accounts, session))).toEqual(['retry'])
  })
})

test('generated values do not hide a lost update, nor does a large table', async () => {
  const setup = 'create table t as select n, 0 as v, now() as at from generate_series(1, 5000) n;'
  const session =
    'select v from t where n = 7 \\gset\nupdate t set v = :v + N, at = now() where n = 7;'
  expect(await listFindings(readCommitted + twice(setup, session))).toEqual(['anomaly'])
})

test('runs statements outside a transaction, and only at the level that they set', async () => {
  const session =
    "select balance from accounts where id = 1 \\gset old_\nupdate accounts set balance = :'old_balance'::integer + N where id = 1;"
  expect(await listFindings(twice(accounts, session, 'autocommit'))).toEqual(
    Array(3).fill(expect.stringContaining('anomaly')),
  )
  const { levels } = await search(
    twice(accounts, `begin isolation level SERIALIZABLE;\n${session}`),
  )
  expect(levels).toMatchObject([{ level: 'serializable', verdict: 'passed' }])
  const mixed = readExample('lost-update').replace(
    'begin;',
    'begin isolation level repeatable read;',
  )
  expect((await search(mixed)).levels).toMatchObject([{ level: 'mixed', verdict: 'failed' }])
})

const listWaits = (level: LevelResult): string[] =>
  addOrderSentences(level).findings[0]!.simplest.steps.flatMap(({ wait }) => wait?.text ?? [])

test('names the mode and the holder of each wait, also in a queue', async () => {
  const { levels } = await search(readCommitted + readExample('blocking-migration'))
  const waits = listWaits(levels[0]!)
  expect(waits).toEqual([
    'Waits for AccessExclusiveLock on orders, on which session report holds AccessShareLock.',
    'Waits for AccessShareLock on orders, behind the request of session migration for AccessExclusiveLock.',
  ])
})

test('names the table and the holder when a foreign key has locked the parent', async () => {
  const session = 'insert into orders (account) values (1); select from accounts for update;'
  const { levels } = await search(`${readCommitted}${accounts}
    create table orders (id serial primary key, account integer references accounts);
    -- Session 1\n${session}\n-- Session 2\n${session}`)
  expect([levels[0]!.findings[0]!.kind, listWaits(levels[0]!)[0]]).toEqual([
    'deadlock',
    'Waits for a row of accounts that session 1 has locked or written (ShareLock on the transaction of session 1).',
  ])
})

test('names the row, and says that a foreign key needs it', async () => {
  const { levels } = await search(`${readCommitted}${accounts}
    create table orders (account integer references accounts);
    -- session owner\nselect from accounts where id = 2 for update;
    -- session buyer\ninsert into orders values (2);`)
  expect(listWaits(levels[0]!)).toEqual([
    'Waits for the row of accounts with id = 2, which session owner has locked or written (ShareLock on the transaction of session owner). The check of a foreign key locks that row FOR KEY SHARE.',
  ])
})

test.each([
  ['lock table a, b;', 'lock table b, a;', 'deadlock'],
  ['lock table a, b;', 'lock table a, b;', ''],
  ['drop table a, b;', 'select from b, a;', 'deadlock'],
  [
    'create table c (a integer references a, b integer references b);',
    'create table d (b integer references b, a integer references a);',
    'deadlock',
  ],
])('pauses between the table locks of "%s" and "%s"', async (first, second, finding) => {
  const setup = 'create table a (id integer primary key); create table b (id integer primary key);'
  const sessions = `-- session first\n${first}\n-- session second\n${second}`
  expect(await listFindings(`${readCommitted}${setup}\n${sessions}`)).toEqual([finding])
})

test('shows what each session would read after each step', async () => {
  const text = readCommitted + readExample('deadlock')
  const { choices, steps } = (await search(text)).levels[0]!.findings[0]!.simplest
  const views = (await viewOrderSteps(supervisor, {
    text,
    level: 'read committed',
    choices,
  })) as OrderViews
  const format = (view: SessionView) =>
    typeof view === 'string' ? view : view[0]!.rows.toSorted().join(' ')
  expect(views).toHaveLength(steps.length)
  expect(views[1]!.map(format)).toEqual(['1,40 2,50', '1,50 2,50'])
  expect(views[steps.findIndex(({ wait }) => wait)]!.map(format)).toContain('busy')
})

test('tells a read that would fail from one that would wait, and needs no table', async () => {
  const viewLast = async (text: string, sessions: readonly number[], step: number) => {
    const choices = sessions.map((session) => ({ session }))
    const views = await viewOrderSteps(supervisor, { text, level: 'serializable', choices })
    return (views as OrderViews)[step - 1]![1]
  }
  // The first doctor commits in step 7, which dooms the transaction of the second.
  expect(await viewLast(readExample('write-skew'), [0, 0, 1, 1, 0], 7)).toBe('refused')
  expect(await viewLast(twice(accounts, 'lock accounts;'), [0], 2)).toBe('locked')
  expect(await viewLast(twice('', 'select 1;'), [0], 2)).toEqual([])
})

test('is inconclusive at its limit and when it is stopped, unless it has a finding', async () => {
  const text = twice(accounts, 'select 1; select 2; select 3; select 4; select 5; select 6;')
  expect((await search(text, 5)).levels[0]).toMatchObject({
    verdict: 'inconclusive',
    orders: 5,
    incomplete: 'limit',
  })
  expect((await search(readExample('lost-update'), 5)).levels[0]).toMatchObject({
    verdict: 'failed',
    incomplete: 'limit',
  })
  const job = searchOrders(supervisor, { text }, () => job.stop())
  expect(await job.done).toMatchObject({
    error: null,
    levels: Array(3).fill({ verdict: 'inconclusive', incomplete: 'stopped' }),
  })
})

test.each([
  ['select 1;', 'has 0 sessions', undefined],
  ['-- session a\nselect 1;\n-- session b\n', 'b has no statement', 3],
  ["-- session a\nselect 'x;\n-- session b\nselect 1;", "closing ' is missing", 2],
  ['-- session a\nselect 1\n  frm t;\n-- session b\nselect 1;', 'syntax error', 3],
  [
    '-- session a\nselect 1;\n-- session b\n\nselect * from missing;',
    '"missing" does not exist',
    5,
  ],
  [
    'create table t (\n n intger);\n-- session a\nselect 1;\n-- session b\nselect 1;',
    '"intger"',
    2,
  ],
  [
    '-- session a\nselect generate_series(1, 2) \\gset\n-- session b\nselect 1;',
    'at most one row',
    2,
  ],
  ['-- session a\n\\timing\n-- session b\nselect 1;', '\\timing is not supported', 2],
  ['-- session a\n\\if :x\nselect 1;\n\\endif\n-- session b\nselect 1;', 'sets x', 2],
  ['-- session a\nselect 1;\n-- session b again\nselect 1;', 'looks like a marker', 3],
  ['-- session a\nselect 1;\n-- invariant of the sum\nselect true;', 'looks like a marker', 3],
  ['-- session a\n-- session a reads\nselect $1;\n-- session b\nselect 1;', 'each parameter', 3],
  ['-- session a\nselect :n;\n-- session b\nselect 1;', 'ends with \\gset', 2],
  ['-- isolation snapshot\n', 'Unknown isolation level', 1],
  ['-- session a\nvacuum;\n-- session b\nselect 1;', 'Add "autocommit"', 2],
  [
    '-- session a\nselect 1;\n-- session b\nselect 1;\n-- invariant\nselect 100;',
    'must return true',
    6,
  ],
  ['-- session a\nselect 1;\n-- session b\ncopy t from stdin;', 'not supported', 4],
])('names the mistake in %j', async (text, message, line) => {
  const { error } = await search(text)
  expect([error?.message, error?.line]).toEqual([expect.stringContaining(message), line])
})

test('names a statement that never ends', { tags: 'slow', timeout: 120_000 }, async () => {
  const { error } = await search(
    '-- session a\nselect 1;\n-- session b\ndo $$ begin loop end loop; end $$;',
  )
  expect(error).toMatchObject({ line: 4, message: expect.stringContaining('this statement') })
})

test('the command has exit codes and JSON, and reads a file as Windows saves it', {
  timeout: 120_000,
}, async () => {
  const folder = createTestFolder('orrery-race-')
  const lost = readExample('lost-update')
  writeFiles(folder, {
    'windows.sql': `\ufeff${(readCommitted + lost).replaceAll('\n', '\r\n')}`,
    'safe.sql': `-- Isolation level: REPEATABLE READ\n${lost}`,
    'typo.sql': lost.replace('set balance', 'set balanse'),
  })
  const race = (...args: string[]) => runCommandIn(folder, 'race', ...args)
  const failed = await race('windows.sql', '--json')
  expect([failed.code, JSON.parse(failed.out)]).toMatchObject([
    3,
    { verdict: 'failed', level: 'read committed', levels: [{ orders: 14 }] },
  ])
  expect(await race('safe.sql')).toMatchObject({
    code: 0,
    out: expect.stringContaining('Of 14 orders, 12 need a retry.'),
  })
  expect((await race('safe.sql', '--max', '2')).code).toBe(4)
  expect(await race('typo.sql')).toMatchObject({
    code: 1,
    error: expect.stringMatching(/^typo\.sql:9: PostgreSQL: column "balanse"/),
  })
})
