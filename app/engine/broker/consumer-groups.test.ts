import { expect, test } from 'vitest'
import { type Code, type Ran, run, type Setup } from '../../../tests/engine/harness.ts'
import { crash, partition, pause, stop } from '../../../tests/engine/lab-words.ts'
import type { SubscribeOptions } from '../../sdk/orrery.d.ts'
import { Kind } from '../../trace/format.ts'

/** Publishes the numbers from 0, one every 10 ms, beginning at 10 ms. */
const producer =
  (count: number, persistent = true): Code =>
  ({ publish, setTimeout }) => {
    for (let n = 0; n < count; n++) {
      setTimeout(() => publish('events', n, { persistent }), 10 * (n + 1))
    }
  }
const consumer =
  (options: SubscribeOptions, durationMs: (n: number, attempt: number) => number = () => 1): Code =>
  ({ subscribe, sleep, log }) =>
    subscribe('events', options, async (n, { attempt }) => {
      log(n)
      await sleep(durationMs(n, attempt))
    })
const topics = (partitions: number, retentionMs = Infinity): NonNullable<Setup['topics']> => [
  { name: 'events', partitions, retentionUs: retentionMs * 1000 },
]

function listRows({ trace }: Ran, kind: number): { atMs: number; lane: string }[] {
  const rows = Array.from({ length: trace.count }, (_, index) => index + 1)
  return rows
    .filter((row) => trace.kind(row) === kind)
    .map((row) => ({
      atMs: trace.time(row) / 1000,
      lane: trace.lane(trace.instance(row)).name,
    }))
}
const listRebalances = (ran: Ran) =>
  listRows(ran, Kind.assign)
    .filter(({ atMs }) => atMs > 0)
    .map(({ atMs, lane }) => `${atMs} ${lane}`)
const listRecords = ({ logged }: Ran) => logged.map((line) => Number(line.split(' ')[1]))
const listRemarks = ({ sim }: Ran) =>
  sim.messaging.connections.groupRemarks.list().map(({ message }) => message)

const frozen = pause('reader#2').from(15).until(300)
const isolated = (from: number, until: number) =>
  partition('reader#2', 'broker').from(from).until(until)

