/** Plans, prints, and runs the selection of `.ci/run` and `npm run test:changed`. */
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { getSampleSeed, isRequired, listSelectableUnits } from '../test-plan.mjs'
import { createBuildStep, exitWithUsageError, root } from '../test-steps.mjs'
import { getRemainingSeconds, setDeadline } from '../test-time-limit.mjs'
import { createUnitsStep, defaultJobs } from '../test-units.mjs'
import { createAffectedUnitFinder } from './affected-units.mjs'
import { orderAffectedUnits, orderChangedLabs, rotateUnits, shuffleUnits } from './order-units.mjs'
import { countCommits, readChanges } from './recent-changes.mjs'
import { createScheduler } from './schedule.mjs'

/** @import { Phase } from './schedule.mjs' */

export const selectionUsage = '[--base COMMIT] [--minutes N] [--plan]'
export const selectionOptions = /** @type {const} */ ({
  base: { type: 'string' },
  minutes: { type: 'string' },
  plan: { type: 'boolean' },
})

/** Only `--plan` uses this estimate of the installation and of the steps that always run. */
const fixedCiSeconds = 540
const printedOmissionCount = 12
const omissionsFile = 'out/omitted-tests.txt'

/** @param {string} text */
const print = (text) => process.stdout.write(`${text}\n`)

/**
 * In CI, the rotation has a quarter of the time. It includes the changed labs and the affected
 * tests that did not fit. It does not come at the end, because a long unit could then never start,
 * so the time after it returns to the earlier phases.
 * @param {boolean} isCi
 * @param {readonly import('./recent-changes.mjs').Change[]} changes
 * @param {boolean} hasBase Without a base, most of the changes have been tested before.
 * @param {number} commitNumber Selects the units with which the rotation begins.
 * @returns {Phase[]}
 */
export function planPhases(isCi, changes, hasBase, commitNumber) {
  const selectable = listSelectableUnits(isCi)
  const units = shuffleUnits(selectable, getSampleSeed())
  const labs = new Map(units.flatMap((unit) => (unit.kind === 'labs' ? [[unit.name, unit]] : [])))
  /** @type {(title: string, until: number, members: typeof units) => Phase} */
  const createPhase = (title, until, members) => ({
    title,
    until,
    units: members.map((unit) => ({ reason: title, ...unit })),
  })
  const changedLabs = orderChangedLabs(changes, [...labs.keys()]).flatMap(
    (id) => labs.get(id) ?? [],
  )
  const affected = orderAffectedUnits(changes, createAffectedUnitFinder(units))
  if (!isCi)
    return [
      createPhase('changed labs', hasBase ? 1 : 0.45, changedLabs),
      createPhase('affected tests', 1, affected),
    ]
  return [
    createPhase('released data and consent', 1, units.filter(isRequired)),
    createPhase('changed labs', hasBase ? 0.6 : 0.35, changedLabs),
    createPhase('affected tests', 0.6, affected),
    createPhase('tests in rotation', 0.85, rotateUnits(selectable, commitNumber)),
  ]
}

/**
 * Lists each unit that did not finish under the first phase that has it, and returns a summary.
 * @param {readonly Phase[]} phases
 * @param {Iterable<string>} finished
 */
function reportOmissions(phases, finished) {
  const listed = new Set(finished)
  const lines = phases.flatMap(({ title, units }) => {
    const names = units.map(({ name }) => name).filter((name) => !listed.has(name))
    for (const name of names) listed.add(name)
    if (names.length === 0) return []
    const more = names.length > printedOmissionCount ? ', …' : ''
    print(
      `\nOmitted ${title} (${names.length}): ${names.slice(0, printedOmissionCount).join(', ')}${more}`,
    )
    return names.map((name) => `${title}: ${name}\n`)
  })
  mkdirSync(path.join(root, 'out'), { recursive: true })
  writeFileSync(path.join(root, omissionsFile), lines.join(''))
  if (lines.length === 0) return undefined
  return `Omitted ${lines.length} units for lack of time. ${omissionsFile} lists them.`
}

/**
 * @param {readonly Phase[]} phases
 * @param {number} seconds
 */
function printPlan(phases, seconds) {
  let remainingSeconds = seconds
  const takeUnit = createScheduler(phases, () => remainingSeconds)
  const planned = []
  for (let unit = takeUnit(); unit !== undefined; unit = takeUnit()) {
    print(`  ${unit.name} (${unit.reason})`)
    planned.push(unit.name)
    remainingSeconds -= unit.seconds / defaultJobs
  }
  print(reportOmissions(phases, planned) ?? '')
}

/**
 * Returns the steps. With `--plan`, it prints the plan and returns null.
 * @param {'ci' | 'changed'} command
 * @param {{ base?: string, minutes?: string, plan?: boolean, bail?: boolean }} options
 * @returns {import('../test-steps.mjs').Step[] | null}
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
  const phases = planPhases(isCi, history.changes, base !== undefined, commitNumber)
  if (plan) {
    printPlan(phases, seconds - (isCi ? fixedCiSeconds : 0))
    return null
  }
  const startedMs = Number(process.env.ORRERY_CI_STARTED_SECONDS) * 1_000 || performance.timeOrigin
  const runSelection = async () => {
    setDeadline(startedMs + seconds * 1_000)
    /** @type {string[]} */
    const finished = []
    // A unit that is stopped writes no report, so it must not continue after a failure.
    const result = await createUnitsStep(
      'selection',
      createScheduler(phases, getRemainingSeconds),
      {
        bail,
        endsAtFailure: true,
        onFinish: ({ name }) => void finished.push(name),
      },
    )()
    return { ...result, remark: reportOmissions(phases, finished) }
  }
  return [createBuildStep('app'), runSelection]
}
