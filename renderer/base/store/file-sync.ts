/** Keeps the open lab up to date with changes made in other windows and in external editors. */

import type { LabContents } from '../../../app/contract/api.ts'
import { parseWorkspaceId, type WorkspaceId } from '../../../app/contract/workspace-id.ts'
import { withLabFiles } from './custom-lab-files.ts'
import { updateLabFiles } from './displayed-code.ts'
import { getNextLabRevision, labStore } from './lab.ts'
import { getRpcClient } from './rpc-client-and-notices.ts'
import { customLabDefinitionStore } from './run-settings.ts'
import { codeDrafts, discardDraftsOfRemovedServices, getFileDraftKey } from './save-code.ts'
import { noteDrafts } from './user-note.ts'
import { type FileTextsByName, userVariant } from './variant-files.ts'
import { watchSavedWork } from './watch-saved-work.ts'
import { isVariantWorkspace, selectWorkspace, withWorkspaceEdits } from './workspaces.ts'

/** Reloads files when another window saves them or this one gets the focus. */
export function watchExternalFileChanges(): void {
  watchSavedWork({ kind: 'lab', drafts: [codeDrafts, noteDrafts], reload: reloadLabFiles })
  getRpcClient().on('labChanged', ({ id, own }) => {
    // A custom lab's lesson, cards, errors, and starting code are derived from its files.
    if (own && id === labStore.get().id) void reloadLabFiles()
  })
}

/** Reloads are numbered, so that a slow response cannot replace a newer one. */
let startedReloads = 0
let appliedReload = 0

/** Reads the user's files of the open lab again. A file with unsaved typing stays as it is. */
export async function reloadLabFiles(): Promise<void> {
  const lab = labStore.get().contents?.summary.id
  if (lab === undefined) return
  const reload = ++startedReloads
  const codeReadAt = codeDrafts.startRead()
  const noteReadAt = noteDrafts.startRead()
  // If the lab is gone or the connection is lost, the window keeps its text, and a save reports it.
  const fresh = await getRpcClient()
    .openLab({ lab })
    .catch(() => null)
  const state = labStore.get()
  if (fresh === null || reload < appliedReload || state.contents?.summary.id !== lab) return
  const contents = withWorkspaceEdits(state.contents, state.workspace, state.edits)
  appliedReload = reload

  const workspaces = mergeWorkspaces(contents, fresh, codeReadAt)
  const exerciseCode = mergeStartingCode(contents, fresh)
  const hasNewNote =
    noteDrafts.accept(lab, fresh.ownNote || null, noteReadAt) && fresh.ownNote !== contents.ownNote
  const withCode = contents.summary.own ? mergeCustomLab(contents, fresh, codeReadAt) : contents
  const hasNewCode =
    workspaces !== contents.workspaces ||
    exerciseCode !== contents.exerciseCode ||
    withCode !== contents
  // Code that another window imported must be locked here too.
  const status = getStatus(fresh)
  const hasNewStatus = JSON.stringify(status) !== JSON.stringify(getStatus(contents))
  if (!hasNewCode && !hasNewNote && !hasNewStatus) return

  const ownNote = hasNewNote ? fresh.ownNote : contents.ownNote
  const merged = { ...withCode, workspaces, exerciseCode, ownNote, ...status }
  if (merged.definition !== contents.definition) {
    customLabDefinitionStore.set({ lab, files: merged.definition })
  }
  // An empty workspace gives way to the edits that another window or editor has started.
  const isEmpty = isVariantWorkspace(state.workspace) && !(state.workspace in workspaces)
  const started = (Object.keys(workspaces) as WorkspaceId[]).find(
    (id) => isEmpty && isVariantWorkspace(id) && !(id in contents.workspaces),
  )
  const workspace = selectWorkspace(merged, started ?? state.workspace)
  const isWorkspaceGone = started === undefined && workspace.workspace !== state.workspace
  // Undoing a reset must not overwrite what another editor has written since then.
  const isUndoOutdated = Object.keys(state.removed ?? {}).some(
    (file) => workspace.edits[file] !== state.edits[file],
  )
  updateLabFiles({
    ...workspace,
    ...(isUndoOutdated || started ? { removed: null } : {}),
    ...(isWorkspaceGone ? { variant: userVariant, comparedVariant: null, removed: null } : {}),
    ...(hasNewCode ? { revision: getNextLabRevision() } : {}),
  })
  discardDraftsOfRemovedServices()
}

type LabStatus = Pick<LabContents, 'needsConsent' | 'faults' | 'outdatedWorkspaces'>

function getStatus({ needsConsent, faults, outdatedWorkspaces }: LabContents): LabStatus {
  return { needsConsent, faults, outdatedWorkspaces }
}

/** Returns `shown` itself if nothing has changed, so that nothing is rendered again. */
function mergeFiles(
  lab: string,
  shown: FileTextsByName,
  fresh: FileTextsByName,
  readAt: number,
  workspace?: WorkspaceId,
): FileTextsByName {
  const merged = new Map(Object.entries(shown))
  let hasChanged = false
  for (const file of new Set([...Object.keys(shown), ...Object.keys(fresh)])) {
    const text = fresh[file]
    if (
      !codeDrafts.accept(getFileDraftKey(lab, file, workspace), text, readAt) ||
      text === shown[file]
    )
      continue
    hasChanged = true
    if (text === undefined) merged.delete(file)
    else merged.set(file, text)
  }
  return hasChanged ? Object.fromEntries(merged) : shown
}

/** Returns the shown workspaces themselves if nothing has changed. */
function mergeWorkspaces(
  shown: LabContents,
  fresh: LabContents,
  readAt: number,
): LabContents['workspaces'] {
  const merged: LabContents['workspaces'] = {}
  let hasChanged = false
  for (const id of Object.keys({ ...fresh.workspaces, ...shown.workspaces }) as WorkspaceId[]) {
    const before = shown.workspaces[id] ?? {}
    // While a custom lab's definition has an error, its exercises are unknown.
    const isUnknown = fresh.summary.problem && parseWorkspaceId(id).kind === 'exercise'
    const files = isUnknown
      ? before
      : mergeFiles(shown.summary.id, before, fresh.workspaces[id] ?? {}, readAt, id)
    hasChanged ||= files !== before
    if (Object.keys(files).length > 0) merged[id] = files
  }
  return hasChanged ? merged : shown.workspaces
}

/** Returns the shown list itself if no exercise has changed. The answers are in `workspaces`. */
function mergeStartingCode(shown: LabContents, fresh: LabContents): LabContents['exerciseCode'] {
  const serialize = ({ exerciseCode = [] }: LabContents): string =>
    JSON.stringify(exerciseCode.map(({ edits: _, ...starting }) => starting))
  return fresh.summary.problem || serialize(shown) === serialize(fresh)
    ? shown.exerciseCode
    : fresh.exerciseCode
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
