/** The plan of "Try the other scenarios": it finds the problems that an edit has caused there. */
import type { Plan } from './plan.ts'

export interface TrialProblem {
  readonly id: string
  readonly kind: 'failed' | 'unevaluated' | 'error'
  readonly text: string
}

/** A problem is not new if the original code has it too. */
export type ScenarioProblem = TrialProblem & { readonly isNew: boolean }

/** The result of a run is its list of problems. Returns null if the edited code has none. */
export function* planOtherScenario<Run>(
  edited: Run,
  original: Run | null,
): Plan<Run, readonly TrialProblem[], ScenarioProblem | null> {
  const problems = yield { run: edited, upcoming: [] }
  if (problems[0] === undefined) return null
  // Many scenarios exist to show a failure, which the edit has not caused.
  const known = original === null ? [] : yield { run: original, upcoming: [] }
  const added = problems.find(
    ({ id, kind }) => !known.some((it) => it.id === id && it.kind === kind),
  )
  return { ...(added ?? problems[0]), isNew: added !== undefined }
}
