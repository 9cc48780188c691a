/** Creates the window, which is sandboxed and can show only the app's page. */
import { BrowserWindow, shell, type WebContents } from 'electron'
import { apiMethodNames } from '../../app/contract/api.ts'
import { appOrigin } from './app-session.ts'
import { preloadMethodsArgPrefix } from './ipc-channels.ts'

export const pageUrl = `${appOrigin}/index.html`

export function createMainWindow(preload: string): BrowserWindow {
  const window = new BrowserWindow({
    width: 1440,
    height: 900,
    minWidth: 800,
    minHeight: 560,
    title: 'Orrery',
    show: false,
    webPreferences: {
      preload,
      additionalArguments: [`${preloadMethodsArgPrefix}${apiMethodNames.join(',')}`],
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      nodeIntegrationInWorker: false,
      nodeIntegrationInSubFrames: false,
      webSecurity: true,
      webviewTag: false,
      navigateOnDragDrop: false,
      spellcheck: false,
    },
  })
  restrictNavigation(window.webContents)
  window.once('ready-to-show', () => window.show())
  return window
}

export function bringToFront(window: BrowserWindow): void {
  if (window.isDestroyed()) return
  if (window.isMinimized()) window.restore()
  window.show()
  window.focus()
}

/** Lets the page reload itself, and opens external links in the user's browser. */
function restrictNavigation(webContents: WebContents): void {
  webContents.setWindowOpenHandler(({ url }) => {
    if (/^(https?|mailto):/i.test(url)) void shell.openExternal(url)
    return { action: 'deny' }
  })
  webContents.on('will-frame-navigate', (event) => {
    if (!event.isMainFrame || event.url.replace(/[?#].*/, '') !== pageUrl) event.preventDefault()
  })
  webContents.on('will-redirect', (event) => event.preventDefault())
  webContents.on('will-attach-webview', (event) => event.preventDefault())
}
