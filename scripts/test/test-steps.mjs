/**
 * Runs the steps of a test command and counts their results. A static check or a build counts as
 * one test.
 */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { spawnWithTimeLimit } from './test-time-limit.mjs'

/**
 * @typedef {{ passed: number, failed: number, skipped: number }} Counts
 * @typedef {{ failures?: string[] }} Failures
 * @typedef {{ wasStopped?: boolean, finishedFiles?: string[] }} Interruption
 * @typedef {Counts & Interruption & Failures & { title: string, seconds: number }} StepResult
 * @typedef {() => Promise<StepResult>} Step
 * @typedef {Readonly<Record<string, string>>} Environment
 * @typedef {import('vitest/reporters').JsonTestResults} VitestReport
 * @typedef {import('@playwright/test/reporter').JSONReport} PlaywrightReport
 */

export const root = fileURLToPath(new URL('../..', import.meta.url))
const noTests = { passed: 0, failed: 0, skipped: 0 }
const progressReporter = './scripts/test/test-progress-reporter.mjs'

/** The time limit has stopped a program. That is not a failure, but the results so far count. */
class TimeLimitError extends Error {
  /** @param {string | undefined} progressFile */
  constructor(progressFile) {
    super('The time limit has stopped this step.')
    const lines =
      progressFile && existsSync(progressFile) ? readFileSync(progressFile, 'utf8').split('\n') : []
    /** @param {string} result */
    const count = (result) => lines.filter((line) => line === result).length
    this.finishedFiles = lines.filter((line) => line.includes('/'))
    this.counts = { passed: count('passed'), failed: count('failed'), skipped: count('skipped') }
  }
}

/**
 * Runs a Node.js program, streams its output, and returns whether it succeeded.
 * @param {readonly string[]} args
 * @param {Environment} environment
 * @returns {Promise<boolean>}
 */
export function runNode(args, environment = {}) {
  return new Promise((resolve, reject) => {
    const env = { ...process.env, ...environment }
    /** @type {TimeLimitError | undefined} */
    let stop
    // The results are read before the signal, which can make the running tests fail.
    const child = spawnWithTimeLimit(args, { cwd: root, stdio: 'inherit', env }, () => {
      stop = new TimeLimitError(environment.ORRERY_PROGRESS_FILE)
    })
    child.on('error', reject)
    child.on('close', (code) => (stop ? reject(stop) : resolve(code === 0)))
  })
}

/**
 * @param {string} title
 * @param {() => Promise<Counts>} run
 * @returns {Step}
 */
const createStep = (title, run) => async () => {
  process.stdout.write(`\n── ${title}\n`)
  const startedMs = Date.now()
  const counts = await run().catch((error) => {
    if (!(error instanceof TimeLimitError)) throw error
    process.stdout.write(`\n${error.message}\n`)
    return { ...error.counts, wasStopped: true, finishedFiles: error.finishedFiles }
  })
  return { title, ...counts, seconds: Math.round((Date.now() - startedMs) / 1_000) }
}

/**
 * @param {string} title
 * @param {readonly string[]} args
 */
export const createProgramStep = (title, args) =>
  createStep(title, async () => ({ ...noTests, [(await runNode(args)) ? 'passed' : 'failed']: 1 }))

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
    if (!existsSync(file)) return { ...noTests, failed: 1 }
    const counts = countTests(JSON.parse(readFileSync(file, 'utf8')))
    return succeeded ? counts : { ...counts, failed: Math.max(counts.failed, 1) }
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
  /** @param {string} file */
  const run = (file) =>
    runNode([...command, `--reporter=${progressReporter}`, `--outputFile.json=${file}`, ...args], {
      ...environment,
      ORRERY_PROGRESS_FILE: `${file}.progress`,
    })
  return createStep(title, () => runWithReport(run, countVitestResults))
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
 * Builds the app and runs Playwright.
 * @param {readonly string[]} args
 * @param {Environment} environment
 */
export function createBrowserStep(args, environment = {}, title = 'window tests') {
  const command = [
    'node_modules/@playwright/test/cli.js',
    'test',
    `--reporter=list,json,${progressReporter}`,
    ...args,
  ]
  /** @param {string} file */
  const run = async (file) =>
    (await runNode(['scripts/build.mjs', 'app'])) &&
    runNode(command, {
      ...environment,
      PLAYWRIGHT_JSON_OUTPUT_NAME: file,
      ORRERY_PROGRESS_FILE: `${file}.progress`,
    })
  return createStep(title, () => runWithReport(run, countPlaywrightResults))
}

const knip = 'node_modules/knip/bin/knip.js'
export const unusedCodeStep = createProgramStep('unused code', [knip, '--no-progress'])

const biome = 'node_modules/@biomejs/biome/bin/biome'

/** @param {readonly string[]} labs Restricts the checks, unless it is empty. */
export function listStaticSteps(labs = []) {
  const folders =
    labs.length === 0
      ? ['.']
      : labs.map((id) => (id === '_template' ? 'resources/templates' : `patterns/${id}`))
  return [
    createProgramStep('lint', [biome, 'ci', ...folders]),
    createProgramStep('type check', ['scripts/test/typecheck.mjs', ...labs]),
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
  for (const { title, failed, seconds, wasStopped, failures = [] } of results) {
    const [mark, note] = wasStopped ? ['-', ', stopped at the time limit'] : ['✓', '']
    process.stdout.write(`${failed > 0 ? '✗' : mark} ${title} (${seconds} s${note})\n`)
    for (const failure of failures.slice(0, 5)) process.stdout.write(`    ${failure}\n`)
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
