/** Reads a lab from a folder that can also contain unrelated files, such as a whole project. */

import { readdirSync, readFileSync, realpathSync } from 'node:fs'
import { findSystemOfFile, getSystemFolder } from '../../../app/model/lab/exercise-systems.ts'
import {
  expandSharedFileName,
  expandSharedServiceFiles,
  isModuleFile,
  isServiceCode,
  labSettingsFile,
  moduleNameRule,
  patternVariantId,
} from '../../../app/model/lab/lab-files.ts'
import { findClosestName } from '../../../app/model/lab/name-suggestions.ts'
import { normalizeText } from '../../../app/model/lab/normalize-text.ts'
import {
  isPatchFile,
  maxPatchDepth,
  patchFolder,
  patchNameRule,
} from '../../../app/model/lab/patch-files.ts'
import { toLabFileName } from '../../../app/model/lab/relative-imports.ts'
import { hasConventionalName, selectCodeFiles } from '../../../app/model/lab/select-code-files.ts'
import {
  parseSharedManifest,
  type SharedManifest,
  sharedManifestFile,
} from '../../../app/model/lab/shared-manifest.ts'
import { isSupportFile, labSupportFolder } from '../../../app/model/lab/support-files.ts'
import { isProtoFile } from '../../../app/model/protobuf/generate-module.ts'
import { maxTextCharacters } from '../../../app/model/protocol/input-limits.ts'
import type { LabFiles } from '../../../app/model/protocol/run-types.ts'
import { readLimitedText } from '../args/read-text-argument.ts'
import { UsageError } from '../args/usage-error.ts'
import { cliCommandPrefix } from '../program-name.ts'
import { deriveLabId, joinFolderPath, statIfPresent } from './paths.ts'

const definitionFiles = ['lab.ts', 'checks.ts', 'exercises.ts', 'views.ts']
const lessonFiles = ['note.md', 'cards.md']
/** The maximum number of files and subfolders in `services/` or in one variant. */
const maxFolderEntries = 2_000
/** Larger files are not inspected for an import of the SDK. */
const maxInspectedBytes = 200_000

/** The conventional folders of a project, which are never variants. */
const projectFolder = /^(src|lib|tests?|dist|build|out|coverage|docs|scripts|types|vendor)$/
const ignoredEntry = /^\.|^(node_modules|__\w+__)$|\.(d|test|spec)\.[cm]?[jt]sx?$/
/** Names that look like source code, including `order.js`, `order.TS`, and `order.ts.txt`. */
const sourceExtension = /\.[cm]?[jt]sx?(\.\w+)?$/i
const variantName = /^[a-z][a-z0-9-]*$/

type Warn = (line: string) => void

/**
 * Reads the lab in a folder. `warn` reports files that look like lab code but are not used. Throws
 * a {@link UsageError} if the folder is not a lab or cannot be read.
 */
export function readLabFolder(folder: string, warn: Warn): LabFiles {
  const stats = statIfPresent(folder)
  if (stats === null) {
    throw new UsageError(
      `The folder ${folder} does not exist. To create a lab, run: ${cliCommandPrefix} new DIR`,
    )
  }
  if (!stats.isDirectory())
    throw new UsageError(`${folder} is a file. Specify the folder that contains lab.ts.`)
  try {
    return readLab(folder, warn)
  } catch (error) {
    const { code, path: file = folder } = error as NodeJS.ErrnoException
    if (code === undefined) throw error
    throw new UsageError(`Cannot read ${file} (${code}). Check that it is a readable file.`)
  }
}

