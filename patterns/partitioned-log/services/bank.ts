import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { kafka } from './lib/kafka.ts'
import type { Movement } from './lib/types.ts'

const producer = kafka.producer()
const app = new Hono()

// For durability, give the topic 3 replicas and min.insync.replicas=2.
app.post('/movements', async (c) => {
  const movements = (await c.req.json<{ movements: Movement[] }>().catch(() => null))?.movements
  if (!Array.isArray(movements) || !movements.every(isMovement))
    return c.text('Send movements, each with an id, account, kind, amount, and branch.', 400)
  // The hash of the key selects the partition, so all records
  // of an account are in the same partition. Adding partitions
  // moves keys, which can break that order.
  const messages = movements.map((movement) => ({
    key: movement.account,
    value: JSON.stringify(movement),
  }))
  // This waits until the broker has the records. A retry can
  // store them twice, or after those of a concurrent request.
  await producer.send({ topic: 'movements', messages })
  return c.json({ accepted: movements.length }, 202)
})

// A record that a consumer cannot store would block its partition.
function isMovement(value: Partial<Movement> | null): boolean {
  const { id, account, kind, amount = -1, branch, ...rest } = value ?? {}
  const isName = (name: unknown) => typeof name === 'string' && /^\P{C}{1,100}$/u.test(name)
  const hasAmount = Number.isInteger(amount) && amount >= 0 && amount <= 1_000_000_000
  const hasKind = kind === 'open' || kind === 'deposit'
  return [id, account, branch].every(isName) && hasAmount && hasKind && !Object.keys(rest).length
}

await producer.connect()
serve({ fetch: app.fetch, port: Number(process.env.PORT) })
