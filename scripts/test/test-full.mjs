/**
 * `npm run test:full` runs every test file, lab, answer, and design. Its arguments select labs or
 * challenges by ID, or other tests by path.
 */
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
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
const progressFile = path.join(root, 'out', `test-${suite}-passed.txt`)

/** @param {string} argument */
function selectUnits(argument) {
  const prefix = path.relative(root, path.resolve(root, argument)).replaceAll(path.sep, '/')
  const units = allUnits.filter(({ name, files }) =>
    [name, ...files].some((text) => `${text}/`.startsWith(`${prefix}/`)),
  )
  if (units.length > 0) return units
  return exitWithUsageError(`"${argument}" selects no test. Name a lab, a challenge, or a path.`)
}

/**
 * Repeating a few units must not discard the progress of all others.
 * @param {readonly TestUnit[]} units
 */
function omitPassedUnits(units) {
  mkdirSync(path.dirname(progressFile), { recursive: true })
  appendFileSync(progressFile, '')
  const restarted = new Set(values.continue ? [] : units.map(({ name }) => name))
  const passed = readFileSync(progressFile, 'utf8')
    .split('\n')
    .filter((name) => !restarted.has(name))
  if (!values.plan) writeFileSync(progressFile, passed.join('\n'))
  return units.filter(({ name }) => !passed.includes(name))
}

const isComplete = positionals.length === 0
const named = isComplete ? allUnits : positionals.flatMap(selectUnits)
const distinct = [...new Map(named.map((unit) => [unit.name, unit])).values()]
const selected = divideUnits(distinct, shard.total)[shard.number - 1] ?? []
const waiting = omitPassedUnits(selected)
if (values.plan) {
  for (const { name, measuredSeconds } of waiting) {
    const time = measuredSeconds === undefined ? 'not measured' : `${measuredSeconds} s`
    process.stdout.write(`${time.padStart(12)}  ${name}\n`)
  }
}
if (values.continue)
  process.stdout.write(`${waiting.length} of ${selected.length} units have not passed yet.\n`)
if (!values.thorough) process.stdout.write(`${describeDuration(waiting)}\n`)

/** @param {(unit: TestUnit) => boolean} canStart */
function takeUnit(canStart) {
  const index = waiting.findIndex(canStart)
  return index < 0 ? undefined : waiting.splice(index, 1)[0]
}

const unitsStep = createUnitsStep('tests', takeUnit, {
  suite,
  jobs: Number(values.jobs),
  onFinish({ name }, { passed, failed, cpuSeconds }) {
    // A unit that lacks a server or a program is skipped, which is neither a pass nor a time.
    if (failed > 0 || passed === 0) return
    appendFileSync(progressFile, `${name}\n`)
    if (values.measure && cpuSeconds) recordCpuTime(name, cpuSeconds)
  },
})
if (!values.plan) {
  await runSteps([
    ...(shard.number === 1 && isComplete ? [...listStaticSteps(), unusedCodeStep] : []),
    createBuildStep('app'),
    unitsStep,
  ])
}
