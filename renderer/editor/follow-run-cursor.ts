import { useEffect } from 'react'
import { runStore } from '../current-run/run-store.ts'
import { editorPositionStore } from '../store/editor-position.ts'
import { labStore, showLabFile } from '../store/lab.ts'
import { preferencesStore } from '../store/preferences.ts'
import { findCursorSourceLocation } from './execution-position.ts'

/** Debounces cursor movement, so that files do not flicker past while the cursor is dragged. */
const debounceMs = 90

/**
 * Makes the editor follow the run's cursor while the component is mounted and the user is not
 * typing.
 */
export function useEditorFollowsRun(): void {
  useEffect(() => {
    let previousKey = ''
    let timer: ReturnType<typeof setTimeout> | undefined
    const stop = runStore.subscribe(() => {
      const { run, cursorRow, playing, phase } = runStore.state
      const key = `${run} ${cursorRow} ${playing} ${phase}`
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

function follow(): void {
  const { playing, phase } = runStore.state
  const { contents, comparedVariant } = labStore.get()
  const isRunning = playing || phase === 'starting' || phase === 'running'
  const busy = isRunning || editorPositionStore.get().focused || comparedVariant !== null
  if (!contents || busy || !preferencesStore.get().follow) return
  const location = findCursorSourceLocation(contents, runStore.state)
  if (!location) return
  showLabFile(location.file)
  editorPositionStore.set({ revealRequest: { ...location, focus: false } })
}
