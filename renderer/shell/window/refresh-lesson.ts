/**
 * Shows an edited lesson without reloading the page, which keeps the scroll position and the runs.
 * Only `npm run dev` adds this module to the page.
 */
import { labStore } from '../../base/store/lab.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'

async function refreshLesson(lab: string): Promise<void> {
  if (labStore.get().id !== lab) return location.reload()
  const { note, summary } = await getRpcClient().openLab({ lab })
  const { contents } = labStore.get()
  // The catalogue also shows the title, and it is loaded only once.
  if (contents?.summary.title !== summary.title) return location.reload()
  labStore.set({ contents: { ...contents, note, summary } })
}

import.meta.hot?.on('orrery:lesson', (lab: string) => void refreshLesson(lab).catch(showError))
