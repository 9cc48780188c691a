/** Runs statements that wait many times, and compares them with runs that wait less. */
import { timeCommand, writeLab } from './command-line.ts'
import type { Sample } from './suites.ts'

const formatDefinition = (load: string, database: string): string =>
  `import { constant, lab, scenario } from 'orrery'
const load = constant({ to: 'stock', method: 'take', payload: (n) => n, ${load} })
export default lab({
  services: { stock: { database: true } },
  database: { ${database} },
  scenarios: { rush: scenario({ title: 'Rush', about: 'Orders.', endMs: 60_000, load: [load] }) },
})`

function timeOrders(count: number, connections: number, code: string): number {
  const database = `sessions: ${connections}, maxConnections: 250`
  const definition = formatDefinition(`rate: 2000, count: ${count}`, database)
  return timeCommand('run', writeLab('waits', definition, { stock: code }))
}

const formatLockingService = (rows: number): string => `import { db, handle } from 'orrery'
await db.query('create table stock as select generate_series(0, ${rows - 1}) as id, 1000 as count')
handle('take', (n: number) => db.transaction(async (tx) => {
  await tx.query('select count from stock where id = $1 for update', [n % ${rows}])
  await tx.query('update stock set count = count - 1 where id = $1', [n % ${rows}])
}))`

const formatUpdatingService = (connections: number): string => `import { db, handle } from 'orrery'
import pg from 'pg'
await db.migrate('create table stock as select 1000 as count')
const pool = new pg.Pool({ max: ${connections} })
handle('take', async () => {
  const client = await pool.connect()
  for (const sql of ['begin', 'update stock set count = count - 1', 'commit'])
    await client.query(sql)
  client.release()
})`

const formatBackfillService = (pause: string): string => `import { db, handle } from 'orrery'
await db.migrate(\`create table stock (id int primary key, count int);
  insert into stock select generate_series(1, 20000);
  create procedure backfill() language plpgsql as $$ begin
    for i in 0..99 loop
      update stock set count = 1 where id > i * 200 and id <= (i + 1) * 200;
      commit; ${pause}
    end loop;
  end $$\`)
handle('take', () => db.query('call backfill()'))`

export const measure = (): Sample => ({
  'separate-rows': timeOrders(100, 10, formatLockingService(100)),
  'hot-row': timeOrders(100, 10, formatLockingService(1)),
  'many-waiters': timeOrders(300, 1, formatUpdatingService(75)),
  'most-waiters': timeOrders(300, 1, formatUpdatingService(200)),
  backfill: timeOrders(1, 1, formatBackfillService('')),
  'sleeping-backfill': timeOrders(1, 1, formatBackfillService('perform pg_sleep(0.05);')),
})
