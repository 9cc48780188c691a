import { afterEach, expect, test } from 'vitest'
import german from './de.json' with { type: 'json' }
import english from './en.json' with { type: 'json' }
import { languageFor, languages, nameOf } from './languages.ts'
import { completed, say, t, type Words } from './translate.ts'

afterEach(() => say('en', {}))

test('falls back to English for a missing translation', () => {
  say('de', { controls: { close: 'Schließen' } })
  expect(t('controls.close')).toBe('Schließen')
  expect(t('controls.tryAgain')).toBe('Try again')
  expect(completed({})).toEqual(english)
})

test('has a German translation for every string', () => {
  // The annotation also makes a missing translation a type error.
  const translation: Words = german
  expect(completed(translation)).toEqual(german)
})

test('prefers the chosen language, then the system languages, then English', () => {
  const available = ['en', 'de', 'pt-BR']
  expect(languageFor('de', ['en-GB'], available)).toBe('de')
  expect(languageFor(null, ['fr-FR', 'de-AT', 'en'], available)).toBe('de')
  expect(languageFor(null, ['pt-BR'], available)).toBe('pt-BR')
  expect(languageFor(null, ['pt', 'fr'], available)).toBe('en')
  // A language that was chosen in a newer version is unavailable, so the system language applies.
  expect(languageFor('fr', ['de'], available)).toBe('de')
})

test('lists each language under its native name', () => {
  expect(languages.map(nameOf)).toEqual(expect.arrayContaining(['English', 'Deutsch']))
})
