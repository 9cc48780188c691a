import type { ownLabMethods } from '../../app/contract/custom-labs.ts'
import type { Handlers } from '../../app/contract/dispatcher.ts'
import { createError } from '../../app/contract/errors.ts'
import type { Consent } from '../consent/consent.ts'
import type { OwnLabs } from '../labs/custom-labs.ts'
import type { Desk } from '../labs/lab-service.ts'
import type { UserFiles } from '../storage/user-files.ts'

export function ownLabHandlers(
  labService: Desk,
  files: UserFiles,
  customLabs: OwnLabs,
  consent: Consent,
): Pick<Handlers, keyof typeof ownLabMethods> {
  const requireCustomLab = (id: string) => {
    if (customLabs.has(id)) return
    throw createError(
      'invalid',
      `${id} is not a custom lab and cannot be changed. Copy it and edit the copy.`,
    )
  }
  return {
    copyLab: ({ lab }) =>
      labService.inTurn(async () => {
        const original = await labService.lab(lab)
        const edits = await files.edits(lab)
        labService.requireConsent(original, edits)
        // An edit of a file that the lab lacks cannot be reviewed, so a pending one is not copied.
        const pending = consent.inspectWorkspace(lab, edits)
        const approved = Object.entries(edits).filter(([file]) => !(file in pending))
        const copy = await customLabs.copy(original.files, Object.fromEntries(approved), (id) =>
          files.knows(id),
        )
        consent.releaseLab(copy.lab)
        return copy
      }),
    saveLabFile: async ({ lab, file, text, baseHash }) => {
      requireCustomLab(lab)
      if (text === null && !file.startsWith('services/')) {
        throw createError('invalid', `${file} cannot be deleted because every lab requires it.`)
      }
      // Loading the lab restricts it if it holds pending code, so this change stays pending too.
      if (consent.hasPending) await labService.inTurn(() => labService.lab(lab))
      await customLabs.save(lab, file, text, baseHash)
      // The response does not wait for this, because the file is saved even if it has errors.
      void labService.describeAnew(lab)
      return {}
    },
    renameLab: async ({ lab, title }) => {
      requireCustomLab(lab)
      const { files } = await labService.lab(lab)
      await customLabs.rename(lab, files.files, title)
      labService.changed(lab)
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
