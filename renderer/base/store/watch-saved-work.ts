/** The rules by which a window follows other windows and editors, for every kind of work. */
import { useEffect, useState } from 'react'
import type { WorkKind } from '../../../app/contract/writing-methods.ts'
import type { FileDraftTracker } from './file-drafts.ts'
import { getRpcClient } from './rpc-client-and-notices.ts'

export interface WatchedWork {
  readonly kind: WorkKind
  /** Work with drafts is also read again on focus, because an external editor can change it. */
  readonly drafts?: readonly FileDraftTracker[]
  /** Reads the work again. It must leave unsaved changes as they are. */
  reload(): Promise<unknown> | undefined
}

/**
 * Reloads work when another window saves it, and when a lost connection is back. Returns a
 * function that stops this.
 */
export function watchSavedWork(work: WatchedWork): () => void {
  const { kind, drafts = [] } = work
  const listeners = new AbortController()
  const { signal } = listeners
  let isReloading = false
  let isOutdated = false
  const reload = async (): Promise<void> => {
    isOutdated = true
    if (isReloading) return
    isReloading = true
    while (isOutdated) {
      // A draft accepts no stored text while it is being saved, although that text may be newer.
      await Promise.all(drafts.map((item) => item.settled()))
      isOutdated = false
      // If the work is gone or the connection is lost, the window keeps it. A save reports that.
      if (!signal.aborted) await work.reload()?.catch(() => {})
    }
    isReloading = false
  }
  let wasLost = false
  const client = getRpcClient()
  const subscriptions = [
    client.on('workSaved', ({ kinds }) => void (kinds.includes(kind) && reload())),
    client.on('connection', ({ state }) => {
      if (state === 'open' && wasLost) void reload()
      wasLost = state === 'lost'
    }),
  ]
  if (drafts.length > 0) {
    subscriptions.push(
      // The other version may have become a backup that the window lists.
      client.on('fileConflict', () => void reload()),
      // A draft that has failed blocks reloads until it is confirmed. A new failure has a notice.
      client.on('saveRecovered', () => {
        for (const item of drafts) item.flush().catch(() => {})
      }),
    )
    window.addEventListener('focus', reload, { signal })
    const reloadIfVisible = () => document.visibilityState === 'visible' && reload()
    document.addEventListener('visibilitychange', reloadIfVisible, { signal })
  }
  return () => {
    listeners.abort()
    for (const unsubscribe of subscriptions) unsubscribe()
  }
}

/** Counts the changes from other windows. An effect that loads the work should depend on it. */
export function useWorkVersion(kind: WorkKind): number {
  const [version, setVersion] = useState(0)
  useEffect(
    () => watchSavedWork({ kind, reload: () => void setVersion((before) => before + 1) }),
    [kind],
  )
  return version
}
