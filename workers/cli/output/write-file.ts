/** Files that a command writes: checked before the run, never half there after it. */
import { randomBytes } from 'node:crypto'
import {
  accessSync,
  constants,
  createWriteStream,
  existsSync,
  mkdirSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs'
import path from 'node:path'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { UsageError } from '../args/parse.ts'

/**
 * Says so before the run when the file a flag names can't be written after it: throws a
 * {@link UsageError}.
 */
export function checkFile(file: string, flag = '-o'): void {
  const folder = path.dirname(path.resolve(file))
  if (!existsSync(folder)) throw new UsageError(`There is no folder ${folder} to write to.`)
  if (existsSync(file) && statSync(file).isDirectory()) {
    throw new UsageError(`${file} is a folder; ${flag} takes a file.`)
  }
  allowed(folder, () => accessSync(folder, constants.W_OK))
}

/** A folder that is there, or is made in one that is: throws a {@link UsageError} else. */
export function makeFolder(folder: string): void {
  if (existsSync(folder)) {
    if (!statSync(folder).isDirectory()) {
      throw new UsageError(`${folder} is a file; --csv takes a folder.`)
    }
    allowed(folder, () => accessSync(folder, constants.W_OK))
    return
  }
  const above = path.dirname(path.resolve(folder))
  if (!existsSync(above)) throw new UsageError(`There is no folder ${above} to make ${folder} in.`)
  allowed(above, () => mkdirSync(folder))
}

/** What the system refuses is told as a sentence: it is not ours to mend. */
function allowed(folder: string, act: () => void): void {
  try {
    act()
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw new UsageError(`Nothing can be written in ${folder} (${code}): choose another folder.`)
  }
}

/**
 * Writes a file in one piece: nobody finds half of it, also when the disk is full. Answers whether
 * there was one before, whose place it took.
 */
export async function writeWhole(file: string, pieces: Iterable<string>): Promise<boolean> {
  const temporary = `${file}.${randomBytes(4).toString('hex')}.tmp`
  try {
    await pipeline(Readable.from(pieces), createWriteStream(temporary))
    const replaced = existsSync(file)
    renameSync(temporary, file)
    return replaced
  } finally {
    rmSync(temporary, { force: true })
  }
}
