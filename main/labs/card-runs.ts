/** Decides whether the run of a custom card belongs to the current version of its lab. */
import { hashCode } from '../../app/content/rebase/hash-starting-code.ts'
import type { FlashcardFailingRun } from '../../app/contract/study.ts'
import { resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import { selectSystemDescription } from '../../app/model/protocol/lab-description.ts'
import type { LabWorkspace } from './workspaces/lab-workspace.ts'

/**
 * `workspace` is null if the lab no longer exists. If the result is false, the window repeats the
 * run, and still shows it only if it matches the card.
 */
export async function isCardRunOutdated(
  workspace: LabWorkspace | null,
  { variant, scenario, fingerprint, revision = 1 }: FlashcardFailingRun,
): Promise<boolean> {
  if (workspace === null) return true
  const { lab, context } = workspace
  if (fingerprint === undefined && revision !== lab.folderNumber && !lab.challenge) return true
  if (lab.own || lab.challenge) return false
  const files = resolveVariantFiles(lab.files.files, variant)
  const { description } = await context.catalogue.description(lab)
  if (files === null || description === null) return true
  const { scenarios } = selectSystemDescription(description, variant)
  if (!scenarios.some(({ id }) => id === scenario)) return true
  if (fingerprint !== undefined) return false
  const released = Object.entries(context.released.findVariant(lab.id, variant) ?? {})
  return released.some(([file, hash]) => hashCode(files[file] ?? '') !== hash)
}
