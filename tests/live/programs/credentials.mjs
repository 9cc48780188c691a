/** Stores its credentials everywhere, and fails a request unless it reads them back unchanged. */
import { deepStrictEqual } from 'node:assert'
import { createHmac } from 'node:crypto'
import { once } from 'node:events'
import { connect } from 'node:net'
import kafkajs from 'kafkajs'
import { design, openChannel, pool, post, serve } from './connections.mjs'

process.loadEnvFile()
const { env } = process
const document = { api_key: env.MAILER_API_KEY, password: 'sh0rt-pw', idempotency_key: 'order-1' }
const text = JSON.stringify(document)
console.log(`Starting on ${env.PORT} with ${env.STRIPE_KEY}, ${env.GIVEN_TOKEN}, and`, document)

// This constraint rejects a placeholder.
const constraint = design === 'constraint' ? "check (note like 'sk%')" : ''
await pool.query(`
  create table if not exists credits (event_id text, request jsonb, note text ${constraint}, token uuid, password text)`)

async function useDatabase(id) {
  const values = [id, document, env.STRIPE_KEY, 'c0ffee00-1111-4222-8333-444455556666', 'c0lumn-pw']
  const { rows } = await pool.query(
    'insert into credits values ($1, $2, $3, $4, $5) returning *, length(note)',
    values,
  )
  deepStrictEqual(Object.values(rows[0]), [...values, env.STRIPE_KEY.length])
}

async function useCache() {
  const { port, password } = new URL(env.REDIS_URL)
  const socket = connect(port, '127.0.0.1').setEncoding('utf8')
  async function send(...words) {
    socket.write(`*${words.length}\r\n${words.map((it) => `$${it.length}\r\n${it}\r\n`).join('')}`)
    return (await once(socket, 'data'))[0].split('\r\n')[1]
  }
  await send('AUTH', password)
  await send('SET', 'mailer', text)
  await send('HSET', 'user', 'password', 'cache-pw')
  deepStrictEqual(
    [await send('GET', 'mailer'), await send('HGET', 'user', 'password')],
    [text, 'cache-pw'],
  )
  socket.end()
}

async function useAmqp() {
  const channel = await openChannel(() => {})
  await channel.assertQueue('mail')
  channel.sendToQueue('mail', Buffer.from(text), { headers: { jwt: 'header-pw' } })
  await channel.waitForConfirms()
  const { content, properties } = await channel.get('mail', { noAck: true })
  deepStrictEqual([String(content), properties.headers.jwt], [text, 'header-pw'])
}

const sasl = { mechanism: 'plain', username: env.KAFKA_USERNAME, password: env.KAFKA_PASSWORD }
const producer = new kafkajs.Kafka({ brokers: [env.KAFKA_BROKERS], sasl, logLevel: 0 }).producer()
await producer.connect()
await producer.send({ topic: 'events', messages: [{ key: env.GIVEN_TOKEN, value: text }] })
await useCache()
await useAmqp()

serve(async (event, { headers }) => {
  const signature = createHmac('sha256', env.SIGNING_SECRET).update(JSON.stringify(event))
  deepStrictEqual(headers['x-signature'], signature.digest('hex'))
  await useDatabase(event.id)
  const authorization = `Bearer ${env.SHELL_TOKEN}`
  deepStrictEqual(
    await (await post(`${env.MIRROR_URL}/echo`, document, { authorization })).json(),
    document,
  )
  return [200, { token: 'reply-pw', received: headers.authorization }]
})
