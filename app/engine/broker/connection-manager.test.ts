/** What cuts do to calls, publishers and consumers: short ones make late, long ones break. */
import { expect, test } from 'vitest'
import { once, run, type Words } from '../../../tests/engine/harness.ts'
import { constant, crash, partition } from '../../../tests/engine/lab-words.ts'

const links = [{ from: '*', to: '*', latencyMs: 1 }]

/** Sends numbered jobs, and says how each ended. */
const sender = ({ handle, enqueue, log }: Words) =>
  handle('send', ({ n }) =>
    enqueue('jobs', n, { timeoutMs: 10_000 }).then(
      () => log(`${n} sent`),
      ({ code, message }) => log(`${n} ${code}: ${message}`),
    ),
  )
/** Takes so many jobs at once, each for a time. */
const worker =
  (concurrency: number, ms: number) =>
  ({ consume, sleep, log, self }: Words) =>
    consume('jobs', { concurrency }, async (n, { attempt }) => {
      log(`${self.instance} ${n} (${attempt})`)
      await sleep(ms)
    })

test('connections: a cut of 0.5 s between a service and the broker: 20 of 20 arrive, late', async () => {
  const ran = await run({
    links,
    endMs: 5_000,
    services: { sender, worker: worker(1, 1) },
    loads: [constant({ to: 'sender', method: 'send', rate: 50, count: 20 })],
    faults: [partition('sender', 'broker').from(100).until(600)],
  })
  const worked = ran.logged.filter((line) => line.includes('worker'))
  expect(worked.map((line) => line.split(' ')[2])).toEqual(
    Array.from({ length: 20 }, (_, i) => `${i + 1}`),
  )
  // The fifth, sent at 100, is tried again at 300 and 700; whatever came after it goes with it.
  expect(worked.slice(3, 6)).toEqual(['83 worker 4 (1)', '703 worker 5 (1)', '706 worker 6 (1)'])
  expect(ran.logged.filter((line) => line.endsWith('sent'))).toHaveLength(20)
})

test('connections: a long cut breaks the consumer’s, and others get at once what it held', async () => {
  // Cut at 100, broken at 3,100: far before the 30 s that an acknowledgement may take.
  const ran = await run({
    links,
    endMs: 8_000,
    services: { sender, worker: { replicas: 2, code: worker(1, 4_000) } },
    loads: [once('sender', 'send', { startMs: 10 })],
    faults: [partition('worker#1', 'broker').from(100).until(5_000)],
  })
  expect(
    ran.text('partition', 'heal', 'disconnect', 'connect', 'requeue', 'deliver', 'ack'),
  ).toMatchInlineSnapshot(`
    "
    0.013 000 s  worker#1  deliver  ← broker jobs 1
    0.100 000 s  worker#1  partition → broker worker#1 – broker
    3.100 000 s  worker#1  disconnect · broker nothing got through for 3 s
    3.100 000 s  broker    requeue  · worker#1 jobs taken back: its connection broke
    3.101 000 s  worker#2  deliver  ← broker jobs attempt 2, 1
    4.013 000 s  worker#1  ack      → broker jobs too late: the broker has taken it back
    5.000 000 s  worker#1  heal     → broker worker#1 – broker
    5.000 000 s  worker#1  connect  · broker connected
    7.101 000 s  worker#2  ack      → broker jobs acknowledged
    "
  `)
})

test('connections: the publisher learns that it does not know, and sends again later', async () => {
  const ran = await run({
    links,
    endMs: 8_000,
    services: { sender, worker: worker(1, 1) },
    loads: [constant({ to: 'sender', method: 'send', rate: 1, count: 5 })],
    faults: [partition('sender', 'broker').from(1_500).until(5_500)],
  })
  expect(ran.logged).toMatchInlineSnapshot(`
    [
      "1003 worker 1 (1)",
      "1003 1 sent",
      "4500 2 lost: nothing got through for 3 s: connection to the broker lost",
      "4500 3 lost: nothing got through for 3 s: connection to the broker lost",
      "4500 4 lost: nothing got through for 3 s: connection to the broker lost",
      "5502 worker 5 (1)",
      "5502 5 sent",
    ]
  `)
})

/** How a call of `web` to `store`, sent at 2 and at work until 102, ends under faults. */
async function outcome(faults: Parameters<typeof run>[0]['faults'], timeoutMs?: number) {
  const ran = await run({
    links,
    endMs: 20_000,
    services: {
      web: ({ handle, call, log }) => {
        handle('page', () =>
          call('store', 'get', {}, timeoutMs === undefined ? {} : { timeoutMs }).then(
            log,
            (error) => log(`${error.code}: ${error.message}`),
          ),
        )
      },
      store: ({ handle, sleep, log }) => {
        handle('get', async () => {
          await sleep(100)
          log('done')
          return 'found'
        })
      },
    },
    loads: [once('web', 'page', { startMs: 1 })],
    faults: faults!,
  })
  return ran.logged
}

