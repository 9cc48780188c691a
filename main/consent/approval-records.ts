/**
 * Reads and writes `consent/records.json`. The file has its own folder because exports and imports
 * include the JSON files at the top of the data folder, and because the folder distinguishes a lost
 * file from a first start.
 */
import { createHash } from 'node:crypto'
import {
  closeSync,
  copyFileSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  writeFileSync,
} from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import { renameWithRetriesSync } from '../../workers/retry-rename.ts'
import { temporaryFileSuffix } from '../storage/atomic-writer.ts'

export interface ConsentRecords {
  /** Hashes of code that the user wrote or approved. */
  readonly trusted: Set<string>
  /** Hashes of code that arrived from outside and has not been approved. */
  readonly pending: Set<string>
  /** Labs and workspace files that hold pending code. Editing them does not approve them. */
  readonly restricted: Set<string>
}

const fileName = 'records.json'
const list = z.array(z.string())
const recordsSchema = z.object({
  format: z.literal(1),
  checksum: z.string(),
  trusted: list,
  pending: list,
  restricted: list,
})

/** Ignores a byte order mark, because some readers of a file keep it and others remove it. */
export function hashCodeForConsent(text: string): string {
  return createHash('sha256')
    .update(text.replace(/^\uFEFF+/, ''))
    .digest('hex')
}

export function getConsentRecordsPath(dataFolder: string): string {
  return path.join(dataFolder, 'consent', fileName)
}

/** Returns `first-start` if this data folder has never had consent records. */
export function readConsentRecords(dataFolder: string): ConsentRecords | 'first-start' | 'damaged' {
  const file = getConsentRecordsPath(dataFolder)
  if (!existsSync(path.dirname(file))) return 'first-start'
  try {
    const { checksum, trusted, pending, restricted } = recordsSchema.parse(
      JSON.parse(readFileSync(file, 'utf8')),
    )
    // A pending hash with one wrong digit is still valid JSON, but it no longer blocks its code.
    if (checksum !== computeChecksum(trusted, pending, restricted)) return 'damaged'
    return { trusted: new Set(trusted), pending: new Set(pending), restricted: new Set(restricted) }
  } catch {
    return 'damaged'
  }
}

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

function computeChecksum(...lists: readonly string[][]): string {
  return hashCodeForConsent(JSON.stringify(lists))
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