function readLab(folder: string, warn: Warn): LabFiles {
  const entries = listEntries(folder)
  checkTopLevelFiles(folder, entries, warn)
  const sharedManifest = entries.includes(sharedManifestFile)
    ? readSharedManifest(folder, warn)
    : null
  const manifest = sharedManifest ?? {}
  const read = (name: string): string => readText(joinFolderPath(folder, name))
  const sources = entries.includes('services') ? listSourceFiles(folder, 'services') : []
  const inServices = selectCodeFiles(sources, read, manifest)
  const toFile = (path: string): string => path.slice('services/'.length)
  const services = [...inServices.keys()].map(toFile)
  // A variant can replace a shared file, or the code of only one of its services.
  const replaceable = [
    ...services.flatMap((name) => expandSharedFileName(name, isModuleFile(name) ? {} : manifest)),
    ...Object.keys(manifest),
    ...[...inServices.values()].filter((path) => !hasConventionalName(path)).map(toFile),
  ]
  const variants = entries.filter((name) => isVariant(folder, name, replaceable, warn))
  sources.push(...variants.flatMap((variant) => listSourceFiles(folder, variant)))
  const code = selectCodeFiles(sources, read, manifest)
  warnAboutIgnoredFiles(folder, sources, code, warn)
  // The project that contains the lab can have an unrelated file with this name.
  const hasSettings =
    entries.includes(labSettingsFile) &&
    definitionFiles.some((name) => entries.includes(name) && read(name).includes(labSettingsFile))
  const names = [
    ...[...definitionFiles, ...lessonFiles].filter((name) => entries.includes(name)),
    ...(entries.includes('exercises.ts') ? listPatches(folder, patchFolder, warn) : []),
    ...listSystemFiles(folder),
    ...listSupportFiles(folder),
    ...(hasSettings ? [labSettingsFile] : []),
    ...code.keys(),
  ].sort()
  const files = Object.fromEntries(names.map((name) => [name, read(code.get(name) ?? name)]))
  const sharedFiles = Object.fromEntries(
    names.flatMap((name) =>
      expandSharedFileName(name, name.includes('/') ? manifest : {})
        .filter((expanded) => !names.includes(expanded))
        .map((expanded) => [expanded, name]),
    ),
  )
  for (const [name, path] of code) if (name !== path) sharedFiles[name] = path
  return {
    id: deriveLabId(folder),
    files: expandSharedServiceFiles(files, manifest),
    ...(sharedManifest && { sharedManifest }),
    folder: { path: folder, sharedFiles },
  }
}

/** An invalid file is not an error, because it can belong to the project that contains the lab. */
function readSharedManifest(folder: string, warn: Warn): SharedManifest | null {
  const file = joinFolderPath(folder, sharedManifestFile)
  const manifest = parseSharedManifest(readText(file))
  if (manifest.ok) return manifest.value
  warn(`${file} is ignored. ${manifest.problems[0]}`)
  return null
}

/** Lists the patches below a subfolder of the lab, by their paths within the lab. */
function listPatches(folder: string, subfolder: string, warn: Warn): string[] {
  const directory = joinFolderPath(folder, subfolder)
  // The depth limit also ends a cycle of symlinks.
  const isTooDeep = subfolder.split('/').length > maxPatchDepth + 1
  if (isTooDeep || !statIfPresent(directory)?.isDirectory()) return []
  return listEntries(directory).flatMap((entry) => {
    const file = `${subfolder}/${entry}`
    if (!/\.patch$/i.test(entry)) return listPatches(folder, file, warn)
    if (isPatchFile(file)) return file
    warn(`${joinFolderPath(folder, file)} is ignored because of its name. ${patchNameRule}`)
    return []
  })
}

/** Lists the code of the exercises that have their own system. */
function listSystemFiles(folder: string): string[] {
  const directory = joinFolderPath(folder, patchFolder)
  if (!statIfPresent(directory)?.isDirectory()) return []
  return listEntries(directory)
    .map(getSystemFolder)
    .filter((system) => statIfPresent(joinFolderPath(folder, `${system}/lab.ts`)) !== null)
    .flatMap((system) => listSourceFiles(folder, system))
    .filter((path) => findSystemOfFile(path) !== undefined)
}

function listSupportFiles(folder: string): string[] {
  const directory = joinFolderPath(folder, labSupportFolder)
  if (!statIfPresent(directory)?.isDirectory()) return []
  return listEntries(directory)
    .map((name) => `${labSupportFolder}/${name}`)
    .filter(isSupportFile)
}

const listEntries = (folder: string): string[] =>
  readdirSync(folder)
    .filter((name) => !ignoredEntry.test(name))
    .sort()

const toTypeScriptName = (name: string) => name.replace(sourceExtension, '.ts')

/** Returns whether a file is the compiled output or a backup of a TypeScript file next to it. */
const isDerivedFile = (name: string, siblings: readonly string[]) =>
  toTypeScriptName(name) !== name && siblings.includes(toTypeScriptName(name))

/** Rejects a missing `lab.ts` and misnamed definition files, and reports misplaced lab code. */
function checkTopLevelFiles(folder: string, entries: readonly string[], warn: Warn): void {
  const missing = definitionFiles.filter((name) => !entries.includes(name))
  const strays = entries.filter(
    (name) =>
      sourceExtension.test(name) &&
      !definitionFiles.includes(name) &&
      !isDerivedFile(name, entries) &&
      importsSdk(joinFolderPath(folder, name)),
  )
  for (const name of strays) {
    const stem = toTypeScriptName(name).toLowerCase().replace(/\.ts$/, '')
    // A lab runs without its figures, so a name that resembles views.ts only gets a warning.
    const stems = missing.filter((file) => file !== 'views.ts').map((file) => file.slice(0, -3))
    const intended = findClosestName(stem, stems)
    if (intended === undefined) continue
    throw new UsageError(
      `${joinFolderPath(folder, name)} is not read because of its name. Rename it to ${intended}.ts.`,
    )
  }
  if (missing.includes('lab.ts')) {
    throw new UsageError(
      `${folder} is not a lab because it has no lab.ts. To create a lab, run: ${cliCommandPrefix} new DIR`,
    )
  }
  for (const name of strays) {
    warn(
      `${joinFolderPath(folder, name)} is ignored. Put services in services/, modules in a ` +
        'subfolder of services/, and checks in checks.ts.',
    )
  }
}

