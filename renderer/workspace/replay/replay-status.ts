/** The replay that the window shows, and how it compares with a new run. There is at most one. */
import type { Replay } from '../../../app/analysis/replay/replay-format.ts'
import type { ReplayVerdict } from '../../../app/analysis/replay/verify-replay.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import { labStore } from '../../base/store/lab.ts'
import { lockedVariantStore } from '../../base/store/locked-variant.ts'
import { recordedLabStore, replayCodeStore } from '../../base/store/replay-code.ts'
import { createStore } from '../../create-store.ts'
import { runStore } from '../current-run/run-store.ts'

export interface ReplayStatus {
  /** A file name or another label for where the replay came from. */
  readonly source: string
  readonly fingerprint: string
  /**
   * What the panes show. The first three are all that the file has of the original run. `run` has
   * the expected fingerprint, and `new-run` does not.
   */
  readonly shows: 'events' | 'verdicts' | 'settings' | 'run' | 'new-run'
  /** Null until the run has been repeated, or the reason why that is impossible. */
  readonly verdict: ReplayVerdict | string | null
  readonly awaitsApproval?: boolean
  /** The cache key of the next run, as the code and the settings were when the replay appeared. */
  readonly nextRunKey?: string | null
  /** The recorded trace, or null if the file contains none. */
  readonly expected: TraceReader | null
  /** The trace of the new run. Null until there is a verdict. */
  readonly actual: TraceReader | null
  /** The changes that can explain a divergence. */
  readonly reason: string | null
  /** The file, while the panes show its contents instead of a run. */
  readonly recorded?: Replay
  readonly showNewRun?: (() => void) | undefined
  readonly showRecording?: (() => void) | undefined
}

/** `showsSideBySide` is true while the side-by-side divergence view is open. */
export const replayStore = createStore<{
  replaying: ReplayStatus | null
  showsSideBySide: boolean
}>({
  replaying: null,
  showsSideBySide: false,
})

export function setReplayStatus(replaying: ReplayStatus | null): void {
  replayStore.set({ replaying, showsSideBySide: false })
  recordedLabStore.set({ showNewRun: replaying?.showNewRun })
}

/** Dismisses the replay when another run or lab is shown. Call this once. */
export function dismissReplayOnNavigation(): void {
  let { spec } = runStore.state
  let { id } = labStore.get()
  runStore.subscribe(() => {
    if (runStore.state.spec === spec) return
    spec = runStore.state.spec
    // Such a lab refuses every run, so its recording stays.
    if (labStore.get().contents?.replay?.canRun !== false) setReplayStatus(null)
  })
  labStore.subscribe(() => {
    if (labStore.get().id === id) return
    id = labStore.get().id
    setReplayStatus(null)
    const { replayCode } = replayCodeStore.get()
    if (replayCode !== null && replayCode.lab !== id) {
      replayCodeStore.set({ replayCode: null })
      lockedVariantStore.set({ variant: null })
    }
  })
}
