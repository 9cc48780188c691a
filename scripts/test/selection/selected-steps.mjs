/** Plans, prints, and runs the selection of `.ci/run` and `npm run test:changed`. */
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { getSampleSeed, isRequired, listSelectableUnits } from '../test-plan.mjs'
import { exitWithUsageError, root } from '../test-steps.mjs'
import { getRemainingSeconds, setDeadline } from '../test-time-limit.mjs'
import { listUnitSteps } from '../test-unit-steps.mjs'
import { createAffectedUnitFinder } from './affected-units.mjs'
import { addRotation, orderAffectedUnits, rotationReason, shuffleUnits } from './order-units.mjs'
import { readChanges } from './recent-changes.mjs'
import { estimateSeconds, scheduleBatches } from './schedule.mjs'

/** @import { PlannedUnit } from './order-units.mjs' */

export const selectionUsage = '[--base COMMIT] [--minutes N] [--plan]'
export const selectionOptions = /** @type {const} */ ({
  base: { type: 'string' },
  minutes: { type: 'string' },
  plan: { type: 'boolean' },
})

/** Only `--plan` uses this estimate of the installation and of the steps that always run. */
const fixedCiSeconds = 540
const printedOmissionCount = 25
const omissionsFile = 'out/omitted-tests.txt'

/** @param {string} text */
const print = (text) => process.stdout.write(`${text}\n`)
/** @param {readonly PlannedUnit[]} units */
const formatUnits = (units) =>
  units.map(({ kind, name, reason }) => `  ${kind}: ${name} (${reason})`).join('\n')

/** @param {readonly PlannedUnit[]} omitted */
function reportOmissions(omitted) {
  mkdirSync(path.join(root, 'out'), { recursive: true })
  writeFileSync(path.join(root, omissionsFile), `${formatUnits(omitted)}\n`)
  if (omitted.length === 0) return
  const selected = omitted.filter(({ reason }) => reason !== rotationReason)
  const counts = `${selected.length} affected or required, ${omitted.length - selected.length} other`
  print(
    `\nUnits omitted or unfinished for lack of time: ${counts}. ${omissionsFile} lists all of them.`,
  )
  print(formatUnits(selected.slice(0, printedOmissionCount)))
}

/**
 * @param {readonly PlannedUnit[]} plan
 * @param {number} seconds
 */
function printPlan(plan, seconds) {
  let remainingSeconds = seconds
  let omitted = plan
  for (const batch of scheduleBatches(plan, () => remainingSeconds)) {
    print(`\nA batch of about ${Math.round(estimateSeconds(batch))} s:\n${formatUnits(batch)}`)
    remainingSeconds -= estimateSeconds(batch)
    omitted = omitted.filter((unit) => !batch.includes(unit))
  }
  reportOmissions(omitted)
}

/**
 * @param {readonly PlannedUnit[]} plan
 * @param {number} deadlineMs
 */
function* generateSteps(plan, deadlineMs) {
  setDeadline(deadlineMs)
  let omitted = plan
  let number = 0
  for (const batch of scheduleBatches(plan, getRemainingSeconds)) {
    print(
      `\nBatch ${++number}, with ${Math.round(getRemainingSeconds())} s left:\n${formatUnits(batch)}`,
    )
    for (const isSpec of [false, true]) {
      const units = batch.filter(({ kind }) => (kind === 'specs') === isSpec)
      for (const step of listUnitSteps(units, `batch ${number}`)) {
        if (getRemainingSeconds() <= 0) break
        yield async () => {
          const result = await step()
          omitted = omitted.filter(({ name }) => !result.finishedFiles?.includes(name))
          return result
        }
      }
      if (getRemainingSeconds() > 0) omitted = omitted.filter((unit) => !units.includes(unit))
    }
  }
  reportOmissions(omitted)
}

/**
 * Returns the steps, each of which must finish before the next is taken. With `--plan`, it prints
 * the plan and returns null.
 * @param {'ci' | 'changed'} command
 * @param {{ base?: string, minutes?: string, plan?: boolean }} options
 */
export function selectSteps(command, options) {
  const isCi = command === 'ci'
  const seconds = 60 * Number(options.minutes ?? (isCi ? 20 : 5))
  if (!(seconds >= 60 && seconds <= 86_400))
    exitWithUsageError(`--minutes must be a number from 1 to 1440, but it is "${options.minutes}".`)
  const history = readChanges(root, options.base)
  if ('error' in history) return exitWithUsageError(history.error)
  print(history.summary)

  const units = shuffleUnits(listSelectableUnits(isCi), getSampleSeed())
  const required = isCi ? units.filter(isRequired) : []
  const others = units.filter((unit) => !required.includes(unit))
  const affected = orderAffectedUnits(history.changes, createAffectedUnitFinder(others))
  print(`The changes can affect ${affected.length} of ${others.length} units.`)
  const plan = [
    ...required.map((unit) => ({ ...unit, reason: 'required' })),
    ...(isCi ? addRotation(affected, others) : affected),
  ]
  if (options.plan) {
    printPlan(plan, seconds - (isCi ? fixedCiSeconds : 0))
    return null
  }
  const startedMs = Number(process.env.ORRERY_CI_STARTED_SECONDS) * 1_000 || performance.timeOrigin
  return generateSteps(plan, startedMs + seconds * 1_000)
}
