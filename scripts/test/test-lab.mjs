/**
 * `npm run test:lab -- ID…` checks labs and renews their verification records. It repeats only the
 * stages whose inputs have changed. `--stale` selects every lab whose record is out of date.
 * `--engine-changed` accepts new fingerprints of unchanged labs, and selects all labs by default.
 * `--regrade` also grades the unchanged exercises, after a correction to the grader.
 */
import { runnerImport } from 'vite'
import {
  createVitestStep,
  exitWithUsageError,
  listLabs,
  listStaticSteps,
  parseCommandLine,
  requireLabs,
  root,
  runSteps,
} from './test-steps.mjs'

const usage = 'npm run test:lab -- ID… | --stale | [ID…] --engine-changed | [ID…] --regrade'
const { values, positionals } = parseCommandLine(usage, {
  regrade: { type: 'boolean' },
  stale: { type: 'boolean' },
  'engine-changed': { type: 'boolean' },
})
requireLabs(positionals)

async function selectLabs() {
  if (positionals.length > 0) return positionals
  if (values['engine-changed'] || values.regrade) return listLabs()
  if (!values.stale) exitWithUsageError(`The lab ID is missing.\nUsage: ${usage}`)
  /** @type {{ module: typeof import('../../tests/labs/verification/stage-inputs.ts') }} */
  const { module } = await runnerImport(`${root}/tests/labs/verification/stage-inputs.ts`, { root })
  return module.listStaleLabs().map(({ id }) => id)
}

const labs = await selectLabs()
const files = ['structure', 'solution-types', 'verify'].map((name) => `tests/labs/${name}.test.ts`)
const environment = {
  ORRERY_SUITE: 'lab',
  ORRERY_LABS: labs.join(','),
  ORRERY_REGRADE: values.regrade ? '1' : '',
  ORRERY_ENGINE_CHANGED: values['engine-changed'] ? '1' : '',
}
if (labs.length === 0) process.stdout.write('Every record is current.\n')
else await runSteps([...listStaticSteps(labs), createVitestStep('labs', files, environment)])
