/** Writes Playwright's results to the report of a test command. */
import { appendTestRecord } from './test-report.mjs'

/** @import { Reporter, TestCase, TestResult } from '@playwright/test/reporter' */

/** @implements {Reporter} */
// biome-ignore lint/style/noDefaultExport: Playwright loads the default export.
export default class PlaywrightReporter {
  /**
   * @param {TestCase} test
   * @param {TestResult} result
   */
  onTestEnd({ location, title, annotations }, { status, errors: [error] }) {
    const skip = annotations.find(({ type }) => type === 'skip')
    // Playwright reports the tests that it has not reached as skipped, but without an annotation.
    if (status === 'interrupted' || (status === 'skipped' && skip === undefined)) return
    const state = status === 'timedOut' ? 'failed' : status
    const line = error?.location?.file === location.file ? `Line ${error.location.line}: ` : ''
    const reason = error ? `${line}${error.message}` : (skip?.description ?? '')
    appendTestRecord({ file: location.file, group: '', title, state, reason })
  }

  printsToStdio() {
    return false
  }
}
