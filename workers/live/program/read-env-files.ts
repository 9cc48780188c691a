/** Reads the files from which a dotenv loader can fill the environment of a program. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { parseEnv } from 'node:util'

export interface EnvFile {
  /** The name in its folder, such as `.env.local`. */
  readonly name: string
  /** References such as `${HOST}` are not expanded. */
  readonly variables: Readonly<Record<string, string>>
}

/** Matches `.env`, `.env.production.local`, `dev.env`, `.envrc`, and `.flaskenv`. */
const envFilePattern = /^\.env([.-].+)?$|\.env$|^\.(envrc|flaskenv)$/
/** No program loads the files that document its settings. */
const examplePattern = /(^|[.-])(example|sample|template)([.-]|$)/

function readVariables(file: string): EnvFile['variables'] {
  const text = new TextDecoder().decode(readFileSync(file))
  // After `NAME= `, the parser would take the next line as the value, unlike other loaders.
  const lines = text.split('\n').map((line) => line.trimEnd())
  return parseEnv(lines.join('\n')) as Record<string, string>
}

/** Returns the files in the order of their names. A Python environment named `.env` is ignored. */
export function readEnvFiles(folder: string): EnvFile[] {
  return readdirSync(folder)
    .filter((name) => envFilePattern.test(name) && !examplePattern.test(name))
    .filter((name) => statSync(path.join(folder, name), { throwIfNoEntry: false })?.isFile())
    .sort()
    .map((name) => ({ name, variables: readVariables(path.join(folder, name)) }))
}
