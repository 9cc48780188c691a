/** Names and copies that preserve a file before the app overwrites it. */
import { isUtf8 } from 'node:buffer'
import { constants, copyFileSync, existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { describeFsError, isFileNotFoundError } from './fs-errors.ts'
import type { NotifyUser } from './json-file.ts'

/** Formats a time for use in a file name on every platform. */
export const formatFileNameTimestamp = (date: Date): string =>
  date.toISOString().replace(/[:.]/g, '-')

/** Appends the current time to a path, and a counter if that path is already taken. */
export function findUnusedFilePath(prefix: string): string {
  const first = `${prefix}${formatFileNameTimestamp(new Date())}`
  let candidate = first
  for (let count = 2; existsSync(candidate); count++) candidate = `${first}-${count}`
  return candidate
}

/** Returns an unused path for a copy next to a file. */
export const findBackupPath = (file: string): string => findUnusedFilePath(`${file}.as-it-was-`)

/** Copies a file's bytes next to it and returns the path of the copy. */
function backUpFile(file: string): string {
  const copy = findBackupPath(file)
  copyFileSync(file, copy, constants.COPYFILE_EXCL)
  return copy
}

/** Copies a damaged file and tells the user. If it throws, the file must not be replaced. */
export function backUpDamagedFile(file: string, notify: NotifyUser): void {
  try {
    const copy = backUpFile(file)
    notify(`The damaged ${path.basename(file)} was backed up as ${path.basename(copy)}.`, copy)
  } catch (error) {
    throw new Error(`the existing file could not be backed up (${describeFsError(error)})`)
  }
}

/** Copies a file that is not valid UTF-8. Returns false if that is not possible. */
export function backUpUnlessUtf8(file: string): boolean {
  try {
    if (!isUtf8(readFileSync(file))) backUpFile(file)
    return true
  } catch (error) {
    return isFileNotFoundError(error)
  }
}
