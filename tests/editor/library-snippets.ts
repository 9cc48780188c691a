/**
 * Typical service code for every importable package. Each `@ts-expect-error` marks a deliberate
 * mistake. If a type were `any`, TypeScript would report that comment as unused.
 */
export const librarySnippets: Readonly<Record<string, string>> = {
  '@bufbuild/protobuf': `
    import { create, toBinary } from '@bufbuild/protobuf'
    import { DurationSchema } from '@bufbuild/protobuf/wkt'
    const bytes: Uint8Array = toBinary(DurationSchema, create(DurationSchema, { seconds: 5n }))
    // @ts-expect-error
    create(DurationSchema, { seconds: 5 })`,
  '@connectrpc/connect': `
    import { Code, ConnectError } from '@connectrpc/connect'
    const { code } = new ConnectError('The account does not exist.', Code.NotFound)
    // @ts-expect-error
    new ConnectError('The account does not exist.', 'not_found')`,
  '@connectrpc/connect-node': `
    import { createServer } from 'node:http'
    import { connectNodeAdapter, createConnectTransport } from '@connectrpc/connect-node'
    createServer(connectNodeAdapter({ routes: () => {} })).listen(3000)
    // @ts-expect-error
    createConnectTransport({ baseUrl: 'http://bank:3000' })`,
  '@opentelemetry/api': `
    import { SpanKind, trace } from '@opentelemetry/api'
    const span = trace.getTracer('shop').startSpan('checkout', { kind: SpanKind.SERVER })
    // @ts-expect-error
    span.setStatus('failed')`,
  '@opentelemetry/context-async-hooks': `
    import { context } from '@opentelemetry/api'
    import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks'
    context.setGlobalContextManager(new AsyncLocalStorageContextManager())
    // @ts-expect-error
    new AsyncLocalStorageContextManager().start()`,
  '@opentelemetry/core': `
    import { W3CTraceContextPropagator } from '@opentelemetry/core'
    // @ts-expect-error
    const count: number = new W3CTraceContextPropagator().fields()`,
  '@opentelemetry/exporter-trace-otlp-http': `
    import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http'
    new OTLPTraceExporter({ url: 'http://collector:3000/v1/traces' })
    // @ts-expect-error
    new OTLPTraceExporter({ timeoutMillis: 'long' })`,
  '@opentelemetry/resources': `
    import { resourceFromAttributes } from '@opentelemetry/resources'
    // @ts-expect-error
    resourceFromAttributes({ 'service.name': 'shop' }).name`,
  '@opentelemetry/sdk-trace': `
    import { BatchSpanProcessor, ConsoleSpanExporter } from '@opentelemetry/sdk-trace'
    new BatchSpanProcessor({ exporter: new ConsoleSpanExporter() })
    // @ts-expect-error
    new BatchSpanProcessor(new ConsoleSpanExporter())`,
  amqplib: `
    import amqp, { type ConsumeMessage } from 'amqplib'
    const connection = await amqp.connect('amqp://rabbitmq', { timeout: 1_000 })
    connection.on('error', (error) => console.log(error.message))
    const channel = await connection.createConfirmChannel()
    channel.publish('orders', 'placed', Buffer.from('{}'), { persistent: true })
    await channel.consume('orders', (message: ConsumeMessage | null) => message?.content.toString())
    // @ts-expect-error
    channel.sendToQueue('orders', 'text')`,
  axios: `
    import axios from 'axios'
    const { data } = await axios.get<{ id: number }>('http://stock/items/1', { timeout: 100 })
    // @ts-expect-error
    data.name`,
  'axios-retry': `
    import axios from 'axios'
    import axiosRetry from 'axios-retry'
    axiosRetry(axios.create(), { retries: 3, retryCondition: (error) => error.code === 'ECONNRESET' })
    // @ts-expect-error
    axiosRetry(axios, { retries: 'many' })`,
  cockatiel: `
    import { ConsecutiveBreaker, circuitBreaker, handleAll, retry, wrap } from 'cockatiel'
    const breaker = circuitBreaker(handleAll, {
      halfOpenAfter: 1_000,
      breaker: new ConsecutiveBreaker(5),
    })
    const policy = wrap(retry(handleAll, { maxAttempts: 3 }), breaker)
    const aborted = await policy.execute(({ signal }) => signal.aborted)
    // @ts-expect-error
    aborted satisfies string`,
  cors: `
    import cors from 'cors'
    cors({ origin: ['https://shop.example'] })
    // @ts-expect-error
    cors({ maxAge: 'long' })`,
  dotenv: `
    import dotenv from 'dotenv'
    dotenv.config({ quiet: true })
    // @ts-expect-error
    dotenv.config({ quiet: 1 })`,
  pino: `
    import pino from 'pino'
    pino().child({ id: 1 }).info('ready')
    // @ts-expect-error
    pino().shout('ready')`,
  dataloader: `
    import DataLoader from 'dataloader'
    const loader = new DataLoader(async (ids: readonly number[]) => ids.map(String))
    const name: string = await loader.load(1)
    // @ts-expect-error
    loader.load(name)`,
  'drizzle-orm': `
    import { eq } from 'drizzle-orm'
    import { drizzle } from 'drizzle-orm/node-postgres'
    import { integer, pgTable, text } from 'drizzle-orm/pg-core'
    import { Pool } from 'pg'
    const items = pgTable('items', { id: text().primaryKey(), stock: integer().notNull() })
    const db = drizzle(new Pool())
    const [item] = await db.transaction((tx) => tx.select().from(items).where(eq(items.id, 'a')))
    item.stock satisfies number
    // @ts-expect-error
    item.stock satisfies string
    // @ts-expect-error
    await db.insert(items).values({ id: 'b' })
    // @ts-expect-error
    ;(await db.delete(items)).rowCount satisfies string`,
  express: `
    import { createServer } from 'node:http'
    import express from 'express'
    const app = express().use(express.json())
    app.get('/items/:id', (req, res) => {
      res.on('close', () => console.log(res.closed, req.headers.host, req.query.page))
      res.status(200).json({ id: req.params.id.toUpperCase() })
      // @ts-expect-error
      res.headersSent satisfies string
    })
    app.listen(3000).close(() => createServer(app).listen(3000))`,
  graphql: `
    import { buildSchema, graphql } from 'graphql'
    const schema = buildSchema('type Query { name: String }')
    const { errors } = await graphql({ schema, source: '{ name }' })
    // @ts-expect-error
    errors?.[0].message satisfies number | undefined`,
  hono: `
    import { Hono } from 'hono'
    import { getCookie } from 'hono/cookie'
    import { HTTPException } from 'hono/http-exception'
    import { timeout } from 'hono/timeout'
    const app = new Hono().use(timeout(100))
    app.get('/items/:id', (c) => {
      if (getCookie(c, 'session') === undefined) throw new HTTPException(401)
      // @ts-expect-error
      c.req.param('id') satisfies number
      // @ts-expect-error
      c.req.raw.headers.get('accept') satisfies number
      return c.json({ id: c.req.param('id') }, 200)
    })
    app.post('/items', async (c) => c.json(await c.req.json(), { status: 201 }))
    app.get('/proxy', () => fetch('http://stock/items'))
    // @ts-expect-error
    app.get('/text', () => 'not a response')
    // @ts-expect-error
    ;(await app.request('/items/1')).status satisfies string`,
  redis: `
    import { createClient } from 'redis'
    const cache = await createClient({ url: 'redis://cache' }).on('error', console.error).connect()
    await cache.multi().incr('visits').expire('visits', 60, 'NX').exec()
    ;(await cache.zRangeWithScores('board', 0, 9, { REV: true }))[0]?.score.toFixed()
    // @ts-expect-error
    ;(await cache.get('key')).length`,
  ws: `
    import Client, { WebSocketServer } from 'ws'
    new WebSocketServer({ port: 8080 }).on('connection', (socket: Client, { url }) => {
      socket.on('message', (data) => socket.readyState === Client.OPEN && socket.send(url + data))
    })
    new WebSocket('ws://gateway').addEventListener('close', ({ code }) => code.toFixed())
    // @ts-expect-error
    new WebSocket('ws://gateway').ping()
    // @ts-expect-error
    new Client('ws://gateway').send({ text: 'An object must be serialized.' })`,
  'orrery/storage': `
    import { createCdnClient, createObjectStoreClient } from 'orrery/storage'
    const objects = createObjectStoreClient('objects')
    await createCdnClient('cdn').purge((await objects.put('a', 'text', { sizeBytes: 9 })).key)
    // @ts-expect-error
    objects.getSignedUrl('POST', 'a')`,
  '@hono/node-server': `
    import { serve } from '@hono/node-server'
    import { Hono } from 'hono'
    const app = new Hono()
    serve(app)
    serve({ fetch: app.fetch, port: 3000 }, ({ port }) => console.log(port))
    // @ts-expect-error
    serve({ port: 3000 })
    // @ts-expect-error
    import { createAdaptorServer } from '@hono/node-server'`,
  jose: `
    import { jwtVerify, SignJWT } from 'jose'
    import { JWTExpired } from 'jose/errors'
    const key = new TextEncoder().encode('secret')
    const token = await new SignJWT({}).setProtectedHeader({ alg: 'HS256' }).sign(key)
    const { payload } = await jwtVerify(token, key)
    // @ts-expect-error
    payload.exp satisfies string | undefined
    // @ts-expect-error
    await new SignJWT({}).sign('secret')
    // @ts-expect-error
    JWTExpired.code satisfies number`,
  kafkajs: `
    import { type EachMessagePayload, Kafka } from 'kafkajs'
    const kafka = new Kafka({ brokers: ['kafka:9092'] })
    await kafka.consumer({ groupId: 'billing' }).run({
      eachMessage: async ({ message }: EachMessagePayload) => console.log(message.value?.toString()),
    })
    // @ts-expect-error
    await kafka.producer().send({ topic: 'orders', messages: [{ value: { id: 1 } }] })`,
  kysely: `
    import { type Generated, Kysely, PostgresDialect } from 'kysely'
    import { jsonArrayFrom } from 'kysely/helpers/postgres'
    import pg from 'pg'
    interface Tables { items: { id: Generated<number>; name: string } }
    const db = new Kysely<Tables>({ dialect: new PostgresDialect({ pool: new pg.Pool() }) })
    const all = jsonArrayFrom(db.selectFrom('items').select('name')).as('all')
    const row = await db.selectFrom('items').select(['id', all]).executeTakeFirstOrThrow()
    row.all[0].name satisfies string
    // @ts-expect-error
    row.all[0].name satisfies number
    // @ts-expect-error
    db.selectFrom('orders')`,
  'lru-cache': `
    import { LRUCache } from 'lru-cache'
    const cache = new LRUCache<string, number>({
      max: 100,
      fetchMethod: async (key, _stale, { signal }) => (signal.aborted ? 0 : key.length),
    })
    // @ts-expect-error
    ;(await cache.fetch('a')) satisfies string | undefined`,
  nanoid: `
    import { customAlphabet, nanoid } from 'nanoid'
    const id: string = nanoid() + customAlphabet('abc', 5)()
    // @ts-expect-error
    nanoid(id)`,
  opossum: `
    import CircuitBreaker from 'opossum'
    const breaker = new CircuitBreaker(async (id: string) => id.length, { timeout: 400 })
    breaker.on('open', () => {}).once('close', () => {})
    // @ts-expect-error
    ;(await breaker.fire('a')) satisfies string
    // @ts-expect-error
    breaker.listenerCount('open') satisfies string`,
  'p-limit': `
    import pLimit from 'p-limit'
    // @ts-expect-error
    ;(await pLimit(2)(async () => 1)) satisfies string`,
  'p-queue': `
    import PQueue from 'p-queue'
    const queue = new PQueue({ concurrency: 2 })
    queue.addEventListener('idle', () => {})
    // @ts-expect-error
    queue.concurrency = 'two'
    // @ts-expect-error
    ;(await queue.add(async () => 1)) satisfies string`,
  'p-retry': `
    import pRetry, { AbortError } from 'p-retry'
    const result = await pRetry((attempt) => attempt, { signal: AbortSignal.timeout(100) })
    if (result > 3) throw new AbortError('too many attempts')
    // @ts-expect-error
    result satisfies string`,
  pg: `
    import { once } from 'node:events'
    import pg, { DatabaseError, Pool } from 'pg'
    const pool: Pool = new pg.Pool({ max: 2 }).on('error', (error) => console.log(error.message))
    const client = await pool.connect()
    const { rows } = await client.query<{ id: number }>('select id from items where id = $1', [1])
    client.release()
    await once(pool, 'remove')
    // @ts-expect-error
    rows[0].id satisfies string
    // @ts-expect-error
    ;(error: DatabaseError) => error.code satisfies number | undefined`,
  'pg-boss': `
    import { PgBoss } from 'pg-boss'
    const boss = new PgBoss('postgres://localhost/jobs')
    boss.on('error', (error) => console.log(error.message)).once('stopped', () => {})
    await boss.send('mail', { to: 'a' }, { retryLimit: 2 })
    await boss.work<{ to: string }>('mail', async ([job]) => {
      // @ts-expect-error
      job.data.to satisfies number
    })`,
  'rate-limiter-flexible': `
    import { RateLimiterMemory } from 'rate-limiter-flexible'
    const result = await new RateLimiterMemory({ points: 5, duration: 1 }).consume('client')
    // @ts-expect-error
    result.remainingPoints satisfies string`,
  uuid: `
    import { v4, v7, validate } from 'uuid'
    // @ts-expect-error
    validate(v4() + v7()) satisfies string`,
  zod: `
    import { z } from 'zod'
    const Order = z.object({ id: z.string(), amount: z.number().int() })
    const order: z.infer<typeof Order> = Order.parse({})
    order.amount satisfies number
    // @ts-expect-error
    order.amount satisfies string
    // @ts-expect-error
    z.regexes.email satisfies string`,
}

