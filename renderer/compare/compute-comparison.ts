/** Two finished runs compared, a piece at a time. */
import { type Alignment, aligning } from '../../app/compare/alignment.ts'
import { type CostLine, costTable } from '../../app/compare/cost-table.ts'
import { type Costs, counting } from '../../app/compare/costs.ts'
import { type Divergence, firstDivergence } from '../../app/compare/divergence.ts'
import { firstRequestParting } from '../../app/compare/format-diff.ts'
import type { Params } from '../../app/contract/api.ts'
import type { RunResult } from '../../app/protocol/run.ts'
import type { FinishedRun } from '../current-run/run-state.ts'
import { t } from '../i18n/translate.ts'

/** A run that has ended and can be compared. */
export interface Comparable extends FinishedRun {
  readonly spec: Params<'startRun'>
  readonly result: RunResult
}

/** What a comparison found. */
export interface Found {
  readonly a: Comparable
  readonly b: Comparable
  readonly alignment: Alignment
  readonly divergence: Divergence | null
  /** Line of the first difference in the work for a request; −1 if there is none. */
  readonly requestParting: number
  readonly costs: readonly CostLine[]
  readonly costsOf: { readonly a: Costs; readonly b: Costs }
}

/** Compares; yields now and then, so that a long run does not hold up the window. */
export function* comparing(a: Comparable, b: Comparable): Generator<undefined, Found> {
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

/** What of the schedule differs, so that not all differences come from the code. */
export function scheduleDifferences(a: Params<'startRun'>, b: Params<'startRun'>): string[] {
  const same = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other)
  const found: string[] = []
  if (a.scenario !== b.scenario) found.push(t('compare.anotherScenario'))
  if (a.seed !== b.seed) found.push(t('compare.anotherSeed'))
  if (!same(sorted(a.knobs), sorted(b.knobs))) found.push(t('compare.otherKnobs'))
  const faults = ({ faults, withoutScenarioFaults = false }: Params<'startRun'>) => [
    faults,
    withoutScenarioFaults,
  ]
  if (!same(faults(a), faults(b))) found.push(t('compare.otherFaults'))
  if (a.host !== b.host) found.push(t('compare.anotherHost'))
  return found
}

function sorted(record: Readonly<Record<string, unknown>>) {
  return Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1))
}
