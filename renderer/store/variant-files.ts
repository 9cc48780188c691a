/** Resolves the files of built-in variants and of the user's variant. */
import type { LabContents } from '../../app/contract/api.ts'

/** The variant that overlays the user's edits on `pattern`. */
export const userVariant = 'mine'
/** The variant that every lab has. */
export const pattern = 'pattern'

/** File contents by file name. */
export type Files = Readonly<Record<string, string>>

/**
 * Returns the variants in display order: `naive`, the other built-in variants, `pattern`, and the
 * user's.
 */
export function variantsOf(contents: LabContents): string[] {
  const others = Object.keys(contents.variants).filter((variant) => variant !== pattern)
  others.sort((a, b) => Number(b === 'naive') - Number(a === 'naive') || (a < b ? -1 : 1))
  return [...others, pattern, userVariant]
}

/** Returns the service files in the lab's service order. */
export function filesOf(contents: LabContents): string[] {
  const services = contents.summary.description?.services ?? []
  const getRank = (file: string) => {
    const at = services.indexOf(serviceOf(file))
    return at < 0 ? services.length : at
  }
  const files = Object.keys(contents.variants[pattern] ?? {})
  return files.sort((a, b) => getRank(a) - getRank(b) || (a < b ? -1 : 1))
}

/**
 * Returns the names of the definition files, such as `lab.ts` and `checks.ts`. A custom lab
 * includes all of them.
 */
export function definitionOf(contents: LabContents): string[] {
  return Object.keys(contents.definition).sort().reverse()
}

export function serviceOf(file: string): string {
  return file.replace(/(@.*)?\.ts$/, '')
}

/** Returns undefined if the lab has no such file. */
export function textOf(
  contents: LabContents,
  edits: Files,
  variant: string,
  file: string,
): string | undefined {
  if (file in contents.definition) return contents.definition[file]
  if (variant === userVariant) return edits[file] ?? contents.variants[pattern]?.[file]
  return contents.variants[variant]?.[file]
}

/** Returns the files that differ between two variants. */
export function differingFiles(
  contents: LabContents,
  edits: Files,
  variant: string,
  other: string,
): string[] {
  return filesOf(contents).filter(
    (file) => textOf(contents, edits, variant, file) !== textOf(contents, edits, other, file),
  )
}

/**
 * Returns the edits that make the user's variant equal to a built-in variant. They are the starting
 * point when the user first edits that variant.
 */
export function adopted(contents: LabContents, variant: string): Files {
  const edits: Record<string, string> = {}
  for (const file of contents.differs[variant] ?? []) {
    const text = contents.variants[variant]?.[file]
    if (text !== undefined) edits[file] = text
  }
  return edits
}

/**
 * Infers the built-in variant that the user's code started from, by finding the one with the fewest
 * differing lines.
 */
export function originOf(contents: LabContents, edits: Files): string {
  const getLines = (variant: string) => {
    const texts = filesOf(contents).map((file) => textOf(contents, edits, variant, file) ?? '')
    return new Set(texts.flatMap((text) => text.split('\n')))
  }
  const userLines = getLines(userVariant)
  const candidates = [pattern, ...Object.keys(contents.variants)].map((variant) => {
    const lines = getLines(variant)
    const common = [...lines].filter((line) => userLines.has(line)).length
    return { variant, differing: lines.size + userLines.size - 2 * common }
  })
  return candidates.reduce((best, candidate) =>
    candidate.differing < best.differing ? candidate : best,
  ).variant
}

/** Returns the default variant to compare with. */
export function oppositeOf(contents: LabContents, variant: string): string {
  if (variant !== pattern) return pattern
  return variantsOf(contents)[0] ?? userVariant
}
