/** Resolves the files of built-in variants and of the user's variant. */
import type { LabContents } from '../../../app/contract/api.ts'
import { overlayDesign } from '../../../app/design/challenge/design-workspace.ts'
import { isModuleFile, listServiceFileNames } from '../../../app/model/lab/lab-files.ts'

/** The variant that overlays the user's edits on `pattern`, or an answer on its starting code. */
export const userVariant = 'mine'
/** The variant that every lab has. */
export const patternVariantName = 'pattern'

/** The starting code of an exercise. This variant exists only while its answer is active. */
export const startingCodeVariant = 'starting-code'

/** File contents by file name. */
export type FileTextsByName = Readonly<Record<string, string>>

/**
 * Returns the variants in display order: `naive`, the other built-in variants, `pattern`, and the
 * user's.
 */
export function listLabVariants(contents: LabContents): string[] {
  if (contents.replay)
    return [contents.replay.variant, ...(contents.replay.canRun ? [userVariant] : [])]
  const others = Object.keys(contents.variants).filter((variant) => variant !== patternVariantName)
  others.sort((a, b) => Number(b === 'naive') - Number(a === 'naive') || (a < b ? -1 : 1))
  // The `pattern` of a challenge is only the starting point of the user's design.
  return [...others, ...(contents.challenge ? [] : [patternVariantName]), userVariant]
}

/** Returns the variant that the user's edits overlay. */
function getUserBaseVariant(contents: LabContents): string {
  return startingCodeVariant in contents.variants ? startingCodeVariant : patternVariantName
}

const getUserBaseFiles = (contents: LabContents): FileTextsByName =>
  contents.variants[getUserBaseVariant(contents)] ?? {}

/** Returns all files of the user's variant, including those that are not edited. */
export function getUserFiles(contents: LabContents, edits: FileTextsByName): FileTextsByName {
  const [base, { challenge }] = [getUserBaseFiles(contents), contents]
  return challenge ? overlayDesign(base, edits, challenge.spec) : { ...base, ...edits }
}

/** Returns the service files in the lab's service order. */
export function listServiceFiles(contents: LabContents): string[] {
  const services = contents.summary.description?.services ?? []
  const getRank = (file: string) => {
    const at = services.indexOf(getServiceNameForFile(file))
    return at < 0 ? services.length : at
  }
  const files = listServiceFileNames(getUserBaseFiles(contents))
  return files.sort((a, b) => getRank(a) - getRank(b) || (a < b ? -1 : 1))
}

/** Returns the modules that any of the given variants has, sorted by path. */
export function listModuleFiles(
  contents: LabContents,
  edits: FileTextsByName,
  ...variants: readonly string[]
): string[] {
  return listVariantFiles(contents, edits, variants).filter(isModuleFile)
}

function listVariantFiles(
  contents: LabContents,
  edits: FileTextsByName,
  variants: readonly string[],
): string[] {
  const files = variants.flatMap((variant) =>
    Object.keys(
      variant === userVariant ? getUserFiles(contents, edits) : (contents.variants[variant] ?? {}),
    ),
  )
  return [...new Set(files)].sort()
}

/** Returns the service files, followed by the modules of the given variants. */
export function listCodeFiles(
  contents: LabContents,
  edits: FileTextsByName,
  ...variants: readonly string[]
): string[] {
  // A design declares its own services.
  const services = contents.challenge
    ? listVariantFiles(contents, edits, variants).filter((file) => !isModuleFile(file))
    : listServiceFiles(contents)
  return [...services, ...listModuleFiles(contents, edits, ...variants)]
}

/**
 * Returns whether a module, or any file of a design, exists only in the user's edits, so that
 * resetting it deletes it.
 */
export function isUserAddedModule(
  contents: LabContents,
  edits: FileTextsByName,
  file: string,
): boolean {
  const canBeAdded = isModuleFile(file) || contents.challenge !== undefined
  const { [file]: text, ...others } = edits
  return canBeAdded && text !== undefined && !(file in getUserFiles(contents, others))
}

const definitionFileOrder = [
  'lab.ts',
  'checks.ts',
  'views.ts',
  'exercises.ts',
  'note.md',
  'cards.md',
]

/** Returns the files at the top of the lab's folder, such as `lab.ts` and `checks.ts`. */
export function listDefinitionFiles({ definition }: LabContents): string[] {
  const files = Object.keys(definition).filter((path) => !path.includes('/'))
  return [...new Set([...definitionFileOrder.filter((file) => file in definition), ...files])]
}

export function getServiceNameForFile(file: string): string {
  return file.replace(/(@.*)?\.ts$/, '')
}

/** Returns undefined if the lab has no such file. */
export function getVariantFileText(
  contents: LabContents,
  edits: FileTextsByName,
  variant: string,
  file: string,
): string | undefined {
  if (file in contents.definition) return contents.definition[file]
  if (variant === userVariant) return edits[file] ?? getUserBaseFiles(contents)[file]
  return contents.variants[variant]?.[file]
}

/** Returns the files that differ between two variants. */
export function listDifferingFiles(
  contents: LabContents,
  edits: FileTextsByName,
  variant: string,
  other: string,
): string[] {
  return listCodeFiles(contents, edits, variant, other).filter(
    (file) =>
      getVariantFileText(contents, edits, variant, file) !==
      getVariantFileText(contents, edits, other, file),
  )
}

/**
 * Returns the edits that make the user's variant equal to a built-in variant. They are the starting
 * point when the user first edits that variant.
 */
export function copyVariantAsEdits(contents: LabContents, variant: string): FileTextsByName {
  const edits: Record<string, string> = {}
  for (const file of contents.differs[variant] ?? []) {
    const text = contents.variants[variant]?.[file]
    if (text !== undefined) edits[file] = text
  }
  return edits
}

/** Returns the default variant to compare with. */
export function getDefaultComparisonVariant(contents: LabContents, variant: string): string {
  if (variant === userVariant) return getUserBaseVariant(contents)
  if (variant === startingCodeVariant) return userVariant
  if (variant !== patternVariantName) return patternVariantName
  return listLabVariants(contents)[0] ?? userVariant
}
