import { type ReactNode, useEffect, useRef, useState } from 'react'
import { countRequirements } from '../../../app/judge/verdict.ts'
import { getSymptom } from '../../../app/progress/study/incidents.ts'
import { findSectionTitle } from '../../../app/simulation/judging/exercise/exercise-task.ts'
import { IconButton } from '../../base/controls/Button.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showLessonHeading } from '../../panes/lesson/note-navigation.ts'
import { revealIncidentFaults } from '../../workspace/current-run/hidden-faults.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { Checklist, TargetList } from './Checklist.tsx'
import { AnswerOutput } from './CodeFeedback.tsx'
import { FailureSummary } from './FailureSummary.tsx'
import { Debrief } from './incident/Debrief.tsx'
import { Hints } from './incident/Hints.tsx'
import { Markdown, MarkdownLine } from './Markdown.tsx'
import { LanguageChoice, ProgramSolution } from './program/ProgramTask.tsx'
import { SuccessDetails } from './ResultPanel.tsx'
import { ClosingQuestion, ExerciseSolutionView } from './Solution.tsx'
import { ExerciseStars } from './Stars.tsx'
import { measureSolution } from './solution-size.ts'
import { showSequenceItem, useExerciseSequence } from './use-exercise-sequence.ts'
import type { ExerciseState } from './use-exercise-state.ts'

/** A goal with more characters than this is a full specification and gets smaller type. */
const maxShortGoalLength = 400

/** Shows the goal and the requirements of an exercise. `children` follow its other sections. */
export function TaskPane(props: {
  state: ExerciseState
  showsFailure: boolean
  showsSuccess: boolean
  offersLanguages: boolean
  children?: ReactNode
}) {
  const { state, children } = props
  const { contents, exercise, task, report, verdict, displayed, results, program } = state
  const goal = program?.contract.goal ?? task.goal
  const hint = program?.contract.hint ?? exercise.hint
  const { incident } = exercise
  const { constraints, targets, failure } = report
  // The verdict also lists the constraints that failed. The others can be mere assumptions.
  const checklist = displayed?.requirements ?? report.checklist
  const body = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (verdict === null) return
    const marked =
      body.current?.querySelector('.solve-failure, .solve-success') ??
      body.current?.querySelector('[data-state=failed]')
    const scrollTo = marked ?? body.current?.querySelector('.solve-checklist')
    scrollTo?.scrollIntoView({ block: 'nearest' })
  }, [verdict])
  const summary = props.showsFailure && failure?.injected && <FailureSummary state={state} />
  const isInChecklist = !failure?.exception && checklist.some((item) => item.state === 'failed')
  const counts = countRequirements(checklist)
  const hasOpenItems = counts.held + counts.untested > 0
  return (
    <section
      className="solve-task col"
      aria-label={t('exercise.task')}
      data-pane="note"
      data-exercise={exercise.id}
    >
      <Navigation state={state} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
      <div key={exercise.id} ref={body} className="scroll solve-task-body" tabIndex={0}>
        <h1>
          <MarkdownLine text={incident ? getSymptom(exercise.title) : exercise.title} />
        </h1>
        <Markdown text={goal} className={goal.length > maxShortGoalLength ? '' : 'solve-goal'} />
        <SectionLink state={state} />
        {props.offersLanguages && <LanguageChoice program={program} />}
        <h2>
          {t('exercise.requirements')}
          {verdict && verdict.runs > 0 && (
            <span className={displayed?.status === 'failed' ? 'num failed' : 'num'}>
              {hasOpenItems
                ? Object.entries(counts)
                    .flatMap(([state, count]) =>
                      count ? t('verdict.count', { state, count }) : [],
                    )
                    .join(', ')
                : t('exercise.metCount', { met: counts.met, all: checklist.length })}
            </span>
          )}
        </h2>
        {!isInChecklist && summary}
        <Checklist items={checklist} failure={isInChecklist && summary} />
        {failure?.injected && !failure.isRenamed && hasOpenItems && (
          <p className="solve-section">{t('exercise.stoppedEarly', counts)}</p>
        )}
        {props.showsSuccess && verdict?.solved && (
          <div className="solve-success">
            <SuccessDetails state={state} />
            <AnswerOutput state={state} />
          </div>
        )}
        {/* What is measured can name the cause of an incident. */}
        {targets.length > 0 && !state.hidesFaults && !program && (
          <>
            <h2>{t('exercise.targets')}</h2>
            <TargetList targets={targets} results={failure ? [] : results} />
          </>
        )}
        <div className="solve-disclosures">
          {incident && (
            <Hints id={`${contents.summary.id}/${exercise.id}`} hints={incident.hints} />
          )}
          {constraints.length > 0 && (
            <details>
              <summary>{t('exercise.constraints', { count: constraints.length })}</summary>
              <Markdown text={constraints.map(({ text }) => `- ${text}`).join('\n')} />
            </details>
          )}
          {!incident && hint !== '' && (
            <details>
              <summary>{t('exercise.hint')}</summary>
              <Markdown text={hint} />
            </details>
          )}
          <SolutionDisclosure state={state} />
          {children}
        </div>
      </div>
    </section>
  )
}

