/** Stores the user's answers to prediction questions, including those saved earlier. */

import type { ParsedPredictionQuestion } from '../../../app/content/lesson/parse-markdown-blocks.ts'
import { getQuestionText } from '../../../app/content/lesson/prediction-questions.ts'
import type { ApiResult } from '../../../app/contract/api.ts'
import { hashVersion } from '../../../app/contract/compared-texts.ts'
import type { LessonAnswer } from '../../../app/contract/study.ts'
import { readAfterChanges } from '../../base/store/held-saves.ts'
import { labStore } from '../../base/store/lab.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { watchSavedWork } from '../../base/store/watch-saved-work.ts'
import { createStore } from '../../create-store.ts'

/** The user's answer and its verdict. Answers are identified by their text. */
export interface PredictionAnswer {
  /** Null if the user asked for the answer without a guess. */
  readonly chosen: string | null
  /** Null while the run is executing, and if it did not finish. */
  readonly verdict: {
    /**
     * The answers that came true. There is exactly one unless the run took an unexpected course.
     */
    readonly right: readonly string[]
    /** How the run differs from the lesson's run. Empty if it does not. */
    readonly difference: string
    /** The observation that decided the question. It is not saved, so it can be empty. */
    readonly because: string
  } | null
}

/** The answers by question key. `'passed'` means that the user skipped the question. */
export const predictionAnswerStore = createStore<{
  answers: ReadonlyMap<string, PredictionAnswer | 'passed'>
  /** The most recently answered question. Its run may still be playing toward the result. */
  last: string | null
  /** The question whose answer cannot be evaluated until its lab has opened. */
  waiting: string | null
}>({ answers: new Map(), last: null, waiting: null })

/** Returns a key that is unique across labs. */
export function getQuestionKey(lab: string, question: ParsedPredictionQuestion): string {
  return `${lab} ${getQuestionText(question)}`
}

/** Records and saves an answer. Null resets the question. */
export function recordPredictionAnswer(
  lab: string,
  question: ParsedPredictionQuestion,
  answer: PredictionAnswer | 'passed' | null,
  { isWaiting = false }: { isWaiting?: boolean } = {},
): void {
  const key = getQuestionKey(lab, question)
  const before = predictionAnswerStore.get().answers.get(key)
  predictionAnswerStore.set(({ answers }) => {
    const others = [...answers].filter(([other]) => other !== key)
    const updated = new Map(answer === null ? others : [...others, [key, answer]])
    return { answers: updated, last: key, waiting: isWaiting ? key : null }
  })
  const saved = {
    lab,
    question: getQuestionText(question),
    answer: answer && toSavedAnswer(answer),
    baseHash: hashVersion(before && toSavedAnswer(before).said),
  }
  getRpcClient().saveAnswer(saved).catch(showError)
}

/** Returns true if the question has been neither answered nor skipped. */
export function isQuestionUnanswered(lab: string, question: ParsedPredictionQuestion): boolean {
  return !predictionAnswerStore.get().answers.has(getQuestionKey(lab, question))
}

/** Returns the answer to a question if the user left before its run had decided it. */
export function findUndecidedAnswer(
  lab: string,
  question: ParsedPredictionQuestion,
): PredictionAnswer | undefined {
  const answer = predictionAnswerStore.get().answers.get(getQuestionKey(lab, question))
  return typeof answer === 'object' && answer.verdict === null ? answer : undefined
}

/** Notes that the lab of a question is no longer being opened. */
export function stopWaitingForLab(lab: string, question: ParsedPredictionQuestion): void {
  if (predictionAnswerStore.get().waiting === getQuestionKey(lab, question))
    predictionAnswerStore.set({ waiting: null })
}

/** The labs whose answers are in the store. */
const loadedLabs = new Set<string>()

/** Loads the saved answers whenever a lab opens or another window answers. Call this once. */
export function watchSavedAnswers(): void {
  watchSavedWork({ kind: 'predictions', reload: reloadAnswers })
  let loadedLab: string | null = null
  labStore.subscribe(() => {
    const { contents } = labStore.get()
    if (contents === null || contents.summary.id === loadedLab) return
    loadedLab = contents.summary.id
    addSavedAnswers(loadedLab, contents.answers)
  })
}

export function addSavedAnswers(lab: string, stored: Readonly<Record<string, LessonAnswer>>): void {
  loadedLabs.add(lab)
  const saved = Object.entries(stored).map(
    ([question, answer]) => [`${lab} ${question}`, fromSavedAnswer(answer)] as const,
  )
  // Answers in memory take precedence because they have more detail.
  predictionAnswerStore.set(({ answers }) => ({ answers: new Map([...saved, ...answers]) }))
}

function reloadAnswers(): Promise<void> {
  const read = () => getRpcClient().readAnswers({ labs: [...loadedLabs] })
  return readAfterChanges('predictions', read, replaceAnswers)
}

function replaceAnswers({ answers: stored }: ApiResult<'readAnswers'>): void {
  const shown = predictionAnswerStore.get().answers
  const answers = new Map([...shown].filter(([key]) => !(key.split(' ')[0]! in stored)))
  for (const [lab, ofLab] of Object.entries(stored)) {
    for (const [question, saved] of Object.entries(ofLab)) {
      const key = `${lab} ${question}`
      const known = shown.get(key)
      // The answer in memory has more detail.
      const isSame = known && JSON.stringify(toSavedAnswer(known)) === JSON.stringify(saved)
      answers.set(key, isSame ? known : fromSavedAnswer(saved))
    }
  }
  predictionAnswerStore.set({ answers })
}

function toSavedAnswer(answer: PredictionAnswer | 'passed'): LessonAnswer {
  if (answer === 'passed') return { said: null, shown: null }
  const { chosen, verdict } = answer
  // A verdict from the user's variation is not saved, because it does not apply to the lesson's
  // run.
  const isShown = verdict?.difference === '' && verdict.right.length === 1
  return { said: chosen, shown: isShown ? verdict.right[0]! : null }
}

function fromSavedAnswer({ said, shown }: LessonAnswer): PredictionAnswer | 'passed' {
  if (said === null && shown === null) return 'passed'
  const verdict = shown === null ? null : { right: [shown], difference: '', because: '' }
  return { chosen: said, verdict }
}
