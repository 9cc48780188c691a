/** Publishes a message to RabbitMQ or Kafka, and waits until the broker has stored it. */
import amqp from 'amqplib'
import { Kafka, logLevel, Partitioners } from 'kafkajs'
import { sleep } from 'orrery'

export interface Message {
  readonly id: string
  readonly destination: Readonly<Record<string, string | undefined>>
  readonly headers: Record<string, string>
  readonly body: string
}

export type Publish = (message: Message) => Promise<void>

const retryDelayMs = 100

export async function connectToKafka(): Promise<Publish> {
  const kafka = new Kafka({ brokers: ['broker:9092'], logLevel: logLevel.NOTHING })
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner })
  await producer.connect()
  return async ({ destination: { topic, partitionKey = null }, headers, body }) => {
    await producer.send({ topic: topic!, messages: [{ key: partitionKey, value: body, headers }] })
  }
}

export async function connectToRabbitMq(): Promise<Publish> {
  const connection = await amqp.connect('amqp://broker')

  /** Returns false if no queue has received the message. */
  async function tryToPublish({ id, destination, headers, body }: Message): Promise<boolean> {
    const { queue, exchange = '', routingKey = queue! } = destination
    const channel = await connection.createConfirmChannel()
    let isRouted = true
    // The broker closes the channel if the exchange does not exist.
    channel.on('error', () => {})
    channel.on('return', () => {
      isRouted = false
    })
    const properties = { messageId: id, contentType: 'application/json', headers }
    const options = { ...properties, persistent: true, mandatory: true }
    channel.publish(exchange, routingKey, Buffer.from(body), options)
    try {
      await channel.waitForConfirms()
      await channel.close()
      return isRouted
    } catch {
      return false
    }
  }

  // The program declares its queue with its own arguments, and may not have done that yet.
  return async (message) => {
    while (!(await tryToPublish(message))) await sleep(retryDelayMs)
  }
}
