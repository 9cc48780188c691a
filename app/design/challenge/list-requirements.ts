/** Converts the checks of a design's runs to requirements. */
import type { CheckResult, RunResult } from '../../model/protocol/run-types.ts'
import type { ChallengeSpec } from './challenge-types.ts'
import type { Overload, RequirementResult, RunMoment } from './verdict-types.ts'

type JudgedResult = RunResult & Pick<RunMoment, 'faults'>

/** The checks about service levels, as opposed to those about correctness. */
export const objectiveIds: readonly string[] = ['availability', 'latency', 'audit']

export function createBudgetRequirement(bill: number, budget: number): RequirementResult {
  const base = { id: 'budget', name: 'The bill is within the budget', trial: null }
  const values = { measured: bill, limit: budget, unit: 'dollars per month' }
  if (bill <= budget) return { ...base, status: 'passed', ...values }
  const reason = `The system costs $${bill} per month, but the budget is $${budget}.`
  return { ...base, status: 'failed', ...values, reason }
}

/** Represents a whole trial that did not run. */
export function createUnevaluatedRequirement(
  { trials }: ChallengeSpec,
  trial: string,
  reason: string,
): RequirementResult {
  const values = { measured: null, limit: null, unit: '' }
  return {
    id: trial,
    name: trials[trial]!.title,
    trial,
    status: 'not-evaluated',
    ...values,
    reason,
  }
}

/** Returns one requirement for each check, with the worst result of the runs. */
export function listTrialRequirements(
  spec: ChallengeSpec,
  trial: string,
  results: readonly JudgedResult[],
  bottleneck: { readonly lab?: string; readonly cache?: string } | null,
  overload?: Overload,
): RequirementResult[] {
  const { remedy, remedies, overlappingTransactions, faults, stall } = spec.trials[trial]!
  // If requests fail without a fault, overload, or concurrency, the cause is a bug in a handler.
  const hasBug =
    !(faults || stall || bottleneck || overlappingTransactions) &&
    results.some(({ checks }) => checks.some(({ id, held }) => id === 'availability' && !held))
  const byReason = Object.entries({
    'must take effect once': 'idempotency',
    ...spec.remediesByReason,
  })
  const chooseLab = ({ id = '', witness }: CheckResult): string | undefined => {
    if (objectiveIds.includes(id)) return hasBug ? undefined : (bottleneck?.lab ?? remedy)
    if (bottleneck?.cache !== undefined) return bottleneck.lab
    const [, lab] = byReason.find(([phrase]) => witness?.because.includes(phrase)) ?? []
    if (lab !== undefined) return lab
    return overlappingTransactions ? remedy : (remedies?.[id] ?? spec.remedies[id] ?? remedy)
  }
  const worst = new Map<string, RequirementResult>()
  for (const result of results) {
    for (const check of result.checks) {
      const requirement = toRequirement(check, result, trial, chooseLab(check))
      const previous = worst.get(requirement.id)
      if (previous === undefined || isWorse(requirement, previous))
        worst.set(requirement.id, requirement)
    }
  }
  // An overload begins before the first request is late.
  return [...worst.values()].map((requirement) => {
    const { id, moment } = requirement
    const isCaused =
      moment && overload && objectiveIds.includes(id) && overload.moment.event < moment.event
    return isCaused ? { ...requirement, moment: overload.moment } : requirement
  })
}

const isWorse = (a: RequirementResult, b: RequirementResult): boolean =>
  b.status !== 'failed' && (a.status === 'failed' || (a.measured ?? 0) > (b.measured ?? 0))

/** A check that throws fails, because only a malformed response can cause that. */
function toRequirement(
  { id = '', name, held, judged, count, witness, measurement }: CheckResult,
  { scenario, seed, faults }: JudgedResult,
  trial: string,
  lab: string | undefined,
): RequirementResult {
  const { value, limit, unit } = measurement ?? { value: count, limit: 0, unit: 'violations' }
  const values = { measured: judged ? value : null, limit, unit }
  if (held) return { id, name, trial, status: 'passed', ...values }
  const reason = judged
    ? witness!.because
    : `A response does not have the form that the brief describes (${witness!.because}).`
  const moment = { scenario, seed, event: witness!.event, ...(faults && { faults }) }
  return { id, name, trial, status: 'failed', ...values, reason, moment, ...(lab && { lab }) }
}
