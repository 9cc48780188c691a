/** What a window does with labs of the reader's own. */

import type { ownLabMethods } from '../../app/contract/custom-labs.ts'
import type { Handlers } from '../../app/contract/dispatcher.ts'
import { fail } from '../../app/contract/errors.ts'
import type { Consent } from '../consent/consent.ts'
import type { OwnLabs } from '../labs/custom-labs.ts'
import type { Desk } from '../labs/lab-service.ts'
import type { UserFiles } from '../storage/user-files.ts'

/** Makes the handlers. */
export function ownLabHandlers(
  desk: Desk,
  files: UserFiles,
  own: OwnLabs,
  consent: Consent,
): Pick<Handlers, keyof typeof ownLabMethods> {
  const owned = (id: string) => {
    if (own.has(id)) return
    throw fail('invalid', `${id} is no lab of your own: copy it, and change the copy.`)
  }
  return {
    copyLab: ({ lab }) =>
      desk.inTurn(async () => {
        const original = await desk.lab(lab)
        const edits = await files.edits(lab)
        desk.requireConsent(original, edits)
        // An edit of a file that the lab lacks cannot be reviewed, so a pending one is not copied.
        const pending = consent.inspectWorkspace(lab, edits)
        const approved = Object.entries(edits).filter(([file]) => !(file in pending))
        const copy = await own.copy(original.files, Object.fromEntries(approved), (id) =>
          files.knows(id),
        )
        consent.releaseLab(copy.lab)
        return copy
      }),
    saveLabFile: async ({ lab, file, text, baseHash }) => {
      owned(lab)
      if (text === null && !file.startsWith('services/')) {
        throw fail('invalid', `A lab can’t be without ${file}.`)
      }
      // Loading the lab restricts it if it holds pending code, so this change stays pending too.
      if (consent.hasPending) await desk.inTurn(() => desk.lab(lab))
      await own.save(lab, file, text, baseHash)
      // Behind the answer: the file is safe, whatever is wrong with it.
      void desk.describeAnew(lab)
      return {}
    },
    renameLab: async ({ lab, title }) => {
      owned(lab)
      const { files } = await desk.lab(lab)
      await own.rename(lab, files.files, title)
      desk.changed(lab)
      return {}
    },
    removeLab: async ({ lab }) => {
      owned(lab)
      consent.beforeMoveLab(lab, 'bin')
      return { folder: await own.remove(lab) }
    },
    restoreLab: async ({ lab }) => {
      consent.beforeMoveLab(lab, 'labs')
      await own.restore(lab)
      consent.afterRestoreLab(lab)
      return {}
    },
  }
}
