/** Resolves the files in a lab folder into variants. Paths are relative and use `/`. */

import { initialServiceVersion } from '../trace/fault-target-names.ts'
import {
  findSystemOfFile,
  getSystemFolder,
  hasOwnSystem,
  resolveSystemCode,
} from './exercise-systems.ts'
import { formatList } from './name-suggestions.ts'
import { isPatchFile, patchNameRule } from './patch-files.ts'
import {
  findSharedManifest,
  parseSharedManifest,
  type SharedManifest,
  sharedManifestFile,
} from './shared-manifest.ts'

/** File contents by path within the lab folder, such as `services/order.ts`. */
export type LabFileMap = Readonly<Record<string, string>>

/** The variant that implements the pattern. Other variants are named after their folders. */
export const patternVariantId = 'pattern'
/** The files that define a lab, as opposed to its services. */
export const labDefinitionFiles = ['lab.ts', 'checks.ts', 'exercises.ts', 'views.ts'] as const
/** Values that the definition of a lab in a folder can import. */
export const labSettingsFile = 'settings.json'
/** The files that every lab has in addition to its services and variants. */
const requiredLabFiles = ['note.md', 'lab.ts', 'checks.ts', 'exercises.ts', 'cards.md'] as const

/**
 * Matches the files that present or verify a shipped lab. They are not an input of a run, and a
 * copy of the lab does not have them.
 */
export const isCatalogFile = (path: string): boolean =>
  /^(?:(?:exercises\/[\w-]+\/)?charts\.json|live\.json|record\.json|search-phrases\.md|thumbnail\.\w+\.webp)$/.test(
    path,
  )

const getTopFolder = (path: string) => (path.includes('/') ? path.slice(0, path.indexOf('/')) : '')
const stripTopFolder = (path: string) => path.slice(path.indexOf('/') + 1)
/** Matches a service file such as `order.ts`, or a version of it such as `order@v2.ts`. */
const isService = (path: string) =>
  /^[a-z][a-z0-9-]*\/[a-zA-Z][\w-]*(?:\.(?!(?:d|test|spec)\.)[\w-]+)*(?:@[a-z0-9-]+)?\.ts$/.test(
    path,
  )

/** The number of folders that a module's path can contain. */
export const maxModuleDepth = 4
/** Explains {@link isModuleFile} in error messages. */
export const moduleNameRule =
  `A module is a .ts or .proto file in up to ${maxModuleDepth} levels of subfolders, such as lib/retry.ts. ` +
  'Each name must start with a letter and use only letters, digits, hyphens, underscores, and, in a file name, periods. ' +
  'The name services and Windows device names such as aux are reserved.'
/** Windows reserves the excluded names for devices. */
const modulePathPart = String.raw`(?!(?:con|prn|aux|nul|com\d|lpt\d)[./]|node_modules/)[a-z][\w-]{0,62}`
/** A file can have a suffix such as `.routes`, unless it marks a test, a declaration, or a copy. */
const fileSuffixes = String.raw`(?:\.(?!(?:d|test|spec|[cm]?[jt]s)\b)[\w-]{1,30}){0,3}`
/** `services/order.ts` is a service's path in a lab, so it must not pass for a module. */
const moduleFilePattern = new RegExp(
  String.raw`^(?!services/)(?:${modulePathPart}/){1,${maxModuleDepth}}${modulePathPart}${fileSuffixes}\.(?:ts|proto)$`,
  'i',
)

/**
 * Matches a module, given its path within `services/` or a variant's folder. A module is a file in
 * a subfolder, such as `lib/retry.ts`, that services can import.
 */
export const isModuleFile = (name: string): boolean =>
  /\.(?:ts|proto)$/.test(name) && moduleFilePattern.test(name)
/**
 * Matches test equipment, such as simulated users, sample data, and probes. The editor folds these
 * modules away, and the stepper steps over them.
 */
export const isSimulationFile = (name: string): boolean => name.startsWith('simulation/')

/** Returns the module that a service runs if it has no file of its own. */
export const getSimulatedServiceFile = (service: string): string => `simulation/${service}.ts`

