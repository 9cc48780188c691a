/** Plays a figure's period, and the intervals that lesson links cue. */
import { runWithoutExitingFollowMode } from '../../workspace/current-run/lesson-follow-mode.ts'
import type { RunStore } from '../../workspace/current-run/run-store.ts'
import { clamp, type Period, periodRealMs } from './frame.ts'

/** A short interval still takes this long, so that the eye can follow it. */
const minRealMs = 1_500

export const prefersReducedMotion = (): boolean =>
  matchMedia('(prefers-reduced-motion: reduce)').matches

/** Looking at another moment of the same run does not take control from the lesson. */
export function seekFigure(store: RunStore, ms: number): void {
  const timeUs = Math.round(ms * 1_000)
  runWithoutExitingFollowMode(store.state.reader.rowAt(timeUs), () => {
    store.pause()
    store.seekExactTime(timeUs)
  })
}

/** Plays a part of the period at the period's speed. With reduced motion, it shows the end. */
export function playFigure(store: RunStore, period: Period, part: Period, untilRow?: number): void {
  const [fromUs, toUs] = [Math.round(part.fromMs * 1_000), Math.round(part.toMs * 1_000)]
  const share = (part.toMs - part.fromMs) / (period.toMs - period.fromMs)
  const realMs = clamp(share * periodRealMs, minRealMs, periodRealMs)
  runWithoutExitingFollowMode(untilRow ?? store.state.reader.rowAt(toUs), () => {
    if (toUs > fromUs && !prefersReducedMotion()) store.playInterval(fromUs, toUs, realMs, untilRow)
    else if (untilRow === undefined) store.seekExactTime(toUs)
    else store.seek(untilRow)
  })
}
