/**
 * Gives a credential the same placeholder each time that the user sends it. A plain hash would
 * reveal a weak password, so the hash has a key, which no export or replay contains.
 */
import { createHmac, randomBytes } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { getConsentRecordsPath } from '../../workers/consent-records.ts'

function readOrCreateKey(file: string): Buffer | string {
  const created = randomBytes(32).toString('hex')
  try {
    const stored = readFileSync(file)
    if (stored.length === created.length) return stored
  } catch {
    // The key is created when it is first needed.
  }
  try {
    writeFileSync(file, created, { mode: 0o600, flush: true })
  } catch {
    // In a read-only data folder, the inputs also last only until the app closes.
  }
  return created
}

export function createCredentialIdentifier(dataFolder: string): (value: string) => string {
  const file = path.join(path.dirname(getConsentRecordsPath(dataFolder)), 'placeholder-key')
  let key: Buffer | string | undefined
  return (value) => {
    key ??= readOrCreateKey(file)
    return createHmac('sha256', key).update(value).digest('hex')
  }
}
