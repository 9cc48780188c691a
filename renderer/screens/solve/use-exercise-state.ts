/** Collects what the panes of Solve show about one exercise. */

import { useMemo } from 'react'
import type { LabContents } from '../../../app/contract/api.ts'
import type { ExerciseResult } from '../../../app/contract/exercises.ts'
import {
  deriveExerciseVerdict,
  deriveProgramVerdict,
  deriveProgressVerdict,
  type Verdict,
} from '../../../app/judge/verdict.ts'
import type { ExerciseDescription } from '../../../app/model/protocol/exercise-types.ts'
import {
  createExerciseReport,
  type ExerciseReport,
} from '../../../app/simulation/judging/exercise/exercise-report.ts'
import {
  type ExerciseTask,
  getExerciseTask,
  type TaskRequirement,
} from '../../../app/simulation/judging/exercise/exercise-task.ts'
import { useStore } from '../../create-store.ts'
import { useIsUnexplainedIncident } from '../../workspace/current-run/hidden-faults.ts'
import {
  findGradingAttempt,
  type GradingAttempt,
  type GradingOutcome,
  gradingStore,
  isBeingGraded,
} from './grading-store.ts'
import { concealFaults } from './incident/conceal-faults.ts'
import type { ProgramState } from './program/use-program.ts'
import { useExerciseResults } from './Stars.tsx'
import { type LoadedSolution, useSolution } from './use-solution.ts'

export interface ExerciseState {
  readonly contents: LabContents
  readonly exercise: ExerciseDescription
  readonly task: ExerciseTask
  /** The latest submission since the window opened. */
  readonly attempt: GradingAttempt | null
  readonly verdict: GradingOutcome | null
  readonly report: ExerciseReport
  /** What the learner is told about the attempt or the program, also during checking. */
  readonly displayed: Verdict<TaskRequirement> | null
  /** True for an incident until its debrief. `report` then omits the injected faults. */
  readonly hidesFaults: boolean
  readonly solution: LoadedSolution | null
  /** The stored results of all submissions. */
  readonly results: readonly ExerciseResult[]
  /** True if the exercise is solved, but has not passed on its current starting code. */
  readonly isSolvedEarlier: boolean
  /** Present if the learner works in another language, which has no `attempt`. */
  readonly program: ProgramState | null
}

export function useExerciseState(
  contents: LabContents,
  exercise: ExerciseDescription,
  program: ProgramState | null,
): ExerciseState {
  const { id: lab, description } = contents.summary
  const graded = useStore(gradingStore, (state) => findGradingAttempt(state, lab, exercise.id))
  const attempt = program ? null : graded
  const verdict = attempt?.verdict ?? null
  const check = program?.status?.check
  const programReport = check?.kind === 'finished' ? check.report : undefined
  const hidesFaults = useIsUnexplainedIncident(exercise.id)
  const derived = useMemo(() => {
    const complete = createExerciseReport(description!, exercise, verdict)
    return {
      task: getExerciseTask(exercise, description!),
      report: hidesFaults ? concealFaults(complete) : complete,
    }
  }, [description, exercise, verdict, hidesFaults])
  const deriveVerdict = (): Verdict<TaskRequirement> | null => {
    const { checklist } = derived.task
    if (programReport) return deriveProgramVerdict(programReport)
    if (check?.kind === 'running')
      return deriveProgressVerdict(
        { done: check.finished, total: check.total, held: [] },
        checklist,
      )
    if (attempt && isBeingGraded(attempt)) return deriveProgressVerdict(attempt.progress, checklist)
    return verdict && deriveExerciseVerdict(verdict, derived.report)
  }
  const solution = useSolution(lab, exercise.id)
  const { results, isSolvedEarlier } = useExerciseResults(
    lab,
    exercise.id,
    programReport ?? verdict,
  )
  return {
    contents,
    exercise,
    attempt,
    verdict,
    solution,
    results,
    isSolvedEarlier,
    program,
    hidesFaults,
    displayed: deriveVerdict(),
    ...derived,
  }
}
