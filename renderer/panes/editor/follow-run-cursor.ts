/**
 * Moves the editor to the line at the playhead. Only the lesson or a movement of the playhead can
 * open another file, and only until the user edits or chooses a file. A run never does.
 */

import { useEffect } from 'react'
import { codeTabStore, isCodeTabShown } from '../../base/store/code-tab.ts'
import { editorPositionStore } from '../../base/store/editor-position.ts'
import { labStore } from '../../base/store/lab.ts'
import { preferencesStore } from '../../base/store/preferences.ts'
import { lessonFollowModeStore } from '../../workspace/current-run/lesson-follow-mode.ts'
import { isRunLive } from '../../workspace/current-run/run-state.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { findCursorSourceLocation } from './execution-position.ts'

/** Debounces cursor movement, so that files do not flicker past while the cursor is dragged. */
const debounceMs = 90

/** Makes the editor follow the playhead while the component is mounted. */
export function useEditorFollowsRun(): void {
  useEffect(() => {
    let previousKey = ''
    let timer: ReturnType<typeof setTimeout> | undefined
    /** The last run that had finished loading. The cursor of a newer one moves by itself. */
    let loadedTrace = runStore.state.result === null ? null : runStore.state.reader
    /** The end of a figure that was already playing must not replace the open file. */
    let isEarlierPlayback = runStore.state.interval !== null
    const follow = () => {
      const { playing, phase, reader, rows, cover } = runStore.state
      if (playing || phase === 'starting' || phase === 'running') return
      const isNewRun = reader !== loadedTrace
      if (rows === reader.count || cover !== null) loadedTrace = reader
      const hasMovedByItself = isEarlierPlayback && !isNewRun
      isEarlierPlayback = false
      if (hasMovedByItself && isCodeTabShown()) return
      const { comparedVariant, isFilePinned } = labStore.get()
      const isBusy = editorPositionStore.get().focused || comparedVariant !== null
      // The editor of an excerpt stays at the edit when the user switches between the runs.
      if (isCodeTabShown() && (codeTabStore.get().excerpt || codeTabStore.get().suggestion)) return
      if (isBusy || !preferencesStore.get().follow) return
      revealPlayheadLine(!isFilePinned && (lessonFollowModeStore.get().isLeading || !isNewRun))
    }
    // An editor that opens after the run has loaded also starts at the playhead.
    if (!labStore.get().isFilePinned) timer = setTimeout(follow, debounceMs)
    const stop = runStore.subscribe(() => {
      if (isRunLive(runStore.state)) return
      const { run, cursorRow, playing, phase, rows } = runStore.state
      const key = `${run} ${cursorRow} ${playing} ${phase} ${rows}`
      if (key === previousKey) return
      previousKey = key
      clearTimeout(timer)
      timer = setTimeout(follow, debounceMs)
    })
    return () => {
      clearTimeout(timer)
      stop()
    }
  }, [])
}

/** Opens the line at the playhead, and lets the playhead open other files again. */
export function openFileAtPlayhead(): void {
  labStore.set({ isFilePinned: false })
  revealPlayheadLine(true)
}

function revealPlayheadLine(canSwitchFile: boolean): void {
  const { contents, file } = labStore.get()
  const location = contents && findCursorSourceLocation(contents, runStore.state)
  if (!location || (location.file !== file && !canSwitchFile)) return
  labStore.set({ file: location.file })
  editorPositionStore.set({ revealRequest: { ...location, focus: false } })
}
