/**
 * `npm run test:durability [-- CYCLES]`: kills Orrery's writing a thousand times, in the middle of
 * every kind of file a reader has, and reads all of it back. `npm test` does it twenty times.
 */
import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)))
const vitest = path.join(root, 'node_modules', 'vitest', 'vitest.mjs')
const env = { ...process.env, ORRERY_KILLS: process.argv[2] ?? '1000' }
const parameters = [vitest, 'run', 'tests/integration/durability.test.ts']
process.exitCode = spawnSync(process.execPath, parameters, {
  cwd: root,
  stdio: 'inherit',
  env,
}).status
