/** Reads the files from which a dotenv loader can fill the environment of a program. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { parseEnv } from 'node:util'
import { decodeDamagedText } from '../../../app/analysis/formats/decode-text.ts'
import { followCommand } from './follow-command.ts'
import { listProjectFiles, readFolder } from './project-files.ts'

export interface EnvFile {
  /** The path from the program's folder, such as `.env.local`. */
  readonly name: string
  /** References such as `${HOST}` are not expanded. */
  readonly variables: Readonly<Record<string, string>>
}

/** Matches `.env`, `.env.production.local`, `dev.env`, `.envrc`, and `.flaskenv`. */
const envFilePattern = /^\.env([.-].+)?$|\.env$|^\.(envrc|flaskenv)$/
/** No program loads the files that document its settings, or those of an editor. */
const ignoredPattern = /(^|[.-])(example|sample|template|sw[op])([.-]|$)/
const maxFileBytes = 1 << 20

/**
 * Other loaders also accept `NAME: value` and a tab after `export`. After `NAME= `, the parser of
 * Node.js would take the next line as the value.
 */
const normalizeLine = (line: string): string =>
  line
    .trimEnd()
    .replace(/^\s*export\s+/, '')
    .replace(/^(\s*[\w.]+):\s+/, '$1=')

function readEnvFile(folder: string, name: string): EnvFile[] {
  const file = path.join(folder, name)
  const stats = statSync(file, { throwIfNoEntry: false })
  // A secret manager can serve the file through a pipe, from which a read may never return.
  if (stats?.isFIFO()) throw new Error(`${name} is a named pipe`)
  // A Python environment can also be named `.env`.
  if (!stats?.isFile()) return []
  if (stats.size > maxFileBytes) throw new Error(`${name} is larger than 1 MB`)
  const lines = decodeDamagedText(readFileSync(file)).split(/\r\n?|\n/)
  return [
    { name, variables: parseEnv(lines.map(normalizeLine).join('\n')) as EnvFile['variables'] },
  ]
}

/** Loaders such as python-dotenv search the parent folders if a folder has no `.env`. */
function findNearestFile(folder: string): string[] {
  const file = path.join(folder, '.env')
  if (existsSync(file)) return [file]
  return path.dirname(folder) === folder ? [] : findNearestFile(path.dirname(folder))
}

const isEnvFile = (file: string): boolean =>
  envFilePattern.test(path.basename(file)) && !ignoredPattern.test(path.basename(file))

/** A large file in a subfolder has another format, such as that of a texture. */
const isSmall = (file: string): boolean =>
  (statSync(file, { throwIfNoEntry: false })?.size ?? 0) <= maxFileBytes

/**
 * Returns the files to which the program's command leads, then those of the folder in which it
 * runs, and then those of the subfolders. A subfolder with its own manifest is another project, so
 * it counts only if the command names it. Throws if a file cannot be read.
 */
export function readEnvFiles(folder: string, command = ''): EnvFile[] {
  const root = path.resolve(folder)
  const { texts, files, folders } = followCommand(root, command)
  const executed = texts.flatMap(({ text, setting }) => (setting === undefined ? text : []))
  const words = new Set(executed.join(' ').split(/[^\w-]+/))
  const resolve = (name: string): string => path.resolve(root, name)
  const listNearbyFiles = (name: string): string[] => [
    ...readFolder(resolve(name))
      .map((entry) => path.join(name, entry.name))
      .sort(),
    ...findNearestFile(resolve(name)),
  ]
  const names = [
    ...command.split(/[\s"'=;&|]+/),
    ...files.flatMap((file) => findNearestFile(path.dirname(resolve(file)))),
    ...folders.flatMap(listNearbyFiles),
    ...folders
      .flatMap((start) => listProjectFiles(root, start, (name) => words.has(name)))
      .filter((file) => isEnvFile(file) && isSmall(resolve(file)))
      .sort(),
  ]
  const paths = names.filter(isEnvFile).map((name) => path.relative(root, resolve(name)))
  return [...new Set(paths)].flatMap((name) => readEnvFile(root, name))
}
