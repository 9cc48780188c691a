/**
 * Reads `consent/records.json`, for the app and the command line. The file has its own folder
 * because exports and imports include the JSON files at the top of the data folder, and because the
 * folder distinguishes a lost file from a first start.
 */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { z } from 'zod'

export interface ConsentRecords {
  /** Hashes of code that the user wrote or approved. */
  readonly trusted: Set<string>
  /** Hashes of code that arrived from outside and has not been approved. */
  readonly pending: Set<string>
  /** Labs and workspace files that hold pending code. Editing them does not approve them. */
  readonly restricted: Set<string>
}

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
  return path.join(dataFolder, 'consent', 'records.json')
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

export function computeChecksum(...lists: readonly string[][]): string {
  return hashCodeForConsent(JSON.stringify(lists))
}
