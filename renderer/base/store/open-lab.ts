/** Loads a lab into the store. */
import type { LabContents } from '../../../app/contract/api.ts'
import { formatWorkspaceId, type WorkspaceId } from '../../../app/contract/workspace-id.ts'
import { findExercise } from '../../../app/simulation/judging/exercise/exercise-task.ts'
import { closedLabState, getNextLabRevision, labNoticeTopic, labStore } from './lab.ts'
import { labLayoutStore, showLabLayout } from './lab-layout.ts'
import { preferencesStore, updatePreferences } from './preferences.ts'
import { dismissNoticesByTopic, getRpcClient, showError } from './rpc-client-and-notices.ts'
import { customLabDefinitionStore, resetSettingsForLab } from './run-settings.ts'
import { codeDrafts, flushPendingCodeEdits, getFileDraftKey } from './save-code.ts'
import { type LabUrlState, resolveLabLayout } from './url-state.ts'
import { flushPendingUserNotes, noteDrafts } from './user-note.ts'
import { listCodeFiles, listLabVariants, patternVariantName, userVariant } from './variant-files.ts'
import { panesStore } from './visible-panes.ts'
import { getWorkspace } from './workspace-kinds.ts'
import {
  getActiveDescription,
  getAnsweredExercise,
  isVariantWorkspace,
  selectWorkspace,
} from './workspaces.ts'

/** The workspace that was active when the user left each lab. */
const lastWorkspaces = new Map<string, WorkspaceId>()

/**
 * Opens the lab that a URL specifies. Missing settings default to those of the lab's first
 * scenario. A page that embeds the lab passes `host`, and aborts it if it no longer wants the lab.
 */
export async function openLab(address: LabUrlState, host?: AbortSignal): Promise<void> {
  const { lab, layout, exercise, workspace: linked } = address
  const left = labStore.get()
  if (left.contents) lastWorkspaces.set(left.contents.summary.id, left.workspace)
  if (lab === null) return labStore.set(closedLabState)
  await Promise.all([flushPendingCodeEdits(), flushPendingUserNotes()])
  // A save that is still in flight would keep the loaded text from becoming the base of new edits.
  await Promise.all([codeDrafts.settled(), noteDrafts.settled()])
  if (host?.aborted) return
  const isEmbedded = host !== undefined
  // The lab's own page must not inherit the run of a course note.
  if (labStore.get().isEmbedded) labStore.set(closedLabState)
  if (labStore.get().id !== lab) dismissNoticesByTopic(labNoticeTopic)
  labStore.set({ ...closedLabState, id: lab, isEmbedded })
  // A lab that is loaded again, such as after an approval, stays in its layout.
  if (layout !== undefined || left.id !== lab) showLayoutOf(address)
  let contents: LabContents
  try {
    contents = await getRpcClient().openLab({ lab })
  } catch (error) {
    if (labStore.get().id === lab) labStore.set({ problem: (error as Error).message })
    return
  }
  // Another lab may have been requested in the meantime.
  if (labStore.get().id !== lab || host?.aborted) return
  if (contents.challenge) {
    // The design screen takes the place of Solve, and a link to a run opens the instruments.
    showLabLayout(address.scenario || address.event ? 'explore' : 'solve')
    panesStore.set({ showsAllPanes: false })
  }
  acceptAsBase(lab, contents)
  // An address that names a variant describes the view completely.
  // Read never shows the answer to an exercise.
  const isInRead = labLayoutStore.get().layout === 'read'
  const lastWorkspace = address.variant || isInRead ? undefined : lastWorkspaces.get(lab)
  const named = findExercise(contents.summary.description?.exercises ?? [], exercise)
  const answer =
    exercise === undefined
      ? undefined
      : formatWorkspaceId({ kind: 'exercise', exercise: named?.id ?? exercise })
  const workspace = selectWorkspace(contents, answer ?? linked ?? lastWorkspace)
  const system = getActiveDescription(workspace)
  const exercises = contents.summary.description?.exercises ?? []
  const scenario = resetSettingsForLab(system && { ...system, exercises }, {
    ...address,
    exercise: getAnsweredExercise(workspace) ?? undefined,
  })
  if (contents.summary.own) customLabDefinitionStore.set({ lab, files: contents.definition })
  const edited = !isVariantWorkspace(workspace.workspace) || Object.keys(workspace.edits).length > 0
  const defaultVariant = edited ? userVariant : (scenario?.variant ?? patternVariantName)
  const requested = address.variant ?? defaultVariant
  const { fallbackVariant, getDefaultFile } = getWorkspace({ ...workspace, variant: requested })
  labStore.set({
    ...workspace,
    saving: contents.unsaved.length > 0 ? 'failed' : 'saved',
    revision: getNextLabRevision(),
    variant: listLabVariants(workspace.contents).includes(requested) ? requested : fallbackVariant,
    file: getDefaultFile(),
  })
  if (isEmbedded || contents.replay) return
  updatePreferences({ lastLab: lab })
  getRpcClient().markProgress({ lab, progress: 'opened' }).catch(showError)
}

/** Shows the layout that an address opens. */
export function showLayoutOf(address: LabUrlState): void {
  const { opensInExplore, lessonInExplore } = preferencesStore.get()
  showLabLayout(resolveLabLayout(address, opensInExplore))
  panesStore.set({ showsAllPanes: !lessonInExplore, instrument: null })
}

/** Opens a lab on its own page, unless it is already displayed there. */
export async function ensureLabOpen(lab: string): Promise<void> {
  const { contents, isEmbedded } = labStore.get()
  if (contents?.summary.id !== lab || isEmbedded) await openLab({ lab })
}

/** Records the loaded texts as the versions that later edits start from. */
function acceptAsBase(lab: string, contents: LabContents): void {
  const workspaces = new Set([
    ...(Object.keys(contents.workspaces) as WorkspaceId[]),
    ...Object.keys(contents.variants).map((variant) =>
      formatWorkspaceId({ kind: 'variant', variant }),
    ),
    ...(contents.exerciseCode ?? []).map(({ exercise }) =>
      formatWorkspaceId({ kind: 'exercise', exercise }),
    ),
  ])
  for (const workspace of workspaces) {
    const { contents: shown, edits } = selectWorkspace(contents, workspace)
    for (const file of listCodeFiles(shown, edits, userVariant))
      codeDrafts.accept(getFileDraftKey(lab, file, workspace), edits[file])
  }
  for (const [file, text] of Object.entries(contents.definition)) {
    codeDrafts.accept(getFileDraftKey(lab, file), text)
  }
  noteDrafts.accept(lab, contents.ownNote || null)
}
