/** Lists, previews, and restores the backups of the user's code. */
import type { ApiParams } from '../../app/contract/api.ts'
import type { codeBackupMethods } from '../../app/contract/code-backups.ts'
import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import { expandSharedServiceFiles } from '../../app/model/lab/lab-files.ts'
import type { CustomLabStore } from '../labs/custom-labs.ts'
import type { LabService } from '../labs/lab-service.ts'
import {
  isWholeWorkspace,
  locateBackup,
  openRestoreTarget,
  planRestore,
} from '../labs/restore-targets.ts'
import type { CodeBackupStore } from '../storage/code-backup-store.ts'
import { diffFileVersions } from './diff-file-versions.ts'

export function createCodeBackupHandlers(
  labService: LabService,
  backups: CodeBackupStore,
  customLabs: CustomLabStore,
): Pick<ApiHandlers, keyof typeof codeBackupMethods> {
  const { workspaces } = labService
  const prepare = async ({ lab, id }: ApiParams<'restoreCodeBackup'>) => {
    const stored = backups.list(lab).find((candidate) => candidate.id === id)
    if (stored === undefined)
      throw createOrreryError('not-found', `The backup backups/${id} no longer exists.`)
    const parent = await workspaces.open(lab)
    const backup = await locateBackup(parent, workspaces.folders, stored)
    if (backup === null)
      throw createOrreryError(
        'invalid',
        `The backup cannot be restored because it was made for an earlier version of ${lab}. ` +
          'Open Earlier work to read or copy it.',
      )
    const target = await openRestoreTarget(parent, backup, customLabs)
    const texts = backups.read(stored)
    const plan =
      backup.target === 'lab'
        ? planRestore(texts, target, false)
        : planRestore(expandSharedServiceFiles(texts), target, isWholeWorkspace(backup.reason))
    return { stored, target, ...plan }
  }
  return {
    listCodeBackups: async ({ lab }) => {
      const parent = await workspaces.open(lab)
      const all = await Promise.all(
        backups.list(lab).map((stored) => locateBackup(parent, workspaces.folders, stored)),
      )
      return { backups: all.filter((backup) => backup !== null) }
    },
    previewCodeBackup: async (params) => {
      const { target, changes, problems } = await prepare(params)
      const files = [...changes].flatMap(([file, text]) => {
        const base = target.base[file] ?? null
        const [before, after] = [target.current[file] ?? base, text ?? base]
        return before === after ? [] : [{ file, changes: diffFileVersions(before, after) }]
      })
      return { files, problems }
    },
    restoreCodeBackup: async (params) => {
      const { replaced, saved } = await labService.runSerially(async () => {
        const { stored, target, changes, problems } = await prepare(params)
        if (changes.size === 0 && problems.length > 0)
          throw createOrreryError('invalid', `Nothing was restored. ${problems.join(' ')}`)
        const replaced = changes.size > 0 ? target.backUp('restore', 'Nothing was restored') : null
        return { replaced, ...(await target.write(changes, backups.readStartingTexts(stored))) }
      })
      labService.notifyChanged(params.lab)
      await saved
      return { replaced }
    },
  }
}
