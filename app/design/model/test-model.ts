/** Judges each trial of a model separately, so that one broken promise does not hide the others. */
import type { Challenge, DesignFiles } from '../challenge/challenge-library.ts'
import type { DesignRun } from '../challenge/design-run.ts'
import { executeInOrder } from '../challenge/execute-in-order.ts'
import { type JudgingHost, judgeDesign } from '../challenge/judge-design.ts'
import { objectiveIds } from '../challenge/list-requirements.ts'
import type { DesignVerdict, RequirementResult } from '../challenge/verdict-types.ts'
import type { BoardDesign } from '../diagnosis/board-design.ts'
import { explainRun, type RunExplanation } from '../diagnosis/explain-run.ts'
import type { ProbedStep } from '../diagnosis/observe-probe.ts'
import type { SystemModel } from '../vocabulary/model-types.ts'
import { planTest } from './compile-model.ts'
import { findFirstChange, type ModelPromise } from './model-promises.ts'
import type { ModelTrial } from './plan-trials.ts'
import type { ModelPlan } from './plan-types.ts'
import { promiseTexts } from './promise-texts.ts'
import type { ModelTestResult, TestedPromise } from './test-types.ts'

export interface ModelTestRequest {
  readonly challenge: Challenge
  readonly model: SystemModel
  readonly files: DesignFiles
  /** Absent if the learner has continued in code. */
  readonly drawn?: BoardDesign | undefined
  /** Restricts the test to some trials. */
  readonly trials?: readonly string[]
}

interface Outcome extends ModelTrial {
  readonly verdict: DesignVerdict
  /** The run that failed, or the run of the normal traffic. */
  readonly run: DesignRun | undefined
  /** The number of user actions in the measured traffic. */
  readonly requests: number
}

/** Explains the failure of one requirement. */
type Explain = (run: DesignRun, id: string) => RunExplanation

export async function testModel(
  request: ModelTestRequest,
  host: JudgingHost,
): Promise<ModelTestResult> {
  const { model, drawn } = request
  const { plan, promises, trials, untested } = planTest(model)
  const selected = trials.filter(({ id, isNeeded }) => {
    if (request.trials) return request.trials.includes(id)
    const isOff = id !== 'normal' && untested.has(id)
    return !isOff && (!drawn || !isNeeded || isNeeded(drawn.board))
  })
  let done = 0
  const tasks = selected.map((item) => () => {
    host.onProgress?.({ done, total: selected.length, title: item.trial.title })
    return { done: judgeTrial(request, item, host).finally(() => done++), stop() {} }
  })
  const hasError = ({ verdict }: Outcome) => verdict.error !== undefined
  const outcomes = await executeInOrder(tasks, host.processes ?? 1, hasError)
  const error = outcomes.find(hasError)?.verdict.error
  const explain: Explain = (run, id) => {
    const probed = findProbedStep(
      plan,
      promises.find((promise) => promise.id === id),
    )
    return explainRun(keepCheck(run, id), drawn, probed)
  }
  const results = promises.map((promise): TestedPromise => {
    const { id, name, isOff } = promise
    const probes = countProbes(promise, outcomes)
    const broken = isOff ? undefined : findBreach(promise, outcomes, explain)
    if (broken) return { id, name, status: 'broken', probes, ...broken }
    const reason = untested.get(id) ?? (error && 'The design did not run to the end.')
    const gap = reason ? { reason } : findGap(request, promise, outcomes, probes)
    return { id, name, status: gap ? 'untested' : 'held', probes, ...gap }
  })
  const normal = outcomes.find(({ id }) => id === 'normal')?.run
  const first = results.find(({ breach }) => breach)?.breach?.trial
  const decisive = outcomes.find(({ id }) => id === first)?.run ?? normal
  if (decisive) host.onDecisiveRun?.(decisive)
  const warnings = outcomes.flatMap(({ verdict }) => verdict.warnings ?? [])
  return {
    passed: !error && first === undefined,
    promises: results,
    scale: plan.scale,
    bill: outcomes[0]?.verdict.bill ?? null,
    ...(normal && { measurements: explain(normal, '').measurements }),
    warnings: [...new Map(warnings.map((item) => [`${item.file} ${item.line}`, item])).values()],
    runs: outcomes.reduce((sum, { verdict }) => sum + verdict.runs, 0),
    ...(error && { error }),
  }
}

