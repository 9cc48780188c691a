/**
 * Reads and writes each lab's `record.json`. A record holds a lab's golden
 * fingerprints, the result of each answer, and the hash of the inputs of each stage that passed.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'

/**
 * @typedef {object} AnswerResult
 * @property {string} answer
 * @property {'passed' | 'failed'} verdict
 * @property {string | null} check The failed check. It is null if the answer passed or aborted.
 * @property {'tested' | 'not-needed' | 'no-server' | 'aborted'} races
 */

/**
 * @typedef {{ readonly inputs: string, readonly answers: readonly AnswerResult[] }} ExerciseRecord
 * @typedef {import('../../determinism/runs.ts').LabFingerprints & {
 *   readonly verified: Readonly<Record<string, string>>
 *   readonly exercises?: Readonly<Record<string, ExerciseRecord>>
 * }} LabRecord
 */

const root = new URL('../../../', import.meta.url)

/** @param {string} id */
const getRecordFile = (id) =>
  new URL(`${id === '_template' ? 'resources/templates/lab' : `patterns/${id}`}/record.json`, root)

/** @returns {Readonly<Record<string, LabRecord>>} The records by lab ID. */
export function readLabRecords() {
  return Object.fromEntries(
    ['_template', ...readdirSync(new URL('patterns', root)).sort()]
      .filter((id) => existsSync(getRecordFile(id)))
      .map((id) => [id, JSON.parse(readFileSync(getRecordFile(id), 'utf8'))]),
  )
}

/**
 * @param {string} id
 * @param {LabRecord} record
 */
export function writeLabRecord(id, record) {
  // Each answer is written on one line.
  const text = JSON.stringify(record, null, 2).replace(/\{\n +"answer":.*?\n +\}/gs, (answer) =>
    answer.replace(/\n +/g, ' '),
  )
  writeFileSync(getRecordFile(id), `${text}\n`)
}
