/**
 * `npm run test:cleanup [-- RUNS]` kills 20 runs on real servers at random moments, and verifies
 * that no process, folder, database, role, queue, or exchange remains. `npm test` kills two.
 */
import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../..', import.meta.url))
const vitest = path.join(root, 'node_modules', 'vitest', 'vitest.mjs')
const env = { ...process.env, ORRERY_KILLS: process.argv[2] ?? '20' }
const args = [vitest, 'run', '--reporter=verbose', 'tests/servers/cleanup.test.ts']
process.exitCode =
  spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit', env }).status ?? 1
