import { useEffect, useLayoutEffect } from 'react'
import { findSymptomRow } from '../../../app/analysis/story/find-symptom-row.ts'
import type { LabContents } from '../../../app/contract/api.ts'
import type { ExerciseDescription } from '../../../app/model/protocol/exercise-types.ts'
import { findExercise } from '../../../app/simulation/judging/exercise/exercise-task.ts'
import { useCommandHandlers } from '../../base/commands/command-registry.ts'
import { EmptyState } from '../../base/controls/EmptyState.tsx'
import { LoadingState } from '../../base/controls/LoadingState.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { SplitPanes } from '../../base/controls/SplitPanes.tsx'
import { Tabs } from '../../base/controls/Tabs.tsx'
import { useWindowSize } from '../../base/controls/use-window-size.ts'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { listExercises, listLabExercises } from '../../base/store/lab-exercises.ts'
import { findUnfinishedExercise } from '../../base/store/lab-positions.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { sdkReferenceStore } from '../../base/store/sdk-reference.ts'
import { showWindowView, windowViewStore } from '../../base/store/window-view.ts'
import { getAnsweredExercise } from '../../base/store/workspaces.ts'
import { useStore } from '../../create-store.ts'
import { useLessonBlocks } from '../../panes/lesson/lesson-context.tsx'
import { emptyLessonContext, MarkdownBlocks } from '../../panes/lesson/MarkdownBlocks.tsx'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { setUpExercise } from '../../workspace/run-settings/start-and-stop-run.ts'
import { AnswerPane } from './AnswerPane.tsx'
import { cancelGrading, getGradedEdits, isBeingGraded, submitExercise } from './grading-store.ts'
import { useProgram } from './program/use-program.ts'
import { announceResult, Reproduction } from './ResultPanel.tsx'
import { rememberExercise, selectedExerciseStore } from './selected-exercise.ts'
import { TaskPane } from './TaskPane.tsx'
import { useExerciseState } from './use-exercise-state.ts'
import './solve.css'
import './incident/incident.css'

const Reference = createLazyComponent(
  async () => (await import('../../panes/sdk-reference/SdkReferencePane.tsx')).SdkReferencePane,
)

const Program = createLazyComponent(
  async () => (await import('./program/ProgramPane.tsx')).ProgramPane,
)

/** In a lower window, a solved figure needs the whole height beside the task. */
const minHeightWithDetailsPx = 880

interface SolveProps {
  /** The default width of the task, or null to show the task and the code one at a time. */
  readonly taskWidthPx: number | null
}

/** Shows one exercise of the open lab beside the editor. */
export function SolveLayout(props: SolveProps) {
  const contents = useStore(labStore, (state) => state.contents)
  const workspace = useStore(labStore, getAnsweredExercise)
  const selected = useStore(selectedExerciseStore, ({ byLab }) => byLab)
  const loadProblem = useStore(labStore, (state) => state.problem)
  if (contents === null) return <LoadingState problem={loadProblem} />
  const { id: lab, problem } = contents.summary
  const exercises = listExercises(contents)
  const offered = listLabExercises(contents)
  const unfinished = findUnfinishedExercise(contents.summary)
  const exercise =
    findExercise(exercises, workspace ?? undefined) ??
    findExercise(offered, selected.get(lab) ?? unfinished?.id) ??
    offered.find(({ id }) => !contents.summary.solved.includes(id)) ??
    offered[0] ??
    exercises[0]
  if (exercise !== undefined)
    return <Exercise key={lab} contents={contents} exercise={exercise} {...props} />
  return (
    <div className="scroll solve-empty">
      <LessonTasks contents={contents} />
      <EmptyState>{problem?.message ?? t('exercise.none')}</EmptyState>
    </div>
  )
}

/** The section "Exercises" of the lesson. */
function LessonTasks({ contents }: { contents: LabContents }) {
  const [, blocks] = useLessonBlocks(contents)
  if (blocks.length === 0) return null
  return (
    <div className="prose" lang="en">
      <MarkdownBlocks blocks={blocks} context={emptyLessonContext} />
    </div>
  )
}

function Exercise(props: SolveProps & { contents: LabContents; exercise: ExerciseDescription }) {
  const { contents, exercise, taskWidthPx } = props
  const { offersLanguages, program } = useProgram(contents, exercise.id)
  const state = useExerciseState(contents, exercise, program)
  const view = useStore(windowViewStore, (current) => (current.view === 'note' ? 'note' : 'code'))
  const showsReference = useStore(sdkReferenceStore, ({ request }) => request !== null)
  const lab = contents.summary.id
  useLayoutEffect(() => {
    rememberExercise(lab, exercise.id)
    setUpExercise(exercise.id)
  }, [lab, exercise.id])
  useLayoutEffect(() => {
    if (exercise.incident === undefined) return
    return runStore.openRunsAt((trace, checks) => findSymptomRow(trace, checks, exercise.check?.id))
  }, [exercise])
  useEffect(() => showWindowView('note'), [])
  const { attempt } = state
  const isBusy = attempt !== null && isBeingGraded(attempt)
  useCommandHandlers({
    run: () => {
      showWindowView('code')
      if (program) return showNotice(t('program.useTerminal'))
      if (isBusy) {
        const edits = getGradedEdits(labStore.get(), exercise.id)
        if (JSON.stringify(edits) === JSON.stringify(attempt.code)) return
        cancelGrading(attempt)
      }
      void submitExercise(exercise.id)
    },
    stop: () => isBusy && cancelGrading(attempt),
  })
  // In a shipped lab, the lesson's section only summarizes the graded exercises.
  const hasOtherTasks = contents.summary.own
  const isTaskBeside = taskWidthPx !== null && !showsReference
  const showsSuccess = useWindowSize().height < minHeightWithDetailsPx && isTaskBeside
  const task = (
    <div className="note-place">
      <div className="col" inert={showsReference}>
        <TaskPane state={state} showsFailure={isTaskBeside} {...{ showsSuccess, offersLanguages }}>
          {/* The command would name the lab and the faults of an incident. */}
          {!exercise.incident && <Reproduction state={state} />}
          {hasOtherTasks && (
            <details className="solve-lesson-tasks">
              <summary>{t('exercise.fromLesson')}</summary>
              <LessonTasks contents={contents} />
            </details>
          )}
        </TaskPane>
      </div>
      {showsReference && <Reference />}
    </div>
  )
  const answer = program ? (
    <Program state={state} program={program} />
  ) : (
    <AnswerPane
      state={state}
      isTaskBeside={isTaskBeside}
      showsSuccessDetails={!showsSuccess}
      isVisible={taskWidthPx !== null || view === 'code'}
    />
  )
  return (
    <div className="solve">
      {taskWidthPx === null ? (
        <Tabs
          label={t('app.views')}
          items={[
            { id: 'note', label: t('exercise.task'), keep: true },
            { id: 'code', label: t('app.code'), keep: true },
          ]}
          value={view}
          onChange={(id) => showWindowView(id === 'note' ? 'note' : 'code')}
        >
          {(id) => (id === 'note' ? task : answer)}
        </Tabs>
      ) : (
        <SplitPanes
          id="solve"
          orientation="horizontal"
          panes={[
            {
              id: 'task',
              label: t('exercise.taskWidth'),
              size: taskWidthPx,
              min: 280,
              content: task,
            },
            { id: 'answer', label: t('app.code'), min: 420, content: answer },
          ]}
        />
      )}
      <p className="hidden-text" role="status">
        {announceResult(state)}
      </p>
    </div>
  )
}
