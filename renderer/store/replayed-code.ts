/**
 * The code of a run from a file or a card: shown as a variant of its own beside the reader's,
 * which stays as it is.
 */
import type { LabContents } from '../../app/contract/api.ts'
import { createStore } from '../create-store.ts'
import { labStore, showContents, showVariant } from './lab.ts'
import { lockedStore } from './locked-code.ts'
import type { Files } from './variant-files.ts'

/** The variant under which such code is shown. */
export const replayed = 'replay'

/** Whose code it is and over which shipped variant it lies; null while none is shown. */
export const borrowedStore = createStore<{
  borrowed: { readonly lab: string; readonly base: string; readonly code: Files } | null
}>({ borrowed: null })

/** The lab with that code among its variants, or without any. */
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

/** Shows the code of a run of the open lab; the reader's own stays as it is. */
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
