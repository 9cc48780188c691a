import type { ReportedFailure } from '../../../app/simulation/judging/exercise/exercise-report.ts'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { findExerciseCode } from '../../base/store/workspaces.ts'
import { useStore } from '../../create-store.ts'
import { CopyFailureButton } from '../../panes/story/CopyFailureButton.tsx'
import type { CopiedFailure } from '../../panes/story/copy-failure.ts'
import { StoryCaption } from '../../panes/story/StoryDrawing.tsx'
import { AnswerOutput, CodeWarnings, LineLink, useShowsAttempt } from './CodeFeedback.tsx'
import { describeInjection } from './describe-injection.ts'
import { getGradedEdits } from './grading-store.ts'
import { MarkdownLine } from './Markdown.tsx'
import type { ExerciseState } from './use-exercise-state.ts'

/** Says what a failed run observed, under which conditions, and what the answer printed. */
export function FailureSummary({ state }: { state: ExerciseState }) {
  const failure = state.report.failure!
  const { observed, injected, location, exception, story } = failure
  const showsAttempt = useShowsAttempt(state)
  const services = (state.exercise.system ?? state.contents.summary.description)?.services ?? []
  return (
    <section
      className="solve-failure"
      data-status={state.displayed?.status}
      aria-label={t('exercise.result')}
    >
      <h2>
        <FailureHeading failure={failure} />
      </h2>
      <CodeWarnings state={state} />
      {observed !== exception?.message && (
        <StoryCaption message={observed} names={[...services, ...(story?.names ?? [])]} />
      )}
      <p className="solve-conditions">
        {injected && <CodeText text={describeInjection(injected)} />}{' '}
        {location?.atMs === null && !exception && <LineLink {...location} />}
      </p>
      <OutdatedNote state={state} />
      <AnswerOutput state={state} />
      <CopyFailureButton describe={() => describeFailure(state, showsAttempt)} />
    </section>
  )
}

function describeFailure(state: ExerciseState, showsAttempt: boolean): CopiedFailure {
  const { contents, exercise, task, attempt, verdict, report } = state
  const { requirement, observed, injected, exception, story, event, isRenamed } = report.failure!
  const requirements = [...task.checklist, ...task.constraints].map(({ text }) => `- ${text}`)
  const start = findExerciseCode(contents, exercise.id)?.start
  const findings = [
    requirement && `${t(isRenamed ? 'exercise.renamed' : 'exercise.notMet')} ${requirement}`,
    exception && `${exception.message} (${exception.file}:${exception.line})`,
    observed !== exception?.message && observed,
    injected && describeInjection(injected),
  ]
  return {
    title: exercise.title,
    task: `${task.goal}\n\n${requirements.join('\n')}`,
    given: { ...contents.variants[verdict!.variant], ...start },
    edits: attempt!.code,
    findings: findings.flatMap((text) => text || []),
    story,
    event: showsAttempt ? (event ?? 0) : null,
  }
}

export function OutdatedNote({ state: { exercise, attempt } }: { state: ExerciseState }) {
  const edits = useStore(labStore, (lab) => getGradedEdits(lab, exercise.id))
  if (JSON.stringify(edits) === JSON.stringify(attempt?.code)) return null
  return <span className="solve-outdated">{t('exercise.resultOutdated')}</span>
}

function FailureHeading({ failure }: { failure: ReportedFailure }) {
  const { exception, requirement, standardText, isListed, injected } = failure
  if (exception !== null)
    return (
      <>
        <CodeText text={exception.message} /> <LineLink {...exception} />
      </>
    )
  if (failure.isInconclusive) return t('exercise.inconclusive')
  if (requirement === null) return t(injected ? 'exercise.runAborted' : 'exercise.doesNotRun')
  return (
    <>
      {t(
        failure.isRenamed
          ? 'exercise.renamed'
          : isListed
            ? 'exercise.notMet'
            : 'exercise.breaksLabCheck',
      )}{' '}
      {standardText ? (
        t(`standardRequirements.${standardText}`)
      ) : (
        <MarkdownLine text={requirement} />
      )}
    </>
  )
}
