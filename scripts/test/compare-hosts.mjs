/**
 * `compare-hosts.mjs [--all-scenarios] [--jobs N] [--attempts N] [--time-scale N] [LAB…]`
 * compares the invariants of labs in the simulation and on real servers. It exits with code 1 if
 * the hosts disagree. Run it on an idle computer, because unplanned timeouts can change the
 * outcome.
 */
import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { compareHosts } from './host-comparison.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const { values, positionals: labs } = parseArgs({
  allowPositionals: true,
  options: {
    'all-scenarios': { type: 'boolean', default: false },
    jobs: { type: 'string', default: '1' },
    attempts: { type: 'string', default: '2' },
    'time-scale': { type: 'string', default: '1' },
  },
})
const counts = [values.jobs, values.attempts, values['time-scale']].map(Number)
const [jobs = 0, attempts = 0, timeScale = 0] = counts
if (!counts.every((count) => Number.isInteger(count) && count > 0)) {
  process.stderr.write('--jobs, --attempts, and --time-scale must be positive integers.\n')
  process.exit(2)
}

execFileSync(process.execPath, ['scripts/build.mjs', '--quiet', 'workers'], {
  cwd: root,
  stdio: 'inherit',
})
const options = { root, labs, allScenarios: values['all-scenarios'], jobs, attempts, timeScale }
process.exitCode = (await compareHosts(options)) ? 0 : 1
