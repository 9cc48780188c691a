/** Formats dates for `en-US` in UTC as Node.js 26 does, without the data of ICU. */
import { assertEnglish, type Locales, refuseFormat } from './locale-rules.ts'

type Options = Intl.DateTimeFormatOptions
export interface DatePart {
  readonly type: string
  readonly value: string
}
/** The fields that a method shows if its options name none. `Intl.DateTimeFormat` uses `any`. */
export type DefaultFields = 'date' | 'time' | 'all' | 'any'

const monthNames =
  'January February March April May June July August September October November December'.split(' ')
const weekdayNames = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ')

const numeric = ['numeric', '2-digit']
const textual = ['long', 'short', 'narrow']
const styles = ['full', 'long', 'medium', 'short']
const supportedValues: Readonly<Record<string, readonly unknown[]>> = {
  weekday: textual,
  year: numeric,
  month: [...numeric, ...textual],
  day: numeric,
  hour: numeric,
  minute: numeric,
  second: numeric,
  fractionalSecondDigits: [1, 2, 3],
  timeZoneName: ['short', 'long'],
  hourCycle: ['h12', 'h23'],
  dateStyle: styles,
  timeStyle: styles,
  calendar: ['gregory'],
  numberingSystem: ['latn'],
  era: [],
  dayPeriod: [],
}

const numericDate: Options = { year: 'numeric', month: 'numeric', day: 'numeric' }
const numericTime: Options = { hour: 'numeric', minute: 'numeric', second: 'numeric' }
const dateStyles: Readonly<Record<string, Options>> = {
  full: { ...numericDate, weekday: 'long', month: 'long' },
  long: { ...numericDate, month: 'long' },
  medium: { ...numericDate, month: 'short' },
  short: { ...numericDate, year: '2-digit' },
}
const timeStyles: Readonly<Record<string, Options>> = {
  full: { ...numericTime, timeZoneName: 'long' },
  long: { ...numericTime, timeZoneName: 'short' },
  medium: numericTime,
  short: { hour: 'numeric', minute: 'numeric' },
}

const dateFields = ['weekday', 'year', 'month', 'day'] as const
const timeFields = ['hour', 'minute', 'second', 'fractionalSecondDigits'] as const
const supportedDates = /^(|weekday|year|month|day|year month|(weekday )?(year )?month day)$/
const supportedTimes = /^(|hour|hour minute|hour minute second( fractionalSecondDigits)?)$/

const listFields = (options: Options, names: readonly (keyof Options)[]): string =>
  names.filter((name) => options[name] !== undefined).join(' ')

function assertSupported(options: Options): void {
  const { timeZone = 'UTC' } = options
  if (!/^(Etc\/)?UTC$/i.test(timeZone)) refuseFormat(`The time zone '${timeZone}'`, "Use 'UTC'.")
  for (const [name, values] of Object.entries(supportedValues)) {
    const value = options[name as keyof Options]
    if (value === undefined || values.includes(value)) continue
    const advice = values.length > 0 ? `Use one of: ${values.join(', ')}.` : 'Remove the option.'
    refuseFormat(`The date option ${name}: '${value}'`, advice)
  }
}

/** Validates the options, and replaces styles and defaults with the fields that they show. */
export function resolveDateOptions(
  locales: Locales,
  options: Options | undefined,
  defaults: DefaultFields,
): Options {
  assertEnglish(locales)
  const given = options ?? {}
  assertSupported(given)
  const { dateStyle = '', timeStyle = '' } = given
  const [date, time] = [listFields(given, dateFields), listFields(given, timeFields)]
  if (dateStyle || timeStyle) {
    const isMisplaced = (defaults === 'date' && timeStyle) || (defaults === 'time' && dateStyle)
    if (date || time || given.timeZoneName || isMisplaced)
      throw new TypeError(
        `Invalid option : ${isMisplaced ? (timeStyle ? 'timeStyle' : 'dateStyle') : 'option'}`,
      )
    return { ...given, ...dateStyles[dateStyle], ...timeStyles[timeStyle] }
  }
  const lacksDate = defaults === 'date' ? !date : defaults !== 'time' && !date && !time
  const lacksTime = defaults === 'time' ? !time : defaults === 'all' && !date && !time
  if (!supportedDates.test(date) || !supportedTimes.test(time)) {
    const fields = `${date} ${time}`.trim().replaceAll(' ', ', ')
    refuseFormat(`A date format with only ${fields}`, 'Add the fields between them.')
  }
  return { ...given, ...(lacksDate && numericDate), ...(lacksTime && numericTime) }
}

