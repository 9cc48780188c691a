/**
 * Controls the simulation view for a flashcard that refers to a run. The run pauses at the question
 * and resumes when the card is turned.
 */

import type { ParsedCardMarkdown } from '../../../app/content/lesson/parse-markdown-blocks.ts'
import type { EventLink } from '../../../app/content/lesson/resolve-event-link.ts'
import { resolveRunReference } from '../../../app/content/lesson/resolve-run-reference.ts'
import type { FlashcardFailingRun } from '../../../app/contract/study.ts'
import { findStoredCheckResult } from '../../../app/model/lab/check-ids.ts'
import { splitFaultList } from '../../../app/model/protocol/input-settings.ts'
import type { LabDescription } from '../../../app/model/protocol/lab-description.ts'
import { getRunCacheKey } from '../../base/store/run-settings.ts'
import { showReplayCode } from '../../base/store/temporary-variants.ts'
import { showOnlyRunView } from '../../base/store/visible-panes.ts'
import { createStore } from '../../create-store.ts'
import {
  startAfterFlashcardConsent,
  withdrawConsentRequest,
} from '../../workspace/consent/consent.ts'
import {
  lessonFollowModeStore,
  reclaimRestoredView,
} from '../../workspace/current-run/lesson-follow-mode.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { extractEventLinks, linksToSameRun } from './lesson-run-anchors.ts'
import { getFinishedSimulatedRun, type QueryableRun } from './match-lesson-run.ts'
import {
  playRunToPredictionAnswer,
  playRunToRow,
  seekAndHideLaterEvents,
  seekToLessonRunAnchor,
  withDisplayedRun,
  withLessonRunForAnswer,
} from './seek-to-lesson-event.ts'

interface CardController {
  /**
   * Seeks to the card's question, or to the link that the user chose. If `isCovered` is true, later
   * events are hidden.
   */
  showQuestion(isCovered: boolean, chosen?: EventLink): void
  /** Plays the run to the answer. */
  showAnswer(): void
}

/** The card that is displayed instead of the lesson. */
export const activeCardStore = createStore<{
  card: { readonly stage: CardController; isRevealed: boolean } | null
  /** Identifies the card that was opened last, which stays the same when its lab is reloaded. */
  question: string
  /** True if the lab no longer produces the run from which the user made that card. */
  hasRunChanged: boolean
}>({ card: null, question: '', hasRunChanged: false })

/** Opens a card. If it refers to a run, it controls the simulation view. */
export function openFlashcard(
  text: ParsedCardMarkdown,
  lab: LabDescription | null,
  run: FlashcardFailingRun | undefined,
): void {
  closeFlashcard()
  const hasRunChanged = run?.isOutdated === true
  activeCardStore.set({ question: JSON.stringify(text.question), hasRunChanged })
  if (hasRunChanged) return
  const controller =
    lab &&
    (run === undefined
      ? createLinkedCardController(text, lab)
      : createFailedRunController(run, lab))
  if (controller === null) return
  activeCardStore.set({ card: { stage: controller, isRevealed: false } })
  // A restored run could show the answer.
  reclaimRestoredView()
  if (lessonFollowModeStore.get().isLeading) seekToFlashcard()
}

/** Closes the card and reveals its whole run. Returns true if a card was open. */
export function closeFlashcard(): boolean {
  const wasOpen = isFlashcardOpen()
  activeCardStore.set({ card: null })
  withdrawConsentRequest('card')
  if (wasOpen) runStore.uncover()
  return wasOpen
}

/** Turns the card over and reveals the answer in the run. */
export function revealFlashcardAnswer(): void {
  const { card: activeCard } = activeCardStore.get()
  if (activeCard === null || activeCard.isRevealed) return
  activeCard.isRevealed = true
  if (lessonFollowModeStore.get().isLeading) activeCard.stage.showAnswer()
  else runStore.uncover()
}

/** Seeks to the card's question or to `chosen`. Returns false if no card controls the view. */
export function seekToFlashcard(chosen?: EventLink): boolean {
  const { card: activeCard } = activeCardStore.get()
  if (activeCard === null) return false
  activeCard.stage.showQuestion(!activeCard.isRevealed, chosen)
  return true
}

/** Returns true if a card controls the view instead of the lesson. */
export const isFlashcardOpen = (): boolean => activeCardStore.get().card !== null

/** Creates the controller for a lab's card, or returns null if its question has no event links. */
function createLinkedCardController(
  { question, answer }: ParsedCardMarkdown,
  lab: LabDescription,
): CardController | null {
  const eventLinks = extractEventLinks(question)
  const last = eventLinks.at(-1)
  if (last === undefined) return null
  const next = extractEventLinks(answer).find((link) => linksToSameRun(link, last))
  const goal = next ?? { ...last, selector: 'end', after: null }
  const target = last.run && resolveRunReference(last.run, lab)
  return {
    showQuestion: (isCovered, chosen) =>
      void seekToLessonRunAnchor({ eventLinks }, isCovered ? { eventLinks } : null, lab, chosen),
    showAnswer: () => {
      if (target === null || typeof target === 'string') return
      void withLessonRunForAnswer(target, lab, (run) =>
        playRunToPredictionAnswer({ eventLinks }, goal, run, lab),
      )
    },
  }
}

/** Creates the controller for a card that the user made from a failed run. */
function createFailedRunController(
  cardRun: FlashcardFailingRun,
  { id: lab, checks }: LabDescription,
): CardController {
  const { event, check, checkId, fingerprint, revision: _, isOutdated: __, ...schedule } = cardRun
  const spec = {
    lab,
    history: true,
    ...schedule,
    ...splitFaultList(schedule.faults),
  }
  const cacheKey = getRunCacheKey(spec)
  const getCurrentRun = () => {
    const run = getFinishedSimulatedRun(runStore.state)
    return run && getRunCacheKey(run.spec) === cacheKey ? run : null
  }
  const withApprovedRun = (action: (run: QueryableRun, failureRow: number) => void) =>
    startAfterFlashcardConsent(spec, () => withRun(action))
  const withRun = (action: (run: QueryableRun, failureRow: number) => void) =>
    void withDisplayedRun(spec, getCurrentRun, (run) => {
      const { variant, exercise, code = {} } = schedule
      const found = findStoredCheckResult({ check, checkId, exercise }, checks, run.result.checks)
      // The cards of releases up to 0.9.0 have no fingerprint, but their check must still fail.
      const isSameRun = fingerprint ? fingerprint === run.result.fingerprint : found?.held === false
      if (!isSameRun) {
        closeFlashcard()
        runStore.clear()
        activeCardStore.set({ hasRunChanged: true })
        return
      }
      showReplayCode({ lab, variant, code })
      action(run, found?.witness?.event || run.trace.count)
    })
  const controller: CardController = {
    showQuestion: (isCovered) =>
      withApprovedRun((run, failureRow) => {
        const row = Math.min(event, failureRow - 1)
        seekAndHideLaterEvents(run, row, isCovered ? row : null)
        showOnlyRunView('code')
      }),
    showAnswer: () =>
      withApprovedRun((run, failureRow) =>
        playRunToRow(run, event, failureRow, () => showOnlyRunView('checks')),
      ),
  }
  return controller
}
