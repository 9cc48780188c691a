/** Tests SQL at an earlier event of a run in which transactions overlap. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { DbSession } from '../../app/simulation/postgres/session-types.ts'
import { bootPostgres } from '../postgres/embedded/database.ts'
import { loadTestPostgresImage } from '../postgres/embedded/test-fixtures.ts'
import { TestDatabaseScheduler } from '../postgres/embedded/test-scheduler.ts'
import type { ArchivedDatabase } from './archived-run.ts'
import { DatabaseRequestLog } from './database-request-log.ts'
import { executeUserQuery } from './execute-query.ts'
import { ReplayDatabase } from './replay-database.ts'

let archived: ArchivedDatabase
let replay: ReplayDatabase

/** The number of each event is its time in milliseconds. */
beforeAll(async () => {
  const image = await loadTestPostgresImage()
  const database = await bootPostgres(image)
  const scheduler = new TestDatabaseScheduler(database)
  scheduler.prepare({ order: 'create table t (n int); insert into t values (0)' })
  const log = new DatabaseRequestLog()
  database.port.watch = (operation) => log.add(Math.floor(scheduler.nowUs() / 1000), operation)
  const session = new DbSession('order', 'order')
  scheduler.transaction(session, 1, [
    [10, 'begin'],
    [20, 'update t set n = 1'],
    [30, 'alter table t rename n to total'],
    [50, 'commit'],
  ])
  scheduler.send(40, session, 'insert into t values (2)')
  scheduler.run()
  const { steps } = database
  const owners = { services: ['order'], isShared: false }
  archived = { name: 'order', ...owners, tables: ['t'], steps, seed: 1, log: log.data() }
  replay = await ReplayDatabase.boot(image, steps)
  database.close()
})
afterAll(() => replay.close())

function queryAt(event: number, sql: string) {
  const { isOpen } = replay.seek(archived, event)
  const { problem, rows } = replay.asService('order', 1000 * event, () =>
    executeUserQuery(replay.database.port, sql, 10),
  )
  return { isOpen, rows: problem?.message ?? rows.flat() }
}

test('shows only committed rows at every event, in any order, even if their table is locked', () => {
  const expected = new Map([
    [5, { isOpen: false, rows: ['{"n":0}'] }],
    [25, { isOpen: true, rows: ['{"n":0}'] }],
    [35, { isOpen: true, rows: ['{"n":0}'] }],
    [45, { isOpen: true, rows: ['{"n":0}'] }],
    [50, { isOpen: true, rows: ['{"n":0}'] }],
    [52, { isOpen: true, rows: ['{"total":1}'] }],
    [60, { isOpen: false, rows: ['{"total":1}', '{"total":2}'] }],
  ])
  for (const event of [5, 25, 35, 45, 50, 52, 60, 45, 45, 60, 25])
    expect(queryAt(event, 'select to_json(t) from t'), `${event}`).toEqual(expected.get(event))
})

test('shows the locks for which statements waited at an event', () => {
  const sql = 'select mode from pg_locks where not granted'
  queryAt(45, 'table t')
  expect(queryAt(45, sql).rows).toEqual(['RowExclusiveLock'])
  expect(queryAt(60, sql).rows).toEqual([])
})
