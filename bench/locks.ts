/** Runs transactions that wait for locks, and compares them with runs that wait less. */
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
  const definition = formatDefinition(`rate: 2000, count: ${count}`, `sessions: ${connections}`)
  return timeCommand('run', writeLab('locks', definition, { stock: code }))
}

const formatLockingService = (rows: number): string => `import { db, handle } from 'orrery'
await db.query('create table stock as select generate_series(0, ${rows - 1}) as id, 1000 as count')
handle('take', (n: number) => db.transaction(async (tx) => {
  await tx.query('select count from stock where id = $1 for update', [n % ${rows}])
  await tx.query('update stock set count = count - 1 where id = $1', [n % ${rows}])
}))`

const updatingService = `import { db, handle } from 'orrery'
await db.migrate('create table stock as select 1000 as count')
handle('take', () => db.transaction((tx) => tx.query('update stock set count = count - 1')))`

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
  'locks-usual': timeOrders(100, 4, formatLockingService(3)),
  locks: timeOrders(100, 50, formatLockingService(3)),
  'separate-rows': timeOrders(100, 10, formatLockingService(100)),
  'hot-row': timeOrders(100, 10, formatLockingService(1)),
  'many-waiters': timeOrders(300, 75, updatingService),
  'most-waiters': timeOrders(300, 200, updatingService),
  backfill: timeOrders(1, 1, formatBackfillService('')),
  'sleeping-backfill': timeOrders(1, 1, formatBackfillService('perform pg_sleep(0.05);')),
})
