/**
 * Repeats runs with commits that are held open. Sweeps and verification use this to
 * find the races that the original timing hides.
 */

import type {
  FailedRaceRun,
  RaceFailure,
  RaceRunSettings,
  RaceTest,
  RaceTestSummary,
} from '../../../app/model/protocol/race-types.ts'
import {
  isCheckViolated,
  type RunProblem,
  type RunSpec,
} from '../../../app/model/protocol/run-types.ts'
import { isInvariant } from '../../../app/model/protocol/system-description.ts'
import type { FinishedRunOutcome } from '../../../app/simulation/judging/run-outcome.ts'
import { getRunAbortProblem } from '../../../app/simulation/judging/run-outcome.ts'
import {
  createAbortedRaceTests,
  listRaceFailures,
} from '../../../app/simulation/judging/sweep/race-candidates.ts'
import type { RunSession } from '../../../app/simulation/session/run-session.ts'
import { isRunProblem } from '../compile-lab.ts'
import type { SimulationRunner } from '../simulation-runner.ts'
import { runSweepSchedule } from './run-schedule.ts'
import type { TraceBufferPool } from './trace-buffer-pool.ts'

/** The outcome of a run, with only the results of its invariants. */
type InvariantOutcome = Pick<FinishedRunOutcome, 'checks'>

export class RaceTester {
  summary: RaceTestSummary = { runs: 0, untested: null }
  readonly #runner: SimulationRunner
  readonly #base: RunSpec
  readonly #memory: TraceBufferPool

  /** The faults of each candidate are added to those of `base`. */
  constructor(runner: SimulationRunner, base: RunSpec, memory: TraceBufferPool) {
    this.#runner = runner
    this.#base = base
    this.#memory = memory
  }

  /** Yields each run that has a race. It ends early if the job is stopped. */
  async *findRaces(
    candidates: readonly RaceTest[],
    onRun: () => void,
  ): AsyncGenerator<FailedRaceRun> {
    const aborted = new Set<number>()
    for (const { index, settings } of candidates) {
      if (aborted.has(index)) continue
      const failures = await this.#findFailures(settings)
      if (this.#runner.stopping) return
      if (isRunProblem(failures)) {
        this.summary = { ...this.summary, untested: createAbortedRaceTests(failures.message) }
        aborted.add(index)
        continue
      }
      this.summary = { ...this.summary, runs: this.summary.runs + 1 }
      onRun()
      if (failures.length > 0) yield { index, settings, failures }
    }
  }

  async #findFailures(settings: RaceRunSettings): Promise<RaceFailure[] | RunProblem> {
    const overlapping = await this.#run(settings, 'overlapping')
    if (isRunProblem(overlapping)) return overlapping
    if (!overlapping.checks.some(isCheckViolated)) return []
    const serial = await this.#run(settings, 'serial')
    return listRaceFailures(overlapping.checks, isRunProblem(serial) ? [] : serial.checks)
  }

  async #run(
    { faults, ...settings }: RaceRunSettings,
    transactions: 'overlapping' | 'serial',
  ): Promise<InvariantOutcome | RunProblem> {
    const runner = this.#runner
    const spec = { ...this.#base, ...settings }
    const prepared = await runner.prepare(spec)
    if (isRunProblem(prepared)) return prepared
    const watch = ({ sim }: RunSession): void => {
      if (transactions === 'serial') sim.databases!.removeRaces!()
    }
    const schedule = { seed: spec.seed, faults }
    const run = await runSweepSchedule(runner, prepared, schedule, this.#memory, { watch })
    if (isRunProblem(run)) return run
    runner.realm.api.leaveLabCode()
    const { session, outcome } = run
    const invariants = session.listApplicableChecks(undefined).filter(isInvariant)
    session.release()
    const checks = outcome.checks.filter(({ name }) => invariants.some((one) => one.name === name))
    return getRunAbortProblem(outcome) ?? { checks }
  }
}
