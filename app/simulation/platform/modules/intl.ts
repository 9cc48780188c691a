/**
 * Implements `Intl` for `en-US` and UTC. Each instance has its own classes, and the engine's
 * formatters stay private, because their constructors would accept any locale.
 */
import { formatDate, formatDateToParts, resolveDateOptions } from '../globals/intl/date-format.ts'
import { defaultLocale, type Locales, refuseFormat } from '../globals/intl/locale-rules.ts'
import {
  createNativeFormat,
  type NativeFormatName,
  nativeFormatNames,
} from '../globals/intl/native-formats.ts'

const nativeMethods = ['compare', 'format', 'formatToParts', 'resolvedOptions', 'select']
const unsupportedNames =
  'DisplayNames DurationFormat Locale Segmenter getCanonicalLocales supportedValuesOf'.split(' ')

function toDate(time: unknown = Date.now()): Date {
  const tag = String(Object(time)[Symbol.toStringTag])
  if (tag === 'Temporal.Instant') return new Date((time as Temporal.Instant).epochMilliseconds)
  if (tag.startsWith('Temporal.'))
    refuseFormat(`Intl.DateTimeFormat for a ${tag}`, 'Call toLocaleString() on the value.')
  return new Date(Number(time))
}

function createDateTimeFormat(locales: Locales, given?: Intl.DateTimeFormatOptions): object {
  const options = resolveDateOptions(locales, given, 'any')
  const refuseRange = (): never => refuseFormat('A range of dates', 'Format each date separately.')
  return {
    format: (time?: unknown) => formatDate(toDate(time), options),
    formatToParts: (time?: unknown) => formatDateToParts(toDate(time), options),
    formatRange: refuseRange,
    formatRangeToParts: refuseRange,
    resolvedOptions: () => ({
      locale: defaultLocale,
      calendar: 'gregory',
      numberingSystem: 'latn',
      timeZone: 'UTC',
      ...options,
    }),
  }
}

function bindNativeMethods(name: NativeFormatName, locales: Locales, options?: object): object {
  const format = createNativeFormat(name, locales, options)
  const names = nativeMethods.filter((method) => method in format)
  return Object.fromEntries(
    names.map((method) => [
      method,
      (...args: unknown[]) => Reflect.get(format, method).apply(format, args),
    ]),
  )
}

/** Returns a constructor that also works without `new`. */
function defineClass(createMethods: (locales: Locales, options?: object) => object): object {
  return function Format(locales: Locales, options?: object): object {
    return Object.assign(Object.create(Format.prototype), createMethods(locales, options))
  }
}

export function createIntl(): object {
  const intl: Record<string, object> = { DateTimeFormat: defineClass(createDateTimeFormat) }
  for (const name of nativeFormatNames)
    intl[name] = defineClass((locales, options) => bindNativeMethods(name, locales, options))
  const advice = `Use one of: ${Object.keys(intl).join(', ')}.`
  for (const name of unsupportedNames)
    intl[name] = defineClass(() => refuseFormat(`Intl.${name}`, advice))
  return intl
}
