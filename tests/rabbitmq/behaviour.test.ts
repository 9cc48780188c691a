/**
 * Compares the broker core with RabbitMQ, whose observed behavior in 72 cases is in
 * `behaviour.json`. Each case is either replayed here or covered by a limitation that
 * `patterns/simulation.md` lists.
 */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { once, run } from '../engine/harness.ts'
import { root } from '../support/source-files.ts'
import observed from './behaviour.json' with { type: 'json' }
import { Bench, type Client, messageOf, refusal } from './bench.ts'

/** Replays a case. The result must be a subset of the recorded observation. */
type Replay = (broker: Bench) => unknown

const ackAll = (broker: Bench, client: Client) => {
  client.each = (delivery) => broker.core.acknowledge(delivery)
  for (const delivery of [...client.held]) broker.core.acknowledge(delivery)
}
const consumeNext = (broker: Bench) => Object.fromEntries([['then', broker.take().got]])
const createBinding = (name: string) => ({ name, bind: 'x', by: {} })
/** Tests whether a queue exists by binding it. */
const probeQueue = (broker: Bench, name: string) => {
  broker.declare({ name: 'x', exchange: { type: 'direct' } })
  return broker.declare(createBinding(name))
}
const toDeadLetters = (messages: readonly string[]) => messages.map((message) => ({ message }))

/**
 * Reports whether a publish is confirmed for a topic without subscribers or a queue with a busy
 * consumer.
 */
async function checkConfirmation(to: 'topic' | 'jobs') {
  const { logged } = await run({
    services: {
      publisher: ({ handle, publish, enqueue, log }) =>
        handle('send', () => (to === 'topic' ? publish(to) : enqueue(to)).then(() => log(to))),
      busy: ({ consume, sleep }) => consume('jobs', () => sleep(10_000)),
    },
    loads: [once('publisher', 'send')],
  })
  return { publisher: logged.length === 1 ? 'confirmed' : 'not told' }
}

/**
 * The replays by case number. A delivery limit of n equals `maxAttempts` n + 1, because
 * `maxAttempts` includes the first delivery.
 */
