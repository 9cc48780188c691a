/** Handles connection changes and notices from the main process. */

import { connectionStore } from '../../base/store/connection.ts'
import { hasHeldSaves } from '../../base/store/held-saves.ts'
import {
  connectionTopic,
  dismissNoticesByTopic,
  getRpcClient,
  showNotice,
} from '../../base/store/rpc-client-and-notices.ts'
import { flushPendingSaves } from '../../base/store/save-on-page-leave.ts'
import { isDesktopApp } from '../../platform.ts'
import {
  fetchReconnectKey,
  reconnectToRestartedServer,
  showConflictsOfLastPage,
} from './reconnect.ts'

export function watchMainProcessConnection(): void {
  getRpcClient().on('connection', ({ state }) => {
    if (state === 'open' && connectionStore.get().lost) {
      dismissNoticesByTopic(connectionTopic)
      void flushPendingSaves()
    }
    connectionStore.set({ lost: state === 'lost' })
    // Only a browser tab can outlive its server. An Electron window closes with the main process.
    if (!isDesktopApp) void (state === 'lost' ? reconnectToRestartedServer() : fetchReconnectKey())
  })
  showConflictsOfLastPage()
  window.addEventListener('beforeunload', (event) => {
    if (connectionStore.get().lost && hasHeldSaves()) event.preventDefault()
  })
  getRpcClient().on('notice', ({ message, detail }) => {
    // The detail names a file, about which an earlier notice is then no longer true.
    if (detail) dismissNoticesByTopic(detail)
    showNotice(message, { detail, topic: detail, isPersistent: true })
  })
}
