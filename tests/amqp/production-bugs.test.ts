/** Known mistakes with amqplib and their fixes give the results that they have on RabbitMQ. */
import { expect, test } from 'vitest'
import { useAmqpLabs } from './amqp-lab.ts'

const run = useAmqpLabs()

/** Runs `body` with a connection, a channel, and the queue `jobs`, and returns what it logs. */
async function runWithChannel(body: string): Promise<string[]> {
  const app = `import amqp from 'amqplib'
    import { log, sleep } from 'orrery'
    const connection = await amqp.connect('amqp://rabbitmq')
    const channel = await connection.createChannel()
    await channel.assertQueue('jobs', { exclusive: true })
    const send = (text) => channel.sendToQueue('jobs', Buffer.from(text))
    ${body}`
  const { result, texts } = await run({ services: { app }, calls: 0 })
  expect(result.error).toBeNull()
  return texts
}

test.each([
  ['channel.nack(message)', []],
  ['channel.nack(message, false, false)', ['good']],
])('a rejected message returns to the head of its queue: %s', async (reject, expected) => {
  const body = `await channel.prefetch(1)
    await channel.consume('jobs', (message) => {
      try {
        log(JSON.parse(message.content.toString()).name)
        channel.ack(message)
      } catch {
        ${reject}
      }
    })
    send('not JSON')
    send('{"name":"good"}')`
  expect(await runWithChannel(body)).toEqual(expected)
})

const logEvents = `channel.on('error', (error) => log(error.code)).on('close', () => log('closed'))`

test('a second acknowledgment closes the channel', async () => {
  const body = `${logEvents}
    await channel.consume('jobs', (message) => { channel.ack(message); channel.ack(message) })
    send('a')
    await sleep(100)
    try { send('b') } catch (error) { log(error.name, error.message) }`
  const expected = ['406', 'closed', 'IllegalOperationError Channel closed']
  expect(await runWithChannel(body)).toEqual(expected)
})

test('a consumer that throws loses its channel, and the message returns to its queue', async () => {
  const body = `${logEvents}
    await channel.consume('jobs', () => { throw new Error('boom') })
    send('a')
    await sleep(100)
    log((await (await connection.createChannel()).get('jobs')).fields.redelivered)`
  expect(await runWithChannel(body)).toEqual(['541', 'closed', 'true'])
})

test('a publisher that never waits fills the write buffer', async () => {
  const body = `let count = 1
    while (send('a')) count++
    log(count)
    channel.once('drain', () => log('drain'))`
  expect(await runWithChannel(body)).toEqual(['2047', 'drain'])
})
