/**
 * Reads and writes the verification records in `tests/labs/records`. A record holds a lab's golden
 * fingerprints, the result of each answer, and the hash of the inputs of each stage that passed.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'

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

const folder = new URL('../records/', import.meta.url)

/** @returns {Readonly<Record<string, LabRecord>>} The records by lab ID. */
export function readLabRecords() {
  return Object.fromEntries(
    readdirSync(folder)
      .filter((name) => name.endsWith('.json'))
      .sort()
      .map((name) => [name.slice(0, -5), JSON.parse(readFileSync(new URL(name, folder), 'utf8'))]),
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
  writeFileSync(new URL(`${id}.json`, folder), `${text}\n`)
}
