/** Runs one schedule of a sweep on restored databases. */

import type { Problem, RunSpec } from '../../../app/protocol/run.ts'
import type { ReadyRun } from '../../../app/runtime/realm-api.ts'
import type { Recording, RunInputs } from '../../../app/runtime/run-inputs.ts'
import type { Outcome } from '../../../app/runtime/run-outcome.ts'
import type { RunSession } from '../../../app/runtime/run-session.ts'
import type { Schedule } from '../../../app/sweep/schedule.ts'
import { isProblem } from '../compile-lab.ts'
import { traceLimitsFor } from '../run.ts'
import { type PreparedRun, type SimulationRunner, sha256 } from '../simulation-runner.ts'
import type { SweepMemory } from './trace-buffer-pool.ts'

/**
 * Returns the problem that aborted a run, or null. An uncaught error in the user's code does not
 * abort a run.
 */
export function brokeOff({ error }: Outcome): Problem | null {
  return error === null || error.code === 'uncaught' ? null : error
}

const createRecording = (memory: SweepMemory, parts: RunInputs): Recording => ({
  options: { ...traceLimitsFor(parts.limits), hash: null },
  ports: { allocate: (_kind, size) => memory.take(size), ...memory.ports },
  header: memory.header,
  history: false,
})

const stoppedProblem: Problem = { code: 'stopped', message: 'The search was stopped.' }

/** Executes one run with a fingerprint, which matches that of the same single run. */
export async function printed(
  runner: SimulationRunner,
  spec: RunSpec,
  memory: SweepMemory,
): Promise<ReadyRun | Problem> {
  const prepared = await runner.prepare(spec)
  if (isProblem(prepared)) return prepared
  memory.reuse()
  const recording = createRecording(memory, prepared.parts)
  const options = { ...recording.options, hash: sha256() }
  const ready = await runner.begin(prepared, { ...recording, options })
  if (isProblem(ready)) return ready
  await runner.advance(ready.session)
  return runner.stopping ? stoppedProblem : ready
}

export interface Asked {
  /** Called before the first event, and again with a new session if the run is repeated. */
  readonly watch?: (session: RunSession) => void
  /** The ID of an exercise whose check is also evaluated. */
  readonly exercise?: string
}

/** A finished run and its outcome. */
export interface Ran {
  readonly session: RunSession
  readonly outcome: Outcome
}

/**
 * Runs one schedule. Metrics are recorded only if the text of a check mentions them. If a check
 * reads them in another way, such as through a computed name, the run is repeated with metrics.
 */
export async function one(
  runner: SimulationRunner,
  prepared: PreparedRun,
  schedule: Pick<Schedule, 'seed' | 'faults'>,
  memory: SweepMemory,
  options: Asked = {},
): Promise<Ran | Problem> {
  const completed = await runOnce(runner, prepared, schedule, memory, options)
  if (isProblem(completed) || !completed.session.missedMetrics) return completed
  completed.session.release()
  memory.keepsMetrics = true
  return runOnce(runner, prepared, schedule, memory, options)
}

async function runOnce(
  runner: SimulationRunner,
  prepared: PreparedRun,
  { seed, faults }: Pick<Schedule, 'seed' | 'faults'>,
  memory: SweepMemory,
  { watch, exercise }: Asked,
): Promise<Ran | Problem> {
  memory.reuse()
  const { keepsMetrics } = memory
  const parts = {
    ...prepared.parts,
    seed,
    faults: [...prepared.parts.faults, ...faults],
    keepsMetrics,
  }
  const ready = await runner.begin({ ...prepared, parts }, createRecording(memory, parts))
  if (isProblem(ready)) return ready
  const { session } = ready
  watch?.(session)
  await runner.advance(session)
  return { session, outcome: await runner.judge(prepared, ready, exercise) }
}
