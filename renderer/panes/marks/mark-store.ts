/** Holds the learner's highlights, and saves their notes while the learner types. */

import { useEffect, useMemo } from 'react'
import type { Mark } from '../../../app/contract/marks.ts'
import { t } from '../../base/i18n/translate.ts'
import { FileDraftTracker } from '../../base/store/file-drafts.ts'
import { getRpcClient, showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { registerSaveOnPageLeave } from '../../base/store/save-on-page-leave.ts'
import { SaveTimer } from '../../base/store/save-timer.ts'
import { watchSavedWork } from '../../base/store/watch-saved-work.ts'
import { createStore, useStore } from '../../create-store.ts'

export const markStore = createStore<{
  marks: ReadonlyMap<string, Mark>
  /** Null once the stored marks have arrived. */
  loading: { problem: string | null } | null
  /** The marks whose passages are no longer in the learner's notes. */
  notFound: readonly string[]
  /** The mark whose note is open. */
  edited: string | null
  /** The mark to which the reader scrolls when its text appears. */
  wanted: string | null
}>({ marks: new Map(), loading: { problem: null }, notFound: [], edited: null, wanted: null })

const drafts = new FileDraftTracker()
const saveTimer = new SaveTimer(() => void flushMarks())

async function flushMarks(): Promise<void> {
  saveTimer.cancel()
  await drafts.flush().catch(showError)
}
registerSaveOnPageLeave(flushMarks)

/** Finding moved passages parses the learner's notes, which must not delay a lesson. */
let followsPassages = false

async function reload(): Promise<void> {
  const readAt = drafts.startRead()
  const stored = await getRpcClient().listMarks({ asStored: !followsPassages })
  const marks = new Map(markStore.get().marks)
  for (const mark of stored.marks)
    if (drafts.accept(mark.id, mark.note, readAt)) marks.set(mark.id, mark)
  markStore.set({ marks, notFound: stored.notFound, loading: null })
}

function load(): void {
  reload().catch((error: Error) => {
    markStore.set(({ loading }) => ({ loading: loading && { problem: error.message } }))
    showError(error)
  })
}

/** Updates the marks in the learner's notes with the sections that now have their passages. */
export function followPassages(): void {
  followsPassages = true
  load()
}

/** Returns the marks, and follows changes by other windows. A screen should call this once. */
export function useMarks(): readonly Mark[] {
  useEffect(() => {
    load()
    return watchSavedWork({ kind: 'marks', drafts: [drafts], reload })
  }, [])
  const marks = useStore(markStore, (state) => state.marks)
  return useMemo(() => [...marks.values()].filter(({ isRemoved }) => !isRemoved), [marks])
}

export function saveMark(changed: Omit<Mark, 'at'>): void {
  const mark = { ...changed, at: new Date().toISOString() }
  markStore.set(({ marks }) => ({ marks: new Map(marks).set(mark.id, mark) }))
  drafts.edit(mark.id, mark.note, (baseHash) => getRpcClient().saveMark({ mark, baseHash }))
  saveTimer.start()
}

export function removeMark(mark: Mark): void {
  saveMark({ ...mark, isRemoved: true })
  markStore.set({ edited: null })
  showNotice(t('highlights.removed'), {
    action: { label: t('study.undo'), run: () => saveMark(mark) },
  })
}

export function showMark({ id, source }: Pick<Mark, 'id' | 'source'>): void {
  markStore.set({ wanted: id })
  location.hash = source
}
