/** Asks where a value came from, and keeps the answer while the learner visits its steps. */
import { toApiFailure } from '../../../app/contract/errors.ts'
import type { OriginAnswer, OriginSubject } from '../../../app/model/protocol/value-origins.ts'
import { createStore, useStore } from '../../create-store.ts'
import { runStore } from '../current-run/run-store.ts'
import type { Recording } from './record-steps.ts'
import { countRequestChoices, openInTrace, selectStep, steppingStore } from './stepping-store.ts'

export interface OriginQuestion {
  readonly recording: Recording
  /** What the learner clicked. */
  readonly label: string
  /** Choosing another request closes the question. */
  readonly choiceCount: number
  /** It is undefined until the answer arrives. */
  readonly lists?: OriginAnswer['lists']
  readonly error?: string
}

const originStore = createStore<{ question: OriginQuestion | null }>({ question: null })

export const closeOrigin = (): void => originStore.set({ question: null })

// An answer must not keep the recording of an earlier run in memory.
steppingStore.subscribe(() => {
  const { question } = originStore.get()
  if (question === null) return
  const isOutdated = question.recording !== steppingStore.get().recording
  if (isOutdated || question.choiceCount !== countRequestChoices()) closeOrigin()
})

export async function askForOrigin(label: string, subject: OriginSubject): Promise<void> {
  const { recording } = steppingStore.get()
  if (recording === null) return
  const question = { recording, label, choiceCount: countRequestChoices() }
  originStore.set({ question })
  const outcome = await recording.variables.findOrigin(subject).then(
    (lists) => ({ lists }),
    (error: unknown) => ({ error: toApiFailure(error).message }),
  )
  if (originStore.get().question === question)
    originStore.set({ question: { ...question, ...outcome } })
}

/** A cell's event is often a commit, so this moves on to the line that wrote the value. */
async function showOrigin(label: string, subject: OriginSubject): Promise<void> {
  const { step } = steppingStore.get()
  await askForOrigin(label, subject)
  const first = originStore.get().question?.lists?.[0]?.[0]
  if (first !== undefined && steppingStore.get().step === step) selectStep(first.step)
}

let cancelPendingQuestion = (): void => {}

/**
 * Opens Trace at the event of a cell or a message, and asks for its origin once that is possible.
 */
export function openOriginInTrace(
  label: string,
  subject: Extract<OriginSubject, { event: number }>,
): void {
  cancelPendingQuestion()
  closeOrigin()
  openInTrace(subject.event)
  const { reader } = runStore.state
  let isPending = true
  const ask = (): void => {
    const { status } = steppingStore.get()
    if (!isPending || status === 'idle' || status === 'recording') return
    cancelPendingQuestion()
    if (runStore.state.reader === reader) void showOrigin(label, subject)
  }
  // A recording that does not reach the event is replaced as soon as it has been announced.
  const unsubscribe = steppingStore.subscribe(() => queueMicrotask(ask))
  cancelPendingQuestion = () => {
    isPending = false
    unsubscribe()
  }
  ask()
}

export const useOriginQuestion = (): OriginQuestion | null =>
  useStore(originStore, ({ question }) => question)
