/**
 * `npm run test:full` runs every test file and grades every answer. Its arguments select labs or
 * challenges by ID, or other tests by path. `--shard K/N` runs one of N shares of the selection.
 * The units run in batches, and `--continue` omits the batches that have passed.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import {
  answersFile,
  designsFile,
  divideUnits,
  labFiles,
  listAllUnits,
  unitKinds,
} from './test-plan.mjs'
import {
  exitWithUsageError,
  listLabs,
  listStaticSteps,
  parseCommandLine,
  parseShard,
  root,
  runSteps,
  unusedCodeStep,
} from './test-steps.mjs'
import { listUnitSteps } from './test-unit-steps.mjs'

/** @typedef {import('./test-plan.mjs').TestUnit} TestUnit */

const batchSeconds = 500
const { values, positionals } = parseCommandLine(
  'npm run test:full -- [LAB…] [CHALLENGE…] [PATH…] [--shard K/N] [--continue]',
  { shard: { type: 'string', default: '1/1' }, continue: { type: 'boolean' } },
)
const shard = parseShard(values.shard)
const progressFile = path.join(root, 'out', `test-full-${shard.number}-of-${shard.total}.txt`)

/**
 * @param {TestUnit} unit
 * @param {string} argument
 */
function isSelectedBy({ kind, name }, argument) {
  const prefix = path.relative(root, path.resolve(root, argument)).replaceAll(path.sep, '/')
  const files = {
    files: [],
    specs: [],
    labs: labFiles,
    answers: [answersFile],
    designs: [designsFile],
  }
  return [name, ...files[kind]].some((text) => `${text}/`.startsWith(`${prefix}/`))
}

function selectUnits() {
  const units = listAllUnits()
  const unknown = positionals.find((name) => !units.some((unit) => isSelectedBy(unit, name)))
  if (unknown !== undefined)
    exitWithUsageError(`"${unknown}" selects no test. Name a lab, a challenge, or a test's path.`)
  const selected = units.filter(
    (unit) => positionals.length === 0 || positionals.some((name) => isSelectedBy(unit, name)),
  )
  return divideUnits(selected, shard.total)[shard.number - 1] ?? []
}

/**
 * Keeps the order, so that the units of one lab or challenge share their processes.
 * @param {readonly TestUnit[]} units
 */
function splitIntoBatches(units) {
  /** @type {TestUnit[][]} */
  const batches = []
  for (const unit of units) {
    const last = batches.at(-1)
    if (last && last.reduce((sum, { seconds }) => sum + seconds, 0) < batchSeconds) last.push(unit)
    else batches.push([unit])
  }
  return batches
}

/**
 * Returns the steps of a batch. The last one notes the batch's units if all steps have passed.
 * @param {readonly TestUnit[]} batch
 * @param {string} title
 */
function listBatchSteps(batch, title) {
  const steps = listUnitSteps(batch, title)
  let passedSteps = 0
  return steps.map((step) => async () => {
    const result = await step()
    if (result.failed === 0 && ++passedSteps === steps.length)
      writeFileSync(progressFile, batch.map(({ name }) => `${name}\n`).join(''), { flag: 'a' })
    return result
  })
}

const selected = selectUnits()
mkdirSync(path.dirname(progressFile), { recursive: true })
writeFileSync(progressFile, '', { flag: 'a' })
// Repeating a few tests must not discard the progress of all others.
const restarted = new Set(values.continue ? [] : selected.map(({ name }) => name))
const passed = readFileSync(progressFile, 'utf8')
  .split('\n')
  .filter((name) => !restarted.has(name))
writeFileSync(progressFile, passed.join('\n'))
const remaining = selected.filter(({ name }) => !passed.includes(name))
if (values.continue)
  process.stdout.write(`${remaining.length} of ${selected.length} units have not passed yet.\n`)

const namedLabs = positionals.filter((name) => listLabs().includes(name))
const isComplete = positionals.length === 0
await runSteps([
  ...(shard.number === 1 && (isComplete || namedLabs.length > 0) ? listStaticSteps(namedLabs) : []),
  ...(shard.number === 1 && isComplete ? [unusedCodeStep] : []),
  ...unitKinds.flatMap((kind) => {
    const batches = splitIntoBatches(remaining.filter((unit) => unit.kind === kind))
    return batches.flatMap((batch, index) =>
      listBatchSteps(batch, `${kind} ${index + 1}/${batches.length}`),
    )
  }),
])
