/** Validates and evaluates comparisons, which are claims about measurements from several runs. */

import { getCheckId } from '../../../model/lab/check-ids.ts'
import type { ComparisonResult, ComparisonRun } from '../../../model/protocol/sweep-types.ts'
import type { ComparedRun, LabSpec, NamedComparison } from '../../../model/sdk/orrery.d.ts'
import { formatCount } from '../../../model/trace/text/format-value.ts'
import { resetLabLoopBudget } from '../../platform/loop-budget.ts'
import { formatCheckException } from './evaluate-check.ts'

/**
 * Evaluates a comparison for one seed. `missing` is the reason why a measurement failed, if any.
 */
export function evaluateComparisonForSeed(
  { id, name, unit = '', holds }: NamedComparison,
  runs: readonly ComparisonRun[],
  missing: string | null,
): ComparisonResult {
  const result = { id: getCheckId({ id, name }), name, unit, runs, seeds: 1 }
  const notEvaluated = (because: string) => {
    return { ...result, judged: false, held: false, because, failed: 0 }
  }
  if (missing !== null) return notEvaluated(missing)
  resetLabLoopBudget()
  try {
    const held = holds(Object.fromEntries(runs.map((run) => [run.name, run.value]))) === true
    const numbers = runs.map((run) => `${run.name} ${formatCount(run.value)}`).join(', ')
    const because = `${numbers} ${unit}`.trimEnd()
    return { ...result, judged: true, held, because, failed: held ? 0 : 1 }
  } catch (error) {
    return notEvaluated(formatCheckException(error))
  }
}

/** Returns an error message if the comparison's run settings are invalid, or an empty string. */
export function validateComparisonRuns(
  spec: LabSpec,
  { name, runs, seeds = 1 }: NamedComparison,
): string {
  const formatError = (problem: string) => `The comparison '${name}' ${problem}`
  if (!Number.isSafeInteger(seeds) || seeds < 1) {
    return formatError(`requires seeds to be a positive integer, but it is ${seeds}.`)
  }
  for (const { scenario, knobs = {} } of Object.values<ComparedRun>(runs)) {
    if (scenario !== undefined && spec.scenarios[scenario] === undefined) {
      return formatError(
        `uses the unknown scenario '${scenario}'. Declare it in lab.ts, or correct the name.`,
      )
    }
    const unknown = Object.keys(knobs).find((knob) => spec.knobs?.[knob] === undefined)
    if (unknown !== undefined)
      return formatError(
        `sets the unknown parameter '${unknown}'. Declare it under knobs in lab.ts, or correct the name.`,
      )
  }
  return ''
}
