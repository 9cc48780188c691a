/**
 * Assembles and writes the starters in `resources/starters`. A project combines the folder
 * `languages/LANGUAGE/project`, the sibling folders that its contract lists under `uses`, and
 * `exercises/EXERCISE/LANGUAGE/starter`.
 */
import { lstatSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { formatStarterReadme } from '../app/content/starters/format-starter-readme.ts'
import { starterToolchains } from '../app/content/starters/starter-toolchains.ts'
import type {
  Starter,
  StarterContract,
  StarterFiles,
  StarterRequest,
} from '../app/content/starters/starter-types.ts'
import { formatList } from '../app/model/lab/name-suggestions.ts'
import { getResourcePath } from './content-paths.ts'
import { writeProject } from './project-folder.ts'

/** The message says why nothing was written, and what the user can do. */
export class StarterFolderError extends Error {}

export function listStarters(patternsFolder: string): StarterContract[] {
  const folder = getResourcePath(patternsFolder, 'starters', 'exercises')
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => path.join(folder, name, 'starter.json'))
    .sort()
    .map((file) => JSON.parse(readFileSync(file, 'utf8')))
}

/** These are stored without their period, because packages omit some hidden files. */
const hiddenFiles = ['gitignore', 'python-version']

function readFiles(folder: string, prefix = ''): StarterFiles {
  const files: Record<string, string> = {}
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    // An editor or a tool may have left its own files here.
    if (/^(\.|__pycache__$|target$)/.test(entry.name)) continue
    const file = path.join(folder, entry.name)
    const name = prefix + (hiddenFiles.includes(entry.name) ? `.${entry.name}` : entry.name)
    if (entry.isDirectory()) Object.assign(files, readFiles(file, `${name}/`))
    else files[name] = readFileSync(file, 'utf8')
  }
  return files
}

/** Returns the files that every project of a language has, and the helpers named in `uses`. */
export function readLanguageFiles(
  patternsFolder: string,
  language: string,
  uses: StarterContract['uses'],
): StarterFiles {
  const read = (part: string): StarterFiles =>
    readFiles(getResourcePath(patternsFolder, 'starters', 'languages', language, part))
  return Object.assign({}, ...['project', ...uses].map(read))
}

export function createStarter(patternsFolder: string, request: StarterRequest): Starter {
  const { contract, language, orreryCommand } = request
  const { lab, exercise, service } = contract
  const formatCheck = (startCommand: string): string =>
    `${orreryCommand} exercise ${lab} ${exercise} --service ${service}="${startCommand}" --result result.json`
  if (language === 'other') {
    const checkCommand = formatCheck('COMMAND')
    const files = { 'README.md': formatStarterReadme(request, undefined, checkCommand) }
    return { files, solutionFiles: {}, setupCommands: [], checkCommand }
  }

  const toolchain = starterToolchains[language]
  const { setupCommands, buildCommand, startCommand } = toolchain
  const buildFirst = buildCommand === undefined ? '' : `${buildCommand} && `
  const checkCommand = buildFirst + formatCheck(startCommand)
  const read = (...parts: string[]): StarterFiles =>
    readFiles(getResourcePath(patternsFolder, 'starters', ...parts))
  const files = {
    'README.md': formatStarterReadme(request, toolchain, checkCommand),
    ...readLanguageFiles(patternsFolder, language, contract.uses),
    ...read('exercises', exercise, language, 'starter'),
  }
  const solutionFiles = read('exercises', exercise, language, 'solution')
  return { files, solutionFiles, setupCommands, checkCommand }
}

/** Writes all files or none, and never replaces one. Throws a {@link StarterFolderError}. */
export function writeStarter(folder: string, files: StarterFiles): void {
  try {
    const existing = Object.keys(files).filter((name) =>
      lstatSync(path.join(folder, name), { throwIfNoEntry: false }),
    )
    if (existing.length > 0) {
      throw new StarterFolderError(
        `Nothing was written, because ${folder} already contains ${formatList(existing)}. Choose another folder.`,
      )
    }
    writeProject(folder, files)
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === undefined) throw error
    throw new StarterFolderError(`Cannot write to ${folder} (${code}). Choose another folder.`)
  }
}
