/**
 * Lists the available languages and switches between them. Each language is a JSON file next to
 * each `en.json`.
 *
 * To add one, copy each `en.json` to a file such as `fr.json`, translate it, and add the tag to
 * `electronLanguages` in `electron-builder.yml`. The language then appears in the Appearance menu.
 */
import { createStore } from '../../create-store.ts'
import { type PartialUiMessages, setTranslationLanguage } from './translate.ts'

const files = import.meta.glob<PartialUiMessages>(
  [
    './**/*.json',
    '../../panes/figure/kinds/*/*.json',
    '../../../app/judge/order-messages/*.json',
    '!./**/en.json',
    '!../../../app/judge/order-messages/en.json',
    '!../../panes/figure/kinds/*/en.json',
  ],
  { import: 'default' },
)
const parseLanguageTag = (file: string) => file.slice(file.lastIndexOf('/') + 1, -'.json'.length)

/** The BCP 47 tags of the available languages, with English first. */
export const availableLanguages: readonly string[] = [
  'en',
  ...new Set(Object.keys(files).map(parseLanguageTag)),
]

/** The current language. The UI renders again when it changes. */
export const languageStore = createStore({ language: 'en' })

/** Returns a language's name in that language, such as `Deutsch`. */
export function getLanguageName(language: string): string {
  return new Intl.DisplayNames([language], { type: 'language' }).of(language) ?? language
}

/**
 * Selects the user's chosen language, then the first available system language, and then English. A
 * regional tag such as `de-AT` falls back to `de`.
 */
export function selectLanguage(
  chosen: string | null,
  system: readonly string[],
  available: readonly string[] = availableLanguages,
): string {
  const wanted = chosen === null ? system : [chosen, ...system]
  const matches = wanted.map((tag) => {
    const parts = tag.split('-')
    const broader = parts.map((_, at) => parts.slice(0, parts.length - at).join('-'))
    return broader.find((candidate) => available.includes(candidate))
  })
  return matches.find((candidate) => candidate !== undefined) ?? 'en'
}

let wanted = 'en'
let pendingSwitch = Promise.resolve()

/**
 * Switches to the best language for the user. The promise resolves when its messages are loaded.
 */
export function switchLanguage(chosen: string | null): Promise<void> {
  const language = selectLanguage(chosen, navigator.languages)
  if (language === wanted) return pendingSwitch
  wanted = language
  pendingSwitch = loadLanguage(language)
  return pendingSwitch
}

async function loadLanguage(language: string): Promise<void> {
  const own = Object.entries(files).filter(([file]) => parseLanguageTag(file) === language)
  const parts = await Promise.all(own.map(([, load]) => load()))
  const messages: PartialUiMessages = Object.assign({}, ...parts)
  // Another language was selected while this one was loading.
  if (wanted !== language) return
  setTranslationLanguage(language, messages)
  document.documentElement.lang = language
  languageStore.set({ language })
}
