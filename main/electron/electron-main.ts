/**
 * The Electron entry point. It opens no port, because files are served over `app://` and calls use
 * IPC.
 */
/// <reference types="vite/types/importMeta.d.ts" />
import { mkdirSync, mkdtempSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import {
  app,
  BrowserWindow,
  ipcMain,
  Menu,
  type MenuItemConstructorOptions,
  protocol,
  type Session,
  session,
  shell,
} from 'electron'
import { apiMethodNames } from '../../app/contract/api.ts'
import type { ApiSession as ApiConnection, ApiServer } from '../../app/contract/dispatcher.ts'
import { version } from '../../package.json' with { type: 'json' }
import { acquireInstanceLock } from '../instance-lock.ts'
import { isReplayPath } from '../replay-open-queue.ts'
import { type OrreryBackend, startBackend } from '../start-backend.ts'
import {
  findStaticAsset,
  indexStaticAssets,
  type StaticAsset,
  securityHeaders,
} from '../static-assets.ts'
import { defaultDataFolder, resolveInstallPaths } from '../storage/paths.ts'
import { ipcCallChannel, ipcEventChannel, preloadMethodsArgPrefix } from './ipc-channels.ts'
import { createUtilityProcessFactory } from './utility-process.ts'

/** The build replaces this with a constant, which is true only for `npm run dev`. */
const isDevelopment = import.meta.env.MODE === 'development'
const origin = isDevelopment ? process.env.ORRERY_DEV_ORIGIN! : 'app://orrery'
/** Saving normally takes milliseconds. This timeout stops a stalled disk from blocking the exit. */
const closeTimeoutMs = 2_000
const here = path.dirname(fileURLToPath(import.meta.url))
// An unpackaged app receives its folder as an additional first argument.
const { values, positionals } = parseArgs({
  args: process.argv.slice(app.isPackaged ? 1 : 2),
  options: { data: { type: 'string' } },
  strict: false,
})
const dataFolder = path.resolve(typeof values.data === 'string' ? values.data : defaultDataFolder())

const files = positionals.filter(isReplayPath).map((file) => path.resolve(file))

protocol.registerSchemesAsPrivileged([
  {
    scheme: 'app',
    privileges: { standard: true, secure: true, supportFetchAPI: true, codeCache: true },
  },
])
// Chromium's files are kept separate from the user's files.
app.setPath('userData', createChromiumFolder())

// macOS reports a double-clicked file with `open-file`, possibly before the app is ready.
let open = (morePaths: readonly string[]): void => {
  files.push(...morePaths)
}
app.on('open-file', (event, file) => {
  event.preventDefault()
  open([file])
})

// This is not awaited, because Electron becomes ready only after this module has been evaluated.
start().catch((error: Error) => {
  process.stderr.write(`Orrery could not start: ${error.message}\n`)
  app.exit(1)
})

/** `setPath` requires an existing folder, so a read-only data folder gets a temporary one. */
function createChromiumFolder(): string {
  const folder = path.join(dataFolder, 'electron')
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    return folder
  } catch {
    return mkdtempSync(path.join(os.tmpdir(), 'orrery-electron-'))
  }
}

async function start(): Promise<void> {
  await app.whenReady()
  const lock = await acquireInstanceLock(dataFolder, files)
  if (!lock.held) {
    console.log(lock.url === null ? 'Orrery is open in its window.' : `Orrery is at ${lock.url}`)
    return app.exit(0)
  }
  const paths = resolveInstallPaths(here, app.isPackaged ? process.resourcesPath : undefined)
  const orrery = startBackend({
    version,
    host: 'electron',
    dataFolder,
    patternsFolder: paths.patterns,
    descriptionsFile: paths.descriptions,
    fork: createUtilityProcessFactory(paths.labProcess, paths.postgres),
    bundledPostgres: paths.postgres,
  })
  hardenSession(session.defaultSession, indexStaticAssets(paths.renderer, orrery.theme))
  Menu.setApplicationMenu(Menu.buildFromTemplate(createMenuTemplate(process.platform)))
  const window = openWindow()
  // On Windows and Linux, the menu exists only for its zoom shortcuts.
  window.setMenuBarVisibility(false)
  serveWindow(window, orrery.host)
  closeWithWindow(orrery, () => lock.release())
  const show = () => {
    if (window.isMinimized()) window.restore()
    window.show()
    window.focus()
  }
  orrery.open(files)
  open = orrery.open
  lock.ready(null, show, open)
  await window.loadURL(`${origin}/index.html`)
}

