import type { DiffHunk } from '../../../app/simulation/judging/exercise/solution-diff.ts'
import { HighlightedCode } from '../../base/controls/HighlightedCode.tsx'
import { t } from '../../base/i18n/translate.ts'
import { Markdown, MarkdownLine } from './Markdown.tsx'
import type { LoadedSolution } from './use-solution.ts'

const classNames = { '+': 'added', '-': 'removed', ' ': 'same' } as const

/** Shows the reference solution as a diff, and the answer to the closing question. */
export function ExerciseSolutionView(props: { solution: LoadedSolution | null; question: string }) {
  const { solution, question } = props
  if (solution === null) return <i className="busy-line" />
  if (solution.problem) return <p>{solution.problem}</p>
  return (
    <>
      <CodeChanges changes={solution.changes} />
      <ClosingQuestion question={question} answer={solution.answer} />
    </>
  )
}

export function CodeChanges({ changes }: { changes: readonly DiffHunk[] }) {
  return changes.map(({ file, line, lines }) => (
    <figure key={`${file}:${line}`} className="solve-diff">
      <figcaption>{t('exercise.fileAndLine', { file, line })}</figcaption>
      <pre>
        {lines.map(({ sign, text }, index) => (
          <code key={index} className={classNames[sign]}>
            <HighlightedCode text={`${sign} ${text}\n`} />
          </code>
        ))}
      </pre>
    </figure>
  ))
}

export function ClosingQuestion({ question, answer }: { question: string; answer: string }) {
  if (question === '' && answer === '') return null
  return (
    <div className="solve-question">
      <b>
        <MarkdownLine text={question} />
      </b>{' '}
      <Markdown text={answer} />
    </div>
  )
}
