import { readdirSync } from 'node:fs'

/** Returns the sorted names in a folder, or an empty list if it is not a readable folder. */
export function listNames(folder: string): string[] {
  try {
    return readdirSync(folder).sort()
  } catch {
    return []
  }
}
