/** Finds the modules that a run needs in the subfolders of the `--code` folder. */
import { readdirSync, statSync } from 'node:fs'
import path from 'node:path'
import {
  canContainModules,
  isModuleFile,
  type LabFileMap,
  maxModuleDepth,
  moduleNameRule,
} from '../../app/model/lab/lab-files.ts'
import { formatList } from '../../app/model/lab/name-suggestions.ts'
import { listRelativeImports, toLabFileName } from '../../app/model/lab/relative-imports.ts'

const maxListedFiles = 3

export const isTestOrDeclaration = (file: string): boolean =>
  /\.(?:d|test|spec)\.[cm]?[jt]s$/.test(file)

/** Maps each name in the lab to the file that supplies it. A `.ts` file hides its build output. */
export function mapLabFileNames(files: readonly string[]): Map<string, string> {
  const paths = new Map<string, string>()
  for (const file of files) {
    const name = toLabFileName(file)
    if (name === file || !paths.has(name)) paths.set(name, file)
  }
  return paths
}

/**
 * Reads the modules that override a file in `base` or that the code imports, directly or
 * indirectly. Other files are left out, because the folder can belong to a larger project and a
 * replay contains all the code of its run. They cause a warning unless `mayBeUnused` accepts them.
 */
export function readModules(
  folder: string,
  base: LabFileMap,
  read: (file: string) => string,
  mayBeUnused: (file: string) => boolean = () => false,
): { code: LabFileMap; warnings: string[] } {
  const paths = mapLabFileNames(listNestedSources(folder, []))
  const unread = new Set(paths.keys())
  const code = new Map<string, string>()
  const warnings: string[] = []
  for (const file of Object.keys(base))
    if (unread.delete(file)) code.set(file, read(paths.get(file)!))
  // The loop also visits the entries that it appends.
  const queue = Object.entries({ ...base, ...Object.fromEntries(code) })
  const importedTypes = new Set<string>()
  for (const [file, text] of queue) {
    for (const { target, isTypeOnly } of listRelativeImports(file, text)) {
      if (!unread.has(target)) continue
      if (isModuleFile(target)) {
        unread.delete(target)
        code.set(target, read(paths.get(target)!))
        queue.push([target, code.get(target)!])
      } else if (isTypeOnly) {
        importedTypes.add(target)
      } else {
        unread.delete(target)
        warnings.push(
          `${paths.get(target)} is ignored because its path is not valid. ${moduleNameRule}`,
        )
      }
    }
  }
  // JavaScript that nothing imports is usually build output.
  const unused = [...unread].filter(
    (file) => paths.get(file) === file && !importedTypes.has(file) && !mayBeUnused(file),
  )
  if (unused.length > 0) warnings.push(describeUnusedModules(unused))
  return { code: Object.fromEntries(code), warnings }
}

function describeUnusedModules(files: readonly string[]): string {
  if (files.length === 1) return `${files[0]} is ignored because no service imports it.`
  const others = files.length - maxListedFiles
  const names = others > 0 ? [...files.slice(0, maxListedFiles), `${others} more`] : files
  return `${formatList(names)} are ignored because no service imports them.`
}

/** Lists the source files in subfolders. The depth limit also ends a cycle of symbolic links. */
function listNestedSources(root: string, subfolders: readonly string[]): string[] {
  return listNames(path.join(root, ...subfolders)).flatMap((name) => {
    const parts = [...subfolders, name]
    if (!canContainModules(name)) return []
    if (isFolder(path.join(root, ...parts))) {
      return subfolders.length <= maxModuleDepth ? listNestedSources(root, parts) : []
    }
    const isSource =
      subfolders.length > 0 &&
      /\.(ts|proto)$/.test(toLabFileName(name)) &&
      !isTestOrDeclaration(name)
    return isSource ? parts.join('/') : []
  })
}

/** An unreadable folder is skipped. If a service imports from it, the compiler reports that. */
function listNames(folder: string): string[] {
  try {
    return readdirSync(folder).sort()
  } catch {
    return []
  }
}

function isFolder(file: string): boolean {
  try {
    return statSync(file).isDirectory()
  } catch {
    return false
  }
}
