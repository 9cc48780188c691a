/** Decides from the outcomes of the trials whether a promise is broken or was not fully tested. */
import type { Challenge } from '../challenge/challenge-library.ts'
import type { Machine } from '../challenge/challenge-types.ts'
import type { DesignRun } from '../challenge/design-run.ts'
import {
  describeFailingOperation,
  listFailingOperations,
  type OperationOutcomes,
} from '../challenge/list-operation-outcomes.ts'
import { objectiveIds } from '../challenge/list-requirements.ts'
import type { DesignVerdict, RequirementResult } from '../challenge/verdict-types.ts'
import type { BoardDesign } from '../diagnosis/board-design.ts'
import { explainRun, type RunExplanation } from '../diagnosis/explain-run.ts'
import type { ProbedStep } from '../diagnosis/observe-probe.ts'
import { toMachinePlace } from '../diagnosis/observe-requests.ts'
import { findUsedRead } from './analyze-steps.ts'
import { findFirstChange, type ModelPromise } from './model-promises.ts'
import type { ModelTrial } from './plan-trials.ts'
import type { PlannedSubject, StepAspect, WorkloadPlan } from './plan-types.ts'
import { promiseTexts } from './promise-texts.ts'
import type { Breach, TestedPromise } from './test-types.ts'

export interface Outcome extends ModelTrial {
  readonly verdict: DesignVerdict
  /** The run that failed, or the run of the normal traffic. */
  readonly run: DesignRun | undefined
  /** The number of user actions in the measured traffic. */
  readonly requests: number
  readonly operations: OperationOutcomes
}

/** Explains the failure of one requirement in a trial that has probed these subjects. */
type Explain = (
  run: DesignRun,
  id: string,
  probed: readonly string[],
) => RunExplanation & Pick<Breach, 'step'>

/** A machine that is this busy has a queue that can still be growing. */
const fullUtilization = 0.98
const refusedEffect = /(req-\d+) was refused, but its step “(.*)” took effect/

export function createExplainer(
  plan: WorkloadPlan,
  promises: readonly ModelPromise[],
  drawn: BoardDesign | undefined,
): Explain {
  return (run, id, probed) => {
    const promise = promises.find((item) => item.id === id)
    const { witness } = run.report.result.checks.find((check) => check.id === id) ?? {}
    // A rule can have a probe for each operation, and its finding names that operation.
    const subjects = plan.subjects.filter(
      ({ name, checks }) => probed.includes(name) && checks[0]!.promise === id,
    )
    const isNamed = ({ operation }: PlannedSubject) =>
      witness?.because?.includes(
        ` ${plan.operations.find((item) => item.id === operation)!.label} `,
      )
    const subject = subjects.find(isNamed) ?? subjects[0]
    const isLimit = promise?.rule?.kind === 'atMost'
    // A limit also breaks if a refused request has an effect, and its finding then names both.
    const [, request, label] = (isLimit && refusedEffect.exec(witness?.because ?? '')) || []
    const { steps = [] } = plan.operations.find((item) => item.id === subject?.operation) ?? {}
    const effect = steps.find((item) => item.label === label)
    const step = promise?.step ?? effect?.id ?? subject?.checks[0]?.step
    const ruleAspect = promise?.rule && (isLimit && !effect ? 'winner' : 'done')
    const found = step && findProbedStep(plan, step, ruleAspect ?? promise?.aspect)
    const probedStep = found ? { ...found, request, isLimit } : undefined
    return { ...explainRun(keepCheck(run, id), drawn, probedStep), step }
  }
}

function findProbedStep(
  plan: WorkloadPlan,
  step: string,
  aspect?: StepAspect,
): ProbedStep | undefined {
  if (aspect === undefined || aspect === 'fresh' || aspect === 'served') return undefined
  const operation = plan.operations.find(({ steps }) => steps.some(({ id }) => id === step))!
  const own = operation.steps.find(({ id }) => id === step)!
  const { name, table, caller, verb } = own
  const first = verb === 'store' ? undefined : findFirstChange(operation)
  const others = new Set([operation.steps[caller ?? -1]?.name, first?.name])
  const callers = [...others].flatMap((other) => (other && other !== name ? other : []))
  const read = findUsedRead(operation, own)?.name
  return {
    operation: operation.name,
    routes: [name, ...callers],
    table,
    read,
    aspect: aspect === 'used' ? 'winner' : aspect,
  }
}

function keepCheck(run: DesignRun, id: string): DesignRun {
  const { report } = run
  const checks = report.result.checks.filter((check) => check.held || check.id === id)
  return { ...run, report: { ...report, result: { ...report.result, checks } } }
}

