/**
 * The plan of an experiment: it decides whether a learner's code does what is asked. It compares
 * runs and never their code, so any change with the same effect is accepted.
 *
 * The code is done if it passes the checks that the suggested code passes, causes each `expect`,
 * and adds no error and few failed requests. The `quantity` and each expected total must change at
 * least 80% as much as with the suggested code, or reach zero if that code does. The total
 * that `limit` names must be at most 50% higher than with the suggested code, and the one that
 * `exact` names must be the same. In each further run, the code must also pass the checks that the
 * suggested code passes there. In the lab's other scenarios, it must cause no new failure. Finally,
 * a short search must find no race that the suggested code lacks.
 */

import type { ChartDefinition } from '../analysis/charts/chart-definition.ts'
import { measureQuantity, nameTotal, type Quantity } from '../analysis/compare/measure-quantity.ts'
import { findNewException, isProgrammingError } from '../analysis/compare/new-exception.ts'
import { type ChangedTotal, listTotals, nameChange } from '../analysis/compare/outcome-changes.ts'
import { listUnhandledOperations } from '../analysis/compare/unhandled-requests.ts'
import type { FurtherRun, NoteSuggestion } from '../content/course/note-panes.ts'
import { containsName } from '../model/lab/name-uses.ts'
import type { ReplacedName } from '../model/lab/replaced-names.ts'
import type { RaceSearchSummary } from '../model/protocol/race-types.ts'
import { type CheckResult, isCheckViolated } from '../model/protocol/run-types.ts'
import type { Fault } from '../model/sdk/orrery.d.ts'
import { tolerateFailures } from '../simulation/judging/exercise/failed-requests.ts'
import type { ExperimentPlan, ExperimentRun, ExperimentRuns, JudgedRun } from './experiment-runs.ts'
import { mapSteps, planInOrder, planRun } from './plan.ts'
import { listBrokenRules, toFailedCheck } from './rules.ts'
import type { ExperimentSystem } from './search-experiment-races.ts'
import { planExperimentSearch } from './search-experiment-races.ts'

/** A reason why an attempt is not done. `value` is absent if the attempt did not record it. */
export type Shortfall =
  | { readonly kind: 'check'; readonly check: CheckResult }
  | { readonly kind: 'error'; readonly message: string }
  /** The attempt has renamed something that the experiment measures, so its value is unknown. */
  | { readonly kind: 'renamed'; readonly rename: ReplacedName }
  | { readonly kind: 'total'; readonly goal: ChangedTotal; readonly value: number | undefined }
  | { readonly kind: 'quantity'; readonly goal: Quantity; readonly value: number | undefined }

type Goal = Pick<NoteSuggestion, 'expected' | 'quantity' | 'isCost' | 'limit' | 'exact'>

/** Equivalent code shifts the random latencies, so it achieves only about the same change. */
const minShareOfChange = 0.8
const chartLabelKeys = ['id', 'title', 'label', 'unit', 'about']
const maxLimitedGrowth = 1.5

const breaksCheck = (expected: readonly string[]): boolean =>
  expected.some((name) => name.endsWith(' fails'))

/** Returns false if an experiment breaks something or only shows a cost. */
export const isRepair = (expected: readonly string[]): boolean =>
  !breaksCheck(expected) &&
  expected.some((name) => / (passes|(failed|timeouts|p50|p99) falls)$/.test(name))

/** Code that fails can look fast or cheap, because it does not do its work. */
export const invalidatesMeasurements = (shortfall: Shortfall): boolean =>
  shortfall.kind === 'total' ? shortfall.goal.measure === 'failed' : shortfall.kind !== 'quantity'

/** Returns whether a shortfall only says that a verdict is missing because of a rename. */
export const isWithheld = (shortfall: Shortfall): boolean =>
  shortfall.kind === 'renamed' || (shortfall.kind === 'check' && shortfall.check.isRenamed === true)

/** Finds a name in a text that the attempt has replaced, although the suggested code keeps it. */
function findRename(text: string, { suggested, attempt }: ExperimentRuns): Shortfall | undefined {
  const intended = (suggested.result.renames ?? []).map(({ name }) => name)
  const rename = attempt.result.renames?.find(
    ({ name }) => !intended.includes(name) && containsName(text, name),
  )
  return rename && { kind: 'renamed', rename }
}

