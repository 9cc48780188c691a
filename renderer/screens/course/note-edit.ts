/** Applies and undoes the edit that a note suggests, and keeps the learner's other changes. */

import { nameChange } from '../../../app/analysis/compare/outcome-changes.ts'
import { applySuggestedEdit } from '../../../app/content/lesson/edit-blocks.ts'
import { revertChange } from '../../../app/content/lesson/map-lines.ts'
import { isCheckViolated } from '../../../app/model/protocol/run-types.ts'
import { t } from '../../base/i18n/translate.ts'
import { showVariant } from '../../base/store/displayed-code.ts'
import { copyVariantToUserEdits, replaceUserFiles } from '../../base/store/edit-code.ts'
import { isLabOpen, type LabState, labNoticeTopic, labStore } from '../../base/store/lab.ts'
import { editAndRun, labLayoutStore } from '../../base/store/lab-layout.ts'
import { resetUserEdits } from '../../base/store/reset-edits.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { switchWorkspace } from '../../base/store/switch-workspace.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { findVariantEdits, getWorkspaceEdits } from '../../base/store/workspaces.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { returnToCuedMoment, runAtSameTime } from '../read/rerun.ts'
import type { DisplayedNote } from './parse-note-text.ts'

interface EditStatus {
  readonly variant: string
  readonly file: string
  /** Undefined if the variant has no edits. */
  readonly workspace: string | null | undefined
  readonly text: string
  /** The first line of the original file that the edit changes. */
  readonly line: number
  /** The file without the suggested edit, or false if it does not have that edit. */
  readonly undone: string | false
  /** True if the suggested edit is the only change in the variant. */
  readonly isOnlyChange: boolean
}

/** The status follows from the code alone, so it also holds after a restart. */
export function getEditStatus(note: DisplayedNote, state: LabState): EditStatus | null {
  const [edit, variant] = [note.pairing?.edit, note.links[0]?.run?.variant]
  if (!edit || !variant || !isLabOpen(state) || state.id !== note.lesson?.lab) return null
  const { file } = edit
  const files = state.contents.variants[variant] ?? {}
  const original = files[file] ?? ''
  const suggested = applySuggestedEdit(original, edit)
  if (typeof suggested === 'string') return null
  const workspace = findVariantEdits(state, variant)
  const edits = workspace === undefined ? {} : getWorkspaceEdits(state, workspace)
  const text = edits[file] ?? original
  const undone = revertChange(text, original, suggested.text)
  const isOnlyChange =
    text === suggested.text &&
    Object.entries(edits).every(([name, code]) => name === file || code === files[name])
  return { variant, file, workspace, text, line: suggested.line, undone, isOnlyChange }
}

let lastApplied: DisplayedNote | null = null

export function applyNoteEdit(note: DisplayedNote): void {
  const status = getEditStatus(note, labStore.get())
  if (status === null) return
  const { variant, file, workspace, text, line, undone } = status
  const edited = undone ? { text } : applySuggestedEdit(text, note.pairing!.edit!)
  if (typeof edited === 'string') {
    showNotice(t('course.editConflict', { file }), { topic: labNoticeTopic })
    return
  }
  if (workspace !== undefined) switchWorkspace(workspace)
  else copyVariantToUserEdits()
  showVariant(userVariant)
  replaceUserFiles({ [file]: edited.text })
  lastApplied = note
  const { highlight, expected } = labLayoutStore.get().editedExcerpt ?? {}
  if (file !== note.pairing!.file || !highlight || line < highlight.first || line > highlight.last)
    editAndRun({
      file: `${variant}/${file}`,
      line,
      highlight: { first: line, last: line },
      expected,
    })
  runAtSameTime()
}

/** Shows the moment that the note describes, or the later failure that its edit has caused. */
export function returnToNoteMoment({ pairing }: DisplayedNote): void {
  returnToCuedMoment()
  const { spec, result, cursorRow, reader } = runStore.state
  const failed = result?.checks.find(
    (check) => isCheckViolated(check) && pairing?.edit?.expected.includes(nameChange(check)),
  )
  const event = failed?.witness?.event ?? 0
  if (spec?.variant !== userVariant || event <= 0) return
  // A check can name the cause, such as a delivery, so the figure also needs what followed from it.
  const effects = new Set([event])
  for (let row = event + 1; row <= reader.count; row++)
    if (effects.has(reader.parent(row))) effects.add(row)
  runStore.seek(Math.max(cursorRow, [...effects].at(-1)!))
}

export async function undoNoteEdit(note: DisplayedNote): Promise<void> {
  const status = getEditStatus(note, labStore.get())
  if (!status?.undone) return
  switchWorkspace(status.workspace ?? null)
  showVariant(userVariant)
  if (!status.isOnlyChange) return replaceUserFiles({ [status.file]: status.undone })
  await resetUserEdits(undefined, { isSilent: true })
  if (labStore.get().id === note.lesson?.lab) showVariant(status.variant)
}

/** The next note describes the shipped code. Code that the learner has typed always stays. */
export async function undoUntouchedEdit(): Promise<void> {
  const note = lastApplied
  const status = note && getEditStatus(note, labStore.get())
  if (!status) return
  lastApplied = null
  if (status.isOnlyChange) await undoNoteEdit(note)
}
