import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import { FigureRun } from './frame.ts'
import { createPace, cropPace, getRealMs, locatePlayhead } from './pace.ts'
import { getCaptionAt, type PlayedFigure, paceFigure } from './pace-figure.ts'
import type { FigurePlan } from './plan-figure.ts'

/** Four events share each multiple of 10 ms. */
const reader = {
  lane: () => ({ name: 'shop' }),
  count: 400,
  time: (row: number) => Math.ceil(row / 4) * 10_000,
  rowAt: (us: number) => 4 * Math.floor(us / 10_000),
  kind: () => 0,
  request: () => 0,
  instance: () => 0,
  peer: () => 0,
}
const run = new FigureRun(reader as unknown as TraceReader, 1_000, [])
const period = { fromMs: 0, toMs: 1_000 }
const frameMs = 20

function createFigure(
  captions: readonly object[],
  describe: FigurePlan['kind']['describe'],
): PlayedFigure {
  const view = { title: 'Title', data: {}, captions } as FigurePlan['view']
  const plan = { view, kind: { Drawing: () => null, describe }, data: {}, notes: [] }
  return { plan, run, period, cue: null }
}

/** Returns the real time for which each caption is displayed. */
function play(figure: PlayedFigure): Map<string, number> {
  const pace = paceFigure(figure)
  const durations = new Map<string, number>()
  for (let realMs = 0; ; realMs += frameMs) {
    const playhead = locatePlayhead(pace, realMs, (ms) => run.getRowAt(ms))
    if (playhead === null) return durations
    const text = getCaptionAt(figure, playhead)
    durations.set(text, (durations.get(text) ?? 0) + frameMs)
  }
}

test('each caption that is replaced can be read at 240 words per minute', async () => {
  const caption = fc.record({
    event: fc.oneof(fc.nat(400), fc.integer({ min: 200, max: 206 })),
    words: fc.integer({ min: 1, max: 20 }),
  })
  const lists = fc.uniqueArray(caption, { minLength: 2, maxLength: 8, selector: (it) => it.event })
  const property = fc.property(lists, (list) => {
    const captions = list
      .toSorted((a, b) => a.event - b.event)
      .map(({ event, words }) => ({ event, words, text: `${event}${' word'.repeat(words - 1)}` }))
    const durations = play(createFigure(captions, () => 'Measured.'))
    for (const { text, words } of captions.slice(0, -1))
      expect(durations.get(text)).toBeGreaterThanOrEqual(250 * words)
  })
  await fc.assert(property, { seed: 1, numRuns: 15 })
})

test('a computed caption gets its reading time, but a counter does not delay playback', () => {
  const opening = 'No client has sent anything to the gateway yet.'
  const figure = createFigure([], (_, { row }) => (row < 8 ? opening : `${row} requests are done.`))
  expect(play(figure).get(opening)).toBeGreaterThanOrEqual(9 * 250)
  expect(getRealMs(paceFigure(figure))).toBeLessThan(15_000)
})

test('a short burst takes longer than a wait of ten times its length', () => {
  const pace = createPace(period, [100, 104, 109, 114, 900], [{ ms: 0, row: 0, readingMs: 0 }])
  const measure = (from: number, to: number) =>
    getRealMs(pace.filter(({ fromMs, toMs }) => fromMs >= from && toMs <= to))
  expect(measure(85, 130)).toBeGreaterThan(2 * measure(300, 750))
})

test('playback that resumes at a caption does not rest there again, and it stops at its target', () => {
  const [from, to] = [
    { ms: 500, row: 200 },
    { ms: 510, row: 204 },
  ]
  const captions = [{ ms: 0, row: 0 }, from, to].map((at) => ({ ...at, readingMs: 4_000 }))
  const part = cropPace(createPace(period, [], captions), from, to)
  expect(locatePlayhead(part, frameMs, () => 200)?.ms).toBeGreaterThan(500)
  expect(part.at(-1)?.toMs).toBe(510)
})
