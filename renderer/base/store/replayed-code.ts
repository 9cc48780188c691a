/** Shows the code of a replay or a card as a separate variant, without changing the user's code. */
import type { LabContents } from '../../../app/contract/api.ts'
import { createStore } from '../../create-store.ts'
import { replaceLabContents, showVariant } from './displayed-code.ts'
import { labStore } from './lab.ts'
import { lockedVariantStore } from './locked-variant.ts'
import type { FileTextsByName } from './variant-files.ts'

export const replayVariantName = 'replay'

/** The replay's lab, base variant, and code. Null if no replay code is displayed. */
export const replayCodeStore = createStore<{
  replayCode: { readonly lab: string; readonly base: string; readonly code: FileTextsByName } | null
}>({ replayCode: null })

/**
 * Returns the lab with `code` as its replay variant, or without that variant if `code` is empty.
 */
function withReplayVariant(
  contents: LabContents,
  base: string,
  code: FileTextsByName,
): LabContents {
  const { [replayVariantName]: _, ...variants } = contents.variants
  const { [replayVariantName]: __, ...differs } = contents.differs
  if (Object.keys(code).length === 0) return { ...contents, variants, differs }
  const files = { ...variants[base], ...code }
  const pattern = variants.pattern ?? {}
  const changed = Object.keys(files).filter((file) => files[file] !== pattern[file])
  return {
    ...contents,
    variants: { ...variants, [replayVariantName]: files },
    differs: { ...differs, [replayVariantName]: changed },
  }
}

/** Shows the code of a replayed run of the open lab. */
export function showReplayCode(
  run: { lab: string; variant: string; code: FileTextsByName },
  { isApproved = true } = {},
): void {
  const { lab, variant, code } = run
  const { contents } = labStore.get()
  if (!contents) return
  const isEdited = Object.keys(code).length > 0
  lockedVariantStore.set({ variant: isEdited && !isApproved ? replayVariantName : null })
  replayCodeStore.set({ replayCode: isEdited ? { lab, base: variant, code } : null })
  replaceLabContents(withReplayVariant(contents, variant, code))
  showVariant(isEdited ? replayVariantName : variant)
}
