/** Adds the search for races to a sweep in which no check has failed. */

import type { RaceRunSettings, RaceSearchSummary } from '../model/protocol/race-types.ts'
import type { RunProblem, RunSpec } from '../model/protocol/run-types.ts'
import type { SweepResult, SweepSpec } from '../model/protocol/sweep-types.ts'
import type { StartedJob, TaskDoneReport } from '../model/protocol/task-types.ts'
import type { TrialResult, TrialTask } from '../simulation/judging/exercise/tasks.ts'
import { createAbortedRaceTests } from '../simulation/judging/sweep/race-candidates.ts'
import { SweepViolationCollector } from '../simulation/judging/sweep/violation-collector.ts'
import { getRunKey } from '../simulation/supervisor/run-store.ts'
import type { Supervisor } from '../simulation/supervisor/supervisor.ts'
import type { PlanHost } from './execute-plan.ts'
import { executePlan } from './execute-plan.ts'
import type { Plan } from './plan.ts'
import type { FoundRace, SearchBaseline } from './plan-race-search.ts'
import { RaceSearch, toProbedRun } from './plan-race-search.ts'

type SweepPlan<Outcome> = Plan<TrialTask, TaskDoneReport, Outcome>

/** Ends the search, because a run has no result. */
class SearchInterrupted extends Error {
  readonly problem: RunProblem

  constructor(problem: RunProblem) {
    super(problem.message)
    this.problem = problem
  }
}

interface SweepSearch {
  readonly race: FoundRace | null
  readonly summary: RaceSearchSummary
  readonly error: RunProblem | null
}

const baselineSeeds = 2

function* planSweepSearch({ exercise, ...base }: RunSpec): SweepPlan<SweepSearch> {
  const { scenario, knobs, withoutScenarioFaults = false } = base
  function* run(
    { seed, faults }: RaceRunSettings,
    options: Partial<TrialTask>,
  ): SweepPlan<TrialResult> {
    const all = [...(base.faults ?? []), ...faults]
    const task: TrialTask = { ...base, kind: 'trial', seed, faults: all, ...options }
    const { result, error } = yield { run: task, upcoming: [] }
    if (result === null) throw new SearchInterrupted(error!)
    return result as TrialResult
  }
  const search = new RaceSearch<TrialTask, TaskDoneReport>(function* (settings, probe) {
    return toProbedRun(yield* run(settings, { probe }))
  })
  const baselines: SearchBaseline[] = []
  try {
    for (let index = 0; index < baselineSeeds; index++) {
      const settings = {
        scenario,
        knobs,
        withoutScenarioFaults,
        seed: base.seed + index,
        faults: [],
      }
      const options = { probe: { interruptions: {} }, drawsDefaultFaults: index === 0 }
      const { probe, defaultFaults } = yield* run(settings, options)
      baselines.push({ settings, probe: probe! })
      for (const { fault } of defaultFaults) {
        const duplicated = { ...settings, faults: [fault] }
        const result = yield* run(duplicated, {
          probe: { interruptions: { onlyDuplicates: true } },
        })
        baselines.push({ settings: duplicated, probe: result.probe! })
      }
    }
    return { race: yield* search.search(baselines), summary: search.summary, error: null }
  } catch (thrown) {
    if (!(thrown instanceof SearchInterrupted)) throw thrown
    return { race: null, summary: search.summary, error: thrown.problem }
  }
}

export function searchSweepRaces(
  supervisor: Supervisor,
  { base }: SweepSpec,
  swept: SweepResult,
  host: Pick<PlanHost<TrialTask, TaskDoneReport>, 'getConcurrency' | 'onProgress'>,
): StartedJob<SweepResult> {
  /** Several interruptions begin from the same run. */
  const finished = new Map<string, TaskDoneReport>()
  const start = (task: TrialTask, isAssistant: boolean): StartedJob<TaskDoneReport> => {
    const key = getRunKey(task)
    if (finished.has(key)) return { done: Promise.resolve(finished.get(key)!), stop() {} }
    const job = supervisor.execute(task, undefined, { isAssistant })
    void job.done.then((report) => report.error === null && finished.set(key, report))
    return job
  }
  const job = executePlan(planSweepSearch(base), { ...host, start })
  const toResult = async ({ race, summary, error }: SweepSearch): Promise<SweepResult> => {
    const isStopped = error?.code === 'stopped'
    const untested =
      error && !isStopped ? createAbortedRaceTests(error.message) : swept.races?.untested
    const races = { runs: swept.races?.runs ?? 0, untested: untested ?? null, search: summary }
    const tried = summary.orders > 0 || error ? { ...swept, races } : swept
    if (race === null) return isStopped ? { ...tried, error } : tried
    const { seed, faults } = race.settings
    const findings = new SweepViolationCollector()
    findings.addFailures({ index: swept.schedules, seed, faults }, race.failures)
    const spec = { ...base, seed, faults: [...(base.faults ?? []), ...faults] }
    const { fingerprint } = (await supervisor.run(spec).done).result
    const { violations, byCheck, first, examples } = findings
    const found = { violations, byCheck: Object.fromEntries(byCheck), examples }
    return { ...tried, ...found, first: { ...first!, fingerprint } }
  }
  return { stop: job.stop, done: job.done.then(toResult) }
}
