/**
 * `npm run test:full` runs every test file, lab, answer, and design. Its arguments select labs or
 * challenges by ID, or other tests by path.
 */
import path from 'node:path'
import { describeSources, ResultStore } from './full-run-results.mjs'
import { describeDuration, divideUnits, listAllUnits, recordCpuTime } from './test-plan.mjs'
import {
  createBuildStep,
  exitWithUsageError,
  listStaticSteps,
  parseCommandLine,
  parseShard,
  root,
  runSteps,
  unusedCodeStep,
} from './test-steps.mjs'
import { createUnitsStep, defaultJobs } from './test-units.mjs'

/** @import { TestUnit } from './test-plan.mjs' */

const flag = /** @type {const} */ ({ type: 'boolean' })
const { values, positionals } = parseCommandLine(
  'npm run test:full -- [LAB…] [CHALLENGE…] [PATH…] [--thorough] [--continue] [--shard K/N] [--jobs N] [--measure] [--plan]',
  {
    thorough: flag,
    continue: flag,
    measure: flag,
    plan: flag,
    shard: { type: 'string', default: '1/1' },
    jobs: { type: 'string', default: String(defaultJobs) },
  },
)
const shard = parseShard(values.shard)
if (!/^[1-9]\d*$/.test(values.jobs))
  exitWithUsageError(`--jobs must be a positive whole number, but it is "${values.jobs}".`)
if (values.measure && (values.thorough || process.platform !== 'linux'))
  exitWithUsageError('--measure works only on Linux and without --thorough.')
if (values.measure) process.env.ORRERY_MEASURE = '1'
const suite = values.thorough ? 'thorough' : 'full'
const allUnits = listAllUnits()
const store = new ResultStore(path.join(root, 'out', `test-${suite}.jsonl`), describeSources())

/** @param {string} argument */
function selectUnits(argument) {
  const prefix = path.relative(root, path.resolve(root, argument)).replaceAll(path.sep, '/')
  const units = allUnits.filter(({ name, files }) =>
    [name, ...files].some((text) => `${text}/`.startsWith(`${prefix}/`)),
  )
  if (units.length > 0) return units
  return exitWithUsageError(`"${argument}" selects no test. Name a lab, a challenge, or a path.`)
}

const isComplete = positionals.length === 0
const named = isComplete ? allUnits : positionals.flatMap(selectUnits)
const distinct = [...new Map(named.map((unit) => [unit.name, unit])).values()]
const selected = divideUnits(distinct, shard.total)[shard.number - 1] ?? []
const waiting = selected.filter((unit) => !(values.continue && store.hasPassed(unit)))
if (values.plan) {
  for (const { name, measuredSeconds } of waiting) {
    const time = measuredSeconds === undefined ? 'not measured' : `${measuredSeconds} s`
    process.stdout.write(`${time.padStart(12)}  ${name}\n`)
  }
}
if (values.continue)
  process.stdout.write(
    `${waiting.length} of ${selected.length} units have not passed on these sources yet.\n`,
  )
if (!values.thorough) process.stdout.write(`${describeDuration(waiting)}\n`)

/** @param {(unit: TestUnit) => boolean} canStart */
function takeUnit(canStart) {
  const index = waiting.findIndex(canStart)
  return index < 0 ? undefined : waiting.splice(index, 1)[0]
}

/** An interruption loses the current batches, and a shorter batch spends more on its start. */
const [minBatchSeconds, maxBatchSeconds] = [60, 400]
const jobs = Number(values.jobs)

/** The last batches are shorter, so that all jobs end at about the same time. */
function getBatchSeconds() {
  const share = waiting.reduce((sum, { seconds }) => sum + seconds, 0) / jobs
  return Math.max(minBatchSeconds, Math.min(share, maxBatchSeconds))
}

async function runUnits() {
  store.discard(waiting)
  const result = await createUnitsStep('tests', takeUnit, {
    suite,
    jobs,
    getBatchSeconds,
    onFinish(unit) {
      store.add(unit)
      // A unit that lacks a server or a program is skipped, which gives no time.
      if (values.measure && unit.failed === 0 && unit.passed > 0)
        recordCpuTime(unit.name, unit.cpuSeconds)
    },
  })()
  return { ...result, remarks: store.summarize(selected) }
}

if (!values.plan) {
  await runSteps([
    ...(shard.number === 1 && isComplete ? [...listStaticSteps(), unusedCodeStep] : []),
    // The window tests use the recorded runs, as an installed app does.
    createBuildStep(waiting.some(({ kind }) => kind === 'specs') ? 'all' : 'app'),
    runUnits,
  ])
}
