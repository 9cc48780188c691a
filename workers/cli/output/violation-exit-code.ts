/** Decides the exit code for `--fail-on-violation`, so that an untested lab cannot pass. */
import { isCheckViolated, type RunResult } from '../../../app/model/protocol/run-types.ts'
import type {
  ComparisonResult,
  SweepResult,
  SweepSpec,
} from '../../../app/model/protocol/sweep-types.ts'
import { pluralize } from '../../../app/model/trace/text/format-value.ts'
import { formatFaultForTerminal } from './format-fault.ts'
import type { Terminal } from './terminal.ts'

/** The reasons why a run or a sweep does not pass. */
export interface Verdict {
  readonly violations: readonly string[]
  /** The reasons why the absence of a violation proves nothing. */
  readonly gaps: readonly string[]
}

const violationExitCode = 3
const inconclusiveExitCode = 4

export const isVerdictExitCode = (code: number): boolean =>
  code === violationExitCode || code === inconclusiveExitCode

const noChecks =
  'No always or eventually check was evaluated. Add one that applies to this scenario to checks.ts.'

const describeFailed = (name: string) => `The check "${name}" failed.`
const describeUnobserved = (name: string) => `The sometimes check "${name}" was not observed.`

/** Evaluates a completed run, and its lab's comparisons if they were requested. */
export function evaluateRun(
  { checks, idleFaults }: Pick<RunResult, 'checks' | 'idleFaults'>,
  hasScenarioFaults: boolean,
  comparisons: readonly ComparisonResult[] = [],
): Verdict {
  const failed = [
    ...checks.filter(isCheckViolated),
    ...comparisons.filter(({ judged, held }) => judged && !held),
  ]
  const gaps = [...checks, ...comparisons]
    .filter(({ judged }) => !judged)
    .map(({ name }) => `The check "${name}" could not be evaluated.`)
  if (comparisons.length === 0 && checks.every(({ kind }) => kind === 'sometimes'))
    gaps.push(noChecks)
  // A `sometimes` check usually describes the effect of the scenario's own faults.
  for (const { name, kind, judged, held } of hasScenarioFaults ? checks : [])
    if (kind === 'sometimes' && judged && !held) gaps.push(describeUnobserved(name))
  for (const fault of idleFaults)
    gaps.push(`A fault did not trigger: ${formatFaultForTerminal(fault)}`)
  return { violations: failed.map(({ name }) => describeFailed(name)), gaps }
}

/** Evaluates a sweep that ended without an error. Its specification must have set `audit`. */
export function evaluateSweep(spec: SweepSpec, result: SweepResult): Verdict {
  const { schedules, unfinished, limited, coverage, audit, comparisons } = result
  const gaps: string[] = []
  if (unfinished !== null)
    gaps.push(`${pluralize(unfinished.count, 'run')} could not be evaluated: ${unfinished.because}`)
  if (comparisons !== undefined) {
    if (comparisons.length === 0) gaps.push('The lab has no comparisons.')
  } else if (schedules === 0) gaps.push('The sweep found no schedule to run.')
  else if (audit === undefined || audit.checkedRuns === 0) gaps.push(noChecks)
  else if (coverage?.faultsPerRun && coverage.faultKinds.tried.length === 0)
    gaps.push('The sweep found no place to inject a fault.')
  else if (spec.mode === 'seeds') {
    if (audit.runsWithIdleFaults === schedules)
      gaps.push('In every run, at least one fault did not trigger.')
    for (const [name, count] of spec.base.withoutScenarioFaults ? [] : audit.observations)
      if (count === 0) gaps.push(describeUnobserved(name))
  }
  // With an explicit --max, and in `mix` mode, the user has asked for a sample.
  if (limited && spec.max === undefined && spec.mode !== 'mix') {
    gaps.push(
      'The sweep reached its default limit before it tried every schedule. Set --max to raise the limit or to accept a sample.',
    )
  }
  if (coverage?.isTraceTruncated)
    gaps.push('The trace reached its size limit, so later events were not tested. Reduce the load.')
  if (coverage?.isRecordIncomplete) gaps.push('A process ended without reporting its runs.')
  return { violations: Object.keys(result.byCheck).map(describeFailed), gaps }
}

/** Returns the reasons why the race tests make a result inconclusive. */
export const listRaceGaps = ({ races }: Pick<SweepResult, 'races'>): string[] =>
  races?.untested ? [races.untested.message] : []

/** Prints the reasons to stderr and returns the exit code. */
export function reportVerdict(terminal: Terminal, { violations, gaps }: Verdict): number {
  for (const line of violations) terminal.printError(terminal.style('red', line))
  if (violations.length > 0) return violationExitCode
  for (const line of gaps) terminal.printError(terminal.style('yellow', `Inconclusive: ${line}`))
  return gaps.length > 0 ? inconclusiveExitCode : 0
}
