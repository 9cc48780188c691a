/**
 * Controls the simulation view for a flashcard that refers to a run. The run pauses at the question
 * and resumes when the card is turned.
 */
import type { BrokenRun } from '../../app/contract/study.ts'
import type { CardText } from '../../app/note/parse-blocks.ts'
import type { EventLink } from '../../app/note/resolve-instant.ts'
import { meantRun } from '../../app/note/resolve-run.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { whenCardApproved, withdrawRequest } from '../consent/consent.ts'
import { followingStore } from '../current-run/follow-mode.ts'
import { runStore } from '../current-run/run-store.ts'
import { showOnly } from '../store/panes.ts'
import { showBorrowed } from '../store/replayed-code.ts'
import { runCacheKey } from '../store/settings.ts'
import { finishedRun, type StageRun } from './current-run.ts'
import { instantsIn, isOfSameRun } from './moments.ts'
import { decide, lead, playTo, stand, withRunOfAnswer, withSpec } from './seek-to-moment.ts'

interface CardController {
  /**
   * Seeks to the card's question, or to the link that the user chose. If `isCovered` is true, later
   * events are hidden.
   */
  ask(isCovered: boolean, chosen?: EventLink): void
  /** Plays the run to the answer. */
  answer(): void
}

/** The card that is displayed instead of the lesson. */
let activeCard: { readonly stage: CardController; isTurned: boolean } | null = null

/** Opens a card. If it refers to a run, it controls the simulation view. */
export function openCard(
  text: CardText,
  lab: LabDescription | null,
  run: BrokenRun | undefined,
): void {
  closeCard()
  const controller =
    lab &&
    (run === undefined
      ? createLinkedCardController(text, lab)
      : createFailedRunController(run, lab))
  if (controller === null) return
  activeCard = { stage: controller, isTurned: false }
  if (followingStore.get().isLeading) leadByCard()
}

/** Closes the card and reveals its whole run. Returns true if a card was open. */
export function closeCard(): boolean {
  const wasOpen = activeCard !== null
  activeCard = null
  withdrawRequest('card')
  if (wasOpen) runStore.uncover()
  return wasOpen
}

/** Turns the card over and reveals the answer in the run. */
export function turnCard(): void {
  if (activeCard === null || activeCard.isTurned) return
  activeCard.isTurned = true
  if (followingStore.get().isLeading) activeCard.stage.answer()
  else runStore.uncover()
}

/** Seeks to the card's question or to `chosen`. Returns false if no card controls the view. */
export function leadByCard(chosen?: EventLink): boolean {
  if (activeCard === null) return false
  activeCard.stage.ask(!activeCard.isTurned, chosen)
  return true
}

/** Returns true if a card controls the view instead of the lesson. */
export const isCardOpen = (): boolean => activeCard !== null

/** Creates the controller for a lab's card, or returns null if its question has no event links. */
function createLinkedCardController(
  { question, answer }: CardText,
  lab: LabDescription,
): CardController | null {
  const instants = instantsIn(question)
  const last = instants.at(-1)
  if (last === undefined) return null
  const next = instantsIn(answer).find((link) => isOfSameRun(link, last))
  const goal = next ?? { ...last, what: 'end', after: null }
  const target = last.run && meantRun(last.run, lab)
  return {
    ask: (isCovered, chosen) => lead({ instants }, isCovered ? { instants } : null, lab, chosen),
    answer: () => {
      if (target === null || typeof target === 'string') return
      void withRunOfAnswer(target, lab, (run) => decide({ instants }, goal, run, lab))
    },
  }
}

/** Creates the controller for a card that the user made from a failed run. */
function createFailedRunController(
  { event, check, ...schedule }: BrokenRun,
  { id: lab }: LabDescription,
) {
  const spec = { lab, history: true, ...schedule }
  const cacheKey = runCacheKey(spec)
  const getCurrentRun = () => {
    const run = finishedRun(runStore.state)
    return run && runCacheKey(run.spec) === cacheKey ? run : null
  }
  const withApprovedRun = (action: (run: StageRun, failureRow: number) => void) =>
    whenCardApproved(spec, () => withRun(action))
  const withRun = (action: (run: StageRun, failureRow: number) => void) =>
    void withSpec(spec, getCurrentRun, (run) => {
      const { variant, code = {} } = schedule
      showBorrowed({ lab, variant, code })
      const found = run.result.checks.find(({ name }) => name === check)
      action(run, found?.witness?.event || run.trace.count)
    })
  const controller: CardController = {
    ask: (isCovered) =>
      withApprovedRun((run, failureRow) => {
        const row = Math.min(event, failureRow - 1)
        stand(run, row, isCovered ? row : null)
        showOnly('code')
      }),
    answer: () =>
      withApprovedRun((run, failureRow) =>
        playTo(run, event, failureRow, () => showOnly('checks')),
      ),
  }
  return controller
}
