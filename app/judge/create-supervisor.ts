/** Creates a supervisor that executes the plan of an exercise in its lab processes. */

import type { ExerciseSubmission, ExerciseVerdict } from '../model/protocol/exercise-types.ts'
import type { JudgeProgress, StartedJob } from '../model/protocol/task-types.ts'
import type {
  GradingHost,
  Supervisor,
  SupervisorOptions,
} from '../simulation/supervisor/supervisor.ts'
import { ProcessSupervisor } from '../simulation/supervisor/supervisor.ts'
import { executePlan } from './execute-plan.ts'
import type { ExerciseRunResult } from './exercise-runs.ts'
import { planExercise } from './plan-exercise.ts'

/** Each process has its own databases, so the count is limited to suit a small machine. */
const maxProcesses = 8
/** A further process must first compile the lab, so it is worthwhile only for this much work. */
const minWorkPerProcessMs = 600
/**
 * A new process keeps a second core busy with V8's optimizing compiler for several seconds. With
 * two cores, starting another one would therefore lengthen a job that is shorter than this.
 */
const minWorkOnTwoCoresMs = 3_000

/** Creates a supervisor and starts its spare processes. */
export function createSupervisor(options: SupervisorOptions): Supervisor {
  return new ProcessSupervisor(options, gradeExercise)
}

function gradeExercise(
  { startTask, startRun, countProcesses, now }: GradingHost,
  submission: ExerciseSubmission,
  onProgress?: (progress: JudgeProgress) => void,
): StartedJob<ExerciseVerdict> {
  const { processes = 1, isPreparation = false } = submission
  const limit = Math.min(processes, maxProcesses)
  const minWorkMs = countProcesses() > 1 || limit > 2 ? minWorkPerProcessMs : minWorkOnTwoCoresMs
  /** The durations of the runs so far. One slow run can be due to compilation or a new database. */
  const durations: number[] = []
  let concurrency = 1
  return executePlan(planExercise(submission), {
    start(run, isAssistant): StartedJob<ExerciseRunResult> {
      if (run.kind === 'traced') return startRun(run.spec)
      const job = startTask(run, { isAssistant, isPreparation })
      const startMs = now()
      void job.done.then(() => {
        // A stored result takes no time.
        if (run.kind === 'trial' && now() > startMs + 1) durations.push(now() - startMs)
      })
      return job
    },
    getConcurrency(remainingRuns) {
      const remainingMs =
        durations.length < 2 ? 0 : remainingRuns * Math.min(...durations.slice(-2))
      concurrency = Math.max(concurrency, Math.min(limit, 1 + Math.floor(remainingMs / minWorkMs)))
      return concurrency
    },
    onProgress({ done, total, ...rest }) {
      // The first step only reads the exercise, so it does not know the number of runs.
      if (done > 0) onProgress?.({ ...rest, done: done - 1, total: total - 1 })
    },
  })
}
