/** The ledger of partitioned-log, whose Kafka client has the default settings. */
import kafkajs from 'kafkajs'
import { design, transaction } from './connections.mjs'

const { KAFKA_BROKERS, KAFKA_USERNAME: username, KAFKA_PASSWORD: password } = process.env
const sasl = { mechanism: 'plain', username, password }
const consumer = new kafkajs.Kafka({ brokers: [KAFKA_BROKERS], sasl }).consumer({
  groupId: 'ledger',
})

async function apply(db, { id, account, kind, amount }) {
  const inserted = await db.query('insert into processed values ($1) on conflict do nothing', [id])
  if (inserted.rowCount === 0 && design !== 'no-deduplication') return
  await db.query(
    kind === 'open'
      ? 'insert into accounts values ($1, $2) on conflict do nothing'
      : 'update accounts set balance = balance + $2 where id = $1',
    [account, amount],
  )
}

await transaction((db) => db.query('select'))
await consumer.connect()
await consumer.subscribe({ topic: 'movements', fromBeginning: true })
await consumer.run({
  eachMessage: ({ message }) => transaction((db) => apply(db, JSON.parse(message.value))),
})
