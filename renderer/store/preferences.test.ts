import { expect, test } from 'vitest'
import { defaultPreferences, keptFrom, preferencesFrom } from './preferences.ts'

test('preferences: what is kept comes back the same', () => {
  const mine = {
    ...defaultPreferences,
    theme: 'dark' as const,
    density: 'compact' as const,
    sizes: { 'upper.note': 480 },
    lastLab: 'circuit-breaker',
    tourDone: true,
  }
  expect(preferencesFrom(keptFrom(mine))).toEqual(mine)
  expect(preferencesFrom(keptFrom(defaultPreferences))).toEqual(defaultPreferences)
})

test('preferences: a first start has nothing kept', () => {
  expect(preferencesFrom({})).toEqual(defaultPreferences)
})

test('preferences: what has the wrong shape is left out, the rest is taken', () => {
  const kept = {
    theme: 'light' as const,
    density: 3,
    layout: { sizes: { a: 'wide', b: -4, c: 120 }, folded: [1, 'Basics'], catalogueOpen: 'yes' },
  }
  expect(preferencesFrom(kept)).toEqual({
    ...defaultPreferences,
    theme: 'light',
    sizes: { c: 120 },
  })
  expect(preferencesFrom({ layout: null })).toEqual(defaultPreferences)
})

test('preferences: a place is taken without a sketch, and without one that cannot be drawn', () => {
  const place = { lab: 'retry', moment: 2, words: 'Long over', instant: '3 s', address: '#retry' }
  const lanes = [{ name: 'shop', service: 0, marks: '.'.repeat(120) }]
  const read = (more: object) => preferencesFrom({ lastPlace: { ...place, ...more } }).lastPlace
  expect(read({})).toEqual(place)
  expect(read({ moments: 9, sketch: { lanes, now: 0.5 } })).toMatchObject({ sketch: { lanes } })
  for (const sketch of [null, 'wide', { lanes: [null], now: 0 }, { lanes, now: 7 }]) {
    expect(read({ moments: 'many', sketch })).toEqual(place)
  }
})
