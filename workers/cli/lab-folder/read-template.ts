/** Assembles the files of a new lab or example, and the advice that follows their list. */
import { listRelativeImports } from '../../../app/model/lab/relative-imports.ts'
import { getResourcePath } from '../../content-paths.ts'
import { findOrreryCommand } from '../../orrery-command.ts'
import { readLabFiles, readTextFolder } from '../../read-labs.ts'
import { readLanguageFiles } from '../../starters.ts'
import { programTemplateNames, type TemplateName } from '../args/template.ts'
import { cliCommandPrefix } from '../program-name.ts'

export interface Template {
  /** An example is a client of a shipped lab. */
  readonly kind: 'lab' | 'example'
  readonly files: Readonly<Record<string, string>>
  readonly advice: readonly string[]
}

const libraryTypesAdvice = [
  "For your editor, install the libraries' types in that folder. Runs do not need them:",
  '  npm install --save-dev hono @types/pg',
]

/** The README's commands start this copy of Orrery. */
function readOwnFiles(labsFolder: string, name: TemplateName): Template['files'] {
  const files = readTextFolder(getResourcePath(labsFolder, 'templates', name))
  const readme = files['README.md']!.replace(/^orrery /gm, () => `${findOrreryCommand()} `)
  return { ...files, 'README.md': readme }
}

/** The templates for programs share the folder `program`. Each gets the files that it imports. */
function addSharedFiles(labsFolder: string, own: Template['files']): Template['files'] {
  const shared = readTextFolder(getResourcePath(labsFolder, 'templates', 'program'))
  const files = new Map(
    Object.entries({ ...own, 'live.json': own['live.json'] ?? shared['live.json']! }),
  )
  // The loop also visits the files that it adds.
  for (const [name, text] of files) {
    for (const { target } of listRelativeImports(name, text))
      if (Object.hasOwn(shared, target)) files.set(target, shared[target]!)
  }
  return Object.fromEntries([...files].sort(([a], [b]) => (a < b ? -1 : 1)))
}

function readProgramTemplate(labsFolder: string, name: TemplateName, folder: string): Template {
  // The Python programs use the same helpers as the starters.
  const uses = name === 'consumer' ? 'consumer' : 'server'
  const helpers = readLanguageFiles(labsFolder, 'python', [uses])
  const own = readOwnFiles(labsFolder, name)
  const [, commands] = /```sh\n(.*?)\n```/s.exec(own['README.md']!)!
  return {
    kind: 'lab',
    files: { ...addSharedFiles(labsFolder, own), ...helpers },
    advice: [
      'Find the first bug of the flawed program:',
      ...[`cd ${folder}`, ...commands!.split('\n')].map((command) => `  ${command}`),
      'README.md explains how to test your own.',
    ],
  }
}

/** `folder` is quoted for a shell. */
export function readTemplate(labsFolder: string, name: TemplateName, folder: string): Template {
  if (programTemplateNames.some((it) => it === name))
    return readProgramTemplate(labsFolder, name, folder)
  if (name === 'kafka-streams' || name === 'kafka-connect') {
    const advice = ['README.md has the commands that run it.']
    return { kind: 'example', files: readOwnFiles(labsFolder, name), advice }
  }
  return {
    kind: 'lab',
    files: readLabFiles(labsFolder, name === 'http' ? '_starter-http' : '_starter').files,
    advice: [
      'Run it once:',
      `  ${cliCommandPrefix} run ${folder}`,
      'Search for a crash that makes a check fail:',
      `  ${cliCommandPrefix} sweep ${folder} --crash-points`,
      ...(name === 'http' ? libraryTypesAdvice : []),
    ],
  }
}
