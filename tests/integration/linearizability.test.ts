/** Runs the linearizability check from the manual in a lab. */

import { expect, test } from 'vitest'
import { supervisor } from '../support/shared-supervisor.ts'
import { readRepositoryFile } from '../support/source-files.ts'

const example = /## Linearizability[^`]*`[^`]*`[^`]*```ts\n([\s\S]*?)```/.exec(
  readRepositoryFile('docs/author/checks.md'),
)![1]!
const checks = `import { always, checkLinearizability } from 'orrery'
${example.replace(/^always\(/m, 'const check = always(')}
export default [check]`

const store = `import { handle } from 'orrery'
const values = new Map()
handle('put', ({ key, value }) => void values.set(key, value))
handle('get', ({ key }) => ({ value: values.get(key) ?? null }))`

const defineLab = (replicas: number) => `import { lab, poisson, scenario } from 'orrery'
const payload = (n, chance) => ({ key: chance.pick(['a', 'b']), value: n })
const load = ['put', 'get'].map((method) => poisson({ to: 'store', method, rate: 100, payload }))
export default lab({
  services: { store: { replicas: ${replicas} } },
  scenarios: { mixed: scenario({ title: 'Mixed', about: 'Mixed', endMs: 1_000, load }) },
})`

test.each([
  [1, true],
  [2, false],
])('judges a store with %i unsynchronized replicas', async (replicas, held) => {
  const files = { 'lab.ts': defineLab(replicas), 'checks.ts': checks, 'services/store.ts': store }
  const spec = { lab: { id: 'store', files }, variant: 'pattern', scenario: 'mixed', knobs: {} }
  const { result } = await supervisor.run({ ...spec, seed: 1 }).done
  expect(result.error).toBeNull()
  expect(result.checks).toMatchObject([{ judged: true, held }])
  if (!held) expect(result.checks[0]!.witness!.because).toMatch(/on [ab] explains this get/)
})
