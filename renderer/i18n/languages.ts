/** Which languages there are, and the one that is spoken: each is a file beside `en.json`. */
import { createStore } from '../create-store.ts'
import { type SomeWords, say } from './translate.ts'

const files = import.meta.glob<SomeWords>(['./*.json', '!./en.json'], { import: 'default' })
const codeOf = (file: string) => file.slice('./'.length, -'.json'.length)

/** BCP 47 tags of the languages there are, English first. */
export const languages: readonly string[] = ['en', ...Object.keys(files).map(codeOf)]

/** What is spoken now. The window is drawn anew when it changes. */
export const languageStore = createStore({ language: 'en' })

/** A language's name for itself: `Deutsch`. */
export function nameOf(language: string): string {
  return new Intl.DisplayNames([language], { type: 'language' }).of(language) ?? language
}

/**
 * The language for a reader: the one they chose, else the first of the system's that there is, else
 * English. `de-AT` is served by `de`.
 */
export function languageFor(
  chosen: string | null,
  system: readonly string[],
  there: readonly string[] = languages,
): string {
  const wanted = chosen === null ? system : [chosen, ...system]
  const served = wanted.map((tag) => {
    const parts = tag.split('-')
    const broader = parts.map((_, at) => parts.slice(0, parts.length - at).join('-'))
    return broader.find((one) => there.includes(one))
  })
  return served.find((one) => one !== undefined) ?? 'en'
}

let wanted = 'en'
let spoken = Promise.resolve()

/** Speaks the language for a reader; resolves when it does. */
export function speak(chosen: string | null): Promise<void> {
  const language = languageFor(chosen, navigator.languages)
  if (language === wanted) return spoken
  wanted = language
  spoken = change(language)
  return spoken
}

async function change(language: string): Promise<void> {
  const words = (await files[`./${language}.json`]?.()) ?? {}
  // Whoever chooses twice means the second.
  if (wanted !== language) return
  say(language, words)
  document.documentElement.lang = language
  languageStore.set({ language })
}
