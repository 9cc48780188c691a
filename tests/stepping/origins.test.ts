import { expect, test } from 'vitest'
import { readSqlColumns } from '../../app/analysis/stepping/sql-columns.ts'
import type { OriginEntry } from '../../app/model/protocol/value-origins.ts'
import { createProgramSpec } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { record } from './record.ts'

const boundaries = /^(request|response|message|row)$/

/**
 * Lists the origin of each part of `all`, as its boundaries and its last entry. In the programs,
 * every number is 7, so only the data flow tells them apart.
 */
async function listOrigins(files: Record<string, string>, services?: string) {
  const { executions, variables } = await record(supervisor, createProgramSpec(files, services))
  const line = files['app.ts']!.split('\n').findIndex((text) => text.includes('const all')) + 1
  const step = executions(line).at(-1)!.at(-1)!
  const lists = await variables.findOrigin({ step, path: ['all'] })
  const describe = (entries: readonly OriginEntry[]) => {
    const { kind, name, line, inputs } = entries.at(-1)!
    const source =
      kind === 'constant' ? entries.findLast((it) => it.kind !== kind && it.name)?.name : name
    const crossed = entries.filter((it) => boundaries.test(it.kind)).map((it) => it.kind)
    const labels = inputs.map(({ label }) => label).join()
    return [...crossed, `${kind} ${source ?? line}${labels && ` (${labels})`}`].join(' < ')
  }
  const { inputs } = lists[0]!.at(-1)!
  return Object.fromEntries(inputs.map(({ label, list }) => [label, describe(lists[list]!)]))
}

test('values keep their origins within a service', async () => {
  const origins = await listOrigins({
    'lib/limits.ts': 'export const limit = 7; export const second = (x, y) => y',
    'app.ts': `import { handle, sleep } from 'orrery'
import { limit, second } from './lib/limits.ts'
const [a, b] = [7, 7]
class Box { #item; constructor(item) { this.#item = item } get() { return this.#item } }
const later = async (x) => { await sleep(1); return { x } }
const nothing = () => {}
handle('go', async () => {
  const [first, other] = [a, b]
  const object = { p: first, q: other }
  const alias = object
  const text = JSON.stringify(object)
  alias.p = limit
  const queue = [a]; queue.push(b); queue.shift()
  const sorted = [a, b]; sorted.reverse()
  const map = new Map(); map.set('k', b); map.set('l', a)
  let last; for (const { v } of [{ v: a }, { v: b }]) last = v
  const [{ x }] = await Promise.all([later(b), later(a)])
  const counts = { n: a }; counts.n += b; let i = a; i++; const box = new Box(b)
  const all = {
    argument: second(a, b), changed: object.p, json: JSON.parse(text).p, spread: { ...object }.q,
    queue: queue[0], sorted: sorted[0], map: map.get('k'), last, x, box: box.get(),
    mapped: [a, b].map((n) => ({ n })).filter((_, at) => at > 0)[0].n, choice: a > b ? a : b, chosen: a > b ? 7 : 7,
    resolved: await new Promise((resolve) => setTimeout(() => resolve(b), 1)),
    sum: Math.ceil((a * other) / 7), compound: counts.n, i, typo: object.r, nothing: nothing(),
    promise: later(a), library: [a].indexOf(b),
  }
})`,
  })
  expect(origins).toMatchInlineSnapshot(`
    {
      "argument": "constant b",
      "box": "constant b",
      "changed": "constant limit",
      "choice": "constant b",
      "chosen": "computed a > b ? 7 : 7 (a,b)",
      "compound": "computed counts.n += b (counts.n,b)",
      "i": "computed i++ (i)",
      "json": "constant a",
      "last": "constant b",
      "library": "library [a].indexOf(b) ([a],b)",
      "map": "constant b",
      "mapped": "constant b",
      "nothing": "noReturn nothing()",
      "promise": "promise later(a)",
      "queue": "constant b",
      "resolved": "constant b",
      "sorted": "unknown sorted[0]",
      "spread": "constant b",
      "sum": "computed Math.ceil((a * other) / 7) (a,other)",
      "typo": "missing r (p,q)",
      "x": "constant b",
    }
  `)
})

