/**
 * Runs the steps of a test command and counts their results. A static check or a build counts as
 * one test.
 */
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { measureCpuTime } from './cpu-time.mjs'
import { readJsonLines } from './test-report.mjs'
import { spawnWithTimeLimit } from './test-time-limit.mjs'

/**
 * @import { TestRecord } from './test-report.mjs'
 * @typedef {TestRecord & { cpuSeconds: number }} MeasuredRecord The time is since the last record.
 * @typedef {(log?: number) => Promise<StepResult>} Step `log` is a file that receives the output.
 * @typedef {Readonly<Record<string, string>>} Environment
 */

/**
 * @typedef {object} StepResult
 * @property {string} title
 * @property {readonly MeasuredRecord[]} records
 * @property {number} seconds
 * @property {boolean} wasStopped
 * @property {readonly string[]} [remarks] Lines for the summary.
 */

export const root = fileURLToPath(new URL('../..', import.meta.url))

/** @param {readonly TestRecord[]} records */
export function countTests(records) {
  /** @param {TestRecord['state']} state */
  const count = (state) => records.filter((record) => record.state === state).length
  return { passed: count('passed'), failed: count('failed'), skipped: count('skipped') }
}

/**
 * Returns the record of a step that counts as one test.
 * @param {string} title
 * @param {boolean} hasPassed
 * @returns {MeasuredRecord}
 */
export function createStepRecord(title, hasPassed) {
  const state = hasPassed ? 'passed' : 'failed'
  return { file: '', group: '', title, state, reason: '', endedMs: Date.now(), cpuSeconds: 0 }
}

/**
 * Runs a Node.js program. If it reports no test, or fails without reporting a failure, its exit
 * code counts as one test. A program that the time limit stops has no such result.
 * @param {string} title
 * @param {readonly string[]} args
 * @param {Environment} environment
 * @returns {Step}
 */
export const createProgramStep =
  (title, args, environment = {}) =>
  async (log) => {
    if (log === undefined) process.stdout.write(`\n── ${title}\n`)
    const startedMs = Date.now()
    const folder = mkdtempSync(path.join(tmpdir(), 'orrery-test-'))
    const report = path.join(folder, 'report.jsonl')
    writeFileSync(report, '')
    const env = { ...process.env, ...environment, ORRERY_TEST_REPORT: report }
    /** @type {import('node:child_process').StdioOptions} */
    const stdio = log === undefined ? 'inherit' : ['ignore', log, log]
    let stoppedMs = Infinity
    const child = spawnWithTimeLimit(args, { cwd: root, stdio, env }, () => {
      stoppedMs = Date.now()
    })
    const cpuTime = measureCpuTime(log === undefined ? undefined : child.pid)
    const [code] = await once(child, 'close')
    cpuTime.stop()
    /** @type {TestRecord[]} */
    const reported = readJsonLines(report)
    rmSync(folder, { recursive: true, force: true })
    // The signal makes the current test fail.
    const records = reported.filter(({ endedMs }) => endedMs < stoppedMs)
    const wasStopped = stoppedMs < Infinity
    if (!wasStopped && (code === 0 ? records.length : countTests(records).failed) === 0)
      records.push(createStepRecord(title, code === 0))
    const totals = [...records.slice(0, -1).map(({ endedMs }) => endedMs), Infinity].map(cpuTime.at)
    return {
      title,
      records: records.map((record, index) => ({
        ...record,
        cpuSeconds: (totals[index] ?? 0) - (totals[index - 1] ?? 0),
      })),
      seconds: Math.round((Date.now() - startedMs) / 1_000),
      wasStopped,
    }
  }

/** @param {'workers' | 'app' | 'all'} target */
export const createBuildStep = (target) =>
  createProgramStep('build', ['scripts/build.mjs', '--quiet', target])

/**
 * @param {string} title
 * @param {readonly string[]} args
 * @param {Environment} environment
 */
export function createVitestStep(title, args, environment) {
  const reporters = ['--reporter=default', '--reporter=./scripts/test/vitest-reporter.mjs']
  const command = ['node_modules/vitest/vitest.mjs', 'run', ...reporters, ...args]
  return createProgramStep(title, command, environment)
}

/**
 * Runs Playwright on the built app.
 * @param {readonly string[]} args
 * @param {Environment} environment
 */
