/**
 * Reads and writes the verification records in `tests/labs/records`. A record holds a lab's golden
 * fingerprints and, for each stage of its verification, the hash of the inputs that passed.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'

/**
 * @typedef {import('../../determinism/runs.ts').LabFingerprints & {
 *   readonly verified: Readonly<Record<string, string>>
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
  writeFileSync(new URL(`${id}.json`, folder), `${JSON.stringify(record, null, 2)}\n`)
}
