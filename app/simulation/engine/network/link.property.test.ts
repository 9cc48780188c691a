/** Checks the invariants of the link model for random links and traffic. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { LinkSpec } from '../../../model/sdk/orrery.d.ts'
import { SeededRandom } from '../random.ts'
import { type LinkFault, NetworkLink } from './link.ts'
import { LinkModel } from './link-model.ts'
import type { NetworkSendOutcome } from './retransmission.ts'

const fixed = { seed: 20260101, numRuns: 200 }
const seeds = fc.integer({ min: 0, max: 2 ** 31 - 1 })
const ms = fc.integer({ min: 0, max: 20_000 }).map((us) => us / 1000)
const latencies = fc.oneof(
  ms,
  fc.tuple(ms, ms).map(([a, b]) => [Math.min(a, b), Math.max(a, b)] as const),
  ms.map((mean) => ({ mean })),
)
const ends = { from: 'a', to: 'b' }
/** Pairs of the wait before a send, in µs, and the message size, in bytes. */
const traffic = fc.array(fc.tuple(fc.nat(3_000), fc.nat(5_000)), { minLength: 1, maxLength: 80 })

interface Sent {
  readonly at: number
  readonly bytes: number
  readonly arrival: number
  readonly second: number
  readonly why: string
}

function sendAll(
  spec: Partial<LinkSpec>,
  seed: number,
  sends: readonly (readonly [number, number])[],
  faults: LinkFault[] = [],
): Sent[] {
  const link = new NetworkLink(new LinkModel({ ...ends, ...spec }), faults)
  const random = new SeededRandom(seed, 1)
  const out: NetworkSendOutcome = {
    arrival: 0,
    departureUs: 0,
    duplicateArrival: -1,
    brokenAt: -1,
    reason: '',
  }
  let at = 0
  return sends.map(([wait, bytes]) => {
    at += wait
    const {
      arrival,
      duplicateArrival: second,
      reason: why,
    } = link.send(at, 'own', bytes, random, out)
    return { at, bytes, arrival, second, why }
  })
}

/** Returns the minimum and maximum one-way latency in µs. */
function getLatencyBounds(latency: LinkSpec['latencyMs']): [number, number] {
  if (typeof latency === 'number') return [latency * 1000, latency * 1000]
  if (latency === undefined || 'mean' in latency) return [0, Number.POSITIVE_INFINITY]
  return [latency[0] * 1000, latency[1] * 1000]
}

test('delivers every message in order and within the latency bounds by default', async () => {
  await fc.assert(
    fc.property(latencies, seeds, traffic, (latencyMs, seed, sends) => {
      const [low, high] = getLatencyBounds(latencyMs)
      let last = 0
      for (const { at, arrival, second } of sendAll({ latencyMs }, seed, sends)) {
        expect(Number.isInteger(arrival)).toBe(true)
        expect(arrival - at).toBeGreaterThanOrEqual(Math.round(low))
        // A message may wait for the previous message, but no longer.
        expect(arrival).toBeLessThanOrEqual(Math.max(last, at + Math.round(high)))
        expect(arrival).toBeGreaterThanOrEqual(last)
        expect(second).toBe(-1)
        last = arrival
      }
    }),
    fixed,
  )
})

test('loses and duplicates messages at the configured rates', async () => {
  const share = fc.double({ min: 0, max: 1, noNaN: true })
  await fc.assert(
    fc.property(share, share, seeds, (loss, duplication, seed) => {
      const n = 3_000
      const sends = Array.from({ length: n }, () => [100, 10] as const)
      const all = sendAll({ latencyMs: 1, loss, duplication }, seed, sends)
      // A message is abandoned if all five attempts are lost, and it is late if the first is lost.
      const abandoned = all.filter(({ arrival }) => arrival < 0).length
      const late = all.filter(({ at, arrival }) => arrival > at + 1_000).length
      const twice = all.filter(({ second }) => second >= 0).length
      const tolerance = (trials: number, p: number) => 5 * Math.sqrt(trials * p * (1 - p)) + 1
      expect(Math.abs(abandoned - n * loss ** 5)).toBeLessThan(tolerance(n, loss ** 5))
      expect(Math.abs(late + abandoned - n * loss)).toBeLessThan(tolerance(n, loss))
      const arrived = n - abandoned
      expect(Math.abs(twice - arrived * duplication)).toBeLessThan(tolerance(arrived, duplication))
    }),
    { ...fixed, numRuns: 60 },
  )
})

test('never exceeds the bandwidth and does not accumulate credit while idle', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1_000, max: 1e7 }), seeds, traffic, (bandwidth, seed, sends) => {
      let busyUntil = 0
      for (const { at, bytes, arrival } of sendAll({ bandwidth }, seed, sends)) {
        const sent = Math.max(at, busyUntil) + Math.ceil(bytes / (bandwidth / 1e6))
        expect(arrival).toBe(sent)
        busyUntil = sent
      }
    }),
    fixed,
  )
})

test('preserves order when messages of different sizes queue for bandwidth', async () => {
  await fc.assert(
    fc.property(latencies, seeds, traffic, (latencyMs, seed, sends) => {
      const arrivals = sendAll({ latencyMs, bandwidth: 1e6 }, seed, sends).map(
        (message) => message.arrival,
      )
      expect(arrivals).toEqual(arrivals.toSorted((a, b) => a - b))
    }),
    fixed,
  )
})

test('applies a fault to the nth message only', async () => {
  const kinds = fc.constantFrom('drop', 'duplicate', 'delay')
  await fc.assert(
    fc.property(
      kinds,
      fc.integer({ min: 1, max: 100 }),
      seeds,
      traffic,
      (kind, nth, seed, sends) => {
        const latencyMs = [1, 5] as const
        const plain = sendAll({ latencyMs }, seed, sends)
        const faulty = sendAll({ latencyMs }, seed, sends, [{ kind, nth, byUs: 7_000 }])
        for (const [i, { arrival, second, why }] of faulty.entries()) {
          if (i + 1 < nth) expect(arrival).toBe(plain[i]!.arrival)
          if (i + 1 !== nth) {
            expect(why).toBe('')
            continue
          }
          if (kind === 'drop') expect(arrival).toBe(-1)
          else if (kind === 'delay') expect(arrival).toBe(plain[i]!.arrival + 7_000)
          else expect(second).toBeGreaterThanOrEqual(arrival)
        }
      },
    ),
    fixed,
  )
})
