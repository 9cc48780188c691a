import type { LabFiles } from '../../../app/model/protocol/run-types.ts'
import { PatchError } from '../../../app/simulation/judging/exercise/parse-patch.ts'
import { InvalidLabError } from '../resolve-run-arguments.ts'

/** Runs an operation, and reports a patch that does not apply as an error in the lab. */
export function reportPatchErrors<T>(lab: LabFiles, operation: () => T): T {
  try {
    return operation()
  } catch (error) {
    if (!(error instanceof PatchError)) throw error
    const { message, file, line } = error
    throw new InvalidLabError({ code: 'lab', message, file, line }, lab)
  }
}
