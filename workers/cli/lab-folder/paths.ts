/** Interprets and formats the paths of lab folders. */
import { existsSync, readdirSync, realpathSync, type Stats, statSync } from 'node:fs'
import path from 'node:path'

/** Returns whether an argument can only be a path and not the ID of a lab. */
export const isPathArgument = (argument: string): boolean =>
  /^\.\.?$|[\\/]/.test(argument) || argument === 'lab.ts'

/**
 * Returns a folder's path with `/` separators and no trailing separator. The result is always
 * recognizable as a path, so a suggested command cannot mistake it for a lab ID or an option.
 */
export function normalizeFolderArgument(argument: string): string {
  // On other systems, a backslash is a separator only if no file has it in its name.
  const keepsBackslashes = path.sep === '/' && existsSync(argument)
  const slashed = keepsBackslashes ? argument : argument.replaceAll('\\', '/')
  const folder = slashed.replace(/(^|\/)lab\.ts$/, '$1').replace(/(?<=[^/:])\/+$/, '') || '.'
  return path.isAbsolute(folder) || /^\.\.?(\/|$)/.test(folder) ? folder : `./${folder}`
}

/** Returns the path of a file in a folder. It leaves `..` alone, which might follow a symlink. */
export const joinFolderPath = (folder: string, file: string): string =>
  `${folder.replace(/\/$/, '')}/${file}`.replace(/^\.\/(?!\/)/, '')

/** Derives a valid lab ID from a folder's real name. For example, `My Shop` becomes `my-shop`. */
export function deriveLabId(folder: string): string {
  const name = path.basename(realpathSync.native(folder))
  const unaccented = name.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase()
  const words = unaccented.match(/[a-z0-9]+/g) ?? ['lab']
  return words.join('-').slice(0, 64).replace(/-$/, '')
}

/** Finder and Explorer add these files to a folder that they display. */
const fileManagerFiles = ['.DS_Store', 'Thumbs.db', 'desktop.ini']

/** Lists the entries of a folder that a person or Orrery has put there. */
export const listOwnEntries = (folder: string): string[] =>
  readdirSync(folder).filter((name) => !fileManagerFiles.includes(name))

/** Follows symlinks. Returns null if the path does not exist or cannot be accessed. */
export function statIfPresent(file: string): Stats | null {
  try {
    return statSync(file)
  } catch {
    return null
  }
}
