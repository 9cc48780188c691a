import { readFileSync } from 'node:fs'
import { emptyReleasedIdTable, type ReleasedIdTable } from '../../app/progress/ids/released-ids.ts'
import { getResourcePath } from '../../workers/content-paths.ts'

/** Reads a lab's table. Custom labs and labs that have not been released have none. */
export function readReleasedIdTable(labsFolder: string, lab: string): ReleasedIdTable {
  const file = getResourcePath(labsFolder, 'released-ids', `${lab}.json`)
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return emptyReleasedIdTable
    throw new Error(`${file} could not be read: ${(error as Error).message}`)
  }
}
