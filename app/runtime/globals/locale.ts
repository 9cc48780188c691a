/**
 * Texts that follow a language. A machine's own language is no part of a run, so English (US) is
 * every run's; another one has to be asked for. What still differs between machines is refused.
 */

const language = 'en-US'

type Languages = string | readonly string[] | undefined
type Compare = (one: string, other: string) => number

/** Puts the run's language in place of the machine's. `Intl` itself is gone afterwards. */
export function installLanguage(): void {
  const { Collator, NumberFormat } = Intl
  const known = new Map<string, Compare>()
  const compareIn = (languages: Languages, options: Intl.CollatorOptions | undefined): Compare => {
    const isPlain = options === undefined && typeof languages !== 'object'
    const key = isPlain ? String(languages) : JSON.stringify([languages, options])
    let compare = known.get(key)
    if (compare === undefined) {
      // The last is for a language that is not there, instead of the machine's.
      compare = new Collator([languages ?? [], language].flat(), options).compare
      known.set(key, compare)
    }
    return compare
  }
  const texts = String.prototype
  const { toLocaleLowerCase, toLocaleUpperCase } = texts
  replace(texts, {
    localeCompare(this: string, that: unknown, languages: Languages, options?: object) {
      return compareIn(languages, options)(String(this), String(that))
    },
    toLocaleLowerCase(this: string, languages: Languages = language) {
      return toLocaleLowerCase.call(this, languages as string)
    },
    toLocaleUpperCase(this: string, languages: Languages = language) {
      return toLocaleUpperCase.call(this, languages as string)
    },
  })
  const numbers = {
    toLocaleString(this: number, languages: Languages = language, options?: object) {
      if (!/^en(-US)?$/.test(String(languages))) refuse()
      return new NumberFormat(language, options).format(this)
    },
  }
  replace(Number.prototype, numbers)
  replace(BigInt.prototype, numbers)
  replace(Date.prototype, {
    toLocaleString: refuse,
    toLocaleDateString: refuse,
    toLocaleTimeString: refuse,
  })
}

function replace(prototype: object, methods: object): void {
  for (const [name, value] of Object.entries(methods)) {
    Object.defineProperty(prototype, name, { value, writable: true, configurable: true })
  }
}

function refuse(): never {
  throw new TypeError(
    'Texts of toLocaleString differ between machines; use toFixed, padStart or toISOString',
  )
}
