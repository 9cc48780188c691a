/**
 * Finds code that lets a `.env` file override the environment. Such a program would reach the
 * servers in that file whatever its variables are, so it must not start.
 */
import path from 'node:path'
import { followCommand } from './follow-command.ts'
import { listProjectFiles, readText, sourcePattern } from './project-files.ts'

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

function search(text: string, rules: readonly Rule[]) {
  const code = text.replace(/^[ \t]*(#|\/\/|\/?\*).*/gm, '')
  for (const { pattern, correction, unless } of rules) {
    const index = code.search(pattern)
    if (index >= 0 && !unless?.test(code))
      return { line: code.slice(0, index).split('\n').length, correction }
  }
  return undefined
}

export function findOverridingLoader(
  folder: string,
  command: string,
): OverridingLoader | undefined {
  const { texts, files, folders } = followCommand(folder, command)
  for (const { place, text, line, setting } of texts) {
    const correction = `Remove that setting. ${useOtherLoader}`
    const found = search(text, setting ? [{ pattern: setting, correction }] : commandRules)
    if (found !== undefined)
      return {
        place: line === undefined ? place : `${place}:${line + found.line - 1}`,
        correction: found.correction,
      }
  }
  const projectFiles = folders.flatMap((it) => listProjectFiles(folder, it))
  for (const file of new Set([...files, ...projectFiles].filter((it) => sourcePattern.test(it)))) {
    const found = search(readText(path.resolve(folder, file)), codeRules)
    if (found !== undefined) return { place: `${file}:${found.line}`, correction: found.correction }
  }
  return undefined
}
