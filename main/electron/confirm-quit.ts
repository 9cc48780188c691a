/** Asks before the window closes with work that the disk has rejected. */
import { type BrowserWindow, dialog } from 'electron'
import type { DesktopLabels } from '../../app/contract/desktop.ts'
import { createEventSender } from './api-bridge.ts'

const maxListedFiles = 8
const choices = ['export', 'cancel', 'discard'] as const

/** Returns whether the window may close. It stays open for an export, which can fail too. */
export async function confirmQuit(
  window: BrowserWindow,
  labels: DesktopLabels['unsavedWork'],
  files: readonly string[],
): Promise<boolean> {
  if (files.length === 0 || labels === undefined) return true
  const listed = files.length > maxListedFiles ? [...files.slice(0, maxListedFiles), '…'] : files
  const { response } = await dialog.showMessageBox(window, {
    type: 'warning',
    message: labels.message,
    detail: [labels.detail, '', ...listed].join('\n'),
    buttons: choices.map((choice) => labels[choice]),
    defaultId: choices.indexOf('export'),
    cancelId: choices.indexOf('cancel'),
    noLink: true,
  })
  if (choices[response] === 'export')
    createEventSender(window.webContents)('menuCommand', { id: 'save-data' })
  return choices[response] === 'discard'
}
