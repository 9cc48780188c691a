/**
 * Translates UI strings. The English strings are in `en.json`, and {@link t} returns them in the
 * user's language.
 */
import { createTranslator } from 'use-intl/core'
import { english } from './english.ts'

/** All UI strings, grouped by the part of the UI that shows them. */
export type UiMessages = typeof english

/** A translation, which can omit strings. */
export type PartialUiMessages = { readonly [Part in keyof UiMessages]?: Partial<UiMessages[Part]> }

/** Fills the gaps in a translation with the English strings. */
export function withEnglishFallback(messages: PartialUiMessages): UiMessages {
  const translated: Readonly<Record<string, object | undefined>> = messages
  const parts = Object.entries(english).map(([part, all]) => [
    part,
    { ...all, ...translated[part] },
  ])
  return Object.fromEntries(parts) as UiMessages
}

const buildTranslator = (locale: string, messages: UiMessages) =>
  createTranslator({ locale, messages })

/**
 * `t('pages.labs')` returns a string, `t('runs.seed', { seed: 3 })` fills in values, and `t.rich`
 * also accepts elements. Call it while rendering, because a string that is computed when a module
 * loads stays in English.
 */
export let t = buildTranslator('en', english)

/** Switches {@link t} to the language with the given BCP 47 tag. */
export function setTranslationLanguage(language: string, messages: PartialUiMessages): void {
  t = buildTranslator(language, withEnglishFallback(messages))
}
