/** What a window does with labs of the reader's own. */
import { fail } from '../app/contract/failure.ts'
import type { Handlers } from '../app/contract/host.ts'
import type { ownLabMethods } from '../app/contract/own-labs.ts'
import type { Desk } from './desk.ts'
import type { UserFiles } from './files.ts'
import type { OwnLabs } from './own-labs.ts'

/** Makes the handlers. */
export function ownLabHandlers(
  desk: Desk,
  files: UserFiles,
  own: OwnLabs,
): Pick<Handlers, keyof typeof ownLabMethods> {
  const owned = (id: string) => {
    if (own.has(id)) return
    throw fail('invalid', `${id} is no lab of your own: copy it, and change the copy.`)
  }
  return {
    copyLab: ({ lab }) =>
      desk.inTurn(async () => {
        const { files: copied } = await desk.lab(lab)
        return own.copy(copied, await files.edits(lab), (id) => files.knows(id))
      }),
    saveLabFile: async ({ lab, file, text, baseHash }) => {
      owned(lab)
      if (text === null && !file.startsWith('services/')) {
        throw fail('invalid', `A lab can’t be without ${file}.`)
      }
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
      return { folder: await own.remove(lab) }
    },
    restoreLab: async ({ lab }) => {
      await own.restore(lab)
      return {}
    },
  }
}
