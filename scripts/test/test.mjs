/**
 * `npm test` runs the static checks, the unit tests, one run of every lab, the quick tests of the
 * labs and the repository, and the window test that is tagged `@smoke`. `--ci` adds Knip, the
 * cheap files, and a selection of the others. Only with `--bail` does a failure stop later steps.
 */

import { selectionOptions, selectionUsage, selectSteps } from './selected-steps.mjs'
import { getSampleSeed, listCheapFiles } from './test-plan.mjs'
import {
  createBrowserStep,
  createBuildStep,
  createVitestStep,
  exitWithUsageError,
  listStaticSteps,
  parseCommandLine,
  runSteps,
  unusedCodeStep,
} from './test-steps.mjs'

const usage = `npm test -- [--bail] [--ci ${selectionUsage}]`
const { values, positionals } = parseCommandLine(usage, {
  ...selectionOptions,
  bail: { type: 'boolean' },
  ci: { type: 'boolean' },
})
if (positionals.length > 0)
  exitWithUsageError('npm test takes no names. Use npm run test:lab or npm run test:full for that.')
const misplaced = Object.keys(selectionOptions).find((name) => name in values && !values.ci)
if (misplaced) exitWithUsageError(`--${misplaced} requires --ci.\nUsage: ${usage}`)

/** @param {Iterable<import('./test-steps.mjs').Step>} selectedSteps */
function* generateSteps(selectedSteps) {
  yield* listStaticSteps()
  yield createVitestStep(
    'unit tests, labs, and integration tests',
    ['--tagsFilter=!slow', ...(values.bail ? ['--bail=1'] : [])],
    { ORRERY_SUITE: 'quick' },
  )
  yield createBuildStep('app')
  yield createBrowserStep(['--grep=@smoke'], { ORRERY_SUITE: 'quick' })
  if (!values.ci) return
  yield unusedCodeStep
  yield createVitestStep('cheap files', listCheapFiles(), { ORRERY_SUITE: 'full' })
  yield* selectedSteps
}

process.stdout.write(`ORRERY_SAMPLE_SEED=${getSampleSeed()}\n`)
if (values.plan)
  process.stdout.write(
    `npm test, Knip, and these files always run:\n  ${listCheapFiles().join('\n  ')}\n\n`,
  )
const selectedSteps = values.ci ? selectSteps('ci', values) : []
if (selectedSteps !== null) await runSteps(generateSteps(selectedSteps), values.bail)
