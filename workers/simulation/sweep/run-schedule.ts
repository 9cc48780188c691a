/** Runs one schedule of a sweep on restored databases. */

import type { RunProblem, RunSpec } from '../../../app/model/protocol/run-types.ts'
import type { FinishedRunOutcome } from '../../../app/simulation/judging/run-outcome.ts'
import type { SweepSchedule } from '../../../app/simulation/judging/sweep/fault-schedule.ts'
import type { StartableRun } from '../../../app/simulation/session/realm-api.ts'
import type { RunSession } from '../../../app/simulation/session/run-session.ts'
import { isRunProblem } from '../compile-lab.ts'
import { VerdictGuard } from '../guard-verdicts.ts'
import { createTraceHash, type PreparedRun, type SimulationRunner } from '../simulation-runner.ts'
import type { TraceBufferPool } from './trace-buffer-pool.ts'

export const stoppedProblem: RunProblem = { code: 'stopped', message: 'The search was stopped.' }

/** Executes one run with a fingerprint, which matches that of the same single run. */
export async function runWithFingerprint(
  runner: SimulationRunner,
  spec: RunSpec,
  memory: TraceBufferPool,
): Promise<StartableRun | RunProblem> {
  const prepared = await runner.prepare(spec)
  if (isRunProblem(prepared)) return prepared
  memory.releaseAll()
  const recording = memory.createRecording(prepared.inputs.limits)
  const options = { ...recording.options, hash: createTraceHash() }
  const ready = await runner.begin(prepared, { ...recording, options })
  if (isRunProblem(ready)) return ready
  await runner.advance(ready.session)
  return runner.stopping ? stoppedProblem : ready
}

export interface SweepScheduleRunOptions {
  /** Called before the first event, and again with a new session if the run is repeated. */
  readonly watch?: (session: RunSession) => void
  /** The ID of an exercise whose check is also evaluated. */
  readonly exercise?: string
}

/** A finished run and its outcome. */
export interface EvaluatedScheduleRun {
  readonly session: RunSession
  readonly outcome: FinishedRunOutcome
}

/**
 * Runs one schedule. Metrics are recorded only if the text of a check mentions them. If a check
 * reads them in another way, such as through a computed name, the run is repeated with metrics.
 */
export async function runSweepSchedule(
  runner: SimulationRunner,
  prepared: PreparedRun,
  schedule: Pick<SweepSchedule, 'seed' | 'faults'>,
  memory: TraceBufferPool,
  options: SweepScheduleRunOptions = {},
): Promise<EvaluatedScheduleRun | RunProblem> {
  const completed = await runOnce(runner, prepared, schedule, memory, options)
  if (isRunProblem(completed) || !completed.session.missedMetrics) return completed
  completed.session.release()
  memory.keepsMetrics = true
  return runOnce(runner, prepared, schedule, memory, options)
}

async function runOnce(
  runner: SimulationRunner,
  prepared: PreparedRun,
  { seed, faults }: Pick<SweepSchedule, 'seed' | 'faults'>,
  memory: TraceBufferPool,
  { watch, exercise }: SweepScheduleRunOptions,
): Promise<EvaluatedScheduleRun | RunProblem> {
  memory.releaseAll()
  const { keepsMetrics } = memory
  const inputs = {
    ...prepared.inputs,
    seed,
    faults: [...prepared.inputs.faults, ...faults],
    keepsMetrics,
  }
  const ready = await runner.begin({ ...prepared, inputs }, memory.createRecording(inputs.limits))
  if (isRunProblem(ready)) return ready
  const { session } = ready
  watch?.(session)
  await runner.advance(session)
  const { spec, databases } = prepared
  const { definition } = inputs
  const schedule = { seed, faults: inputs.faults }
  const guard = new VerdictGuard(runner, { spec, definition, exercise, schedule, databases })
  const outcome = await runner.evaluateChecks(prepared, ready, { exercise, reads: guard.request })
  return { session, outcome: await guard.guardChecks(outcome) }
}
