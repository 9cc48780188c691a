/** A result is linked only to rows that the query returned, and to writes that it could see. */

import { expect, test } from 'vitest'
import { createProgramSpec } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { record } from './record.ts'

/** Executes the statements on one connection, with 1 for `$1`, and returns the selects. */
async function listSelects(statements: readonly string[]) {
  const source = `import { db, handle } from 'orrery'
import pg from 'pg'
await db.migrate(\`create table notes (status text);
  create table orders (id int primary key, customer int, status text)\`)
handle('go', async (n) => {
  if (n > 1) return
  const client = await new pg.Pool().connect()
  for (const sql of ${JSON.stringify(statements)}) {
    await client.query(sql, sql.includes('$1') ? [1] : [])
  }
})`
  const spec = createProgramSpec({ 'app.ts': source }, '{ app: { database: true } }')
  const { run, trace, done } = await record(supervisor, spec)
  expect(done.result.error).toBeNull()
  return [...run.rows.queriesByStep.values()]
    .flat()
    .filter(({ event }) => trace.name(event).startsWith('select'))
    .map(({ event, answered, reads }) => ({
      sql: trace.name(event),
      result: (trace.payload(answered) ?? []) as { id: number }[],
      reads,
      writers: reads.map(({ writer }) => /-- (.*)/.exec(trace.name(writer!.event))?.[1]),
    }))
}

test('each link agrees with the same query when it also returns the key', async () => {
  const terms = ['id = $1', '$1 = customer', 'id > $1', 'id != $1', 'not id = $1', 'id = $1 + 1']
  const others = ['true', 'customer = 2', "status = 'new'", 'id in (select 3 from notes)']
  const conditions = terms.flatMap((term) =>
    others.flatMap((other) => [`${term} and ${other}`, `${term} and true or ${other}`]),
  )
  const tails = [...conditions.map((text) => `where ${text} order by id`), 'order by id offset $1']
  const selects = await listSelects([
    "insert into notes values ('new')",
    "insert into orders values (1, 2, 'new'), (2, 1, 'new'), (3, 2, 'paid'), (4, 3, 'new')",
    ...tails.flatMap((tail) => [
      `select status from orders ${tail}`,
      `select id from orders ${tail}`,
    ]),
  ])
  expect(selects).toHaveLength(2 * tails.length)
  for (let at = 0; at < selects.length; at += 2) {
    const { sql, reads, result } = selects[at]!
    const keys = selects[at + 1]!.result.map(({ id }) => String(id))
    for (const { row, index } of reads) expect(row.cells[0], sql).toBe(keys[index])
    if (/where (id = \$1|\$1 = customer) and true order/.test(sql))
      expect([reads.length, result.length], sql).toEqual([1, 1])
  }
})

test('a write is the origin only until it is rolled back', async () => {
  const read = 'select status from orders where id = 1'
  const write = (name: string) => `update orders set status = 'new' -- ${name}`
  const selects = await listSelects([
    "insert into orders values (1, 1, 'new') -- first",
    ...['begin', write('undone'), read, 'rollback', read],
    ...['begin', write('kept'), 'savepoint a', write('inner'), read],
    ...['rollback to savepoint a', read, 'commit', read],
  ])
  const writers = selects.flatMap((select) => select.writers)
  expect(writers).toEqual(['undone', 'first', 'inner', 'kept', 'kept'])
})

test('identical rows and the nulls of an outer join have no link', async () => {
  const selects = await listSelects([
    "insert into notes values ('new'), ('new')",
    'insert into orders values (1, 1, null)',
    'select status from notes',
    'select o.status from notes left join orders o on false',
  ])
  expect(selects.map(({ reads }) => reads.length)).toEqual([0, 0])
})
