/** Finds the variant that the edits in a lab's workspace started from. */
import {
  type LabFileMap,
  listVariantNames,
  resolveVariantFiles,
} from '../../../app/model/lab/lab-files.ts'
import type { LabWorkspace } from './lab-workspace.ts'

/**
 * Release 0.6.0 and external editors record no origin. It is then inferred and recorded, so that
 * further edits cannot change it.
 */
export function findWorkspaceOrigin(
  { name, lab, context }: LabWorkspace,
  edits: LabFileMap,
): string | undefined {
  if (lab.challenge || Object.keys(edits).length === 0) return undefined
  const recorded = context.files.readOrigin(name)
  // The user can rename the variants of a custom lab, and its edits then follow.
  const isRenamed = lab.own && !listVariantNames(lab.files.files).includes(recorded ?? '')
  if (recorded && !isRenamed) return recorded
  const origin = findMostSimilarVariant(lab.files.files, edits)
  void context.files.saveOrigin(name, origin)
  return origin
}

export function findMostSimilarVariant(labFiles: LabFileMap, edits: LabFileMap): string {
  const getLines = (variant: string, overrides: LabFileMap = {}): Set<string> => {
    const texts = Object.values({ ...resolveVariantFiles(labFiles, variant), ...overrides })
    return new Set(texts.flatMap((text) => text.split(/\r?\n/)))
  }
  const edited = getLines('pattern', edits)
  const candidates = ['pattern', ...listVariantNames(labFiles)].map((variant) => {
    const lines = getLines(variant)
    const common = [...lines].filter((line) => edited.has(line)).length
    return { variant, differing: lines.size + edited.size - 2 * common }
  })
  return candidates.reduce((best, next) => (next.differing < best.differing ? next : best)).variant
}
