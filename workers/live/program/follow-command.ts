/**
 * Finds the scripts, tasks, folders, and files to which a program's command leads.
 *
 * `cd api && npm start` leads to the folder `api` and to the script `start` in `api/package.json`.
 * If that is `node src/main.js`, it also leads to the file `api/src/main.js`.
 */
import path from 'node:path'
import { listStartedTasks } from './list-started-tasks.ts'
import { readFolder, readText, sourcePattern } from './project-files.ts'

export interface CommandText {
  /** A file, or a phrase such as `The command`. */
  readonly place: string
  readonly text: string
  /** The folder in which the text is executed. */
  readonly folder: string
  /** The line at which the text starts, if `place` is a file. */
  readonly line?: number
  /** Present if the text is not executed, but configures a runner that has this setting. */
  readonly setting?: RegExp
}

/** All paths start at the folder in which the command runs. */
export interface FollowedCommand {
  readonly texts: readonly CommandText[]
  /** The source files that the texts name. */
  readonly files: readonly string[]
  /** The folders to which the texts change, and then the one in which the command runs. */
  readonly folders: readonly string[]
}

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

const folderChangePattern =
  /(?<![\w-])(?:cd|pushd|-C|--(?:chdir|cwd|dir|directory|app-dir|prefix|project))[ =]+(?:"([^"]+)"|'([^']+)'|([^\s"';&|)]+))/g

function readPackageScripts(file: string): Map<string, unknown> {
  try {
    return new Map(Object.entries(JSON.parse(readText(file)).scripts))
  } catch {
    return new Map()
  }
}

/** Returns a path from `root`, which is empty for `root` itself. */
const locate = (root: string, folder: string, name: string): string =>
  path.relative(root, path.resolve(root, folder, name))

function* listRunnerTexts(root: string, folder: string, command: string): Generator<CommandText> {
  const named = command.match(/(?<= (-f|--(just|task|make)?file)[ =])\S+/g)
  for (const { command: pattern, file: filePattern, setting, hasTasks } of runners) {
    if (!pattern.test(command)) continue
    const present = readFolder(path.resolve(root, folder)).map(({ name }) => name)
    for (const name of named ?? present.filter((it) => filePattern.test(it))) {
      const place = locate(root, folder, name)
      const text = readText(path.resolve(root, place))
      if (setting !== undefined) yield { place, text, folder, line: 1, setting }
      for (const task of hasTasks ? listStartedTasks(text, command) : [])
        yield { place, folder, ...task }
    }
  }
}

const listWords = (text: string): string[] => text.split(/(?:[\s"';&|]|(?<=\t)@)+/)

function* listStartedTexts(root: string, folder: string, text: string): Generator<CommandText> {
  for (const call of text.split(/[\n;&|]+/)) yield* listRunnerTexts(root, folder, call)
  const manifest = locate(root, folder, 'package.json')
  const runsScripts = /\b(npm|pnpm|yarn|bun|node --run)\b/.test(text)
  const scripts = runsScripts ? readPackageScripts(path.resolve(root, manifest)) : undefined
  for (const word of listWords(text)) {
    const script = scripts?.get(word)
    if (typeof script === 'string')
      yield { place: `The script "${word}" in ${manifest}`, text: script, folder }
    else if (word.endsWith('.sh')) {
      const place = locate(root, folder, word)
      yield { place, text: readText(path.resolve(root, place)), folder, line: 1 }
    }
  }
}

export function followCommand(root: string, command: string): FollowedCommand {
  const texts = new Map<string, CommandText>()
  texts.set('', { place: 'The command', text: command, folder: '' })
  const files = new Set<string>()
  const folders = new Set<string>()
  // The loop also visits the texts that it adds.
  for (const { text, folder, setting } of texts.values()) {
    if (setting !== undefined) continue
    const code = text.replace(/^\s*(#|@?echo\b).*/gm, '')
    const entered = [...code.matchAll(folderChangePattern)]
      .map(([, ...forms]) => locate(root, folder, forms.join('')))
      .filter((it) => it !== '' && readFolder(path.resolve(root, it)).length > 0)
    for (const it of entered) folders.add(it)
    for (const current of [folder, ...entered]) {
      for (const next of listStartedTexts(root, current, code))
        texts.set(JSON.stringify([next.place, next.line, next.setting?.source]), next)
      for (const word of listWords(code))
        if (sourcePattern.test(word)) files.add(locate(root, current, word))
    }
  }
  return { texts: [...texts.values()], files: [...files], folders: [...folders, ''] }
}
