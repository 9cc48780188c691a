/** Executes the runs of an experiment. None is listed, so the list of runs reveals no solution. */

import { useEffect } from 'react'
import type { ExperimentRun, JudgedRun } from '../../../app/judge/experiment-runs.ts'
import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import type { Experiment } from '../../base/store/code-tab.ts'
import { findDraft } from '../../base/store/experiment-draft.ts'
import { labStore } from '../../base/store/lab.ts'
import type { RunRequest } from '../../base/store/run-request.ts'
import { getRunCacheKey } from '../../base/store/run-settings.ts'
import { getActiveDescription } from '../../base/store/workspaces.ts'
import type { HiddenRunOptions } from '../../workspace/current-run/execute-hidden-run.ts'
import { executeHiddenRun } from '../../workspace/current-run/execute-hidden-run.ts'
import type { FinishedRun } from '../../workspace/current-run/run-state.ts'
import { getRunVerdict } from '../../workspace/current-run/run-verdict.ts'
import { findCachedRun } from '../../workspace/run-history/background-runs.ts'
import { toChartRun } from '../instruments/charts/use-run-charts.ts'
import { planFurtherRun } from './plan-trials.ts'

/** The runs of each experiment's suggested code, by their cache keys. */
const suggestedRuns = new WeakMap<Experiment, Map<string, FinishedRun>>()

function getSuggestedRuns(experiment: Experiment): Map<string, FinishedRun> {
  if (!suggestedRuns.has(experiment)) suggestedRuns.set(experiment, new Map())
  return suggestedRuns.get(experiment)!
}

const getSuggestedRequest = ({ request, code }: Experiment): RunRequest => ({ ...request, code })

/** Throws if the run has no result. It adds the run to `known`. */
async function execute(
  request: RunRequest,
  known: Map<string, FinishedRun>,
  options: HiddenRunOptions,
): Promise<FinishedRun> {
  options.signal?.throwIfAborted()
  const key = getRunCacheKey(request)
  const cached = known.get(key) ?? findCachedRun(request)
  if (cached) return cached
  const outcome = await executeHiddenRun(request, options)
  if (outcome.status === 'superseded') throw new Error('The run was stopped.')
  if (outcome.status !== 'finished') throw new Error(outcome.problem.message)
  if (getRunVerdict(outcome.result) !== 'aborted') known.set(key, outcome.run)
  return outcome.run
}

export const addHolds = (request: RunRequest, holds: readonly Fault[]): RunRequest => ({
  ...request,
  faults: [...request.faults, ...holds],
})

/** The runner throws if a run does not complete, unless it is part of the search for races. */
export function createExperimentRunner(
  experiment: Experiment,
  attempt: RunRequest,
  signal: AbortSignal,
): (run: ExperimentRun) => Promise<JudgedRun> {
  const suggested = getSuggestedRequest(experiment)
  const requests = { original: experiment.request, suggested, attempt }
  /** Several orders of the search begin from the run with one hold. */
  const shifted = new Map<string, FinishedRun>()
  const start = ({ code, further, holds }: ExperimentRun): Promise<FinishedRun> => {
    const own = requests[code]
    if (holds)
      return execute(addHolds(own, holds), holds.length === 1 ? shifted : new Map(), { signal })
    const known = code === 'suggested' ? getSuggestedRuns(experiment) : new Map()
    return execute(further ? planFurtherRun(own, further).request : own, known, { signal })
  }
  return async (planned) => {
    const run = await start(planned)
    const result = run.result!
    if (!planned.holds && getRunVerdict(result) === 'aborted')
      throw new Error(result.error?.message)
    return { ...toChartRun(run), result }
  }
}

/** Executes the further runs of the suggested code while the learner types an answer. */
export function usePreparedSuggestion(experiment: Experiment | undefined, isTyping: boolean): void {
  useEffect(() => {
    const state = labStore.get()
    if (!isTyping || !experiment?.suggestion.expected || !findDraft(experiment, state.workspace))
      return
    const others = (getActiveDescription(state)?.scenarios ?? [])
      .filter(({ id }) => id !== experiment.request.scenario)
      .map(({ id }) => ({ scenario: id, faults: [] }))
    const preparation = new AbortController()
    const options = { signal: preparation.signal, isBackground: true }
    const prepare = async (): Promise<void> => {
      for (const further of [...(experiment.suggestion.furtherRuns ?? []), ...others]) {
        const { request } = planFurtherRun(getSuggestedRequest(experiment), further)
        await execute(request, getSuggestedRuns(experiment), options)
      }
    }
    // A failure is left to the check.
    prepare().catch(() => {})
    return () => preparation.abort()
  }, [experiment, isTyping])
}
