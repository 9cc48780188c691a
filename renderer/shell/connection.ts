/** What main says beside answering: that it is there, and notices. */

import { createStore } from '../create-store.ts'
import { client, tell } from '../store/client.ts'
import { findOrrery, rememberOrrery } from './reconnect.ts'

/** Whether main can be reached. */
export const connectionStore = createStore<{ lost: boolean }>({ lost: false })

/** Follows the connection and passes notices on. */
export function followConnection(): void {
  client().on('connection', ({ state }) => {
    connectionStore.set({ lost: state === 'lost' })
    // A window of its own goes with its Orrery.
    if (window.orrery === undefined) void (state === 'lost' ? findOrrery() : rememberOrrery())
  })
  client().on('notice', ({ message, detail }) => tell(message, { detail, stays: true }))
}
