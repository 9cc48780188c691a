/** A crash sweep reaches every instance, database, and the broker, and reports what it skipped. */

import path from 'node:path'
import { expect, test } from 'vitest'
import { parseReplay } from '../../app/analysis/replay/parse-replay.ts'
import { type Replay, replayToRunSpec } from '../../app/analysis/replay/replay-format.ts'
import { sweepAndShrink } from '../../app/judge/sweep-and-shrink.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { SweepCoverage, SweepResult, SweepSpec } from '../../app/model/protocol/sweep-types.ts'
import { sampleEvenlyFromGroups } from '../../app/simulation/judging/sweep/sampling.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { runCommand } from '../support/run-command.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { createTestFolder, writeFiles } from '../support/temporary-files.ts'

function shipped(id: string, scenario: string): RunSpec {
  const lab = readLabFiles(path.join(repositoryRoot, 'patterns'), id)
  return { lab, variant: 'pattern', scenario, seed: 1, knobs: {} }
}

async function sweep(
  base: RunSpec,
  options: Partial<SweepSpec> = {},
  parts = 1,
): Promise<SweepResult & { coverage: SweepCoverage }> {
  const spec: SweepSpec = { base, mode: 'crash-points', seeds: 1, ...options }
  const { result } = await sweepAndShrink(supervisor, spec, parts).done
  expect(result.error).toBeNull()
  return { ...result, coverage: result.coverage! }
}

function runsByTarget({ targets }: SweepCoverage): Record<string, number | string> {
  return Object.fromEntries(targets.map(({ target, runs, skipped }) => [target, skipped ?? runs]))
}

/** The first shop keeps the stock in memory and makes no SDK call. */
const shopFiles = {
  'lab.ts': `import { constant, lab, scenario } from 'orrery'
    const load = [1, 2].map((n) =>
      constant({ to: 'shop#' + n, method: 'buy', rate: 10, startMs: 380 + 50 * n, count: 25 }))
    export default lab({
      services: { shop: { replicas: 2 } },
      links: [{ from: 'shop', to: 'shop', latencyMs: [2, 6] }],
      scenarios: { lamps: scenario({ title: 'Lamps', about: 'A test.', endMs: 4_000, load }) },
    })`,
  'checks.ts': `import { always } from 'orrery'
    export default [always('no more is sold than there is', (run) => {
      const { length } = run.requests().filter(({ outcome, result }) => outcome === 'ok' && result)
      return length > 20 ? { because: length + ' of 20 lamps were sold' } : undefined
    })]`,
  'services/shop.ts': `import { call, handle, instances, self } from 'orrery'
    const owner = instances('shop')[0]!
    let left = 20
    const take = () => left-- > 0
    handle('take', take)
    handle('buy', () => (self.instance === owner ? take() : call(owner, 'take')))`,
}
const stockInMemory: RunSpec = {
  lab: { id: 'shop', files: shopFiles },
  variant: 'pattern',
  scenario: 'lamps',
  seed: 1,
  knobs: {},
}

test('an instance without SDK calls is crashed, and the finding can be reproduced', async () => {
  const { shrunk, coverage } = await sweep(stockInMemory)
  const oversold = shrunk.find(({ check }) => check === 'no more is sold than there is')!
  expect(oversold.faults).toMatchObject([{ kind: 'crash', target: 'shop#1' }])
  expect(coverage.schedules).toMatchObject({ skippedByLimit: 0, skippedByStop: 0 })
  for (const { runs, points } of coverage.targets) expect(runs).toBe(points)

  const again = { ...stockInMemory, withoutScenarioFaults: true, faults: oversold.faults }
  const { result } = await supervisor.run(again).done
  expect(result.fingerprint).toBe(oversold.fingerprint)
  expect(result.checks.find(({ name }) => name === oversold.check)?.held).toBe(false)
}, 120_000)

test('crashes at SDK calls miss that instance, and the result says so', async () => {
  const { violations, coverage } = await sweep(stockInMemory, { crashes: 'calls' })
  expect(violations).toBe(0)
  expect(runsByTarget(coverage)).toEqual({
    broker: 'unused',
    'shop#1': 'calls-only',
    'shop#2': 50,
  })
}, 120_000)

/** The shop has one instance at the start and at the end, and a second one in between. */
const scaledFiles = {
  'lab.ts': `import { constant, lab, scenario } from 'orrery'
    const load = [constant({ to: 'shop', method: 'buy', rate: 10, count: 6 })]
    export default lab({
      services: { shop: {}, scaler: {} },
      scenarios: { lamps: scenario({ title: 'Lamps', about: 'A test.', endMs: 2_000, load }) },
    })`,
  'checks.ts': `import { always } from 'orrery'
    export default [always('nothing crashes', (run) =>
      run.events('crash').map(({ instance }) => ({ because: instance })))]`,
  'services/shop.ts': `import { handle, sleep } from 'orrery'
    handle('buy', () => sleep(1))`,
  'services/scaler.ts': `import { platform, sleep } from 'orrery'
    void platform.start('shop').then((name) => sleep(300).then(() => platform.stop(name)))`,
}

