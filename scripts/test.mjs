/**
 * `npm test` runs the static checks, the unit tests, one run of every lab, the integration tests
 * that `test-plan.mjs` names, and the window test that is tagged `@smoke`. `--ci` adds Knip and
 * this commit's share of all other tests. Only with `--bail` does a failure stop the later steps.
 */
import { getSampleSeed, planRotation } from './test-plan.mjs'
import {
  createBrowserStep,
  createVitestStep,
  exitWithUsageError,
  listStaticSteps,
  parseCommandLine,
  runSteps,
  unusedCodeStep,
} from './test-steps.mjs'
import { listUnitSteps } from './test-unit-steps.mjs'

const usage = 'npm test -- [--bail] [--ci] [--all-browser-tests]'
const { values, positionals } = parseCommandLine(usage, {
  bail: { type: 'boolean' },
  ci: { type: 'boolean' },
  'all-browser-tests': { type: 'boolean' },
})
if (positionals.length > 0)
  exitWithUsageError('npm test takes no names. Use npm run test:lab or npm run test:full for that.')

const seed = getSampleSeed()
const share = values.ci ? planRotation()(seed) : []
process.stdout.write(`ORRERY_SAMPLE_SEED=${seed}\n`)
for (const { kind, name } of share) process.stdout.write(`  ${kind}: ${name}\n`)

await runSteps(
  [
    ...listStaticSteps(),
    createVitestStep(
      'unit tests, labs, and integration tests',
      ['--tagsFilter=!slow', ...(values.bail ? ['--bail=1'] : [])],
      { ORRERY_SUITE: 'quick' },
    ),
    createBrowserStep(values['all-browser-tests'] ? [] : ['--grep=@smoke']),
    ...(values.ci ? [unusedCodeStep, ...listUnitSteps(share, 'required and rotating tests')] : []),
  ],
  values.bail,
)
