/** Finds suggestions that releases up to 0.6.0 saved as the learner's own edits. */
import { hashText } from '../../../app/analysis/formats/text-hash.ts'
import savedSuggestions from '../../../app/content/lesson/saved-suggestions.json'
import type { WorkspaceId } from '../../../app/contract/workspace-id.ts'
import { t } from '../../base/i18n/translate.ts'
import { showVariant } from '../../base/store/displayed-code.ts'
import { isLabOpen, labNoticeTopic, labStore, type OpenLabState } from '../../base/store/lab.ts'
import { getLabRevisionKey } from '../../base/store/lab-revision.ts'
import { resetUserEdits } from '../../base/store/reset-edits.ts'
import { showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { switchWorkspace } from '../../base/store/switch-workspace.ts'
import {
  getEditedVariant,
  getWorkspaceEdits,
  isVariantWorkspace,
  listWorkspaces,
} from '../../base/store/workspaces.ts'

/** By lab, the hashes of the files that result from a released suggestion. */
const hashes: Readonly<Record<string, string>> = savedSuggestions

/** The released code had numbered markers in its comments. */
const removeMarkers = (code = ''): string => code.replace(/(?<=\/\/ )(\[\d+\],? )+/g, '')

/** Returns the workspace whose only change is a released suggestion, and the changed file. */
export function findSavedSuggestion(
  state: OpenLabState,
): { workspace: WorkspaceId; file: string } | undefined {
  const { variants, summary } = state.contents
  for (const workspace of listWorkspaces(state).filter(isVariantWorkspace)) {
    const original = variants[getEditedVariant(state, workspace)] ?? {}
    const [change, ...others] = Object.entries(getWorkspaceEdits(state, workspace)).filter(
      ([file, text]) => removeMarkers(text) !== removeMarkers(original[file]),
    )
    if (change && others.length === 0 && hashes[summary.id]?.includes(hashText(change[1])))
      return { workspace, file: change[0] }
  }
  return undefined
}

/** Offers once for each lab to remove such edits. Call this once. */
export function reportSavedSuggestions(): void {
  const checked = new Set<string>()
  labStore.subscribe(() => {
    const state = labStore.get()
    if (!isLabOpen(state) || checked.has(getLabRevisionKey(state.id!))) return
    checked.add(getLabRevisionKey(state.id!))
    const found = findSavedSuggestion(state)
    if (found === undefined) return
    const remove = async () => {
      const origin = getEditedVariant(state, found.workspace)
      switchWorkspace(found.workspace)
      await resetUserEdits()
      showVariant(origin)
    }
    showNotice(t('editOutcome.savedSuggestion', { file: found.file }), {
      topic: labNoticeTopic,
      isPersistent: true,
      action: { label: t('editOutcome.removeSaved'), run: () => void remove().catch(showError) },
    })
  })
}
