/** Operations that create, rename, and remove custom labs and their services. */

import { t } from '../i18n/translate.ts'
import { hashFileContent } from '../store/file-drafts.ts'
import { reloadLabFiles } from '../store/file-sync.ts'
import {
  catalogueStore,
  flushPendingCodeEdits,
  labStore,
  openLab,
  showLabFile,
} from '../store/lab.ts'
import { getRevisionParam } from '../store/lab-revision.ts'
import { getRpcClient, showError, showNotice } from '../store/rpc-client-and-notices.ts'

/** Copies the open lab, including the user's edits, and opens the copy. */
export async function duplicateOpenLab(): Promise<void> {
  const { id } = labStore.get()
  if (id === null) return
  await flushPendingCodeEdits()
  try {
    const { lab, folder } = await getRpcClient().copyLab({ lab: id, ...getRevisionParam(id) })
    await reloadCatalogue()
    await openLab({ lab })
    showNotice(t('own.thisCopyIsYours', { folder }))
  } catch (error) {
    showError(error)
  }
}

async function reloadCatalogue(): Promise<void> {
  catalogueStore.set({ catalogue: await getRpcClient().catalogue() })
}

export async function renameCustomLab(lab: string, title: string): Promise<void> {
  try {
    await getRpcClient().renameLab({ lab, title })
  } catch (error) {
    showError(error)
  }
}

/**
 * Moves a lab to the trash and goes to the home page. The user can undo this from the notice, or
 * later recover the lab from its folder.
 */
export async function removeCustomLab(lab: string, title: string): Promise<void> {
  await flushPendingCodeEdits()
  try {
    const { folder } = await getRpcClient().removeLab({ lab })
    location.hash = '#/'
    await reloadCatalogue()
    showNotice(t('own.isRemovedItIs', { title, folder }), {
      action: { label: t('own.undo'), run: () => void restoreCustomLab(lab) },
    })
  } catch (error) {
    showError(error)
  }
}

async function restoreCustomLab(lab: string): Promise<void> {
  try {
    await getRpcClient().restoreLab({ lab })
    await reloadCatalogue()
    await openLab({ lab })
  } catch (error) {
    showError(error)
  }
}

const createServiceTemplate = (service: string) => `import { handle } from 'orrery'

handle('greet', (name: string) => \`${service} greets \${name}\`)
`

/**
 * Adds a service file to the open lab and shows it. The service runs only after it is listed in
 * `lab.ts`.
 */
export async function addServiceFile(service: string): Promise<void> {
  const file = `${service}.ts`
  if (!(await saveServiceFile(file, createServiceTemplate(service)))) return
  showLabFile(file)
  showNotice(t('own.isThere', { file, entry: `services: { ${service}: {}, … }` }))
}

/** Removes a service file or a module from the open lab. */
export async function removeServiceFile(file: string): Promise<void> {
  const text = labStore.get().contents?.variants.pattern?.[file]
  if (text === undefined || !(await saveServiceFile(file, null))) return
  showNotice(t('own.isTakenOutOf', { file }), {
    action: { label: t('own.undo'), run: () => void saveServiceFile(file, text) },
  })
}

/**
 * Writes a file in `services/`, or deletes it if `text` is null. Returns true if that succeeded and
 * the lab is still open.
 */
async function saveServiceFile(file: string, text: string | null): Promise<boolean> {
  const { id, contents } = labStore.get()
  if (id === null) return false
  const baseHash = hashFileContent(contents?.variants.pattern?.[file])
  await flushPendingCodeEdits()
  try {
    await getRpcClient().saveLabFile({ lab: id, file: `services/${file}`, text, baseHash })
    await reloadLabFiles()
    return labStore.get().id === id
  } catch (error) {
    showError(error)
    return false
  }
}
