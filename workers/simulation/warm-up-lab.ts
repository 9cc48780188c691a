/** The lab for warm-up runs. It exercises a little of everything that a first run does. */
import type { LabFiles } from '../../app/model/protocol/run-types.ts'

const frontSource = `import { call, handle, log, metric, publish, random, sleep } from 'orrery'
handle('ask', async (order) => {
  await sleep(random.exponential(2))
  try {
    const { size } = await call('back', 'answer', order, { timeoutMs: 8 })
    metric.count('answered')
    await publish('asked', { id: order.id, size })
  } catch (error) {
    log('late', error.message)
  }
  return { id: order.id }
})
`

/** V8 compiles each function of PostgreSQL at its first call, so this uses the common features. */
const databaseBackSource = `import { db, handle, subscribe, work } from 'orrery'
await db.migrate(\`
  create table sizes (size integer primary key check (size > 0), name text not null unique);
  insert into sizes select n, 'size ' || n from generate_series(1, 10) as n;
  create table orders (
    position bigint generated always as identity,
    id text primary key,
    size integer not null references sizes,
    status text not null default 'new' check (status in ('new', 'sent')),
    details jsonb not null,
    token uuid not null default gen_random_uuid(),
    due_at timestamptz not null default now() + interval '1 second'
  );
  create index on orders (due_at, position)\`)
handle('answer', async ({ id, size }) => {
  await work(0.2)
  await db.transaction(async (tx) => {
    await tx.query(
      'insert into orders (id, size, details) values ($1, $2, $3) on conflict do nothing',
      [id, size, JSON.stringify({ size })],
    )
    await tx.query('select * from orders order by due_at limit 1 for update skip locked')
  })
  await db.query('update orders set size = size + 1 where id = any($1) returning *', [[id]])
  const { rows } = await db.query(
    'select size, count(*), sum(size) from orders join sizes using (size) where id = $1 group by 1',
    [id],
  )
  return rows[0]
})
subscribe('asked', async ({ id }) => {
  await db.query('delete from orders where id = $1', [id])
})
`

const statelessBackSource = `import { handle, subscribe, work } from 'orrery'
let seen = 0
handle('answer', async ({ id, size }) => {
  await work(0.2)
  return { id, size }
})
subscribe('asked', () => {
  seen++
})
`

const checksSource = `import { always } from 'orrery'
export default [
  always('in code', (run) =>
    run.requests().filter(({ outcome }) => outcome === 'lost').map(({ event }) => ({ event }))
  )
]
`

const buildLabSource = (
  back: string,
  rate: number,
) => `import { lab, poisson, scenario } from 'orrery'
export default lab({
  services: { front: {}, back: ${back} },
  scenarios: { warm: scenario({ title: 'Warm', about: 'Warm.', endMs: 3_000, load: [
    poisson({ to: 'front', method: 'ask', rate: ${rate},
      payload: (n, chance) => ({ id: 'a-' + n, size: chance.integer(1, 9) }) }),
  ] }) },
})
`

/** Creates the lab with a database, or without one and with a higher load. */
export const createWarmUpLab = (hasDatabase: boolean): LabFiles => ({
  id: 'warm',
  files: {
    'lab.ts': hasDatabase ? buildLabSource('{ database: true }', 5) : buildLabSource('{}', 1_000),
    'checks.ts': checksSource,
    'services/front.ts': frontSource,
    'services/back.ts': hasDatabase ? databaseBackSource : statelessBackSource,
  },
})
