/** `npm run test:changed` runs the changed labs and the tests that are near recent changes. */
import { selectionOptions, selectionUsage, selectSteps } from './selected-steps.mjs'
import { exitWithUsageError, parseCommandLine, runSteps } from './test-steps.mjs'

const usage = `npm run test:changed -- ${selectionUsage} [--bail]`
const { values, positionals } = parseCommandLine(usage, {
  ...selectionOptions,
  bail: { type: 'boolean' },
})
if (positionals.length > 0) exitWithUsageError(`test:changed takes no names.\nUsage: ${usage}`)

const steps = selectSteps('changed', values)
if (steps !== null) await runSteps(steps, values.bail)
