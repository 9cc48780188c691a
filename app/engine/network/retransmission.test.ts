import fc from 'fast-check'
import { expect, test } from 'vitest'
import { Random } from '../random.ts'
import { Link } from './link.ts'
import { LinkModel } from './link-model.ts'
import { type Cut, type Decision, mergedCuts, type Over } from './retransmission.ts'

const second = 1_000_000
const ends = { from: 'a', to: 'b' }

/** When messages sent at these times arrive, in ms; `given up 3000`: their connection ends. */
function fates(
  cuts: readonly Cut[],
  sends: readonly number[],
  { over = 'open' as Over, isShared = true, loss = 0 } = {},
): (number | string)[] {
  const link = new Link(new LinkModel({ ...ends, latencyMs: 1, loss }), [], cuts, isShared)
  const random = new Random(1, 1)
  const out: Decision = { arrival: 0, leaves: 0, second: -1, brokenAt: -1, why: '' }
  return sends.map((ms) => {
    const { arrival, brokenAt } = link.send(ms * 1000, over, 0, random, out)
    return arrival < 0 ? `given up ${brokenAt / 1000}` : arrival / 1000
  })
}

test('transmission: a short cut makes late what is sent into it, and keeps the order', () => {
  // The first is tried again at 200, 600 (cut until 500), and what came after it waits for it.
  const cuts = [{ from: 0, until: 0.5 * second }]
  expect(fates(cuts, [0, 100, 450, 550, 700])).toEqual([601, 601, 601, 601, 701])
})

test('transmission: calls do not wait for each other', () => {
  const cuts = [{ from: 0, until: 0.5 * second }]
  const own = { over: 'own' as const, isShared: false }
  expect(fates(cuts, [0, 100, 450, 550, 700], own)).toEqual([601, 701, 651, 551, 701])
})

test('transmission: a cut of more than 3 s breaks a connection 3 s after it began', () => {
  const cuts = [{ from: second, until: 4 * second + 1 }]
  expect(fates(cuts, [999, 1_000, 3_900])).toEqual([1_000, 'given up 4000', 'given up 4000'])
  // One that was made meanwhile has its own time; one to come is there when the cut is over.
  const own = { over: 'own' as const, isShared: false }
  expect(fates(cuts, [1_000, 3_900], own)).toEqual(['given up 4000', 4_101])
  expect(fates(cuts, [1_000, 3_900], { over: 'awaited' })).toEqual([4_001.001, 4_001.001])
  expect(fates([{ from: second, until: 4 * second }], [1_000])).toEqual([4_001])
})

test('transmission: where everything is lost, the connection is given up after the fourth try', () => {
  expect(fates([], [0, 50], { loss: 1, isShared: false })).toEqual([
    'given up 3000',
    'given up 3050',
  ])
})

test('transmission: whatever is cut, all that arrives is in order and after its cut', () => {
  const ms = fc.nat(4_000)
  const cut = fc.tuple(ms, fc.nat(2_500)).map(([from, long]): Cut => {
    return { from: from * 1000, until: (from + long) * 1000 }
  })
  fc.assert(
    fc.property(fc.array(cut, { maxLength: 4 }), fc.array(ms, { maxLength: 40 }), (raw, times) => {
      const cuts = mergedCuts(raw)
      const sends = times.toSorted((a, b) => a - b)
      const arrivals = fates(cuts, sends).filter((fate) => typeof fate === 'number')
      expect(arrivals).toEqual(arrivals.toSorted((a, b) => a - b))
      for (const at of arrivals) {
        const left = (at - 1) * 1000
        expect(cuts.some(({ from, until }) => left >= from && left < until)).toBe(false)
      }
      for (const [i, fate] of fates(cuts, sends, { over: 'own', isShared: false }).entries()) {
        if (typeof fate === 'number') expect(fate - sends[i]!).toBeLessThanOrEqual(3_001)
      }
    }),
    { seed: 20260101, numRuns: 300 },
  )
})
