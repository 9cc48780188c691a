/** Orrery without Electron: the same app in the reader's own browser, over loopback. */
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { version } from '../../package.json' with { type: 'json' }
import { nodeFork } from '../../workers/fork-lab-process.ts'
import { listAssets } from '../assets.ts'
import { type App, startApp } from '../create-app.ts'
import { type Held, takeLock } from '../instance-lock.ts'
import { isReplayWord } from '../pending-replays.ts'
import { defaultDataFolder, placesFrom } from '../storage/paths.ts'
import { type Loopback, type LoopbackOptions, serveLoopback } from './http-server.ts'
import { addressBefore, keepAddress } from './last-address.ts'
import { openBrowser } from './open-browser.ts'

const usage = `Usage: npm start -- [--web] [--port N] [--data DIR] [--no-open] [FILE.orrery]
  --port N    serve at this port of 127.0.0.1 (default: the last one, or one that is free)
  --data DIR  keep edits, notes and progress there
  --no-open   do not open the browser
  FILE        a run that was kept, to be made again
`
/** Saving takes milliseconds; a disk that takes longer must not keep the process for ever, ms. */
const closeMs = 2_000

interface Settings {
  /** Null: the one before, or whichever is free. */
  readonly port: number | null
  readonly dataFolder: string
  readonly opens: boolean
  /** Replays to begin with. */
  readonly files: readonly string[]
}

function settingsFrom(parameters: string[]): Settings {
  const { values, positionals } = parseArgs({
    args: parameters,
    options: {
      web: { type: 'boolean' },
      port: { type: 'string' },
      data: { type: 'string' },
      'no-open': { type: 'boolean' },
    },
    allowPositionals: true,
  })
  const unknown = positionals.find((word) => !isReplayWord(word))
  if (unknown !== undefined) throw new TypeError(`${unknown} is no .orrery file.`)
  const port = Number(values.port ?? 0)
  if (!Number.isInteger(port) || port < 0 || port > 65_535) {
    throw new TypeError(`--port takes a number from 0 to 65535, not "${values.port}".`)
  }
  const dataFolder = path.resolve(values.data ?? defaultDataFolder())
  const files = positionals.map((file) => path.resolve(file))
  const opens = values['no-open'] !== true
  return { port: values.port === undefined ? null : port, dataFolder, opens, files }
}

async function start(settings: Settings): Promise<void> {
  const lock = await takeLock(settings.dataFolder, settings.files)
  if (!lock.held) {
    console.log(lock.url === null ? 'Orrery is open in its window.' : `Orrery is at ${lock.url}`)
    return
  }
  const places = placesFrom(path.dirname(fileURLToPath(import.meta.url)))
  const app = startApp({
    version,
    host: 'node',
    dataFolder: settings.dataFolder,
    patternsFolder: places.patterns,
    descriptionsFile: places.descriptions,
    fork: nodeFork(places.labProcess, process.env.ORRERY_COLD ? 'cold' : 'warm'),
  })
  const assets = listAssets(places.renderer, app.theme)
  const loopback = await serve(settings, { assets, host: app.host })
  const show = () => void (settings.opens && openBrowser(loopback.ticket()))
  app.open(settings.files)
  lock.ready(loopback.url, show, app.open)
  closeOnSignals(app, loopback, lock)
  console.log(`Orrery is at ${loopback.url}`)
  show()
}

/** Serves where it was served last, so that tabs of then find it; else at a port that is free. */
async function serve({ port, dataFolder }: Settings, what: LoopbackOptions): Promise<Loopback> {
  const { port: before, key } = addressBefore(dataFolder)
  const at = (port: number) => serveLoopback({ ...what, port, key })
  const loopback = await (port === null ? at(before).catch(() => at(0)) : at(port))
  keepAddress(dataFolder, { port: Number(new URL(loopback.url).port), key })
  return loopback
}

function closeOnSignals(app: App, loopback: Loopback, lock: Held): void {
  let isClosing = false
  const close = (code: number) => {
    if (isClosing) return
    isClosing = true
    setTimeout(() => process.exit(code), closeMs).unref()
    // Windows last, so that they still hear that all is saved.
    void app
      .close()
      .then(() => loopback.close())
      .then(() => {
        lock.release()
        process.exit(code)
      })
  }
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => close(0))
  // Whoever started us may stop reading; that is no reason to lose an edit.
  process.stdout.on('error', () => {})
  process.on('exit', () => app.saveNow())
}

let settings: Settings | null = null
try {
  settings = settingsFrom(process.argv.slice(2))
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
