/** Verifies that the reference solution keeps its invariants under one additional fault. */

import { patternVariantId } from '../../../model/lab/lab-files.ts'
import { formatList } from '../../../model/lab/name-suggestions.ts'
import {
  type FaultVerificationResult,
  type VerificationFailure,
  type VerificationRun,
  type VerificationRunResult,
  verifiedFaultKinds,
} from '../../../model/protocol/fault-verification-types.ts'
import type { LabDescription } from '../../../model/protocol/lab-description.ts'
import type { SweepWarning } from '../../../model/protocol/sweep-types.ts'
import { isInvariant } from '../../../model/protocol/system-description.ts'
import { groupBy } from '../../../model/trace/collections.ts'
import { getServiceOfInstance } from '../../../model/trace/fault-target-names.ts'
import { formatCount, pluralize } from '../../../model/trace/text/format-value.ts'
import type { Finding, VerificationContext, VerificationPart } from '../verification-part.ts'
import { getFailureKey } from './outcome-failures.ts'
import {
  builtinCheckTitles,
  listFaultTargets,
  UntoleratedFaultMatcher,
} from './untolerated-faults.ts'
import { verifyRaces } from './verify-races.ts'

interface FailedRun {
  readonly run: VerificationRunResult
  readonly failure: VerificationFailure
}

export const faultsPart: VerificationPart = {
  id: 'faults',
  title: 'Faults',
  async verify(context) {
    const { description, sample, scenario = null } = context
    const variant = context.variant ?? patternVariantId
    const isReference = variant === patternVariantId
    const selection = { sample, scenario }
    const spec = { mode: 'seeds', seeds: 1, verification: selection } as const
    const result = await context.sweep(spec)
    const { verification = { plannedRuns: 0, omissions: [], runs: [] }, warnings = [] } = result
    const { races, failedRuns, error } = await verifyRaces(context, spec, result)
    const { runs, plannedRuns } = verification
    const matcher = new UntoleratedFaultMatcher(description)
    const failed = [...runs, ...failedRuns].flatMap((run) =>
      run.failures.map((failure) => ({ run, failure })),
    )
    const unexcused = failed.filter(({ run, failure }) => !matcher.excuses(run, failure))
    const isComplete =
      error === null &&
      scenario === null &&
      countPlannedRuns(runs) === plannedRuns &&
      (sample === null || verification.omissions.length === 0)
    return {
      findings: [
        ...groupFailures(unexcused).map((found) => (isReference ? found : { ...found, variant })),
        ...matcher.findUnknownReferences(),
        ...(result.verification?.unusedCpuCosts ?? []).map((message) => ({
          code: 'unused-cpu-cost',
          title: 'A CPU cost is never charged',
          message,
        })),
        // The declarations describe the reference solution, so another variant need not use them.
        ...(isComplete && isReference ? matcher.findUnusedDeclarations() : []),
      ],
      warnings: [...findRoleWarnings(description), ...warnings.map(formatRunWarning)],
      tried: [
        ...describeTried(context, runs, failed.length - unexcused.length),
        ...(races?.runs ? [`${pluralize(races.runs, 'run')} had overlapping transactions.`] : []),
      ],
      notTried: [
        ...(races?.untested ? [races.untested.message] : []),
        ...describeNotTried(context, verification, isComplete),
      ],
      ...(races && { races }),
      skipped: false,
      error,
    }
  },
}

const unique = <T>(items: readonly T[]): T[] => [...new Set(items)]
const countPlannedRuns = (runs: readonly VerificationRunResult[]) =>
  runs.filter(({ isBaseline }) => !isBaseline).length

const formatRunWarning = ({ file, line, message, runs }: SweepWarning): string =>
  `${file}:${line}: ${message} (${pluralize(runs, 'run')})`

/** Describes a run without its times and instance numbers, so that similar runs are grouped. */
function describeCause({ fault, knobs, overlaps }: VerificationRun): string {
  if (overlaps !== undefined) return 'overlapping transactions'
  const [knob] = Object.entries(knobs)
  if (fault === null) return knob === undefined ? 'no additional fault' : `parameter ${knob[0]}`
  const [a, b] = listFaultTargets(fault).map(getServiceOfInstance)
  const preposition = fault.kind === 'partition' ? `between ${a} and` : `from ${a} to`
  const subject = b === undefined ? `of ${a}` : `${preposition} ${b}`
  const isPermanent = fault.kind === 'crash' && fault.restartAfterMs === undefined
  const kind = isPermanent ? 'permanent crash' : fault.kind
  return `${kind} ${subject}${knob === undefined ? '' : ` with ${knob.join('=')}`}`
}

