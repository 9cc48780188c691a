/** Creates the window, which is sandboxed and can show only the app's page. */
import { BrowserWindow, nativeImage, shell, type WebContents } from 'electron'
import { apiMethodNames } from '../../app/contract/api.ts'
import { windowFlags } from '../../workers/v8-flags.ts'
import { appOrigin } from './app-session.ts'
import { preloadMethodsArgPrefix } from './ipc-channels.ts'
import { minWindowSize } from './window-bounds.ts'
import { readWindowState, saveWindowStateOnClose } from './window-state.ts'

const pageUrl = `${appOrigin}/index.html`

export function createMainWindow(preload: string, iconFile: string): BrowserWindow {
  const { bounds, isMaximized } = readWindowState()
  const window = new BrowserWindow({
    ...bounds,
    minWidth: minWindowSize.width,
    minHeight: minWindowSize.height,
    // X11 ignores a very large icon.
    icon: nativeImage.createFromPath(iconFile).resize({ width: 128 }),
    title: 'Orrery',
    show: false,
    webPreferences: {
      preload,
      additionalArguments: [
        `${preloadMethodsArgPrefix}${apiMethodNames.join(',')}`,
        `--js-flags=${windowFlags.join(' ')}`,
      ],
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
  saveWindowStateOnClose(window)
  // Electron reports no new title if the history entry that the user returns to already has it.
  window.webContents.on('did-navigate-in-page', () =>
    window.setTitle(window.webContents.getTitle()),
  )
  window.once('ready-to-show', () => {
    if (isMaximized) window.maximize()
    window.show()
  })
  return window
}

/** Loads the home page. Closing the window, a crash, or a reload can interrupt it without error. */
export async function loadPage(window: BrowserWindow): Promise<void> {
  try {
    await window.loadURL(pageUrl)
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException
    if (!window.isDestroyed() && !['ERR_ABORTED', 'ERR_FAILED'].includes(code)) throw error
  }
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
