import { expect, test } from 'vitest'
import { defaultPreferences, parseStoredPreferences, serializePreferences } from './preferences.ts'

test('round-trips preferences through the stored format', () => {
  const custom = {
    ...defaultPreferences,
    theme: 'dark' as const,
    density: 'compact' as const,
    sizes: { 'upper.note': 480 },
    lastLab: 'circuit-breaker',
    opensInExplore: true,
    workedThrough: { retry: true },
  }
  expect(parseStoredPreferences(serializePreferences(custom))).toEqual(custom)
  expect(parseStoredPreferences(serializePreferences(defaultPreferences))).toEqual(
    defaultPreferences,
  )
})

test('uses the defaults when nothing is stored', () => {
  expect(parseStoredPreferences({})).toEqual(defaultPreferences)
})

test('ignores malformed values and accepts the rest', () => {
  const stored = {
    theme: 'light' as const,
    density: 3,
    layout: { sizes: { a: 'wide', b: -4, c: 120 }, folded: [1, 'Basics'], catalogueOpen: 'yes' },
  }
  expect(parseStoredPreferences(stored)).toEqual({
    ...defaultPreferences,
    theme: 'light',
    sizes: { c: 120 },
  })
  expect(parseStoredPreferences({ layout: null })).toEqual(defaultPreferences)
})

test('accepts a reading position with missing, invalid, or unknown details', () => {
  const position = {
    lab: 'retry',
    moment: 2,
    words: 'Long over',
    instant: '3 s',
    address: '#retry',
  }
  const read = (more: object) =>
    parseStoredPreferences({ lastPlace: { ...position, ...more } }).lastPlace
  expect(read({})).toEqual(position)
  expect(read({ moments: 9, sketch: { lanes: [], now: 0.5 } })).toEqual({ ...position, moments: 9 })
  expect(read({ moments: 'many' })).toEqual(position)
})
