/** Runs units of the test plan, each in its own processes and several at a time. */
import { closeSync, mkdirSync, openSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import path from 'node:path'
import { listPackagedAppSteps, packagedAppSpec } from './packaged-app-steps.mjs'
import { createBrowserStep, createVitestStep, root } from './test-steps.mjs'

/**
 * @import { TestUnit } from './test-plan.mjs'
 * @import { Step, StepResult } from './test-steps.mjs'
 */

/**
 * @typedef {object} UnitRunOptions
 * @property {'full' | 'thorough'} [suite]
 * @property {number} [jobs] The number of units that run at a time.
 * @property {boolean} [bail] Starts no unit after a failure.
 * @property {boolean} [endsAtFailure] Ends a unit at its first failure.
 * @property {(unit: TestUnit, result: StepResult) => void} [onFinish] Omits a stopped unit.
 */

/** A unit can take more than a gigabyte of memory. */
export const defaultJobs = Math.min(availableParallelism(), 4)
const logFolder = path.join(root, 'out', 'test-logs')
const { DISPLAY, WAYLAND_DISPLAY } = process.env
const sharesDisplay = process.platform !== 'linux' || Boolean(DISPLAY || WAYLAND_DISPLAY)

/**
 * @param {TestUnit} unit
 * @param {UnitRunOptions} options
 * @returns {Step[]}
 */
function listUnitSteps({ kind, name, files }, { suite = 'full', endsAtFailure }) {
  const environment = {
    ORRERY_SUITE: suite,
    ORRERY_LABS: kind === 'labs' ? name : '',
    ORRERY_DESIGNS: kind === 'designs' ? name : '',
  }
  if (name === packagedAppSpec) return listPackagedAppSteps(environment)
  if (kind !== 'specs')
    return [createVitestStep(name, [...files, ...(endsAtFailure ? ['--bail=1'] : [])], environment)]
  const output = `--output=test-results/${path.basename(name, '.spec.ts')}`
  return [createBrowserStep([name, output, ...(endsAtFailure ? ['-x'] : [])], environment)]
}

/**
 * @param {string} title
 * @param {readonly StepResult[]} results
 * @returns {StepResult}
 */
function addResults(title, results) {
  /** @param {'passed' | 'failed' | 'skipped' | 'seconds' | 'cpuSeconds'} key */
  const sum = (key) => results.reduce((total, result) => total + (result[key] ?? 0), 0)
  return {
    title,
    passed: sum('passed'),
    failed: sum('failed'),
    skipped: sum('skipped'),
    seconds: sum('seconds'),
    cpuSeconds: sum('cpuSeconds'),
    failures: results.flatMap(({ failures = [] }) => failures),
    wasStopped: results.some(({ wasStopped }) => wasStopped),
  }
}

/**
 * Prints one line, and the unit's output if it has failed.
 * @param {TestUnit} unit
 * @param {UnitRunOptions} options
 */
async function runUnit(unit, options) {
  mkdirSync(logFolder, { recursive: true })
  const logFile = path.join(logFolder, `${unit.name.replaceAll('/', '.')}.log`)
  const log = openSync(logFile, 'w')
  const results = []
  for (const step of listUnitSteps(unit, options)) {
    const result = await step(log)
    results.push(result)
    if (result.failed > 0 || result.wasStopped) break
  }
  closeSync(log)
  const result = addResults(unit.name, results)
  const { passed, failed, skipped, seconds, wasStopped } = result
  if (failed > 0) {
    process.stdout.write(readFileSync(logFile, 'utf8'))
    if (result.failures?.length === 0) result.failures = [unit.name]
  }
  const counts = [`${passed} passed`, failed && `${failed} failed`, skipped && `${skipped} skipped`]
  const outcome = wasStopped ? 'stopped at the time limit' : counts.filter(Boolean).join(', ')
  const mark = failed > 0 ? '✗' : wasStopped || passed === 0 ? '-' : '✓'
  process.stdout.write(`${mark} ${unit.name} (${outcome}, ${seconds} s)\n`)
  if (!wasStopped) options.onFinish?.(unit, result)
  return result
}

/** These units judge programs in real time, and a busy computer withholds their verdicts. */
const solitaryUnits = [
  'tests/starters/starter-programs.test.ts',
  'tests/starters/template-programs.test.ts',
]

/**
 * Two windows on one display would take the focus and the clipboard from each other.
 * @param {TestUnit[]} units
 */
const canShare = (...units) =>
  !units.some(({ name }) => solitaryUnits.includes(name)) &&
  !(sharesDisplay && units.every(({ kind }) => kind === 'specs'))

/**
 * Returns a step that runs units until none is left.
 * @param {string} title
 * @param {(canStart: (unit: TestUnit) => boolean) => TestUnit | undefined} takeUnit
 * @param {UnitRunOptions} options
 * @returns {Step}
 */
export const createUnitsStep = (title, takeUnit, options) => async () => {
  process.stdout.write(`\n── ${title}\n`)
  const startedMs = Date.now()
  /** @type {Map<TestUnit, Promise<unknown>>} */
  const running = new Map()
  /** @type {StepResult[]} */
  const results = []
  /** @param {TestUnit} unit */
  const canStart = (unit) => [...running.keys()].every((other) => canShare(unit, other))
  while (true) {
    const hasBailed = options.bail && results.some(({ failed }) => failed > 0)
    const hasRoom = running.size < (options.jobs ?? defaultJobs)
    const unit = hasRoom && !hasBailed ? takeUnit(canStart) : undefined
    if (unit !== undefined) {
      const done = runUnit(unit, options).then((result) => {
        results.push(result)
        running.delete(unit)
      })
      running.set(unit, done)
    } else if (running.size > 0) await Promise.race(running.values())
    else break
  }
  return { ...addResults(title, results), seconds: Math.round((Date.now() - startedMs) / 1_000) }
}
