/** Runs the change that a lesson or a note suggests, without saving it. */

import { nameChange } from '../../../app/analysis/compare/outcome-changes.ts'
import { applyCodeChange } from '../../../app/content/lesson/code-change.ts'
import { mapLineToEdit } from '../../../app/content/lesson/map-lines.ts'
import { resolveEventLink } from '../../../app/content/lesson/resolve-event-link.ts'
import { resolveFigureCue } from '../../../app/content/lesson/resolve-figure-cue.ts'
import { resolveRunReference } from '../../../app/content/lesson/resolve-run-reference.ts'
import type { LabContents } from '../../../app/contract/api.ts'
import { isCheckViolated } from '../../../app/model/protocol/run-types.ts'
import { codeTabStore, type Suggestion } from '../../base/store/code-tab.ts'
import { showVariant } from '../../base/store/displayed-code.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import { labStore } from '../../base/store/lab.ts'
import { createRunRequest, runSettingsStore } from '../../base/store/run-settings.ts'
import { removeSuggestedCode, showSuggestedCode } from '../../base/store/temporary-variants.ts'
import {
  type FileTextsByName,
  getVariantFileText,
  userVariant,
} from '../../base/store/variant-files.ts'
import { findVariantEdits } from '../../base/store/workspaces.ts'
import { cueFigure } from '../../panes/figure/figure-cue.ts'
import { bindCue } from '../../panes/figure/resolve-cue.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { getOrExecuteRun } from '../../workspace/run-history/background-runs.ts'
import { finishedRunCache } from '../../workspace/run-history/finished-runs.ts'
import { prepareRun } from '../../workspace/run-history/prepare-run.ts'
import { takeOverFromText } from './edit-excerpt.ts'
import { returnToCuedMoment, runAtSameTime } from './rerun.ts'

/** Shows the original code's run at the suggestion's moment. Returns false if it is superseded. */
async function showSuggestedMoment({ at }: Suggestion): Promise<boolean> {
  const lab = labStore.get().contents?.summary.description
  const run = lab && at.run && resolveRunReference(at.run, lab)
  if (!lab || !run || typeof run === 'string') return false
  takeOverFromText()
  const { variant, ...settings } = run
  runSettingsStore.set({
    ...settings,
    faults: [],
    withoutScenarioFaults: false,
    host: 'simulation',
  })
  const [{ spec }, { suggestion }] = [runStore.state, codeTabStore.get()]
  const record = await getOrExecuteRun(createRunRequest(lab.id, variant, runSettingsStore.get()))
  const isWanted = runStore.state.spec === spec && codeTabStore.get().suggestion === suggestion
  if (record === null || !isWanted) return false
  const { trace } = record.indexes
  const event = resolveEventLink(at, lab, { trace, result: record.result })
  const row = typeof event === 'number' ? event : trace.count
  const view = at.pane === null ? null : resolveFigureCue(at.pane, run.scenario, lab)
  showVariant(variant)
  finishedRunCache.show(record.id, row)
  const cue = { title: null, part: null, ...(typeof view === 'object' && view), row, plays: false }
  bindCue(cue, runStore.state)
  cueFigure(cue)
  return true
}

export interface SuggestedCode {
  readonly variant: string
  readonly original: FileTextsByName
  /** The files that change. */
  readonly code: FileTextsByName
}

/** A suggestion always changes the lab's own code, because its text describes that result. */
export function resolveSuggestedCode(
  { variants, summary }: LabContents,
  { at, change }: Suggestion,
): SuggestedCode | string {
  const run = at.run && summary.description && resolveRunReference(at.run, summary.description)
  if (!run || typeof run === 'string') return run ?? ''
  const original = variants[run.variant] ?? {}
  const code = applyCodeChange(change, original, (variant) => variants[variant])
  return typeof code === 'string' ? code : { variant: run.variant, original, code }
}

/** Executes the change while the learner reads its diff. */
export function prepareSuggestion({ at }: Suggestion, { code }: SuggestedCode): void {
  const lab = labStore.get().contents?.summary.description
  const run = lab && at.run && resolveRunReference(at.run, lab)
  if (lab && run && typeof run !== 'string') void prepareRun(lab.id, run, code)
}

export async function applySuggestion(
  suggestion: Suggestion,
  planned: SuggestedCode,
): Promise<void> {
  if (!(await showSuggestedMoment(suggestion))) return
  showSuggestedCode(planned.variant, planned.code)
  runAtSameTime()
}

export async function undoSuggestion(suggestion: Suggestion): Promise<void> {
  if (await showSuggestedMoment(suggestion)) removeSuggestedCode()
}

/** Opens the editor at the first changed line, in the displayed code. */
export function editSuggestedLines(
  { original, code }: SuggestedCode,
  mode: 'typing' | 'editor',
): void {
  const [file, text] = Object.entries(code)[0]!
  const lines = (original[file] ?? '').split('\n')
  const first = text.split('\n').findIndex((line, index) => line !== lines[index]) + 1
  const { contents, edits, variant } = labStore.get()
  const shown = getVariantFileText(contents!, edits, variant, file) ?? ''
  const line = mode === 'editor' ? first : mapLineToEdit(lines.join('\n'), shown)(first).first
  codeTabStore.set({ mode })
  revealSourceLocation({ file, line }, true)
}

/** Sets up the suggestion's run with the original code, or with the learner's edits of it. */
export async function typeSuggestion(
  suggestion: Suggestion,
  planned: SuggestedCode,
): Promise<void> {
  if (!(await showSuggestedMoment(suggestion))) return
  removeSuggestedCode()
  if (findVariantEdits(labStore.get(), planned.variant) !== undefined) showVariant(userVariant)
  editSuggestedLines(planned, 'typing')
}

/** Shows the moment that the text describes, or the later failure that a suggestion has caused. */
export function returnToSuggestedMoment(): void {
  returnToCuedMoment()
  const { spec, result, cursorRow, reader } = runStore.state
  const expected = codeTabStore.get().suggestion?.expected
  const failed = result?.checks.find(
    (check) => isCheckViolated(check) && expected?.includes(nameChange(check)),
  )
  const event = failed?.witness?.event ?? 0
  if (spec?.code === undefined || event <= 0) return
  // A check can name the cause, such as a delivery, so the figure also needs what followed from it.
  const effects = new Set([event])
  for (let row = event + 1; row <= reader.count; row++)
    if (effects.has(reader.parent(row))) effects.add(row)
  runStore.seek(Math.max(cursorRow, [...effects].at(-1)!))
}
