/**
 * The Node.js entry point, which serves the app to the user's browser over loopback without
 * Electron.
 */

import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { version } from '../../package.json' with { type: 'json' }
import { defaultDataFolder } from '../../workers/data-folder.ts'
import { createLabProcessForker } from '../../workers/fork-lab-process.ts'
import { type AcquiredInstanceLock, acquireInstanceLock } from '../instance-lock.ts'
import { isReplayPath, resolveReplayPath } from '../replay-open-queue.ts'
import { type OrreryBackend, startBackend } from '../start-backend.ts'
import { indexStaticAssets } from '../static-assets.ts'
import { resolveInstallPaths } from '../storage/paths.ts'
import { findUnsavedWork, listUnsavedWork } from '../storage/unsaved-work.ts'
import {
  type LoopbackServer,
  type LoopbackServerOptions,
  startLoopbackServer,
} from './http-server.ts'
import { readLastServerAddress, saveLastServerAddress } from './last-server-address.ts'
import { openBrowser } from './open-browser.ts'

const usage = `Usage: npm start -- [--web] [--port N] [--data DIR] [--no-open] [FILE.orrery]
  --port N    Listen on this port of 127.0.0.1 (default: the last port used, or any free port)
  --data DIR  Store edits, notes, and progress in this folder
  --no-open   Do not open the browser
  FILE        Open this replay file
`
/** Saving normally takes milliseconds. This timeout stops a stalled disk from blocking the exit. */
const closeTimeoutMs = 2_000
/** After this time, Ctrl+C repeats the warning about unsaved work instead of quitting. */
const confirmationMs = 60_000

interface Settings {
  /** Null selects the previous port, or any free port. */
  readonly port: number | null
  readonly dataFolder: string
  readonly opensBrowser: boolean
  /** The replay files to open at startup. */
  readonly files: readonly string[]
}

function parseSettings(args: string[]): Settings {
  const { values, positionals } = parseArgs({
    args,
    options: {
      web: { type: 'boolean' },
      port: { type: 'string' },
      data: { type: 'string' },
      'no-open': { type: 'boolean' },
    },
    allowPositionals: true,
  })
  const unknown = positionals.find((arg) => !isReplayPath(arg))
  if (unknown !== undefined) throw new TypeError(`${unknown} is not an .orrery file.`)
  const port = Number(values.port ?? 0)
  if (!Number.isInteger(port) || port < 0 || port > 65_535) {
    throw new TypeError(`--port must be an integer from 0 to 65535, not "${values.port}".`)
  }
  const dataFolder = path.resolve(values.data ?? defaultDataFolder())
  const files = positionals.map(resolveReplayPath)
  const opensBrowser = values['no-open'] !== true
  return { port: values.port === undefined ? null : port, dataFolder, opensBrowser, files }
}

async function start(settings: Settings): Promise<void> {
  const lock = await acquireInstanceLock(settings.dataFolder, settings.files)
  if (!lock.held) {
    console.log(lock.url === null ? 'Orrery is open in its window.' : `Orrery is at ${lock.url}`)
    return
  }
  const paths = resolveInstallPaths(path.dirname(fileURLToPath(import.meta.url)))
  const app = startBackend({
    version,
    host: 'node',
    dataFolder: settings.dataFolder,
    patternsFolder: paths.patterns,
    descriptionsFile: paths.descriptions,
    contentIndexFile: paths.contentIndex,
    searchIndexFile: paths.searchIndex,
    recordedRunsFolder: paths.recordedRuns,
    recordedVerdictsFolder: paths.recordedVerdicts,
    engineFile: paths.engine,
    commitFile: paths.commit,
    fork: createLabProcessForker(paths.labProcess, process.env.ORRERY_COLD ? 'cold' : 'warm'),
  })
  const assets = indexStaticAssets(paths.renderer, app.theme)
  const loopback = await serve(settings, { assets, host: app.host })
  const show = () => void (settings.opensBrowser && openBrowser(loopback.ticket()))
  app.open(settings.files)
  lock.ready(loopback.url, show, app.open)
  closeOnSignals(app, loopback, lock, settings.dataFolder)
  console.log(`Orrery is at ${loopback.url}`)
  if (process.stdout.isTTY) console.log('Keep this terminal open. Press Ctrl+C to quit Orrery.')
  show()
}

/** Reuses the previous port if possible, so that open tabs can reconnect. */
async function serve(
  { port, dataFolder }: Settings,
  options: LoopbackServerOptions,
): Promise<LoopbackServer> {
  const { port: lastPort, key } = readLastServerAddress(dataFolder)
  const listenOn = (port: number) => startLoopbackServer({ ...options, port, key })
  const loopback = await (port === null
    ? listenOn(lastPort).catch(() => listenOn(0))
    : listenOn(port))
  saveLastServerAddress(dataFolder, { port: Number(new URL(loopback.url).port), key })
  return loopback
}

function closeOnSignals(
  app: OrreryBackend,
  loopback: LoopbackServer,
  lock: AcquiredInstanceLock,
  dataFolder: string,
): void {
  let isClosing = false
  const close = async (code: number) => {
    if (isClosing) return
    isClosing = true
    await app.endLiveRuns()
    setTimeout(() => process.exit(code), closeTimeoutMs).unref()
    // The server closes last so that windows still receive their save confirmations.
    await app.close()
    await loopback.close()
    lock.release()
    process.exit(code)
  }
  const report = (heading: string, files: readonly string[]) =>
    console.error(['', heading, ...files.map((file) => `  ${file}`)].join('\n'))
  let warnedAtMs = Number.NEGATIVE_INFINITY
  process.on('SIGINT', async () => {
    const isConfirmed = Date.now() - warnedAtMs < confirmationMs
    const files = isConfirmed ? [] : await findUnsavedWork(dataFolder, closeTimeoutMs)
    if (files.length === 0) return close(0)
    warnedAtMs = Date.now()
    report(
      'Orrery is still running, because your changes to these files could not be saved:',
      files,
    )
    console.error(
      `To keep them, open ${loopback.url} and choose About Orrery > Export all data.\n` +
        'To discard them and quit, press Ctrl+C again.',
    )
  })
  for (const signal of ['SIGTERM', 'SIGHUP'] as const) process.on(signal, () => close(0))
  // The parent process may close stdout, which must not crash the app and lose an edit.
  process.stdout.on('error', () => {})
  process.on('exit', () => {
    app.saveNow()
    const files = listUnsavedWork(dataFolder)
    if (files.length === 0) return
    report('Orrery quit without saving your changes to these files:', files)
    process.exitCode = 1
  })
}

let settings: Settings | null = null
try {
  settings = parseSettings(process.argv.slice(2))
} catch (error) {
  process.stderr.write(`${(error as Error).message}\n\n${usage}`)
  process.exitCode = 2
}
if (settings !== null) {
  start(settings).catch((error: Error) => {
    process.stderr.write(`Orrery could not start: ${error.message}\n`)
    process.exit(1)
  })
}
