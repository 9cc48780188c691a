/** Finds the missing `await`s that a learner has added to the code that they were given. */
import type { LabFileMap } from '../../model/lab/lab-files.ts'
import type { CodeWarning } from './code-warnings.ts'

/** Compiles `files`, and lists the missing `await`s in those that are named in `checked`. */
export type AwaitFinder = (files: LabFileMap, checked: readonly string[]) => Promise<CodeWarning[]>

/** Each of the `known` warnings cancels one that is the same, apart from its line. */
function subtract(warnings: readonly CodeWarning[], known: readonly CodeWarning[]): CodeWarning[] {
  const remaining = [...warnings]
  for (const { file, message } of known) {
    const index = remaining.findIndex((other) => other.file === file && other.message === message)
    if (index >= 0) remaining.splice(index, 1)
  }
  return remaining
}

/** Lists the missing `await`s of `attempt` that none of the `given` programs has. */
export async function listForgottenAwaits(
  attempt: LabFileMap,
  given: readonly LabFileMap[],
  find: AwaitFinder,
): Promise<CodeWarning[]> {
  const written = Object.keys(attempt).filter((file) =>
    given.every((files) => files[file] !== attempt[file]),
  )
  if (written.length === 0) return []
  const warnings = await find(attempt, written)
  let forgotten = warnings
  for (const files of given) {
    if (forgotten.length === 0) break
    const added = subtract(warnings, await find(files, written))
    forgotten = forgotten.filter((warning) => added.includes(warning))
  }
  return forgotten
}
