/** Tests a lab's comparisons, from its files to the measured value of each run. */

import { expect, test } from 'vitest'
import type { LabFiles, RunSpec } from '../../app/model/protocol/run-types.ts'
import { runParallelSweep } from '../../app/simulation/supervisor/parallel-sweep.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const shop = (calls: number) => `
  import { call, handle } from 'orrery'
  handle('page', async () => {
    for (let i = 0; i < ${calls}; i++) await call('store', 'get')
  })`
const lab: LabFiles = {
  id: 'pages',
  files: {
    'lab.ts': `
      import { lab, poisson, scenario } from 'orrery'
      const load = [poisson({ to: 'shop', method: 'page', rate: 20 })]
      export default lab({
        services: { shop: {}, store: {} },
        scenarios: { calm: scenario({ title: '', about: '', endMs: 1_000, load }) },
      })`,
    'checks.ts': `
      import { compare } from 'orrery'
      const runs = { pattern: {}, naive: { variant: 'naive' } }
      const calls = (run) => run.calls('store').length
      export default [
        compare('half as many calls', {
          runs, unit: 'calls', measure: calls, holds: ({ pattern, naive }) => pattern * 2 === naive,
        }),
        compare('many visitors', {
          runs, measure: (run) => run.requests().length, holds: ({ naive }) => naive > 20, seeds: 2,
        }),
        compare('cannot be told', { runs, measure: (run) => run.requests()[99].atMs, holds: () => true }),
      ]`,
    'services/shop.ts': shop(2),
    'naive/shop.ts': shop(4),
    'services/store.ts': "import { handle } from 'orrery'\nhandle('get', () => 1)",
  },
}
const base: RunSpec = { lab, variant: 'pattern', scenario: 'calm', seed: 1, knobs: {} }

const runComparisons = async (more: Partial<RunSpec> = {}, seeds = 1, parts = 1) => {
  const spec = { base: { ...base, ...more }, mode: 'comparisons', seeds } as const
  return (await runParallelSweep(supervisor, spec, parts).done).result
}

test('reports a value and reproducible settings for each run', async () => {
  const { comparisons, schedules, error } = await runComparisons()
  expect([schedules, error]).toEqual([4, null])
  const [calls] = comparisons!
  expect(calls).toMatchObject({ judged: true, held: true, unit: 'calls', seeds: 1, failed: 0 })
  const [pattern, naive] = calls!.runs
  expect(naive!.value).toBe(2 * pattern!.value)
  const { variant, scenario, seed, fingerprint } = naive!
  const again = await supervisor.run({ ...base, variant, scenario, seed }).done
  expect(again.result.fingerprint).toBe(fingerprint)
})

test('reports the first failing seed of a comparison', async () => {
  const [alone, shared] = [await runComparisons({}, 6), await runComparisons({}, 6, 2)]
  const [calls, visitors, unevaluated] = alone.comparisons!
  expect(calls).toMatchObject({ held: true, seeds: 6 })
  expect(visitors!.failed).toBeGreaterThan(0)
  expect(visitors!.failed).toBeLessThan(6)
  expect(visitors!.runs[1]!.value).toBeLessThanOrEqual(20)
  expect(unevaluated).toMatchObject({ judged: false, held: false, failed: 0 })
  expect(unevaluated!.because).toMatch(
    /^pattern: the check threw an error at checks\.ts:\d+, possibly because this run/,
  )
  expect(alone.byCheck).toEqual({ 'many visitors': visitors!.failed })
  expect(shared.comparisons).toEqual(alone.comparisons)
})

test('applies edited code only to the variant that it is based on', async () => {
  const { comparisons } = await runComparisons({ code: { 'shop.ts': shop(3) } })
  const { held, because } = comparisons![0]!
  expect(held).toBe(false)
  const [mine, naive] = because.match(/\d+/g)!.map(Number)
  expect(mine! * 4).toBe(naive! * 3)
})

test('rejects a comparison that names an unknown scenario', async () => {
  const files = {
    ...lab.files,
    'checks.ts': lab.files['checks.ts']!.replace('{}', "{ scenario: 'x' }"),
  }
  const { error } = await runComparisons({ lab: { ...lab, files } })
  expect(error!.message).toBe(
    "pages/checks.ts: The comparison 'half as many calls' uses the unknown scenario 'x'. Declare it in lab.ts, or correct the name.",
  )
})
