import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { UsageError } from '../args/usage-error.ts'
import { joinFolderPath } from './paths.ts'

/** Writes files below a folder and returns their names. Throws a {@link UsageError}. */
export function writeFolderFiles(
  folder: string,
  files: Readonly<Record<string, string>>,
  flag: 'w' | 'wx',
): string[] {
  for (const [name, text] of Object.entries(files)) {
    const file = joinFolderPath(folder, name)
    try {
      mkdirSync(path.dirname(file), { recursive: true })
      writeFileSync(file, text, { flag })
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException
      throw new UsageError(`Cannot write ${file} (${code}). Specify a writable folder.`)
    }
  }
  return Object.keys(files)
}
