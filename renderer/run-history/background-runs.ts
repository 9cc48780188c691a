/** Runs that are made out of sight, and kept like any other. */
import type { Params } from '../../app/contract/api.ts'
import { windowFrames } from '../current-run/frames.ts'
import { RunStore } from '../current-run/run-store.ts'
import { client, showNotice } from '../store/client.ts'
import { runCacheKey } from '../store/settings.ts'
import { finishedRuns, type RunRecord } from './finished-runs.ts'

/** Where such a run is made, one at a time. */
export const besideRuns = new RunStore({ client, frames: windowFrames })

/** A run made so: a kept one, if there is one. Null if another was asked for meanwhile. */
export function keptOrMade(spec: Params<'startRun'>): RunRecord | Promise<RunRecord | null> {
  const signature = runCacheKey(spec)
  const kept = finishedRuns.state.runs.find(
    (one) => one.spec.exercise === undefined && runCacheKey(one.spec) === signature,
  )
  return kept ?? made(spec)
}

function made(spec: Params<'startRun'>): Promise<RunRecord | null> {
  void besideRuns.start(spec)
  return new Promise((resolve) => {
    const stop = besideRuns.subscribe(() => {
      const { state } = besideRuns
      const isEnded = state.phase === 'done' || state.phase === 'failed'
      if (state.spec === spec && !isEnded) return
      stop()
      const run = state.spec === spec ? finishedRuns.add(state) : null
      const told = [state.refused, state].find((one) => one?.spec === spec)
      if (told?.problem) showNotice(told.problem.message)
      resolve(run)
    })
  })
}
