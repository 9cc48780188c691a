import { type BrowserWindow, dialog } from 'electron'
import { createCrashLimit } from './crash-limit.ts'
import { loadPage } from './main-window.ts'

/** Reloads a crashed page, which loses nothing because the main process holds the user's work. */
export function recoverFromCrashes(window: BrowserWindow): void {
  const mayReload = createCrashLimit()
  const recover = async (reason: string) => {
    if (window.isDestroyed()) return
    if (mayReload(performance.now())) return window.webContents.reload()
    window.show()
    const { response } = await dialog.showMessageBox(window, {
      type: 'error',
      title: 'Orrery',
      message: 'The window crashed several times.',
      detail: `Your saved work is not affected. You can continue on the home page.\n\nReason: ${reason}`,
      buttons: ['Open home page', 'Quit'],
      cancelId: 1,
    })
    if (window.isDestroyed()) return
    // The page that was open may be the cause of the crashes.
    if (response === 0) await loadPage(window)
    else window.close()
  }
  window.webContents.on('render-process-gone', (_, { reason, exitCode }) => {
    // Electron 41 aborts if the page is reloaded while it emits this event.
    if (reason !== 'clean-exit') setImmediate(() => void recover(`${reason} (${exitCode})`))
  })
}
