/** Claims over several runs: whether the numbers of their runs bear them out. */

import type { ComparisonResult, MeasuredRun } from '../../protocol/sweep.ts'
import type { ComparedRun, LabSpec, NamedComparison } from '../../sdk/orrery.d.ts'
import { grouped } from '../../trace/text/format-value.ts'
import { freshTurns } from '../loop-budget.ts'
import { faultOf } from './evaluate-check.ts'

/** Judges one on one seed; `missing` says why a number could not be had. */
export function judgeComparison(
  { name, unit = '', holds }: NamedComparison,
  runs: readonly MeasuredRun[],
  missing: string | null,
): ComparisonResult {
  const result = { name, unit, runs, seeds: 1 }
  const without = (because: string) => {
    return { ...result, judged: false, held: false, because, failed: 0 }
  }
  if (missing !== null) return without(missing)
  freshTurns()
  try {
    const held = holds(Object.fromEntries(runs.map((run) => [run.name, run.value]))) === true
    const numbers = runs.map((run) => `${run.name} ${grouped(run.value)}`).join(', ')
    const because = `${numbers} ${unit}`.trimEnd()
    return { ...result, judged: true, held, because, failed: held ? 0 : 1 }
  } catch (error) {
    return without(faultOf(error))
  }
}

/** What is wrong with the runs that one is about, in a sentence; '' if they are runs of the lab. */
export function wrongRuns(spec: LabSpec, { name, runs, seeds = 1 }: NamedComparison): string {
  const wrong = (what: string) => `The comparison '${name}' ${what}`
  if (!Number.isSafeInteger(seeds) || seeds < 1) {
    return wrong(`needs a whole number of seeds, not ${seeds}`)
  }
  for (const { scenario, knobs = {} } of Object.values<ComparedRun>(runs)) {
    if (scenario !== undefined && spec.scenarios[scenario] === undefined) {
      return wrong(`has a run of '${scenario}', which is no scenario`)
    }
    const unknown = Object.keys(knobs).find((knob) => spec.knobs?.[knob] === undefined)
    if (unknown !== undefined) return wrong(`sets '${unknown}', which is no knob`)
  }
  return ''
}
