/**
 * A browser tab can outlive its server. When a new server starts on the same port, the tab finds
 * it, sends it any unsaved changes, and navigates to it.
 */

import { hasHeldSaves } from '../../base/store/held-saves.ts'
import { labStore } from '../../base/store/lab.ts'
import { describeConflict } from '../../base/store/report-save-outcomes.ts'
import { setRpcClient, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { flushPendingSaves } from '../../base/store/save-on-page-leave.ts'
import { connectToMainProcess } from '../../transport.ts'
import { decryptChallengeResponse } from './decrypt-challenge-response.ts'

/**
 * The key that authenticates the next server. An unrelated process on the same port does not have
 * it.
 */
let key = ''
let isProbing = false
let connectedUrl = ''

/** Fetches the key while the server is still reachable. */
export async function fetchReconnectKey(): Promise<void> {
  if (key === '') key = await fetchText(new URL('key', document.baseURI))
}

/** Checks once whether a new server has replaced this page's server, and navigates to it if so. */
export async function reconnectToRestartedServer(): Promise<void> {
  if (key === '' || isProbing) return
  isProbing = true
  const challenge = crypto.randomUUID().replaceAll('-', '')
  const ciphertext = await fetchText(new URL(`/where/${challenge}`, location.origin))
  const url = ciphertext === '' ? null : await decryptChallengeResponse(ciphertext, key, challenge)
  isProbing = false
  // If the server is the same one, the socket reconnects by itself.
  if (url === null || document.baseURI.startsWith(url) || !url.startsWith(`${location.origin}/`)) {
    return
  }
  if (url !== connectedUrl) connectToServer(url)
  connectedUrl = url
  await flushPendingSaves()
  // Unsaved work, and the text in a dialog, exist only in this page. The next check tries again.
  const hasUnsavedWork = labStore.get().saving === 'failed' || hasHeldSaves()
  const isTyping = document.querySelector('[role=dialog] :is(textarea, input)') !== null
  if (!hasUnsavedWork && !isTyping) location.replace(url + location.hash)
}

const conflictsKey = 'conflicts'
const readConflicts = (): string[] => JSON.parse(sessionStorage.getItem(conflictsKey) ?? '[]')

/** This page is about to be replaced, so the next one reports the conflicts of its last saves. */
function connectToServer(url: string): void {
  const client = connectToMainProcess(url)
  client.on('fileConflict', (conflict) => {
    const messages = [...readConflicts(), describeConflict(conflict)]
    sessionStorage.setItem(conflictsKey, JSON.stringify(messages))
  })
  setRpcClient(client)
}

export function showConflictsOfLastPage(): void {
  for (const message of readConflicts()) showNotice(message, { isPersistent: true })
  sessionStorage.removeItem(conflictsKey)
}

async function fetchText(url: URL): Promise<string> {
  const response = await fetch(url).catch(() => null)
  return response?.ok ? response.text() : ''
}
