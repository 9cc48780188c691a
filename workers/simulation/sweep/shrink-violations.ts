/** Shrinks each violation of a sweep to the smallest schedule that fails the same check. */

import type { RunProblem, RunSpec } from '../../../app/model/protocol/run-types.ts'
import type {
  ShrunkViolation,
  SweepSpec,
  SweepViolation,
} from '../../../app/model/protocol/sweep-types.ts'
import { isOverlapFault } from '../../../app/simulation/judging/sweep/race-candidates.ts'
import {
  type ShrinkCandidate,
  shrinkSchedule,
} from '../../../app/simulation/judging/sweep/shrink-failing-schedule.ts'
import { isRunProblem } from '../compile-lab.ts'
import type { SimulationThreadMessage } from '../messages.ts'
import type { PreparedRun, SimulationRunner } from '../simulation-runner.ts'
import { runSweepSchedule, runWithFingerprint } from './run-schedule.ts'
import { TraceBufferPool } from './trace-buffer-pool.ts'

type PostMessage = (message: SimulationThreadMessage) => void

/** The maximum number of runs per violation. */
const maxTries = 300

/** Shrinks each violation in `spec.reduce`. If it is stopped, it returns the results so far. */
export async function shrinkViolations(
  runner: SimulationRunner,
  run: number,
  spec: SweepSpec,
  post: PostMessage,
): Promise<{ shrunk: ShrunkViolation[]; problem: RunProblem | null }> {
  const shrunk: ShrunkViolation[] = []
  const violations = spec.reduce ?? []
  for (const [index, violation] of violations.entries()) {
    const prepared = await runner.prepare(spec.base)
    if (isRunProblem(prepared)) return { shrunk, problem: prepared }
    const progress = (tries: number) => {
      const counts = { done: index * maxTries + tries, total: violations.length * maxTries }
      const report = { type: 'sweep-progress', run, ...counts, violations: index } as const
      post({ type: 'report', report })
    }
    const result = await shrinkViolation(
      runner,
      run,
      prepared,
      spec.base,
      violation,
      post,
      progress,
    )
    if (result !== null) shrunk.push(result)
    if (runner.stopping) return { shrunk, problem: { code: 'stopped', message: stoppedMessage } }
  }
  return { shrunk, problem: null }
}

const stoppedMessage = 'The search was stopped before its failing schedules were minimized.'

async function shrinkViolation(
  runner: SimulationRunner,
  run: number,
  prepared: PreparedRun,
  base: RunSpec,
  violation: SweepViolation,
  post: PostMessage,
  progress: (tries: number) => void,
): Promise<ShrunkViolation | null> {
  const memory = new TraceBufferPool(run, post)
  let attempts = 0
  // These faults stay, because they only select the commits of the race.
  const overlaps = violation.faults.filter(isOverlapFault)
  const findViolation = async (smaller: ShrinkCandidate): Promise<SweepViolation | null> => {
    const candidate = { seed: smaller.seed, faults: [...smaller.faults, ...overlaps] }
    progress(++attempts)
    if (runner.stopping) return null
    const completed = await runSweepSchedule(runner, prepared, candidate, memory)
    if (isRunProblem(completed)) return null
    completed.session.release()
    const { error, checks } = completed.outcome
    if (error !== null && error.code !== 'uncaught') return null
    const check = checks.find(({ name, held }) => name === violation.check && !held)
    if (check === undefined) return null
    const { event = 0, because = '' } = check.witness ?? {}
    return {
      ...candidate,
      check: check.name,
      checkId: check.id,
      event,
      because,
      schedule: violation.schedule,
    }
  }
  const fails = async (candidate: ShrinkCandidate) => (await findViolation(candidate)) !== null
  const { seed, faults } = violation
  const { smallest, tries } = await shrinkSchedule(
    { seed, faults: faults.filter((fault) => !isOverlapFault(fault)) },
    fails,
    maxTries,
  )
  const last = await findViolation(smallest)
  if (last === null) return null
  const fingerprint = await computeScheduleFingerprint(runner, run, base, last, post)
  return { ...last, fingerprint, from: faults.length, tries }
}

/**
 * Returns the fingerprint of a schedule as a single run, or an empty string if the run does not
 * start or is stopped.
 */
export async function computeScheduleFingerprint(
  runner: SimulationRunner,
  run: number,
  base: RunSpec,
  { seed, faults }: ShrinkCandidate,
  post: PostMessage,
): Promise<string> {
  const all = [...(base.faults ?? []), ...faults]
  const completed = await runWithFingerprint(
    runner,
    { ...base, seed, faults: all },
    new TraceBufferPool(run, post),
  )
  return isRunProblem(completed) ? '' : completed.session.sim.recorder.fingerprint()
}