/** Repeats the displayed run when the secret ends, because it has arrived without its faults. */
function useRunWithFaults(exercise: string, hidesFaults: boolean): void {
  const secret = useRef<string | null>(null)
  useEffect(() => {
    const { runRequest } = runStore.state
    if (!hidesFaults && secret.current === exercise && runRequest?.exercise === exercise)
      runStore.start({ ...runRequest })
    secret.current = hidesFaults ? exercise : null
  }, [exercise, hidesFaults])
}

function SolutionDisclosure({ state }: { state: ExerciseState }) {
  const { exercise, task, verdict, solution, program } = state
  const { incident } = exercise
  const [isOpen, setOpen] = useState(false)
  const lab = state.contents.summary.id
  useEffect(() => {
    if (incident && isOpen) revealIncidentFaults(lab, exercise.id)
  }, [isOpen])
  useRunWithFaults(exercise.id, state.hidesFaults)
  const label = verdict?.solved ? 'exercise.compare' : 'exercise.solution'
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{t(incident ? 'incident.solution' : label)}</summary>
      {incident && isOpen && (
        <>
          <Debrief state={state} />
          {solution && <ClosingQuestion question={task.question} answer={solution.answer} />}
        </>
      )}
      {program && <ProgramSolution program={program} />}
      {!program && !incident && (
        <ExerciseSolutionView solution={solution} question={task.question} />
      )}
    </details>
  )
}

const positionLabels = {
  incidents: 'incident.position',
  chapter: 'exercise.warmUpPosition',
  lab: 'exercise.position',
} as const

function Navigation({ state }: { state: ExerciseState }) {
  const { contents, exercise, solution } = state
  const isSolved = contents.summary.solved.includes(exercise.id)
  const { kind, items, index } = useExerciseSequence(contents, exercise)
  const size = measureSolution(solution?.changes ?? [])
  const level = kind === 'lab' && !exercise.incident ? exercise.level : undefined
  const facts = [
    t(positionLabels[kind], { number: index + 1, count: items.length }),
    level && t(`exerciseLevels.${level}`),
    !isSolved &&
      !state.program &&
      !exercise.incident &&
      size.written > 0 &&
      t(size.replaced ? 'exercise.replacesLines' : 'exercise.aboutLines', {
        count: size.written,
        replaced: size.replaced,
      }),
  ]
  // A disabled button would lose the focus.
  const move = (by: number) => ({
    'aria-disabled': items[index + by] === undefined,
    onClick: () => items[index + by] && showSequenceItem(items[index + by]!),
  })
  return (
    <nav className="solve-navigation" aria-label={t('note.exercises')}>
      <p className="grow" title={level && t(`exerciseLevelHints.${level}`)}>
        {facts.filter(Boolean).join(' · ')} {isSolved && <SolvedLabel state={state} />}
      </p>
      <IconButton icon="left" label={t('exercise.previous')} {...move(-1)} />
      <IconButton icon="right" label={t('exercise.next')} {...move(1)} />
      <span className="hidden-text" aria-live="polite">
        {exercise.title}
      </span>
    </nav>
  )
}

function SolvedLabel({ state: { results, isSolvedEarlier, report } }: { state: ExerciseState }) {
  if (isSolvedEarlier) return `· ${t('earlierWork.solved')}`
  return (
    <span className="solve-solved">
      <Icon name="check" size={14} />
      {t(report.failure ? 'exercise.solvedBefore' : 'exercise.solved')}
      <ExerciseStars results={results} />
    </span>
  )
}

function SectionLink({ state: { contents, exercise } }: { state: ExerciseState }) {
  const { section = '' } = exercise
  const title = findSectionTitle(contents.note.markdown, section)
  if (title === undefined) return null
  return (
    <p className="solve-section">
      {t('exercise.readFirst')}{' '}
      <button type="button" className="solve-link" onClick={() => showLessonHeading(section)}>
        <MarkdownLine text={title} />
      </button>
    </p>
  )
}
