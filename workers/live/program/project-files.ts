/** Lists and reads the files of a program's project. */
import { type Dirent, readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'

export const sourcePattern = /\.(py|[cm]?[jt]s|go|rb|rs)$/
/** These are not part of the service, unless its command names them. */
const ignoredFolderPattern =
  /^(\..*|node_modules|vendor|target|site-packages|tests?|__tests__|e2e|spec|scripts|tools|examples|docs|notebooks|test_.*)$/
const ignoredSourcePattern =
  /^(\..*|conftest\.py|test_.*|.*[._](test|spec)\.\w+|(jest|vitest|playwright)\..*)$/
const manifestPattern =
  /^(\.git|package\.json|pyproject\.toml|requirements\.txt|go\.mod|pom\.xml|build\.gradle(\.kts)?|Cargo\.toml|Gemfile|composer\.json|.*\.csproj)$/
const maxEntries = 20_000
const maxFileBytes = 256 << 10

export function readText(file: string): string {
  try {
    const stats = statSync(file)
    return stats.isFile() && stats.size <= maxFileBytes ? readFileSync(file, 'utf8') : ''
  } catch {
    // A word of a command need not be a file, and the program cannot load what we cannot read.
    return ''
  }
}

export function readFolder(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
  } catch {
    // A folder such as the volume of a database can belong to another user.
    return []
  }
}

/**
 * Lists the files in `start` and below it by their paths from `root`. Those nearest to the top come
 * first, because the folder can be a whole home folder. `includesProject` receives the name of each
 * subfolder that has its own manifest, such as `package.json`.
 */
export function listProjectFiles(
  root: string,
  start: string,
  includesProject: (name: string) => boolean = () => true,
): string[] {
  const folders = [start]
  const files: string[] = []
  let count = 0
  for (const folder of folders) {
    if (count > maxEntries) break
    const entries = readFolder(path.resolve(root, folder))
    count += entries.length
    if (entries.some(({ name }) => name === 'pyvenv.cfg')) continue
    const isProject = folder !== start && entries.some(({ name }) => manifestPattern.test(name))
    if (isProject && !includesProject(path.basename(folder))) continue
    for (const entry of entries) {
      const { name } = entry
      if (entry.isDirectory()) {
        if (!ignoredFolderPattern.test(name)) folders.push(path.join(folder, name))
      } else if (!(sourcePattern.test(name) && ignoredSourcePattern.test(name)))
        files.push(path.join(folder, name))
    }
  }
  return files
}
