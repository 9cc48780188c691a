/**
 * `npm test` runs the static checks, the build, the Vitest tests, and the browser tests. A failed
 * step does not stop later steps, except that the browser tests need a successful build. The last
 * line is `N passed, N failed`, where each static check and each build counts as one test.
 */
import { spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

/**
 * @typedef {{ passed: number, failed: number }} Counts
 * @typedef {import('vitest/reporters').JsonTestResults} VitestReport
 * @typedef {import('@playwright/test/reporter').JSONReport} PlaywrightReport
 */

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)))
/** @param {string[]} parts */
const resolveModule = (...parts) => path.join(root, 'node_modules', ...parts)
const reports = mkdtempSync(path.join(tmpdir(), 'orrery-test-'))
const total = { passed: 0, failed: 0 }
/** @type {string[]} */
const failedSteps = []

/**
 * Runs a Node.js program, streams its output, and returns its exit code.
 * @param {readonly string[]} args
 * @param {Record<string, string>} environment
 * @returns {Promise<number>}
 */
function runNode(args, environment = {}) {
  return new Promise((resolve, reject) => {
    const env = { ...process.env, ...environment }
    const child = spawn(process.execPath, args, { cwd: root, stdio: 'inherit', env })
    child.on('error', reject)
    child.on('close', (code) => resolve(code ?? 1))
  })
}

/**
 * @param {string} title
 * @param {number} passed
 * @param {number} failed
 */
function recordResults(title, passed, failed) {
  total.passed += passed
  total.failed += failed
  if (failed > 0) failedSteps.push(title)
}

/**
 * Runs a program that counts as one test, and returns whether it succeeded.
 * @param {string} title
 * @param {readonly string[]} args
 */
async function runStep(title, args) {
  process.stdout.write(`\n── ${title}\n`)
  const code = await runNode(args)
  recordResults(title, code === 0 ? 1 : 0, code === 0 ? 0 : 1)
  return code === 0
}

/**
 * Reads a JSON report. A test runner that fails without reporting a failure counts as one failure.
 * @template Report
 * @param {string} file
 * @param {number} exitCode
 * @param {(report: Report) => Counts} countTests
 * @returns {Counts}
 */
function readReport(file, exitCode, countTests) {
  if (!existsSync(file)) return { passed: 0, failed: 1 }
  const counts = countTests(JSON.parse(readFileSync(file, 'utf8')))
  return exitCode !== 0 && counts.failed === 0 ? { ...counts, failed: 1 } : counts
}

async function runUnitTests() {
  process.stdout.write('\n── unit and integration tests\n')
  const file = path.join(reports, 'vitest.json')
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${file}`]
  const code = await runNode([resolveModule('vitest', 'vitest.mjs'), 'run', ...reporters])
  const { passed, failed } = readReport(file, code, (/** @type {VitestReport} */ report) => ({
    passed: report.numPassedTests,
    // A file that fails to load reports no tests, so it counts as one failure.
    failed:
      report.numFailedTests +
      report.testResults.filter(
        (result) => result.status === 'failed' && result.assertionResults.length === 0,
      ).length,
  }))
  recordResults('unit and integration tests', passed, failed)
}

async function runBrowserTests() {
  process.stdout.write('\n── browser tests\n')
  const file = path.join(reports, 'playwright.json')
  const cli = resolveModule('@playwright', 'test', 'cli.js')
  const environment = { PLAYWRIGHT_JSON_OUTPUT_NAME: file }
  const code = await runNode([cli, 'test', '--reporter=list,json'], environment)
  const { passed, failed } = readReport(
    file,
    code,
    (/** @type {PlaywrightReport} */ { stats }) => ({
      passed: stats.expected,
      // A test that passes only on a retry counts as a failure.
      failed: stats.unexpected + stats.flaky,
    }),
  )
  recordResults('browser tests', passed, failed)
}

try {
  await runStep('lint', [resolveModule('@biomejs', 'biome', 'bin', 'biome'), 'ci', '.'])
  await runStep('unused code', [resolveModule('knip', 'bin', 'knip.js'), '--no-progress'])
  await runStep('type check', ['scripts/typecheck.mjs'])
  await runStep('worker build', ['scripts/build.mjs', 'workers'])
  await runUnitTests()
  if (existsSync(path.join(root, 'tests', 'e2e'))) {
    if (await runStep('app build', ['scripts/build.mjs', 'app'])) await runBrowserTests()
  }
} finally {
  rmSync(reports, { recursive: true, force: true })
}
if (failedSteps.length > 0) process.stdout.write(`\nFailed: ${failedSteps.join(', ')}.\n`)
process.stdout.write(`\n${total.passed} passed, ${total.failed} failed\n`)
process.exitCode = total.failed === 0 ? 0 : 1
