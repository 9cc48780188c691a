/** The network model: any link, any traffic, and what must be true of every decision. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { LinkSpec } from '../../sdk/orrery.d.ts'
import { Random } from '../random.ts'
import { Link, type LinkFault } from './link.ts'
import { LinkModel } from './link-model.ts'
import type { Decision } from './retransmission.ts'

const fixed = { seed: 20260101, numRuns: 200 }
const seeds = fc.integer({ min: 0, max: 2 ** 31 - 1 })
const ms = fc.integer({ min: 0, max: 20_000 }).map((us) => us / 1000)
const latencies = fc.oneof(
  ms,
  fc.tuple(ms, ms).map(([a, b]) => [Math.min(a, b), Math.max(a, b)] as const),
  ms.map((mean) => ({ mean })),
)
const ends = { from: 'a', to: 'b' }
/** Waits before each send, µs, and the bytes sent. */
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
  const link = new Link(new LinkModel({ ...ends, ...spec }), faults)
  const random = new Random(seed, 1)
  const out: Decision = { arrival: 0, leaves: 0, second: -1, brokenAt: -1, why: '' }
  let at = 0
  return sends.map(([wait, bytes]) => {
    at += wait
    const { arrival, second, why } = link.send(at, 'own', bytes, random, out)
    return { at, bytes, arrival, second, why }
  })
}

/** Shortest and longest one-way delay, µs. */
function boundsOf(latency: LinkSpec['latencyMs']): [number, number] {
  if (typeof latency === 'number') return [latency * 1000, latency * 1000]
  if (latency === undefined || 'mean' in latency) return [0, Number.POSITIVE_INFINITY]
  return [latency[0] * 1000, latency[1] * 1000]
}

test('link: in order, within its latency, nothing lost, when nothing else is asked', () => {
  fc.assert(
    fc.property(latencies, seeds, traffic, (latencyMs, seed, sends) => {
      const [low, high] = boundsOf(latencyMs)
      let last = 0
      for (const { at, arrival, second } of sendAll({ latencyMs }, seed, sends)) {
        expect(Number.isInteger(arrival)).toBe(true)
        expect(arrival - at).toBeGreaterThanOrEqual(Math.round(low))
        // It may have to wait for the one before it, never longer.
        expect(arrival).toBeLessThanOrEqual(Math.max(last, at + Math.round(high)))
        expect(arrival).toBeGreaterThanOrEqual(last)
        expect(second).toBe(-1)
        last = arrival
      }
    }),
    fixed,
  )
})

test('link: loss and duplication take their share, and no more', () => {
  const share = fc.double({ min: 0, max: 1, noNaN: true })
  fc.assert(
    fc.property(share, share, seeds, (loss, duplication, seed) => {
      const n = 3_000
      const sends = Array.from({ length: n }, () => [100, 10] as const)
      const all = sendAll({ latencyMs: 1, loss, duplication }, seed, sends)
      // Lost with all five tries, and sent again after the first.
      const given = all.filter(({ arrival }) => arrival < 0).length
      const late = all.filter(({ at, arrival }) => arrival > at + 1_000).length
      const twice = all.filter(({ second }) => second >= 0).length
      const far = (of: number, p: number) => 5 * Math.sqrt(of * p * (1 - p)) + 1
      expect(Math.abs(given - n * loss ** 5)).toBeLessThan(far(n, loss ** 5))
      expect(Math.abs(late + given - n * loss)).toBeLessThan(far(n, loss))
      const arrived = n - given
      expect(Math.abs(twice - arrived * duplication)).toBeLessThan(far(arrived, duplication))
    }),
    { ...fixed, numRuns: 60 },
  )
})

test('link: bandwidth is never exceeded, and idle time is not saved up', () => {
  fc.assert(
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

test('link: in order also where messages of all sizes wait for each other', () => {
  fc.assert(
    fc.property(latencies, seeds, traffic, (latencyMs, seed, sends) => {
      const arrivals = sendAll({ latencyMs, bandwidth: 1e6 }, seed, sends).map((it) => it.arrival)
      expect(arrivals).toEqual(arrivals.toSorted((a, b) => a - b))
    }),
    fixed,
  )
})

test('link: a fault strikes the n-th message and no other', () => {
  const kinds = fc.constantFrom('drop', 'duplicate', 'delay')
  fc.assert(
    fc.property(
      kinds,
      fc.integer({ min: 1, max: 100 }),
      seeds,
      traffic,
      (kind, nth, seed, sends) => {
        const latencyMs = [1, 5] as const
        const plain = sendAll({ latencyMs }, seed, sends)
        const struck = sendAll({ latencyMs }, seed, sends, [{ kind, nth, byUs: 7_000 }])
        for (const [i, { arrival, second, why }] of struck.entries()) {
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
