import { useEffect, useMemo, useState } from 'react'
import type { ApiResult } from '../../app/contract/api.ts'
import { parseMarkdownBlocks } from '../../app/note/parse-markdown-blocks.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { type LessonContext, MarkdownBlocks } from '../note/MarkdownBlocks.tsx'
import { revealSourceLocation } from '../store/editor-position.ts'
import { labStore } from '../store/lab.ts'
import { getRevisionParam } from '../store/lab-revision.ts'
import { getRpcClient, showError } from '../store/rpc-client-and-notices.ts'
import { switchWorkspace } from '../store/switch-workspace.ts'
import { startingCodeVariant } from '../store/variant-files.ts'
import { findExerciseCode } from '../store/workspaces.ts'

type SolutionData = ApiResult<'exerciseSolution'>
type Exercise = LabDescription['exercises'][number]
type Change = SolutionData['changes'][number]

/** Shows the answer to an exercise's question and a reference solution as a diff. */
export function ExerciseSolutionView(props: {
  lab: string
  exercise: Exercise
  context: LessonContext
}) {
  const { lab, exercise, context } = props
  const [solution, setSolution] = useState<SolutionData | null>(null)
  const answer = useMemo(() => parseMarkdownBlocks(solution?.answer ?? ''), [solution])
  useEffect(() => {
    getRpcClient()
      .exerciseSolution({ lab, ...getRevisionParam(lab), exercise: exercise.id })
      .then(setSolution, showError)
  }, [lab, exercise.id])
  return (
    <div className="solution" aria-live="polite">
      {solution === null && <i className="busy-line" />}
      <MarkdownBlocks blocks={answer} context={context} />
      {solution?.changes.map((change) => (
        <Diff key={`${change.file}:${change.line}`} change={change} exercise={exercise} />
      ))}
    </div>
  )
}

const classNames = { '+': 'added', '-': 'removed', ' ': 'same' } as const

function Diff({ change, exercise }: { change: Change; exercise: Exercise }) {
  const { file, line, lines } = change
  const location = `${file}:${line}`
  const contents = useStore(labStore, (state) => state.contents)
  const code = findExerciseCode(contents, exercise.id)
  const original = code?.start[file] ?? contents?.variants[exercise.variant]?.[file]
  const isNewModule = original === undefined
  const reveal = () => {
    if (code) switchWorkspace(code.exercise)
    revealSourceLocation({ variant: code ? startingCodeVariant : exercise.variant, file, line })
  }
  return (
    <figure className="diff">
      <figcaption>
        {isNewModule ? (
          t('exercise.newModule', { file })
        ) : (
          <button
            type="button"
            className="link"
            aria-label={t('exercise.showInCode', { place: location })}
            onClick={reveal}
          >
            {location}
          </button>
        )}
      </figcaption>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
      <pre tabIndex={0}>
        {lines.map(({ sign, text }, index) => (
          <code key={index} className={classNames[sign]}>
            {`${sign} ${text}\n`}
          </code>
        ))}
      </pre>
    </figure>
  )
}
