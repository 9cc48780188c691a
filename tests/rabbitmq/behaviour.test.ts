/**
 * Compares the broker core with RabbitMQ, whose observed behavior in 72 cases is in
 * `behaviour.json`. Each case is either replayed here or covered by a limitation that
 * `docs/reference/simulation.md` lists.
 */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { runTestSimulation, singleBurstLoad } from '../engine/harness.ts'
import { repositoryRoot } from '../support/source-files.ts'
import observed from './behaviour.json' with { type: 'json' }
import {
  type BrokerTestClient,
  BrokerTestHarness,
  captureBrokerError,
  createQueuedMessage,
} from './broker-harness.ts'

/** Replays a case. The result must be a subset of the recorded observation. */
type Replay = (broker: BrokerTestHarness) => unknown

const ackAll = (broker: BrokerTestHarness, client: BrokerTestClient) => {
  client.onDelivery = (delivery) => broker.core.acknowledge(delivery)
  for (const delivery of [...client.held]) broker.core.acknowledge(delivery)
}
const consumeNext = (broker: BrokerTestHarness) =>
  Object.fromEntries([['then', broker.subscribe().received]])
const createBinding = (name: string) => ({ name, bind: 'x', by: {} })
/** Tests whether a queue exists by binding it. */
const probeQueue = (broker: BrokerTestHarness, name: string) => {
  broker.declare({ name: 'x', exchange: { type: 'direct' } })
  return broker.declare(createBinding(name))
}
const toDeadLetters = (messages: readonly string[]) => messages.map((message) => ({ message }))

/**
 * Reports whether a publish is confirmed for a topic without subscribers or a queue with a busy
 * consumer.
 */
