/** Reads a file of lab descriptions, which are stored by the hashes of their code. */
import { readFileSync } from 'node:fs'
import type { LabDescription } from '../app/model/protocol/lab-description.ts'

/** Increment this when {@link LabDescription} changes, to invalidate old cache files. */
export const cacheVersion = 6
/** The cache is bounded because every edit to a lab adds an entry. */
const maxCachedDescriptions = 300

export function readDescriptionCache(file: string): Map<string, LabDescription> {
  try {
    const cache = JSON.parse(readFileSync(file, 'utf8')) as {
      cacheVersion: number
      known: [string, LabDescription][]
    }
    const known = cache.cacheVersion === cacheVersion ? cache.known : []
    return new Map(known.filter(([, lab]) => isDescription(lab)).slice(-maxCachedDescriptions))
  } catch {
    return new Map()
  }
}

const listFields = [
  'variants',
  'services',
  'scenarios',
  'knobs',
  'checks',
  'charts',
  'exercises',
] as const

/** Checks enough of the shape that a corrupted cache entry cannot crash the UI. */
function isDescription(lab: LabDescription | null): boolean {
  return lab !== null && listFields.every((list) => Array.isArray(lab[list]))
}
