/**
 * A reporter for both Vitest and Playwright that writes each result at once. A runner that is
 * stopped at the time limit writes no report, but its earlier failures must still count.
 */
import { appendFileSync } from 'node:fs'

/** @param {string} result */
const record = (result) => appendFileSync(String(process.env.ORRERY_PROGRESS_FILE), `${result}\n`)

// biome-ignore lint/style/noDefaultExport: Both runners load a reporter's default export.
export default class ProgressReporter {
  /** @param {import('vitest/node').TestCase} test */
  onTestCaseResult(test) {
    const { state, errors = [] } = test.result()
    record(state)
    // Vitest prints errors only at the end, which a stopped run does not reach.
    if (state === 'failed')
      process.stdout.write(
        `${test.module.relativeModuleId} > ${test.fullName}: ${errors[0]?.message}\n`,
      )
  }

  /** @param {import('vitest/node').TestModule} file */
  onTestModuleEnd(file) {
    record(file.relativeModuleId)
    // A file also fails if it does not load or if one of its hooks throws.
    if (file.state() === 'failed' && [...file.children.allTests('failed')].length === 0)
      record('failed')
  }

  /** @param {import('@playwright/test/reporter').TestCase} test */
  onTestEnd(test) {
    record(
      { expected: 'passed', unexpected: 'failed', flaky: 'failed', skipped: 'skipped' }[
        test.outcome()
      ],
    )
  }
}
