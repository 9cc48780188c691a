/**
 * Runs the steps of a test command and counts their results. A static check or a build counts as
 * one test.
 */
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { measureCpuTime } from './cpu-time.mjs'
import { spawnWithTimeLimit } from './test-time-limit.mjs'

/**
 * @typedef {{ passed: number, failed: number, skipped: number }} Counts
 * @typedef {{ failures?: string[], wasStopped?: boolean, cpuSeconds?: number }} Details
 * @typedef {{ remark?: string | undefined }} Remark A line for the summary.
 * @typedef {Counts & Details & Remark & { title: string, seconds: number }} StepResult
 * @typedef {(log?: number) => Promise<StepResult>} Step `log` is a file that receives the output.
 * @typedef {(args: readonly string[], environment?: Environment) => Promise<boolean>} NodeRunner
 * @typedef {Readonly<Record<string, string>>} Environment
 * @typedef {import('vitest/node').JsonTestResults} VitestReport
 * @typedef {import('@playwright/test/reporter').JSONReport} PlaywrightReport
 */

export const root = fileURLToPath(new URL('../..', import.meta.url))
const noTests = { passed: 0, failed: 0, skipped: 0 }

/**
 * A step that the time limit stops has neither passed nor failed.
 * @param {string} title
 * @param {(runNode: NodeRunner) => Promise<Counts>} run
 * @returns {Step}
 */
const createStep = (title, run) => async (log) => {
  if (log === undefined) process.stdout.write(`\n── ${title}\n`)
  const startedMs = Date.now()
  let [wasStopped, cpuSeconds] = [false, 0]
  const counts = await run(async (args, environment = {}) => {
    const env = { ...process.env, ...environment }
    /** @type {import('node:child_process').StdioOptions} */
    const stdio = log === undefined ? 'inherit' : ['ignore', log, log]
    const child = spawnWithTimeLimit(args, { cwd: root, stdio, env }, () => {
      wasStopped = true
    })
    const stopMeasuring = log !== undefined && child.pid ? measureCpuTime(child.pid) : undefined
    const [code] = await once(child, 'close')
    cpuSeconds += stopMeasuring?.() ?? 0
    return code === 0
  })
  const seconds = Math.round((Date.now() - startedMs) / 1_000)
  return { title, ...(wasStopped ? noTests : counts), wasStopped, seconds, cpuSeconds }
}

/**
 * @param {string} title
 * @param {readonly string[]} args
 */
export const createProgramStep = (title, args) =>
  createStep(title, async (runNode) => ({
    ...noTests,
    [(await runNode(args)) ? 'passed' : 'failed']: 1,
  }))

/** @param {'app' | 'workers'} target */
export const createBuildStep = (target) =>
  createProgramStep('build', ['scripts/build.mjs', '--quiet', target])

/**
 * Runs a test runner and reads its JSON report. A runner that fails without reporting a failure
 * counts as one failure.
 * @template Report
 * @param {(reportFile: string) => Promise<boolean>} run
 * @param {(report: Report) => Counts} countTests
 */
async function runWithReport(run, countTests) {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-test-'))
  const file = path.join(folder, 'report.json')
  try {
    const succeeded = await run(file)
    const counts = countTests(JSON.parse(readFileSync(file, 'utf8')))
    return succeeded ? counts : { ...counts, failed: Math.max(counts.failed, 1) }
  } catch (error) {
    // A runner that is stopped can leave no report, or a part of one.
    return { ...noTests, failed: 1, failures: [String(error)] }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/**
 * The summary repeats the start of each error, because a long log can lose its beginning.
 * @param {string} test
 * @param {string | undefined} error
 */
const formatFailure = (test, error) =>
  error ? [[test, ...error.split('\n').filter(Boolean).slice(0, 8)].join('\n      ')] : []

/** @param {VitestReport} report */
function countVitestResults({ numPassedTests, numFailedTests, testResults }) {
  // A file that fails to load reports no tests, so it counts as one failure.
  const unloaded = testResults.filter(
    ({ status, assertionResults }) => status === 'failed' && assertionResults.length === 0,
  )
  const skipped = testResults
    .flatMap(({ assertionResults }) => assertionResults)
    .filter(({ status }) => !['passed', 'failed'].includes(status))
  return {
    passed: numPassedTests,
    failed: numFailedTests + unloaded.length,
    skipped: skipped.length,
    failures: testResults.flatMap(({ name, message, assertionResults }) =>
      [{ title: '', failureMessages: [message] }, ...assertionResults].flatMap(
        ({ title, failureMessages }) =>
          formatFailure(`${path.relative(root, name)} ${title}`, failureMessages?.[0]),
      ),
    ),
  }
}

/**
 * @param {string} title
 * @param {readonly string[]} args
 * @param {Environment} environment
 */
export function createVitestStep(title, args, environment) {
  const command = ['node_modules/vitest/vitest.mjs', 'run', '--reporter=default', '--reporter=json']
  return createStep(title, (runNode) =>
    runWithReport(
      (file) => runNode([...command, `--outputFile.json=${file}`, ...args], environment),
      countVitestResults,
    ),
  )
}

/**
 * @param {PlaywrightReport['suites'][number]} suite
 * @returns {string[]}
 */
const listSpecFailures = ({ specs, suites = [] }) => [
  ...specs.flatMap(({ file, line, title, tests }) => {
    const [error] = tests.flatMap(({ results }) => results).flatMap(({ errors }) => errors)
    const place = error?.location ?? { file, line }
    return formatFailure(`${path.basename(place.file)}:${place.line} ${title}`, error?.message)
  }),
  ...suites.flatMap(listSpecFailures),
]

/** @param {PlaywrightReport} report */
function countPlaywrightResults({ stats, suites }) {
  // A test that passes only on a retry counts as a failure.
  const failed = stats.unexpected + stats.flaky
  const failures = suites.flatMap(listSpecFailures)
  return { passed: stats.expected, failed, skipped: stats.skipped, failures }
}

/**
 * Runs Playwright on the built app.
 * @param {readonly string[]} args
 * @param {Environment} environment
 */
export function createBrowserStep(args, environment = {}, title = 'window tests') {
  const command = ['node_modules/@playwright/test/cli.js', 'test', '--reporter=list,json', ...args]
  return createStep(title, (runNode) =>
    runWithReport(
      (file) => runNode(command, { ...environment, PLAYWRIGHT_JSON_OUTPUT_NAME: file }),
      countPlaywrightResults,
    ),
  )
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
    if (stopsAtFailure && result.failed > 0) break
  }
  process.stdout.write('\n')
  for (const { title, failed, seconds, failures = [], remark } of results) {
    process.stdout.write(`${failed > 0 ? '✗' : '✓'} ${title} (${seconds} s)\n`)
    for (const failure of failures.slice(0, 10)) process.stdout.write(`    ${failure}\n`)
    if (remark) process.stdout.write(`    ${remark}\n`)
  }
  /** @param {keyof Counts} key */
  const sum = (key) => results.reduce((total, result) => total + result[key], 0)
  process.stdout.write(
    `\n${sum('passed')} passed, ${sum('failed')} failed, ${sum('skipped')} skipped\n`,
  )
  process.exitCode = sum('failed') === 0 ? 0 : 1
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
