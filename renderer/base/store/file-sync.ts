/** Keeps the open lab up to date with changes made in other windows and in external editors. */

import type { FileSavedEvent, LabContents } from '../../../app/contract/api.ts'
import { withLabFiles } from './custom-lab-files.ts'
import { updateLabFiles } from './displayed-code.ts'
import { getNextLabRevision, labStore } from './lab.ts'
import { getRevisionParam } from './lab-revision.ts'
import { getRpcClient } from './rpc-client-and-notices.ts'
import { customLabDefinitionStore } from './run-settings.ts'
import {
  codeDrafts,
  discardDraftsOfRemovedServices,
  flushPendingCodeEdits,
  getFileDraftKey,
} from './save-code.ts'
import { noteDrafts } from './user-note.ts'
import { type FileTextsByName, userVariant } from './variant-files.ts'
import { reportSaveOutcomes, watchSavedWork } from './watch-saved-work.ts'
import { findExerciseCode, selectWorkspace, withWorkspaceEdits } from './workspaces.ts'

/** Reloads files when another window saves them or this one gets the focus; reports conflicts. */
export function watchExternalFileChanges(): void {
  reportSaveOutcomes()
  // The code's status must also return to "Saved".
  getRpcClient().on('saveRecovered', () => void flushPendingCodeEdits())
  watchSavedWork({
    drafts: [codeDrafts, noteDrafts],
    isDisplayed: ({ lab, kind = 'lab' }) =>
      lab === labStore.get().id && ['lab', 'note'].includes(kind),
    isOwnSave,
    reload: reloadLabFiles,
  })
  getRpcClient().on('labChanged', ({ id, own }) => {
    // A custom lab's lesson, cards, errors, and starting code are derived from its files.
    if (own && id === labStore.get().id) void reloadLabFiles()
  })
}

function isOwnSave({ lab, file, kind, exercise }: FileSavedEvent): boolean {
  return kind === 'note'
    ? noteDrafts.isSaving(lab)
    : codeDrafts.isSaving(getFileDraftKey(lab, file, exercise))
}

/** Reloads are numbered, so that a slow response cannot replace a newer one. */
let startedReloads = 0
let appliedReload = 0

/** Reads the user's files of the open lab again. A file with unsaved typing stays as it is. */
export async function reloadLabFiles(): Promise<void> {
  const lab = labStore.get().contents?.summary.id
  if (lab === undefined) return
  const { revision } = getRevisionParam(lab)
  const reload = ++startedReloads
  const codeReadAt = codeDrafts.startRead()
  const noteReadAt = noteDrafts.startRead()
  // If the lab is gone or the connection is lost, the window keeps its text, and a save reports it.
  const fresh = await getRpcClient()
    .openLab({ lab, ...getRevisionParam(lab) })
    .catch(() => null)
  const state = labStore.get()
  if (fresh === null || reload < appliedReload || state.contents?.summary.id !== lab) return
  const contents = withWorkspaceEdits(state.contents, state.exercise, state.edits)
  if (contents.revisions?.revision !== revision) return
  appliedReload = reload

  const edits = mergeFiles(lab, contents.edits, fresh.edits, codeReadAt)
  const exerciseCode = mergeAnswers(contents, fresh, codeReadAt)
  const variantEdits = Object.fromEntries(
    Object.entries(fresh.variantEdits ?? {}).map(([id, files]) => [
      id,
      mergeFiles(lab, contents.variantEdits?.[id] ?? {}, files, codeReadAt, id),
    ]),
  )
  const hasNewNote =
    noteDrafts.accept(lab, fresh.ownNote || null, noteReadAt) && fresh.ownNote !== contents.ownNote
  const withCode = contents.summary.own ? mergeCustomLab(contents, fresh, codeReadAt) : contents
  const hasNewCode =
    edits !== contents.edits ||
    exerciseCode !== contents.exerciseCode ||
    withCode !== contents ||
    Object.entries(variantEdits).some(([id, files]) => files !== contents.variantEdits?.[id])
  // Code that another window imported must be locked here too.
  const { needsConsent, faults } = fresh
  const hasNewFaults = JSON.stringify(faults) !== JSON.stringify(contents.faults)
  if (!hasNewCode && !hasNewNote && !hasNewFaults && needsConsent === contents.needsConsent) return

  const ownNote = hasNewNote ? fresh.ownNote : contents.ownNote
  // Undoing a reset needs the origin, although the workspace then has none on disk.
  const origin = (edits !== contents.edits && fresh.origin) || contents.origin
  const merged = {
    ...withCode,
    origin,
    edits,
    exerciseCode,
    variantEdits,
    ownNote,
    needsConsent,
    faults,
  }
  if (merged.definition !== contents.definition) {
    customLabDefinitionStore.set({ lab, files: merged.definition })
  }
  const workspace = selectWorkspace(merged, state.exercise)
  const isExerciseGone = workspace.exercise !== state.exercise
  // Undoing a reset must not overwrite what another editor has written since then.
  const isUndoOutdated = Object.keys(state.removed ?? {}).some(
    (file) => workspace.edits[file] !== state.edits[file],
  )
  updateLabFiles({
    ...workspace,
    ...(isUndoOutdated ? { removed: null } : {}),
    ...(isExerciseGone ? { variant: userVariant, comparedVariant: null, removed: null } : {}),
    ...(hasNewCode ? { revision: getNextLabRevision() } : {}),
  })
  discardDraftsOfRemovedServices()
}

/** Returns `shown` itself if nothing has changed, so that nothing is rendered again. */
function mergeFiles(
  lab: string,
  shown: FileTextsByName,
  fresh: FileTextsByName,
  readAt: number,
  exercise: string | null = null,
): FileTextsByName {
  const merged = new Map(Object.entries(shown))
  let hasChanged = false
  for (const file of new Set([...Object.keys(shown), ...Object.keys(fresh)])) {
    const text = fresh[file]
    if (
      !codeDrafts.accept(getFileDraftKey(lab, file, exercise), text, readAt) ||
      text === shown[file]
    )
      continue
    hasChanged = true
    if (text === undefined) merged.delete(file)
    else merged.set(file, text)
  }
  return hasChanged ? Object.fromEntries(merged) : shown
}

/** Returns the shown list itself if nothing has changed. */
function mergeAnswers(
  shown: LabContents,
  fresh: LabContents,
  readAt: number,
): LabContents['exerciseCode'] {
  // While a custom lab's definition has an error, its exercises are unknown.
  if (fresh.summary.problem) return shown.exerciseCode
  const merged = fresh.exerciseCode?.map((code) => {
    const shownEdits = findExerciseCode(shown, code.exercise)?.edits ?? {}
    const edits = mergeFiles(shown.summary.id, shownEdits, code.edits, readAt, code.exercise)
    return { ...code, edits }
  })
  return JSON.stringify(merged) === JSON.stringify(shown.exerciseCode) ? shown.exerciseCode : merged
}

/** In a custom lab, every file can change, and with it the lesson and the cards. */
function mergeCustomLab(shown: LabContents, fresh: LabContents, readAt: number): LabContents {
  const definition = mergeFiles(shown.summary.id, shown.definition, fresh.definition, readAt)
  const merged = definition === shown.definition ? shown : withLabFiles(shown, definition)
  const changed = (['note', 'cards'] as const)
    .filter((key) => JSON.stringify(shown[key]) !== JSON.stringify(fresh[key]))
    .map((key) => [key, fresh[key]])
  return changed.length === 0 ? merged : { ...merged, ...Object.fromEntries(changed) }
}
