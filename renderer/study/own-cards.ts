/** Creates and removes custom cards. Each one stores the settings that reproduce a failed run. */
import type { BrokenRun, StudyCard } from '../../app/contract/study.ts'
import type { CheckResult } from '../../app/protocol/run.ts'
import { failuresOf } from '../current-run/failures.ts'
import { runStore } from '../current-run/run-store.ts'
import { t } from '../i18n/translate.ts'
import { measuredReason } from '../run-settings/threads-notice.ts'
import { client, showError, showNotice } from '../store/client.ts'
import { scenarioNamed } from '../store/lab.ts'
import { pattern, userVariant } from '../store/variant-files.ts'
import { viewStore } from '../store/view.ts'
import { loadStudy, studyStore } from './study.ts'

/**
 * Opens a draft card for `failed`, or else for the first failed check. Shows a notice if that is
 * not possible.
 */
export function draftCard(failed?: CheckResult): void {
  const { result, spec, rows } = runStore.state
  const check = failed ?? failuresOf(result?.checks ?? [], rows)[0]?.check
  if (result === null || spec === null || check === undefined) {
    showNotice(t('study.nothingFailedHereThat'))
    return
  }
  if (result.host === 'threads') {
    showNotice(measuredReason())
    return
  }
  studyStore.set({ draft: createDraft(check) })
  viewStore.set({ dialog: 'new-card' })
}

/** Creates the suggested card, which the user can edit. */
function createDraft(check: CheckResult): StudyCard {
  const { reader, readings, rows, cursorRow } = runStore.state
  const spec = runStore.state.spec!
  const failureRow = check.witness?.event || rows
  // If the cursor is before the failure, the card asks its question at the cursor.
  const before = readings.steps.neighbour(failureRow, -1) || failureRow - 1
  const event = cursorRow > 0 && cursorRow < failureRow ? cursorRow : Math.max(1, before)
  const { lab, variant, base = pattern, scenario, seed, history: _, host: __, ...rest } = spec
  const title = scenarioNamed(scenario)?.title ?? scenario
  const builtInVariant = variant === userVariant ? base : variant
  const run: BrokenRun = {
    ...rest,
    variant: builtInVariant,
    scenario,
    seed,
    event,
    check: check.name,
  }
  const atMs = (reader.time(event) / 1_000).toFixed(3)
  const because = check.witness?.because ?? t('study.itDidNotHold')
  return {
    lab,
    question: t('study.seedWhatBreaksAfter', { title, variant, seed, atMs }),
    answer: t('study.fails', { name: check.name, because: because.replace(/\.$/, '') }),
    run,
  }
}

export async function keepCard(card: StudyCard): Promise<void> {
  try {
    await client().keepCard(card)
    await loadStudy()
    showNotice(t('study.theCardIsKept'))
  } catch (error) {
    showError(error, 'cards')
  }
}

/** Removes a custom card and offers to undo that. */
export async function removeCard({ lab, question }: StudyCard): Promise<void> {
  try {
    const { card } = await client().removeCard({ lab, question })
    await loadStudy()
    if (card === null) return
    showNotice(t('study.theCardIsGone'), {
      action: { label: t('study.undo'), run: () => void keepCard(card) },
    })
  } catch (error) {
    showError(error, 'cards')
  }
}