test.each([
  ['is paused', [frozen], 300],
  // The record sent at 20 ms is retransmitted at 220 ms and 620 ms, and blocks the connection.
  ['is partitioned', [isolated(15, 300)], 620],
  ['resumes during a partition', [frozen, isolated(200, 400)], 400],
  ['is still paused when a partition heals', [frozen, isolated(15, 200)], 300],
])('groups: a removed member that %s rejoins when it can poll', async (_, faults, rejoinMs) => {
  const reader = { replicas: 2, code: consumer({ ackTimeoutMs: 50 }) }
  const ran = await run({ topics: topics(2), services: { source: producer(40), reader }, faults })
  expect(listRebalances(ran)).toEqual(['70 reader#1', `${rejoinMs} reader#2`])
  expect(new Set(listRecords(ran)).size).toBe(40)
  expect(listRemarks(ran)).toEqual([expect.stringMatching(/^reader#2 was removed .* 50 ms/)])
})

test('groups: a slow member rejoins after its handler returns, and its commit is rejected', async () => {
  const reader = consumer({ ackTimeoutMs: 50 }, (n, attempt) => (n + attempt === 1 ? 200 : 1))
  const ran = await run({ topics: topics(1), services: { source: producer(2), reader } })
  expect(listRebalances(ran)).toEqual(['210 reader'])
  expect(ran.logged).toEqual(['10 0', '210 0', '211 1'])
  expect(listRows(ran, Kind.offset).map(({ atMs }) => atMs)).toEqual([211, 212])
})

test('groups: a removed member that is being stopped does not rejoin', async () => {
  const ran = await run({
    topics: topics(1),
    services: { source: producer(2), reader: consumer({ ackTimeoutMs: 50 }, () => 200) },
    faults: [stop('reader', { drainMs: 500 }).at(100)],
  })
  expect(listRebalances(ran)).toEqual([])
})

test.each([
  ['log', topics(1)],
  ['queue', []],
])('a %s consumer with prefetch keeps working after a timeout', async (_, topics) => {
  const options = { ackTimeoutMs: 50, prefetch: 3 }
  const reader = consumer(options, (n, attempt) => (n + attempt === 1 ? 80 : 1))
  const ran = await run({ topics, services: { source: producer(3), reader } })
  expect(listRecords(ran)).toEqual([0, 0, 1, 2])
})

/** The consumer is down from 25 ms to 125 ms, while records 2 to 11 are published. */
const runOutage = (options: SubscribeOptions, retentionMs: number, count = 14) =>
  run({
    topics: topics(1, retentionMs),
    services: { source: producer(count), reader: consumer(options) },
    faults: [crash('reader').at(25, { restartAfterMs: 100 })],
  })

test('groups: an expired offset resets to the end by default', async () => {
  const ran = await runOutage({}, 40)
  expect(listRecords(ran)).toEqual([0, 1, 12, 13])
  expect(listRemarks(ran)[0]).toMatch(/^6 records expired unread .* skipped 4 more records\./)
})

test("groups: with from: 'start', an expired offset resets to the oldest record", async () => {
  const ran = await runOutage({ from: 'start' }, 40)
  expect(listRecords(ran)).toEqual([0, 1, 8, 9, 10, 11, 12, 13])
  expect(listRemarks(ran)[0]).toMatch(/^6 records expired unread .* consume faster\.$/)
})

test('groups: an offset that is still retained is not reset', async () => {
  const ran = await runOutage({}, 100)
  expect(listRecords(ran)).toHaveLength(14)
  expect(listRemarks(ran).join()).not.toContain('expired')
})

test('groups: a reset in an empty partition does not skip the next record', async () => {
  const ran = await runOutage({}, 2)
  expect(listRecords(ran)).toEqual([0, 1, 12, 13])
  expect(listRemarks(ran)[0]).toMatch(/^10 records expired unread .* consume faster\.$/)
})

test('groups: a record that expired in a handler is not delivered again', async () => {
  const ran = await run({
    topics: topics(1, 40),
    services: {
      source: producer(14),
      reader: consumer({ from: 'start' }, (n) => (n === 0 ? 500 : 1)),
    },
    faults: [crash('reader').at(55, { restartAfterMs: 70 })],
  })
  expect(listRecords(ran)).toEqual([0, 8, 9, 10, 11, 12, 13])
  expect(listRemarks(ran)[0]).toMatch(/^8 records expired unread/)
})

test("groups: a slow member's commit does not move the offset backward", async () => {
  const reader = consumer({ from: 'start' }, (n) => (n === 0 ? 95 : 1))
  const ran = await run({ topics: topics(1, 40), services: { source: producer(10), reader } })
  const { trace } = ran
  const offsets = Array.from({ length: trace.count }, (_, index) => index + 1)
    .filter((row) => trace.kind(row) === Kind.offset && trace.name(row) === 'events/reader[0]')
    .map((row) => trace.value(row))
  expect(offsets).toEqual([2, 3, 4, 5, 6, 6, 7, 8, 9, 10])
})

test('groups: a broker crash does not remove transient records from a log', async () => {
  const ran = await run({
    topics: topics(1),
    services: { source: producer(3, false), reader: consumer({}, () => 50) },
    faults: [crash('broker').at(40, { restartAfterMs: 5 })],
  })
  expect(listRecords(ran)).toEqual([0, 0, 1, 2])
})

test('groups: a crash is reported once for each subscription, and a shutdown is not', async () => {
  const services = { source: producer(5), reader: { replicas: 3, code: consumer({}) } }
  const crashes = [crash('reader#1').at(20), crash('reader#2').at(30)]
  expect(listRemarks(await run({ topics: topics(3), services, faults: crashes }))).toEqual([
    expect.stringMatching(/^reader#1 was removed .* session\.timeout\.ms/),
  ])
  const shutdown = [stop('reader#1').at(20)]
  expect(listRemarks(await run({ topics: topics(3), services, faults: shutdown }))).toEqual([])
  expect(listRemarks(await run({ services, faults: crashes }))).toEqual([])
})
