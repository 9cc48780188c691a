/** Gives the engine's `Temporal` the virtual clock, UTC, and the date formats of the simulation. */
import { type DefaultFields, formatDate, resolveDateOptions } from './intl/date-format.ts'
import { type Locales, refuseFormat } from './intl/locale-rules.ts'
import { replaceMethods } from './locale.ts'

type Options = Intl.DateTimeFormatOptions

export function installTemporal(nowMs: () => number): void {
  // Some package managers build Node.js without it, which must not stop the other labs.
  if (typeof Temporal === 'undefined') return
  const { Instant, Now } = Temporal
  const instant = (): Temporal.Instant => Instant.fromEpochMilliseconds(nowMs())
  const inZone = (zone: Temporal.TimeZoneLike = 'UTC') => instant().toZonedDateTimeISO(zone)
  replaceMethods(Now, {
    instant,
    timeZoneId: () => 'UTC',
    zonedDateTimeISO: inZone,
    plainDateTimeISO: (zone?: Temporal.TimeZoneLike) => inZone(zone).toPlainDateTime(),
    plainDateISO: (zone?: Temporal.TimeZoneLike) => inZone(zone).toPlainDate(),
    plainTimeISO: (zone?: Temporal.TimeZoneLike) => inZone(zone).toPlainTime(),
  } satisfies typeof Now)
  installFormats()
}

const namesNoField = (options: Options = {}): boolean =>
  !Object.keys(options).some((name) =>
    /^(week|year|month|day|hour$|minute|second)|Style$/.test(name),
  )

function formatExactTime(epochMs: number, locales: Locales, options?: Options): string {
  return formatDate(new Date(epochMs), resolveDateOptions(locales, options, 'all'))
}

function assertGregorian({ calendarId }: { calendarId: string }): void {
  if (calendarId !== 'iso8601' && calendarId !== 'gregory')
    refuseFormat(`A date format in the calendar '${calendarId}'`, 'Use toString().')
}

/** A plain value has no time zone, and can lack a date or a time. */
function formatPlainValue(
  value: Temporal.PlainDateTime,
  fields: DefaultFields,
  locales: Locales,
  given?: Options,
): string {
  assertGregorian(value)
  const options = resolveDateOptions(locales, { ...given, timeZone: 'UTC' }, fields)
  const { weekday, year, month, day, hour, timeZoneName } = options
  const showsDate = weekday || year || month || day
  if (timeZoneName || (fields === 'date' && hour) || (fields === 'time' && showsDate))
    refuseFormat('A format with fields that the value lacks', 'Remove those options.')
  return formatDate(new Date(value.toZonedDateTime('UTC').epochMilliseconds), options)
}

function installFormats(): void {
  const { Instant, PlainDate, PlainDateTime, PlainTime, ZonedDateTime } = Temporal
  const define = <Value extends object>(
    { prototype }: { prototype: Value },
    format: (value: Value, locales: Locales, options?: Options) => string,
  ): void =>
    replaceMethods(prototype, {
      toLocaleString(this: Value, locales: Locales, options?: Options): string {
        return format(this, locales, options)
      },
    })
  define(Instant, (value, ...rest) => formatExactTime(value.epochMilliseconds, ...rest))
  define(ZonedDateTime, (value, locales, given) => {
    if (given?.timeZone !== undefined)
      throw new TypeError('A ZonedDateTime has its own time zone. Remove the option timeZone.')
    assertGregorian(value)
    const zoneName: Options = namesNoField(given) ? { timeZoneName: 'short' } : {}
    const options = { ...zoneName, ...given, timeZone: value.timeZoneId }
    return formatExactTime(value.epochMilliseconds, locales, options)
  })
  define(PlainDateTime, (value, ...rest) => formatPlainValue(value, 'all', ...rest))
  define(PlainDate, (value, ...rest) => formatPlainValue(value.toPlainDateTime(), 'date', ...rest))
  define(PlainTime, (value, ...rest) =>
    formatPlainValue(new PlainDate(1970, 1, 1).toPlainDateTime(value), 'time', ...rest),
  )
  for (const name of ['Duration', 'PlainMonthDay', 'PlainYearMonth'] as const)
    define<object>(Temporal[name], () =>
      refuseFormat(`toLocaleString() of a Temporal.${name}`, 'Use toString().'),
    )
}
