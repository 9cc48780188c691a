/**
 * The broker's core beside a RabbitMQ: `behaviour.json` holds what that one did in 72 cases. Each
 * is played again here, or belongs to something that the page about the simulation says we leave
 * out.
 */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { once, run } from '../engine/harness.ts'
import { root } from '../support/source-files.ts'
import observed from './behaviour.json' with { type: 'json' }
import { Bench, type Client, messageOf, refusal } from './bench.ts'

/** Plays a case; what it answers must have been seen, though more may have been. */
type Play = (bench: Bench) => unknown

const ackAll = (bench: Bench, client: Client) => {
  client.each = (delivery) => bench.core.acknowledge(delivery)
  for (const delivery of [...client.held]) bench.core.acknowledge(delivery)
}
const thenGot = (bench: Bench) => Object.fromEntries([['then', bench.take().got]])
const bound = (name: string) => ({ name, bind: 'x', by: {} })
/** To bind a queue is to ask whether it is there. */
const lookedFor = (bench: Bench, name: string) => {
  bench.declare({ name: 'x', exchange: { type: 'direct' } })
  return bench.declare(bound(name))
}
const deaths = (messages: readonly string[]) => messages.map((message) => ({ message }))

/** What a publisher is told of a message to a topic nobody takes, or to a consumer that is busy. */
async function confirmed(to: 'topic' | 'jobs') {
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

/** By the number of the case. A delivery limit of n is `maxAttempts` n + 1: it counts the first. */
const plays = new Map<number, Play>([
  [
    1,
    (bench) => {
      bench.put('a', 'b')
      const client = bench.take()
      bench.ack(client, 'a')
      bench.dies(client)
      return { left: bench.drain() }
    },
  ],
  [
    2,
    (bench) => {
      bench.put('a')
      bench.ack(bench.take(), 'a', 'a')
      return { left: bench.drain() }
    },
  ],
  [
    6,
    (bench) => {
      bench.put('a', 'b', 'c', 'd')
      const client = bench.take({ prefetch: 3 })
      bench.ack(client, 'a')
      bench.expire(client, 'b')
      // Too late: the channel that could have carried it is closed.
      bench.ack(client, 'c')
      return { delivered: client.got, left: bench.drain() }
    },
  ],
  [
    7,
    (bench) => {
      bench.put('a', 'b', 'c')
      const client = bench.take({ prefetch: 1 })
      bench.nack(client, 'a')
      ackAll(bench, client)
      return { delivered: client.got }
    },
  ],
  [
    8,
    (bench) => {
      bench.put('a', 'b', 'c', 'd', 'e')
      const client = bench.take({ prefetch: 3 })
      bench.cancel(client)
      bench.nack(client, 'c', 'a', 'b')
      return { left: bench.drain() }
    },
  ],
  [
    9,
    (bench) => {
      const [one, two] = [bench.take({ prefetch: 1 }), bench.take({ prefetch: 1 })]
      bench.put('a')
      bench.nack(one, 'a')
      return { consumer1: one.got, consumer2: two.got }
    },
  ],
  [
    10,
    (bench) => {
      bench.put('a')
      const client = bench.take({ prefetch: 1 })
      for (let i = 0; i < 20; i++) bench.nack(client, 'a')
      bench.ack(client, 'a')
      return { deliveries: client.got.length }
    },
  ],
  [
    12,
    (bench) => {
      bench.put('a', 'b', 'c', 'd')
      const client = bench.take({ prefetch: 2 })
      bench.nack(client, 'b')
      ackAll(bench, client)
      return { delivered: client.got }
    },
  ],
  [
    13,
    (bench) => {
      const [slow, quick] = [bench.take({ prefetch: 1 }), bench.take({ prefetch: 1 })]
      ackAll(bench, quick)
      bench.put(...'abcdefgh')
      return { slow: slow.got, quick: quick.got }
    },
  ],
  [
    14,
    (bench) => {
      const [one, two] = [bench.take({ prefetch: 3 }), bench.take({ prefetch: 3 })]
      bench.put(...'abcdefgh')
      return { consumer1: one.got, consumer2: two.got, ready: bench.ready }
    },
  ],
  [
    15,
    (bench) => {
      bench.put(...'abcdef')
      return { consumer1: bench.take().got, consumer2: bench.take().got }
    },
  ],
  [
    16,
    (bench) => {
      const [one, two] = [bench.take({ prefetch: 1 }), bench.take({ prefetch: 1 })]
      bench.put(...'abcd')
      return { consumer1: one.got, consumer2: two.got }
    },
  ],
  [
    17,
    (bench) => {
      bench.put(...'abcde')
      bench.dies(bench.take({ prefetch: 3 }))
      return thenGot(bench)
    },
  ],
  [
    18,
    (bench) => {
      const [one, two] = [bench.take({ prefetch: 2 }), bench.take({ prefetch: 2 })]
      bench.put(...'abcdef')
      const before = [[...one.got], [...two.got]]
      bench.dies(one)
      ackAll(bench, two)
      return { before, survivor: two.got }
    },
  ],
  [
    19,
    (bench) => {
      bench.put('a')
      bench.dies(bench.take())
      bench.dies(bench.take())
      return thenGot(bench)
    },
  ],
  [
    20,
    (bench) => {
      bench.put(...'abcd')
      bench.dies(bench.take({ prefetch: 3 }))
      return { left: bench.drain() }
    },
  ],
  [
    21,
    (bench) => {
      bench.put('a', 'b')
      const client = bench.take()
      bench.cancel(client)
      const readyAfterCancel = bench.ready
      bench.ack(client, 'b')
      bench.nack(client, 'a')
      return { readyAfterCancel, afterClose: bench.drain() }
    },
  ],
  [
    23,
    (bench) => {
      const [one, two] = [bench.take({ prefetch: 1 }), bench.take({ prefetch: 1 })]
      bench.put(...'abc')
      const held = [[...one.got], [...two.got]]
      // Both at once, or the second would be given what the first held.
      bench.cancel(two)
      bench.dies(one)
      bench.nack(two, 'b')
      return { held, left: bench.drain() }
    },
  ],
  [
    24,
    (bench) => {
      bench.put(...'abc')
      const client = bench.take({ prefetch: 2 })
      bench.nack(client, 'a')
      bench.dies(client)
      return { delivered: client.got, left: bench.drain() }
    },
  ],
  [
    25,
    (bench) => {
      bench.put(...'abcde')
      bench.dies(bench.take({ prefetch: 1 }))
      const client = bench.take({ prefetch: 1 })
      ackAll(bench, client)
      return { delivered: client.got }
    },
  ],
  [
    26,
    (bench) => {
      bench.put('a')
      bench.nack(bench.take({ maxAttempts: 1 }), 'a')
      return { dead: deaths(bench.dead()) }
    },
  ],
  [
    27,
    (bench) => {
      bench.put('a')
      const client = bench.take({ prefetch: 1, maxAttempts: 2 })
      bench.nack(client, 'a')
      bench.nack(client, 'a')
      return { deliveries: client.got, dead: deaths(bench.dead()) }
    },
  ],
  [
    44,
    (bench) => {
      const own = { name: 'own', queue: { exclusive: true } }
      bench.declare(own)
      bench.core.enqueue(messageOf('m', 'from 2', 'own'))
      const left = bench.core
        .queue('own')
        .waiting.list()
        .map(({ payload }) => payload)
      const consume = refusal(() => bench.take({ queue: 'own' }))
      return { declare: bench.declare(own), consume, left }
    },
  ],
  [
    45,
    (bench) => {
      const first = {}
      bench.declare({ name: 'own', queue: { exclusive: true, durable: true } }, first)
      bench.core.close(first, 'it closed')
      return { afterwards: lookedFor(bench, 'own') }
    },
  ],
  [
    47,
    (bench) => {
      bench.declare({ name: 'shared', queue: { autoDelete: true } })
      const [one, two] = [bench.take({ queue: 'shared' }), bench.take({ queue: 'shared' })]
      bench.dies(one)
      const afterOne = lookedFor(bench, 'shared')
      bench.dies(two)
      return { afterOne, afterBoth: lookedFor(bench, 'shared') }
    },
  ],
  [
    48,
    (bench) => {
      const first = {}
      bench.declare({ name: 'shared', queue: { autoDelete: true } }, first)
      bench.core.close(first, 'it closed')
      return { afterwards: lookedFor(bench, 'shared') }
    },
  ],
  [
    50,
    (bench) => {
      bench.declare({ name: 'one', queue: { durable: true } })
      return { second: bench.declare({ name: 'one', queue: { durable: false } }) }
    },
  ],
  [51, () => confirmed('topic')],
  [53, () => confirmed('jobs')],
  [
    54,
    (bench) => {
      bench.put('a', 'a')
      return { left: bench.drain() }
    },
  ],
  [
    60,
    (bench) => {
      bench.put('a')
      const client = bench.take({ prefetch: 1, maxAttempts: 4 })
      for (let i = 0; i < 4; i++) bench.nack(client, 'a')
      return { deliveries: client.got, dead: deaths(bench.dead()) }
    },
  ],
  [
    61,
    (bench) => {
      bench.put('a')
      let deliveries = 0
      for (let i = 0; i < 4; i++) {
        const client = bench.take({ prefetch: 1, maxAttempts: 2 })
        deliveries += client.got.length
        bench.dies(client)
      }
      return { deliveries, dead: deaths(bench.dead()) }
    },
  ],
  [
    64,
    (bench) => {
      bench.put(...'abcde')
      bench.dies(bench.take({ prefetch: 3 }))
      return { left: bench.drain() }
    },
  ],
  [
    66,
    (bench) => {
      bench.put(...'abcd')
      bench.dies(bench.take({ prefetch: 3, maxAttempts: 1 }))
      return { dead: bench.dead(), left: bench.drain() }
    },
  ],
  [
    67,
    (bench) => {
      bench.put(...'abc')
      const client = bench.take({ prefetch: 3, maxAttempts: 1 })
      bench.takeDead(client)
      bench.dies(client)
      return { dead: bench.dead() }
    },
  ],
  [
    69,
    (bench) => {
      bench.put(...'abc')
      const client = bench.take({ prefetch: 1, maxAttempts: 10 })
      bench.nack(client, 'a')
      ackAll(bench, client)
      return { delivered: client.got }
    },
  ],
  [
    70,
    (bench) => {
      bench.put('a')
      bench.dies(bench.take())
      bench.dies(bench.take())
      const client = bench.take()
      const headers = { 'x-delivery-count': client.held[0]!.attempt - 1 }
      return { delivered: client.got, headers }
    },
  ],
  [
    71,
    (bench) => {
      const outlived = restarted(bench)
      return { 'durable queue': bench.drain('durable'), ...outlived }
    },
  ],
  [72, restarted],
])

/** What is there when the broker has died and come back. */
function restarted(bench: Bench) {
  const { core } = bench
  bench.declare({ name: 'x', exchange: { type: 'direct' } })
  bench.declare({ name: 'transient exchange', exchange: { type: 'direct', durable: false } })
  bench.declare({ name: 'durable', queue: {} })
  bench.declare({ name: 'transient', queue: { durable: false } })
  bench.declare(bound('durable'))
  for (const name of ['durable', 'transient']) {
    core.enqueue(messageOf('p', 'persistent', name))
    core.enqueue({ ...messageOf('t', 'transient', name), isTransient: true })
  }
  core.lose()
  const letter = { key: '', headers: {} }
  return {
    'durable exchange': refusal(() => core.exchanges.route('x', letter)),
    'transient queue': bench.declare(bound('transient')),
    'transient exchange': refusal(() => core.exchanges.route('transient exchange', letter)),
    'binding of durable queue to durable exchange': core.exchanges.route('x', letter).has('durable')
      ? 'there'
      : 'gone',
  }
}

/** What we leave out, in the words of the page that says so, and the cases it is about. */
const leftOut = new Map<string, readonly number[]>([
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

test.each(observed.cases.filter(({ id }) => plays.has(id)))(
  'rabbitmq: $group: $about',
  async ({ id, saw }) => {
    expect(saw).toMatchObject((await plays.get(id)!(new Bench())) as object)
  },
)

test('rabbitmq: every other case is about something that the page says we leave out', () => {
  const said = readFileSync(path.join(root, 'patterns', 'simulation.md'), 'utf8')
  const others = observed.cases.map(({ id }) => id).filter((id) => !plays.has(id))
  expect([...leftOut.values()].flat().sort((a, b) => a - b)).toEqual(others)
  for (const words of leftOut.keys()) expect(said).toContain(words)
})
