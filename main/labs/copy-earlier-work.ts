/** Copies earlier work into a workspace of the current lab. */
import type { ApiResult } from '../../app/contract/api.ts'
import type { CopyTarget } from '../../app/contract/earlier-work.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import {
  formatWorkspaceId,
  patternWorkspaceId,
  type WorkspaceId,
} from '../../app/contract/workspace-id.ts'
import { type LabFileMap, listVariantNames } from '../../app/model/lab/lab-files.ts'
import { formatList } from '../../app/model/lab/name-suggestions.ts'
import type { FoundWork } from './earlier-work.ts'
import { openWorkspaceTarget, planRestore } from './restore-targets.ts'
import { openExerciseWorkspace, readAnswers } from './workspaces/answer-workspace.ts'
import { filterFiles, type LabWorkspace } from './workspaces/lab-workspace.ts'
import { canSaveFile, type Workspace } from './workspaces/workspace.ts'
import type { WorkspaceFolders } from './workspaces/workspace-folders.ts'
import { findMostSimilarVariant } from './workspaces/workspace-origin.ts'

/** The draft of an experiment is copied to its variant. */
function getOriginalWorkspace({ origin }: FoundWork): WorkspaceId | undefined {
  if (origin === undefined || origin.kind === 'exercise') return origin && formatWorkspaceId(origin)
  return formatWorkspaceId({ kind: 'variant', variant: origin.variant })
}

/** Lists the variants and the exercises of a lab, with the most suitable one first. */
export async function listCopyTargets(
  parent: LabWorkspace,
  work: FoundWork,
  files: LabFileMap,
): Promise<CopyTarget[]> {
  if (work.summary.kind === 'lab') return []
  const { challenge, files: lab, note } = parent.lab
  const describe = (workspace: WorkspaceId, title: string, target: Workspace): CopyTarget => {
    const rejected = Object.keys(files).filter((file) => !canSaveFile(target, file))
    return { workspace, title, rejected }
  }
  if (challenge) return [describe(patternWorkspaceId, note.title, parent)]
  const { answers } = await readAnswers(parent)
  const variants = listVariantNames(lab.files).map((variant) =>
    describe(formatWorkspaceId({ kind: 'variant', variant }), variant, parent),
  )
  const exercises = (await parent.listExercises()).flatMap(({ id, title }) => {
    const answer = answers.find(({ exercise }) => exercise.id === id)
    const workspace = formatWorkspaceId({ kind: 'exercise', exercise: id })
    return answer ? [describe(workspace, title, answer)] : []
  })
  const all = [...variants, ...exercises]
  const similar = findMostSimilarVariant(lab.files, files)
  const best =
    all.find(({ workspace }) => workspace === getOriginalWorkspace(work)) ??
    variants.find(({ title }) => title === similar)
  return best ? [best, ...all.filter((target) => target !== best)] : all
}

/** Throws `invalid` if the workspace has no place for any of the files. */
export async function copyEarlierWork(
  parent: LabWorkspace,
  folders: WorkspaceFolders,
  work: FoundWork,
  id: WorkspaceId,
): Promise<ApiResult<'copyEarlierWork'> & { saved: Promise<unknown> }> {
  const { files, startingTexts } = work.read()
  const folder = await folders.locate(parent, id)
  const target = await openWorkspaceTarget(parent, folder)
  const workspace = await openExerciseWorkspace(parent, folder.exercise)
  const accepted = filterFiles(files, (file) => canSaveFile(workspace, file))
  const copied = Object.keys(accepted)
  const rejected = Object.keys(files).filter((file) => !copied.includes(file))
  if (copied.length === 0) {
    throw createOrreryError(
      'invalid',
      `Nothing was copied because the target has no editable file ${formatList(rejected)}. ` +
        'Choose another target, or export the files.',
    )
  }
  // This records the hashes of imported code, so that its copies need approval too.
  if (work.workspace) parent.context.consent.inspectWorkspace(work.workspace, files)

  // The edits of a variant overlay `pattern`, so they include the files in which the two differ.
  const start = workspace.getStartingPoint(folder.origin)?.files ?? {}
  const isStarted = !work.isWhole && Object.keys(target.current).length > 0
  const overrides = isStarted ? {} : filterFiles(start, (file) => start[file] !== target.base[file])
  const { changes } = planRestore({ ...overrides, ...accepted }, target, work.isWhole)
  const replaced = changes.size > 0 ? target.backUp('copy', 'Nothing was copied') : null
  const keptStarts = id === getOriginalWorkspace(work) ? startingTexts : {}
  const { saved } = await target.write(changes, { ...start, ...keptStarts })
  return { copied, rejected, replaced, saved }
}
