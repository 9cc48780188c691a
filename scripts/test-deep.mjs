/**
 * `npm run test:deep [-- lab …]`: what a lab has to fulfil, tried on a thousand seeds, with a crash
 * at every call, and with every knob at its ends; without a lab also the engine against the simple
 * simulator, on ten thousand programs. `npm test` does as much of it as it has time for.
 */
import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)))
const vitest = path.join(root, 'node_modules', 'vitest', 'vitest.mjs')
const labs = process.argv.slice(2)
const files = ['patterns', 'exercises', 'knobs'].map((name) => `tests/labs/${name}.test.ts`)
if (labs.length === 0) files.push('tests/reference-model/reference.test.ts')
const only = labs.length === 0 ? [] : ['-t', `^(${labs.join('|')})[ :]`]
// One file after another: each keeps all cores busy.
const parameters = [vitest, 'run', ...files, '--no-file-parallelism', ...only]
const env = { ...process.env, ORRERY_DEEP: '1' }
process.exitCode = spawnSync(process.execPath, parameters, {
  cwd: root,
  stdio: 'inherit',
  env,
}).status
