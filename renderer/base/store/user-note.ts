/** Saves the user's own note on a lab shortly after the last keystroke. */

import { FileDraftTracker } from './file-drafts.ts'
import { getRpcClient, showError } from './rpc-client-and-notices.ts'

const saveAfterMs = 400
let saveTimer: ReturnType<typeof setTimeout> | undefined

/** The unsaved notes, by lab. */
export const noteDrafts = new FileDraftTracker()

/** Schedules a save. `onSend` is called when the text is sent. An empty note has no file. */
export function editUserNote(lab: string, text: string, onSend: () => void): void {
  noteDrafts.edit(lab, text || null, (baseHash) => {
    onSend()
    return getRpcClient().saveNote({ lab, text, baseHash })
  })
  clearTimeout(saveTimer)
  saveTimer = setTimeout(() => void flushPendingUserNotes(), saveAfterMs)
}

/** Sends all unsaved notes now. A note that fails is sent again with the next save. */
export async function flushPendingUserNotes(): Promise<void> {
  clearTimeout(saveTimer)
  await noteDrafts.flush().catch(showError)
}
