/** Searches the note's own run for a race that only the learner's code has. */

import type { LabFileMap } from '../model/lab/lab-files.ts'
import type { RaceRunSettings, RaceSearchSummary } from '../model/protocol/race-types.ts'
import type { CheckResult } from '../model/protocol/run-types.ts'
import { isCheckViolated } from '../model/protocol/run-types.ts'
import type { SystemDescription } from '../model/protocol/system-description.ts'
import type { Fault } from '../model/sdk/orrery.d.ts'
import { listActivities } from '../simulation/judging/races/list-activities.ts'
import { listCountedChecks } from '../simulation/judging/races/list-counted-checks.ts'
import { probeRun } from '../simulation/judging/races/race-probe.ts'
import { getRunAbortProblem } from '../simulation/judging/run-outcome.ts'
import type { ExperimentPlan, ExperimentRun, JudgedRun } from './experiment-runs.ts'
import { listNewLines } from './list-new-lines.ts'
import { planRun } from './plan.ts'
import type { FoundRace, Prober, SearchBaseline, SearchBudget } from './plan-race-search.ts'
import { RaceSearch } from './plan-race-search.ts'

export interface ExperimentSystem {
  readonly lab: Pick<SystemDescription, 'checks' | 'maxHoldMs'>
  /** All files of each code. */
  readonly files: Readonly<Record<ExperimentRun['code'], LabFileMap>>
}

export interface ExperimentRace {
  readonly holds: readonly Fault[]
  readonly check: CheckResult
}

export interface ExperimentSearch {
  readonly race: ExperimentRace | null
  readonly summary: RaceSearchSummary
}

type SearchedCode = 'suggested' | 'attempt'

/** The host of an experiment supplies the settings of the note, so only the holds differ. */
const noteSettings: RaceRunSettings = {
  scenario: '',
  seed: 0,
  knobs: {},
  faults: [],
  withoutScenarioFaults: false,
}

/** It is several times that of the attempt, whose first few orders have found the race. */
const suggestedBudget: SearchBudget = { runs: 24, minInterruptions: 8 }

const runWithHolds = (code: SearchedCode, holds: readonly Fault[]): ExperimentPlan<JudgedRun> =>
  planRun<ExperimentRun, JudgedRun>({ code, holds })

/** Returns the services that run a file in which the attempt differs from the suggested code. */
function listChangedServices({ files }: ExperimentSystem, { trace }: JudgedRun): string[] {
  const isChanged = (file: string): boolean => files.attempt[file] !== files.suggested[file]
  const activities = listActivities(trace).filter(
    ({ service, steps }) =>
      isChanged(`${service}.ts`) ||
      steps.some(({ location }) => isChanged(location.replace(/:\d+$/, ''))),
  )
  return [...new Set(activities.map(({ service }) => service))]
}

/**
 * The budget is the number of runs of the suggested code, because those execute while the learner
 * types. The search therefore takes about the time that this saves.
 */
export function* planExperimentSearch(
  system: ExperimentSystem,
  runs: Readonly<Record<SearchedCode, JudgedRun>>,
  suggestedRunCount: number,
): ExperimentPlan<ExperimentSearch> {
  const { lab, files } = system
  const scope = { services: listChangedServices(system, runs.attempt), maxHoldMs: lab.maxHoldMs }
  const suggestedChecks = runs.suggested.result.checks
  const counted = new Set(suggestedChecks.filter(({ held }) => held).map(({ name }) => name))

  function createBaseline(code: SearchedCode): SearchBaseline {
    const interruptions = { ownLines: listNewLines(files[code], files.original) }
    return { settings: noteSettings, probe: probeRun(runs[code].trace, { interruptions }, scope) }
  }

  const createProber = (code: SearchedCode, onlyCheck?: string): Prober<ExperimentRun, JudgedRun> =>
    function* ({ faults }, request) {
      const { trace, result } = faults.length === 0 ? runs[code] : yield* runWithHolds(code, faults)
      const names = listCountedChecks(trace, lab.checks, result.checks)
      const checks = result.checks.filter(
        ({ name }) => names.includes(name) && counted.has(name) && name === (onlyCheck ?? name),
      )
      const probe = probeRun(trace, request, scope)
      return { checks: getRunAbortProblem(result) ? null : checks, probe }
    }

  /** Equivalent code has the same events, so the same holds often save the second search. */
  function* hasSuggestedRace(check: string, holds: readonly Fault[]): ExperimentPlan<boolean> {
    const { result } = yield* runWithHolds('suggested', holds)
    if (result.checks.some((it) => it.name === check && isCheckViolated(it))) return true
    const search = new RaceSearch(createProber('suggested', check), suggestedBudget)
    return (yield* search.search([createBaseline('suggested')])) !== null
  }

  function* countsAgainstAttempt({ settings, failures }: FoundRace): ExperimentPlan<boolean> {
    for (const { check } of failures) {
      if (!counted.has(check)) continue
      if (!(yield* hasSuggestedRace(check, settings.faults))) return true
      counted.delete(check)
    }
    return false
  }

  if (scope.services.length === 0)
    return { race: null, summary: { orders: 0, pairs: 0, triedPairs: 0 } }
  const baseline = createBaseline('attempt')
  const budget = { runs: suggestedRunCount * baseline.probe.size, minInterruptions: 1 }
  const search = new RaceSearch(createProber('attempt'), budget)
  const found = yield* search.search([baseline], countsAgainstAttempt)
  if (found === null) return { race: null, summary: search.summary }
  const holds = found.settings.faults
  const failure = found.failures.find(({ check }) => counted.has(check))!
  const { result } = yield* runWithHolds('attempt', holds)
  const check = result.checks.find(({ name }) => name === failure.check)!
  return { race: { holds, check }, summary: search.summary }
}
