/** Writes the records of approved code, which `workers/consent-records.ts` reads. */

import {
  closeSync,
  copyFileSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  writeFileSync,
} from 'node:fs'
import path from 'node:path'
import {
  type ConsentRecords,
  computeChecksum,
  getConsentRecordsPath,
} from '../../workers/consent-records.ts'
import { renameWithRetriesSync } from '../../workers/retry-rename.ts'
import { temporaryFileSuffix } from '../storage/atomic-writer.ts'

/** Keeps a copy of damaged records if the file exists and can be copied. */
export function backUpConsentRecords(dataFolder: string): void {
  const file = getConsentRecordsPath(dataFolder)
  try {
    copyFileSync(file, `${file}.as-it-was-${new Date().toISOString().replace(/[:.]/g, '-')}`)
  } catch {
    // The copy only helps with diagnosis. The records are rebuilt without it.
  }
}

/** Replaces the records atomically. They are on the disk when this function returns. */
export function writeConsentRecords(dataFolder: string, records: ConsentRecords): void {
  const trusted = [...records.trusted]
  const pending = [...records.pending]
  const restricted = [...records.restricted]
  const checksum = computeChecksum(trusted, pending, restricted)
  const text = `${JSON.stringify({ format: 1, checksum, trusted, pending, restricted }, null, 2)}\n`
  const file = getConsentRecordsPath(dataFolder)
  const folder = path.dirname(file)
  const fileName = path.basename(file)
  if (existsSync(folder)) {
    const temporary = path.join(folder, `.${fileName}${temporaryFileSuffix}`)
    writeDurably(temporary, text)
    renameWithRetriesSync(temporary, file)
    syncFolder(folder)
    return
  }
  // The folder must appear together with the file, because an empty folder counts as damage.
  const temporary = path.join(dataFolder, `.consent${temporaryFileSuffix}`)
  mkdirSync(temporary, { recursive: true, mode: 0o700 })
  writeDurably(path.join(temporary, fileName), text)
  syncFolder(temporary)
  renameWithRetriesSync(temporary, folder)
  syncFolder(dataFolder)
}

function writeDurably(file: string, text: string): void {
  const descriptor = openSync(file, 'w', 0o600)
  try {
    writeFileSync(descriptor, text)
    fsyncSync(descriptor)
  } finally {
    closeSync(descriptor)
  }
}

function syncFolder(folder: string): void {
  // Windows cannot open a folder.
  if (process.platform === 'win32') return
  const descriptor = openSync(folder, 'r')
  try {
    fsyncSync(descriptor)
  } finally {
    closeSync(descriptor)
  }
}
