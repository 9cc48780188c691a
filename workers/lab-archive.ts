/**
 * Reads and writes the archived revisions of shipped labs. Each lab has one Brotli-compressed JSON
 * file, so text that several revisions share is stored only once.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib'
import type { ArchivedRevision } from '../app/content/revisions/lab-revision.ts'
import type { RecordedChange } from '../app/content/revisions/match-code.ts'
import { getResourcePath } from './content-paths.ts'

const archiveSuffix = '.json.br'

export function getLabArchivePath(patternsFolder: string, id: string): string {
  return getResourcePath(patternsFolder, 'archives', `${id}${archiveSuffix}`)
}

/** Returns the IDs of the labs that have archived revisions. */
export function listArchivedLabIds(patternsFolder: string): string[] {
  const folder = getResourcePath(patternsFolder, 'archives')
  const names = existsSync(folder) ? readdirSync(folder) : []
  return names
    .filter((name) => name.endsWith(archiveSuffix))
    .map((name) => name.slice(0, -archiveSuffix.length))
}

/** Returns a lab's archived revisions, newest first. Throws if the archive is damaged. */
export function readLabArchive(patternsFolder: string, id: string): ArchivedRevision[] {
  const file = getLabArchivePath(patternsFolder, id)
  if (!existsSync(file)) return []
  try {
    return decodeLabArchive(readFileSync(file))
  } catch (cause) {
    throw new Error(`The lab archive ${file} cannot be read. Reinstall Orrery.`, { cause })
  }
}

function decodeLabArchive(bytes: Uint8Array): ArchivedRevision[] {
  return JSON.parse(brotliDecompressSync(bytes).toString()).revisions
}

export function encodeLabArchive(revisions: readonly ArchivedRevision[]): Buffer {
  const newestFirst = revisions.toSorted((a, b) => b.revision - a.revision)
  return brotliCompressSync(JSON.stringify({ revisions: newestFirst }))
}

/** A change to an exercise's interface or task that makes earlier correct answers fail. */
interface ExerciseChange extends RecordedChange {
  readonly lab: string
  readonly exercise: string
}

export function readExerciseChanges(patternsFolder: string): ExerciseChange[] {
  const file = getResourcePath(patternsFolder, 'archives', 'changed-exercises.json')
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : []
}
