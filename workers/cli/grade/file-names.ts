/** Recognizes a source file under the names that students and their tools give it. */
import path from 'node:path'

/** Removes what browsers, editors, and learning platforms append, as in `shop (1).ts.txt`. */
export const removeCopySuffix = (name: string): string =>
  name.replace(/\.txt$/i, '').replace(/( ?\(\d+\)|( -)? copy( \d+)?|-\d+|\.ts)+(?=\.ts$)/i, '')

/** Returns `ada` for `ada_Shop (1).ts` and `shop.ts`, or null if the file has another name. */
export function findNamePrefix(name: string, expected: string): string | null {
  const ending = path.posix.basename(expected).toLowerCase()
  const found = [name, removeCopySuffix(name)].find((form) => form.toLowerCase().endsWith(ending))
  const prefix = found?.slice(0, -ending.length)
  return prefix !== undefined && /(^|[ _-])$/.test(prefix) ? prefix.replace(/[ _-]+$/, '') : null
}
