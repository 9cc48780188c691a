/** Creates, edits, and removes the user's own cards. */

import type { FlashcardFailingRun, StudyCard } from '../../../app/contract/study.ts'
import { joinFaultList } from '../../../app/model/protocol/input-settings.ts'
import { type CheckResult, isRealTimeHost } from '../../../app/model/protocol/run-types.ts'
import { getStudyCardKey } from '../../../app/progress/study/spaced-repetition.ts'
import { t } from '../../base/i18n/translate.ts'
import { findOpenLabScenario, labStore } from '../../base/store/lab.ts'
import { formatPageUrlHash } from '../../base/store/main-pages.ts'
import { getRpcClient, showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { patternVariantName } from '../../base/store/variant-files.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import { windowViewStore } from '../../base/store/window-view.ts'
import { isWorkspaceVariant } from '../../base/store/workspaces.ts'
import type { Passage } from '../../panes/marks/mark-ranges.ts'
import { locateFailedChecks } from '../../workspace/current-run/locate-failed-checks.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { getRunNotReproducibleMessage } from '../../workspace/run-settings/not-reproducible-notice.ts'
import { flashcardStore, loadCardsAndReviews } from './flashcard-store.ts'

/**
 * Opens a draft card for `failed`, or else for the first failed check. Shows a notice if that is
 * not possible.
 */
export function draftCardFromFailure(failed?: CheckResult): void {
  const { result, spec, rows } = runStore.state
  const check = failed ?? locateFailedChecks(result?.checks ?? [], rows)[0]?.check
  if (result === null || spec === null || check === undefined) {
    showNotice(t('study.noFailedCheck'))
    return
  }
  if (isRealTimeHost(result.host)) {
    showNotice(getRunNotReproducibleMessage())
    return
  }
  flashcardStore.set({ draft: createDraft(check) })
  windowViewStore.set({ dialog: 'new-card' })
}

export function draftCardFromPassage({
  subject,
  source,
  quote,
}: Pick<Passage, 'subject' | 'source' | 'quote'>): void {
  // An answer is Markdown, but the quotation is plain text.
  const answer = quote.replace(/[\\`*_[<{~]|^[#>+-]/gm, '\\$&')
  flashcardStore.set({ draft: { lab: subject, question: '', answer, source } })
  windowViewStore.set({ dialog: 'new-card' })
  void loadCardsAndReviews()
}

export const isCustomCard = ({ run, source }: StudyCard): boolean => Boolean(run ?? source)

/** Such a card has no passage, so its source is the page that lists it. */
export function draftBlankCard(): void {
  draftCardFromPassage({
    subject: labStore.get().id ?? '',
    source: formatPageUrlHash('review'),
    quote: '',
  })
}

/** The ID and the first question connect the edited card to its reviews and to its Anki note. */
export function draftCardEdit(card: StudyCard): void {
  const { id = crypto.randomUUID(), releasedQuestion = card.question } = card
  flashcardStore.set({ draft: { ...card, id, releasedQuestion } })
  windowViewStore.set({ dialog: 'new-card' })
}

/** Creates the suggested card, which the user can edit. */
function createDraft(check: CheckResult): StudyCard {
  const { reader, indexes, rows, cursorRow } = runStore.state
  const spec = runStore.state.spec!
  const failureRow = check.witness?.event || rows
  // If the cursor is before the failure, the card asks its question at the cursor.
  const before = indexes.steps.neighbour(failureRow, -1) || failureRow - 1
  const event = cursorRow > 0 && cursorRow < failureRow ? cursorRow : Math.max(1, before)
  const {
    lab,
    variant,
    base = patternVariantName,
    scenario,
    seed,
    history: _,
    host: __,
    workspace: ___,
    inputs,
    withoutTraffic,
    liveRecording,
    ...rest
  } = spec
  const title = findOpenLabScenario(scenario)?.title ?? scenario
  const builtInVariant = isWorkspaceVariant(variant) ? base : variant
  const run: FlashcardFailingRun = {
    ...rest,
    faults: joinFaultList({ faults: rest.faults, inputs, withoutTraffic, liveRecording }),
    variant: builtInVariant,
    scenario,
    seed,
    event,
    check: check.name,
    checkId: check.id,
    fingerprint: runStore.state.result!.fingerprint,
  }
  const atMs = (reader.time(event) / 1_000).toFixed(3)
  const because = check.witness?.because ?? t('study.conditionNotMet')
  return {
    lab,
    question: t('study.failureCardQuestion', {
      title,
      variant: getVariantLabel(variant, scenario),
      seed,
      atMs,
    }),
    answer: t('study.failureCardAnswer', { name: check.name, because: because.replace(/\.$/, '') }),
    run,
  }
}

/** `draft` is the card with which the form opened. Returns whether the card was saved. */
export async function saveCustomCard(edited: StudyCard, draft?: StudyCard): Promise<boolean> {
  const isEdit = draft?.id !== undefined
  // The card of a failure replaces an earlier one with the same question.
  const base = isEdit
    ? draft
    : flashcardStore
        .get()
        .cards?.find((other) => getStudyCardKey(other) === getStudyCardKey(edited))
  try {
    const { card } = await getRpcClient().keepCard({
      card: edited,
      base: draft && base ? { question: base.question, answer: base.answer } : null,
    })
    await loadCardsAndReviews()
    if (card.id !== undefined) flashcardStore.set({ displayedKey: getStudyCardKey(card) })
    showNotice(t(isEdit ? 'study.cardChanged' : 'study.cardSaved'))
    return true
  } catch (error) {
    showError(error, 'cards')
    return false
  }
}

/** Removes a custom card and offers to undo that. */
export async function removeCustomCard({ lab, question }: StudyCard): Promise<void> {
  try {
    const { card } = await getRpcClient().removeCard({ lab, question })
    await loadCardsAndReviews()
    if (card === null) return
    showNotice(t('study.cardRemoved'), {
      action: { label: t('study.undo'), run: () => void saveCustomCard(card) },
    })
  } catch (error) {
    showError(error, 'cards')
  }
}
