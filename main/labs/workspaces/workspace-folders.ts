/**
 * Decides which folder stores a workspace. The first variant that the user edits takes
 * `workspace/<lab>/`, which records its name. Every other workspace has a folder in `answers/`.
 */

import { getAnswerWorkspaceName } from '../../../app/contract/data-folder-paths.ts'
import { createOrreryError } from '../../../app/contract/errors.ts'
import type { ExerciseCode } from '../../../app/contract/exercises.ts'
import {
  formatStoredWorkspaceName,
  getStoredWorkspaceId,
} from '../../../app/contract/released-workspace-names.ts'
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

const hasFiles = (files: LabFileMap): boolean => Object.keys(files).length > 0

export class WorkspaceFolders {
  /**
   * The variant of each `workspace/<lab>/` that has been found to have a second set of edits. The
   * entry outlasts a reset of that set, because open windows still use both IDs.
   */
  readonly #duplicatedVariants = new Map<string, string>()

  /** Returns the workspace that `workspace/<lab>/` holds, or undefined if that folder is free. */
  async identifyDefault(lab: LabWorkspace): Promise<WorkspaceId | undefined> {
    if (lab.lab.challenge) return patternWorkspaceId
    const variant = findWorkspaceOrigin(lab, await lab.readEdits())
    if (variant === undefined) return undefined
    if (await hasOwnFolder(lab, variant)) this.#duplicatedVariants.set(lab.name, variant)
    return formatWorkspaceId({
      kind: 'variant',
      variant,
      isEarlier: this.#isDuplicated(lab, variant),
    })
  }

  /** Returns the folder that holds a workspace, or that its first edit will take. */
  async locate(lab: LabWorkspace, id: WorkspaceId): Promise<WorkspaceFolder> {
    const subject = parseWorkspaceId(id)
    const ownFolder = { exercise: formatStoredWorkspaceName(subject) }
    if (subject.kind !== 'variant') return ownFolder
    if (lab.lab.challenge) return {}
    const { variant, isEarlier } = subject
    if (!listVariantNames(lab.lab.files.files).includes(variant))
      throw createOrreryError('not-found', `${lab.lab.id} has no variant ${variant}.`)
    const occupant = await this.identifyDefault(lab)
    if (occupant !== undefined) return occupant === id ? { origin: variant } : ownFolder
    const keepsOwnFolder = this.#isDuplicated(lab, variant) || (await hasOwnFolder(lab, variant))
    return keepsOwnFolder && !isEarlier ? ownFolder : { origin: variant }
  }

  #isDuplicated({ name }: LabWorkspace, variant: string): boolean {
    return this.#duplicatedVariants.get(name) === variant
  }

  /** Returns the files of each workspace that has edits, starting with the default one. */
  async listEdits(
    lab: LabWorkspace,
    edits: LabFileMap,
    answers: readonly ExerciseCode[],
  ): Promise<Record<string, LabFileMap>> {
    const all: Record<string, LabFileMap> = {}
    if (hasFiles(edits)) all[(await this.identifyDefault(lab)) ?? patternWorkspaceId] = edits
    for (const answer of answers)
      if (hasFiles(answer.edits)) all[getStoredWorkspaceId(answer.exercise)] = answer.edits
    return all
  }
}

async function hasOwnFolder({ lab, context }: LabWorkspace, variant: string): Promise<boolean> {
  const folder = formatStoredWorkspaceName({ kind: 'variant', variant })
  const name = getAnswerWorkspaceName(lab.id, lab.folderNumber, folder)
  return hasFiles(await context.files.edits(name))
}