function formatTitle(failure: VerificationFailure): string {
  if (failure.type === 'builtin') {
    const location = failure.location === undefined ? '' : ` in ${failure.location}`
    return `${builtinCheckTitles[failure.check]}${location} (${failure.check})`
  }
  const problem = failure.type === 'invariant' ? 'fails' : 'cannot be evaluated'
  return `The invariant "${failure.check}" ${problem}`
}

/** Returns one finding for each combination of a problem and a cause. */
function groupFailures(failed: readonly FailedRun[]): Finding[] {
  const problems = groupBy(failed, ({ failure }) => getFailureKey(failure))
  return [...problems.values()].flatMap((ofProblem) =>
    [...groupBy(ofProblem, ({ run }) => describeCause(run))].map(([cause, group]) => {
      const { run, failure } = group[0]!
      const { scenario, seed, knobs, fault, overlaps } = run
      return {
        code: failure.type === 'builtin' ? failure.check : failure.type,
        title: formatTitle(failure),
        message: failure.message,
        example: { scenario, seed, knobs, fault, ...(overlaps && { overlaps }) },
        occurrences: {
          cause,
          runs: group.length,
          scenarios: unique(group.map((entry) => entry.run.scenario)),
        },
      }
    }),
  )
}

function findRoleWarnings({ checks }: LabDescription): string[] {
  const warnings: string[] = []
  const names = checks
    .filter(({ kind, role }) => kind !== 'sometimes' && role === undefined)
    .map(({ name }) => `"${name}"`)
  if (names.length > 0) {
    warnings.push(
      `These checks have no role, so they count as invariants: ${formatList(names)}. ` +
        "Set role to 'invariant', 'performance', or 'demonstration' in their options.",
    )
  }
  if (!checks.some(isInvariant))
    warnings.push('The lab has no invariant, so only the built-in checks were evaluated.')
  return warnings
}

function describeTried(
  { description: { checks }, variant }: VerificationContext,
  runs: readonly VerificationRunResult[],
  excusedCount: number,
): string[] {
  if (runs.length === 0) return []
  const scenarios = formatList(unique(runs.map(({ scenario }) => scenario)))
  const invariants = pluralize(checks.filter(isInvariant).length, 'invariant')
  const code = variant ? `the variant ${variant}` : 'the reference solution'
  const lines = [
    `${pluralize(runs.length, 'run')} of ${code} in ${scenarios} tested ` +
      `${invariants} and the built-in checks.`,
  ]
  const faults = runs.flatMap(({ fault, isFaultIdle }) => (fault && !isFaultIdle ? [fault] : []))
  for (const kind of verifiedFaultKinds) {
    const ofKind = faults.filter((fault) => fault.kind === kind)
    if (ofKind.length === 0) continue
    const targets = formatList(unique(ofKind.flatMap(listFaultTargets)).sort())
    lines.push(`${pluralize(ofKind.length, `${kind} fault`)} affected ${targets}.`)
  }
  const settings = runs.flatMap(({ knobs }) => Object.entries(knobs))
  for (const [id, entries] of groupBy(settings, ([knob]) => knob)) {
    const values = formatList(unique(entries.map(([, value]) => String(value))))
    lines.push(`The parameter ${id} was set to ${values}.`)
  }
  if (excusedCount > 0)
    lines.push(`The declarations in lab.ts excused ${pluralize(excusedCount, 'failure')}.`)
  return lines
}

function describeNotTried(
  { description, sample, shard }: VerificationContext,
  { runs, plannedRuns, omissions }: FaultVerificationResult,
  isComplete: boolean,
): string[] {
  const lines = [...omissions]
  const omitted = plannedRuns - countPlannedRuns(runs)
  if (omitted > 0) {
    const unsampled = shard === undefined ? 'The verification ended before' : 'This shard omitted'
    const reason = sample === null ? unsampled : 'The sample omitted'
    lines.push(`${reason} ${formatCount(omitted)} of the ${formatCount(plannedRuns)} planned runs.`)
  }
  if (!isComplete && description.untoleratedFaults !== undefined)
    lines.push('Declarations that excuse nothing are reported only after a complete verification.')
  const idle = runs.filter(({ isFaultIdle }) => isFaultIdle).length
  if (idle > 0) lines.push(`In ${pluralize(idle, 'run')}, the additional fault did not trigger.`)
  const skipped = runs.flatMap(({ skippedChecks }) => skippedChecks)
  for (const [check, { length }] of groupBy(skipped, String))
    lines.push(`In ${pluralize(length, 'run')}, there was too little data for the check ${check}.`)
  const others = description.checks.filter((check) => !isInvariant(check)).length
  if (others > 0)
    lines.push(`${pluralize(others, 'performance or demonstration check')} did not count.`)
  lines.push(
    'No run had two additional faults, a dropped message, a lost disk, a fault during startup or ' +
      'at the very end, a paused broker, or a partitioned database.',
    "Faults used only each scenario's own seed and numeric parameter values.",
  )
  return lines
}
