/** A consumer for the lab of `orrery new --template consumer`. `--kafka` selects that broker. */
import { setTimeout as sleep } from 'node:timers/promises'
import { design, openChannel, pool, transaction } from './connections.mjs'

const deadLetters = 'payments.dead'

await pool.query(`
  create table if not exists seen (id text primary key);
  create table if not exists payments (id text, account text, cents int);
  create table if not exists balances (account text primary key, cents int)`)

async function book(db, { id, account, cents }) {
  const claim = await db.query('insert into seen values ($1) on conflict do nothing', [id])
  if (claim.rowCount === 0 && design !== 'no-deduplication') return
  await db.query('insert into payments values ($1, $2, $3)', [id, account, cents])
  const sql = 'insert into balances values ($1, $2) on conflict (account)'
  await db.query(`${sql} do update set cents = balances.cents + $2`, [account, cents])
}

/** Returns false if the message can never be processed. */
async function handle(body) {
  try {
    await transaction((db) => book(db, JSON.parse(body)))
    return true
  } catch (error) {
    if (error.code !== '22P02') throw error
    return design === 'discard'
  }
}

async function consumeRabbitMq() {
  const channel = await openChannel(() => process.exit(1))
  await channel.assertQueue(deadLetters)
  await channel.assertQueue('payments', {
    deadLetterExchange: '',
    deadLetterRoutingKey: deadLetters,
  })
  await channel.assertExchange('billing', 'direct')
  await channel.bindQueue('payments', 'billing', 'paid')
  const noAck = design === 'acknowledge-first'
  await channel.consume(
    'payments',
    async (message) => {
      const isDone = await handle(message.content)
      if (noAck) return
      if (isDone) channel.ack(message)
      else if (design !== 'never-reject') channel.reject(message, design === 'requeue')
    },
    { noAck },
  )
}

async function consumeKafka() {
  const { Kafka } = (await import('kafkajs')).default
  const { KAFKA_BROKERS, KAFKA_USERNAME: username, KAFKA_PASSWORD: password } = process.env
  const sasl = { mechanism: 'plain', username, password }
  const kafka = new Kafka({ brokers: [KAFKA_BROKERS], sasl })
  const producer = kafka.producer()
  const consumer = kafka.consumer({
    groupId: 'books',
    maxWaitTimeInMs: 200,
    heartbeatInterval: 200,
  })
  await Promise.all([producer.connect(), consumer.connect()])
  await consumer.subscribe({ topic: 'payments', fromBeginning: true })
  await consumer.run({
    async eachMessage({ message: { value } }) {
      while (design === 'requeue' && !(await handle(value))) await sleep(500)
      if (!(await handle(value))) await producer.send({ topic: deadLetters, messages: [{ value }] })
    },
  })
}

await (process.argv.includes('--kafka') ? consumeKafka() : consumeRabbitMq())
