/**
 * The Electron entry point. It opens no port, because files are served over `app://` and calls use
 * IPC.
 */

import { mkdirSync, mkdtempSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { app, type BrowserWindow, session } from 'electron'
import { version } from '../../package.json' with { type: 'json' }
import { defaultDataFolder } from '../../workers/data-folder.ts'
import { type AcquiredInstanceLock, acquireInstanceLock } from '../instance-lock.ts'
import { isReplayPath, resolveReplayPath } from '../replay-open-queue.ts'
import type { OrreryBackend } from '../start-backend.ts'
import { indexStaticAssets } from '../static-assets.ts'
import { type InstallPaths, resolveInstallPaths } from '../storage/paths.ts'
import { serveApi } from './api-bridge.ts'
import { hardenSession, isDevelopment, registerAppScheme } from './app-session.ts'
import { matchBackgroundToTheme, setNativeTheme } from './appearance.ts'
import { recoverFromCrashes } from './crash-recovery.ts'
import { createDesktopHandlers } from './desktop-handlers.ts'
import { exitWithStartupError, logErrors } from './error-reporting.ts'
import { LogFile } from './log-file.ts'
import { bringToFront, createMainWindow, loadPage } from './main-window.ts'
import { exitWithWindow } from './shutdown.ts'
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
const chromiumFolder = createChromiumFolder()
const log = new LogFile(path.join(chromiumFolder, 'logs', 'orrery.log'))

// The page reaches no network, so a process for Chromium's network service would only take memory.
app.commandLine.appendSwitch('enable-features', 'NetworkServiceInProcess2')
logErrors(log)
registerAppScheme()
// Chromium's files are kept separate from the user's files.
app.setPath('userData', chromiumFolder)

// macOS reports a double-clicked file with `open-file`, possibly before the app is ready.
let open = (morePaths: readonly string[]): void => {
  files.push(...morePaths)
}
app.on('open-file', (event, file) => {
  event.preventDefault()
  open([file])
})

// This is not awaited, because Electron becomes ready only after this module has been evaluated.
start().catch((error: Error) => exitWithStartupError(error, log))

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
  const { platform, arch, versions } = process
  log.write(
    'info',
    `Orrery ${version} started on Electron ${versions.electron}, ${platform} ${arch}.`,
  )
  const window = createMainWindow(
    path.join(path.dirname(here), 'preload', 'preload.cjs'),
    path.join(paths.renderer, 'icon.png'),
  )
  // The page's process starts while the backend loads. Its HTML waits for the theme, so the page
  // cannot make a call before the backend is connected.
  const assets = indexStaticAssets(paths.renderer, async () => (await connecting).theme())
  const connecting = setImmediate().then(() => connectBackend(window, paths, lock))
  hardenSession(session.defaultSession, assets)
  recoverFromCrashes(window)
  // The page of the development server does not wait.
  if (isDevelopment) await connecting
  await Promise.all([connecting, loadPage(window)])
}

async function connectBackend(
  window: BrowserWindow,
  paths: InstallPaths,
  lock: AcquiredInstanceLock,
): Promise<OrreryBackend> {
  const { startBackend } = await import('../start-backend.ts')
  const orrery = startBackend({
    version,
    host: 'electron',
    dataFolder,
    patternsFolder: paths.patterns,
    descriptionsFile: paths.descriptions,
    contentIndexFile: paths.contentIndex,
    searchIndexFile: paths.searchIndex,
    recordedRunsFolder: paths.recordedRuns,
    recordedVerdictsFolder: paths.recordedVerdicts,
    engineFile: paths.engine,
    fork: createUtilityProcessFactory(paths.labProcess),
    commitFile: paths.commit,
    desktop: createDesktopHandlers(window, { dataFolder, log: log.path }),
  })
  setNativeTheme(orrery.theme())
  matchBackgroundToTheme(window)
  serveApi(window.webContents, orrery.host, log)
  exitWithWindow(window, orrery, () => lock.release())
  orrery.open(files)
  open = orrery.open
  lock.ready(null, () => bringToFront(window), open)
  return orrery
}
