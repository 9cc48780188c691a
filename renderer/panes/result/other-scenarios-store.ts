/** Runs the code of the displayed run in the lab's other scenarios, one at a time. */

import { executePlan } from '../../../app/judge/execute-plan.ts'
import type { ScenarioProblem, TrialProblem } from '../../../app/judge/plan-other-scenarios.ts'
import { planOtherScenario } from '../../../app/judge/plan-other-scenarios.ts'
import { isCheckViolated } from '../../../app/model/protocol/run-types.ts'
import { toSentence } from '../../../app/simulation/judging/exercise/exercise-task.ts'
import type { RunRequest } from '../../base/store/run-request.ts'
import { createStore, useStore } from '../../create-store.ts'
import { executeHiddenRun } from '../../workspace/current-run/execute-hidden-run.ts'
import { listUnevaluatedChecks } from '../../workspace/current-run/run-verdict.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { getOriginalRequest } from '../../workspace/run-history/use-original-run.ts'
import type { PlannedTrial } from './plan-trials.ts'

export interface ScenarioTrial extends PlannedTrial {
  /** Null if the run passed. */
  readonly problem: ScenarioProblem | null
}

export const otherScenariosStore = createStore<{
  /** The request whose code is tried. */
  request: RunRequest | null
  trials: readonly ScenarioTrial[]
  isRunning: boolean
}>({ request: null, trials: [], isRunning: false })

/** Returns whether the code of the displayed run has a new problem in another scenario. */
export function useFailsElsewhere(): boolean {
  const request = useRun((run) => run.runRequest)
  return useStore(
    otherScenariosStore,
    (state) => state.request === request && state.trials.some(({ problem }) => problem?.isNew),
  )
}

let controller = new AbortController()

/** Returns null if the run was stopped. */
async function listProblems(
  request: RunRequest,
  signal: AbortSignal,
): Promise<TrialProblem[] | null> {
  const outcome = await executeHiddenRun(
    { ...request, history: false },
    { signal, isBackground: true },
  )
  if (outcome.status === 'superseded') return null
  const { checks, error } =
    outcome.status === 'finished' ? outcome.result : { checks: [], error: outcome.problem }
  const problems: TrialProblem[] = []
  if (error) problems.push({ id: error.code, kind: 'error', text: error.message })
  for (const { name, id = name } of checks.filter(isCheckViolated))
    problems.push({ id, kind: 'failed', text: toSentence(name) })
  for (const { name, id = name, witness } of listUnevaluatedChecks(checks))
    problems.push({
      id,
      kind: 'unevaluated',
      text: `${toSentence(name)} ${witness?.because ?? ''}`,
    })
  return problems
}

/** Returns null if the trial was stopped. */
async function runTrial(
  { title, request }: PlannedTrial,
  signal: AbortSignal,
): Promise<ScenarioTrial | null> {
  let isStopped = false
  const start = (run: RunRequest) => {
    const done = listProblems(run, signal).then((problems) => {
      isStopped ||= problems === null
      return problems ?? []
    })
    return { done, stop() {} }
  }
  const plan = planOtherScenario(request, getOriginalRequest(request) ?? null)
  const problem = await executePlan(plan, { start }).done
  return isStopped ? null : { title, request, problem }
}

/** Continues after the scenarios that have already been tried for this request. */
export async function tryOtherScenarios(
  request: RunRequest,
  plans: readonly PlannedTrial[],
): Promise<void> {
  controller.abort()
  controller = new AbortController()
  const { signal } = controller
  const state = otherScenariosStore.get()
  let trials = state.request === request ? state.trials : []
  otherScenariosStore.set({ request, trials, isRunning: true })
  for (const plan of plans.slice(trials.length)) {
    // An outage, which repeats the displayed scenario, adds nothing once a problem is known.
    if (plan.request.scenario === request.scenario && trials.some(({ problem }) => problem?.isNew))
      break
    const trial = await runTrial(plan, signal)
    if (trial === null) return
    trials = [...trials, trial]
    otherScenariosStore.set({ trials })
  }
  stopOtherScenarios()
}

export function stopOtherScenarios(): void {
  controller.abort()
  otherScenariosStore.set({ isRunning: false })
}
