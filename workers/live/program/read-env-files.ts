/** Reads the files from which a dotenv loader can fill the environment of a program. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { parseEnv } from 'node:util'
import { decodeDamagedText } from '../../../app/analysis/formats/decode-text.ts'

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

/**
 * Returns the files of the folder, and those that the program's command names, in the order of
 * their names. Throws if one cannot be read.
 */
export function readEnvFiles(folder: string, command = ''): EnvFile[] {
  const root = path.resolve(folder)
  const names = [...readdirSync(root), ...command.split(/[\s"'=;&|]+/), ...findNearestFile(root)]
    .filter((name) => envFilePattern.test(path.basename(name)))
    .filter((name) => !ignoredPattern.test(path.basename(name)))
    .map((name) => path.relative(root, path.resolve(root, name)))
  return [...new Set(names)].sort().flatMap((name) => readEnvFile(root, name))
}
