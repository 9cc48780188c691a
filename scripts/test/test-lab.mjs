/**
 * `npm run test:lab -- ID…` verifies the parts of labs that differ from a commit, and renews their
 * records. Without an ID, it selects the labs that differ.
 */

import { findBranchPoint, readChanges } from './recent-changes.mjs'
import { listChangedLabs } from './select-units.mjs'
import { labFile } from './test-plan.mjs'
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

const usage = 'npm run test:lab -- [ID…] [--base COMMIT] [--thorough] [--renew] [--fingerprints]'
const { values, positionals } = parseCommandLine(usage, {
  base: { type: 'string' },
  thorough: { type: 'boolean' },
  renew: { type: 'boolean' },
  fingerprints: { type: 'boolean' },
})
requireLabs(positionals)

const base = findBranchPoint(root, values.base)
if (base === null && values.base !== undefined)
  exitWithUsageError(`--base "${values.base}" is not a commit that shares history with HEAD.`)

function selectLabs() {
  if (positionals.length > 0) return positionals
  if (values.renew || values.fingerprints) return listLabs()
  const history = readChanges(root, base ?? 'HEAD')
  const changed = 'error' in history ? [] : listChangedLabs(history.changes, listLabs())
  if (changed.length > 0) return changed
  return exitWithUsageError(`No lab has changed, so name one.\nUsage: ${usage}`)
}

const labs = selectLabs()
const environment = {
  ORRERY_SUITE: values.thorough ? 'thorough' : 'full',
  ORRERY_LABS: labs.join(','),
  ORRERY_BASE: base ?? '',
  ORRERY_RENEW: values.renew ? 'always' : 'changed-code',
}
await runSteps(
  values.fingerprints
    ? [createVitestStep('golden runs', [labFile], { ...environment, ORRERY_RENEW: 'fingerprints' })]
    : [...listStaticSteps(labs), createVitestStep('labs', [labFile], environment)],
)
