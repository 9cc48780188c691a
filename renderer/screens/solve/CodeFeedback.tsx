/** The parts of a result that concern the language instead of the design. */
import { type CSSProperties, useMemo } from 'react'
import { collectPrintedOutput } from '../../../app/model/trace/printed-output.ts'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import { useStore } from '../../create-store.ts'
import { typeProblemStore } from '../../panes/editor/problems.ts'
import { RunLog } from '../../panes/instruments/log/Log.tsx'
import { useRun } from '../../workspace/current-run/use-run.ts'
import type { ExerciseState } from './use-exercise-state.ts'

export function LineLink({ file, line }: { file: string; line: number }) {
  return (
    <button
      type="button"
      className="solve-link"
      onClick={() => revealSourceLocation({ file, line }, true)}
    >
      {t('exercise.fileAndLine', { file, line })}
    </button>
  )
}

const listAnswerFiles = ({ exercise, attempt }: ExerciseState): string[] => [
  ...exercise.editable,
  ...Object.keys(attempt?.code ?? {}),
]

/** Repeats the editor's current warnings, so each one disappears when the learner fixes it. */
export function CodeWarnings({ state }: { state: ExerciseState }) {
  const problems = useStore(typeProblemStore, (all) => all.problems)
  const files = listAnswerFiles(state)
  const warnings = problems.filter(({ isWarning, file }) => isWarning && files.includes(file))
  // The message of a syntax error already contains the advice.
  if (warnings.length === 0 || state.verdict?.error?.code === 'syntax') return null
  return (
    <ul className="solve-warnings" aria-label={t('exercise.warnings')}>
      {warnings.map(({ file, line, message }, index) => (
        <li key={index}>
          <Icon name="warning" size={14} />
          <span>
            <CodeText text={message} /> <LineLink file={file} line={line} />
          </span>
        </li>
      ))}
    </ul>
  )
}

/** Whether the displayed run is one of the submitted code. */
export function useShowsAttempt({ attempt, exercise }: ExerciseState): boolean {
  const spec = useRun((run) => run.spec)
  if (attempt === null || spec?.lab !== attempt.lab || spec.code === undefined) return false
  if (spec.exercise !== exercise.id) return false
  return Object.entries(attempt.code).every(([file, text]) => spec.code![file] === text)
}

/** Lists what the answer printed in the displayed run, and opens at the failure. */
export function AnswerOutput({ state }: { state: ExerciseState }) {
  const showsAttempt = useShowsAttempt(state)
  const trace = useRun((run) => (['done', 'failed'].includes(run.phase) ? run.reader : null))
  const files = listAnswerFiles(state)
  const count = useMemo(
    () => (trace ? collectPrintedOutput(trace, files, { maxLines: 1, event: 0 }).count : 0),
    [trace, files.join()],
  )
  if (!showsAttempt || count === 0) return null
  return (
    <div className="solve-output" style={{ '--lines': count } as CSSProperties}>
      <RunLog
        place="output"
        defaultScope="own"
        ownFiles={files}
        event={state.report.failure?.event ?? 0}
        heading={<h3>{t('result.tabs.output')}</h3>}
      />
    </div>
  )
}
