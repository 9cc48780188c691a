/** Judges the answers that an experiment ships with, for the verification of a course. */

import { formatCostValue } from '../analysis/compare/format-cost.ts'
import { nameTotal } from '../analysis/compare/measure-quantity.ts'
import { nameChange } from '../analysis/compare/outcome-changes.ts'
import { listOtherScenarios } from '../content/course/list-other-scenarios.ts'
import type { LocatedPanes, PanesRunner } from '../content/course/verify-panes.ts'
import { toChartRun, unwrap } from '../content/course/verify-panes.ts'
import type { ResolvedRunReference } from '../content/lesson/resolve-run-reference.ts'
import { resolveRunReference } from '../content/lesson/resolve-run-reference.ts'
import type { LabFileMap } from '../model/lab/lab-files.ts'
import { resolveVariantFiles } from '../model/lab/lab-files.ts'
import type { LabDescription } from '../model/protocol/lab-description.ts'
import { executePlan } from './execute-plan.ts'
import type { ExperimentRun } from './experiment-runs.ts'
import type { Shortfall } from './plan-experiment.ts'
import { planExperiment } from './plan-experiment.ts'

function describeShortfall(shortfall: Shortfall): string {
  if (shortfall.kind === 'check') return nameChange(shortfall.check)
  if (shortfall.kind === 'renamed') return `it renames ${shortfall.rename.name}`
  if (shortfall.kind === 'error') return `it throws "${shortfall.message}"`
  const name = shortfall.kind === 'total' ? nameTotal(shortfall.goal) : 'the quantity'
  const value = shortfall.value === undefined ? 'missing' : formatCostValue(shortfall.value)
  return `${name} is ${value} instead of ${formatCostValue(shortfall.goal.after)}`
}

/** Judges an answer to a note's experiment as the window does, apart from any missing `await`. */
export async function listReasonsNotDone(
  attempt: LabFileMap,
  { panes, charts, code: suggested }: LocatedPanes,
  run: ResolvedRunReference,
  lab: LabDescription,
  files: LabFileMap,
  runner: Pick<PanesRunner, 'run'>,
): Promise<string[]> {
  const codes = { original: {}, suggested, attempt }
  const execute = async ({ code: name, further, holds }: ExperimentRun) => {
    // Without the empty field, the original run is the one that the runner has cached.
    const code = Object.keys(codes[name]).length > 0 ? { code: codes[name] } : {}
    if (further === undefined)
      return toChartRun(await runner.run({ ...run, ...code, ...(holds && { faults: holds }) }))
    const reference = { scenario: further.scenario, variant: run.variant, knobs: {} }
    const other = unwrap(resolveRunReference(reference, lab))
    return toChartRun(await runner.run({ ...other, ...code, faults: further.faults }))
  }
  const otherScenarios = listOtherScenarios(lab, run.scenario, suggested, attempt)
  const original = resolveVariantFiles(files, run.variant)!
  const plan = planExperiment({ ...panes.edit!, otherScenarios }, charts, {
    lab,
    files: {
      original,
      suggested: { ...original, ...suggested },
      attempt: { ...original, ...attempt },
    },
  })
  const start = (planned: ExperimentRun) => ({ done: execute(planned), stop() {} })
  const { shortfalls, failedIn, holds } = await executePlan(plan, { start }).done
  const place = failedIn ? ` in ${failedIn.scenario}` : holds ? ' in a race' : ''
  return shortfalls.map((shortfall) => describeShortfall(shortfall) + place)
}
