/** Which files of a lab's folder make up which variant. Paths are relative, with `/`. */
import { firstVersion } from '../trace/target-names.ts'
import { listed } from './suggestions.ts'

/** Path in the lab's folder (`services/order.ts`) → text. */
export type Files = Readonly<Record<string, string>>

/** The variant that is the lesson; the others are named after their folders. */
export const patternVariant = 'pattern'
/** What every lab's folder holds besides services and variants. */
export const labParts = ['note.md', 'lab.ts', 'checks.ts', 'exercises.ts', 'cards.md'] as const

const folderOf = (path: string) => (path.includes('/') ? path.slice(0, path.indexOf('/')) : '')
const within = (path: string) => path.slice(path.indexOf('/') + 1)
/** `order.ts`, or `order@v2.ts`: another version of the same service. */
const isService = (path: string) =>
  /^[a-z][a-z0-9-]*\/[a-z][a-z0-9-]*(?:@[a-z0-9-]+)?\.ts$/.test(path)

/**
 * Returns the service files that a path stands for: `cart,coupon@v2.ts` stands for `cart@v2.ts` and
 * `coupon@v2.ts`. The path may begin with one folder. Any other path stands for itself.
 */
export function expandFileName(path: string): readonly string[] {
  const [, folder = '', names = '', version = ''] =
    /^([a-z0-9-]+\/)?([a-z0-9-]+(?:,[a-z0-9-]+)+)(@[a-z0-9-]+)?\.ts$/.exec(path) ?? []
  return names === '' ? [path] : names.split(',').map((name) => `${folder}${name}${version}.ts`)
}

/**
 * Returns the files with one entry for each service: `services/cart,coupon.ts` is the program of
 * both. A service's own file takes precedence over a shared one.
 */
export function oneForEach(files: Files): Files {
  const each = Object.entries(files).flatMap(([path, text]) =>
    expandFileName(path).map((name) => [name, Object.hasOwn(files, name) ? files[name]! : text]),
  )
  return Object.fromEntries(each)
}

/** The versions of a service among the names of programs, `shop` and `shop@v2`; the first first. */
export function versionsOf(programs: readonly string[], service: string): readonly string[] {
  const others = programs.filter((name) => name.startsWith(`${service}@`))
  return [firstVersion, ...others.map((name) => name.slice(service.length + 1)).sort()]
}

/** Names of a lab's variants: `pattern` first, the others by name. */
export function variantsOf(files: Files): readonly string[] {
  const folders = new Set(Object.keys(files).filter(isService).map(folderOf))
  folders.delete('services')
  return [patternVariant, ...[...folders].sort()]
}

/** The files in one folder of a lab: `order.ts` → text, by name. */
function folder(files: Files, name: string): Record<string, string> {
  const entries = Object.entries(files).filter(
    ([path]) => isService(path) && folderOf(path) === name,
  )
  entries.sort(([a], [b]) => (a < b ? -1 : 1))
  return Object.fromEntries(entries.map(([path, text]) => [within(path), text]))
}

/**
 * The service files of a variant, whole: the pattern's, with the variant's own and then edited
 * ones in place of their namesakes. Null for a variant the lab does not have.
 */
export function servicesOf(files: Files, variant: string, edited: Files = {}): Files | null {
  if (!variantsOf(files).includes(variant)) return null
  const own = variant === patternVariant ? {} : folder(files, variant)
  return { ...folder(files, 'services'), ...own, ...oneForEach(edited) }
}

/** The files in which a variant differs from the pattern. */
export function differingFiles(files: Files, variant: string): readonly string[] {
  const pattern = folder(files, 'services')
  return Object.entries(servicesOf(files, variant) ?? {})
    .filter(([name, text]) => pattern[name] !== text)
    .map(([name]) => name)
}

/** Explains each edited file that matches no service and therefore never runs. */
export function describeUnusedEdits(files: Files, edited: Files): readonly string[] {
  const services = Object.keys(folder(files, 'services'))
  return Object.keys(oneForEach(edited))
    .filter((name) => !services.includes(name))
    .map(
      (name) =>
        `${name} in your workspace is not used because it matches no service. ` +
        `The service files are ${listed(services)}.`,
    )
}

/** The path that differs from a missing part only in case, such as `note.MD`. */
function findMiscased(files: Files, part: string): string | undefined {
  return part in files ? undefined : Object.keys(files).find((path) => path.toLowerCase() === part)
}

/** Explains that one of {@link labParts} is missing. */
export function describeMissingPart(files: Files, part: string): string {
  const miscased = findMiscased(files, part)
  if (miscased === undefined) return `${part} is missing.`
  return `${miscased} is not read because file names are case-sensitive. Rename it to ${part}.`
}

/** Everything that is wrong with a lab's folder, in sentences; contents are not judged. */
export function folderProblems(files: Files): readonly string[] {
  const problems: string[] = []
  const services = folder(files, 'services')
  for (const part of labParts) if (!(part in files)) problems.push(describeMissingPart(files, part))
  if (Object.keys(services).length === 0) problems.push('there is no service in services/.')
  for (const [path, text] of Object.entries(files)) {
    const name = within(path)
    if (text.includes('\uFFFD')) problems.push(`${path} is not saved as UTF-8.`)
    if (isService(path)) {
      const first = name.replace(/@.*/, '.ts')
      if (first !== name && !(first in services))
        problems.push(`${path} is a version of ${first}, which is missing.`)
      if (folderOf(path) !== 'services' && !(name in services)) {
        const names = listed(Object.keys(services))
        problems.push(`${path} takes the place of no service: services/ has ${names}.`)
      }
    } else if (!labParts.some((part) => path === part || path === findMiscased(files, part))) {
      problems.push(
        `${path} has no place in a lab: beside services/ and variants are only ` +
          `${listed(labParts)}, and files are named in lower case with dashes.`,
      )
    }
  }
  return problems
}
