import type { customLabMethods } from '../../app/contract/custom-labs.ts'
import {
  findDataPathProblem,
  getAnswerWorkspaceName,
} from '../../app/contract/data-folder-paths.ts'
import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import { hasOwnSystem, omitSystemFolders } from '../../app/model/lab/exercise-systems.ts'
import type { LabFileMap } from '../../app/model/lab/lab-files.ts'
import type { ConsentManager } from '../consent/consent.ts'
import type { CustomLabStore } from '../labs/custom-labs.ts'
import type { LabService } from '../labs/lab-service.ts'
import { readAnswers } from '../labs/workspaces/answer-workspace.ts'
import { findWorkspaceOrigin } from '../labs/workspaces/workspace-origin.ts'
import type { UserFiles } from '../storage/user-files.ts'

export function createCustomLabHandlers(
  labService: LabService,
  files: UserFiles,
  customLabs: CustomLabStore,
  consent: ConsentManager,
): Pick<ApiHandlers, keyof typeof customLabMethods> {
  const requireCustomLab = (id: string) => {
    if (customLabs.has(id)) return
    throw createOrreryError(
      'invalid',
      `${id} is not a custom lab and cannot be changed. Copy a shipped lab and edit the copy, or restore a lab that you have removed.`,
    )
  }
  return {
    createLab: () =>
      labService.runSerially(async () => {
        const created = await customLabs.create((id) => files.hasDataFor(id))
        consent.releaseLab(created.lab)
        return created
      }),
    copyLab: ({ lab, keepsWorkspaces }) =>
      labService.runSerially(async () => {
        const original = await labService.workspaces.open(lab)
        if (original.lab.challenge)
          throw createOrreryError('invalid', 'A design challenge cannot be copied into a lab.')
        if (original.lab.folderProblem)
          throw createOrreryError('invalid', original.lab.folderProblem.message)
        const isEarlierWork = await labService.workspaces.folders.holdsEarlierWork(original)
        const edits = isEarlierWork ? {} : await original.readApprovedEdits()
        original.requireConsent()
        // The editor of a custom lab cannot change an exercise's own system.
        const labFiles = original.lab.files.files
        const answers = (await readAnswers(original)).answers.filter(
          ({ exercise }) => !hasOwnSystem(labFiles, exercise.id),
        )
        const source = { ...original.lab.files, files: omitSystemFolders(labFiles) }
        const answerEdits = await Promise.all(answers.map((answer) => answer.readApprovedEdits()))
        // An edit of a file that the lab lacks cannot be reviewed, so a pending one is not copied.
        const pending = consent.inspectWorkspace(original.name, edits)
        const approved = Object.entries(edits).filter(([file]) => !(file in pending))
        const services = keepsWorkspaces ? {} : Object.fromEntries(approved)
        const copy = await customLabs.copy(source, services, (id) => files.hasDataFor(id))
        consent.releaseLab(copy.lab)
        const copyEdits = (from: string, to: string, texts: LabFileMap): Promise<void>[] =>
          Object.entries(texts).flatMap(([file, text]) => [
            files.saveStartingText(to, file, files.readStartingText(from, file)),
            files.saveEdit(to, file, text),
          ])
        if (keepsWorkspaces && approved.length > 0) {
          await files.saveOrigin(copy.lab, findWorkspaceOrigin(original, edits))
          await Promise.all(copyEdits(original.name, copy.lab, Object.fromEntries(approved)))
        }
        await Promise.all(
          answers.flatMap(({ name, exercise }, index) =>
            copyEdits(name, getAnswerWorkspaceName(copy.lab, 1, exercise.id), answerEdits[index]!),
          ),
        )
        return copy
      }),
    saveLabFile: async ({ lab, file, text, baseHash, definition }) => {
      requireCustomLab(lab)
      if (text === null && file.toLowerCase() === 'lab.ts') {
        throw createOrreryError(
          'invalid',
          `${file} cannot be deleted because every lab requires it.`,
        )
      }
      // A file that does not belong in a lab can be changed or deleted, but not created.
      const isUnknown = findDataPathProblem(`labs/${lab}/${file}`) !== null
      if (isUnknown && !Object.hasOwn((await labService.lab(lab)).files.files, file)) {
        throw createOrreryError(
          'invalid',
          `${file} is not a lab file. Use a path such as note.md or services/order.ts.`,
        )
      }
      // Loading the lab restricts it if it holds pending code, so this change stays pending too.
      if (consent.hasPending) await labService.runSerially(() => labService.lab(lab))
      if (text === null) {
        const deleted = customLabs.readFile(lab, file)
        if (deleted !== null)
          files.backups.add(
            `labs/${lab}`,
            { [file]: deleted, ...(definition !== undefined && { 'lab.ts': definition }) },
            { reason: 'delete' },
            `${file} was not deleted`,
          )
      }
      await customLabs.save(lab, file, text, baseHash)
      // The response does not wait for this, because the file is saved even if it has errors.
      void labService.refreshDescription(lab)
      return {}
    },
    renameLab: async ({ lab, title }) => {
      requireCustomLab(lab)
      const { files } = await labService.lab(lab)
      await customLabs.rename(lab, files.files, title)
      labService.notifyChanged(lab)
      return {}
    },
    removeLab: async ({ lab }) => {
      requireCustomLab(lab)
      consent.beforeMoveLab(lab, 'bin')
      return { folder: await customLabs.remove(lab) }
    },
    restoreLab: async ({ lab }) => {
      consent.beforeMoveLab(lab, 'labs')
      await customLabs.restore(lab)
      consent.afterRestoreLab(lab)
      return {}
    },
  }
}
