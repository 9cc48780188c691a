/** One schedule of many, run over restored databases. */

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

/** Why a run has no verdict; an error of the learner's that nobody caught leaves it one. */
export function brokeOff({ error }: Outcome): Problem | null {
  return error === null || error.code === 'uncaught' ? null : error
}

const recordingIn = (memory: SweepMemory, parts: RunInputs): Recording => ({
  options: { ...traceLimitsFor(parts.limits), hash: null },
  ports: { allocate: (_kind, size) => memory.take(size), ...memory.ports },
  header: memory.header,
  history: false,
})

const stopped: Problem = { code: 'stopped', message: 'The search was stopped.' }

/** Makes one run with its fingerprint, as if it were made by itself. */
export async function printed(
  host: SimulationRunner,
  spec: RunSpec,
  memory: SweepMemory,
): Promise<ReadyRun | Problem> {
  const prepared = await host.prepare(spec)
  if (isProblem(prepared)) return prepared
  memory.reuse()
  const recording = recordingIn(memory, prepared.parts)
  const options = { ...recording.options, hash: sha256() }
  const ready = await host.begin(prepared, { ...recording, options })
  if (isProblem(ready)) return ready
  await host.advance(ready.session)
  return host.stopping ? stopped : ready
}

/** What one run is asked for besides the lab's checks. */
export interface Asked {
  /** Called before the first event, and again with a new session if the run is repeated. */
  readonly watch?: (session: RunSession) => void
  /** Id of an exercise to judge too. */
  readonly exercise?: string
}

/** A run that is over, and judged. */
export interface Ran {
  readonly session: RunSession
  readonly outcome: Outcome
}

/**
 * Runs one schedule. Metrics are recorded only if the text of a check mentions them. If a check
 * reads them in another way, such as through a computed name, the run is repeated with metrics.
 */
export async function one(
  host: SimulationRunner,
  prepared: PreparedRun,
  schedule: Pick<Schedule, 'seed' | 'faults'>,
  memory: SweepMemory,
  asked: Asked = {},
): Promise<Ran | Problem> {
  const ran = await runOnce(host, prepared, schedule, memory, asked)
  if (isProblem(ran) || !ran.session.missedMetrics) return ran
  ran.session.release()
  memory.keepsMetrics = true
  return runOnce(host, prepared, schedule, memory, asked)
}

async function runOnce(
  host: SimulationRunner,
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
  const ready = await host.begin({ ...prepared, parts }, recordingIn(memory, parts))
  if (isProblem(ready)) return ready
  const { session } = ready
  watch?.(session)
  await host.advance(session)
  return { session, outcome: await host.judge(prepared, ready, exercise) }
}
