/**
 * Copies the user's edits and answers from an archived revision to the current one, if the code
 * that they replace is unchanged. The originals stay where they are.
 */

import { areFilesUnchanged } from '../../app/content/revisions/match-base-files.ts'
import type { LabFileMap } from '../../app/model/lab/lab-files.ts'
import {
  AnswerWorkspace,
  openExerciseWorkspace,
  readAnswers,
} from './workspaces/answer-workspace.ts'
import type { LabWorkspace } from './workspaces/lab-workspace.ts'
import type { Workspace } from './workspaces/workspace.ts'

interface Copy {
  readonly from: Workspace
  readonly to: Workspace
  readonly edits: LabFileMap
}

/** Makes the current revision the one that the user works on, unless nothing can be copied. */
export async function carryOverWork(archived: LabWorkspace, current: LabWorkspace): Promise<void> {
  const { consent, files, revisions } = archived.context
  const { id } = archived.lab
  const revision = archived.lab.revisions!.revision
  const work = await revisions.readWork(id, revision, archived.name)
  const copies = await planCopies(archived, current, work)
  if (copies.length === 0) return
  // If the copying is interrupted, the archived revision stays selected and the next call resumes.
  await files.revisions.set(id, 'selected', revision)
  for (const { from, to, edits } of copies) {
    // This records the hashes of unapproved code, so that its copies need approval too.
    consent.inspectWorkspace(from.name, edits)
    for (const [file, text] of Object.entries(edits)) {
      to.beforeSave(file, text)
      consent.beforeSaveEdit(to.name, file, text, {})
      await files.saveEdit(to.name, file, text)
    }
    await files.saveOrigin(to.name, files.readOrigin(from.name))
  }
  if (copies.length === work.size) await files.revisions.recordCopy(id, revision, work)
  await files.revisions.set(id, 'selected', current.lab.revisions!.revision)
}

/** The files of a workspace depend on each other, so it is copied whole or not at all. */
async function planCopies(
  archived: LabWorkspace,
  current: LabWorkspace,
  work: ReadonlyMap<string, LabFileMap>,
): Promise<Copy[]> {
  const candidates: Copy[] = []
  const edits = work.get(archived.name)
  if (edits !== undefined) {
    const used = Object.entries(edits).filter(([file]) => archived.acceptsFile(file))
    candidates.push({ from: archived, to: current, edits: Object.fromEntries(used) })
  }
  if (work.size > candidates.length) {
    for (const from of (await readAnswers(archived)).answers) {
      // An exercise whose starting code is invalid cannot receive an answer.
      const to = await openExerciseWorkspace(current, from.exercise.id).catch(() => null)
      const { edits } = from.toExerciseCode()
      if (to instanceof AnswerWorkspace && Object.keys(edits).every((file) => !to.isReadOnly(file)))
        candidates.push({ from, to, edits })
    }
  }
  const copies: Copy[] = []
  for (const copy of candidates) if (await canCopy(copy, current)) copies.push(copy)
  return copies
}

async function canCopy(
  { from, to, edits }: Copy,
  { context, lab }: LabWorkspace,
): Promise<boolean> {
  const names = Object.keys(edits)
  const knobs = (await context.catalogue.description(lab)).description?.knobs ?? []
  if (
    names.length === 0 ||
    !areFilesUnchanged(names, from.getBaseFiles(), to.getBaseFiles(), knobs)
  )
    return false
  // Work in the current revision is never replaced or mixed with other work.
  const existing = await context.files.edits(to.name)
  return Object.entries(existing).every(([file, text]) => edits[file] === text)
}
