/**
 * Chooses the newest revision of a lab that a user's code fits. The results of checks play no part,
 * because a check may have been corrected.
 *
 * For example, an `order.ts` calls `handle('placeOrder', …)`. Revision 4 expects an HTTP server in
 * that file, and revisions 1 to 3 expect this handler, so the code runs in revision 3.
 */
import { type CodeInRevision, compareInterfaces } from './compare-interfaces.ts'
import type { LabRevision } from './lab-revision.ts'
import { findEditedRevision } from './match-records.ts'

export interface CodeCandidate extends LabRevision, CodeInRevision {}

/** A change that the source does not show, such as a new task or a new meaning of a field. */
export interface RecordedChange {
  /** The last revision without the change. */
  readonly afterRevision: number
  /** A clause that says what changed. */
  readonly reason: string
}

export interface CodeMatch<T> {
  readonly chosen: T
  /** A clause that says why the first candidate does not fit. Absent if it was chosen. */
  readonly reason?: string | undefined
  /** An older candidate whose files the code was edited from, and that it fits equally well. */
  readonly source?: T
}

/** The candidates are ordered from newest to oldest. */
export function chooseRevisionByCode<T extends CodeCandidate>(
  candidates: readonly T[],
  code: CodeInRevision['code'],
  changes: readonly RecordedChange[],
): CodeMatch<T> {
  const source = findEditedRevision(candidates, code, candidates[0])
  const namesUndefinedInSource = compareInterfaces(source).undefinedNames

  /** Lists the changes since `source` that affect the code but no handler, import, or parameter. */
  function listLaterChanges(candidate: T, undefinedNames: ReadonlySet<string>): string[] {
    if (candidate.revision <= source.revision) return []
    const builtInNames = compareInterfaces({ ...candidate, code: {} }).undefinedNames
    const fields = [...undefinedNames].filter(
      (name) => !namesUndefinedInSource.has(name) && !builtInNames.has(name),
    )
    const recorded = changes.filter(
      ({ afterRevision }) => source.revision <= afterRevision && afterRevision < candidate.revision,
    )
    return [
      ...recorded.slice(0, 1).map(({ reason }) => reason),
      ...fields.map((name) => `nothing sets the field "${name}"`),
    ]
  }

  const fits = candidates.map((candidate) => {
    const { matches, mismatches, undefinedNames } = compareInterfaces(candidate)
    const problems = [...mismatches, ...listLaterChanges(candidate, undefinedNames)]
    return { candidate, matches, problems }
  })
  const newest = fits[0]!
  let best = newest
  for (const fit of fits) {
    // Code that only lacks something is an unfinished edit, unless it comes from an older revision.
    const isWrittenForIt =
      fit.candidate.revision >= source.revision ||
      [...fit.matches].some((item) => !best.matches.has(item))
    if (isWrittenForIt && fit.problems.length < best.problems.length) best = fit
  }
  const reason = newest.problems.find((problem) => !best.problems.includes(problem))
  const { problems } = fits[candidates.indexOf(source)]!
  const isTie = source.revision < best.candidate.revision && problems.length <= best.problems.length
  return { chosen: best.candidate, reason, ...(isTie && { source }) }
}
