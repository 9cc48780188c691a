/** Finds a lab and the folders that hold the user's current work on it. */

import { getWorkspaceName } from '../../app/contract/data-folder-paths.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import { readLabRevision } from '../../workers/lab-revision.ts'
import type { UserFiles } from '../storage/user-files.ts'
import type { LoadedLab } from './lab-folders.ts'
import type { LabRepository } from './lab-repository.ts'

export interface ResolvedLab extends LoadedLab {
  /** The name of the folder in `workspace/` that holds the user's edits. */
  readonly workspace: string
  /** The number in the names of the lab's folders. Other numbers mark earlier work. */
  readonly folderNumber: number
}

/** Throws `not-found` if the lab does not exist. */
export async function resolveLab(
  catalogue: LabRepository,
  files: UserFiles,
  id: string,
): Promise<ResolvedLab> {
  const lab = await catalogue.lab(id)
  if (lab === null) throw createOrreryError('not-found', `There is no lab “${id}”.`)
  const folderNumber = readLabRevision(catalogue.folder, id)
  const numbered = getWorkspaceName(id, folderNumber)
  const isUnnumbered =
    folderNumber === 1 ||
    (files.revisions.getWorkspaceRevision(id) === folderNumber && !files.hasEdits(numbered))
  return { ...lab, folderNumber, workspace: isUnnumbered ? id : numbered }
}
