import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { SeededRandom } from '../random.ts'
import { NetworkLink } from './link.ts'
import { LinkModel } from './link-model.ts'
import {
  mergeNetworkPartitions,
  type NetworkConnectionMode,
  type NetworkPartitionInterval,
  type NetworkSendOutcome,
} from './retransmission.ts'

const second = 1_000_000
const ends = { from: 'a', to: 'b' }

/**
 * Returns the arrival time in ms of a message sent at each time, or `given up 3000` if its
 * connection breaks at 3,000 ms.
 */
function getArrivals(
  cuts: readonly NetworkPartitionInterval[],
  sends: readonly number[],
  { over = 'open' as NetworkConnectionMode, isShared = true, loss = 0 } = {},
): (number | string)[] {
  const link = new NetworkLink(new LinkModel({ ...ends, latencyMs: 1, loss }), [], cuts, isShared)
  const random = new SeededRandom(1, 1)
  const out: NetworkSendOutcome = {
    arrival: 0,
    departureUs: 0,
    duplicateArrival: -1,
    brokenAt: -1,
    reason: '',
  }
  return sends.map((ms) => {
    const { arrival, brokenAt } = link.send(ms * 1000, over, 0, random, out)
    return arrival < 0 ? `given up ${brokenAt / 1000}` : arrival / 1000
  })
}

test('delays messages sent during a short partition and preserves their order', () => {
  // The first message is retransmitted at 200 ms and 600 ms, and later messages wait behind it.
  const cuts = [{ from: 0, until: 0.5 * second }]
  expect(getArrivals(cuts, [0, 100, 450, 550, 700])).toEqual([601, 601, 601, 601, 701])
})

test('retransmits RPC calls independently of each other', () => {
  const cuts = [{ from: 0, until: 0.5 * second }]
  const own = { over: 'own' as const, isShared: false }
  expect(getArrivals(cuts, [0, 100, 450, 550, 700], own)).toEqual([601, 701, 651, 551, 701])
})

test('breaks a connection 3 s into a longer partition', () => {
  const cuts = [{ from: second, until: 4 * second + 1 }]
  expect(getArrivals(cuts, [999, 1_000, 3_900])).toEqual([1_000, 'given up 4000', 'given up 4000'])
  // A connection opened during the partition has its own timeout. An awaited connection opens when
  // the partition heals.
  const own = { over: 'own' as const, isShared: false }
  expect(getArrivals(cuts, [1_000, 3_900], own)).toEqual(['given up 4000', 4_101])
  expect(getArrivals(cuts, [1_000, 3_900], { over: 'awaited' })).toEqual([4_001.001, 4_001.001])
  expect(getArrivals([{ from: second, until: 4 * second }], [1_000])).toEqual([4_001])
})

test('breaks the connection after the fourth retransmission when every message is lost', () => {
  expect(getArrivals([], [0, 50], { loss: 1, isShared: false })).toEqual([
    'given up 3000',
    'given up 3050',
  ])
})

test('delivers messages in order and outside partitions for any set of partitions', async () => {
  const ms = fc.nat(4_000)
  const cut = fc.tuple(ms, fc.nat(2_500)).map(([from, durationMs]): NetworkPartitionInterval => {
    return { from: from * 1000, until: (from + durationMs) * 1000 }
  })
  await fc.assert(
    fc.property(fc.array(cut, { maxLength: 4 }), fc.array(ms, { maxLength: 40 }), (raw, times) => {
      const cuts = mergeNetworkPartitions(raw)
      const sends = times.toSorted((a, b) => a - b)
      const arrivals = getArrivals(cuts, sends).filter((arrival) => typeof arrival === 'number')
      expect(arrivals).toEqual(arrivals.toSorted((a, b) => a - b))
      for (const at of arrivals) {
        const left = (at - 1) * 1000
        expect(cuts.some(({ from, until }) => left >= from && left < until)).toBe(false)
      }
      for (const [i, arrival] of getArrivals(cuts, sends, {
        over: 'own',
        isShared: false,
      }).entries()) {
        if (typeof arrival === 'number') expect(arrival - sends[i]!).toBeLessThanOrEqual(3_001)
      }
    }),
    { seed: 20260101, numRuns: 300 },
  )
})
