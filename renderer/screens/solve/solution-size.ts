import type { ApiResult } from '../../../app/contract/api.ts'

type Hunk = ApiResult<'exerciseSolution'>['changes'][number]

/** Below this difference, the number of new lines describes a solution well enough. */
const minExtraRemovedLines = 4

/** Counts lines of code. `replaced` is 0 unless the solution removes clearly more than it adds. */
export function measureSolution(hunks: readonly Pick<Hunk, 'lines'>[]): {
  written: number
  replaced: number
} {
  const code = hunks
    .flatMap(({ lines }) => lines)
    .filter(({ text }) => !/^\s*(\/\/|\/?\*|$)/.test(text))
  const written = code.filter(({ sign }) => sign === '+').length
  const removed = code.filter(({ sign }) => sign === '-').length
  return { written, replaced: removed - written >= minExtraRemovedLines ? removed : 0 }
}
