/**
 * Finds code that lets a `.env` file override the environment. Such a program would reach the
 * servers in that file whatever its variables are, so it must not start.
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'

export interface OverridingLoader {
  /** A file and a line, such as `src/config.ts:3`, or `The command`. */
  readonly place: string
  /** A sentence. */
  readonly correction: string
}

interface Rule {
  readonly pattern: RegExp
  readonly correction: string
  /** A text that matches this is harmless. */
  readonly unless?: RegExp
}

/** The arguments of a call, up to some point. They can contain further calls. */
const callArguments = String.raw`\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*?`

const codeRules: readonly Rule[] = [
  {
    pattern: new RegExp(
      String.raw`\b(load_dotenv|read_env)${callArguments}\bover(ride|write)\s*=\s*True`,
    ),
    correction: 'Change True to False in that call.',
  },
  {
    pattern: new RegExp(
      String.raw`\b(config|dotenv\w*)${callArguments}\bover(ride|load)\s*:\s*true`,
    ),
    unless: /^(?!.*dotenv)/is,
    correction: 'Change true to false in that call.',
  },
  {
    pattern: /\bObject\.assign\(\s*process\.env\s*,\s*[\w.]*parse(Env)?\(/,
    correction: 'Call process.loadEnvFile() instead.',
  },
  {
    pattern: /\benviron\.update\(\s*[\w.]*dotenv_values\(/,
    correction: 'Call load_dotenv() instead.',
  },
  {
    pattern: /\bdotenv_values\(/,
    unless: /\b(environ|getenv)\b/,
    correction: 'Use {**dotenv_values(), **os.environ} instead.',
  },
  {
    pattern: /\b(go(dot)?env\.Over[lL]oad|Dotenv\.over(load|write)|dotenv_override)\b/,
    correction: 'Call the function that keeps existing variables, such as Load.',
  },
]

const envFile = String.raw`["']?(\S*/)?[\w.-]*\.env(?!/)\b`
const commandRules: readonly Rule[] = [
  {
    pattern: new RegExp(
      String.raw`(?<=^|[\s;&|("'])(source|\.)\s+${envFile}(?![\w.-]*/)|\$\((cat|grep|xargs|sed)\b[^)\n]*\s${envFile}`,
    ),
    correction:
      'Use a loader that keeps existing variables, such as node --env-file or uv run --env-file.',
  },
  {
    pattern: /\b(env-cmd|dotenv( -f \S+)? run)\b/,
    unless: /--no-override/,
    correction: 'Add --no-override.',
  },
  {
    pattern: /\bdotenvx?\b[^\n&|;]* (-o|--override|--overload)\b/,
    correction: 'Remove the option that overrides.',
  },
]

const sourcePattern = /\.(py|[cm]?[jt]s|go|rb|rs)$/
/** These are not part of the service, unless its command names them. */
const ignoredPattern =
  /^(\..*|node_modules|vendor|target|site-packages|tests?|__tests__|e2e|spec|scripts|tools|examples|docs|notebooks|conftest\.py|test_.*|.*[._](test|spec)\.\w+|(jest|vitest|playwright)\..*)$/
const maxEntries = 20_000
const maxFileBytes = 256 << 10

function readText(file: string): string {
  try {
    const stats = statSync(file)
    return stats.isFile() && stats.size <= maxFileBytes ? readFileSync(file, 'utf8') : ''
  } catch {
    // A word of a command need not be a file, and the program cannot load what we cannot read.
    return ''
  }
}

/** Lists the files nearest to the top first, because the folder can be a whole home folder. */
function listSourceFiles(root: string): string[] {
  const folders = ['']
  const files: string[] = []
  let count = 0
  for (const folder of folders) {
    if (count > maxEntries) break
    if (existsSync(path.join(root, folder, 'pyvenv.cfg'))) continue
    try {
      for (const entry of readdirSync(path.join(root, folder), { withFileTypes: true })) {
        count++
        if (ignoredPattern.test(entry.name)) continue
        if (entry.isDirectory()) folders.push(path.join(folder, entry.name))
        else if (sourcePattern.test(entry.name)) files.push(path.join(folder, entry.name))
      }
    } catch {
      // A folder such as the volume of a database can belong to another user.
    }
  }
  return files
}

function search(text: string, rules: readonly Rule[]) {
  const code = text.replace(/^[ \t]*(#|\/\/|\/?\*).*/gm, '')
  for (const { pattern, correction, unless } of rules) {
    const index = code.search(pattern)
    if (index >= 0 && !unless?.test(code))
      return { line: code.slice(0, index).split('\n').length, correction }
  }
  return undefined
}

function readPackageScripts(folder: string): Map<string, unknown> {
  try {
    return new Map(Object.entries(JSON.parse(readText(path.join(folder, 'package.json'))).scripts))
  } catch {
    return new Map()
  }
}

export function findOverridingLoader(
  folder: string,
  command: string,
): OverridingLoader | undefined {
  const scripts = readPackageScripts(folder)
  // The command leads to the scripts that it names, and those lead to further ones.
  const commands = new Map([['The command', command]])
  const namedFiles: string[] = []
  for (const [place, text] of commands) {
    const found = search(text, commandRules)
    if (found !== undefined)
      return {
        place: place.endsWith('.sh') ? `${place}:${found.line}` : place,
        correction: found.correction,
      }
    for (const word of text.split(/[\s"';&|]+/)) {
      const script = /\b(npm|pnpm|yarn|bun|node --run)\b/.test(text) && scripts.get(word)
      if (typeof script === 'string') commands.set(`The script "${word}" in package.json`, script)
      else if (word.endsWith('.sh')) commands.set(word, readText(path.resolve(folder, word)))
      else if (sourcePattern.test(word)) namedFiles.push(word)
    }
  }
  for (const file of [...namedFiles, ...listSourceFiles(folder)]) {
    const found = search(readText(path.resolve(folder, file)), codeRules)
    if (found !== undefined) return { place: `${file}:${found.line}`, correction: found.correction }
  }
  return undefined
}
