/**
 * The report through which Vitest and Playwright pass their results to a test command. It has one
 * line for each test, so that a runner that is stopped still reports what it has done.
 */
import { appendFileSync, readFileSync } from 'node:fs'
import path from 'node:path'

/**
 * @typedef {object} TestRecord
 * @property {string} file The path in the repository, which is empty if it is unknown.
 * @property {string} group The title of the outermost `describe`, or an empty text.
 * @property {string} title
 * @property {'passed' | 'failed' | 'skipped'} state
 * @property {string} reason The error of a failed test, or the reason why a test was skipped.
 * @property {number} endedMs
 */

/** @param {Omit<TestRecord, 'endedMs'>} record Its file is an absolute path. */
export function appendTestRecord(record) {
  const file = record.file && path.relative('.', record.file).replaceAll(path.sep, '/')
  const line = JSON.stringify({ ...record, file, endedMs: Date.now() })
  appendFileSync(String(process.env.ORRERY_TEST_REPORT), `${line}\n`)
}

/**
 * Omits a last line that an interruption has left incomplete.
 * @template Line
 * @param {string} file
 * @returns {Line[]}
 */
export const readJsonLines = (file) =>
  readFileSync(file, 'utf8')
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line))
