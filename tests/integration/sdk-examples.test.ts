/** The examples of loads and checks in the SDK reference work in a new lab. */

import { expect, test } from 'vitest'
import { blankLabFiles } from '../../app/model/lab/lab-templates.ts'
import { buildSdkReference } from '../../scripts/build/sdk-reference.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'

const reference = buildSdkReference(repositoryRoot)
const loads = ['constant', 'poisson', 'burst', 'ramp', 'closedLoop']
const checks = ['always', 'eventually', 'sometimes', 'atMost', 'sql', 'compare']

/** The example precedes the signature. */
function readExample(name: string): string {
  const { markdown } = reference.find(({ id }) => id === name)!
  const [example = '', signature] = markdown.match(/(?<=```ts\n)[\s\S]*?(?=\n```)/g) ?? []
  expect(signature, name).toContain(`function ${name}`)
  return example
}

async function run(changes: Record<string, string>) {
  const lab = { id: 'my-lab', files: { ...blankLabFiles, ...changes } }
  const spec = { lab, variant: 'pattern', scenario: 'steady', seed: 1, knobs: {} }
  const { result } = await supervisor.run(spec).done
  expect(result.error).toBeNull()
  return result
}

test('the check of a new lab passes, and fails if the worker loses an order', async () => {
  const passed = await run({})
  expect(passed.checks).toMatchObject([{ judged: true, held: true }])
  expect(passed.remarks).toEqual([])
  const worker = blankLabFiles['services/worker.ts']!.replace(
    "await pool.query('insert",
    "if (id !== 'order-3') $&",
  )
  const failed = await run({ 'services/worker.ts': worker })
  expect(failed.checks[0]!.witness?.because).toBe('order-3 was accepted, but never stored.')
}, 60_000)

test('a new lab has no unhandled error if its broker or its database crashes', async () => {
  const definition = blankLabFiles['lab.ts']!.replace('untilMs: 2_000', 'count: 1')
  const lab = { id: 'my-lab', files: { ...blankLabFiles, 'lab.ts': definition } }
  const base = { lab, variant: 'pattern', scenario: 'steady', seed: 1, knobs: {} }
  const { result } = await supervisor.sweep({ base, mode: 'crash-points', seeds: 1 }).done
  expect(result).toMatchObject({ violations: 0, error: null })
  expect(result.schedules).toBeGreaterThan(10)
  expect(result.warnings ?? []).toEqual([])
}, 120_000)

test('every example of a check holds', async () => {
  const source = `import { ${checks} } from 'orrery'\nexport default [${checks.map(readExample)}]`
  const knobs = "knobs: { rate: { about: 'Orders', unit: '/s', min: 1, max: 10, default: 5 } },"
  const definition = blankLabFiles['lab.ts']!.replace('scenarios:', `${knobs} $&`)
  const result = await run({ 'checks.ts': source, 'lab.ts': definition })
  expect(result.checks.filter(({ judged, held }) => judged && held)).toHaveLength(5)
}, 60_000)

test('every example of a load runs', async () => {
  const definition = blankLabFiles['lab.ts']!.replace('poisson,', `${loads},`).replace(
    /load: \[[\s\S]*?\n {6}\]/,
    () => `load: [${loads.map(readExample)}]`,
  )
  const source = `import { sometimes } from 'orrery'
    export default ['GET /health', 'POST /orders', 'GET /orders/:id', 'GET /'].map((route) =>
      sometimes(route, (run) => (run.requests(route).length > 0 ? { because: route } : undefined)))`
  const result = await run({ 'lab.ts': definition, 'checks.ts': source })
  expect(result.checks.map(({ held }) => held)).toEqual([true, true, true, true])
}, 60_000)

test('a check that misspells its route gets a warning', async () => {
  const source = blankLabFiles['checks.ts']!.replace('POST /orders', 'POST /order')
  expect((await run({ 'checks.ts': source })).remarks).toMatchObject([
    {
      file: 'checks.ts',
      line: 8,
      message: expect.stringContaining('Did you mean `POST /orders`?'),
    },
  ])
}, 60_000)
