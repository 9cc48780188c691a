/**
 * Each edit is stored with the text that it started from. Comparing that text with the lab's
 * current starting code shows whether the lab has changed, and what the user has changed.
 */
import { hashCode } from '../../../app/content/rebase/hash-starting-code.ts'
import { type MergedCode, mergeCode } from '../../../app/content/rebase/merge-code.ts'
import { isSameCode } from '../../../app/content/rebase/normalize-code.ts'
import type { LabFileMap } from '../../../app/model/lab/lab-files.ts'
import type { UserFiles } from '../../storage/user-files.ts'
import { canSaveFile, type StartingPoint, type Workspace } from './workspace.ts'

/** An edit whose starting code has changed. An empty text stands for a file that does not exist. */
export interface OutdatedFile {
  readonly file: string
  readonly text: string
  /** Undefined for an edit of 0.9.0, which stored no starting text. */
  readonly oldStart: string | undefined
  readonly newStart: string
}

function hasChangedSinceRelease({ files, releasedHashes }: StartingPoint, file: string): boolean {
  if (releasedHashes === undefined) return false
  const current = files[file]
  return releasedHashes[file] !== (current === undefined ? undefined : hashCode(current))
}

/** Comments and formatting do not count as a change. */
export function listOutdatedFiles(
  files: UserFiles,
  workspace: Workspace,
  edits: LabFileMap,
): OutdatedFile[] {
  const start = Object.keys(edits).length > 0 ? workspace.getStartingPoint() : null
  if (start === null) return []
  return Object.entries(edits).flatMap(([file, text]) => {
    if (!canSaveFile(workspace, file)) return []
    const oldStart = files.readStartingText(workspace.name, file)
    const newStart = start.files[file] ?? ''
    const hasChanged =
      oldStart === undefined ? hasChangedSinceRelease(start, file) : !isSameCode(oldStart, newStart)
    return hasChanged && text !== newStart ? [{ file, text, oldStart, newStart }] : []
  })
}

/** Returns the starting text to store with a save. It must be called before the edit is saved. */
export async function chooseStartingText(
  files: UserFiles,
  workspace: Workspace,
  { file, text, origin }: { file: string; text: string; origin?: string | undefined },
): Promise<string | undefined> {
  const start = workspace.getStartingPoint(origin)
  const savedText = (await workspace.readEdits())[file]
  if (savedText === undefined) {
    // Undoing a reset saves the removed text again.
    const removed = files.findRemovedEdit(workspace.name, file)
    return removed?.text === text ? removed.startingText : start?.files[file]
  }
  // An edit that equals the current starting code has nothing left of an older one.
  if (savedText === start?.files[file]) return savedText
  const recorded = files.readStartingText(workspace.name, file)
  if (recorded !== undefined || start === null) return recorded
  // Release 0.9.0 or another editor has created the edit.
  return hasChangedSinceRelease(start, file) ? undefined : start.files[file]
}

const toUnixLines = (text: string): string => text.replaceAll('\r\n', '\n')
const endLine = (text: string): string => (text === '' || text.endsWith('\n') ? text : `${text}\n`)

/**
 * Applies the user's changes to the new starting code. The result contains no text of the old
 * starting code, which can come from an import and is never reviewed.
 */
export function mergeOutdatedFile({ text, oldStart, newStart }: OutdatedFile): MergedCode {
  // A module that the lab has dropped becomes the user's own.
  if (oldStart === undefined || newStart === '') return { text, ownText: text, conflicts: [] }
  return mergeCode(
    toUnixLines(oldStart),
    toUnixLines(text),
    toUnixLines(newStart),
    ({ own, upstream }) =>
      `<<<<<<< your code\n${endLine(own)}=======\n${endLine(upstream)}>>>>>>> new starting code\n`,
  )
}
