/** Keeps the figure on the paragraph that the user is reading. */

import { useEffect } from 'react'
import { isCodeTabShown } from '../../base/store/code-tab.ts'
import { labStore } from '../../base/store/lab.ts'
import { forgetLiveRecording, isLiveRecordingOpen } from '../../base/store/saved-inputs.ts'
import { switchWorkspace } from '../../base/store/switch-workspace.ts'
import {
  readingPositionStore,
  resumeLessonFollowMode,
} from '../../panes/lesson/reading-position.ts'
import { lessonFollowModeStore } from '../../workspace/current-run/lesson-follow-mode.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { closeSuggestion } from './close-suggestion.ts'

/** The lesson describes the shipped code, so neither an edited run nor a live recording stays. */
function returnFigureToLesson(): void {
  closeSuggestion()
  if (runStore.state.spec?.code !== undefined || isLiveRecordingOpen()) runStore.clear()
  if (isLiveRecordingOpen()) forgetLiveRecording()
  resumeLessonFollowMode()
}

/**
 * Read has no button that resumes follow mode. The lesson takes the figure back when the user
 * arrives from another layout or moves on to another paragraph.
 */
export function useFigureFollowsLesson(): void {
  useEffect(() => {
    // Scrolling must not take away the code that the learner is changing.
    const isReading = () => !isCodeTabShown()
    if (labStore.get().contents !== null && isReading()) {
      switchWorkspace()
      returnFigureToLesson()
    }
    let previous = readingPositionStore.get()
    const stopClosing = lessonFollowModeStore.subscribe(() => {
      if (lessonFollowModeStore.get().isLeading) closeSuggestion()
    })
    const stopFollowing = readingPositionStore.subscribe(() => {
      const before = previous
      previous = readingPositionStore.get()
      const { at, chosen } = previous
      // A link resumes follow mode itself.
      if (at === before.at || at < 0 || chosen !== null) return
      // The first paragraph of a lab that has just opened must not replace a restored run.
      if (before.at < 0 && runStore.state.phase !== 'idle') return
      if (isReading() && !lessonFollowModeStore.get().isLeading) returnFigureToLesson()
    })
    return () => {
      stopClosing()
      stopFollowing()
    }
  }, [])
}
