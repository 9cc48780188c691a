/** Saves the user's own note on a lab while the user types. */

import { FileDraftTracker } from './file-drafts.ts'
import { getRpcClient, showError } from './rpc-client-and-notices.ts'
import { SaveTimer } from './save-timer.ts'

const saveTimer = new SaveTimer(() => void flushPendingUserNotes())

/** The unsaved notes, by lab. */
export const noteDrafts = new FileDraftTracker()

/** Schedules a save. `onSend` is called when the text is sent. An empty note has no file. */
export function editUserNote(lab: string, text: string, onSend: () => void): void {
  noteDrafts.edit(lab, text || null, (baseHash) => {
    onSend()
    return getRpcClient().saveNote({ lab, text, baseHash })
  })
  saveTimer.start()
}

/** Sends all unsaved notes now. A note that fails is sent again with the next save. */
export async function flushPendingUserNotes(): Promise<void> {
  saveTimer.cancel()
  await noteDrafts.flush().catch(showError)
}
