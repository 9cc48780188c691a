/** Collects the user's files for an export. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import {
  dataFolders,
  findDataPathProblem,
  jsonObjectFiles,
} from '../../app/contract/data-folder-paths.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import type { FileSkipReason, SkippedFile } from '../../app/contract/import-export.ts'
import {
  hasUnsavedChanges,
  listUnsavedChanges,
  temporaryFileSuffix,
} from '../storage/atomic-writer.ts'
import { formatFileNameTimestamp } from '../storage/backup-copies.ts'
import { findStoredCredentialNames } from '../storage/find-stored-inputs.ts'
import { describeFsError, isFileNotFoundError } from '../storage/fs-errors.ts'
import { readJsonObject } from '../storage/merge-imported-files.ts'
import { notebookStorePattern, omitRemovedNotes } from '../storage/removed-notes.ts'
import {
  createExportTooLargeError,
  encodeExport,
  maxExportBytes,
  maxFileBytes,
} from './export-format.ts'
import { findFileNameCollisions } from './name-collisions.ts'

/** These entries belong to one installation. They are not user data, so they are not reported. */
const localEntries = ['cache', 'consent', 'electron', 'instance.json', 'lock']
/** Symbolic links are followed, so a link to a parent folder needs a limit. */
const maxDepth = 10

/**
 * Lists the files that an export contains, and all other files with the reason. Changes that the
 * disk has rejected are included, because an export to another disk is the way to rescue them.
 */
export function listDataFiles(folder: string): { files: string[]; omitted: SkippedFile[] } {
  const unsaved = listUnsavedChanges(folder)
  const found = [...unsaved.keys()].filter(
    (file) => unsaved.get(file) !== null && findDataPathProblem(file) === null,
  )
  const omitted: SkippedFile[] = []
  const omit = (file: string, reason: FileSkipReason, detail = '') => {
    omitted.push({ file, reason, detail })
  }
  const visit = (names: readonly string[]): void => {
    const file = names.join('/')
    const name = names.at(-1) ?? ''
    if (localEntries.includes(file) || name === '.DS_Store' || unsaved.has(file)) return
    if (name.startsWith('.') && name.endsWith(temporaryFileSuffix)) return
    try {
      const stats = statSync(path.join(folder, file))
      if (stats.isDirectory()) {
        const isKnown = dataFolders.includes(names[0] ?? '') && !name.startsWith('.')
        if (!isKnown || names.length > maxDepth) omit(`${file}/`, 'unknown-file')
        else for (const child of readdirSync(path.join(folder, file))) visit([...names, child])
        return
      }
      const problem = stats.isFile() ? findDataPathProblem(file) : 'unknown-file'
      if (problem !== null) omit(file, problem)
      else if (stats.size > maxFileBytes) omit(file, 'too-large')
      else found.push(file)
    } catch (error) {
      omit(file, 'unreadable', describeFsError(error))
    }
  }
  try {
    for (const name of readdirSync(folder)) visit([name])
  } catch (error) {
    const reason = describeFsError(error)
    if (found.length === 0)
      throw createOrreryError('storage', `The data folder could not be read: ${reason}.`, folder)
    omit('./', 'unreadable', reason)
  }
  const collisions = findFileNameCollisions(found)
  for (const [file, other] of collisions) omit(file, 'name-collision', other)
  return { files: found.filter((file) => !collisions.has(file)).sort(), omitted }
}

/** Returns the latest content of a file, whether or not it is on disk yet. */
function readLatestBytes(folder: string, file: string): Buffer {
  const text = listUnsavedChanges(folder).get(file)
  return typeof text === 'string' ? Buffer.from(text) : readFileSync(path.join(folder, file))
}

export function readExportedBytes(folder: string, file: string): Buffer {
  const bytes = readLatestBytes(folder, file)
  if (!notebookStorePattern.test(file)) return bytes
  try {
    return omitRemovedNotes(bytes, readLatestBytes(folder, 'notebooks.jsonl'))
  } catch (error) {
    if (isFileNotFoundError(error)) return bytes
    throw error
  }
}

export function createDataExport(folder: string): {
  bytes: Buffer
  omitted: SkippedFile[]
  credentials: string[]
} {
  const { files, omitted } = listDataFiles(folder)
  const contents = new Map<string, Buffer>()
  const modifiedAt = new Map<string, string>()
  let totalBytes = 0
  for (const file of files) {
    try {
      const bytes = readExportedBytes(folder, file)
      totalBytes += bytes.length
      const name = chooseExportedName(folder, file, bytes)
      contents.set(name, bytes)
      const location = path.join(folder, file)
      const time = hasUnsavedChanges(location) ? new Date() : statSync(location).mtime
      modifiedAt.set(name, time.toISOString())
    } catch (error) {
      omitted.push({ file, reason: 'unreadable', detail: describeFsError(error) })
    }
    if (totalBytes > maxExportBytes) throw createExportTooLargeError()
  }
  omitted.sort((a, b) => (a.file < b.file ? -1 : 1))
  const names = [...contents].flatMap(([file, bytes]) => findStoredCredentialNames(file, bytes))
  const credentials = [...new Set(names)]
  return { bytes: encodeExport(Object.assign(contents, { modifiedAt })), omitted, credentials }
}

/** An import rejects a JSON file that holds no object, so such a file travels as a backup copy. */
function chooseExportedName(folder: string, file: string, bytes: Buffer): string {
  if (!jsonObjectFiles.includes(file) || readJsonObject(bytes) !== null) return file
  return `${file}.as-it-was-${formatFileNameTimestamp(statSync(path.join(folder, file)).mtime)}`
}
