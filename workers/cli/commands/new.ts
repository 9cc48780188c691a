/** The `new` command creates a lab or an example, and `types` updates a lab's SDK types. */
import { lstatSync, readFileSync } from 'node:fs'
import { stringifyLosslessJson } from '../../../app/analysis/formats/lossless-json.ts'
import { formatList } from '../../../app/model/lab/name-suggestions.ts'
import type { CliRequest } from '../args/parsed-command-types.ts'
import { UsageError } from '../args/usage-error.ts'
import { declarationFiles, declarationsFolder, tsconfigText } from '../lab-folder/editor-types.ts'
import { joinFolderPath, normalizeFolderArgument, statIfPresent } from '../lab-folder/paths.ts'
import { readTemplate } from '../lab-folder/read-template.ts'
import { writeFolderFiles } from '../lab-folder/write-files.ts'
import type { CliCommandContext } from '../resolve-run-arguments.ts'
import { quoteShellArg } from '../shell-quoting.ts'

type FolderRequest = Extract<CliRequest, { command: 'new' | 'types' }>

/** Returns the exit code. If any of the files already exists, nothing is written. */
export async function executeNewCommand(
  { terminal, folder: shippedLabs }: CliCommandContext,
  request: FolderRequest,
): Promise<number> {
  const folder = normalizeFolderArgument(request.folder)
  const template = readTemplate(shippedLabs, request.template ?? 'basic', quoteShellArg(folder))
  const { kind } = template
  const editorFiles = kind === 'lab' && { 'tsconfig.json': tsconfigText, ...declarationFiles }
  const files = { ...template.files, ...editorFiles }
  if (statIfPresent(folder)?.isDirectory() === false)
    throw new UsageError(`${folder} is a file. Specify a folder for the new ${kind}.`)
  const topLevelNames = new Set(Object.keys(files).map((name) => name.split('/')[0]!))
  const conflicts = [...topLevelNames].filter((name) => isPresent(joinFolderPath(folder, name)))
  if (conflicts.length > 0) {
    throw new UsageError(
      `No ${kind} was created because ${folder} already contains ${formatList(conflicts)}. Specify another folder.`,
    )
  }
  const written = writeFolderFiles(folder, files, 'wx')
  await terminal.print(
    ...(request.json
      ? [stringifyLosslessJson({ folder, files: written })]
      : [
          `Created ${kind === 'lab' ? 'a lab' : 'an example'} in ${folder}:`,
          ...written.map((name) => `  ${name}`),
          '',
          ...template.advice,
        ]),
  )
  return 0
}

/** Returns the exit code. An existing `tsconfig.json` belongs to the user and is not changed. */
export async function executeTypesCommand(
  { terminal }: CliCommandContext,
  request: FolderRequest,
): Promise<number> {
  const folder = normalizeFolderArgument(request.folder)
  if (!isPresent(joinFolderPath(folder, 'lab.ts')))
    throw new UsageError(`${folder} is not a lab because it has no lab.ts. Specify a lab's folder.`)
  const tsconfig = joinFolderPath(folder, 'tsconfig.json')
  const missingConfig: Record<string, string> = isPresent(tsconfig)
    ? {}
    : { 'tsconfig.json': tsconfigText }
  const written = writeFolderFiles(folder, { ...missingConfig, ...declarationFiles }, 'w')
  await terminal.print(
    ...(request.json
      ? [stringifyLosslessJson({ folder, files: written })]
      : written.map((name) => `Wrote ${joinFolderPath(folder, name)}`)),
  )
  const config = statIfPresent(tsconfig)?.isFile() ? readFileSync(tsconfig, 'utf8') : ''
  if (!config.includes(declarationsFolder)) {
    terminal.printError(
      `${tsconfig} does not refer to the declarations. Add these settings to it:\n${tsconfigText}`,
    )
  }
  return 0
}

/** A broken symlink also counts, because writing to it would create its target. */
function isPresent(file: string): boolean {
  try {
    lstatSync(file)
    return true
  } catch {
    return false
  }
}
