import { afterEach, expect, test } from 'vitest'
import english from './en.json' with { type: 'json' }
import { languageFor, languages, nameOf } from './languages.ts'
import { completed, say, t } from './translate.ts'

afterEach(() => say('en', {}))

test('words: a language that lacks a text says it in English', () => {
  say('de', { controls: { close: 'Schließen' } })
  expect(t('controls.close')).toBe('Schließen')
  expect(t('controls.tryAgain')).toBe('Try again')
  expect(completed({})).toEqual(english)
})

test('languages: the reader’s own, else the first of the system’s, else English', () => {
  const there = ['en', 'de', 'pt-BR']
  expect(languageFor('de', ['en-GB'], there)).toBe('de')
  expect(languageFor(null, ['fr-FR', 'de-AT', 'en'], there)).toBe('de')
  expect(languageFor(null, ['pt-BR'], there)).toBe('pt-BR')
  expect(languageFor(null, ['pt', 'fr'], there)).toBe('en')
  // Of a newer Orrery: it stays a preference, and the system decides.
  expect(languageFor('fr', ['de'], there)).toBe('de')
})

test('languages: each file is one, by its own name', () => {
  expect(languages.map(nameOf)).toEqual(expect.arrayContaining(['English', 'Deutsch']))
})
