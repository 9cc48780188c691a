/** The bank of partitioned-log, whose Kafka client has the default settings. */
import kafkajs from 'kafkajs'
import { serve } from './connections.mjs'

const { host, username, password } = new URL(process.env.KAFKA_URL)
const sasl = { mechanism: 'plain', username, password }
const producer = new kafkajs.Kafka({ brokers: [host], sasl }).producer()

await producer.connect()
serve(async ({ movements }) => {
  const messages = movements.map((it) => ({ key: it.account, value: JSON.stringify(it) }))
  await producer.send({ topic: 'movements', messages })
  return [202, { accepted: movements.length }]
})