export const nodeSnippet = `
  import assert from 'node:assert'
  import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks'
  import { Buffer as ImportedBuffer } from 'node:buffer'
  import crypto, { createHmac, randomInt, timingSafeEqual } from 'node:crypto'
  import DefaultEmitter, { EventEmitter, once } from 'node:events'
  import { env } from 'node:process'
  import { setTimeout } from 'node:timers/promises'
  class Orders extends EventEmitter<{ placed: [id: string] }> {}
  const orders = new Orders().on('placed', (id) => id.length)
  await once(new DefaultEmitter().on('any', (count: number) => count), 'ready')
  const signature: ImportedBuffer = createHmac('sha256', 'key').update('text').digest()
  timingSafeEqual(signature, Buffer.from(crypto.randomUUID(), 'base64url'))
  new TextDecoder().decode(ImportedBuffer.concat([signature]))
  const storage = new AsyncLocalStorage<{ user: string }>()
  const store = storage.run({ user: 'a' }, AsyncResource.bind(() => storage.getStore()))
  assert(store)
  assert.strictEqual(store.user, process.env.USER ?? env.HOSTNAME ?? 'a')
  process.nextTick((value: unknown) => value instanceof Buffer && value.toString('hex'), 1)
  // @ts-expect-error
  orders.emit('placed', process.hrtime.bigint())
  // @ts-expect-error
  ;(await setTimeout(10, randomInt(5))) satisfies string
  process.once('SIGTERM', () => process.exit(0))
  // @ts-expect-error
  process.abort()
  // @ts-expect-error
  import { createCipheriv } from 'node:crypto'
  // @ts-expect-error
  import { readFileSync } from 'node:fs'`
