/** What the window says: words lie in `en.json`, and {@link t} says them as the reader does. */
import { createTranslator } from 'use-intl/core'
import english from './en.json' with { type: 'json' }

/** Everything there is to say, by the part of the window that says it. */
export type Words = typeof english

/** What a language may lack: English stands in for it. */
export type SomeWords = { readonly [Part in keyof Words]?: Partial<Words[Part]> }

/** The words of a language, English where it has none. */
export function completed(words: SomeWords): Words {
  const own: Readonly<Record<string, object | undefined>> = words
  const parts = Object.entries(english).map(([part, all]) => [part, { ...all, ...own[part] }])
  return Object.fromEntries(parts) as Words
}

const translator = (locale: string, messages: Words) => createTranslator({ locale, messages })

/**
 * `t('front.labs')` is a text, `t('front.done', { done: 3 })` one with values in it, and `t.rich`
 * one with elements. To be called while something is drawn or said: what a file says once as it is
 * loaded stays English.
 */
export let t = translator('en', english)

/** From now on {@link t} speaks this language, a BCP 47 tag. */
export function say(language: string, words: SomeWords): void {
  t = translator(language, completed(words))
}
