/** Runs the displayed code again and keeps the playhead at the same time. */

import { isCodeTabShown } from '../../base/store/code-tab.ts'
import { getRunCacheKey } from '../../base/store/run-settings.ts'
import { figureCueStore } from '../../panes/figure/figure-cue.ts'
import { dimFigureUntil } from '../../panes/figure/pending-figure.ts'
import { resolveCue } from '../../panes/figure/resolve-cue.ts'
import { exitLessonFollowMode } from '../../workspace/current-run/lesson-follow-mode.ts'
import { getRowTimeUs, type RunState } from '../../workspace/current-run/run-state.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { findCachedRun, getOrExecuteRun } from '../../workspace/run-history/background-runs.ts'
import { finishedRunCache } from '../../workspace/run-history/finished-runs.ts'
import { getNextRunRequest, startNextRun } from '../../workspace/run-settings/start-and-stop-run.ts'

/** Returns null if the playhead is at the end of the run, where it should stay. */
function getTimeToKeepUs({ nowUs, cursorRow, rows, cover }: RunState): number | null {
  return rows === 0 || (cursorRow >= rows && cover === null) ? null : nowUs
}

function getCuedRow(): number | undefined {
  const { cue } = figureCueStore.get()
  return cue === null ? undefined : resolveCue(cue, runStore.state)?.row
}

/** Moves the playhead back to the event that the text describes. */
export function returnToCuedMoment(): void {
  const row = getCuedRow()
  if (row !== undefined) runStore.seek(row)
}

/**
 * Returns a function that moves the playhead of the next run to the current moment. An edit can
 * shift the event that the lesson stopped at, so the playhead then follows that event.
 */
function rememberMoment(): () => void {
  const nowUs = getTimeToKeepUs(runStore.state)
  const isEditing = isCodeTabShown()
  const cued = isEditing ? getCuedRow() : undefined
  const isAtCue = cued !== undefined && getRowTimeUs(runStore.state, cued) === nowUs
  return () => {
    const row = isAtCue ? getCuedRow() : undefined
    seekToTime(row === undefined ? nowUs : getRowTimeUs(runStore.state, row))
  }
}

function seekToTime(nowUs: number | null): void {
  const { reader } = runStore.state
  const isWithinRun = nowUs !== null && nowUs < reader.time(reader.count)
  const row = isWithinRun ? reader.rowAt(nowUs) : reader.count
  runStore.seek(row)
  if (isWithinRun && runStore.state.cursorRow === row) runStore.store.set({ nowUs })
}

/** Runs in the foreground, so that the user can stop the run and sees its errors. */
export function runAtSameTime(): void {
  const restoreMoment = rememberMoment()
  void startNextRun()?.ended.then((outcome) => {
    if (outcome.status === 'finished' && outcome.run.phase === 'done') restoreMoment()
  })
}

/**
 * Shows the run of the current controls. Shipped code runs in the background, so that the figure
 * changes only once.
 */
export async function showRunOfControls(): Promise<void> {
  exitLessonFollowMode()
  const request = getNextRunRequest()
  if (request === null) return
  if (request.code !== undefined && findCachedRun(request) === undefined) return runAtSameTime()
  const record = await dimFigureUntil(getOrExecuteRun(request))
  const latest = getNextRunRequest()
  if (record === null || latest === null) return
  if (getRunCacheKey(latest) !== getRunCacheKey(request)) return
  const restoreMoment = rememberMoment()
  finishedRunCache.show(record.id, 0)
  restoreMoment()
}