function importsSdk(file: string): boolean {
  const stats = statIfPresent(file)
  if (stats === null || !stats.isFile() || stats.size > maxInspectedBytes) return false
  return /\bfrom\s*['"]orrery['"]/.test(readFileSync(file, 'utf8'))
}

/**
 * Returns whether a top-level entry is a variant, which is a folder that replaces a service or a
 * module. It lists only the folder itself, so a large unrelated tree is never walked.
 */
function isVariant(folder: string, name: string, code: readonly string[], warn: Warn): boolean {
  if (['services', labSupportFolder].includes(name) || projectFolder.test(name)) return false
  const directory = joinFolderPath(folder, name)
  let entries: string[]
  try {
    entries = listEntries(directory)
  } catch {
    // The entry is a file, or a folder that belongs to another user, such as a database volume.
    return false
  }
  if (entries.includes('lab.ts') || entries.includes('package.json')) return false
  const replacesCode =
    entries
      .flatMap((entry) => expandSharedFileName(entry))
      .some((file) => code.includes(file.replace(/@.*/, '.ts'))) ||
    code.some((file) => file.includes('/') && statIfPresent(`${directory}/${file}`) !== null)
  if (!replacesCode) {
    for (const file of entries.filter((entry) => sourceExtension.test(entry))) {
      const intended = findClosestName(toTypeScriptName(file), code)
      if (intended === undefined || !importsSdk(`${directory}/${file}`)) continue
      warn(`${directory}/${file} is ignored. To use it in a variant, rename it to ${intended}.`)
    }
    return false
  }
  if (variantName.test(name) && name !== patternVariantId) return true
  warn(
    `${directory} is ignored. The name of a variant must start with a letter, use only lowercase ` +
      `letters, digits, and hyphens, and not be "${patternVariantId}".`,
  )
  return false
}

/** Lists the files in `services/` or a variant that look like code, by their paths in the lab. */
function listSourceFiles(folder: string, name: string): string[] {
  const top = joinFolderPath(folder, name)
  const found: string[] = []
  let entryCount = 0
  const visit = (prefix: string, ancestors: readonly string[]) => {
    const realPath = realpathSync.native(`${top}/${prefix}`)
    // A symlink can lead back to a folder that contains it.
    if (ancestors.includes(realPath)) return
    const entries = listEntries(realPath)
    entryCount += entries.length
    if (entryCount > maxFolderEntries) {
      throw new UsageError(
        `${top} contains more than ${maxFolderEntries.toLocaleString('en-US')} files and folders. Move the lab to its own folder.`,
      )
    }
    for (const entry of entries) {
      const file = prefix + entry
      if (statIfPresent(`${top}/${file}`)?.isDirectory()) {
        visit(`${file}/`, [...ancestors, realPath])
      } else if (
        isProtoFile(entry) ||
        (sourceExtension.test(entry) && !isDerivedFile(entry, entries))
      ) {
        found.push(`${name}/${file}`)
      }
    }
  }
  if (statIfPresent(top)?.isDirectory()) visit('', [realpathSync.native(folder)])
  return found
}

function warnAboutIgnoredFiles(
  folder: string,
  sources: readonly string[],
  code: ReadonlyMap<string, string>,
  warn: Warn,
): void {
  const used = new Set(code.values())
  for (const path of sources.filter((source) => !used.has(source))) {
    warn(`${joinFolderPath(folder, path)} is ignored because ${explainIgnoredFile(path)}`)
  }
}

function explainIgnoredFile(path: string): string {
  if (!isServiceCode(toLabFileName(path))) return `of its name. ${moduleNameRule}`
  return path.startsWith('services/')
    ? 'lab.ts does not declare it and no service imports it.'
    : 'no service imports it. To replace a file in services/, use the same name and extension.'
}

function readText(file: string): string {
  if (!statIfPresent(file)?.isFile())
    throw new UsageError(`Cannot read ${file} because it is not a file or is a broken symlink.`)
  const text = readLimitedText(file, maxTextCharacters)
  // Line endings are normalized, so that a Windows checkout gives the same fingerprints.
  return file.endsWith('.md') ? normalizeText(text) : text.replace(/\r\n/g, '\n')
}
