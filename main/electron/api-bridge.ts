/** Carries the contract's calls and events between the window and the backend over IPC. */
import { ipcMain, type WebContents } from 'electron'
import type { ApiServer, ApiSession, EmitApiEvent } from '../../app/contract/dispatcher.ts'
import { appOrigin } from './app-session.ts'
import { ipcCallChannel, ipcEventChannel } from './ipc-channels.ts'
import type { LogFile } from './log-file.ts'

/** Returns a function that sends events to the page for as long as the page exists. */
export function createEventSender(webContents: WebContents): EmitApiEvent {
  return (event, payload) => {
    if (!webContents.isDestroyed() && !webContents.isCrashed())
      webContents.send(ipcEventChannel, event, payload)
  }
}

/**
 * Opens one API session per page load. A session starts with the page's first call, because the
 * backend queues notices only while no session exists, and a page that is loading would miss them.
 */
export function serveApi(webContents: WebContents, host: ApiServer, log: LogFile): void {
  let apiSession: ApiSession | null = null
  const disconnect = () => {
    apiSession?.close()
    apiSession = null
  }
  webContents.on('did-navigate', disconnect)
  webContents.on('render-process-gone', disconnect)
  webContents.once('destroyed', disconnect)
  ipcMain.handle(ipcCallChannel, async ({ senderFrame }, method: unknown, params: unknown) => {
    const isAppPage = senderFrame === webContents.mainFrame && senderFrame.origin === appOrigin
    if (!isAppPage)
      throw new Error('The call was rejected because it did not come from the app page.')
    apiSession ??= host.connect(createEventSender(webContents))
    const response = await apiSession.call(method, params)
    if ('failure' in response && ['internal', 'storage'].includes(response.failure.code))
      log.write('error', `${method}: ${response.failure.message} ${response.failure.detail}`)
    return response
  })
}
