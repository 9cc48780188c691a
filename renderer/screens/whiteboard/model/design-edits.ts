/** Applies the actions of the architecture map to the files of the open design. */
import {
  analyzeSystem,
  createServiceTemplate,
} from '../../../../app/design/challenge/design-workspace.ts'
import { editSystem, type SystemEdit } from '../../../../app/design/challenge/edit-system.ts'
import { systemFile } from '../../../../app/design/challenge/parse-system.ts'
import { t } from '../../../base/i18n/translate.ts'
import { getDesignFiles } from '../../../base/store/design-files.ts'
import { showLabFile, showVariant } from '../../../base/store/displayed-code.ts'
import { replaceUserFiles } from '../../../base/store/edit-code.ts'
import { revealSourceLocation } from '../../../base/store/editor-position.ts'
import { labNoticeTopic, labStore } from '../../../base/store/lab.ts'
import { resetUserEdits } from '../../../base/store/reset-edits.ts'
import { showNotice } from '../../../base/store/rpc-client-and-notices.ts'
import { flushPendingCodeEdits, saveTypedCode } from '../../../base/store/save-code.ts'
import { type FileTextsByName, userVariant } from '../../../base/store/variant-files.ts'
import { showCodeBackups } from '../../../workspace/backups/code-backups.ts'

/** Edits `system.ts`, and creates the file of each service that has none. */
export function changeSystem(...changes: readonly SystemEdit[]): void {
  const { contents, edits } = labStore.get()
  if (!contents?.challenge) return
  const files = getDesignFiles(contents, edits)
  const source = editSystem(files[systemFile]!, changes)
  const { declared, problem } = analyzeSystem(source, contents.challenge.spec)
  if (declared === null) {
    showNotice(problem!.message)
    return
  }
  const created = Object.keys(declared.services)
    .filter((name) => !Object.hasOwn(files, `${name}.ts`))
    .map((name): [string, string] => [`${name}.ts`, createServiceTemplate(name)])
  replaceUserFiles({ [systemFile]: source, ...Object.fromEntries(created) })
  if (created[0]) showLabFile(created[0][0])
}

/** Opens a service's file, which is created if the service was added by typing. */
export function openServiceFile(name: string): void {
  const { contents, edits, variant } = labStore.get()
  const file = `${name}.ts`
  if (contents && !Object.hasOwn(getDesignFiles(contents, edits, variant), file))
    replaceUserFiles({ [file]: createServiceTemplate(name) })
  revealSourceLocation({ file, line: 1 }, true)
}

/** Copies a building block into the design, unless it has a copy already, and opens it. */
export function addBlock(file: string, text: string): void {
  if (!(file in labStore.get().edits)) replaceUserFiles({ [file]: text })
  revealSourceLocation({ file, line: 1 })
}

/** Replaces the whole design. The reset keeps the previous files as a backup. */
export async function replaceDesign(files: FileTextsByName): Promise<void> {
  const { id, edits } = labStore.get()
  if (!(await saveTypedCode())) return showNotice(t('backups.hasUnsavedChanges'))
  const hasEdits = Object.keys(edits).length > 0
  if (hasEdits) await resetUserEdits()
  if (labStore.get().id !== id) return
  showVariant(userVariant)
  replaceUserFiles(files)
  showLabFile(systemFile)
  await flushPendingCodeEdits()
  const action = { label: t('challenge.showBackups'), run: () => showCodeBackups() }
  if (hasEdits) showNotice(t('challenge.designReplaced'), { topic: labNoticeTopic, action })
}
