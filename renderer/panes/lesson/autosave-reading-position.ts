/** Saves the reading position so that the home page can offer to resume it. */

import { inlinesToPlainText } from '../../../app/note/parse-markdown-inline.ts'
import { formatTime } from '../../../app/trace/text/format-value.ts'
import { labStore } from '../../base/store/lab.ts'
import { type SavedReadingPosition, updatePreferences } from '../../base/store/preferences.ts'
import { lessonFollowModeStore } from '../../workspace/current-run/lesson-follow-mode.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import type { LessonRunAnchor } from './lesson-run-anchors.ts'
import { readingPositionStore } from './reading-position.ts'

/** The position is saved after it has been unchanged for this long. */
const debounceMs = 1_000
const maxExcerptLength = 160

/** Saves the reading position whenever it changes. Call this once. */
export function autosaveReadingPosition(): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const scheduleSave = () => {
    clearTimeout(timer)
    timer = setTimeout(() => {
      const position = capturePosition()
      if (position !== null) updatePreferences({ lastPlace: position })
    }, debounceMs)
  }
  readingPositionStore.subscribe(scheduleSave)
  lessonFollowModeStore.subscribe(scheduleSave)
  runStore.subscribe(scheduleSave)
}

function capturePosition(): SavedReadingPosition | null {
  const { id, contents } = labStore.get()
  const { lab, at, moments } = readingPositionStore.get()
  if (id === null || contents === null || lab?.id !== id || at < 0) return null
  const { phase, nowUs } = runStore.state
  const current = document.querySelector('.lesson .current')
  // For a question, the excerpt omits the answers.
  const excerpt =
    (current?.querySelector(':scope > p') ?? current)?.textContent ?? getExcerpt(moments[at])
  return {
    lab: id,
    moment: at,
    moments: moments.length,
    words:
      excerpt.length > maxExcerptLength
        ? `${excerpt.slice(0, maxExcerptLength).trimEnd()} …`
        : excerpt,
    instant: phase === 'done' ? formatTime(nowUs) : '',
    // Outside follow mode, the full URL restores the view. In follow mode, the lesson restores it.
    address: lessonFollowModeStore.get().isLeading ? `#${id}` : location.hash,
  }
}

/**
 * Returns the excerpt from the source, because the lesson is not rendered when all panes are open.
 */
function getExcerpt(moment: LessonRunAnchor | undefined): string {
  const block = moment?.question?.prompt[0] ?? moment?.block
  return block?.kind === 'paragraph' ? inlinesToPlainText(block.children) : ''
}
