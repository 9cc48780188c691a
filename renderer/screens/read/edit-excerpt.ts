/** Opens the code of a lesson's excerpt for editing, and preserves the user's earlier edits. */
import type { LabContents } from '../../../app/contract/api.ts'
import { t } from '../../base/i18n/translate.ts'
import { showVariant } from '../../base/store/displayed-code.ts'
import { replaceUserFiles } from '../../base/store/edit-code.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import { labNoticeTopic, labStore } from '../../base/store/lab.ts'
import type { CodeExcerptTarget } from '../../base/store/lab-layout.ts'
import { resetUserEdits } from '../../base/store/reset-edits.ts'
import { dismissNoticesByTopic, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { switchWorkspace } from '../../base/store/switch-workspace.ts'
import {
  copyVariantAsEdits,
  getVariantFileText,
  inferBaseVariant,
  listDifferingFiles,
  patternVariantName,
  userVariant,
} from '../../base/store/variant-files.ts'
import { seekFigure } from '../../panes/figure/figure-playback.ts'
import { saveTypedCode, showCodeBackups } from '../../workspace/backups/code-backups.ts'
import { exitLessonFollowMode } from '../../workspace/current-run/lesson-follow-mode.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'

/** Splits a path such as `naive/lib/limiter.ts` into the variant and its file. */
export function locateExcerpt(
  contents: LabContents,
  { file: path, suggestion }: CodeExcerptTarget,
): { variant: string; file: string } {
  const [folder = '', ...rest] = path.split('/')
  // Other variants inherit the files in `services`, so a suggestion can name one of them.
  const variant =
    folder === 'services' ? (suggestion?.at.run.variant ?? patternVariantName) : folder
  const isInVariant = rest.length > 0 && variant in contents.variants
  return isInVariant
    ? { variant, file: rest.join('/') }
    : { variant: patternVariantName, file: path }
}

/** Returns the line of `edited` that is closest to `line` and has the same text in `original`. */
function findMovedLine(original: string, edited: string, line: number): number {
  const text = original.split('\n')[line - 1]
  const matches = edited.split('\n').flatMap((other, index) => (other === text ? [index + 1] : []))
  return matches.sort((a, b) => Math.abs(a - line) - Math.abs(b - line))[0] ?? line
}

/**
 * Shows the excerpt's line. It is shown in the user's code if that code started from the excerpt's
 * variant, and otherwise in the variant itself.
 */
export function openExcerpt(excerpt: CodeExcerptTarget): void {
  // The edited run appears at the same time, so the figure must not stop on the way to its result.
  const { interval } = runStore.state
  if (interval !== null) seekFigure(runStore, interval.untilUs / 1_000)
  exitLessonFollowMode()
  switchWorkspace(null)
  const { contents, edits } = labStore.get()
  if (contents === null) return
  const { variant, file } = locateExcerpt(contents, excerpt)
  const isContinued = Object.keys(edits).length > 0 && inferBaseVariant(contents, edits) === variant
  const shown = isContinued ? userVariant : variant
  const getText = (name: string) => getVariantFileText(contents, edits, name, file) ?? ''
  const line = findMovedLine(getText(variant), getText(shown), excerpt.line)
  revealSourceLocation({ variant: shown, file, line }, true)
}

/** Returns the user's files that must be replaced before their code can continue from a variant. */
export function listFilesToReplace(
  contents: LabContents,
  edits: Readonly<Record<string, string>>,
  variant: string,
): string[] {
  const base = inferBaseVariant(contents, edits)
  return listDifferingFiles(contents, {}, base, variant).filter((file) => file in edits)
}

/**
 * Makes the user's code continue from a variant. Only the files in which the variants differ are
 * replaced, and the main process keeps a backup of each.
 */
export async function continueFromVariant(variant: string): Promise<void> {
  if (!(await saveTypedCode())) return showNotice(t('backups.hasUnsavedChanges'))
  const { id, contents, edits, file } = labStore.get()
  if (contents === null) return
  const replaced = listFilesToReplace(contents, edits, variant)
  for (const name of replaced) await resetUserEdits(name)
  if (labStore.get().id !== id) return
  showVariant(userVariant)
  replaceUserFiles({ ...copyVariantAsEdits(contents, variant), ...labStore.get().edits })
  labStore.set({ file })
  dismissNoticesByTopic(labNoticeTopic)
  if (replaced.length === 0) return
  showNotice(t('layouts.filesReplaced', { files: replaced.join(', ') }), {
    topic: labNoticeTopic,
    action: { label: t('backups.button'), run: () => showCodeBackups() },
  })
}

/** Restores the displayed file as it is in the variant that the user's code started from. */
export async function resetFileToOrigin(): Promise<void> {
  const { id, contents, edits, file } = labStore.get()
  if (contents === null) return
  const origin = inferBaseVariant(contents, edits)
  const original = copyVariantAsEdits(contents, origin)
  const hasOtherEdits = Object.keys(edits).some(
    (name) => name !== file && edits[name] !== original[name],
  )
  await resetUserEdits(hasOtherEdits ? file : undefined)
  if (labStore.get().id !== id) return
  if (!hasOtherEdits) showVariant(origin)
  else if (original[file] !== undefined) {
    // A reset alone would restore the file of `pattern`. Undo still restores the user's text.
    const { removed } = labStore.get()
    replaceUserFiles({ [file]: original[file] })
    labStore.set({ removed })
  }
}
