/** Tracks whether the main process is reachable. */
import { createStore } from '../../create-store.ts'
import type { WindowClient } from './rpc-client-and-notices.ts'

export const connectionStore = createStore<{ lost: boolean }>({ lost: false })

/**
 * The main process stops the jobs of a window whose connection is lost, and cannot report that. A
 * store that waits for the result of a job must therefore end it. Returns a function that
 * unsubscribes.
 */
export const onConnectionLost = (client: WindowClient, listener: () => void): (() => void) =>
  client.on('connection', ({ state }) => void (state === 'lost' && listener()))