const formatNumber = (value: number, style: string | undefined): string =>
  style === '2-digit' ? String(value % 100).padStart(2, '0') : String(value)

const abbreviate = (name: string, style: string | undefined): string =>
  name.slice(0, style === 'long' ? undefined : style === 'short' ? 3 : 1)

/** A field with the text that separates it from the previous one, or a falsy value to omit it. */
type Field = readonly [separator: string, type: string, value: string] | false | undefined

function listDateFields(date: Date, { weekday, year, month, day }: Options): Field[] {
  const isNamed = textual.includes(month!)
  const monthIndex = date.getUTCMonth()
  const fullYear = date.getUTCFullYear()
  // The year 0 is 1 BC, and these formats omit the era.
  const yearText = formatNumber(fullYear > 0 ? fullYear : 1 - fullYear, year)
  const monthText = isNamed
    ? abbreviate(monthNames[monthIndex]!, month)
    : formatNumber(monthIndex + 1, month)
  return [
    weekday && ['', 'weekday', abbreviate(weekdayNames[date.getUTCDay()]!, weekday)],
    month && [', ', 'month', monthText],
    day && [isNamed ? ' ' : '/', 'day', formatNumber(date.getUTCDate(), day)],
    year && [isNamed ? (day ? ', ' : ' ') : '/', 'year', yearText],
  ]
}

function listTimeFields(date: Date, options: Options): Field[] {
  const { hour, minute, second, fractionalSecondDigits: digits, timeZoneName, month } = options
  const isBrief = listFields(options, dateFields) === 'weekday' && !timeZoneName && !digits
  const separator = month === 'long' ? ' at ' : isBrief ? ' ' : ', '
  const has12Hours = options.hour12 ?? options.hourCycle !== 'h23'
  const hours = date.getUTCHours()
  const hourText = formatNumber(
    has12Hours ? hours % 12 || 12 : hours,
    has12Hours ? hour : '2-digit',
  )
  const fraction = String(date.getUTCMilliseconds()).padStart(3, '0').slice(0, digits)
  const zone = timeZoneName === 'long' ? 'Coordinated Universal Time' : 'UTC'
  return [
    hour && [separator, 'hour', hourText],
    minute && [':', 'minute', formatNumber(date.getUTCMinutes(), '2-digit')],
    second && [':', 'second', formatNumber(date.getUTCSeconds(), '2-digit')],
    digits && ['.', 'fractionalSecond', fraction],
    hour && has12Hours && [' ', 'dayPeriod', hours < 12 ? 'AM' : 'PM'],
    timeZoneName && [hour ? ' ' : separator, 'timeZoneName', zone],
  ]
}

/** `options` must be resolved. */
export function formatDateToParts(date: Date, options: Options): DatePart[] {
  if (Number.isNaN(date.getTime())) throw new RangeError('Invalid time value')
  const parts: DatePart[] = []
  for (const field of [...listDateFields(date, options), ...listTimeFields(date, options)]) {
    if (!field) continue
    const [separator, type, value] = field
    if (parts.length > 0) parts.push({ type: 'literal', value: separator })
    parts.push({ type, value })
  }
  return parts
}

export const formatDate = (date: Date, options: Options): string =>
  formatDateToParts(date, options)
    .map(({ value }) => value)
    .join('')
