/** Defines what the main process needs from every kind of code that the user edits. */
import type { FileHashes } from '../../../app/content/rebase/hash-starting-code.ts'
import type { ApiHandlers } from '../../../app/contract/dispatcher.ts'
import { OrreryError } from '../../../app/contract/errors.ts'
import type { LabFileMap } from '../../../app/model/lab/lab-files.ts'
import type { ExerciseSubmission } from '../../../app/model/protocol/exercise-types.ts'
import { codeFileNameSchema } from '../../../app/model/protocol/input-schemas.ts'
import { selectInputSettings } from '../../../app/model/protocol/input-settings.ts'
import type { RunSpec } from '../../../app/model/protocol/run-types.ts'
import type { ConsentManager } from '../../consent/consent.ts'
import type { UserFiles } from '../../storage/user-files.ts'
import type { LabRepository } from '../lab-repository.ts'
import type { ReleasedStartingCode } from '../released-starting-code.ts'

/** A folder of the user's edits, together with the code that those edits overlay. */
export interface Workspace {
  /** The name under which {@link UserFiles} stores the edits. */
  readonly name: string
  /** Returns the code that the edits overlay. */
  getBaseFiles(): LabFileMap
  /**
   * Returns the code that the user starts from, or null if the variant is not known. `origin` is
   * the variant of edits for which none is recorded yet.
   */
  getStartingPoint(origin?: string): StartingPoint | null
  readEdits(): Promise<LabFileMap>
  /** Throws `consent` if the stored lab or the stored edits are not approved. */
  readApprovedEdits(): Promise<LabFileMap>
  /** Must be called before an edit is saved. Throws if the workspace does not accept the file. */
  beforeSave(file: string, text: string): void
  /** Builds an exercise submission from a complete set of edits. */
  createSubmission(exercise: string, edits: LabFileMap): ExerciseSubmission
}

export interface StartingPoint {
  readonly files: LabFileMap
  /** The hashes of these files in 0.9.0. Undefined if that release did not have the workspace. */
  readonly releasedHashes: FileHashes | undefined
}

export interface WorkspaceContext {
  readonly catalogue: LabRepository
  readonly files: UserFiles
  readonly consent: ConsentManager
  readonly released: ReleasedStartingCode
}

/** Returns whether a workspace has a place for a file with this name. */
export function canSaveFile(workspace: Workspace, file: string): boolean {
  try {
    workspace.beforeSave(file, '')
    return codeFileNameSchema.safeParse(file).success
  } catch (error) {
    if (error instanceof OrreryError) return false
    throw error
  }
}

/** The name of the variant that consists of the user's edited files. */
export const userVariantId = 'mine'

/** Whether a variant stands for the code of a workspace, which is in `base` and `code`. */
export const isWorkspaceVariant = (variant: string): boolean =>
  variant === userVariantId || variant === 'starting-code'

/** The parameters that runs and sweeps have in common. */
export type RunParams = Omit<Parameters<ApiHandlers['startRun']>[0], 'history' | 'host'> & {
  readonly services?: readonly string[] | undefined
}

export interface PlannedRun {
  readonly spec: RunSpec
  /** What a replay records, if that differs from the generated lab in `spec`. */
  readonly replaySource?: Pick<RunSpec, 'lab' | 'code'> & { readonly model?: object | undefined }
}

/** Returns the fields of a run specification that do not depend on the workspace. */
export function getRunSettings(params: RunParams): Omit<RunSpec, 'lab' | 'variant'> {
  const { scenario, seed, knobs, faults, withoutScenarioFaults = false } = params
  return { scenario, seed, knobs, faults, ...selectInputSettings(params), withoutScenarioFaults }
}
