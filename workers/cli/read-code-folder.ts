/** Reads the service files and modules in the `--code` folder. */
import { existsSync, readdirSync, statSync } from 'node:fs'
import path from 'node:path'
import { getEditOfStartingText } from '../../app/contract/starting-text-names.ts'
import {
  expandSharedFileName,
  type LabFileMap,
  listServiceFileNames,
  resolveVariantFiles,
} from '../../app/model/lab/lab-files.ts'
import {
  findClosestName,
  formatList,
  suggestAlternatives,
} from '../../app/model/lab/name-suggestions.ts'
import { listRelativeImports, toLabFileName } from '../../app/model/lab/relative-imports.ts'
import type { SharedManifest } from '../../app/model/lab/shared-manifest.ts'
import { maxTextCharacters } from '../../app/model/protocol/input-limits.ts'
import type { LabFiles } from '../../app/model/protocol/run-types.ts'
import { readLimitedText } from './args/read-text-argument.ts'
import { UsageError } from './args/usage-error.ts'
import { isTestOrDeclaration, mapLabFileNames, readModules } from './read-modules.ts'

/** Names that look like source code, including `order.js`, `order.TS`, and `order.ts.txt`. */
const sourceName = /\.[cm]?[jt]sx?(?:\.|$)/i

type Warn = (line: string) => void

/**
 * Reads the edited service files in a folder, or in its `services/`, and the modules that they use.
 * A name such as `a,b.ts`, or a name in the lab's `shared.json`, supplies several services. `warn`
 * reports all other code except types and tests. `overrides` is an exercise's starting code. Throws
 * a {@link UsageError}.
 */
export function readCodeFolder(
  folder: string,
  lab: LabFiles,
  variant: string,
  warn: Warn,
  overrides: LabFileMap = {},
): Record<string, string> {
  const shipped = resolveVariantFiles(lab.files, variant, overrides) ?? {}
  const services = listServiceFileNames(shipped)
  if (!existsSync(folder) || !statSync(folder).isDirectory()) {
    throw new UsageError(
      `--code requires a folder, but ${folder} does not exist or is not a folder.`,
    )
  }
  const inner = path.join(folder, 'services')
  const hasInner = existsSync(inner) && statSync(inner).isDirectory()
  const sourceFolder = hasInner ? inner : folder
  const found = listSources(sourceFolder)
  const paths = mapLabFileNames(found)
  for (const file of found) {
    const chosen = paths.get(toLabFileName(file))
    if (chosen !== file && !isTestOrDeclaration(file))
      warn(`${file} is ignored because ${chosen} takes precedence.`)
  }
  const files = [...paths.keys()]
  const sources = chooseSources(files, services, lab.sharedManifest, warn)
  const unmatched = files.flatMap((file) =>
    expandSharedFileName(file, lab.sharedManifest)
      .filter((name) => !services.includes(name))
      .map((name) =>
        name === file
          ? { name: paths.get(file)!, label: paths.get(file)! }
          : { name, label: `${name} (named in ${paths.get(file)})` },
      ),
  )
  for (const { name, label } of unmatched) {
    const suggestion = name.endsWith('.ts') ? findClosestName(name, services) : undefined
    if (suggestion === undefined || sources.has(suggestion)) continue
    throw new UsageError(
      `${lab.id} has no service file ${label}: ${suggestAlternatives(name, services)}`,
    )
  }
  const read = (file: string) => readSourceText(sourceFolder, file)
  const serviceCode = Object.fromEntries(
    [...sources].map(([name, file]) => [name, read(paths.get(file)!)]),
  )
  const modules = readModules(sourceFolder, { ...shipped, ...serviceCode }, read)
  const code = { ...serviceCode, ...modules.code }
  if (Object.keys(code).length === 0) {
    throw new UsageError(
      `${sourceFolder} contains no service file of ${lab.id}. Its service files are ${formatList(services)}.`,
    )
  }
  const imports = Object.entries(code).flatMap(([name, text]) => listRelativeImports(name, text))
  const reportIgnored = (file: string, message: string): void => {
    const uses = imports.filter(({ target }) => target === toLabFileName(file))
    if (uses.some(({ isTypeOnly }) => !isTypeOnly)) {
      const destination = path.join(sourceFolder, 'lib', path.basename(file))
      warn(`${message} To import it, move it to a subfolder, such as ${destination}.`)
    } else if (uses.length === 0 && !isTestOrDeclaration(file)) warn(message)
  }
  for (const { name, label } of unmatched) {
    const reason = `it is not a service of ${lab.id} (${formatList(services)})`
    reportIgnored(name, `${label} is ignored because ${reason}.`)
  }
  for (const file of hasInner ? listSources(folder) : []) {
    reportIgnored(`../${file}`, `${file} is ignored because only the files in ${inner} are used.`)
  }
  for (const warning of modules.warnings) warn(warning)
  return code
}

/** Hidden files are skipped because editors and operating systems create them. */
function listSources(folder: string): string[] {
  const names = readdirSync(folder).filter(
    (name) => sourceName.test(name) && name[0] !== '.' && !getEditOfStartingText(name),
  )
  return names.sort()
}

/** Maps each service to the file that supplies it. Its own file overrides a shared one. */
function chooseSources(
  files: readonly string[],
  services: readonly string[],
  manifest: SharedManifest | undefined,
  warn: Warn,
): Map<string, string> {
  const sources = new Map<string, string>()
  for (const service of services) {
    const shared = files.filter(
      (file) => file !== service && expandSharedFileName(file, manifest).includes(service),
    )
    if (files.includes(service)) {
      sources.set(service, service)
      for (const file of shared) warn(`${service} overrides ${file} for that service.`)
    } else if (shared.length > 1) {
      throw new UsageError(
        `${formatList(shared)} each supply ${service}. Keep that service in only one file name.`,
      )
    } else if (shared.length === 1) sources.set(service, shared[0]!)
  }
  return sources
}

/** Throws a {@link UsageError} if the file is too large or is not valid text. */
export function readSourceText(folder: string, file: string): string {
  return readLimitedText(path.join(folder, file), maxTextCharacters, file)
}
