/** Collects the user's files for an export. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { dataFolders, findPathProblem, jsonObjectFiles } from '../../app/contract/data-paths.ts'
import { fail } from '../../app/contract/errors.ts'
import type { SkippedFile, SkipReason } from '../../app/contract/import-export.ts'
import { temporaryEnd } from '../storage/atomic-writer.ts'
import { formatTimestamp } from '../storage/backup-copies.ts'
import { reasonOf } from '../storage/fs-errors.ts'
import { readJsonObject } from '../storage/merge-files.ts'
import { encodeExport, exportTooLarge, maxExportBytes, maxFileBytes } from './export-format.ts'
import { findCollisions } from './name-collisions.ts'

/** These entries belong to one installation. They are not user data, so they are not reported. */
const localEntries = ['cache', 'consent', 'electron', 'instance.json', 'lock']
/** Symbolic links are followed, so a link to a parent folder needs a limit. */
const maxDepth = 10

/** Lists the files that an export contains, and all other files with the reason. */
export function listDataFiles(folder: string): { files: string[]; omitted: SkippedFile[] } {
  const found: string[] = []
  const omitted: SkippedFile[] = []
  const omit = (file: string, reason: SkipReason, detail = '') => {
    omitted.push({ file, reason, detail })
  }
  const visit = (names: readonly string[]): void => {
    const file = names.join('/')
    const name = names.at(-1) ?? ''
    if (localEntries.includes(file) || name === '.DS_Store') return
    if (name.startsWith('.') && name.endsWith(temporaryEnd)) return
    try {
      const stats = statSync(path.join(folder, file))
      if (stats.isDirectory()) {
        const isKnown = dataFolders.includes(names[0] ?? '') && !name.startsWith('.')
        if (!isKnown || names.length > maxDepth) omit(`${file}/`, 'unknown-file')
        else for (const child of readdirSync(path.join(folder, file))) visit([...names, child])
        return
      }
      const problem = stats.isFile() ? findPathProblem(file) : 'unknown-file'
      if (problem !== null) omit(file, problem)
      else if (stats.size > maxFileBytes) omit(file, 'too-large')
      else found.push(file)
    } catch (error) {
      omit(file, 'unreadable', reasonOf(error))
    }
  }
  try {
    for (const name of readdirSync(folder)) visit([name])
  } catch (error) {
    throw fail('storage', `The data folder could not be read: ${reasonOf(error)}.`, folder)
  }
  const collisions = findCollisions(found)
  for (const [file, other] of collisions) omit(file, 'name-collision', other)
  return { files: found.filter((file) => !collisions.has(file)).sort(), omitted }
}

export function createExport(folder: string): { bytes: Buffer; omitted: SkippedFile[] } {
  const { files, omitted } = listDataFiles(folder)
  const contents = new Map<string, Buffer>()
  let totalBytes = 0
  for (const file of files) {
    try {
      const bytes = readFileSync(path.join(folder, file))
      totalBytes += bytes.length
      contents.set(chooseExportedName(folder, file, bytes), bytes)
    } catch (error) {
      omitted.push({ file, reason: 'unreadable', detail: reasonOf(error) })
    }
    if (totalBytes > maxExportBytes) throw exportTooLarge()
  }
  omitted.sort((a, b) => (a.file < b.file ? -1 : 1))
  return { bytes: encodeExport(contents), omitted }
}

/** An import rejects a JSON file that holds no object, so such a file travels as a backup copy. */
function chooseExportedName(folder: string, file: string, bytes: Buffer): string {
  if (!jsonObjectFiles.includes(file) || readJsonObject(bytes) !== null) return file
  return `${file}.as-it-was-${formatTimestamp(statSync(path.join(folder, file)).mtime)}`
}