/** Every platform gets the zoom commands. macOS also needs menus for copying and closing. */
function createMenuTemplate(platform: NodeJS.Platform): MenuItemConstructorOptions[] {
  const zoom: MenuItemConstructorOptions = {
    label: 'View',
    submenu: [
      { role: 'resetZoom' },
      { role: 'zoomIn' },
      // This is the + key without Shift.
      { role: 'zoomIn', accelerator: 'CommandOrControl+=', visible: false },
      { role: 'zoomOut' },
      { role: 'togglefullscreen' },
    ],
  }
  if (platform !== 'darwin') return [zoom]
  return [{ role: 'appMenu' }, { role: 'editMenu' }, zoom, { role: 'windowMenu' }]
}

function openWindow(): BrowserWindow {
  const window = new BrowserWindow({
    width: 1440,
    height: 900,
    minWidth: 800,
    minHeight: 560,
    title: 'Orrery',
    show: false,
    webPreferences: {
      preload: path.join(path.dirname(here), 'preload', 'preload.cjs'),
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
  const { webContents } = window
  // External links open in the user's browser. The page can never open another window.
  webContents.setWindowOpenHandler(({ url }) => {
    if (/^(https?|mailto):/i.test(url)) void shell.openExternal(url)
    return { action: 'deny' }
  })
  const blockNavigation = (event: { url: string; preventDefault(): void }) => {
    // The development server reloads the page from inside it.
    if (!(isDevelopment && event.url.startsWith(`${origin}/`))) event.preventDefault()
  }
  webContents.on('will-navigate', blockNavigation)
  webContents.on('will-redirect', (event) => event.preventDefault())
  webContents.on('will-frame-navigate', blockNavigation)
  webContents.on('will-attach-webview', (event) => event.preventDefault())
  // All state is in the main process or on disk, so a crashed page can simply be reloaded.
  webContents.on('render-process-gone', (_, { reason }) => {
    if (reason !== 'clean-exit') webContents.reload()
  })
  window.once('ready-to-show', () => window.show())
  return window
}

/** Restricts the session to loading the app's files and writing to the clipboard. */
function hardenSession(target: Session, assets: ReadonlyMap<string, StaticAsset>): void {
  target.setPermissionRequestHandler((_, permission, decide) =>
    decide(permission === 'clipboard-sanitized-write'),
  )
  target.setPermissionCheckHandler((_, permission) => permission === 'clipboard-sanitized-write')
  target.setDevicePermissionHandler(() => false)
  target.webRequest.onBeforeRequest(({ url }, decide) => {
    // The development server sends its updates over a WebSocket.
    if (isDevelopment && url.startsWith(`${origin.replace('http', 'ws')}/`)) return decide({})
    // `data:` and `blob:` URLs are created by the page and never reach the network.
    const isAppOrigin = [`${origin}/`, 'data:', 'blob:'].some((start) => url.startsWith(start))
    decide({ cancel: !isAppOrigin && (app.isPackaged || !url.startsWith('devtools://')) })
  })
  target.protocol.handle('app', async ({ url, method }) => {
    const { host, pathname } = new URL(url)
    const asset =
      host === 'orrery' && method === 'GET' ? findStaticAsset(assets, pathname.slice(1)) : null
    if (!asset) return new Response(null, { status: 404, headers: { ...securityHeaders } })
    const headers = { ...securityHeaders, ...asset.headers }
    return new Response(new Uint8Array(await asset.read()), { headers })
  })
}

/** Opens one API session per page load, so a reload gets a new session. */
function serveWindow({ webContents }: BrowserWindow, host: ApiServer): void {
  const connect = () =>
    host.connect((event, payload) => {
      if (!webContents.isDestroyed()) webContents.send(ipcEventChannel, event, payload)
    })
  let apiSession: ApiConnection = connect()
  webContents.on('did-start-navigation', ({ isMainFrame, isSameDocument }) => {
    if (!isMainFrame || isSameDocument) return
    apiSession.close()
    apiSession = connect()
  })
  webContents.once('destroyed', () => apiSession.close())
  ipcMain.handle(ipcCallChannel, ({ senderFrame }, method: unknown, params: unknown) => {
    const isAppOrigin = senderFrame === webContents.mainFrame && senderFrame.origin === origin
    if (!isAppOrigin)
      throw new Error('The call was rejected because it did not come from the app page.')
    return apiSession.call(method, params)
  })
}

/**
 * Shuts down after the windows have closed, when the last keystroke has reached the main process.
 */
function closeWithWindow(orrery: OrreryBackend, release: () => void): void {
  app.on('window-all-closed', () => app.quit())
  app.once('will-quit', (event) => {
    event.preventDefault()
    setTimeout(() => app.exit(0), closeTimeoutMs).unref()
    void orrery.close().then(() => {
      release()
      app.exit(0)
    })
  })
  process.on('exit', () => orrery.saveNow())
}
