/** Reads and writes each lab's `record.json`. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'

/**
 * @typedef {object} LabRecord
 * @property {Readonly<Record<string, string>>} runs The fingerprint of each golden run.
 * @property {Readonly<Record<string, readonly string[]>>} [rejections] For each exercise, the
 *   scenario, seed, and trial that reject its starting code and each of its wrong answers. The text
 *   is empty if the first run does.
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
export function writeLabRecord(id, { runs, rejections = {} }) {
  const record = Object.keys(rejections).length === 0 ? { runs } : { runs, rejections }
  // Each exercise is written on one line.
  const text = JSON.stringify(record, null, 2).replace(/\[\n.*?\n +\]/gs, (list) =>
    list.replace(/,\n +/g, ', ').replace(/\n +/g, ''),
  )
  writeFileSync(getRecordFile(id), `${text}\n`)
}
