/**
 * Decides which folder stores a workspace. The first variant that the user edits takes
 * `workspace/<lab>/`, which records its name. Every other workspace has a folder in `answers/`.
 */

import { getAnswerWorkspaceName } from '../../../app/contract/data-folder-paths.ts'
import { createOrreryError } from '../../../app/contract/errors.ts'
import { formatStoredWorkspaceName } from '../../../app/contract/released-workspace-names.ts'
import {
  formatWorkspaceId,
  parseWorkspaceId,
  patternWorkspaceId,
  type WorkspaceId,
} from '../../../app/contract/workspace-id.ts'
import { type LabFileMap, listVariantNames } from '../../../app/model/lab/lab-files.ts'
import type { LabWorkspace } from './lab-workspace.ts'
import { findWorkspaceOrigin } from './workspace-origin.ts'

/** Selects a folder in the terms of `saveFile`. Without `exercise`, it is `workspace/<lab>/`. */
export interface WorkspaceFolder {
  readonly exercise?: string | undefined
  readonly origin?: string | undefined
}

export class WorkspaceFolders {
  /**
   * The folders in `workspace/` whose variant has been found to have a second set of edits. An
   * entry outlasts a reset of that set, so that the earlier edits do not appear in its place.
   */
  readonly #superseded = new Set<string>()

  /**
   * Returns whether `workspace/<lab>/` holds earlier work. That is so if a shipped lab no longer
   * has its variant, or if an import or release 0.6.0 has stored a second set of edits for the
   * variant.
   */
  async holdsEarlierWork(lab: LabWorkspace): Promise<boolean> {
    const variant = findWorkspaceOrigin(lab, await lab.readEdits())
    if (variant === undefined) return false
    if (!listVariantNames(lab.lab.files.files).includes(variant)) return true
    if (await hasOwnFolder(lab, variant)) this.#superseded.add(`${lab.name}/${variant}`)
    return this.#superseded.has(`${lab.name}/${variant}`)
  }

  /** Returns the folder that holds a workspace, or that its first edit will take. */
  async locate(lab: LabWorkspace, id: WorkspaceId): Promise<WorkspaceFolder> {
    const subject = parseWorkspaceId(id)
    const ownFolder = { exercise: formatStoredWorkspaceName(subject) }
    if (subject.kind !== 'variant') return ownFolder
    if (lab.lab.challenge) return {}
    const { variant } = subject
    if (!listVariantNames(lab.lab.files.files).includes(variant))
      throw createOrreryError('not-found', `${lab.lab.id} has no variant ${variant}.`)
    if ((await this.holdsEarlierWork(lab)) || (await hasOwnFolder(lab, variant))) return ownFolder
    const occupant = findWorkspaceOrigin(lab, await lab.readEdits()) ?? variant
    return occupant === variant ? { origin: variant } : ownFolder
  }
}

/** Returns the ID of the workspace that `workspace/<lab>/` holds. */
export function identifyDefaultWorkspace(lab: LabWorkspace, edits: LabFileMap): WorkspaceId {
  const variant = findWorkspaceOrigin(lab, edits)
  return variant === undefined
    ? patternWorkspaceId
    : formatWorkspaceId({ kind: 'variant', variant })
}

async function hasOwnFolder({ lab, context }: LabWorkspace, variant: string): Promise<boolean> {
  const folder = formatStoredWorkspaceName({ kind: 'variant', variant })
  const name = getAnswerWorkspaceName(lab.id, lab.folderNumber, folder)
  return Object.keys(await context.files.edits(name)).length > 0
}