const replays = new Map<number, Replay>([
  [
    1,
    (broker) => {
      broker.put('a', 'b')
      const client = broker.take()
      broker.ack(client, 'a')
      broker.dies(client)
      return { left: broker.drain() }
    },
  ],
  [
    2,
    (broker) => {
      broker.put('a')
      broker.ack(broker.take(), 'a', 'a')
      return { left: broker.drain() }
    },
  ],
  [
    6,
    (broker) => {
      broker.put('a', 'b', 'c', 'd')
      const client = broker.take({ prefetch: 3 })
      broker.ack(client, 'a')
      broker.expire(client, 'b')
      // This acknowledgement is too late, because its channel is closed.
      broker.ack(client, 'c')
      return { delivered: client.got, left: broker.drain() }
    },
  ],
  [
    7,
    (broker) => {
      broker.put('a', 'b', 'c')
      const client = broker.take({ prefetch: 1 })
      broker.nack(client, 'a')
      ackAll(broker, client)
      return { delivered: client.got }
    },
  ],
  [
    8,
    (broker) => {
      broker.put('a', 'b', 'c', 'd', 'e')
      const client = broker.take({ prefetch: 3 })
      broker.cancel(client)
      broker.nack(client, 'c', 'a', 'b')
      return { left: broker.drain() }
    },
  ],
  [
    9,
    (broker) => {
      const [consumer1, consumer2] = [broker.take({ prefetch: 1 }), broker.take({ prefetch: 1 })]
      broker.put('a')
      broker.nack(consumer1, 'a')
      return { consumer1: consumer1.got, consumer2: consumer2.got }
    },
  ],
  [
    10,
    (broker) => {
      broker.put('a')
      const client = broker.take({ prefetch: 1 })
      for (let i = 0; i < 20; i++) broker.nack(client, 'a')
      broker.ack(client, 'a')
      return { deliveries: client.got.length }
    },
  ],
  [
    12,
    (broker) => {
      broker.put('a', 'b', 'c', 'd')
      const client = broker.take({ prefetch: 2 })
      broker.nack(client, 'b')
      ackAll(broker, client)
      return { delivered: client.got }
    },
  ],
  [
    13,
    (broker) => {
      const [slow, quick] = [broker.take({ prefetch: 1 }), broker.take({ prefetch: 1 })]
      ackAll(broker, quick)
      broker.put(...'abcdefgh')
      return { slow: slow.got, quick: quick.got }
    },
  ],
  [
    14,
    (broker) => {
      const [consumer1, consumer2] = [broker.take({ prefetch: 3 }), broker.take({ prefetch: 3 })]
      broker.put(...'abcdefgh')
      return { consumer1: consumer1.got, consumer2: consumer2.got, ready: broker.ready }
    },
  ],
  [
    15,
    (broker) => {
      broker.put(...'abcdef')
      return { consumer1: broker.take().got, consumer2: broker.take().got }
    },
  ],
  [
    16,
    (broker) => {
      const [consumer1, consumer2] = [broker.take({ prefetch: 1 }), broker.take({ prefetch: 1 })]
      broker.put(...'abcd')
      return { consumer1: consumer1.got, consumer2: consumer2.got }
    },
  ],
  [
    17,
    (broker) => {
      broker.put(...'abcde')
      broker.dies(broker.take({ prefetch: 3 }))
      return consumeNext(broker)
    },
  ],
  [
    18,
    (broker) => {
      const [consumer1, consumer2] = [broker.take({ prefetch: 2 }), broker.take({ prefetch: 2 })]
      broker.put(...'abcdef')
      const before = [[...consumer1.got], [...consumer2.got]]
      broker.dies(consumer1)
      ackAll(broker, consumer2)
      return { before, survivor: consumer2.got }
    },
  ],
  [
    19,
    (broker) => {
      broker.put('a')
      broker.dies(broker.take())
      broker.dies(broker.take())
      return consumeNext(broker)
    },
  ],
  [
    20,
    (broker) => {
      broker.put(...'abcd')
      broker.dies(broker.take({ prefetch: 3 }))
      return { left: broker.drain() }
    },
  ],
  [
    21,
    (broker) => {
      broker.put('a', 'b')
      const client = broker.take()
      broker.cancel(client)
      const readyAfterCancel = broker.ready
      broker.ack(client, 'b')
      broker.nack(client, 'a')
      return { readyAfterCancel, afterClose: broker.drain() }
    },
  ],
  [
    23,
    (broker) => {
      const [consumer1, consumer2] = [broker.take({ prefetch: 1 }), broker.take({ prefetch: 1 })]
      broker.put(...'abc')
      const held = [[...consumer1.got], [...consumer2.got]]
      // Cancel the second consumer first, or it would receive the first consumer's message.
      broker.cancel(consumer2)
      broker.dies(consumer1)
      broker.nack(consumer2, 'b')
      return { held, left: broker.drain() }
    },
  ],
  [
    24,
    (broker) => {
      broker.put(...'abc')
      const client = broker.take({ prefetch: 2 })
      broker.nack(client, 'a')
      broker.dies(client)
      return { delivered: client.got, left: broker.drain() }
    },
  ],
  [
    25,
    (broker) => {
      broker.put(...'abcde')
      broker.dies(broker.take({ prefetch: 1 }))
      const client = broker.take({ prefetch: 1 })
      ackAll(broker, client)
      return { delivered: client.got }
    },
  ],
  [
    26,
    (broker) => {
      broker.put('a')
      broker.nack(broker.take({ maxAttempts: 1 }), 'a')
      return { dead: toDeadLetters(broker.dead()) }
    },
  ],
  [
    27,
    (broker) => {
      broker.put('a')
      const client = broker.take({ prefetch: 1, maxAttempts: 2 })
      broker.nack(client, 'a')
      broker.nack(client, 'a')
      return { deliveries: client.got, dead: toDeadLetters(broker.dead()) }
    },
  ],
  [
    44,
    (broker) => {
      const declaration = { name: 'own', queue: { exclusive: true } }
      broker.declare(declaration)
      broker.core.enqueue(messageOf('m', 'from 2', 'own'))
      const left = broker.core
        .queue('own')
        .waiting.list()
        .map(({ payload }) => payload)
      const consume = refusal(() => broker.take({ queue: 'own' }))
      return { declare: broker.declare(declaration), consume, left }
    },
  ],
  [
    45,
    (broker) => {
      const first = {}
      broker.declare({ name: 'own', queue: { exclusive: true, durable: true } }, first)
      broker.core.close(first, 'it closed')
      return { afterwards: probeQueue(broker, 'own') }
    },
  ],
  [
    47,
    (broker) => {
      broker.declare({ name: 'shared', queue: { autoDelete: true } })
      const [consumer1, consumer2] = [
        broker.take({ queue: 'shared' }),
        broker.take({ queue: 'shared' }),
      ]
      broker.dies(consumer1)
      const afterOne = probeQueue(broker, 'shared')
      broker.dies(consumer2)
      return { afterOne, afterBoth: probeQueue(broker, 'shared') }
    },
  ],
  [
    48,
    (broker) => {
      const first = {}
      broker.declare({ name: 'shared', queue: { autoDelete: true } }, first)
      broker.core.close(first, 'it closed')
      return { afterwards: probeQueue(broker, 'shared') }
    },
  ],
  [
    50,
    (broker) => {
      broker.declare({ name: 'one', queue: { durable: true } })
      return { second: broker.declare({ name: 'one', queue: { durable: false } }) }
    },
  ],
  [51, () => checkConfirmation('topic')],
  [53, () => checkConfirmation('jobs')],
  [
    54,
    (broker) => {
      broker.put('a', 'a')
      return { left: broker.drain() }
    },
  ],
  [
    60,
    (broker) => {
      broker.put('a')
      const client = broker.take({ prefetch: 1, maxAttempts: 4 })
      for (let i = 0; i < 4; i++) broker.nack(client, 'a')
      return { deliveries: client.got, dead: toDeadLetters(broker.dead()) }
    },
  ],
  [
    61,
    (broker) => {
      broker.put('a')
      let deliveries = 0
      for (let i = 0; i < 4; i++) {
        const client = broker.take({ prefetch: 1, maxAttempts: 2 })
        deliveries += client.got.length
        broker.dies(client)
      }
      return { deliveries, dead: toDeadLetters(broker.dead()) }
    },
  ],
  [
    64,
    (broker) => {
      broker.put(...'abcde')
      broker.dies(broker.take({ prefetch: 3 }))
      return { left: broker.drain() }
    },
  ],
  [
    66,
    (broker) => {
      broker.put(...'abcd')
      broker.dies(broker.take({ prefetch: 3, maxAttempts: 1 }))
      return { dead: broker.dead(), left: broker.drain() }
    },
  ],
  [
    67,
    (broker) => {
      broker.put(...'abc')
      const client = broker.take({ prefetch: 3, maxAttempts: 1 })
      broker.takeDead(client)
      broker.dies(client)
      return { dead: broker.dead() }
    },
  ],
  [
    69,
    (broker) => {
      broker.put(...'abc')
      const client = broker.take({ prefetch: 1, maxAttempts: 10 })
      broker.nack(client, 'a')
      ackAll(broker, client)
      return { delivered: client.got }
    },
  ],
  [
    70,
    (broker) => {
      broker.put('a')
      broker.dies(broker.take())
      broker.dies(broker.take())
      const client = broker.take()
      const headers = { 'x-delivery-count': client.held[0]!.attempt - 1 }
      return { delivered: client.got, headers }
    },
  ],
  [
    71,
    (broker) => {
      const survivors = inspectAfterRestart(broker)
      return { 'durable queue': broker.drain('durable'), ...survivors }
    },
  ],
  [72, inspectAfterRestart],
])

