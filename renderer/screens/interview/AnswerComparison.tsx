import type { ReactNode } from 'react'
import type { InterviewQuestion } from '../../../app/progress/interview/parse-interview.ts'
import { t } from '../../base/i18n/translate.ts'
import { BriefText } from '../whiteboard/panel/BriefText.tsx'

/** Shows the user's text, if there is any, beside the answer to compare it with. */
export function AnswerComparison({ answer, children }: { answer: string; children: ReactNode }) {
  return (
    <div className="interview-answers">
      {answer.trim() && (
        <div>
          <small>{t('interview.yourAnswer')}</small>
          <p data-own>{answer}</p>
        </div>
      )}
      <div data-model>{children}</div>
    </div>
  )
}

export function ModelAnswer({
  question: { graded, explanation },
}: {
  question: InterviewQuestion
}) {
  const correct = graded?.items.find(({ isCorrect }) => isCorrect)
  const calculation = graded?.kind === 'estimate' ? `${correct?.feedback} ≈ ` : ''
  return (
    <>
      <small>{t('interview.modelAnswer')}</small>
      {correct && <BriefText markdown={calculation + correct.text} />}
      <BriefText markdown={explanation.markdown} />
    </>
  )
}
