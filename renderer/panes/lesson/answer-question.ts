/** Decides a prediction by its run, and plays the outcome. */
import type { ParsedPredictionQuestion } from '../../../app/content/lesson/parse-markdown-blocks.ts'
import { inlinesToPlainText } from '../../../app/content/lesson/parse-markdown-inline.ts'
import { findCorrectAnswers } from '../../../app/content/lesson/prediction-questions.ts'
import type { ResolvedRunReference } from '../../../app/content/lesson/resolve-run-reference.ts'
import type { LabDescription } from '../../../app/model/protocol/lab-description.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { isFlashcardOpen } from './flashcard-playback.ts'
import { describeRunDifference, isExactLessonRun } from './match-lesson-run.ts'
import { describePredictionEvidence } from './prediction-evidence.ts'
import {
  findUndecidedAnswer,
  isQuestionUnanswered,
  recordPredictionAnswer,
} from './quiz-answers.ts'
import { findUnanswered, markQuestionAsCurrent, readingPositionStore } from './reading-position.ts'
import { playRunToPredictionAnswer, withLessonRunForAnswer } from './seek-to-lesson-event.ts'
import { findRunForQuestion } from './split-at-questions.ts'

/** Continues as after an answer, but without a guess. The default is the next open question. */
export function showAnswer(question = findUnanswered(readingPositionStore.get().at)[0]): void {
  if (isFlashcardOpen()) {
    runStore.uncover()
    return
  }
  const { lab } = readingPositionStore.get()
  if (lab === null || question === undefined || !isQuestionUnanswered(lab.id, question)) return
  const target = findRunForQuestion(question, lab)
  if (target !== null) void answerQuestion(question, null, target, lab)
}

/** Evaluates an answer that has no verdict, because the user left before its run had finished. */
export async function resumeAnswer(
  question: ParsedPredictionQuestion,
  lab: LabDescription,
): Promise<void> {
  const answer = findUndecidedAnswer(lab.id, question)
  const target = findRunForQuestion(question, lab)
  if (answer && target) await answerQuestion(question, answer.chosen, target, lab)
}

/** Executes the run if necessary and uses it to evaluate the answer. */
export async function answerQuestion(
  question: ParsedPredictionQuestion,
  chosen: string | null,
  target: ResolvedRunReference,
  lab: LabDescription,
): Promise<void> {
  recordPredictionAnswer(lab.id, question, { chosen, verdict: null })
  markQuestionAsCurrent(question)
  await withLessonRunForAnswer(target, lab, (run) => {
    const difference = isExactLessonRun(run, target) ? '' : describeRunDifference(run, target)
    const right = findCorrectAnswers(question, lab, run).map((index) => question.answers[index]!)
    const answer = right.length === 1 ? right[0]!.at : null
    const because = answer === null ? '' : describePredictionEvidence(answer, lab, run)
    const rightAnswers = right.map(({ children }) => inlinesToPlainText(children))
    recordPredictionAnswer(lab.id, question, {
      chosen,
      verdict: { right: rightAnswers, difference, because },
    })
    const moment = readingPositionStore
      .get()
      .moments.find((candidate) => candidate.question === question)
    if (answer === null || moment === undefined) runStore.uncover()
    else playRunToPredictionAnswer(moment, answer, run, lab)
  })
}
