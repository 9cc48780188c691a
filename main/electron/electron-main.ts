/**
 * The Electron entry point. It opens no port, because files are served over `app://` and calls use
 * IPC.
 */
import { mkdirSync, mkdtempSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { app, Menu, type MenuItemConstructorOptions, session } from 'electron'
import { version } from '../../package.json' with { type: 'json' }
import { acquireInstanceLock } from '../instance-lock.ts'
import { isReplayPath, resolveReplayPath } from '../replay-open-queue.ts'
import { startBackend } from '../start-backend.ts'
import { indexStaticAssets } from '../static-assets.ts'
import { defaultDataFolder, resolveInstallPaths } from '../storage/paths.ts'
import { serveApi } from './api-bridge.ts'
import { hardenSession, registerAppScheme } from './app-session.ts'
import { recoverFromCrashes } from './crash-recovery.ts'
import { bringToFront, createMainWindow, pageUrl } from './main-window.ts'
import { describeDownloads } from './save-dialog.ts'
import { exitWithWindow, saveBeforeClosing } from './shutdown.ts'
import { createUtilityProcessFactory } from './utility-process.ts'

const here = path.dirname(fileURLToPath(import.meta.url))
// An unpackaged app receives its folder as an additional first argument.
const { values, positionals } = parseArgs({
  args: process.argv.slice(app.isPackaged ? 1 : 2),
  options: { data: { type: 'string' } },
  strict: false,
})
const dataFolder = path.resolve(typeof values.data === 'string' ? values.data : defaultDataFolder())

const files = positionals.filter(isReplayPath).map(resolveReplayPath)

registerAppScheme()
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
  const window = createMainWindow(path.join(path.dirname(here), 'preload', 'preload.cjs'))
  const confirmSaved = saveBeforeClosing(window)
  const orrery = startBackend({
    version,
    host: 'electron',
    dataFolder,
    patternsFolder: paths.patterns,
    descriptionsFile: paths.descriptions,
    fork: createUtilityProcessFactory(paths.labProcess, paths.postgres),
    bundledPostgres: paths.postgres,
    desktop: {
      confirmSaved: () => {
        confirmSaved()
        return {}
      },
    },
  })
  hardenSession(session.defaultSession, indexStaticAssets(paths.renderer, orrery.theme))
  Menu.setApplicationMenu(Menu.buildFromTemplate(createMenuTemplate(process.platform)))
  // On Windows and Linux, the menu exists only for its zoom shortcuts.
  window.setMenuBarVisibility(false)
  describeDownloads(session.defaultSession)
  serveApi(window.webContents, orrery.host)
  recoverFromCrashes(window)
  exitWithWindow(window, orrery, () => lock.release())
  orrery.open(files)
  open = orrery.open
  lock.ready(null, () => bringToFront(window), open)
  await window.loadURL(pageUrl)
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
