/** Finds the events and the captions that determine the pace of a figure. */

import {
  createFrame,
  drawingSize,
  type FigureRun,
  type Frame,
  interpolate,
  type Period,
} from './frame.ts'
import { createPace, getReadingMs, type Pace, type PacedCaption, type Playhead } from './pace.ts'
import { type FigurePlan, getFigureCaption } from './plan-figure.ts'

export interface PlayedFigure {
  readonly plan: FigurePlan
  readonly run: FigureRun
  readonly period: Period
  readonly cue: { readonly row: number } | null
}

/** Computed captions are compared at this many positions, and in between where they differ. */
const sampleCount = 40
/** A run can compute any number of captions, so only this many delay its playback. */
const maxComputedCaptions = 6
/** A computed caption that shares this many of its words with another one only updates it. */
const minSharedWords = 0.7

export function paceFigure(figure: PlayedFigure): Pace {
  const { plan, run, period } = figure
  const events = new Set<number>()
  collectEvents([plan.data, plan.view?.captions], events)
  const atEvents = [...events]
    .map((row) => ({ ms: run.getMs(row), row }))
    .filter(({ ms }) => ms >= period.fromMs && ms <= period.toMs)
  const atIntervals = Array.from({ length: sampleCount + 1 }, (_, index) => {
    const ms = interpolate(period.fromMs, period.toMs, index / sampleCount)
    return { ms, row: run.getRowAt(ms) }
  })
  const positions = [...atEvents, ...atIntervals].sort((a, b) => a.ms - b.ms || a.row - b.row)
  const eventsMs = (atEvents.length > 0 ? atEvents : atIntervals).map(({ ms }) => ms)
  return createPace(period, eventsMs, listCaptions(figure, positions))
}

/** The records of every kind refer to the trace in fields such as `event` and `endEvent`. */
function collectEvents(data: unknown, events: Set<number>): void {
  if (typeof data !== 'object' || data === null) return
  for (const [key, value] of Object.entries(data)) {
    if (typeof value !== 'number') collectEvents(value, events)
    else if (value > 0 && (key === 'event' || key.endsWith('Event'))) events.add(value)
  }
}

function hasSameWording(text: string, earlier: string): boolean {
  const listWords = (sentence: string): string[] => sentence.match(/\p{L}+/gu) ?? []
  const [words, known] = [listWords(text), new Set(listWords(earlier))]
  return words.filter((word) => known.has(word)).length >= minSharedWords * words.length
}

function listCaptions(figure: PlayedFigure, positions: readonly Playhead[]): PacedCaption[] {
  const written = new Set(figure.plan.view?.captions?.map(({ text }) => text))
  const isSame = (text: string, earlier: string): boolean =>
    written.has(text) || written.has(earlier) ? text === earlier : hasSameWording(text, earlier)
  const texts: string[] = []
  const getText = (index: number): string => {
    texts[index] ??= getCaptionAt(figure, positions[index]!)
    return texts[index]
  }
  const findChanges = (from: number, to: number): number[] => {
    const isNear = to - from <= Math.max(1, positions.length / sampleCount)
    if (isNear && isSame(getText(to), getText(from))) return []
    const middle = Math.floor((from + to) / 2)
    return middle === from ? [to] : [...findChanges(from, middle), ...findChanges(middle, to)]
  }
  const computed: string[] = []
  return [0, ...findChanges(0, positions.length - 1)].map((index) => {
    const text = getText(index)
    if (!written.has(text)) {
      const followsWritten = index > 0 && written.has(getText(index - 1))
      const isKnown = !followsWritten && computed.some((earlier) => isSame(text, earlier))
      if (isKnown || computed.length === maxComputedCaptions)
        return { ...positions[index]!, readingMs: 0 }
      computed.push(text)
    }
    return { ...positions[index]!, readingMs: getReadingMs(text) }
  })
}

export const getCaptionAt = (figure: PlayedFigure, playhead: Playhead): string =>
  getFigureCaption(figure.plan, getFrameAt(figure, playhead))

/** Moves the start of a cue past the scenes before its own. The last event plays all scenes. */
export function skipEarlierScenes(
  figure: PlayedFigure,
  from: Playhead | null,
  to: Playhead,
): Playhead | null {
  const { plan, run, period } = figure
  const ms = plan.kind.getSceneStartMs?.(plan.data, getFrameAt(figure, to)) ?? 0
  const isLater = to.row < run.reader.count && ms > (from?.ms ?? period.fromMs)
  return isLater ? { ms, row: run.getRowAt(ms) } : from
}

function getFrameAt(figure: PlayedFigure, { ms, row }: Playhead): Frame {
  const { run, period, cue } = figure
  const size = { width: drawingSize.minWidth, height: drawingSize.minHeight }
  const moment = { nowMs: ms, row, coverRow: null, focusEvent: cue?.row ?? 0, part: null }
  return createFrame({ run, period, ...size, ...moment })
}
