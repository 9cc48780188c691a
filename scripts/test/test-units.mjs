/**
 * Runs units of the test plan. Similar units form a batch, which one test process runs in order, so
 * that they share its modules, its compiled code, and its lab process.
 */
import { closeSync, mkdirSync, openSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import path from 'node:path'
import { listPackagedAppSteps, packagedAppSpec } from './packaged-app-steps.mjs'
import {
  countTests,
  createBrowserStep,
  createStepRecord,
  createVitestStep,
  root,
} from './test-steps.mjs'

/**
 * @import { TestUnit } from './test-plan.mjs'
 * @import { MeasuredRecord, Step } from './test-steps.mjs'
 */

/**
 * @typedef {object} UnitResult
 * @property {string} name
 * @property {number} passed
 * @property {number} failed
 * @property {number} skipped
 * @property {number} cpuSeconds
 * @property {string[]} skipReasons
 */

/**
 * @typedef {object} UnitRunOptions
 * @property {'full' | 'thorough'} [suite]
 * @property {number} [jobs] The number of batches that run at a time.
 * @property {boolean} [bail] Starts no batch after a failure.
 * @property {() => number} getBatchSeconds Returns the recorded time to which a batch is filled.
 * @property {(result: UnitResult) => void} onFinish Omits a stopped unit.
 */

/** @typedef {(canStart: (unit: TestUnit) => boolean) => TestUnit | undefined} UnitSource */

/** A batch can take more than a gigabyte of memory. */
export const defaultJobs = Math.min(availableParallelism(), 4)
const logFolder = path.join(root, 'out', 'test-logs')
const { DISPLAY, WAYLAND_DISPLAY } = process.env
const sharesDisplay = process.platform !== 'linux' || Boolean(DISPLAY || WAYLAND_DISPLAY)

/**
 * @param {TestUnit} first
 * @param {TestUnit} other
 */
const canJoin = (first, other) =>
  first.kind === other.kind &&
  first.needsIdleMachine === other.needsIdleMachine &&
  ![first.name, other.name].includes(packagedAppSpec)

/**
 * Two windows on one display would take the focus and the clipboard from each other.
 * @param {TestUnit[]} units
 */
const canRunTogether = (...units) =>
  !units.some(({ needsIdleMachine }) => needsIdleMachine) &&
  !(sharesDisplay && units.every(({ kind }) => kind === 'specs'))

/**
 * Returns the next unit that can start, and similar ones that fit into its batch.
 * @param {UnitSource} takeUnit
 * @param {readonly TestUnit[]} running
 * @param {number} seconds
 */
export function takeBatch(takeUnit, running, seconds) {
  const first = takeUnit((unit) => running.every((other) => canRunTogether(unit, other)))
  if (first === undefined) return []
  const batch = [first]
  let freeSeconds = seconds - first.seconds
  /** @param {TestUnit} unit */
  const fits = (unit) => canJoin(first, unit) && unit.seconds <= freeSeconds
  for (let unit = takeUnit(fits); unit !== undefined; unit = takeUnit(fits)) {
    batch.push(unit)
    freeSeconds -= unit.seconds
  }
  return batch
}

/**
 * @param {readonly TestUnit[]} batch
 * @param {string} suite
 * @returns {Step[]}
 */
function listBatchSteps(batch, suite) {
  const { kind, name } = /** @type {TestUnit} */ (batch[0])
  const names = batch.map((unit) => unit.name).join(',')
  const files = [...new Set(batch.flatMap((unit) => unit.files))]
  const environment = {
    ORRERY_SUITE: suite,
    ORRERY_LABS: kind === 'labs' ? names : '',
    ORRERY_DESIGNS: kind === 'designs' ? names : '',
  }
  if (name === packagedAppSpec) return listPackagedAppSteps(environment)
  if (kind !== 'specs') return [createVitestStep(name, [...files, '--maxWorkers=1'], environment)]
  const output = `--output=test-results/${path.basename(name, '.spec.ts')}`
  return [createBrowserStep([...files, output, '--workers=1'], environment)]
}

/**
 * Assigns the records to the units. A record that names none of them, such as the crash of the test
 * process, belongs to all. A stopped batch has not finished the unit that it reported last.
 * @param {readonly TestUnit[]} batch
 * @param {readonly MeasuredRecord[]} records
 * @param {boolean} wasStopped
 * @returns {UnitResult[]}
 */
export function listUnitResults(batch, records, wasStopped) {
  /** @param {MeasuredRecord} record */
  const findUnit = ({ file, group }) =>
    batch.find(({ kind, name, files }) =>
      kind === 'labs' || kind === 'designs' ? name === group : files.includes(file),
    )
  return batch.flatMap((unit) => {
    const own = records.filter((record) => (findUnit(record) ?? unit) === unit)
    const { passed, failed, skipped } = countTests(own)
    const hasBegunAll = unit.files.every((file) => own.some((record) => record.file === file))
    if (wasStopped && (!hasBegunAll || own.at(-1) === records.at(-1))) return []
    const reasons = own.filter(({ state }) => state === 'skipped').map(({ reason }) => reason)
    return {
      name: unit.name,
      passed,
      // A file without a result has not run, which is a failure even if no error explains it.
      failed: Math.max(failed, hasBegunAll ? 0 : 1),
      skipped,
      cpuSeconds: own.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0),
      skipReasons: [...new Set(reasons)].map((reason) => reason || 'The test gives no reason.'),
    }
  })
}