test('connections: a call across a cut is late, or lost after 3 s', async () => {
  const cut = (from: number, until: number) => [partition('web', 'store').from(from).until(until)]
  expect(await outcome(cut(0, 500))).toMatchInlineSnapshot(`
    [
      "703 done",
      "704 found",
    ]
  `)
  expect(await outcome(cut(50, 500))).toMatchInlineSnapshot(`
    [
      "103 done",
      "704 found",
    ]
  `)
  // The request never leaves; the answer does not; the work takes longer than the connection.
  expect(await outcome(cut(0, 4_000))).toMatchInlineSnapshot(`
    [
      "3002 lost: nothing got through to store for 3 s: connection lost",
    ]
  `)
  expect(await outcome(cut(50, 4_000))).toMatchInlineSnapshot(`
    [
      "103 done",
      "3050 lost: nothing got through to store for 3 s: connection lost",
    ]
  `)
  // Who gives up before the request got through has asked nothing.
  expect(await outcome(cut(0, 500), 20)).toMatchInlineSnapshot(`
    [
      "22 timeout: no answer to get from store within 20 ms",
    ]
  `)
})

test('connections: what a broken connection had in it is lost, and a row says so', async () => {
  // Cut from 5: the answer to the first page, the second job; then a page whose request waits.
  const ran = await run({
    links,
    endMs: 6_000,
    services: {
      sender,
      web: ({ handle, call }) => handle('page', () => call('store', 'get').catch(() => 'closed')),
      store: ({ handle, sleep }) => handle('get', () => sleep(10)),
    },
    loads: [
      once('web', 'page', { startMs: 1 }),
      once('web', 'page', { startMs: 3_100 }),
      constant({ to: 'sender', method: 'send', rate: 100, count: 2 }),
    ],
    faults: [
      partition('web', 'store').from(5).until(4_500),
      partition('sender', 'broker').from(15).until(4_500),
      crash('web').at(3_200),
    ],
  })
  expect(ran.text('drop', 'accept')).toMatchInlineSnapshot(`
    "
    0.012 000 s  broker   accept   ← sender jobs 1
    3.005 000 s  store    drop     → web get its connection broke
    3.015 000 s  sender   drop     → broker jobs its connection broke
    3.200 000 s  web      drop     → store get its sender died before it got through
    "
  `)
})

test('connections: news of a crash travels as messages do', async () => {
  const cut = (until: number) => partition('web', 'store').from(5).until(until)
  expect(await outcome([cut(500), crash('store').at(10)])).toMatchInlineSnapshot(`
    [
      "611 lost: store crashed: connection lost",
    ]
  `)
  expect(await outcome([cut(9_000), crash('store').at(10)])).toMatchInlineSnapshot(`
    [
      "3005 lost: nothing got through to store for 3 s: connection lost",
    ]
  `)
})

test('connections: who starts while it is cut off joins when the cut is over', async () => {
  const ran = await run({
    links,
    endMs: 8_000,
    services: { sender, worker: { restartAfterMs: 50, code: worker(1, 1) } },
    loads: [once('sender', 'send', { startMs: 200 })],
    faults: [crash('worker').at(100), partition('worker', 'broker').from(110).until(1_000)],
  })
  expect(ran.logged).toMatchInlineSnapshot(`
    [
      "203 1 sent",
      "1001 worker 1 (1)",
    ]
  `)
})

test('connections: not acknowledged in time, the whole channel is taken back', async () => {
  const ran = await run({
    links,
    endMs: 1_000,
    services: {
      sender,
      worker: ({ consume, sleep, log }) =>
        consume('jobs', { concurrency: 2, ackTimeoutMs: 100 }, async (n, { attempt }) => {
          log(`${n} (${attempt})`)
          await sleep(attempt === 1 ? 150 : 10)
        }),
    },
    loads: [constant({ to: 'sender', method: 'send', rate: 20, count: 2 })],
  })
  expect(ran.text('deliver', 'requeue', 'ack')).toMatchInlineSnapshot(`
    "
    0.053 000 s  worker   deliver  ← broker jobs 1
    0.103 000 s  worker   deliver  ← broker jobs 2
    0.152 000 s  broker   requeue  · worker jobs taken back: it was not acknowledged in time
    0.152 000 s  broker   requeue  · worker jobs taken back: its channel was closed: another was not acknowledged in time
    0.153 000 s  worker   deliver  ← broker jobs attempt 2, 1
    0.153 000 s  worker   deliver  ← broker jobs attempt 2, 2
    0.163 000 s  worker   ack      → broker jobs acknowledged
    0.163 000 s  worker   ack      → broker jobs acknowledged
    0.203 000 s  worker   ack      → broker jobs too late: the broker has taken it back
    0.253 000 s  worker   ack      → broker jobs too late: the broker has taken it back
    "
  `)
})
