/** Decides whether the tests can use the desktop app, and which executable they start. */
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { canOpenWindows } from './display.ts'
import { e2eRepositoryRoot } from './orrery.ts'

/** Requiring the npm package would download the binary, so its files are read instead. */
function findElectron(): string | undefined {
  if (process.env.ORRERY_ELECTRON) return path.resolve(process.env.ORRERY_ELECTRON)
  const folder = path.join(e2eRepositoryRoot, 'node_modules', 'electron')
  const pathFile = path.join(folder, 'path.txt')
  if (!existsSync(pathFile)) return undefined
  const binary = path.join(folder, 'dist', readFileSync(pathFile, 'utf8'))
  return existsSync(binary) ? binary : undefined
}

/** The Electron binary that runs the unpackaged app. */
export const electronBinary = findElectron()

/** The executable of a packaged app, which the tests then use instead of the unpackaged one. */
export const packagedApp = process.env.ORRERY_PACKAGED_APP
  ? path.resolve(process.env.ORRERY_PACKAGED_APP)
  : undefined

function explainMissingDesktop(): string | null {
  if (!electronBinary && !packagedApp)
    return 'Electron is not installed. Run `npx install-electron` or set ORRERY_ELECTRON.'
  return canOpenWindows ? null : 'There is no display. Install Xvfb or set DISPLAY.'
}

/** The reason why the desktop app cannot be tested, or null if it can. */
export const missingDesktopReason = explainMissingDesktop()
