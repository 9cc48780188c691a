import { existsSync } from 'node:fs'
import path from 'node:path'
import { ConsentManager } from '../../main/consent/consent.ts'

/** Answers that the code in a prepared data folder is the user's own, before the app can ask. */
export function adoptDataFolder(folder: string): void {
  if (!existsSync(folder) || existsSync(path.join(folder, 'consent'))) return
  new ConsentManager(folder, { all: () => [], has: () => false }, () => {}).confirmOwnCode(true)
}
