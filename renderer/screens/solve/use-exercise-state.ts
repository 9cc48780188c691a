/** Collects what the panes of Solve show about one exercise. */

import { useMemo } from 'react'
import type { LabContents } from '../../../app/contract/api.ts'
import type { ExerciseResult } from '../../../app/contract/exercises.ts'
import type { ExerciseDescription } from '../../../app/model/protocol/exercise-types.ts'
import {
  createExerciseReport,
  type ExerciseReport,
  type ReportedRequirement,
} from '../../../app/simulation/judging/exercise/exercise-report.ts'
import {
  type ExerciseTask,
  getExerciseTask,
} from '../../../app/simulation/judging/exercise/exercise-task.ts'
import type { ProgramReport } from '../../../app/simulation/judging/exercise/program-report.ts'
import { useStore } from '../../create-store.ts'
import { useIsUnexplainedIncident } from '../../workspace/current-run/hidden-faults.ts'
import {
  findGradingAttempt,
  type GradingAttempt,
  type GradingOutcome,
  gradingStore,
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
    const report = hidesFaults ? concealFaults(complete) : complete
    return {
      task: getExerciseTask(exercise, description!),
      report: programReport ? markRequirements(report, programReport) : report,
    }
  }, [description, exercise, verdict, programReport, hidesFaults])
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
    ...derived,
  }
}

function markRequirements(report: ExerciseReport, { requirements }: ProgramReport): ExerciseReport {
  const mark = (item: ReportedRequirement): ReportedRequirement => ({
    ...item,
    state: requirements.find(({ text }) => text === item.text)?.state ?? 'untested',
  })
  return {
    ...report,
    checklist: report.checklist.map(mark),
    constraints: report.constraints.map(mark),
  }
}
