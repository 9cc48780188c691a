/**
 * Opens the app: the desktop window, or, where there is no Electron or no display, the same in the
 * browser, with a line that says why.
 */
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from './build-if-stale.mjs'
import { findElectron } from './find-electron.mjs'
import { run } from './run-child.mjs'

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../..')
/** A window that fails does so at once: a missing library, no sandbox for root, ms. */
const failedMs = 10_000

/** Opens the window and answers its exit code; or in `why` the reason why there is none. */
async function openWindow(parameters) {
  const { DISPLAY, WAYLAND_DISPLAY } = process.env
  if (process.platform === 'linux' && !DISPLAY && !WAYLAND_DISPLAY) {
    return { why: 'There is no display' }
  }
  const { program, why } = await findElectron(path.join(root, 'out', '.electron'))
  if (program === undefined) return { why }
  const startedMs = Date.now()
  const { code, wasAsked } = await run(program, [root, ...parameters])
  const hasFailed = code !== 0 && !wasAsked && Date.now() - startedMs < failedMs
  return hasFailed ? { why: 'Electron could not open a window' } : { code }
}

/** Opens the app and answers the exit code once it is closed. */
export async function start(parameters) {
  const built = await build('all')
  if (built !== 0) return built
  const isWeb = parameters.some((word) => /^--(web|port|no-open)(=|$)/.test(word))
  if (!isWeb) {
    const { code, why } = await openWindow(parameters)
    if (code !== undefined) return code
    process.stderr.write(`${why}: Orrery is served to your browser instead.\n`)
  }
  return (await run(process.execPath, [path.join(root, 'out/main/node.js'), ...parameters])).code
}
