/**
 * Grades a submission in several lab processes. One of them grades in the usual order and decides
 * the verdict. The others only send it the results of runs that it has not reached yet, so the
 * verdict does not depend on their number, their timing, or their failure.
 */
import type { ExerciseSubmission } from '../../model/protocol/exercise-types.ts'
import type {
  LabProcessReport,
  SharedGradingRun,
} from '../../model/protocol/lab-process-messages.ts'
import type { RaceTest } from '../../model/protocol/race-types.ts'

/** Each process has its own databases, so the count is limited to suit a small machine. */
const maxProcesses = 8
/** An assistant must first compile the lab, so it is worthwhile only for this much work. */
const minWorkPerAssistantMs = 600
/**
 * A new process keeps a second core busy with V8's optimizing compiler for several seconds. With
 * two cores, starting another one would therefore lengthen a job that is shorter than this.
 */
const minWorkOnTwoCoresMs = 3_000

type Listener = (report: LabProcessReport) => void

interface GradingJobs<Job> {
  readonly start: (spec: ExerciseSubmission, listener: Listener) => Job
  /** Sends a result to the process of the job that it names. */
  readonly share: (result: SharedGradingRun) => void
  /** Whether the supervisor has a second process regardless of grading. */
  readonly hasSpare: boolean
  readonly now: () => number
}

export function gradeInParallel<Job extends { readonly id: number; stop(): void }>(
  { start, share, hasSpare, now }: GradingJobs<Job>,
  spec: ExerciseSubmission,
  listener: Listener,
): Job {
  const maxAssistants = Math.min(spec.processes ?? 1, maxProcesses) - 1
  const minWorkMs = hasSpare || maxAssistants > 1 ? minWorkPerAssistantMs : minWorkOnTwoCoresMs
  /** Null until assistants have started or are no longer useful. */
  let assistants: Job[] | null = null
  let progressAtMs = now()
  let previousRunMs = 0
  const startAssistants = (count: number, races?: readonly RaceTest[]) =>
    Array.from({ length: count }, (_, index) =>
      start({ ...spec, assists: { index, of: count, races } }, (report) => {
        if (report.type === 'shared-run') share({ ...report, run: grader.id })
      }),
    )
  const grader: Job = start(spec, (report) => {
    if (report.type === 'sweep-progress' && assistants === null) {
      const remainingRuns = report.total - report.done
      const runMs = now() - progressAtMs
      // One slow run can be due to compilation or to a new database.
      const remainingMs = remainingRuns * Math.min(runMs, previousRunMs)
      previousRunMs = runMs
      progressAtMs = now()
      const count = Math.min(maxAssistants, remainingRuns / 2, remainingMs / minWorkMs)
      if (count >= 1) assistants = startAssistants(Math.floor(count))
    }
    if (report.type === 'trials-done' || report.type === 'judged') {
      const stopped = assistants ?? []
      for (const assistant of stopped) assistant.stop()
      // There are few race tests, and each process needs its own server, so one assistant suffices.
      const races = report.type === 'trials-done' ? report.races : []
      assistants = stopped.length > 0 && races.length > 2 ? startAssistants(1, races) : []
    }
    listener(report)
  })
  return grader
}