export function createBrowserStep(args, environment = {}, title = 'window tests') {
  const reporters = '--reporter=list,./scripts/test/playwright-reporter.mjs'
  const command = ['node_modules/@playwright/test/cli.js', 'test', reporters, ...args]
  return createProgramStep(title, command, environment)
}

const knip = 'node_modules/knip/bin/knip.js'
export const unusedCodeStep = createProgramStep('unused code', [knip, '--no-progress'])

const biome = 'node_modules/@biomejs/biome/bin/biome'

/** @param {string} id */
export const getLabPath = (id) =>
  id === '_template' ? 'resources/templates/lab' : `patterns/${id}`

/** @param {readonly string[]} labs Restricts the checks, unless it is empty. */
export function listStaticSteps(labs = []) {
  const typeCheck = createProgramStep('type check', ['scripts/test/typecheck.mjs', ...labs])
  if (labs.length === 0) return [createProgramStep('lint', [biome, 'ci', '.']), typeCheck]
  // The rules of the domain `project` would make Biome read the whole repository.
  const folders = labs.map(getLabPath)
  return [
    createProgramStep('format', [biome, 'ci', '--linter-enabled=false', ...folders]),
    createProgramStep('lint', [biome, 'lint', '--skip=project', ...folders]),
    typeCheck,
  ]
}

/**
 * The summary repeats the start of each error, because a long log can lose its beginning.
 * @param {TestRecord} record
 */
const formatFailure = ({ file, title, reason }) =>
  [`${file} ${title}`.trim(), ...reason.split('\n').filter(Boolean).slice(0, 8)].join('\n      ')

/**
 * Runs the steps in order, prints a summary, and sets the exit code.
 * @param {Iterable<Step>} steps
 * @param {boolean} stopsAtFailure
 */
export async function runSteps(steps, stopsAtFailure = false) {
  /** @type {StepResult[]} */
  const results = []
  for (const step of steps) {
    const result = await step()
    results.push(result)
    if (stopsAtFailure && countTests(result.records).failed > 0) break
  }
  process.stdout.write('\n')
  for (const { title, records, seconds, remarks = [] } of results) {
    const failures = records.filter(({ state }) => state === 'failed')
    process.stdout.write(`${failures.length > 0 ? '✗' : '✓'} ${title} (${seconds} s)\n`)
    const details = failures.filter((failure) => failure.title !== title).slice(0, 10)
    for (const line of [...details.map(formatFailure), ...remarks])
      process.stdout.write(`    ${line}\n`)
  }
  const { passed, failed, skipped } = countTests(results.flatMap(({ records }) => records))
  process.stdout.write(`\n${passed} passed, ${failed} failed, ${skipped} skipped\n`)
  process.exitCode = failed === 0 ? 0 : 1
}

/**
 * @param {string} message
 * @returns {never}
 */
export function exitWithUsageError(message) {
  process.stderr.write(`${message}\n`)
  process.exit(2)
}

/** Returns the IDs of the shipped labs and the template. */
export const listLabs = () => [
  '_template',
  ...readdirSync(path.join(root, 'patterns'))
    .filter((name) => existsSync(path.join(root, 'patterns', name, 'note.md')))
    .sort(),
]

/** @param {readonly string[]} ids */
export function requireLabs(ids) {
  const unknown = ids.find((id) => !listLabs().includes(id))
  if (unknown !== undefined)
    exitWithUsageError(`There is no lab "${unknown}". Use the name of a folder in patterns/.`)
}

/** @param {string} shard */
export function parseShard(shard) {
  const [number = 0, total = 0] = /^\d+\/\d+$/.test(shard) ? shard.split('/').map(Number) : []
  if (number < 1 || number > total)
    exitWithUsageError(`--shard must have the form K/N, such as 1/4, but it is "${shard}".`)
  /** @param {readonly string[]} items */
  const select = (items) => items.filter((_, index) => index % total === number - 1)
  return { number, total, select }
}

/**
 * Parses the command line, and exits with the usage if it is invalid.
 * @template {NonNullable<import('node:util').ParseArgsConfig['options']>} Options
 * @param {string} usage
 * @param {Options} options
 */
export function parseCommandLine(usage, options) {
  try {
    return parseArgs({ options, allowPositionals: true })
  } catch (error) {
    const [reason] = String(error instanceof Error ? error.message : error).split('. ')
    return exitWithUsageError(`${reason}.\nUsage: ${usage}`)
  }
}
