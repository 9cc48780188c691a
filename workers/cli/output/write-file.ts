/** Validates output paths before a run and writes files atomically after it. */
import { randomBytes } from 'node:crypto'
import {
  accessSync,
  constants,
  createWriteStream,
  existsSync,
  mkdirSync,
  rmSync,
  statSync,
} from 'node:fs'
import path from 'node:path'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { renameWithRetries } from '../../retry-rename.ts'
import { UsageError } from '../args/parse.ts'

/**
 * Throws a {@link UsageError} if the file cannot be written, so that the command fails before the
 * run starts.
 */
export function assertWritableFile(file: string, flag = '-o'): void {
  const folder = path.dirname(path.resolve(file))
  if (!existsSync(folder))
    throw new UsageError(`Cannot write the file because the folder ${folder} does not exist.`)
  if (existsSync(file) && statSync(file).isDirectory()) {
    throw new UsageError(`${file} is a folder, but ${flag} requires a file.`)
  }
  withWriteAccess(folder, () => accessSync(folder, constants.W_OK))
}

/** Ensures that a writable folder exists. Throws a {@link UsageError} if its parent is missing. */
export function ensureWritableFolder(folder: string): void {
  if (existsSync(folder)) {
    if (!statSync(folder).isDirectory()) {
      throw new UsageError(`${folder} is a file, but --csv requires a folder.`)
    }
    withWriteAccess(folder, () => accessSync(folder, constants.W_OK))
    return
  }
  const parent = path.dirname(path.resolve(folder))
  if (!existsSync(parent))
    throw new UsageError(`Cannot create ${folder} because the folder ${parent} does not exist.`)
  withWriteAccess(parent, () => mkdirSync(folder))
}

/** Converts a file system error into a {@link UsageError}. */
function withWriteAccess(folder: string, operation: () => void): void {
  try {
    operation()
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw new UsageError(`Cannot write to ${folder} (${code}). Choose another folder.`)
  }
}

/** A command that cannot save its file exits with code 1. */
export class SaveError extends Error {}

/** Only the owner can read a file that can contain inputs. */
export const privateFileMode = 0o600

/**
 * Writes a file atomically, so that no partial file remains even if the disk is full. Returns
 * whether an existing file was replaced, or throws a {@link SaveError}.
 */
export async function writeFileFromChunks(
  file: string,
  chunks: Iterable<string>,
  mode = 0o666,
): Promise<boolean> {
  const temporary = `${file}.${randomBytes(4).toString('hex')}.tmp`
  try {
    await pipeline(Readable.from(chunks), createWriteStream(temporary, { mode }))
    const replaced = existsSync(file)
    await renameWithRetries(temporary, file)
    return replaced
  } catch (error) {
    const { code, message, syscall } = error as NodeJS.ErrnoException
    if (syscall === undefined) throw error
    const reason = code === 'ENOSPC' ? 'the disk is full' : message
    throw new SaveError(`${file} could not be saved: ${reason}.`)
  } finally {
    rmSync(temporary, { force: true })
  }
}
