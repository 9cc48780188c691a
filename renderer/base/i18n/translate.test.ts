import { afterEach, expect, test } from 'vitest'
import { english } from './english.ts'
import { availableLanguages, getLanguageName, selectLanguage } from './languages.ts'
import { setTranslationLanguage, t, withEnglishFallback } from './translate.ts'

afterEach(() => setTranslationLanguage('en', {}))

test('falls back to English for a missing translation', () => {
  setTranslationLanguage('de', { controls: { close: 'Schließen' } })
  expect(t('controls.close')).toBe('Schließen')
  expect(t('controls.tryAgain')).toBe('Try again')
  expect(withEnglishFallback({})).toEqual(english)
})

test('prefers the chosen language, then the system languages, then English', () => {
  const available = ['en', 'de', 'pt-BR']
  expect(selectLanguage('de', ['en-GB'], available)).toBe('de')
  expect(selectLanguage(null, ['fr-FR', 'de-AT', 'en'], available)).toBe('de')
  expect(selectLanguage(null, ['pt-BR'], available)).toBe('pt-BR')
  expect(selectLanguage(null, ['pt', 'fr'], available)).toBe('en')
  // A language that was chosen in a newer version is unavailable, so the system language applies.
  expect(selectLanguage('fr', ['de'], available)).toBe('de')
})

test('lists each language under its native name', () => {
  expect(availableLanguages.map(getLanguageName)).toEqual(
    expect.arrayContaining(['English', 'Deutsch']),
  )
})
