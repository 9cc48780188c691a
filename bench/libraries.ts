/** Compares a sweep of a lab that uses Hono and Kysely with the same lab on the SDK. */
import type { LabFiles } from '../app/protocol/run-types.ts'
import { type BenchmarkResult, createBenchmarkRunner, measureInterleaved } from './measure.ts'
import { measureSweepRate } from './sweeps.ts'

const orders = 20

const migration = `await db.migrate(\`
  create table stock (item text primary key, count int not null);
  create table reservations (id int primary key, item text not null);
  insert into stock values ('lamp', 1000)\`)`

/** A shop reserves each order in a stock service, which runs a transaction of two statements. */
function createLab(id: string, load: string, shop: string, stock: string): LabFiles {
  const files = {
    'lab.ts': `import { constant, lab, scenario } from 'orrery'
export default lab({
  services: { shop: {}, stock: { database: true } },
  scenarios: { steady: scenario({ title: 'Steady', about: 'Orders arrive steadily.', endMs: 2_000,
    load: [constant({ to: 'shop', rate: 20, count: ${orders}, ${load} })] }) },
})`,
    'checks.ts': `import { eventually } from 'orrery'
export default [eventually('Every order is reserved', (run) =>
  run.table('stock', 'reservations').length === ${orders} ? [] : { because: 'One is missing.' })]`,
    'services/shop.ts': shop,
    'services/stock.ts': stock,
  }
  return { id, files }
}

const sdkLab = createLab(
  'sdk',
  "method: 'order', payload: (id) => ({ id, item: 'lamp' })",
  `import { call, handle } from 'orrery'
handle('order', async (order) => await call('stock', 'reserve', order, { timeoutMs: 500 }))`,
  `import { db, handle } from 'orrery'
${migration}
handle('reserve', ({ id, item }) => db.transaction(async (tx) => {
  await tx.query('insert into reservations (id, item) values ($1, $2)', [id, item])
  const { rows } = await tx.query(
    'update stock set count = count - $1 where item = $2 returning count', [1, item])
  return rows[0]
}))`,
)

const libraryLab = createLab(
  'libraries',
  "method: 'POST /orders', http: (id) => ({ json: { id, item: 'lamp' } })",
  `import { Hono } from 'hono'
import { serve } from 'orrery'
const app = new Hono()
app.post('/orders', async (c) => {
  const body = JSON.stringify(await c.req.json())
  const signal = AbortSignal.timeout(500)
  const response = await fetch('http://stock/reserve', { method: 'POST', body, signal })
  return c.json(await response.json())
})
serve(app)`,
  `import { Hono } from 'hono'
import { Kysely, PostgresDialect } from 'kysely'
import { db, serve } from 'orrery'
import { Pool } from 'pg'
${migration}
const kysely = new Kysely({ dialect: new PostgresDialect({ pool: new Pool() }) })
const app = new Hono()
app.post('/reserve', async (c) => {
  const { id, item } = await c.req.json()
  return c.json(await kysely.transaction().execute(async (tx) => {
    await tx.insertInto('reservations').values({ id, item }).execute()
    return tx.updateTable('stock').set((eb) => ({ count: eb('count', '-', 1) }))
      .where('item', '=', item).returning('count').executeTakeFirstOrThrow()
  }))
})
serve(app)`,
)

export async function benchmarkLibrarySweep(): Promise<BenchmarkResult[]> {
  const host = await createBenchmarkRunner()
  const measureScheduleMs = async (lab: LabFiles): Promise<number> =>
    1_000 / (await measureSweepRate(host, lab, 'steady', 25))
  const ms = await measureInterleaved({
    libraries: () => measureScheduleMs(libraryLab),
    sdk: () => measureScheduleMs(sdkLab),
  })
  const ratio = ms.ratio('libraries', 'sdk')
  return [
    {
      id: 'libraries-run',
      value: `${ms.median('libraries').toFixed(1)} ms`,
      baseline: `${ms.median('sdk').toFixed(1)} ms on the SDK`,
      ratio,
    },
  ]
}
