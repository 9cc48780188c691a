/**
 * Executes a run that follows up on a displayed one, such as the recording of its lines. It leaves
 * the warm process to the user's next run: it executes as a preparation, and starts again later if
 * another job stops it.
 */
import type { LabProcessReport } from '../../model/protocol/lab-process-messages.ts'
import type { RunDoneReport, RunSpec } from '../../model/protocol/run-types.ts'
import { createAbortedRunReport, createUserStoppedProblem } from './aborted-job-reports.ts'
import type { SupervisorClock } from './lab-process-interface.ts'
import type { JobRole, LabProcessJob, LabProcessJobHandle } from './lab-process-job.ts'

const pollMs = 20
/** In this time, the window can cancel a run that the user's newer one has made obsolete. */
const retryDelayMs = 300
/** After this wait for the user's run, a second process is worth starting. */
const maxWaitMs = 3_000

type Listener = (report: LabProcessReport) => void

interface BackgroundRunHost {
  readonly clock: SupervisorClock
  readonly listJobs: () => readonly LabProcessJob[]
  readonly isClosed: () => boolean
  readonly nextId: () => number
  readonly start: (id: number, listener: Listener, role: JobRole) => LabProcessJobHandle<unknown>
}

export function runInBackground(
  { clock, listJobs, isClosed, nextId, start }: BackgroundRunHost,
  spec: RunSpec,
  listener: Listener,
): LabProcessJobHandle<RunDoneReport> {
  const id = nextId()
  let attempts = 0
  let isStopped = false
  let stopAttempt: () => void
  let resolve: (report: RunDoneReport) => void
  const done = new Promise<RunDoneReport>((settle) => {
    resolve = settle
  })
  const finish = (report: RunDoneReport): void => {
    stopAttempt = () => {}
    listener(report)
    resolve(report)
  }

  const tryAfter = (delayMs: number, sinceMs: number): void => {
    const cancel = clock.after(delayMs, () => tryToStart(sinceMs))
    stopAttempt = () => {
      cancel()
      finish(createAbortedRunReport(id, spec, null, 0, createUserStoppedProblem('run', null)))
    }
  }

  const tryToStart = (sinceMs: number): void => {
    const jobs = listJobs()
    const foreground = jobs.filter(({ isPreparation }) => !isPreparation)
    // The user may be waiting for a recording, so its first attempt displaces other runs.
    const goesFirst = spec.steps !== undefined && attempts === 0
    // A run that was displaced is probably obsolete by the time that the user's run ends.
    const isPatient = attempts > 0 || clock.now() - sinceMs < maxWaitMs
    const mustWait =
      foreground.length > 0
        ? foreground.every(({ kind }) => kind === 'run') && isPatient
        : jobs.some(({ isBackground, isUrgent }) => isUrgent || (isBackground && !goesFirst))
    if (mustWait) tryAfter(pollMs, sinceMs)
    else startAttempt(foreground.length === 0)
  }

  const startAttempt = (isPreparation: boolean): void => {
    /** The listener must not receive the rows of an attempt that is abandoned. */
    const trace: LabProcessReport[] = []
    const onReport: Listener = (original) => {
      const report = 'run' in original ? { ...original, run: id } : original
      if (report.type === 'trace') trace.push(report)
      else if (report.type !== 'done') listener(report)
      else if (report.result.error?.code === 'stopped' && !isStopped && !isClosed())
        tryAfter(retryDelayMs, clock.now())
      else {
        for (const part of trace) listener(part)
        finish(report)
      }
    }
    // A process remembers which run it was asked to stop, so a further attempt needs another ID.
    const attemptId = attempts++ === 0 ? id : nextId()
    stopAttempt = start(attemptId, onReport, { isPreparation, isBackground: true }).stop
  }

  tryToStart(clock.now())
  const stop = (): void => {
    isStopped = true
    stopAttempt()
  }
  return { id, stop, done }
}
