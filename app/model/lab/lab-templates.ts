/** The initial text of a new lab and of the files that a user adds to a custom lab. */
import type { LabFileMap } from './lab-files.ts'

const definition = `import { lab, poisson, scenario } from 'orrery'

export default lab({
  // Each service runs the file of the same name. These are the most common options:
  //   replicas: 3                     Runs three instances.
  //   database: true                  Adds one PostgreSQL database, which all replicas share.
  //   database: { each: 'instance' }  Gives each replica its own database, as shards need.
  services: {
    api: { restartAfterMs: 300 },
    worker: { restartAfterMs: 300, database: true },
  },
  links: [{ from: '*', to: '*', latencyMs: 1 }],
  // Every service finds these variables in process.env. The host of REDIS_URL names a cache.
  env: {
    PORT: '3000',
    DATABASE_URL: 'postgres://localhost',
    REDIS_URL: 'redis://cache',
    AMQP_URL: 'amqp://broker',
  },
  scenarios: {
    steady: scenario({
      title: 'Steady load',
      about: 'Customers place 20 orders per second.',
      endMs: 3_000,
      load: [
        poisson({
          from: 'customers',
          to: 'api',
          method: 'POST /orders',
          http: (n) => ({ json: { id: \`order-\${n}\`, item: 'book' } }),
          rate: 20,
          untilMs: 2_000,
          timeoutMs: 500,
        }),
      ],
      // To inject a fault, import crash and add it here, as in crash('worker').at(1_000).
      faults: [],
    }),
  },
})
`

export const createServiceTemplate = (service: string): string =>
  `import { handle, work } from 'orrery'

// Another service calls this handler with: await call('${service}', 'greet', { n: 1 })
handle('greet', async ({ n }: { n: number }) => {
  // The request uses 5 ms of CPU time.
  await work(5)
  return \`Hello, client \${n}\`
})
`

export const createHttpServiceTemplate = (service: string): string =>
  `import { serve } from '@hono/node-server'
import { Hono } from 'hono'

const app = new Hono()

// Another service calls this route with:
// await fetch('http://${service}:3000/hello')
app.get('/hello', (c) => c.json({ message: 'Hello from ${service}' }))

serve({ fetch: app.fetch, port: 3000 })
`

const api = `import { serve } from '@hono/node-server'
import amqp from 'amqplib'
import { Hono } from 'hono'

const connection = await amqp.connect(process.env.AMQP_URL!)
// An error event without a listener ends the process.
connection.on('error', console.error)
const channel = await connection.createConfirmChannel()
// Without its channel, the service exits and is restarted.
channel.on('close', () => process.exit(1))
await channel.assertQueue('orders', { durable: true })

const app = new Hono()

app.post('/orders', async (c) => {
  const { id, item } = ((await c.req.json().catch(() => null)) ?? {}) as Record<string, unknown>
  if (typeof id !== 'string' || typeof item !== 'string') {
    return c.text('An order needs an id and an item.', 400)
  }
  const body = Buffer.from(JSON.stringify({ id, item }))
  channel.sendToQueue('orders', body, { persistent: true })
  // The order is accepted only after the broker has stored it.
  await channel.waitForConfirms()
  return c.json({ accepted: id }, 202)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
`

const worker = `import { setTimeout as sleep } from 'node:timers/promises'
import amqp from 'amqplib'
import { Pool } from 'pg'

const pool = new Pool({ connectionString: process.env.DATABASE_URL })
pool.on('error', console.error)
await pool.query('create table if not exists orders (id text primary key, item text not null)')

const connection = await amqp.connect(process.env.AMQP_URL!)
// An error event without a listener ends the process.
connection.on('error', console.error)
const channel = await connection.createChannel()
// Without its channel, the service exits and is restarted.
channel.on('close', () => process.exit(1))
await channel.assertQueue('orders', { durable: true })
await channel.prefetch(10)

await channel.consume('orders', async (message) => {
  if (!message) throw new Error('The broker canceled the consumer.')
  try {
    const { id, item } = JSON.parse(message.content.toString())
    // A message can arrive twice, so a known ID inserts nothing.
    await pool.query('insert into orders values ($1, $2) on conflict do nothing', [id, item])
    channel.ack(message)
  } catch (error) {
    // The broker delivers the message again. To limit that, add a dead-letter queue.
    console.error(error)
    await sleep(200)
    channel.nack(message)
  }
})
`

const checks = `import { eventually } from 'orrery'

// A check inspects a finished run, and returns the violations that it finds.
// Use eventually(…) for the state at the end, and always(…) for an invariant.
export default [
  eventually('Every accepted order is stored', (run) => {
    const stored = new Set(run.table('worker', 'orders').map((row) => row.id))
    const accepted = run.requests('POST /orders').filter(({ http }) => http?.status === 202)
    return accepted.flatMap(({ http, endEvent }) => {
      const { id } = JSON.parse(http!.request.body!)
      if (stored.has(id)) return []
      return [{ event: endEvent, because: \`\${id} was accepted, but never stored.\` }]
    })
  }),
]
`

/** This one fits any lab, because it names no service. */
const generalChecks = `import { sometimes } from 'orrery'

// Checks inspect a finished run. Use always(…) for an invariant and eventually(…) for its end.
// A check returns the events that it finds, or undefined if it finds none.
export default [
  sometimes('a request succeeds', (run) => {
    const request = run.requests().find(({ outcome }) => outcome === 'ok')
    return request && { event: request.endEvent, because: \`\${request.method} succeeded\` }
  }),
]
`

/** Returns a lesson that consists of its front matter, which stores the title of the lab. */
export const createEmptyLesson = (title: string): string => `---
title: "${title.replace(/\s+/g, ' ')}"
summary: A custom lab.
chapter: Your labs
---
`

const lesson = `${createEmptyLesson('Untitled lab')}
The service \`api\` accepts orders over HTTP and puts them in a queue. The service \`worker\` stores them in a table.

{run scenario="steady"}

## Build your system

1. In **Explore**, edit \`api.ts\` or \`worker.ts\`, and then choose **Run**.
2. Choose **Manage lab** in the title's menu to add, rename, or delete services, modules, and scenarios.
3. Set the load, the faults, and each service's replicas and database in \`lab.ts\`.
4. State what must be true of every run in \`checks.ts\`.

The **SDK reference** in the code toolbar describes every function and option. To replace this text,
edit \`note.md\`.
`

/** The templates of the files that a custom lab can omit. */
export const optionalFileTemplates: LabFileMap = {
  'checks.ts': generalChecks,
  'exercises.ts': `import type { Exercise } from 'orrery'

// Add exercise({ … }) entries here. The SDK reference describes the options under Exercise.
export default [] as Exercise[]
`,
  'cards.md': `## What does this lab demonstrate?

Each level-2 heading is the question of a card, and the text below it is the answer.
`,
}

/** An HTTP service, a queue, and a worker with a table. */
export const blankLabFiles: LabFileMap = {
  'lab.ts': definition,
  'checks.ts': checks,
  'note.md': lesson,
  'services/api.ts': api,
  'services/worker.ts': worker,
}
