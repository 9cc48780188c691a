/** Shows the code of a replay or a card as a separate variant, without changing the user's code. */
import type { LabContents } from '../../app/contract/api.ts'
import { createStore } from '../create-store.ts'
import { labStore, showContents, showVariant } from './lab.ts'
import { lockedStore } from './locked-code.ts'
import type { Files } from './variant-files.ts'

export const replayed = 'replay'

/** The replay's lab, base variant, and code. Null if no replay code is displayed. */
export const borrowedStore = createStore<{
  borrowed: { readonly lab: string; readonly base: string; readonly code: Files } | null
}>({ borrowed: null })

/**
 * Returns the lab with `code` as its replay variant, or without that variant if `code` is empty.
 */
export function withBorrowed(contents: LabContents, base: string, code: Files): LabContents {
  const { [replayed]: _, ...variants } = contents.variants
  const { [replayed]: __, ...differs } = contents.differs
  if (Object.keys(code).length === 0) return { ...contents, variants, differs }
  const files = { ...variants[base], ...code }
  const pattern = variants.pattern ?? {}
  const changed = Object.keys(files).filter((file) => files[file] !== pattern[file])
  return {
    ...contents,
    variants: { ...variants, [replayed]: files },
    differs: { ...differs, [replayed]: changed },
  }
}

/** Shows the code of a replayed run of the open lab. */
export function showBorrowed(
  run: { lab: string; variant: string; code: Files },
  { isApproved = true } = {},
): void {
  const { lab, variant, code } = run
  const { contents } = labStore.get()
  if (!contents) return
  const isEdited = Object.keys(code).length > 0
  lockedStore.set({ variant: isEdited && !isApproved ? replayed : null })
  borrowedStore.set({ borrowed: isEdited ? { lab, base: variant, code } : null })
  showContents(withBorrowed(contents, variant, code))
  showVariant(isEdited ? replayed : variant)
}