/** Reports what survives a broker restart. */
function inspectAfterRestart(broker: Bench) {
  const { core } = broker
  broker.declare({ name: 'x', exchange: { type: 'direct' } })
  broker.declare({ name: 'transient exchange', exchange: { type: 'direct', durable: false } })
  broker.declare({ name: 'durable', queue: {} })
  broker.declare({ name: 'transient', queue: { durable: false } })
  broker.declare(createBinding('durable'))
  for (const name of ['durable', 'transient']) {
    core.enqueue(messageOf('p', 'persistent', name))
    core.enqueue({ ...messageOf('t', 'transient', name), isTransient: true })
  }
  core.lose()
  const message = { key: '', headers: {} }
  return {
    'durable exchange': refusal(() => core.exchanges.route('x', message)),
    'transient queue': broker.declare(createBinding('transient')),
    'transient exchange': refusal(() => core.exchanges.route('transient exchange', message)),
    'binding of durable queue to durable exchange': core.exchanges
      .route('x', message)
      .has('durable')
      ? 'there'
      : 'gone',
  }
}

/**
 * The documented limitations, as worded in `patterns/simulation.md`, and the cases that they cover.
 */
const limitations = new Map<string, readonly number[]>([
  ['acknowledgements of several messages, from elsewhere, or of none', [3, 4, 5]],
  ['queues without a dead letter queue', [11, 31]],
  ['routing keys of dead letters', [30]],
  ['deleted queues', [22]],
  ['time-to-live', [28, 32, 33, 34, 35, 36, 37, 38]],
  ['length limits', [29, 39, 40, 41, 42, 43]],
  ['exclusive consumers, and exchanges that go with their last binding', [46, 49]],
  ['settings that quorum queues do not have', [65]],
  ['the confirmation that follows a message returned for want of a queue', [52]],
  ['priorities', [55, 56, 57]],
  ['single active consumers', [58, 59]],
  ['the other order in which quorum queues take refused messages back', [62, 63, 68]],
])

test.each(observed.cases.filter(({ id }) => replays.has(id)))(
  'matches RabbitMQ for $group: $about',
  async ({ id, saw }) => {
    expect(saw).toMatchObject((await replays.get(id)!(new Bench())) as object)
  },
)

test('documents a limitation for every case that is not replayed', () => {
  const documentation = readFileSync(path.join(root, 'patterns', 'simulation.md'), 'utf8')
  const others = observed.cases.map(({ id }) => id).filter((id) => !replays.has(id))
  expect([...limitations.values()].flat().sort((a, b) => a - b)).toEqual(others)
  for (const limitation of limitations.keys()) expect(documentation).toContain(limitation)
})
