/** Lists, previews, and restores the backups of the user's code. */
import type { ApiParams } from '../../app/contract/api.ts'
import type { CodeBackup, codeBackupMethods } from '../../app/contract/code-backups.ts'
import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import { createOrreryError, OrreryError } from '../../app/contract/errors.ts'
import { expandSharedServiceFiles, type LabFileMap } from '../../app/model/lab/lab-files.ts'
import type { CustomLabStore } from '../labs/custom-labs.ts'
import type { LabService } from '../labs/lab-service.ts'
import { describeBackup, openRestoreTarget, type RestoreTarget } from '../labs/restore-targets.ts'
import type { CodeBackupStore } from '../storage/code-backup-store.ts'
import { diffFileVersions } from './diff-file-versions.ts'

interface RestorePlan {
  /** The new text of each stored file that changes. Null removes the file. */
  readonly changes: ReadonlyMap<string, string | null>
  readonly problems: string[]
}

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
    const backup = await describeBackup(parent, stored)
    if (backup === null)
      throw createOrreryError(
        'invalid',
        `The backup cannot be restored because it was made for an earlier version of ${lab}. ` +
          'Open Earlier work to read or copy it.',
      )
    const target = await openRestoreTarget(parent, backup, customLabs)
    return { stored, backup, target, ...planRestore(backup, backups.read(stored), target) }
  }
  return {
    listCodeBackups: async ({ lab }) => {
      const parent = await workspaces.open(lab)
      const all = await Promise.all(
        backups.list(lab).map((stored) => describeBackup(parent, stored)),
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
        const { stored, backup, target, changes, problems } = await prepare(params)
        if (changes.size === 0 && problems.length > 0)
          throw createOrreryError('invalid', `Nothing was restored. ${problems.join(' ')}`)
        const losesText = changes.size > 0 && Object.keys(target.current).length > 0
        const cause = { reason: 'restore', origin: target.origin } as const
        const replaced = losesText
          ? backups.add(stored.source, target.current, cause, 'Nothing was restored')
          : null
        const origin = losesText && !isWhole(backup) ? target.origin : backups.readOrigin(stored)
        return { replaced, ...(await target.write(changes, origin)) }
      })
      labService.notifyChanged(params.lab)
      await saved
      return { replaced }
    },
  }
}

/** A backup of a whole workspace replaces all edits. Any other replaces only its own files. */
const isWhole = ({ target, reason }: CodeBackup): boolean =>
  target !== 'lab' && !['reset-file', 'import'].includes(reason)

function planRestore(backup: CodeBackup, stored: LabFileMap, target: RestoreTarget): RestorePlan {
  const files = backup.target === 'lab' ? stored : expandSharedServiceFiles(stored)
  const changes = new Map<string, string | null>()
  const problems: string[] = []
  for (const [file, text] of Object.entries(files)) {
    if (target.current[file] === text) continue
    try {
      target.check(file, text)
      changes.set(file, text)
    } catch (error) {
      if (!(error instanceof OrreryError)) throw error
      problems.push(error.message)
    }
  }
  if (isWhole(backup) && problems.length < Object.keys(files).length)
    for (const file of Object.keys(target.current))
      if (!Object.hasOwn(files, file)) changes.set(file, null)
  return { changes, problems }
}