test('values cross calls, messages, and rows of the SDK', async () => {
  const origins = await listOrigins(
    {
      'app.ts': `import { call, db, handle, publish } from 'orrery'
await db.migrate('create table t (id int primary key, x int, y int, z int default 7)')
handle('go', async (id) => {
  const { p, q } = await call('other', 'get', { id })
  await db.query('insert into t (id, y, x) values ($1, $2, $3)', [id, p, q])
  await db.transaction((tx) => tx.query('update t set y = y + $2 - 7 where id = $1', [id, q]))
  const { rows: [row] } = await db.query('select id, x, y, z, x + 0 as w from t where id = $1', [id])
  const swapped = await db.query('select x as y, y as x from t where id = $1', [id])
  const summed = await db.query('select sum(x)::int as x from t where id = $1', [id])
  await publish('seen', { x: row.x })
  const all = { ...row, swapped: swapped.rows[0].y, summed: summed.rows[0].x, seen: await call('other', 'seen') }
})`,
      'other.ts': `import { handle, subscribe } from 'orrery'
const [a, b] = [7, 7]
let seen
handle('get', () => ({ p: a, q: b }))
handle('seen', async () => seen)
subscribe('seen', ({ x }) => { seen = x })`,
    },
    '{ app: { database: true }, other: {} }',
  )
  expect(origins).toMatchInlineSnapshot(`
    {
      "id": "row < input go",
      "seen": "response < message < row < response < constant b",
      "summed": "sql sum(x)::int",
      "swapped": "row < response < constant b",
      "w": "sql x + 0 (x)",
      "x": "row < response < constant b",
      "y": "row < sql y + $2 - 7 (y,$2)",
      "z": "default t.z",
    }
  `)
})

test('values cross fetch, Hono, pg, and amqplib', async () => {
  const origins = await listOrigins(
    {
      'app.ts': `import amqp from 'amqplib'
import { handle } from 'orrery'
const channel = await (await amqp.connect('amqp://broker')).createChannel()
await channel.assertQueue('q')
const received = []
await channel.consume('q', (message) => received.push(message), { noAck: true })
handle('go', async () => {
  const [a, b] = ['7', '7']
  const init = { method: 'POST', headers: { 'X-B': b }, body: JSON.stringify({ a, b }) }
  const response = await fetch('http://other:3000/echo', init)
  const [one, two] = received.map(({ content }) => JSON.parse(content.toString()))
  const all = { ...(await response.json()), one: one?.v, two: two?.v, id: received[0]?.properties.messageId }
})`,
      'other.ts': `import { serve } from '@hono/node-server'
import amqp from 'amqplib'
import { Hono } from 'hono'
import { db } from 'orrery'
import { Pool } from 'pg'
await db.migrate('create table t (id serial primary key, document jsonb)')
const pool = new Pool()
const channel = await (await amqp.connect('amqp://broker')).createChannel()
const app = new Hono()
app.use(async (c, next) => { await next() })
app.post('/echo', async (c) => {
  const body = await c.req.json()
  const { rows } = await pool.query('insert into t (document) values ($1) returning *', [body])
  for (const v of [body.a, body.b])
    channel.sendToQueue('q', Buffer.from(JSON.stringify({ v })), { messageId: body.b })
  return c.json({ stored: rows[0].document.b, header: c.req.header('x-b'), plain: body.a })
})
serve({ fetch: app.fetch, port: 3000 })`,
    },
    '{ app: {}, other: { database: true } }',
  )
  expect(origins).toMatchInlineSnapshot(`
    {
      "header": "response < request < constant b",
      "id": "message < request < constant b",
      "one": "message < request < constant a",
      "plain": "response < request < constant a",
      "stored": "response < row < request < constant b",
      "two": "message < request < constant b",
    }
  `)
})

test('a message leads through a rest parameter to the caller of a helper', async () => {
  const origins = await listOrigins({
    'lib/broker.ts': `export const publishConfirmed = (channel, ...message) =>
  new Promise((resolve) => { channel.publish(...message, resolve) })`,
    'app.ts': `import amqp from 'amqplib'
import { handle } from 'orrery'
import { publishConfirmed } from './lib/broker.ts'
const channel = await (await amqp.connect('amqp://broker')).createConfirmChannel()
await channel.assertQueue('q')
let received
await channel.consume('q', (message) => { received = message }, { noAck: true })
const last = (first, ...others) => others[1]
handle('go', async () => {
  const [a, b] = ['7', '7']
  await publishConfirmed(channel, '', 'q', Buffer.from(JSON.stringify({ v: a })), { messageId: b })
  if (!received) return
  const all = { v: JSON.parse(received.content.toString()).v, id: received.properties.messageId, rest: last(a, a, b) }
})`,
  })
  expect(origins).toEqual({
    v: 'message < constant a',
    id: 'message < constant b',
    rest: 'constant b',
  })
})

test.each([
  'with c as (select 7 as x) select x from c',
  'select x from (select y as x from t) as s',
  'select x from t as o (x, y)',
  'select x from t group by x',
  'select x from t union select y from t',
  'select b.x from t a join t b on a.id = b.y',
])('no column of `%s` counts as stored', (sql) => {
  expect(readSqlColumns(sql)?.outputs).toBeUndefined()
})
