/** Plans, prints, and runs the selection of `.ci/run` and `npm run test:changed`. */
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { countCommits, readChanges } from './recent-changes.mjs'
import { createScheduler, selectUnits } from './select-units.mjs'
import { getSampleSeed } from './test-plan.mjs'
import { createBuildStep, exitWithUsageError, root } from './test-steps.mjs'
import { getRemainingSeconds, setDeadline } from './test-time-limit.mjs'
import { createUnitsStep, defaultJobs } from './test-units.mjs'

/** @import { PlannedUnit } from './select-units.mjs' */

export const selectionUsage = '[--base COMMIT] [--minutes N] [--plan]'
export const selectionOptions = /** @type {const} */ ({
  base: { type: 'string' },
  minutes: { type: 'string' },
  plan: { type: 'boolean' },
})

/** Only `--plan` uses this estimate of the installation and of the steps that always run. */
const fixedCiSeconds = 660
/** A batch takes units ahead of their turn, so a longer one would displace the other rules. */
const maxBatchSeconds = 120
const omissionsFile = 'out/omitted-tests.txt'

/** @param {string} text */
const print = (text) => process.stdout.write(`${text}\n`)

/**
 * Lists the units that did not finish in a file, and returns the lines of a summary.
 * @param {readonly PlannedUnit[]} units
 * @param {readonly string[]} finished
 */
function reportOmissions(units, finished) {
  const omitted = units.filter(({ name }) => !finished.includes(name))
  const lines = omitted.map(({ name, reason }) => `${name} (${reason})\n`)
  mkdirSync(path.join(root, 'out'), { recursive: true })
  writeFileSync(path.join(root, omissionsFile), lines.join(''))
  if (lines.length === 0) return []
  return [`Omitted ${lines.length} units for lack of time. ${omissionsFile} lists them.`]
}

/**
 * @param {readonly PlannedUnit[]} units
 * @param {number} seconds
 */
function printPlan(units, seconds) {
  let remainingSeconds = seconds
  const takeUnit = createScheduler(units, () => remainingSeconds)
  const planned = []
  for (let unit = takeUnit(); unit !== undefined; unit = takeUnit()) {
    print(`  ${unit.name} (${unit.reason})`)
    planned.push(unit.name)
    remainingSeconds -= unit.seconds / defaultJobs
  }
  reportOmissions(units, planned).forEach(print)
}

/**
 * Returns the steps. With `--plan`, it prints the plan and returns null.
 * @param {'ci' | 'changed'} command
 * @param {{ base?: string, minutes?: string, plan?: boolean, bail?: boolean }} options
 * @returns {import('./test-steps.mjs').Step[] | null}
 */
export function selectSteps(command, { base, minutes, plan, bail = false }) {
  const isCi = command === 'ci'
  const seconds = 60 * Number(minutes ?? (isCi ? 29 : 5))
  if (!(seconds >= 60 && seconds <= 86_400))
    exitWithUsageError(`--minutes must be a number from 1 to 1440, but it is "${minutes}".`)
  const history = readChanges(root, base)
  if ('error' in history) return exitWithUsageError(history.error)
  print(history.summary)
  const commitNumber = countCommits(root) ?? getSampleSeed()
  const units = selectUnits(isCi, history.changes, commitNumber)
  if (plan) {
    printPlan(units, seconds - (isCi ? fixedCiSeconds : 0))
    return null
  }
  const startedMs = Number(process.env.ORRERY_CI_STARTED_SECONDS) * 1_000 || performance.timeOrigin
  const runSelection = async () => {
    setDeadline(startedMs + seconds * 1_000)
    /** @type {string[]} */
    const finished = []
    const result = await createUnitsStep('selection', createScheduler(units, getRemainingSeconds), {
      bail,
      getBatchSeconds: () => Math.min(maxBatchSeconds, getRemainingSeconds()),
      onFinish: ({ name }) => void finished.push(name),
    })()
    return { ...result, remarks: reportOmissions(units, finished) }
  }
  return [createBuildStep('app'), runSelection]
}
