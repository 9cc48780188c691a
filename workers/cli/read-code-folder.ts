/** Reads the service files in the `--code` folder. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { decodeTextFile, findInvalidUtf8Line } from '../../app/formats/decode-text.ts'
import { expandSharedFileName, resolveVariantFiles } from '../../app/lab/lab-files.ts'
import { findClosestName, formatList, suggestAlternatives } from '../../app/lab/suggestions.ts'
import type { LabFiles } from '../../app/protocol/run.ts'
import { UsageError } from './args/usage-error.ts'

/** Names that look like source code, including `order.js`, `order.TS`, and `order.ts.txt`. */
const sourceName = /\.[cm]?[jt]sx?(?:\.|$)/i

type Warn = (line: string) => void

/**
 * Reads the edited service files in a folder, or in its `services/`. A name such as `a,b.ts`
 * supplies several services. `warn` reports all other code except types and tests. Throws a {@link
 * UsageError}.
 */
export function readCodeFolder(
  folder: string,
  lab: LabFiles,
  variant: string,
  warn: Warn,
): Record<string, string> {
  const services = Object.keys(resolveVariantFiles(lab.files, variant) ?? {})
  if (!existsSync(folder) || !statSync(folder).isDirectory()) {
    throw new UsageError(
      `--code requires a folder, but ${folder} does not exist or is not a folder.`,
    )
  }
  const inner = path.join(folder, 'services')
  const hasInner = existsSync(inner) && statSync(inner).isDirectory()
  const sourceFolder = hasInner ? inner : folder
  const files = listSources(sourceFolder)
  const sources = chooseSources(files, services, warn)
  const unmatched = files.flatMap((file) =>
    expandSharedFileName(file)
      .filter((name) => !services.includes(name))
      .map((name) => ({ name, label: name === file ? name : `${name} (named in ${file})` })),
  )
  for (const { name, label } of unmatched) {
    const suggestion = name.endsWith('.ts') ? findClosestName(name, services) : undefined
    if (suggestion === undefined || sources.has(suggestion)) continue
    throw new UsageError(
      `${lab.id} has no service file ${label}: ${suggestAlternatives(name, services)}`,
    )
  }
  if (sources.size === 0) {
    throw new UsageError(
      `${sourceFolder} contains no service file of ${lab.id}. Its service files are ${formatList(services)}.`,
    )
  }
  const code: Record<string, string> = {}
  for (const [name, file] of sources) code[name] = readText(path.join(sourceFolder, file))
  const isReported = (file: string) => !isSupportFile(file, Object.values(code))
  for (const { name, label } of unmatched) {
    if (!isReported(name)) continue
    warn(`${label} is ignored because it is not a service of ${lab.id} (${formatList(services)}).`)
  }
  for (const file of hasInner ? listSources(folder).filter(isReported) : []) {
    warn(`${file} is ignored because only the files in ${inner} are used.`)
  }
  return code
}

/** Hidden files are skipped because editors and operating systems create them. */
function listSources(folder: string): string[] {
  const names = readdirSync(folder).filter((name) => sourceName.test(name) && name[0] !== '.')
  return names.sort()
}

/** Maps each service to the file that supplies it. Its own file overrides a shared one. */
function chooseSources(
  files: readonly string[],
  services: readonly string[],
  warn: Warn,
): Map<string, string> {
  const sources = new Map<string, string>()
  for (const service of services) {
    const shared = files.filter(
      (file) => file !== service && expandSharedFileName(file).includes(service),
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

/** Whether a file is clearly not meant to run: declarations, tests, or types that are imported. */
function isSupportFile(name: string, code: readonly string[]): boolean {
  if (/\.(?:d|test|spec)\.[cm]?[jt]s$/.test(name)) return true
  const imported = code.flatMap((text) => [...text.matchAll(/['"]\.\.?\/([^'"]+)['"]/g)])
  return imported.some(([, target]) => `${target!.replace(/\.[jt]s$/, '')}.ts` === name)
}

function readText(file: string): string {
  const bytes = readFileSync(file)
  const text = decodeTextFile(bytes)
  if (text !== null) return text
  const { line, words } = findInvalidUtf8Line(bytes)
  throw new UsageError(
    `${path.basename(file)} is not valid UTF-8. Line ${line} would be read as “${words}”. ` +
      'Save the file as UTF-8.',
  )
}
