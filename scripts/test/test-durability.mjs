/**
 * `npm run test:durability [-- CYCLES]` kills Orrery 1,000 times while it writes every kind of user
 * data, and then verifies the files. `npm test` runs 20 cycles.
 */
import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../..', import.meta.url))
const vitest = path.join(root, 'node_modules', 'vitest', 'vitest.mjs')
const env = { ...process.env, ORRERY_KILLS: process.argv[2] ?? '1000' }
const args = [vitest, 'run', 'tests/integration/durability.test.ts']
process.exitCode =
  spawnSync(process.execPath, args, {
    cwd: root,
    stdio: 'inherit',
    env,
  }).status ?? 1
