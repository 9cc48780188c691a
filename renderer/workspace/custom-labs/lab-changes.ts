/** Applies and undoes changes to the services, modules, scenarios, and files of a custom lab. */

import { hashVersion } from '../../../app/contract/compared-texts.ts'
import type { WorkspaceId } from '../../../app/contract/workspace-id.ts'
import {
  applyFileChanges,
  diffFiles,
  type LabChangePlan,
  type LabFileChanges,
} from '../../../app/model/lab/plan-lab-changes.ts'
import { t } from '../../base/i18n/translate.ts'
import { replaceLabFiles } from '../../base/store/edit-code.ts'
import { reloadLabFiles } from '../../base/store/file-sync.ts'
import { labStore } from '../../base/store/lab.ts'
import { getRpcClient, showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { codeDrafts, flushPendingCodeEdits } from '../../base/store/save-code.ts'
import { renameInputTarget } from '../../base/store/saved-inputs.ts'
import type { FileTextsByName } from '../../base/store/variant-files.ts'
import { getDefaultWorkspace, getWorkspaceEdits } from '../../base/store/workspaces.ts'
import { createStore } from '../../create-store.ts'

/** Computes a change from the files of a lab. */
export type PlanLabChange = (files: FileTextsByName) => LabChangePlan

/** The files of the lab, and the user's edits in the variant `mine`. */
interface LabSnapshot {
  readonly files: FileTextsByName
  readonly workspace: WorkspaceId
  readonly edits: FileTextsByName
}

export interface AppliedLabChange {
  readonly lab: string
  readonly message: string
  readonly plan: LabChangePlan
  readonly before: LabSnapshot
  readonly editChanges: LabFileChanges
  readonly renamedService: readonly [from: string, to: string] | undefined
}

/** The changes of this session that can be undone, oldest first. */
export const labChangeStore = createStore<{ applied: readonly AppliedLabChange[] }>({ applied: [] })

function takeSnapshot(workspace = getDefaultWorkspace(labStore.get())): LabSnapshot {
  const state = labStore.get()
  return {
    files: state.contents?.definition ?? {},
    workspace,
    edits: getWorkspaceEdits(state, workspace),
  }
}

/** The variant `mine` is planned as if it were a folder, so that it follows the same renames. */
const editsFolder = 'mine/'

function planEditChanges({ files, edits }: LabSnapshot, plan: PlanLabChange): LabFileChanges {
  const asVariant = Object.entries(edits).map(([file, text]) => [editsFolder + file, text])
  const { changes } = plan({ ...files, ...Object.fromEntries(asVariant) })
  return Object.fromEntries(
    Object.entries(changes)
      .filter(([path]) => path.startsWith(editsFolder))
      .map(([path, text]) => [path.slice(editsFolder.length), text]),
  )
}

/** `base` has the edits for which the changes were planned. */
async function save(
  lab: string,
  { workspace, edits: base }: LabSnapshot,
  changes: LabFileChanges,
  edits: LabFileChanges,
): Promise<void> {
  replaceLabFiles(changes)
  await flushPendingCodeEdits()
  await codeDrafts.settled()
  // This also makes the main process aware of a renamed service before its edits are saved.
  await reloadLabFiles()
  if (Object.keys(edits).length === 0) return
  for (const [file, text] of Object.entries(edits)) {
    const baseHash = hashVersion(base[file])
    const baseHashes = baseHash === null ? {} : { [file]: baseHash }
    if (text === null) await getRpcClient().resetFile({ lab, workspace, file, baseHashes })
    else await getRpcClient().saveFile({ lab, workspace, file, text, baseHash })
  }
  await reloadLabFiles()
}

/** Applies a change to the open lab. `message` reports it to the user. */
export function changeLab(
  message: string,
  planChange: PlanLabChange,
  renamedService?: AppliedLabChange['renamedService'],
): AppliedLabChange | null {
  const { id: lab } = labStore.get()
  if (lab === null) return null
  const before = takeSnapshot()
  const plan = planChange(before.files)
  const editChanges = planEditChanges(before, planChange)
  const change = { lab, message, plan, before, editChanges, renamedService }
  if (renamedService) renameInputTarget(lab, ...renamedService)
  labChangeStore.set(({ applied }) => ({ applied: [...applied, change] }))
  save(lab, before, plan.changes, editChanges).catch(showError)
  return change
}

/** Returns the changes that restore the affected files, or null if one has been edited since. */
function planUndo(
  before: FileTextsByName,
  changes: LabFileChanges,
  current: FileTextsByName,
): LabFileChanges | null {
  const isIntact = Object.entries(changes).every(([path, text]) => (current[path] ?? null) === text)
  return isIntact ? diffFiles(applyFileChanges(before, changes), before) : null
}

/** Reverts a change to the open lab, unless that would overwrite later edits. */
export function undoLabChange(change: AppliedLabChange): void {
  const current = takeSnapshot(change.before.workspace)
  const files = planUndo(change.before.files, change.plan.changes, current.files)
  const edits = planUndo(change.before.edits, change.editChanges, current.edits)
  if (files === null || edits === null) {
    showNotice(t('own.cannotUndo'))
    return
  }
  labChangeStore.set(({ applied }) => ({ applied: applied.filter((other) => other !== change) }))
  const [from, to] = change.renamedService ?? []
  if (from && to) renameInputTarget(change.lab, to, from)
  save(change.lab, current, files, edits).catch(showError)
}
