import { desktopMethods } from '../../app/contract/desktop.ts'
import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import { createOrreryError } from '../../app/contract/errors.ts'

/** The handlers that only the Electron host implements. */
export type DesktopHandlers = Pick<ApiHandlers, keyof typeof desktopMethods>

/** Creates the handlers of a host that has no desktop window. */
export function createUnavailableDesktopHandlers(): DesktopHandlers {
  const entries = Object.keys(desktopMethods).map((method) => [
    method,
    () => {
      throw createOrreryError('invalid', `${method} is available only in the desktop app.`)
    },
  ])
  return Object.fromEntries(entries) as DesktopHandlers
}
