/** Finds all of a lab's files that cannot be used, so that the other checks can do without them. */
import { findSystemOfFile } from '../../../app/model/lab/exercise-systems.ts'
import type { LabFiles } from '../../../app/model/protocol/run-types.ts'
import { buildAnswerCode } from '../../../app/simulation/judging/exercise/exercise-files.ts'
import type { Supervisor } from '../../../app/simulation/supervisor/supervisor.ts'
import { type LabSession, openLabSession } from './lab-session.ts'

export interface UsableLab {
  /** Null if `lab.ts` or `checks.ts` is invalid, because every check needs them. */
  readonly session: LabSession | null
  readonly problems: readonly string[]
  /** The exercises whose answers can all be built. */
  readonly exercises: readonly string[]
}

export async function openUsableLab(supervisor: Supervisor, shipped: LabFiles): Promise<UsableLab> {
  const problems: string[] = []
  const omitted: string[] = []
  let lab = shipped
  // A description names only its first error, so it is repeated without each invalid file.
  for (let { error } = await supervisor.describe(lab); error !== null;) {
    const file = (error.file ?? '').replace(`${lab.id}/`, '')
    problems.push(error.message.includes(file) ? error.message : `${file}: ${error.message}`)
    if (!/^exercises(\.ts$|\/)/.test(file) || omitted.includes(file) || findSystemOfFile(file))
      return { session: null, problems, exercises: [] }
    omitted.push(file)
    const { [file]: _invalid, ...files } = lab.files
    const replacement = file === 'exercises.ts' && { [file]: 'export default []' }
    lab = { ...lab, files: { ...files, ...replacement } }
    error = (await supervisor.describe(lab)).error
  }
  const session = await openLabSession(supervisor, lab)
  const { viewsError, exercises: all } = session.description
  if (viewsError !== undefined) problems.push(viewsError)
  const exercises: string[] = []
  for (const exercise of all) {
    const solution = session.solutions.find((item) => item.exercise === exercise.id)!
    const count = problems.length
    for (const { edits } of [solution, ...solution.alternatives, ...solution.wrong]) {
      try {
        buildAnswerCode(lab.files, exercise, edits)
      } catch (error) {
        problems.push((error as Error).message)
      }
    }
    const lacksFile = omitted.some((file) => file.startsWith(`exercises/${exercise.id}/`))
    if (problems.length === count && !lacksFile) exercises.push(exercise.id)
  }
  return { session, problems, exercises }
}
