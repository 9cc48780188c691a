/**
 * Keeps unapproved code read-only. An edit changes the hash of the code, so the main process would
 * take an edited copy of a replay's code for the user's own.
 */
import type { LabContents } from '../../../app/contract/api.ts'
import { createStore } from '../../create-store.ts'

/** The variant that shows the unapproved code of a replay, if there is one. */
export const lockedVariantStore = createStore<{ variant: string | null }>({ variant: null })

export function isCodeLocked(state: { contents: LabContents | null; variant: string }): boolean {
  // An edit of a recording could not run.
  if (state.contents?.replay?.canRun === false) return true
  return state.contents?.needsConsent === true || state.variant === lockedVariantStore.get().variant
}
