/**
 * `npm test` runs the static checks, the unit and integration tests, every lab, and the browser
 * tests that are tagged `@smoke`. A failed step does not stop later steps, except with `--bail`.
 * `--all-browser-tests` adds the remaining browser tests.
 */
import {
  createBrowserStep,
  createVitestStep,
  exitWithUsageError,
  listStaticSteps,
  parseCommandLine,
  runSteps,
} from './test-steps.mjs'

const usage = 'npm test -- [--bail] [--all-browser-tests]'
const { values, positionals } = parseCommandLine(usage, {
  bail: { type: 'boolean' },
  'all-browser-tests': { type: 'boolean' },
})
if (positionals.length > 0)
  exitWithUsageError('npm test takes no names. Use npm run test:lab or npm run test:full for that.')

const bail = values.bail ? ['--bail=1'] : []
const suite = { ORRERY_SUITE: 'quick' }
await runSteps(
  [
    createVitestStep('labs', ['--project=labs', ...bail], suite),
    ...listStaticSteps(),
    createVitestStep(
      'unit and integration tests',
      ['--project=!labs', '--tagsFilter=!slow', ...bail],
      suite,
    ),
    createBrowserStep(values['all-browser-tests'] ? [] : ['--grep=@smoke']),
  ],
  values.bail,
)