/** If the suggested code leaves no failure, the attempt must not leave any either. */
function reaches({ before, after }: Omit<Quantity, 'unit'>, value: number | undefined): boolean {
  const needed = after === 0 ? 1 : minShareOfChange
  return value !== undefined && (value - before) / (after - before) >= needed
}

function listCheckShortfalls(
  expected: readonly string[],
  runs: Omit<ExperimentRuns, 'original'>,
): Shortfall[] {
  return runs.suggested.result.checks
    .filter((goal) => (goal.judged && goal.held) || expected.includes(nameChange(goal)))
    .flatMap((goal) => {
      const own = runs.attempt.result.checks.find(({ id }) => id === goal.id)
      const check = own ?? { ...goal, judged: false }
      return nameChange(check) === nameChange(goal) ? [] : { kind: 'check' as const, check }
    })
    .sort((a, b) => Number(b.check.judged) - Number(a.check.judged))
}

/** A typing error causes the other shortfalls, or has the expected effect by accident. */
function listErrors({ suggested, attempt }: Omit<ExperimentRuns, 'original'>): Shortfall[] {
  const [uncaught] = suggested.result.uncaught.length === 0 ? attempt.result.uncaught : []
  const caught = findNewException(suggested.trace, attempt.trace, undefined, [])
  const isMistake = caught && isProgrammingError(caught.message)
  const error = uncaught ?? (isMistake ? caught : undefined)
  if (error) return [{ kind: 'error', message: error.message }]
  const toRuledRun = ({ result, trace }: JudgedRun) => ({
    ...result,
    unhandled: listUnhandledOperations(trace),
  })
  const broken = listBrokenRules('experiment', toRuledRun(attempt), toRuledRun(suggested))
  return broken.map((rule) => ({ kind: 'check', check: toFailedCheck(rule) }))
}

/** Returns the reasons why the attempt is not done, with the most direct one first. */
function listShortfalls(
  goal: Goal,
  runs: ExperimentRuns,
  charts: readonly ChartDefinition[],
): Shortfall[] {
  const { original, suggested, attempt } = runs
  const shortfalls = listCheckShortfalls(goal.expected, runs)
  const [goals, totals] = [listTotals(original, suggested), listTotals(original, attempt)]
  if (goal.quantity && !goal.isCost) {
    const quantity = measureQuantity(goal.quantity, [original, suggested], charts, goals)
    const value = measureQuantity(goal.quantity, [original, attempt], charts, totals)?.after
    const { source } = goal.quantity
    const chart =
      typeof source === 'string' ? undefined : charts.find(({ id }) => id === source.chart)
    const renamed = findRename(chart ? listChartNames(chart).join(' ') : String(source), runs)
    if (renamed) shortfalls.push(renamed)
    else if (quantity && !reaches(quantity, value))
      shortfalls.push({ kind: 'quantity', goal: quantity, value })
  }
  for (const total of goals) {
    const value = totals.find((other) => nameTotal(other) === nameTotal(total))?.after
    const isMissed = goal.expected.includes(nameChange(total)) && !reaches(total, value)
    const exceedsLimit =
      nameTotal(total) === goal.limit && (value ?? Infinity) > total.after * maxLimitedGrowth
    const isInexact = nameTotal(total) === goal.exact && value !== total.after
    // Most checks also hold if the code rejects every request.
    const allowedFailures = tolerateFailures(Math.max(total.before, total.after))
    const failsTooOften = total.measure === 'failed' && (value ?? 0) > allowedFailures
    const isTarget =
      goal.expected.includes(nameChange(total)) ||
      [goal.limit, goal.exact].includes(nameTotal(total))
    const renamed = isTarget ? findRename(total.metric, runs) : undefined
    if (renamed) shortfalls.push(renamed)
    else if (isMissed || exceedsLimit || isInexact || failsTooOften)
      shortfalls.push({ kind: 'total', goal: total, value })
  }
  const all = [...listErrors(runs), ...shortfalls]
  return all.sort((a, b) => Number(isWithheld(a)) - Number(isWithheld(b)))
}

