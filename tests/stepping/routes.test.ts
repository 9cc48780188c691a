import { expect, test } from 'vitest'
import { describeStep } from '../../app/analysis/stepping/describe-step.ts'
import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { createProgramSpec } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { record } from './record.ts'

const sink = `import { handle, subscribe } from 'orrery'
subscribe('orders', (order) => order.n)
handle('take', (items) => items)`

async function recordApp(source: string, faults: Fault[] = []) {
  const files = {
    'app.ts': `import { call, db, every, handle, publish, sleep } from 'orrery';${source}`,
    'sink.ts': sink,
  }
  const spec = createProgramSpec(
    files,
    "{ app: { database: true }, sink: {}, cache: { component: { kind: 'cache' } } }",
  )
  const recorded = await record(supervisor, { ...spec, faults })
  expect(recorded.done.result.error).toBeNull()
  const { run, steps, requests } = recorded
  const routes = requests.map((request) => run.getRoute(request))
  const received = routes.map((route) =>
    route.steps
      .filter((step) => steps.site(step).file === 'sink.ts')
      .map((step) => describeStep(steps, step)),
  )
  return { ...recorded, routes, received }
}

const outbox = `await db.migrate('create table outbox (id serial primary key, n int, body jsonb, sent boolean default false)')
handle('go', (n) => db.transaction(async (tx) => {
  await tx.query('insert into outbox (n, body) values ($1, $2)', [n, { n }])
}))
`
const relays = {
  'a loop': `every(500, async () => {
  const { rows } = await db.query('select id, n from outbox where not sent order by id')
  for (const { id, n } of rows) {
    await publish('orders', { n })
    await db.query('update outbox set sent = true where id = $1', [id])
  }
})`,
  'concurrent callbacks': `every(500, async () => {
  const { rows } = await db.query('update outbox set sent = true where not sent returning id, body')
  await Promise.all(rows.map(async ({ body }) => { await publish('orders', body) }))
})`,
  'a result without the key': `every(500, async () => {
  const { rows } = await db.query('delete from outbox returning body')
  for (const row of rows) await publish('orders', row.body)
})`,
  'an endless loop with pg': `import pg from 'pg'
const pool = new pg.Pool()
const claim = async () => (await pool.query('select id as "eventId", body from outbox')).rows
void (async () => {
  for (;;) {
    await sleep(500)
    const rows = await claim()
    for (let i = 0; i < rows.length; i++) {
      await publish('orders', rows[i].body)
      await pool.query('delete from outbox where id = $1', [rows[i].eventId])
    }
  }
})()`,
}

test.each(Object.entries(relays))(
  'follows only its own row through an outbox with %s',
  async (_, relay) => {
    const { received } = await recordApp(outbox + relay)
    expect(received).toEqual([['returns 1'], ['returns 2'], ['returns 3']])
  },
)

test('includes a relay that crashes before it has published the row', async () => {
  const when = { side: 'before', point: 'publish', nth: 2 } as const
  const crash: Fault = { kind: 'crash', target: 'app', when, restartAfterMs: 10 }
  const { routes } = await recordApp(outbox + relays['a loop'], [crash])
  const crashes = routes.map(({ stops }) => stops.filter(({ kind }) => kind === 'fault').length)
  expect(crashes).toEqual([0, 1, 0])
})

test('follows a request through a crash and the second publication', async () => {
  const source = outbox + relays['a loop']
  const first = await recordApp(source)
  const [event] = first.run.tree.listActions(first.executions(8)[1]![0]!)
  const crash: Fault = { kind: 'crash', target: 'app', when: { event: event! }, restartAfterMs: 10 }
  const { routes, received, steps, run, executions } = await recordApp(source, [crash])
  expect(received).toEqual([['returns 1'], ['returns 2', 'returns 2'], ['returns 3']])
  expect(
    routes[1]!.stops.map(
      ({ kind, step }) => `${kind} ${steps.site(step).file}:${steps.site(step).line}`,
    ),
  ).toMatchInlineSnapshot(`
    [
      "code app.ts:2",
      "code app.ts:6",
      "fault app.ts:8",
      "code sink.ts:2",
      "code app.ts:6",
      "code sink.ts:2",
      "code app.ts:8",
    ]
  `)
  const listQueries = (line: number, nth: number) =>
    run.rows.queriesByStep.get(steps.start(executions(line)[nth]![0]!))!
  const [write] = listQueries(3, 1)[0]!.writes
  expect(write).toMatchObject({ table: 'outbox', after: ['2', '2', '{"n": 2}', 'f'] })
  expect(listQueries(6, 1)[0]!.reads[0]!.writer).toBe(write)
})

