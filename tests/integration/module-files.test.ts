/** Runs code with modules through grading and the command line. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import type { Edit } from '../../app/model/sdk/orrery.d.ts'
import { applyExerciseEdits } from '../../app/simulation/judging/exercise/apply-edits.ts'
import { createProgramSpec } from '../libraries/run-program.ts'
import { runCommand } from '../support/run-command.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { createTestFolder } from '../support/temporary-files.ts'

const exercises = `import { always, exercise } from 'orrery'
export default [exercise({
  id: 'triple', title: 'Triple the input', task: 'Triple it.', scenario: 'calls', variant: 'starter',
  check: always('the first result is 3', (run) => {
    const { result } = run.requests()[0]
    return result === 3 ? undefined : { because: 'the result is ' + result }
  }),
  solution: [
    { file: 'lib/three.ts', find: '', put: 'export const three = 3' },
    { file: 'lib/factor.ts', find: 'export const factor = 2', put: "export { three as factor } from './three.ts'" },
  ],
})]`

test("grades a variant's module, a wrong edit to it, and a solution that adds a module", async () => {
  const { lab: base } = createProgramSpec({
    'app.ts': `import { handle } from 'orrery'
import { factor } from './lib/factor.ts'
handle('go', (n: number) => n * factor)`,
    'lib/factor.ts': 'export const factor = 1',
  })
  const added = { 'exercises.ts': exercises, 'starter/lib/factor.ts': 'export const factor = 2' }
  const lab = { ...base, files: { ...base.files, ...added } }
  const grade = async (edits: readonly Edit[]) => {
    const code = applyExerciseEdits(resolveVariantFiles(lab.files, 'starter')!, edits)
    const { verdict } = await supervisor.grade({ lab, exercise: 'triple', code }).done
    return verdict.solved ? 'solved' : (verdict.error?.message ?? verdict.failed?.because)
  }
  expect(await grade([])).toBe('the result is 2')
  expect(await grade([{ file: 'lib/factor.ts', find: '2', put: '4' }])).toBe('the result is 4')
  const { solutions = [] } = await supervisor.describe(lab)
  expect(await grade(solutions[0]!.edits)).toBe('solved')
})

test('a run with --code saves its modules in a replay that is reproduced', async () => {
  const folder = createTestFolder('orrery-modules-')
  mkdirSync(path.join(folder, 'lib'))
  const service = `import { createServer } from 'node:http'
import { reserve } from './lib/stock.ts'
createServer((_, response) => response.end(JSON.stringify(reserve()))).listen(process.env.PORT)`
  writeFileSync(path.join(folder, 'inventory.ts'), service)
  writeFileSync(path.join(folder, 'lib/stock.ts'), "export const reserve = () => 'reserved'")
  const file = path.join(folder, 'run.orrery')
  const run = await runCommand('run', 'retry', '--code', folder, '--save', file)
  expect(run.code, run.error).toBe(0)
  const text = readFileSync(file, 'utf8')
  expect(Object.keys(JSON.parse(text).code)).toEqual(['inventory.ts', 'lib/stock.ts'])
  expect(await runCommand('replay', file, '--approve-code')).toMatchObject({
    code: 0,
    out: expect.stringMatching(/identical/i),
  })
  writeFileSync(file, text.replace("'reserved'", "'sold out'"))
  expect((await runCommand('replay', file, '--approve-code')).out).toMatch(/diverge|differ/i)
})