/** Matches a service file or a module of a variant, given its path within the lab folder. */
export const isServiceCode = (path: string): boolean =>
  findSystemOfFile(path) === undefined &&
  (isService(path) || (/^[a-z][a-z0-9-]*\//.test(path) && isModuleFile(stripTopFolder(path))))

/** Returns whether a subfolder can hold the user's modules, as opposed to the files of a tool. */
export const canContainModules = (folderName: string): boolean =>
  folderName !== 'node_modules' && !folderName.startsWith('.')

/** Returns the names of the service files among a variant's files, without the modules. */
export function listServiceFileNames(code: LabFileMap): string[] {
  return Object.keys(code).filter((name) => !isModuleFile(name))
}

/**
 * Returns whether a file can be added to a variant's code. The user can add any module, but only
 * the lab can add a service.
 */
export function isUsableEdit(code: LabFileMap, name: string): boolean {
  return Object.hasOwn(code, name) || isModuleFile(name)
}

/**
 * Expands a name that is in the manifest or contains commas, so that `cart,coupon@v2.ts` becomes
 * `cart@v2.ts` and `coupon@v2.ts`. The path can start with one folder. Any other path is returned
 * unchanged.
 */
export function expandSharedFileName(
  path: string,
  manifest: SharedManifest = {},
): readonly string[] {
  const [, folder = '', stem = '', version = ''] =
    /^([a-z0-9-]+\/)?([a-z0-9-]+(?:,[a-z0-9-]+)*)(@[a-z0-9-]+)?\.ts$/.exec(path) ?? []
  const names = stem.includes(',') ? stem.split(',') : manifest[`${stem}.ts`]
  return names?.map((name) => `${folder}${name}${version}.ts`) ?? [path]
}

/**
 * Returns one entry per service, so that `services/cart,coupon.ts` supplies the code of both. A
 * service's own file takes precedence over a shared one.
 */
export function expandSharedServiceFiles(
  files: LabFileMap,
  manifest: SharedManifest = {},
): LabFileMap {
  // At the top level of a lab, a name such as `checks.ts` is never a service.
  const expand = (path: string) => expandSharedFileName(path, path.includes('/') ? manifest : {})
  const entries = Object.entries(files).flatMap(([path, text]) =>
    expand(path).map((name) => {
      const hasOwnFile = Object.hasOwn(files, name) && expand(name).includes(name)
      return [name, hasOwnFile ? files[name]! : text]
    }),
  )
  return Object.fromEntries(entries)
}

/**
 * Expands the shared files of a lab folder. The result does not contain `shared.json`, unless that
 * file is invalid and must be reported.
 */
export function expandLabFolder(files: LabFileMap): LabFileMap {
  const manifest = findSharedManifest(files)
  if (manifest === null) return expandSharedServiceFiles(files)
  const { [sharedManifestFile]: _, ...others } = files
  return expandSharedServiceFiles(others, manifest)
}

/**
 * Lists a service's versions, given program names such as `shop` and `shop@v2`. The initial version
 * is first.
 */
export function listServiceVersions(
  programs: readonly string[],
  service: string,
): readonly string[] {
  const others = programs.filter((name) => name.startsWith(`${service}@`))
  return [initialServiceVersion, ...others.map((name) => name.slice(service.length + 1)).sort()]
}

/** Lists `pattern` first and the other variants alphabetically. */
export function listVariantNames(files: LabFileMap): readonly string[] {
  const folders = new Set(Object.keys(files).filter(isServiceCode).map(getTopFolder))
  folders.delete('services')
  return [patternVariantId, ...[...folders].sort()]
}

/** Returns the service files and modules in one folder, sorted by name. */
function folder(files: LabFileMap, name: string): Record<string, string> {
  const entries = Object.entries(files).filter(
    ([path]) => isServiceCode(path) && getTopFolder(path) === name,
  )
  entries.sort(([a], [b]) => (a < b ? -1 : 1))
  return Object.fromEntries(entries.map(([path, text]) => [stripTopFolder(path), text]))
}

/**
 * Returns all service files and modules of a variant. The variant's files override the pattern's,
 * and edited files override both. The ID of an exercise that has its own system also counts as a
 * variant. Returns null for an unknown variant.
 */
export function resolveVariantFiles(
  files: LabFileMap,
  variant: string,
  edited: LabFileMap = {},
): LabFileMap | null {
  if (hasOwnSystem(files, variant)) {
    const code = resolveSystemCode(files, variant, folder(files, 'services'))
    return { ...code, ...expandSharedServiceFiles(edited) }
  }
  if (!listVariantNames(files).includes(variant)) return null
  const overrides = variant === patternVariantId ? {} : folder(files, variant)
  return { ...folder(files, 'services'), ...overrides, ...expandSharedServiceFiles(edited) }
}

/** Lists the files in which a variant differs from the pattern. */
export function listVariantOverrides(files: LabFileMap, variant: string): readonly string[] {
  const pattern = folder(files, 'services')
  return Object.entries(resolveVariantFiles(files, variant) ?? {})
    .filter(([name, text]) => pattern[name] !== text)
    .map(([name]) => name)
}

/** Explains each edited file that is neither a service nor a module and therefore never runs. */
export function describeUnusedEdits(files: LabFileMap, edited: LabFileMap): readonly string[] {
  const services = listServiceFileNames(folder(files, 'services'))
  return Object.keys(expandSharedServiceFiles(edited))
    .filter((name) => !services.includes(name) && !isModuleFile(name))
    .map((name) =>
      services.includes(name.toLowerCase())
        ? describeMiscasedFile(name)
        : `${name} in your workspace is not used because it matches no service. ` +
          `The service files are ${formatList(services)}.`,
    )
}

/** Explains that a file is ignored because its name has capital letters. */
export function describeMiscasedFile(name: string): string {
  return `${name} is not read because file names are case-sensitive. Rename it to ${name.toLowerCase()}.`
}

/** The path that differs from a missing part only in case, such as `note.MD`. */
function findMiscased(files: LabFileMap, part: string): string | undefined {
  return part in files ? undefined : Object.keys(files).find((path) => path.toLowerCase() === part)
}

/** Explains that one of {@link requiredLabFiles} is missing. */
export function describeMissingLabFile(files: LabFileMap, part: string): string {
  const miscased = findMiscased(files, part)
  return miscased === undefined ? `${part} is missing.` : describeMiscasedFile(miscased)
}

/**
 * Lists the errors in a lab's folder structure. It does not parse the files. A custom lab does not
 * need a lesson, checks, exercises, or cards.
 */
export function validateLabFolder(files: LabFileMap, isCustom = false): readonly string[] {
  const problems: string[] = []
  const services = folder(files, 'services')
  for (const part of requiredLabFiles) {
    const isOptional = isCustom && part !== 'lab.ts'
    if (part in files || (isOptional && findMiscased(files, part) === undefined)) continue
    problems.push(describeMissingLabFile(files, part))
  }
  if (listServiceFileNames(services).length === 0)
    problems.push('the services/ folder must contain at least one service file.')
  for (const [path, text] of Object.entries(files)) {
    const name = stripTopFolder(path)
    if (text.includes('\uFFFD')) problems.push(`${path} is not saved as UTF-8.`)
    const system = findSystemOfFile(path)
    if (system !== undefined) {
      if (!hasOwnSystem(files, system))
        problems.push(`${path} is not used, because ${getSystemFolder(system)}/lab.ts is missing.`)
    } else if (path.endsWith('.patch')) {
      if (!isPatchFile(path)) problems.push(`${path} is not a valid patch name. ${patchNameRule}`)
    } else if (path === sharedManifestFile) {
      const manifest = parseSharedManifest(text)
      if (!manifest.ok) problems.push(...manifest.problems.map((problem) => `${path}: ${problem}`))
    } else if (isService(path)) {
      const first = name.replace(/@.*/, '.ts')
      if (first !== name && !(first in services))
        problems.push(`${path} is a version of ${first}, which is missing.`)
      if (getTopFolder(path) !== 'services' && !(name in services)) {
        const names = formatList(listServiceFileNames(services))
        const hint = path.startsWith('lib/')
          ? ` If it is a module, move it to services/${path}.`
          : ''
        problems.push(
          `${path} does not match any service. The services/ folder contains ${names}.${hint}`,
        )
      }
    } else if (name.includes('/')) {
      if (!isServiceCode(path)) problems.push(`${path} is not a valid module. ${moduleNameRule}`)
    } else if (
      path !== 'views.ts' &&
      !requiredLabFiles.some((part) => path === part || path === findMiscased(files, part))
    ) {
      problems.push(
        `${path} is not a valid lab file. In addition to services/, variant folders, and patches, a lab contains only ` +
          `${formatList([sharedManifestFile, 'views.ts', ...requiredLabFiles])}. The name of a service file uses letters, digits, hyphens, and underscores, and ends in .ts.`,
      )
    }
  }
  return problems
}
