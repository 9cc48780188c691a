/**
 * Finds code that lets a `.env` file override the environment. Such a program would reach the
 * servers in that file whatever its variables are, so it must not start.
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { listStartedTasks } from './list-started-tasks.ts'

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

const useOtherLoader =
  'Use a loader that keeps existing variables, such as node --env-file or uv run --env-file.'
const startDirectly = `Start the program without that tool. ${useOtherLoader}`

const envFile = String.raw`["']?(\S*/)?[\w.-]*\.env(?!/)\b`
const commandRules: readonly Rule[] = [
  {
    pattern: new RegExp(
      String.raw`(?<=^|[\s;&|("'@])(source|\.)\s+${envFile}(?![\w.-]*/)|\$\((shell )?(cat|grep|xargs|sed)\b[^)\n]*\s${envFile}`,
    ),
    correction: useOtherLoader,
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
  {
    pattern: /\b((foreman|honcho|nf|overmind) (start|run|s)|heroku local|pipenv run|direnv exec)\b/,
    unless: /(-e|--env)[ =]\/dev\/null|PIPENV_DONT_LOAD_ENV=|OVERMIND_SKIP_ENV=/,
    correction: startDirectly,
  },
  // A detached container is not the program.
  {
    pattern: /\b(docker|podman) run\b(?!.* (-d|--detach)\b)(.|\\\n)*--env-file\b/,
    correction: startDirectly,
  },
]

interface Runner {
  readonly command: RegExp
  /** Matches the names of its files. */
  readonly file: RegExp
  /** Matches the setting with which it loads a `.env` file over the environment. */
  readonly setting?: RegExp
  readonly hasTasks?: boolean
}

/** An `include` in a Makefile is harmless, because of `protect-from-make.ts`. */
const runners: readonly Runner[] = [
  { command: /(?<![\w-])g?make(?=[\s;"']|$)/, file: /^(GNUm|[Mm])akefile$/, hasTasks: true },
  {
    command: /(?<![\w-])just(?=[\s;"']|$)/,
    file: /^\.?justfile$/i,
    setting: /^set +dotenv-override\b(?! *:= *false)/m,
    hasTasks: true,
  },
  { command: /(?<![\w-])task(?=[\s;"']|$)/, file: /^taskfile(\.dist)?\.ya?ml$/i, hasTasks: true },
  { command: /\bmise\b/, file: /^\.?mise(\.\w+)?\.toml$/, setting: /\b(_\.|env_)file *=/ },
  { command: /\bpoe\b/, file: /^pyproject\.toml$/, setting: /\benvfile *=/ },
  { command: /\bpdm\b/, file: /^pyproject\.toml$/, setting: /\benv_file(\.| *= *\{ *)override\b/ },
  {
    command: /\b(docker|podman)[ -]compose\b.* (up|run)\b(?!.* (-d|--detach|--wait)\b)/,
    file: /^(docker-)?compose(\.\w+)?\.ya?ml$/,
    setting: /\benv_file:/,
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

/** A text that the program's command leads to, and the rules that apply to it. */
interface Source {
  readonly text: string
  readonly rules: readonly Rule[]
  /** Present if the text is part of a file. */
  readonly start?: { readonly file: string; readonly line: number }
}

function* listRunnerSources(folder: string, command: string): Generator<Source> {
  const named = command.match(/(?<= (-f|--(just|task|make)?file)[ =])\S+/g)
  for (const { command: pattern, file: filePattern, setting, hasTasks } of runners) {
    if (!pattern.test(command)) continue
    for (const file of named ?? readdirSync(folder).filter((name) => filePattern.test(name))) {
      const text = readText(path.resolve(folder, file))
      if (setting !== undefined) {
        const correction = `Remove that setting. ${useOtherLoader}`
        yield { text, rules: [{ pattern: setting, correction }], start: { file, line: 1 } }
      }
      for (const task of hasTasks ? listStartedTasks(text, command) : [])
        yield { text: task.text, rules: commandRules, start: { file, line: task.line } }
    }
  }
}

export function findOverridingLoader(
  folder: string,
  command: string,
): OverridingLoader | undefined {
  const scripts = readPackageScripts(folder)
  // The command leads to the scripts and the tasks that it names, and those lead to further ones.
  const sources = new Map<string, Source>([['The command', { text: command, rules: commandRules }]])
  const namedFiles: string[] = []
  for (const [place, { text, rules, start }] of sources) {
    const found = search(text, rules)
    if (found !== undefined)
      return {
        place: start === undefined ? place : `${start.file}:${start.line + found.line - 1}`,
        correction: found.correction,
      }
    if (rules !== commandRules) continue
    for (const call of text.replace(/^\s*(#|@?echo\b).*/gm, '').split(/[\n;&|]+/))
      for (const source of listRunnerSources(folder, call))
        sources.set(JSON.stringify([source.start, source.rules === commandRules]), source)
    for (const word of text.split(/(?:[\s"';&|]|(?<=\t)@)+/)) {
      const script = /\b(npm|pnpm|yarn|bun|node --run)\b/.test(text) && scripts.get(word)
      if (typeof script === 'string')
        sources.set(`The script "${word}" in package.json`, { text: script, rules })
      else if (word.endsWith('.sh')) {
        const start = { file: path.normalize(word), line: 1 }
        sources.set(word, { text: readText(path.resolve(folder, word)), rules, start })
      } else if (sourcePattern.test(word)) namedFiles.push(word)
    }
  }
  for (const file of [...namedFiles, ...listSourceFiles(folder)]) {
    const found = search(readText(path.resolve(folder, file)), codeRules)
    if (found !== undefined) return { place: `${file}:${found.line}`, correction: found.correction }
  }
  return undefined
}
