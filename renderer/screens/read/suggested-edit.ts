/** Runs the change that a lesson or a note suggests, or lets the learner write it. */

import { nameChange } from '../../../app/analysis/compare/outcome-changes.ts'
import {
  createStartingCode,
  findFirstChange,
  type StartingCode,
} from '../../../app/content/course/starting-code.ts'
import { applyCodeChange } from '../../../app/content/lesson/code-change.ts'
import { mapLineToEdit } from '../../../app/content/lesson/map-lines.ts'
import { resolveEventLink } from '../../../app/content/lesson/resolve-event-link.ts'
import { resolveFigureCue } from '../../../app/content/lesson/resolve-figure-cue.ts'
import { resolveRunReference } from '../../../app/content/lesson/resolve-run-reference.ts'
import type { LabContents } from '../../../app/contract/api.ts'
import { isRepair } from '../../../app/judge/plan-experiment.ts'
import { isCheckViolated } from '../../../app/model/protocol/run-types.ts'
import { codeTabStore, type Experiment, type Suggestion } from '../../base/store/code-tab.ts'
import { showVariant } from '../../base/store/displayed-code.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import { getDraft, openDraft } from '../../base/store/experiment-draft.ts'
import { labStore } from '../../base/store/lab.ts'
import { createRunRequest, runSettingsStore } from '../../base/store/run-settings.ts'
import { isSolvingCode } from '../../base/store/solved-experiments.ts'
import { removeSuggestedCode, showSuggestedCode } from '../../base/store/temporary-variants.ts'
import { getVariantFileText, userVariant } from '../../base/store/variant-files.ts'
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

/** A suggestion always changes the lab's own code, because its text describes that result. */
export function resolveExperiment(
  { variants, summary }: LabContents,
  suggestion: Suggestion,
): Experiment | undefined {
  const { at, change } = suggestion
  const run = at.run && summary.description && resolveRunReference(at.run, summary.description)
  if (!run || typeof run === 'string') return undefined
  const { variant } = run
  const original = variants[variant] ?? {}
  const code = applyCodeChange(change, original, (name) => variants[name])
  if (typeof code === 'string') return undefined
  const start = createStartingCode(suggestion, original, code)
  if (typeof start === 'string') return undefined
  const settings = { ...run, faults: [], withoutScenarioFaults: false }
  const request = createRunRequest(summary.id, variant, settings)
  return { suggestion, variant, request, original, code, start }
}

/** Executes the change while the learner reads its diff or writes it. */
export function prepareSuggestion({ request, code }: Experiment): void {
  const { lab, variant, scenario, seed, knobs } = request
  void prepareRun(lab, { variant, scenario, seed, knobs }, code)
}

export async function applySuggestion({ suggestion, variant, code }: Experiment): Promise<void> {
  if (!(await showSuggestedMoment(suggestion))) return
  showSuggestedCode(variant, code)
  runAtSameTime()
}

export async function undoSuggestion({ suggestion }: Experiment): Promise<void> {
  if (await showSuggestedMoment(suggestion)) removeSuggestedCode()
}

/** The task precedes the cursor, so the editor also shows these lines. */
const taskLines = 6

/** Opens the editor at a place of the starting code, which the learner's edits may have moved. */
export function revealStart({ original }: Experiment, start: StartingCode): void {
  const { file } = start
  const { contents, edits, variant } = labStore.get()
  const shown = getVariantFileText(contents!, edits, variant, file) ?? ''
  const line = mapLineToEdit(start.code[file] ?? original[file] ?? '', shown)(start.line).first
  const range = { first: Math.max(1, line - taskLines), last: line }
  codeTabStore.set({ mode: 'editor' })
  revealSourceLocation({ file, line, range }, true)
}

export function editAppliedSuggestion(experiment: Experiment): void {
  const { suggestion, original, code } = experiment
  const draft = getDraft(experiment, 'applied')
  if (draft) openDraft(draft)
  // Without supplied code, the starting code adds only a comment, which can be far from the change.
  const start = suggestion.gap?.lines === undefined ? null : experiment.start
  const gap = start && { [start.file]: code[start.file] ?? original[start.file]! }
  const place = findFirstChange({ ...original, ...start?.code }, gap ?? code)
  revealStart(experiment, { code, ...place })
}

/** Sets up the suggestion's run, and opens the code in which the learner writes the change. */
export async function writeSuggestion(experiment: Experiment): Promise<void> {
  const { suggestion, variant, start } = experiment
  const draft = getDraft(experiment, 'written')
  const state = labStore.get()
  // After a look at the hint, the learner's last result is still useful.
  const isOpen = state.workspace === draft?.workspace && state.variant === userVariant
  if (!start || !(isOpen || (await showSuggestedMoment(suggestion)))) return
  removeSuggestedCode()
  if (draft) openDraft(draft)
  else if (findVariantEdits(labStore.get(), variant) !== undefined) showVariant(userVariant)
  revealStart(experiment, start)
  // Other drafts run only on request, because they can be unfinished.
  if (draft && !isOpen && isSolvingCode(experiment, labStore.get().edits)) runAtSameTime()
  else prepareSuggestion(experiment)
}

/** Shows the moment that the text describes, or the later effect of an experiment. */
export function returnToSuggestedMoment(): void {
  returnToCuedMoment()
  const { spec, result, cursorRow, reader } = runStore.state
  const expected = codeTabStore.get().suggestion?.expected
  // The text can stop before the failure that the experiment repairs.
  if (spec?.code !== undefined && expected && isRepair(expected)) {
    runStore.seek(reader.count)
    return
  }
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
