/** What a reader does with a lab of their own, besides writing its files. */

import { t } from '../i18n/translate.ts'
import { client, tell, tellFailure } from '../store/client.ts'
import { hashOf } from '../store/drafts.ts'
import { reloadFiles } from '../store/file-sync.ts'
import { catalogueStore, flushEdits, labStore, openLab, showFile } from '../store/lab.ts'

/** Copies the open lab, with the reader's edits, and opens the copy. */
export async function copyOpenLab(): Promise<void> {
  const { id } = labStore.get()
  if (id === null) return
  await flushEdits()
  try {
    const { lab, folder } = await client().copyLab({ lab: id })
    await listAgain()
    await openLab({ lab })
    tell(t('own.thisCopyIsYours', { folder }))
  } catch (error) {
    tellFailure(error)
  }
}

async function listAgain(): Promise<void> {
  catalogueStore.set({ catalogue: await client().catalogue() })
}

/** Gives the open lab another title. */
export async function renameOwn(lab: string, title: string): Promise<void> {
  try {
    await client().renameLab({ lab, title })
  } catch (error) {
    tellFailure(error)
  }
}

/** Puts a lab into the bin and goes home; it can be had back at once, and later from its folder. */
export async function removeOwn(lab: string, title: string): Promise<void> {
  await flushEdits()
  try {
    const { folder } = await client().removeLab({ lab })
    location.hash = '#/'
    await listAgain()
    tell(t('own.isRemovedItIs', { title, folder }), {
      action: { label: t('own.undo'), run: () => void restoreOwn(lab) },
    })
  } catch (error) {
    tellFailure(error)
  }
}

async function restoreOwn(lab: string): Promise<void> {
  try {
    await client().restoreLab({ lab })
    await listAgain()
    await openLab({ lab })
  } catch (error) {
    tellFailure(error)
  }
}

const begun = (service: string) => `import { handle } from 'orrery'

handle('greet', (name: string) => \`${service} greets \${name}\`)
`

/** Adds a service to the open lab and shows its file. Its name in `lab.ts` lets it run. */
export async function addService(service: string): Promise<void> {
  const file = `${service}.ts`
  if (!(await keepService(file, begun(service)))) return
  showFile(file)
  tell(t('own.isThere', { file, entry: `services: { ${service}: {}, … }` }))
}

/** Takes a service's file out of the open lab. */
export async function removeService(file: string): Promise<void> {
  const text = labStore.get().contents?.variants.pattern?.[file]
  if (text === undefined || !(await keepService(file, null))) return
  tell(t('own.isTakenOutOf', { file }), {
    action: { label: t('own.undo'), run: () => void keepService(file, text) },
  })
}

/** Answers whether it is done. */
async function keepService(file: string, text: string | null): Promise<boolean> {
  const { id, contents } = labStore.get()
  if (id === null) return false
  const baseHash = hashOf(contents?.variants.pattern?.[file])
  await flushEdits()
  try {
    await client().saveLabFile({ lab: id, file: `services/${file}`, text, baseHash })
    await reloadFiles()
    return labStore.get().id === id
  } catch (error) {
    tellFailure(error)
    return false
  }
}
