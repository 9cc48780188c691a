import type { LabContents } from '../../../app/contract/api.ts'
import { createOrreryError } from '../../../app/contract/errors.ts'
import {
  describeUnusedEdits,
  isUsableEdit,
  type LabFileMap,
  resolveVariantFiles,
} from '../../../app/model/lab/lab-files.ts'
import type { ExerciseSubmission } from '../../../app/model/protocol/exercise-types.ts'
import type { LabDescription } from '../../../app/model/protocol/lab-description.ts'
import type { LabFiles } from '../../../app/model/protocol/run-types.ts'
import { createConsentError } from '../../consent/require-consent.ts'
import type { LoadedLab } from '../lab-folders.ts'
import type { ResolvedLab } from '../resolve-lab.ts'
import {
  getRunSettings,
  isWorkspaceVariant,
  type PlannedRun,
  type RunParams,
  type StartingPoint,
  type Workspace,
  type WorkspaceContext,
} from './workspace.ts'

/** The user's edits of a shipped lab. The other kinds of labs override what differs. */
export class LabWorkspace implements Workspace {
  readonly name: string
  readonly lab: ResolvedLab
  readonly context: WorkspaceContext
  readonly #patternFiles: LabFileMap

  constructor(lab: ResolvedLab, context: WorkspaceContext) {
    this.name = lab.workspace
    this.lab = lab
    this.context = context
    this.#patternFiles = resolveVariantFiles(lab.files.files, 'pattern') ?? {}
  }

  getBaseFiles(): LabFileMap {
    return this.#patternFiles
  }

  getStartingPoint(origin = this.context.files.readOrigin(this.name)): StartingPoint | null {
    const files = origin === undefined ? null : resolveVariantFiles(this.lab.files.files, origin)
    if (origin === undefined || files === null) return null
    return { files, releasedHashes: this.context.released.findVariant(this.lab.id, origin) }
  }

  readEdits(): Promise<LabFileMap> {
    return this.context.files.edits(this.name)
  }

  async readApprovedEdits(): Promise<LabFileMap> {
    const edits = await this.readEdits()
    this.requireConsent(edits)
    return edits
  }

  /** Returns the edits that were imported and are not approved. */
  async readPendingEdits(): Promise<LabFileMap> {
    return this.context.consent.hasPending ? this.#findPendingEdits(await this.readEdits()) : {}
  }

  #findPendingEdits(edits: LabFileMap): LabFileMap {
    const pending = this.context.consent.inspectWorkspace(this.name, edits)
    return filterFiles(pending, (file) => this.acceptsFile(file))
  }

  /** Returns the names of the lab's files and of the edits that are not approved. */
  listPendingFiles(edits: LabFileMap): string[] {
    const inLab = this.context.consent.findPendingInLab(this.lab.files)
    return Object.keys({ ...inLab, ...this.#findPendingEdits(edits) })
  }

  /**
   * Throws `consent` if the stored lab or the stored edits are not approved. The supervisor's own
   * check cannot replace this one, because an unsaved change hides a pending file from it.
   */
  requireConsent(edits: LabFileMap = {}): void {
    const pending = this.listPendingFiles(edits)
    if (pending.length > 0) throw createConsentError(pending)
  }

  /** Edits of services that the lab no longer has remain on disk, but they are not used. */
  acceptsFile(file: string): boolean {
    return isUsableEdit(this.#patternFiles, file)
  }

  /** Explains each stored file that never runs. */
  describeUnusedEdits(edits: LabFileMap): readonly string[] {
    return describeUnusedEdits(this.lab.files.files, edits)
  }

  beforeSave(file: string, _text: string): void {
    if (!this.acceptsFile(file))
      throw createOrreryError('not-found', `${this.lab.id} has no service file ${file}.`)
  }

  /** Builds a run specification from the request's code. It adds no saved edits. */
  async planRun(params: RunParams): Promise<PlannedRun> {
    const variant = isWorkspaceVariant(params.variant) ? (params.base ?? 'pattern') : params.variant
    const lab = this.getFilesToRun(params)
    const services = resolveVariantFiles(lab.files, variant)
    if (services === null)
      throw createOrreryError('not-found', `${this.lab.id} has no variant ${variant}.`)
    this.requireConsent()
    const code = filterFiles(params.code ?? {}, (file) => isUsableEdit(services, file))
    return { spec: { lab, variant, code, ...getRunSettings(params) } }
  }

  createSubmission(exercise: string, edits: LabFileMap): ExerciseSubmission {
    const code = filterFiles(edits, (file) => this.acceptsFile(file))
    // The user's files always override the pattern variant, whichever variant they started from.
    // Without user files, the exercise's starting code is graded.
    const hasUserCode = Object.keys(code).length > 0
    return { lab: this.lab.files, exercise, code, ...(hasUserCode && { variant: 'pattern' }) }
  }

  getFilesToRun(_params: RunParams): LabFiles {
    return this.lab.files
  }

  /** Returns the lab whose description applies, or null if the edits make it invalid. */
  async findLabToDescribe(): Promise<LoadedLab | null> {
    return this.lab
  }

  async listExercises(): Promise<LabDescription['exercises']> {
    const { description } = await this.context.catalogue.description(this.lab)
    return description?.exercises ?? []
  }

  /** Returns the fields of the opened lab that depend on its kind. */
  async getContents(): Promise<Pick<LabContents, 'definition'> & Partial<LabContents>> {
    // The other files of a shipped lab would reveal the solutions of its exercises.
    return { definition: pickFiles(this.lab.files.files, ['lab.ts', 'checks.ts']) }
  }
}

export function filterFiles(files: LabFileMap, keep: (file: string) => boolean): LabFileMap {
  return pickFiles(files, Object.keys(files).filter(keep))
}

function pickFiles(files: LabFileMap, names: readonly string[]): LabFileMap {
  return Object.fromEntries(
    names.filter((name) => name in files).map((name) => [name, files[name]!]),
  )
}
