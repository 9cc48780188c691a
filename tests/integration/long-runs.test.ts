/** Verifies that checks can read every load request even if the trace is truncated. */

import { expect, test } from 'vitest'
import type { RunLimits } from '../../app/model/protocol/run-limits.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const files = {
  'lab.ts': `import { lab, poisson, scenario } from 'orrery'
export default lab({
  services: { shop: { replicas: 3 }, stock: {} },
  links: [{ from: 'far', to: 'shop', latencyMs: 2 }],
  scenarios: {
    busy: scenario({ title: 'Busy', about: 'Many requests.', endMs: 2_000, load: [
      poisson({ from: 'near', to: 'shop', method: 'buy', rate: 1_500, timeoutMs: 4 }),
      poisson({ from: 'far', to: 'shop', method: 'buy', rate: 1_500 }),
    ], faults: [{ kind: 'crash', target: 'shop#2', when: { atMs: 1_500 } }] }),
  },
})`,
  'services/shop.ts': `import { call, handle, random } from 'orrery'
handle('buy', async ({ n }: { n: number }) => {
  if (random.integer(1, 10) === 1) throw new Error('sold out')
  await call('stock', 'take', n)
})`,
  'services/stock.ts': `import { handle, random, sleep } from 'orrery'
handle('take', () => sleep(random.exponential(2)))`,
  'checks.ts': `import { always } from 'orrery'
const told = (run: any, of: (call: any) => unknown) => ({ because: JSON.stringify(run.requests().map(of)) })
export default [
  always('what came of them', (run) => told(run, (one) => [one.event, one.endEvent, one.from, one.to,
    one.service, one.method, one.sentMs, one.endMs, one.latencyMs, one.outcome, one.request])),
  always('what they carried', (run) => told(run, ({ payload }) => payload.n)),
  always('calls between services', (run) => ({ because: String(run.calls('stock').length) })),
]`,
}
const checksWith = async (limits: Partial<RunLimits>) => {
  const lab = { id: 'long', files }
  const spec = { lab, variant: 'pattern', scenario: 'busy', seed: 1, knobs: {}, limits }
  const { error, checks } = (await supervisor.run(spec).done).result
  expect(error).toBeNull()
  return checks
}

test('keeps the time and outcome of each request when the trace is truncated', async () => {
  const [whole, truncated] = [
    await checksWith({}),
    await checksWith({ traceRows: 1, checkedRows: 1 }),
  ]
  const [known, ...unknown] = truncated
  expect(known).toEqual({ ...whole[0], witness: { ...known!.witness, event: expect.any(Number) } })
  const requests = JSON.parse(known!.witness!.because) as unknown[][]
  expect(requests.length).toBeGreaterThan(5_000)
  const outcomes = new Set(requests.map((request) => request[9]))
  expect([...outcomes].sort()).toEqual(['failed', 'lost', 'ok', 'pending', 'timeout'])
  expect(known!.witness!.event).toBeLessThan(20_000)
  // Payloads and calls between services are unavailable after the truncation.
  for (const check of unknown) {
    expect(check).toMatchObject({ judged: false })
    expect(check.witness!.because).toMatch(/^the trace was truncated at .* of \d/)
  }
})

const crowdedLab = `import { lab, poisson, scenario } from 'orrery'
export default lab({
  services: { shop: { replicas: 40, restartAfterMs: 5 }, stock: { replicas: 40, cores: 4 } },
  links: [{ from: '*', to: '*', latencyMs: 3 }],
  scenarios: {
    busy: scenario({ title: 'Busy', about: 'Hundreds on their way.', endMs: 200, load: [
      poisson({ to: 'shop', method: 'buy', rate: 60_000, timeoutMs: 15 }),
    ], faults: [
      { kind: 'crash', target: 'shop', when: { atMs: 60 } },
      { kind: 'crash', target: 'stock#2', when: { atMs: 90 } },
      { kind: 'pause', target: 'shop#3', fromMs: 100, untilMs: 120 },
    ] }),
  },
})`

test('produces the same events when the engine prefetches', async () => {
  const shop = `import { call, handle, sleep } from 'orrery'
handle('buy', async ({ n }: { n: number }) => {
  await sleep(3)
  return call('stock', 'take', n, { timeoutMs: 8 })
})`
  const own = { 'lab.ts': crowdedLab, 'services/shop.ts': shop, 'checks.ts': 'export default []' }
  const lab = { id: 'crowded', files: { ...files, ...own } }
  const spec = {
    lab,
    variant: 'pattern',
    scenario: 'busy',
    seed: 1,
    knobs: {},
  }
  const { error, fingerprint } = (await supervisor.run(spec).done).result
  expect(error).toBeNull()
  // To compute this fingerprint without prefetching, set `prefetchBatchSize` to Infinity.
  expect(fingerprint.slice(0, 16)).toBe('9c525622b1ce0c6c')
})
