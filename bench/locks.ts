/** Runs transactions that lock the same three rows, with few connections and with many. */
import { timeCommand, writeLab } from './command-line.ts'
import type { Sample } from './suites.ts'

const formatDefinition = (
  sessions: number,
): string => `import { constant, lab, scenario } from 'orrery'
const load = constant({ to: 'stock', method: 'take', rate: 2000, count: 100, payload: (n) => n })
export default lab({
  services: { stock: { database: true } },
  database: { sessions: ${sessions} },
  scenarios: { rush: scenario({ title: 'Rush', about: 'Orders.', endMs: 5000, load: [load] }) },
})`

const service = `import { db, handle } from 'orrery'
await db.query('create table stock as select generate_series(0, 2) as id, 1000 as count')
handle('take', (n: number) => db.transaction(async (tx) => {
  await tx.query('select count from stock where id = $1 for update', [n % 3])
  await tx.query('update stock set count = count - 1 where id = $1', [n % 3])
}))`

const timeRun = (sessions: number): number =>
  timeCommand('run', writeLab('locks', formatDefinition(sessions), { stock: service }))

export const measure = (): Sample => ({ 'locks-usual': timeRun(4), locks: timeRun(50) })