/**
 * Prints one line for each unit, and the output of a batch that has failed.
 * @param {readonly TestUnit[]} batch
 * @param {UnitRunOptions} options
 */
async function runBatch(batch, { suite = 'full', onFinish }) {
  mkdirSync(logFolder, { recursive: true })
  const logFile = path.join(logFolder, `${batch[0]?.name.replaceAll('/', '.')}.log`)
  const log = openSync(logFile, 'w')
  /** @type {MeasuredRecord[]} */
  const records = []
  let wasStopped = false
  for (const step of listBatchSteps(batch, suite)) {
    const result = await step(log)
    records.push(...result.records)
    wasStopped = result.wasStopped
    if (countTests(records).failed > 0 || wasStopped) break
  }
  closeSync(log)
  const hasFailure = countTests(records).failed > 0
  if (hasFailure) process.stdout.write(readFileSync(logFile, 'utf8'))
  for (const result of listUnitResults(batch, records, wasStopped)) {
    const { name, passed, failed, skipped } = result
    if (failed > 0 && !hasFailure) records.push(createStepRecord(`${name} has no result.`, false))
    const counts = [
      `${passed} passed`,
      failed && `${failed} failed`,
      skipped && `${skipped} skipped`,
    ]
    const mark = failed > 0 ? '✗' : passed === 0 ? '-' : '✓'
    process.stdout.write(`${mark} ${name} (${counts.filter(Boolean).join(', ')})\n`)
    onFinish(result)
  }
  return records
}

/**
 * Returns a step that runs units until none is left.
 * @param {string} title
 * @param {UnitSource} takeUnit
 * @param {UnitRunOptions} options
 * @returns {Step}
 */
export const createUnitsStep = (title, takeUnit, options) => async () => {
  process.stdout.write(`\n── ${title}\n`)
  const startedMs = Date.now()
  /** @type {Map<readonly TestUnit[], Promise<unknown>>} */
  const running = new Map()
  /** @type {MeasuredRecord[]} */
  const records = []
  while (true) {
    const hasBailed = options.bail && countTests(records).failed > 0
    const canStart = running.size < (options.jobs ?? defaultJobs) && !hasBailed
    const batch = canStart
      ? takeBatch(takeUnit, [...running.keys()].flat(), options.getBatchSeconds())
      : []
    if (batch.length > 0) {
      const done = runBatch(batch, options).then((added) => {
        records.push(...added)
        running.delete(batch)
      })
      running.set(batch, done)
    } else if (running.size > 0) await Promise.race(running.values())
    else break
  }
  const seconds = Math.round((Date.now() - startedMs) / 1_000)
  return { title, records, seconds, wasStopped: false }
}
