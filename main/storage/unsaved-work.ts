/** Lists the work that quitting would lose. Both hosts check this list. */
import { setTimeout } from 'node:timers/promises'
import {
  findDataPathProblem,
  incidentalFiles,
  workspaceOriginFile,
} from '../../app/contract/data-folder-paths.ts'
import { flushAllWriters, listUnsavedChanges } from './atomic-writer.ts'

export function listUnsavedWork(dataFolder: string): string[] {
  return [...listUnsavedChanges(dataFolder).keys()].filter(
    (file) =>
      findDataPathProblem(file) === null &&
      !incidentalFiles.includes(file) &&
      !file.endsWith(`/${workspaceOriginFile}`),
  )
}

/** Tries every pending write again, and returns the user's files that are still not saved. */
export async function findUnsavedWork(dataFolder: string, timeoutMs: number): Promise<string[]> {
  await Promise.race([flushAllWriters(), setTimeout(timeoutMs, undefined, { ref: false })])
  return listUnsavedWork(dataFolder)
}
