/** Plays a figure's period, and the intervals that lesson links cue. */
import { createStore } from '../../create-store.ts'
import { runWithoutExitingFollowMode } from '../../workspace/current-run/lesson-follow-mode.ts'
import type { RunStore } from '../../workspace/current-run/run-store.ts'
import { cropPace, locatePlayhead, type Pace, type Playhead } from './pace.ts'

/** The factor by which the user has changed the pace of all figures. */
export const figureSpeedStore = createStore<{ speed: number }>({ speed: 1 })

/** A frame that is later than this does not use up a caption's reading time. */
const maxFrameMs = 250

const toUs = (ms: number): number => Math.round(ms * 1_000)

export const prefersReducedMotion = (): boolean =>
  matchMedia('(prefers-reduced-motion: reduce)').matches

/** Looking at another moment of the same run does not take control from the lesson. */
export function seekFigure(store: RunStore, ms: number): void {
  const { reader, cover } = store.state
  runWithoutExitingFollowMode(Math.min(reader.rowAt(toUs(ms)), cover?.row ?? reader.count), () => {
    store.pause()
    store.seekExactTime(toUs(ms))
  })
}

interface PlayedPart {
  /** The default is the start of the period. */
  readonly from?: Playhead | null
  readonly toMs: number
  /** The row at which to leave the cursor. It can lie after `toMs`. */
  readonly untilRow?: number
}

/** Plays a part of a pace. With reduced motion, it shows the end and does not compute the pace. */
export function playFigure(store: RunStore, getPace: () => Pace, part: PlayedPart): void {
  const { from = null, toMs, untilRow } = part
  const { reader, cover } = store.state
  const row = Math.min(untilRow ?? reader.rowAt(toUs(toMs)), cover?.row ?? reader.count)
  const pace = prefersReducedMotion() ? [] : cropPace(getPace(), from, { ms: toMs, row })
  const end = { cursorRow: row, nowUs: Math.max(toUs(toMs), row > 0 ? reader.time(row) : 0) }
  let playedMs = 0
  const advance = (frameMs: number) => {
    playedMs += Math.min(maxFrameMs, frameMs) * figureSpeedStore.get().speed
    const at = locatePlayhead(pace, playedMs, (ms) => Math.min(row, reader.rowAt(toUs(ms))))
    return at
      ? { cursorRow: at.row, nowUs: at.ms * 1_000, playing: true }
      : { ...end, playing: false }
  }
  runWithoutExitingFollowMode(row, () => store.playInterval({ untilUs: toUs(toMs), advance }))
}