/** Lists the values with which a chart selects its data. Its labels select nothing. */
function listChartNames(value: unknown): string[] {
  if (typeof value === 'string') return [value]
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, inner]) =>
    chartLabelKeys.includes(key) ? [] : listChartNames(inner),
  )
}

export interface Judgment {
  /** Empty if the attempt is done. */
  readonly shortfalls: readonly Shortfall[]
  /** The further run that has the shortfalls. Absent if they are those of the note's own run. */
  readonly failedIn?: FurtherRun
  /** Present if the shortfall is a race, which these faults cause in the note's own run. */
  readonly holds?: readonly Fault[]
  /** Present if the search for races has tried an order. */
  readonly raceSearch?: RaceSearchSummary
  /** The note's own run with each code. */
  readonly runs: ExperimentRuns
  readonly runCount: number
}

/** Equivalent code can shift the timing, on which a demonstration or a precondition depends. */
function isFailure(shortfall: Shortfall, { result }: JudgedRun): boolean {
  if (shortfall.kind !== 'check') return true
  const { check } = shortfall
  const isUnevaluated = !check.judged && check.kind !== 'sometimes' && result.checks.includes(check)
  return isUnevaluated || isCheckViolated(check)
}

function planCodes(
  codes: readonly ExperimentRun['code'][],
  further?: FurtherRun,
): ExperimentPlan<JudgedRun[]> {
  const runs = codes.map((code) => ({ code, ...(further && { further }) }))
  return planInOrder(
    runs.map((run) => planRun<ExperimentRun, JudgedRun>(run)),
    () => false,
  )
}

function* judgeFurtherRun(further: FurtherRun, isDeclared: boolean): ExperimentPlan<Shortfall[]> {
  const [suggested, attempt] = yield* planCodes(['suggested', 'attempt'], further)
  const pair = { suggested: suggested!, attempt: attempt! }
  return [...listErrors(pair), ...listCheckShortfalls([], pair)].filter(
    (shortfall) => isDeclared || isFailure(shortfall, pair.attempt),
  )
}

/** Stops at the first run in which the attempt is not done. */
export function* planExperiment(
  goal: Goal & Pick<NoteSuggestion, 'furtherRuns'> & { readonly otherScenarios: readonly string[] },
  charts: readonly ChartDefinition[],
  system: ExperimentSystem,
): ExperimentPlan<Judgment> {
  const others = goal.otherScenarios.map((scenario) => ({ scenario, faults: [] }))
  const furtherRuns = [...goal.furtherRuns, ...others]
  let runs!: ExperimentRuns
  let held: string[] = []
  let runCount = 0
  function* judgeOwnRun(): ExperimentPlan<Shortfall[]> {
    const [suggested, original, attempt] = yield* planCodes(['suggested', 'original', 'attempt'])
    runs = { suggested: suggested!, original: original!, attempt: attempt! }
    // A `sometimes` check is a demonstration, and not a requirement.
    held = runs.attempt.result.checks
      .filter((check) => check.judged && check.held && check.kind !== 'sometimes')
      .map(({ name }) => name)
    return listShortfalls(goal, runs, charts)
  }
  const plans = furtherRuns.map((run) => judgeFurtherRun(run, goal.furtherRuns.includes(run)))
  const judged = planInOrder([judgeOwnRun(), ...plans], (found) => found.length > 0)
  const withProgress = <Outcome>(plan: ExperimentPlan<Outcome>) =>
    mapSteps(plan, (step) => {
      runCount++
      return { ...step, held }
    })
  const outcomes = yield* withProgress(judged)
  const shortfalls = outcomes.at(-1)!
  if (shortfalls.length > 0) {
    const failedIn = furtherRuns[outcomes.length - 2]
    return { shortfalls, ...(failedIn && { failedIn }), runs, runCount }
  }
  if (breaksCheck(goal.expected)) return { shortfalls, runs, runCount }
  const { race, summary } = yield* withProgress(planExperimentSearch(system, runs, outcomes.length))
  if (race === null)
    return { shortfalls, ...(summary.orders > 0 && { raceSearch: summary }), runs, runCount }
  return { shortfalls: [{ kind: 'check', check: race.check }], holds: race.holds, runs, runCount }
}