async function judgeTrial(
  { challenge, files }: ModelTestRequest,
  item: ModelTrial,
  host: JudgingHost,
): Promise<Outcome> {
  const { spec } = challenge
  // With one trial in the stage, the judge reports that trial's run even if it passes.
  const stages = [{ ...spec.stages[0]!, trials: [item.id] }]
  const subject = { challenge: { ...challenge, spec: { ...spec, stages } }, files, stage: 1 }
  let run: DesignRun | undefined
  let requests = 0
  const verdict = await judgeDesign(
    { ...subject, practice: { trials: [item.id], seed: 1 }, omitsRaceRuns: true },
    {
      async run(...parameters) {
        const report = await host.run(...parameters)
        requests += report.result.metrics['users.measuredRequests']?.count ?? 0
        return report
      },
      onDecisiveRun(decisive) {
        run = decisive
      },
    },
  )
  const isKept = !verdict.passed || item.id === 'normal'
  return { ...item, verdict, requests, run: isKept ? run : undefined }
}

function countProbes({ id }: ModelPromise, outcomes: readonly Outcome[]): number {
  const count = (outcome: Outcome) =>
    outcome.id === id
      ? outcome.requests
      : (outcome.verdict.promises?.find((item) => item.id === id)?.probes ?? 0)
  return outcomes.reduce((sum, outcome) => sum + count(outcome), 0)
}

function findProbedStep(plan: ModelPlan, promise?: ModelPromise): ProbedStep | undefined {
  const aspect = promise?.aspect
  if (aspect === undefined || aspect === 'fresh' || aspect === 'served') return undefined
  const operation = plan.operations.find(({ id }) => id === promise!.operation)!
  const { name, table, caller, verb } = operation.steps.find(({ id }) => id === promise!.step)!
  const first = verb === 'store' ? undefined : findFirstChange(operation)
  const others = new Set([operation.steps[caller ?? -1]?.name, first?.name])
  const callers = [...others].flatMap((other) => (other && other !== name ? other : []))
  return { operation: operation.name, routes: [name, ...callers], table, aspect }
}

function keepCheck(run: DesignRun, id: string): DesignRun {
  const { report } = run
  const checks = report.result.checks.filter((check) => check.held || check.id === id)
  return { ...run, report: { ...report, result: { ...report.result, checks } } }
}

function findBreach(
  { id, kind }: ModelPromise,
  outcomes: readonly Outcome[],
  explain: Explain,
): Pick<TestedPromise, 'reason' | 'breach'> | undefined {
  // A promise's own trial explains it best. The others have the fewest faults first.
  const rank = (item: Outcome) => Number(item.id !== id)
  for (const outcome of outcomes.toSorted((a, b) => rank(a) - rank(b))) {
    const { verdict, run, objective } = outcome
    const failed = verdict.requirements.filter(({ status }) => status === 'failed')
    const isObjective = (item: RequirementResult) => objectiveIds.includes(item.id)
    // Work that a lost zone leaves undone also breaks the promise about that zone.
    const isLostWithZone = (item: RequirementResult) =>
      outcome.id === 'zone' &&
      !outcomes.some(
        (other) =>
          other !== outcome &&
          other.verdict.requirements.some((r) => r.id === item.id && r.status === 'failed'),
      )
    const own =
      objective === id
        ? (failed.find(isObjective) ?? failed.find(isLostWithZone))
        : failed.find((item) => item.id === id)
    if (own === undefined || run === undefined) continue
    const requirements = verdict.requirements.filter((r) => r === own || !failed.includes(r))
    const moment = own.moment!
    const breach = {
      ...explain(run, own.id),
      ...{ trial: outcome.id, moment, verdict: { ...verdict, requirements } },
      title: run.design.scenarios.find((scenario) => scenario.id === moment.scenario)!.title,
      lab: verdict.bottleneck && isObjective(own) ? own.lab : promiseTexts[kind].lab,
    }
    return { reason: own.reason!, breach }
  }
  return undefined
}

/** A promise has held only if all of its probes ran. */
function findGap(
  { challenge: { spec } }: ModelTestRequest,
  { id }: ModelPromise,
  outcomes: readonly Outcome[],
  probes: number,
): Pick<TestedPromise, 'reason' | 'remedy'> | undefined {
  const writes = spec.promises!.filter((item) => item.id === id).map(({ write }) => write)
  for (const { trial, verdict } of outcomes) {
    if (!trial.probedWrites?.some((write) => writes.includes(write))) continue
    const skipped = verdict.requirements.find(({ remedy }) => remedy)
    if (skipped) return { reason: skipped.reason!, remedy: skipped.remedy }
    if (verdict.omittedProbes)
      return { reason: 'The operation has more effects than one trial can crash. Use fewer parts.' }
  }
  if (probes > 0) return undefined
  return { reason: 'No probe got far enough to check it. Repair the broken promises first.' }
}
