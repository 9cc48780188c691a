/** Writes Vitest's results to the report of a test command. */
import { appendTestRecord } from './test-report.mjs'

/** @import { Reporter, TestCase, TestModule, TestSuite } from 'vitest/node' */

/**
 * @param {TestCase | TestSuite | TestModule} item
 * @returns {string}
 */
function findGroup(item) {
  if (item.type === 'module') return ''
  return findGroup(item.parent) || (item.type === 'suite' ? item.name : '')
}

/** @param {{ message: string, stack?: string | undefined }} error */
const describeError = ({ message, stack }) => stack ?? message

/** @implements {Reporter} */
// biome-ignore lint/style/noDefaultExport: Vitest loads the default export.
export default class VitestReporter {
  /** @param {TestCase} test */
  onTestCaseResult(test) {
    const result = test.result()
    if (result.state === 'passed') this.#append(test, 'passed', '')
    else if (result.state === 'failed')
      this.#append(test, 'failed', describeError(result.errors[0] ?? { message: '' }))
  }

  /**
   * Reports a failed hook, or a file that does not load.
   * @param {TestSuite | TestModule} suite
   */
  onTestSuiteResult(suite) {
    for (const error of suite.errors()) this.#append(suite, 'failed', describeError(error))
  }

  /**
   * Reports the skipped tests, because the prerequisites of their file are known only now.
   * @param {TestModule} module
   */
  onTestModuleEnd(module) {
    this.onTestSuiteResult(module)
    const { missingPrerequisites = [] } = /** @type {{ missingPrerequisites?: string[] }} */ (
      module.meta()
    )
    const reason = [...new Set(missingPrerequisites)].map((name) => `It needs ${name}.`).join(' ')
    const tests = [...module.children.allTests()]
    for (const test of tests) {
      const result = test.result()
      if (result.state === 'skipped') this.#append(test, 'skipped', result.note ?? reason)
    }
    if (tests.length === 0 && reason !== '') this.#append(module, 'skipped', reason)
  }

  /** @type {NonNullable<Reporter['onTestRunEnd']>} */
  onTestRunEnd = (_modules, unhandledErrors) => {
    for (const error of unhandledErrors) {
      const file = String(error.VITEST_TEST_PATH ?? '')
      const reason = describeError(error)
      appendTestRecord({ file, group: '', title: 'Unhandled error', state: 'failed', reason })
    }
  }

  /**
   * @param {TestCase | TestSuite | TestModule} item
   * @param {import('./test-report.mjs').TestRecord['state']} state
   * @param {string} reason
   */
  #append(item, state, reason) {
    const [{ moduleId }, title] = item.type === 'module' ? [item, ''] : [item.module, item.name]
    appendTestRecord({ file: moduleId, group: findGroup(item), title, state, reason })
  }
}
