/** Finds paths that are different on Linux but name the same file on Windows or macOS. */
import { readdirSync } from 'node:fs'
import path from 'node:path'

/** These systems ignore case, and macOS also ignores the Unicode normalization form. */
const foldName = (name: string): string => name.normalize('NFC').toUpperCase().toLowerCase()

/**
 * Maps each path that must be left out to the path that it collides with. A name that is already in
 * `folder` takes precedence, and otherwise a lowercase name does, because the app uses those.
 */
export function findFileNameCollisions(
  files: readonly string[],
  folder?: string,
): Map<string, string> {
  /** Maps a parent path to its folded names, and each of those to its accepted spellings. */
  const parents = new Map<string, Map<string, string[]>>()
  const getSpellings = (parent: string) => {
    let spellings = parents.get(parent)
    if (spellings === undefined) {
      spellings = groupNames(folder === undefined ? [] : listNames(path.join(folder, parent)))
      parents.set(parent, spellings)
    }
    return spellings
  }
  const collisions = new Map<string, string>()
  // In descending order, a lowercase letter comes before its uppercase form.
  for (const file of [...files].sort().reverse()) {
    let parent = ''
    for (const name of file.split('/')) {
      const spellings = getSpellings(parent)
      const taken = spellings.get(foldName(name)) ?? [name]
      if (!taken.includes(name)) {
        collisions.set(file, `${parent}${taken[0]}`)
        break
      }
      spellings.set(foldName(name), taken)
      parent += `${name}/`
    }
  }
  return collisions
}

function groupNames(names: readonly string[]): Map<string, string[]> {
  const groups = new Map<string, string[]>()
  for (const name of names)
    groups.set(foldName(name), [...(groups.get(foldName(name)) ?? []), name])
  return groups
}

/** A folder that cannot be listed is reported when its files are read or written. */
function listNames(folder: string): string[] {
  try {
    return readdirSync(folder)
  } catch {
    return []
  }
}