/** Returns one machine of each part that ran only in the lost zone. */
function listLostParts({ design, spec }: DesignRun): Machine[] {
  const { lostZone } = design.scenarios.find(({ id }) => id === spec.scenario)!
  const machines = design.system.machines.filter(({ kind }) => !/log|replica/.test(kind))
  return machines.filter((machine) => {
    const copies = machines.filter(
      ({ kind, declaredAs }) => kind === machine.kind && declaredAs === machine.declaredAs,
    )
    const zones = new Set(copies.flatMap((copy) => copy.zones))
    return machine === copies[0] && zones.size === 1 && zones.has(lostZone!)
  })
}

const listFailures = ({ verdict }: Outcome): RequirementResult[] =>
  verdict.requirements.filter(({ status }) => status === 'failed')
const isObjective = ({ id }: RequirementResult): boolean => objectiveIds.includes(id)

export function findBreach(
  { id, kind }: ModelPromise,
  outcomes: readonly Outcome[],
  explain: Explain,
): Pick<TestedPromise, 'reason' | 'breach'> | undefined {
  // A promise's own trial explains it best. The others have the fewest faults first.
  const rank = (item: Outcome) => Number(item.id !== id)
  const usual = outcomes.filter((item) => item.id === 'normal').flatMap(listFailures)
  for (const outcome of outcomes.toSorted((a, b) => rank(a) - rank(b))) {
    const { verdict, run, objective } = outcome
    if (run === undefined) continue
    const [failed, lost] = [listFailures(outcome), listLostParts(run)]
    // No part on a route can repair a lost machine, so the zone's promise takes that failure.
    const isLostWithZone = (item: RequirementResult) =>
      lost.length > 0 && usual.every((other) => other.id !== item.id)
    const own =
      objective === id
        ? (failed.find(isObjective) ?? failed.find(isLostWithZone))
        : failed.find((item) => item.id === id && !isLostWithZone(item))
    if (own === undefined) continue
    const requirements = verdict.requirements.filter((r) => r === own || !failed.includes(r))
    const moment = own.moment!
    const breach = {
      ...explain(run, own.id, outcome.trial.probedWrites ?? []),
      ...{ trial: outcome.id, moment, verdict: { ...verdict, requirements } },
      title: run.design.scenarios.find((scenario) => scenario.id === moment.scenario)!.title,
      lab: verdict.bottleneck && isObjective(own) ? own.lab : promiseTexts[kind].lab,
    }
    if (id !== 'zone' || isObjective(own)) return { reason: own.reason!, breach }
    const names = lost.map(({ declaredAs }) => declaredAs).join(' and ')
    const failure = breach.failure && {
      ...breach.failure,
      findings: [],
      places: lost.map(toMachinePlace),
    }
    return {
      reason: `${own.reason} Only the lost zone had ${names}.`,
      breach: { ...breach, failure },
    }
  }
  return undefined
}

/** Explains that a promise observes an operation that has not succeeded in any trial. */
export function explainIdlePromise(
  plan: WorkloadPlan,
  { id, operation, rule }: ModelPromise,
  outcomes: readonly Outcome[],
  isCode: boolean,
): string | undefined {
  const failing = listFailingOperations(outcomes.map(({ operations }) => operations))
  const probed = plan.subjects.filter(({ checks }) => checks.some(({ promise }) => promise === id))
  const observed = [operation, ...probed.map((subject) => subject.operation)]
  const isAboutWholeSystem = operation === undefined && rule === undefined
  const idle = plan.operations.find(
    (item) => failing.includes(item.name) && (isAboutWholeSystem || observed.includes(item.id)),
  )
  if (idle === undefined) return undefined
  const reason = describeFailingOperation(idle.name)
  if (!isCode) return reason
  return `${reason} Your code needs a handler with that name, and it does not follow changes on the whiteboard.`
}

/** A promise has held only if all of its probes ran. */
export function findGap(
  { spec }: Challenge,
  { id }: ModelPromise,
  outcomes: readonly Outcome[],
  probes: number,
): Pick<TestedPromise, 'reason'> | undefined {
  const writes = spec.promises!.filter((item) => item.id === id).map(({ write }) => write)
  for (const { trial, verdict } of outcomes) {
    if (!trial.probedWrites?.some((write) => writes.includes(write))) continue
    if (verdict.omittedProbes)
      return {
        reason: 'The operation has more effects than one scenario can crash. Use fewer parts.',
      }
  }
  const own = outcomes.find((outcome) => outcome.id === id)?.verdict
  const [busiest] = own?.usage[0]?.machines ?? []
  if (busiest && busiest.utilization >= fullUtilization)
    return {
      reason: `The limit held in this short run, but ${busiest.name} was fully busy, so its queue can keep growing. Reduce its load, for example with an index or a cache.`,
    }
  // The trial ends with the first zone in which any promise breaks.
  if (id === 'zone' && own?.passed === false)
    return { reason: 'Another requirement broke during this scenario. Repair that one first.' }
  if (probes > 0) return undefined
  return {
    reason:
      'No probe got far enough to check it, because another requirement broke or every request was refused.',
  }
}
