import { type Alignment, aligning } from '../../app/compare/alignment.ts'
import { type CostLine, costTable } from '../../app/compare/cost-table.ts'
import { type Costs, counting } from '../../app/compare/costs.ts'
import { type Divergence, firstDivergence } from '../../app/compare/divergence.ts'
import { firstRequestParting } from '../../app/compare/format-diff.ts'
import type { Params } from '../../app/contract/api.ts'
import type { RunResult } from '../../app/protocol/run.ts'
import type { FinishedRun } from '../current-run/run-state.ts'
import { t } from '../i18n/translate.ts'

/** A finished run that has both a request and a result. */
export interface Comparable extends FinishedRun {
  readonly spec: Params<'startRun'>
  readonly result: RunResult
}

/** The result of comparing two runs. */
export interface RunDiff {
  readonly a: Comparable
  readonly b: Comparable
  readonly alignment: Alignment
  readonly divergence: Divergence | null
  /** The line of the first difference within the handling of a request, or −1 if there is none. */
  readonly requestParting: number
  readonly costs: readonly CostLine[]
  readonly costsOf: { readonly a: Costs; readonly b: Costs }
}

/** Compares two runs. The generator yields periodically so that long runs do not block the UI. */
export function* comparing(a: Comparable, b: Comparable): Generator<undefined, RunDiff> {
  const traceA = a.readings.trace
  const traceB = b.readings.trace
  const divergence = firstDivergence(traceA, traceB)
  yield
  const alignment = yield* aligning(traceA, traceB)
  const costsA = yield* counting(traceA, a.result)
  const costsB = yield* counting(traceB, b.result)
  const requestParting = firstRequestParting(alignment)
  const costs = costTable(costsA, costsB)
  const costsOf = { a: costsA, b: costsB }
  return { a, b, alignment, divergence, requestParting, costs, costsOf }
}

/**
 * Lists the schedule settings that differ. If any do, the code is not the only cause of
 * differences.
 */
export function scheduleDifferences(a: Params<'startRun'>, b: Params<'startRun'>): string[] {
  const isEqual = (left: unknown, right: unknown) => JSON.stringify(left) === JSON.stringify(right)
  const differences: string[] = []
  if (a.scenario !== b.scenario) differences.push(t('compare.anotherScenario'))
  if (a.seed !== b.seed) differences.push(t('compare.anotherSeed'))
  if (!isEqual(sortEntries(a.knobs), sortEntries(b.knobs)))
    differences.push(t('compare.otherKnobs'))
  const faults = ({ faults, withoutScenarioFaults = false }: Params<'startRun'>) => [
    faults,
    withoutScenarioFaults,
  ]
  if (!isEqual(faults(a), faults(b))) differences.push(t('compare.otherFaults'))
  if (a.host !== b.host) differences.push(t('compare.anotherHost'))
  return differences
}

function sortEntries(record: Readonly<Record<string, unknown>>) {
  return Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1))
}
