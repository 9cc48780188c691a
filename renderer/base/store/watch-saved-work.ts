/** The rules by which a window follows other windows and editors, for every kind of work. */
import type { FileSaveConflictEvent, FileSavedEvent } from '../../../app/contract/api.ts'
import { t } from '../i18n/translate.ts'
import { findLabTitle } from './catalog.ts'
import type { FileDraftTracker } from './file-drafts.ts'
import { closeNotice, getRpcClient, noticeStore, showNotice } from './rpc-client-and-notices.ts'

export interface WatchedWork {
  readonly drafts: readonly FileDraftTracker[]
  isDisplayed(event: FileSavedEvent): boolean
  /** The event for a save arrives before the response to it, while the save is still in flight. */
  isOwnSave?(event: FileSavedEvent): boolean
  /** Reads the work again. It must leave unsaved changes as they are. */
  reload(): Promise<void>
}

/**
 * Reloads work when another window saves it, after a conflict, and when this window gets the focus.
 * Returns a function that stops this.
 */
export function watchSavedWork(work: WatchedWork): () => void {
  const { drafts, isDisplayed, isOwnSave = () => drafts.some((item) => item.isSaving()) } = work
  const listeners = new AbortController()
  const { signal } = listeners
  // If the work is gone or the connection is lost, the window keeps it, and a save reports that.
  const reload = (): void => void (signal.aborted || work.reload().catch(() => {}))
  const client = getRpcClient()
  const subscriptions = [
    client.on('fileSaved', (saved) => {
      if (isDisplayed(saved) && !isOwnSave(saved)) reload()
    }),
    // The version that this window is saving may be the one that was replaced.
    client.on('fileConflict', (conflict) => {
      if (isDisplayed(conflict)) void Promise.all(drafts.map((item) => item.settled())).then(reload)
    }),
    // A draft that has failed blocks reloads until it is confirmed. A new failure has a notice.
    client.on('saveRecovered', () => {
      for (const item of drafts) item.flush().catch(() => {})
    }),
  ]
  window.addEventListener('focus', reload, { signal })
  const reloadIfVisible = () => document.visibilityState === 'visible' && reload()
  document.addEventListener('visibilitychange', reloadIfVisible, { signal })
  return () => {
    listeners.abort()
    for (const unsubscribe of subscriptions) unsubscribe()
  }
}

/** Reports conflicts, and replaces the notice of a failed save when a retry has succeeded. */
export function reportSaveOutcomes(): void {
  getRpcClient().on('fileConflict', (conflict) =>
    showNotice(describeConflict(conflict), { isPersistent: true }),
  )
  getRpcClient().on('saveRecovered', ({ path, name }) => {
    const failures = noticeStore.get().notices.filter(({ detail }) => detail === path)
    for (const notice of failures) closeNotice(notice)
    if (failures.length > 0) showNotice(t('store.saveRecovered', { name }))
  })
}

function describeConflict({ lab, file, copy, kind }: FileSaveConflictEvent): string {
  const title = findLabTitle(lab) ?? lab
  if (kind === 'mark') return t('highlights.conflict', { copy })
  if (kind === 'board') return t('store.boardConflict', { title })
  if (kind === 'debrief' || kind === 'interview')
    return t('store.recordConflict', { kind, title, copy })
  return t('store.editConflict', { name: kind === 'note' ? t('note.yourNote') : file, lab, copy })
}
