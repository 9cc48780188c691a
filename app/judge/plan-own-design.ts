/**
 * The plan of an own design: it judges each trial separately, so that one broken promise does not
 * hide the others.
 */

import type { DesignRun } from '../design/challenge/design-run.ts'
import { listOperationOutcomes } from '../design/challenge/list-operation-outcomes.ts'
import { objectiveIds } from '../design/challenge/list-requirements.ts'
import type { RequirementResult } from '../design/challenge/verdict-types.ts'
import { planTest } from '../design/model/compile-model.ts'
import {
  createExplainer,
  explainIdlePromise,
  findBreach,
  findGap,
  type Outcome,
} from '../design/model/judge-promise.ts'
import { listGaps } from '../design/model/list-gaps.ts'
import type { ModelPromise } from '../design/model/model-promises.ts'
import type { ModelTrial } from '../design/model/plan-trials.ts'
import type { WorkloadPlan } from '../design/model/plan-types.ts'
import type {
  ModelTestRequest,
  ModelTestResult,
  TestedPromise,
} from '../design/model/test-types.ts'
import type { RunSpec } from '../model/protocol/run-types.ts'
import type { PlanStep } from './plan.ts'
import { mapSteps, planInOrder } from './plan.ts'
import type { DesignPlan, JudgingHost } from './plan-design.ts'
import { executeDesignPlan, planDesign } from './plan-design.ts'

export async function testModel(
  request: ModelTestRequest,
  host: JudgingHost,
): Promise<ModelTestResult> {
  const { result, decisive } = await executeDesignPlan(planOwnDesign(request), host)
  if (decisive) host.onDecisiveRun?.(decisive)
  return result
}

function* planOwnDesign(
  request: ModelTestRequest,
): DesignPlan<{ result: ModelTestResult; decisive: DesignRun | undefined }> {
  const { model, drawn } = request
  const { plan, promises, trials, untested } = planTest(model)
  const selected = trials.filter(({ id, isNeeded }) => {
    if (request.trials) return request.trials.includes(id)
    const isOff = id !== 'normal' && untested.has(id)
    return !isOff && (!drawn || !isNeeded || isNeeded(drawn.board))
  })
  const hasError = ({ verdict }: Outcome) => verdict.error !== undefined
  const plans = selected.map((item) => planTrial(request, item))
  const offered = promises.filter(({ id, isOff }) => !isOff && !untested.has(id))
  const finished: Outcome[] = []
  const recordOutcome = (outcome: Outcome): boolean => {
    finished.push(outcome)
    return hasError(outcome)
  }
  const outcomes = yield* mapSteps(planInOrder(plans, recordOutcome), (step) => ({
    ...step,
    held: listHeldPromises(plan, offered, finished),
  }))
  const error = outcomes.find(hasError)?.verdict.error
  const explain = createExplainer(plan, promises, drawn)
  const results = promises.map((promise): TestedPromise => {
    const { id, name, isOff } = promise
    const probes = countProbes(promise, outcomes)
    const broken = isOff ? undefined : findBreach(promise, outcomes, explain)
    if (broken) return { id, name, status: 'broken', probes, ...broken }
    const reason =
      untested.get(id) ??
      (error && 'The design did not run to the end.') ??
      explainIdlePromise(plan, promise, outcomes, drawn === undefined)
    const gap = reason ? { reason } : findGap(request.challenge, promise, outcomes, probes)
    return { id, name, status: gap ? 'untested' : 'held', probes, ...gap }
  })
  const normal = outcomes.find(({ id }) => id === 'normal')?.run
  const first = results.find(({ breach }) => breach)?.breach?.trial
  const decisive = outcomes.find(({ id }) => id === first)?.run ?? normal
  const warnings = outcomes.flatMap(({ verdict }) => verdict.warnings ?? [])
  const result = {
    passed: !error && first === undefined,
    promises: results,
    gaps: listGaps(model, plan),
    scale: plan.scale,
    bill: outcomes[0]?.verdict.bill ?? null,
    ...(normal && { measurements: explain(normal, '', []).measurements }),
    warnings: [...new Map(warnings.map((item) => [`${item.file} ${item.line}`, item])).values()],
    runs: outcomes.reduce((sum, { verdict }) => sum + verdict.runs, 0),
    ...(error && { error }),
  }
  return { result, decisive }
}

function* planTrial({ challenge, files }: ModelTestRequest, item: ModelTrial): DesignPlan<Outcome> {
  const { spec } = challenge
  // With one trial in the stage, the judge reports that trial's run even if it passes.
  const stages = [{ ...spec.stages[0]!, trials: [item.id] }]
  const subject = { challenge: { ...challenge, spec: { ...spec, stages } }, files, stage: 1 }
  const request = { ...subject, practice: { trials: [item.id], seed: 1 }, omitsRaceRuns: true }
  const addTitle = (step: PlanStep<RunSpec>) => ({ ...step, title: item.trial.title })
  const { verdict, decisive, requests } = yield* mapSteps(planDesign(request, true), addTitle)
  const isKept = !verdict.passed || item.id === 'normal'
  const operations = decisive ? listOperationOutcomes(decisive) : new Map<string, boolean>()
  return { ...item, verdict, requests, operations, run: isKept ? decisive : undefined }
}

/** Returns the names of the promises that a probe has tested and that no failure can concern. */
function listHeldPromises(
  plan: WorkloadPlan,
  promises: readonly ModelPromise[],
  outcomes: readonly Outcome[],
): string[] {
  const isDoubted = ({ id }: ModelPromise) =>
    outcomes.some(({ objective, verdict }) => {
      const failed = verdict.requirements.filter(({ status }) => status === 'failed')
      // A lost zone can take the blame for any failure of its trial.
      const isOwn = (item: RequirementResult) => id === 'zone' || objectiveIds.includes(item.id)
      return failed.some((item) => item.id === id || (objective === id && isOwn(item)))
    })
  const isUntested = (item: ModelPromise) =>
    countProbes(item, outcomes) === 0 || explainIdlePromise(plan, item, outcomes, false)
  // The promises of two operations can have the same name.
  const open = promises.filter((item) => isDoubted(item) || isUntested(item))
  return promises.map(({ name }) => name).filter((name) => !open.some((it) => it.name === name))
}

function countProbes({ id }: ModelPromise, outcomes: readonly Outcome[]): number {
  const count = (outcome: Outcome) =>
    outcome.id === id
      ? outcome.requests
      : (outcome.verdict.promises?.find((item) => item.id === id)?.probes ?? 0)
  return outcomes.reduce((sum, outcome) => sum + count(outcome), 0)
}
