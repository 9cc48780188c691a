/**
 * `npm run test:deep [-- lab …]` tests each lab on 1,000 seeds, with a crash at every SDK call, and
 * with every knob at its minimum and maximum. It runs all of `orrery verify` on each lab whose
 * lesson lists terms. Without arguments, it also compares the engine with the reference simulator
 * on 10,000 programs. `npm test` runs a sample of the same tests.
 */
import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)))
const vitest = path.join(root, 'node_modules', 'vitest', 'vitest.mjs')
const labs = process.argv.slice(2)
const files = ['patterns', 'exercises', 'knobs', 'verify'].map(
  (name) => `tests/labs/${name}.test.ts`,
)
if (labs.length === 0) files.push('tests/reference-model/reference.test.ts')
const nameFilter = labs.length === 0 ? [] : ['-t', `^(${labs.join('|')})[ :]`]
// The files run sequentially because each one already uses all cores.
const args = [vitest, 'run', ...files, '--no-file-parallelism', ...nameFilter]
const env = { ...process.env, ORRERY_DEEP: '1' }
process.exitCode =
  spawnSync(process.execPath, args, {
    cwd: root,
    stdio: 'inherit',
    env,
  }).status ?? 1
