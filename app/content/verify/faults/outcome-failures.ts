/** Finds the failed invariants and the errors in the outcome of a run. */

import type { VerificationFailure } from '../../../model/protocol/fault-verification-types.ts'
import type { LabDescription } from '../../../model/protocol/lab-description.ts'
import { isInvariant } from '../../../model/protocol/system-description.ts'
import type { FinishedRunOutcome } from '../../../simulation/judging/run-outcome.ts'

/** An `always` or `eventually` check without a role counts as an invariant. */
/** `eventually` checks count only if the fault has healed, because they may need every instance. */
export function findOutcomeFailures(
  { checks, error, uncaught }: Pick<FinishedRunOutcome, 'checks' | 'error' | 'uncaught'>,
  description: LabDescription,
  isHealed: boolean,
): VerificationFailure[] {
  const invariants = description.checks.filter(isInvariant).map(({ name }) => name)
  const failures: VerificationFailure[] = []
  if (error !== null && error.code !== 'uncaught')
    failures.push({ type: 'builtin', check: 'aborted-runs', message: error.message })
  for (const { name, kind, judged, held, witness } of checks) {
    if (held || !invariants.includes(name) || (kind === 'eventually' && !isHealed)) continue
    const type = judged ? 'invariant' : 'unevaluated'
    failures.push({ type, check: name, message: witness?.because ?? '' })
  }
  for (const { file, line, service = 'an unknown service', message } of uncaught) {
    const location = file === undefined ? service : `${file}:${line}`
    failures.push({ type: 'builtin', check: 'uncaught-errors', message, location })
  }
  return failures
}

/** Failures with the same key are the same problem, even if their messages have other numbers. */
export const getFailureKey = (failure: VerificationFailure): string =>
  JSON.stringify([failure.type, failure.check, 'location' in failure ? failure.location : ''])

/** Returns one failure for each problem that is not among the `known` ones. */
export function selectNewFailures(
  failures: readonly VerificationFailure[],
  known: readonly VerificationFailure[],
): VerificationFailure[] {
  const keys = new Set(known.map(getFailureKey))
  return failures.filter((failure) => {
    const key = getFailureKey(failure)
    return !keys.has(key) && keys.add(key)
  })
}
