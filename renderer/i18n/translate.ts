/**
 * Translates UI strings. The English strings are in `en.json`, and {@link t} returns them in the
 * user's language.
 */
import { createTranslator } from 'use-intl/core'
import english from './en.json' with { type: 'json' }

/** All UI strings, grouped by the part of the UI that shows them. */
export type Words = typeof english

/** A translation, which can omit strings. */
export type SomeWords = { readonly [Part in keyof Words]?: Partial<Words[Part]> }

/** Fills the gaps in a translation with the English strings. */
export function completed(messages: SomeWords): Words {
  const translated: Readonly<Record<string, object | undefined>> = messages
  const parts = Object.entries(english).map(([part, all]) => [
    part,
    { ...all, ...translated[part] },
  ])
  return Object.fromEntries(parts) as Words
}

const buildTranslator = (locale: string, messages: Words) => createTranslator({ locale, messages })

/**
 * `t('front.labs')` returns a string, `t('front.done', { done: 3 })` fills in values, and `t.rich`
 * also accepts elements. Call it while rendering, because a string that is computed when a module
 * loads stays in English.
 */
export let t = buildTranslator('en', english)

/** Switches {@link t} to the language with the given BCP 47 tag. */
export function say(language: string, messages: SomeWords): void {
  t = buildTranslator(language, completed(messages))
}
