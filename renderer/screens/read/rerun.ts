/** Runs the displayed code again and keeps the playhead at the same time. */

import { getRunCacheKey } from '../../base/store/run-settings.ts'
import { dimFigureUntil } from '../../panes/figure/pending-figure.ts'
import { exitLessonFollowMode } from '../../workspace/current-run/lesson-follow-mode.ts'
import type { RunState } from '../../workspace/current-run/run-state.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { getOrExecuteRun } from '../../workspace/run-history/background-runs.ts'
import { finishedRunCache } from '../../workspace/run-history/finished-runs.ts'
import { getNextRunRequest, startNextRun } from '../../workspace/run-settings/start-and-stop-run.ts'

/** Returns null if the playhead is at the end of the run, where it should stay. */
function getTimeToKeepUs({ nowUs, cursorRow, rows, cover }: RunState): number | null {
  return rows === 0 || (cursorRow >= rows && cover === null) ? null : nowUs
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
  const nowUs = getTimeToKeepUs(runStore.state)
  const { spec: before } = runStore.state
  startNextRun()
  const { spec } = runStore.state
  if (spec === before) return
  const unsubscribe = runStore.subscribe(() => {
    const { phase, spec: current } = runStore.state
    if (current === spec && (phase === 'starting' || phase === 'running')) return
    unsubscribe()
    if (current === spec && phase === 'done') seekToTime(nowUs)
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
  if (request.code !== undefined) return runAtSameTime()
  const record = await dimFigureUntil(getOrExecuteRun(request))
  const latest = getNextRunRequest()
  if (record === null || latest === null) return
  if (getRunCacheKey(latest) !== getRunCacheKey(request)) return
  const nowUs = getTimeToKeepUs(runStore.state)
  finishedRunCache.show(record.id, 0)
  seekToTime(nowUs)
}
