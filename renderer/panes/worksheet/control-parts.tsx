/** The parts that the controls of all kinds of questions share. */
import type { ComponentProps, ReactNode } from 'react'
import type { QuestionGrade } from '../../../app/content/guide/grade-question.ts'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'

export interface ControlProps<Kind> {
  readonly question: Kind
  readonly grade: QuestionGrade
  onAttempt(attempt: string): void
  /** Reports an estimate or a selection that has not been checked yet. */
  onDraft?: ((attempt: string) => void) | undefined
}

export function VerdictIcon({ isCorrect }: { isCorrect: boolean }) {
  return (
    <span
      className="ws-verdict"
      data-correct={isCorrect}
      role="img"
      aria-label={t(isCorrect ? 'worksheet.correct' : 'worksheet.wrong')}
    >
      <Icon name={isCorrect ? 'check' : 'cross'} />
    </span>
  )
}

/** The element stays mounted, so that screen readers announce its changes. */
export function Feedback(props: { isCorrect?: boolean | undefined; children: ReactNode }) {
  return (
    <div className="ws-feedback" role="status">
      {props.isCorrect !== undefined && <VerdictIcon isCorrect={props.isCorrect} />}
      <div className={props.isCorrect === undefined ? 'dim' : ''}>{props.children}</div>
    </div>
  )
}

interface OptionProps extends ComponentProps<'button'> {
  readonly index: number
  readonly text: string
  readonly hint?: string
  readonly isCorrect?: boolean | undefined
}

export function OptionButton({ index, text, hint, isCorrect, ...rest }: OptionProps) {
  // No option has the letter J, which moves to the next paragraph or note.
  const letter = 'ABCDEFGHIKLMNOPQRSTUVWXYZ'.charAt(index)
  return (
    <button type="button" className="ws-option" aria-keyshortcuts={letter} {...rest}>
      <kbd>{letter}</kbd>
      <span className="grow" lang="en">
        <CodeText text={text} />
        {hint && <small>{hint}</small>}
      </span>
      {isCorrect !== undefined && <VerdictIcon isCorrect={isCorrect} />}
    </button>
  )
}
