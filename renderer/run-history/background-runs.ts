/** Executes runs without displaying them and adds them to the finished runs. */
import type { Params } from '../../app/contract/api.ts'
import { windowFrames } from '../current-run/frames.ts'
import { RunStore } from '../current-run/run-store.ts'
import { client, showNotice } from '../store/client.ts'
import { runCacheKey } from '../store/settings.ts'
import { finishedRuns, type RunRecord } from './finished-runs.ts'

/** Executes one background run at a time. */
export const besideRuns = new RunStore({ client, frames: windowFrames })

/**
 * Returns a cached run or executes a new one. Resolves to null if the run has no result or another
 * request supersedes it.
 */
export function keptOrMade(spec: Params<'startRun'>): RunRecord | Promise<RunRecord | null> {
  const cacheKey = runCacheKey(spec)
  const cached = finishedRuns.state.runs.find(
    (candidate) =>
      candidate.spec.exercise === undefined && runCacheKey(candidate.spec) === cacheKey,
  )
  return cached ?? executeRun(spec)
}

function executeRun(spec: Params<'startRun'>): Promise<RunRecord | null> {
  void besideRuns.start(spec)
  return new Promise((resolve) => {
    const unsubscribe = besideRuns.subscribe(() => {
      const { state } = besideRuns
      const isEnded = state.phase === 'done' || state.phase === 'failed'
      if (state.spec === spec && !isEnded) return
      unsubscribe()
      const run = state.spec === spec ? finishedRuns.add(state) : null
      const outcome = [state.refused, state].find((candidate) => candidate?.spec === spec)
      if (outcome?.problem) showNotice(outcome.problem.message)
      resolve(run)
    })
  })
}