async function checkConfirmation(to: 'topic' | 'jobs') {
  const { logged } = await runTestSimulation({
    services: {
      publisher: ({ handle, publish, enqueue, log }) =>
        handle('send', () => (to === 'topic' ? publish(to) : enqueue(to)).then(() => log(to))),
      busy: ({ consume, sleep }) => consume('jobs', () => sleep(10_000)),
    },
    loads: [singleBurstLoad('publisher', 'send')],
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
      const client = broker.subscribe()
      broker.ack(client, 'a')
      broker.disconnect(client)
      return { left: broker.drain() }
    },
  ],
  [
    2,
    (broker) => {
      broker.put('a')
      broker.ack(broker.subscribe(), 'a', 'a')
      return { left: broker.drain() }
    },
  ],
  [
    6,
    (broker) => {
      broker.put('a', 'b', 'c', 'd')
      const client = broker.subscribe({ prefetch: 3 })
      broker.ack(client, 'a')
      broker.expire(client, 'b')
      // This acknowledgement is too late, because its channel is closed.
      broker.ack(client, 'c')
      return { delivered: client.received, left: broker.drain() }
    },
  ],
  [
    7,
    (broker) => {
      broker.put('a', 'b', 'c')
      const client = broker.subscribe({ prefetch: 1 })
      broker.nack(client, 'a')
      ackAll(broker, client)
      return { delivered: client.received }
    },
  ],
  [
    8,
    (broker) => {
      broker.put('a', 'b', 'c', 'd', 'e')
      const client = broker.subscribe({ prefetch: 3 })
      broker.cancel(client)
      broker.nack(client, 'c', 'a', 'b')
      return { left: broker.drain() }
    },
  ],
  [
    9,
    (broker) => {
      const [consumer1, consumer2] = [
        broker.subscribe({ prefetch: 1 }),
        broker.subscribe({ prefetch: 1 }),
      ]
      broker.put('a')
      broker.nack(consumer1, 'a')
      return { consumer1: consumer1.received, consumer2: consumer2.received }
    },
  ],
  [
    10,
    (broker) => {
      broker.put('a')
      const client = broker.subscribe({ prefetch: 1 })
      for (let i = 0; i < 20; i++) broker.nack(client, 'a')
      broker.ack(client, 'a')
      return { deliveries: client.received.length }
    },
  ],
  [
    12,
    (broker) => {
      broker.put('a', 'b', 'c', 'd')
      const client = broker.subscribe({ prefetch: 2 })
      broker.nack(client, 'b')
      ackAll(broker, client)
      return { delivered: client.received }
    },
  ],
  [
    13,
    (broker) => {
      const [slow, quick] = [broker.subscribe({ prefetch: 1 }), broker.subscribe({ prefetch: 1 })]
      ackAll(broker, quick)
      broker.put(...'abcdefgh')
      return { slow: slow.received, quick: quick.received }
    },
  ],
  [
    14,
    (broker) => {
      const [consumer1, consumer2] = [
        broker.subscribe({ prefetch: 3 }),
        broker.subscribe({ prefetch: 3 }),
      ]
      broker.put(...'abcdefgh')
      return { consumer1: consumer1.received, consumer2: consumer2.received, ready: broker.ready }
    },
  ],
  [
    15,
    (broker) => {
      broker.put(...'abcdef')
      return { consumer1: broker.subscribe().received, consumer2: broker.subscribe().received }
    },
  ],
  [
    16,
    (broker) => {
      const [consumer1, consumer2] = [
        broker.subscribe({ prefetch: 1 }),
        broker.subscribe({ prefetch: 1 }),
      ]
      broker.put(...'abcd')
      return { consumer1: consumer1.received, consumer2: consumer2.received }
    },
  ],
  [
    17,
    (broker) => {
      broker.put(...'abcde')
      broker.disconnect(broker.subscribe({ prefetch: 3 }))
      return consumeNext(broker)
    },
  ],
  [
    18,
    (broker) => {
      const [consumer1, consumer2] = [
        broker.subscribe({ prefetch: 2 }),
        broker.subscribe({ prefetch: 2 }),
      ]
      broker.put(...'abcdef')
      const before = [[...consumer1.received], [...consumer2.received]]
      broker.disconnect(consumer1)
      ackAll(broker, consumer2)
      return { before, survivor: consumer2.received }
    },
  ],
  [
    19,
    (broker) => {
      broker.put('a')
      broker.disconnect(broker.subscribe())
      broker.disconnect(broker.subscribe())
      return consumeNext(broker)
    },
  ],
  [
    20,
    (broker) => {
      broker.put(...'abcd')
      broker.disconnect(broker.subscribe({ prefetch: 3 }))
      return { left: broker.drain() }
    },
  ],
  [
    21,
    (broker) => {
      broker.put('a', 'b')
      const client = broker.subscribe()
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
      const [consumer1, consumer2] = [
        broker.subscribe({ prefetch: 1 }),
        broker.subscribe({ prefetch: 1 }),
      ]
      broker.put(...'abc')
      const held = [[...consumer1.received], [...consumer2.received]]
      // Cancel the second consumer first, or it would receive the first consumer's message.
      broker.cancel(consumer2)
      broker.disconnect(consumer1)
      broker.nack(consumer2, 'b')
      return { held, left: broker.drain() }
    },
  ],
  [
    24,
    (broker) => {
      broker.put(...'abc')
      const client = broker.subscribe({ prefetch: 2 })
      broker.nack(client, 'a')
      broker.disconnect(client)
      return { delivered: client.received, left: broker.drain() }
    },
  ],
  [
    25,
    (broker) => {
      broker.put(...'abcde')
      broker.disconnect(broker.subscribe({ prefetch: 1 }))
      const client = broker.subscribe({ prefetch: 1 })
      ackAll(broker, client)
      return { delivered: client.received }
    },
  ],
  [
    26,
    (broker) => {
      broker.put('a')
      broker.nack(broker.subscribe({ maxAttempts: 1 }), 'a')
      return { dead: toDeadLetters(broker.drainDeadLetters()) }
    },
  ],
  [
    27,
    (broker) => {
      broker.put('a')
      const client = broker.subscribe({ prefetch: 1, maxAttempts: 2 })
      broker.nack(client, 'a')
      broker.nack(client, 'a')
      return { deliveries: client.received, dead: toDeadLetters(broker.drainDeadLetters()) }
    },
  ],
  [
    44,
    (broker) => {
      const declaration = { name: 'own', queue: { exclusive: true } }
      broker.declare(declaration)
      broker.core.enqueue(createQueuedMessage('m', 'from 2', 'own'))
      const left = broker.core
        .queue('own')
        .waiting.list()
        .map(({ payload }) => payload)
      const consume = captureBrokerError(() => broker.subscribe({ queue: 'own' }))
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
        broker.subscribe({ queue: 'shared' }),
        broker.subscribe({ queue: 'shared' }),
      ]
      broker.disconnect(consumer1)
      const afterOne = probeQueue(broker, 'shared')
      broker.disconnect(consumer2)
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
      const client = broker.subscribe({ prefetch: 1, maxAttempts: 4 })
      for (let i = 0; i < 4; i++) broker.nack(client, 'a')
      return { deliveries: client.received, dead: toDeadLetters(broker.drainDeadLetters()) }
    },
  ],
  [
    61,
    (broker) => {
      broker.put('a')
      let deliveries = 0
      for (let i = 0; i < 4; i++) {
        const client = broker.subscribe({ prefetch: 1, maxAttempts: 2 })
        deliveries += client.received.length
        broker.disconnect(client)
      }
      return { deliveries, dead: toDeadLetters(broker.drainDeadLetters()) }
    },
  ],
  [
    64,
    (broker) => {
      broker.put(...'abcde')
      broker.disconnect(broker.subscribe({ prefetch: 3 }))
      return { left: broker.drain() }
    },
  ],
  [
    66,
    (broker) => {
      broker.put(...'abcd')
      broker.disconnect(broker.subscribe({ prefetch: 3, maxAttempts: 1 }))
      return { dead: broker.drainDeadLetters(), left: broker.drain() }
    },
  ],
  [
    67,
    (broker) => {
      broker.put(...'abc')
      const client = broker.subscribe({ prefetch: 3, maxAttempts: 1 })
      broker.subscribeToDeadLetters(client)
      broker.disconnect(client)
      return { dead: broker.drainDeadLetters() }
    },
  ],
  [
    69,
    (broker) => {
      broker.put(...'abc')
      const client = broker.subscribe({ prefetch: 1, maxAttempts: 10 })
      broker.nack(client, 'a')
      ackAll(broker, client)
      return { delivered: client.received }
    },
  ],
  [
    70,
    (broker) => {
      broker.put('a')
      broker.disconnect(broker.subscribe())
      broker.disconnect(broker.subscribe())
      const client = broker.subscribe()
      const headers = { 'x-delivery-count': client.held[0]!.attempt - 1 }
      return { delivered: client.received, headers }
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
function inspectAfterRestart(broker: BrokerTestHarness) {
  const { core } = broker
  broker.declare({ name: 'x', exchange: { type: 'direct' } })
  broker.declare({ name: 'transient exchange', exchange: { type: 'direct', durable: false } })
  broker.declare({ name: 'durable', queue: {} })
  broker.declare({ name: 'transient', queue: { durable: false } })
  broker.declare(createBinding('durable'))
  for (const name of ['durable', 'transient']) {
    core.enqueue(createQueuedMessage('p', 'persistent', name))
    core.enqueue({ ...createQueuedMessage('t', 'transient', name), isTransient: true })
  }
  core.discardTransientState()
  const message = { key: '', headers: {} }
  return {
    'durable exchange': captureBrokerError(() => core.exchanges.route('x', message)),
    'transient queue': broker.declare(createBinding('transient')),
    'transient exchange': captureBrokerError(() =>
      core.exchanges.route('transient exchange', message),
    ),
    'binding of durable queue to durable exchange': core.exchanges
      .route('x', message)
      .has('durable')
      ? 'there'
      : 'gone',
  }
}

/**
 * The limitations, as worded in `docs/reference/simulation.md`, and the cases that they cover.
 */
const limitations = new Map<string, readonly number[]>([
  ['acknowledgments on another channel', [3]],
  ['batch acknowledgments', [4]],
  ['automatic acknowledgment mode', [5]],
  ['queues that discard rejected messages because they have no dead-letter exchange', [11, 31]],
  ['dead-letter routing keys', [30]],
  ['queue deletion', [22]],
  ['time-to-live', [28, 32, 33, 34, 35, 36, 37, 38]],
  ['length limits', [29, 39, 40, 41, 42, 43]],
  ['exclusive consumers, and auto-delete exchanges', [46, 49]],
  ['the rejection of options that quorum queues do not support', [65]],
  ['the publisher confirm that follows the return of an unroutable message', [52]],
  ['priorities', [55, 56, 57]],
  ['single active consumers', [58, 59]],
  ['the order in which quorum queues redeliver rejected messages', [62, 63, 68]],
])

test.each(observed.cases.filter(({ id }) => replays.has(id)))(
  'matches RabbitMQ for $group: $about',
  async ({ id, saw }) => {
    expect(saw).toMatchObject((await replays.get(id)!(new BrokerTestHarness())) as object)
  },
)

test('documents a limitation for every case that is not replayed', () => {
  const documentation = readFileSync(
    path.join(repositoryRoot, 'docs/reference/simulation.md'),
    'utf8',
  )
  const others = observed.cases.map(({ id }) => id).filter((id) => !replays.has(id))
  expect([...limitations.values()].flat().sort((a, b) => a - b)).toEqual(others)
  for (const limitation of limitations.keys()) expect(documentation).toContain(limitation)
})
