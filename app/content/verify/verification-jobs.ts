/** Runs the sweeps, runs, and gradings of one verification in lab processes. */
import { patternVariantId } from '../../model/lab/lab-files.ts'
import type { ExerciseVerdict } from '../../model/protocol/exercise-types.ts'
import type { RunDoneReport, RunProblem, RunSpec } from '../../model/protocol/run-types.ts'
import { TraceReader } from '../../model/trace/reader.ts'
import type { LabProcessJobHandle } from '../../simulation/supervisor/lab-process-job.ts'
import { runParallelSweep } from '../../simulation/supervisor/parallel-sweep.ts'
import type { Supervisor } from '../../simulation/supervisor/supervisor.ts'
import { listViewProblems } from './content/figure-findings.ts'
import { compareVerdicts, type TracedRun } from './edits/edits-part.ts'
import { type DrawnRun, summarizeRun } from './figures/drawn-run.ts'
import { compareFigures } from './figures/figures-part.ts'
import type {
  GradingRequest,
  GradingResults,
  VerificationExecutor,
  VerificationPart,
  VerificationSubject,
} from './verification-part.ts'

export interface VerificationProgress {
  readonly done: number
  readonly total: number
  readonly unit: 'runs' | 'answers'
  /** The number of runs that failed. Absent for answers, many of which are meant to fail. */
  readonly violations?: number
}

export interface VerificationJobOptions extends VerificationSubject {
  readonly supervisor: Supervisor
  readonly processCount: number
  /** Called when a part starts, with a null progress, and while its jobs run. */
  readonly onProgress?: (part: VerificationPart, progress: VerificationProgress | null) => void
  /** Called with each job, so that the caller can stop it. Stopping one job stops all of them. */
  readonly onJob?: (job: LabProcessJobHandle<unknown>) => void
}

const stoppedProblem: RunProblem = { code: 'stopped', message: 'The verification was stopped.' }

export class VerificationJobs {
  readonly #options: VerificationJobOptions
  readonly #running = new Set<LabProcessJobHandle<unknown>>()
  #isStopped = false

  constructor(options: VerificationJobOptions) {
    this.#options = options
  }

  createExecutor(part: VerificationPart): VerificationExecutor {
    const { supervisor, processCount, onProgress, lab, description, variant } = this.#options
    const { id: scenario, seed } = description.scenarios[0]!
    const base = { lab, variant: variant ?? patternVariantId, scenario, seed, knobs: {} }
    return {
      countEvents: async (spec) =>
        (await this.#track(supervisor.run({ ...spec, lab }))).result.events,
      findViewProblems: async (spec) => {
        const { views = [] } = await this.#track(supervisor.run({ ...spec, lab, history: true }))
        return views.flatMap(listViewProblems)
      },
      compareFigures: async () => {
        const result = await compareFigures(this.#options, {
          run: (spec) => this.#drawRun({ ...spec, lab, history: true }),
          grade: (request) => this.#grade(request),
          isStopped: () => this.#isStopped,
        })
        return this.#isStopped ? { ...result, error: stoppedProblem } : result
      },
      compareVerdicts: async () => {
        const result = await compareVerdicts(this.#options, (spec) =>
          this.#traceRun({ ...spec, lab }),
        )
        return this.#isStopped ? { ...result, error: stoppedProblem } : result
      },
      grade: (requests) => this.#gradeAll(requests, (progress) => onProgress?.(part, progress)),
      sweep: async (spec, maxProcesses = processCount) => {
        const parts = Math.min(processCount, maxProcesses)
        const job = runParallelSweep(supervisor, { ...spec, base }, parts, (report) => {
          if (report.type === 'sweep-progress') onProgress?.(part, { ...report, unit: 'runs' })
        })
        return (await this.#track(job)).result
      },
    }
  }

  async #drawRun(spec: RunSpec): Promise<DrawnRun> {
    const { result, views = [], trace } = await this.#traceRun(spec)
    return summarizeRun(result, views, trace)
  }

  async #traceRun(spec: RunSpec): Promise<RunDoneReport & TracedRun> {
    const trace = new TraceReader()
    const job = this.#options.supervisor.run(spec, (report) => {
      if (report.type === 'trace') trace.append(report)
    })
    return { ...(await this.#track(job)), trace }
  }

  async #track<T>(job: LabProcessJobHandle<T>): Promise<T> {
    this.#running.add(job)
    this.#options.onJob?.({ id: job.id, done: job.done, stop: () => this.#stop() })
    if (this.#isStopped) job.stop()
    const report = await job.done
    this.#running.delete(job)
    return report
  }

  #stop(): void {
    this.#isStopped = true
    for (const job of this.#running) job.stop()
  }

  async #gradeAll(
    requests: readonly GradingRequest[],
    onProgress: (progress: VerificationProgress) => void,
  ): Promise<GradingResults> {
    const verdicts: (ExerciseVerdict | undefined)[] = requests.map(() => undefined)
    let [next, done] = [0, 0]
    const gradeRemaining = async (): Promise<void> => {
      while (next < requests.length && !this.#isStopped) {
        const index = next++
        const verdict = await this.#grade(requests[index]!)
        if (verdict.error?.code === 'stopped') this.#isStopped = true
        else verdicts[index] = verdict
        onProgress({ done: ++done, total: requests.length, unit: 'answers' })
      }
    }
    await Promise.all(Array.from({ length: this.#options.processCount }, gradeRemaining))
    return { verdicts, error: this.#isStopped ? stoppedProblem : null }
  }

  async #grade(request: GradingRequest): Promise<ExerciseVerdict> {
    const { lab, supervisor } = this.#options
    return (await this.#track(supervisor.grade({ lab, ...request }))).verdict
  }
}
