/** Runs that are made out of sight, and kept like any other. */
import type { Params } from '../../app/contract/api.ts'
import { windowFrames } from '../current-run/frames.ts'
import { RunStore } from '../current-run/run-store.ts'
import { client, tell } from '../store/client.ts'
import { signatureOf } from '../store/settings.ts'
import { type KeptRun, keptRuns } from './finished-runs.ts'

/** Where such a run is made, one at a time. */
export const besideRuns = new RunStore({ client, frames: windowFrames })

/** A run made so: a kept one, if there is one. Null if another was asked for meanwhile. */
export function keptOrMade(spec: Params<'startRun'>): KeptRun | Promise<KeptRun | null> {
  const signature = signatureOf(spec)
  const kept = keptRuns.state.runs.find(
    (one) => one.spec.exercise === undefined && signatureOf(one.spec) === signature,
  )
  return kept ?? made(spec)
}

function made(spec: Params<'startRun'>): Promise<KeptRun | null> {
  void besideRuns.start(spec)
  return new Promise((resolve) => {
    const stop = besideRuns.subscribe(() => {
      const { state } = besideRuns
      const isEnded = state.phase === 'done' || state.phase === 'failed'
      if (state.spec === spec && !isEnded) return
      stop()
      const run = state.spec === spec ? keptRuns.add(state) : null
      const told = [state.refused, state].find((one) => one?.spec === spec)
      if (told?.problem) tell(told.problem.message)
      resolve(run)
    })
  })
}
