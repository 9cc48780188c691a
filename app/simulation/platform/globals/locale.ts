/**
 * Makes locale-sensitive functions deterministic. The default locale is always `en-US`, regardless
 * of the machine. Functions whose output would still differ between machines throw an error.
 */

import { type DefaultFields, formatDate, resolveDateOptions } from './intl/date-format.ts'
import { type Locales as Languages, defaultLocale as language } from './intl/locale-rules.ts'
import { createNativeFormat } from './intl/native-formats.ts'

type Compare = (one: string, other: string) => number

/** Replaces the machine's default locale. `Intl` itself is removed later by the allowlist. */
export function installFixedLocale(): void {
  const { Collator } = Intl
  const comparators = new Map<string, Compare>()
  const getComparator = (
    languages: Languages,
    options: Intl.CollatorOptions | undefined,
  ): Compare => {
    const isPlain = options === undefined && typeof languages !== 'object'
    const key = isPlain ? String(languages) : JSON.stringify([languages, options])
    let compare = comparators.get(key)
    if (compare === undefined) {
      // The last entry makes an unsupported locale fall back to `en-US` instead of the machine's
      // locale.
      compare = new Collator([languages ?? [], language].flat(), options).compare
      comparators.set(key, compare)
    }
    return compare
  }
  const stringPrototype = String.prototype
  const { toLocaleLowerCase, toLocaleUpperCase } = stringPrototype
  replaceMethods(stringPrototype, {
    localeCompare(this: string, that: unknown, languages: Languages, options?: object) {
      return getComparator(languages, options)(String(this), String(that))
    },
    toLocaleLowerCase(this: string, languages: Languages = language) {
      return toLocaleLowerCase.call(this, languages as string)
    },
    toLocaleUpperCase(this: string, languages: Languages = language) {
      return toLocaleUpperCase.call(this, languages as string)
    },
  })
  const numbers = {
    toLocaleString(this: number, languages: Languages, options?: object) {
      return createNativeFormat('NumberFormat', languages, options).format(this)
    },
  }
  replaceMethods(Number.prototype, numbers)
  replaceMethods(BigInt.prototype, numbers)
  replaceMethods(Date.prototype, {
    toLocaleString: createDateMethod('all'),
    toLocaleDateString: createDateMethod('date'),
    toLocaleTimeString: createDateMethod('time'),
  })
}

function createDateMethod(defaults: DefaultFields) {
  return function (this: Date, languages: Languages, options?: object): string {
    if (Number.isNaN(this.getTime())) return 'Invalid Date'
    return formatDate(this, resolveDateOptions(languages, options, defaults))
  }
}

export function replaceMethods(prototype: object, methods: object): void {
  for (const [name, value] of Object.entries(methods)) {
    Object.defineProperty(prototype, name, { value, writable: true, configurable: true })
  }
}