test.each(['calls', 'all'] as const)(
  'a sweep of %s numbers the first instance if the service ever had a second one',
  async (crashes) => {
    const base = { ...stockInMemory, lab: { id: 'shop', files: scaledFiles } }
    const { coverage } = await sweep(base, { crashes, services: ['shop'], max: 2 })
    const targets = Object.keys(runsByTarget(coverage))
    expect(targets.filter((name) => name.startsWith('shop'))).toEqual(['shop#1', 'shop#2'])
  },
)

test('a stored replay keeps a crash target without a number', async () => {
  const faults = [{ kind: 'crash', target: 'shop', when: { side: 'after', call: 1 } }]
  const settings = { lab: 'shop', variant: 'pattern', scenario: 'lamps', seed: 1, faults }
  const outcome = { shipped: '0'.repeat(16), fingerprint: 'f'.repeat(64), events: 3 }
  const stored = { orrery: 1, simulation: 10, knobs: {}, ...settings, ...outcome }
  const replay = parseReplay(JSON.stringify(stored)) as Replay
  expect(replay).toMatchObject({ faults })
  const spec = replayToRunSpec(replay, { id: 'shop', files: scaledFiles }) as RunSpec
  const done = await supervisor.run(spec).done
  expect(done.faults).toEqual(faults)
  expect(done.result.checks).toMatchObject([{ count: 1, witness: { because: 'shop' } }])
})

test('a limited sweep is spread over instances, databases, and the broker', async () => {
  const base = shipped('transactional-outbox', 'crash-between')
  const { coverage, limited, unfinished } = await sweep(base, { max: 10 })
  expect(runsByTarget(coverage)).toEqual({
    broker: 2,
    'database/order': 2,
    'database/shipping': 2,
    order: 2,
    shipping: 2,
  })
  expect([limited, unfinished]).toEqual([true, null])
  const points = coverage.targets.reduce((sum, target) => sum + target.points!, 0)
  expect(coverage.schedules).toMatchObject({ available: points, skippedByLimit: points - 10 })

  const selected = await sweep(base, { max: 3, services: ['order'] })
  expect(runsByTarget(selected.coverage)).toEqual({
    broker: 1,
    'database/order': 1,
    'database/shipping': 'not-selected',
    order: 1,
    shipping: 'not-selected',
  })
}, 120_000)

test('an instance that starts during the run is crashed', async () => {
  const faults = [{ kind: 'start', service: 'shop', atMs: 2_000 }] as const
  const { coverage } = await sweep({ ...stockInMemory, faults }, { max: 30 })
  // It crashes after its startup and at the three evenly spaced times that follow.
  expect(runsByTarget(coverage)['shop#3']).toBe(4)
}, 120_000)

test.each([
  ['crash-points', 1],
  ['crash-points', 5],
  ['messages', 1],
  ['orders', 2],
  ['mix', 1],
  ['seeds', 30],
] as const)(
  'the coverage of %s with %i seeds is the same in one process and in two',
  async (mode, seeds) => {
    const base = stockInMemory
    const one = await sweep(base, { mode, seeds, max: 25 })
    const two = await sweep(base, { mode, seeds, max: 25 }, 2)
    expect(two.coverage).toEqual(one.coverage)
    expect(one.coverage.schedules.planned).toBe(one.schedules)
    expect(one.coverage.scenarioFaults).toBe(mode === 'seeds')
    if (mode === 'mix') return
    expect(one.coverage.schedules.skippedByLimit).toBeGreaterThan(0)
    expect(Object.values(runsByTarget(one.coverage))).not.toContain('limit')
  },
  120_000,
)

test('a stopped sweep reports the schedules that it did not reach', async () => {
  const spec: SweepSpec = { base: stockInMemory, mode: 'crash-points', seeds: 100_000 }
  const work = sweepAndShrink(supervisor, spec, 1, ({ type }) => {
    if (type === 'sweep-progress') work.stop()
  })
  const { error, coverage, schedules } = (await work.done).result
  expect(error?.code).toBe('stopped')
  expect(coverage!.seeds.tried).toBeLessThan(100_000)
  expect(coverage!.schedules.skippedByStop).toBe(coverage!.schedules.planned! - schedules)
}, 120_000)

test('the command line prints what was and was not tried', async () => {
  const folder = createTestFolder('orrery-sweep-')
  writeFiles(folder, shopFiles)
  const sweepArgs = ['sweep', folder, '--crash-points']
  const { out } = await runCommand(...sweepArgs, '--max', '1')
  expect(out).toMatch(/^ {4}shop#2 +1 of \d+ points$/m)
  expect(out).toContain('shop#1: skipped because of --max.')
  expect(out).toContain('broker: not used in this run.')
  const wrong = await runCommand(...sweepArgs, '--crashes', 'some')
  expect(wrong.error).toContain('--crashes must be "all" or "calls", but it is "some".')
}, 120_000)

test('a sample gives the unused share of a small group to the others and spans each group', () => {
  const range = (length: number): number[] => Array.from({ length }, (_, index) => index)
  const sample = sampleEvenlyFromGroups([range(1_000), [], range(2), range(100)], 22, 1)
  expect(sample.map(({ length }) => length)).toEqual([10, 0, 2, 10])
  expect(sample[0]!.map((item) => Math.floor(item / 100))).toEqual(range(10))
})
