/** A card that stands at an instant: its stage waits there, and its answer is the run going on. */
import type { BrokenRun } from '../../app/contract/study.ts'
import type { CardText } from '../../app/note/parse-blocks.ts'
import type { Instant } from '../../app/note/resolve-instant.ts'
import { meantRun } from '../../app/note/resolve-run.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { whenCardApproved, withdrawRequest } from '../consent/consent.ts'
import { followingStore } from '../current-run/follow-mode.ts'
import { runStore } from '../current-run/run-store.ts'
import { showOnly } from '../store/panes.ts'
import { showBorrowed } from '../store/replayed-code.ts'
import { signatureOf } from '../store/settings.ts'
import { finishedRun, type StageRun } from './current-run.ts'
import { instantsIn, isOfSameRun } from './moments.ts'
import { decide, lead, playTo, stand, withRunOfAnswer, withSpec } from './seek-to-moment.ts'

/** What a card does with the stage. */
interface CardStage {
  /** Stands where the card asks, or at an instant that was chosen in it; covers what follows. */
  ask(isCovered: boolean, chosen?: Instant): void
  /** Lets the run answer. */
  answer(): void
}

/** The card that is read in place of the lesson. */
let open: { readonly stage: CardStage; isTurned: boolean } | null = null

/** Takes a card to read; one that stands at an instant leads the stage. */
export function openCard(
  text: CardText,
  lab: LabDescription | null,
  run: BrokenRun | undefined,
): void {
  closeCard()
  const stage = lab && (run === undefined ? momentStage(text, lab) : brokenStage(run, lab))
  if (stage === null) return
  open = { stage, isTurned: false }
  if (followingStore.get().isLeading) leadByCard()
}

/** Shows all of its run again; true if there was a card. */
export function closeCard(): boolean {
  const wasOpen = open !== null
  open = null
  withdrawRequest('card')
  if (wasOpen) runStore.uncover()
  return wasOpen
}

/** Lets the run answer. */
export function turnCard(): void {
  if (open === null || open.isTurned) return
  open.isTurned = true
  if (followingStore.get().isLeading) open.stage.answer()
  else runStore.uncover()
}

/** Stands where the card asks, or at an instant that was chosen in it; false if no card does. */
export function leadByCard(chosen?: Instant): boolean {
  if (open === null) return false
  open.stage.ask(!open.isTurned, chosen)
  return true
}

/** Whether a card leads in place of the lesson. */
export const isCardOpen = (): boolean => open !== null

/** A lab's card, whose question links to instants; null for one that does not. */
function momentStage({ question, answer }: CardText, lab: LabDescription): CardStage | null {
  const instants = instantsIn(question)
  const last = instants.at(-1)
  if (last === undefined) return null
  const next = instantsIn(answer).find((one) => isOfSameRun(one, last))
  const goal = next ?? { ...last, what: 'end', after: null }
  const meant = last.run && meantRun(last.run, lab)
  return {
    ask: (isCovered, chosen) => lead({ instants }, isCovered ? { instants } : null, lab, chosen),
    answer: () => {
      if (meant === null || typeof meant === 'string') return
      void withRunOfAnswer(meant, lab, (run) => decide({ instants }, goal, run, lab))
    },
  }
}

/** A card that a reader made of a run in which something broke. */
function brokenStage({ event, check, ...schedule }: BrokenRun, { id: lab }: LabDescription) {
  const spec = { lab, history: true, ...schedule }
  const signature = signatureOf(spec)
  const there = () => {
    const run = finishedRun(runStore.state)
    return run && signatureOf(run.spec) === signature ? run : null
  }
  const withIt = (act: (run: StageRun, broken: number) => void) =>
    whenCardApproved(spec, () => withRun(act))
  const withRun = (act: (run: StageRun, broken: number) => void) =>
    void withSpec(spec, there, (run) => {
      const { variant, code = {} } = schedule
      showBorrowed({ lab, variant, code })
      const found = run.result.checks.find(({ name }) => name === check)
      act(run, found?.witness?.event || run.trace.count)
    })
  const stage: CardStage = {
    ask: (isCovered) =>
      withIt((run, broken) => {
        const row = Math.min(event, broken - 1)
        stand(run, row, isCovered ? row : null)
        showOnly('code')
      }),
    answer: () => withIt((run, broken) => playTo(run, event, broken, () => showOnly('checks'))),
  }
  return stage
}