test.each([
  [
    'waits for',
    `let batch
handle('go', async (n) => {
  if (batch === undefined) {
    const items = []
    const done = sleep(150).then(() => {
      batch = undefined
      return call('sink', 'take', items)
    })
    batch = { items, done }
  }
  batch.items.push(...[n])
  await batch.done
})`,
  ],
  [
    'leaves behind',
    `const buffer = []
handle('go', (n) => { buffer.push(n) })
every(350, async () => {
  const items = buffer.splice(0)
  if (items.length > 0) await call('sink', 'take', items)
})`,
  ],
])('follows a batch that the request %s', async (_, source) => {
  const { received } = await recordApp(source)
  expect(received).toEqual([['returns [1, 2]'], ['returns [1, 2]'], ['returns [3]']])
})

test.each([
  [
    'variable',
    'const stock = new Map([[0, 9], [1, 9]])',
    'stock.get(id)',
    'stock.set(id, left - 1)',
  ],
  [
    'row',
    "await db.migrate('create table stock (id int primary key, n int); insert into stock values (0, 9), (1, 9)')",
    "(await db.query('select n from stock where id = $1', [id])).rows[0].n",
    "await db.query('update stock set n = $2 where id = $1', [id, left - 1])",
  ],
  [
    'key',
    "import { createClient } from 'redis'; const cache = await createClient({ url: 'redis://cache' }).connect()",
    "Number(await cache.get('k' + id))",
    "await cache.set('k' + id, left - 1)",
  ],
])(
  'shows the request that changes a %s between a read and a write',
  async (kind, setup, read, write) => {
    const { routes, executions } = await recordApp(`${setup}
handle('go', async (n) => {
  const id = n % 2
  const left = ${read}
  await sleep(250)
  ${write}
})`)
    const step = executions(6)[0]![0]!
    expect(routes.map((route) => [...route.interferences.values()])).toMatchObject([
      [],
      [],
      [{ kind, step }],
    ])
    expect(routes[2]!.steps).toContain(step)
  },
)

test('steps into, over, and out of calls, and stays with retries', async () => {
  const { routes, steps, received, run } = await recordApp(`async function send(n) {
  await call('sink', 'take', n)
  await sleep(120)
}
handle('go', async (n) => {
  await send(n)
  await send(-n)
})
every(700, () => send(0))`)
  expect(received[1]).toEqual(['returns 2', 'returns -2'])
  const route = routes[1]!
  const moves = ['next', 'over', 'next', 'next', 'next', 'next', 'out', 'out', 'back'] as const
  let step = route.steps[0]!
  const visited = moves.map((move) => {
    step = route.move(step, move)!
    return `${steps.site(step).file}:${steps.site(step).line}`
  })
  expect(visited.join(' ')).toBe(
    'app.ts:6 app.ts:6 app.ts:7 app.ts:1 app.ts:2 sink.ts:3 app.ts:2 app.ts:7 app.ts:3',
  )
  const timers = [...run.origins.values()].filter(({ kind }) => kind === 'timer')
  expect(timers).toHaveLength(2)
  expect(run.getRoute(timers[0]!.id).stops.map(({ step }) => steps.site(step).file)).toEqual([
    'app.ts',
    'sink.ts',
    'app.ts',
  ])
})

test('keeps the concurrent handlers of one service apart', async () => {
  const { routes, steps, run } = await recordApp(`import { subscribe } from 'orrery'
subscribe('a', async () => {
  await sleep(20)
  await sleep(20)
})
subscribe('b', async () => {
  await sleep(20)
  await sleep(20)
})
handle('go', () => Promise.all([publish('a', 1), publish('b', 1)]))`)
  const route = routes[0]!
  for (const stop of route.stops.filter((stop) => stop.kind === 'code'))
    expect(new Set(stop.steps.map((step) => run.tree.handlers[steps.frame(step)])).size).toBe(1)
  const lines: number[] = []
  for (let at = route.steps[0]; at !== undefined; at = route.move(at, 'next'))
    lines.push(steps.site(at).line)
  expect(lines.filter((line) => line < 10).join()).toMatch(/^(2,3,4,6,7,8|6,7,8,2,3,4)$/)
})

test('finds the steps with a value', async () => {
  const { steps, executions } = await recordApp(`
handle('go', (n) => {
  const key = 'Charge-' + n
  const cents = n * 1234
})`)
  expect(steps.findValue('charge-2')).toEqual(executions(3)[1])
  expect(steps.findValue('3702')).toEqual(executions(4)[2])
})

test('does not mistake a column for the table with the same name', async () => {
  const { run } = await recordApp(`
await db.migrate('create table reviews (id int); create table ratings (id int, reviews int)')
handle('go', () => db.query('select id, reviews from ratings'))`)
  const query = [...run.rows.queriesByStep.values()].flat().at(-1)!
  expect(query.tables.map(({ table }) => table)).toEqual(['ratings'])
})
