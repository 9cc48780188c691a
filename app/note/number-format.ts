/** Numbers as a note writes them: `1,204`, `12 %`, `1.2 s`. */

/** A number of a run, or a knob's chosen word. */
export interface Value {
  readonly is: number | string
  /** Of a knob, or `ms`; empty if it has none, or none is known. */
  readonly unit: string
}

/** How a note writes a number: another run's is written the same way. */
interface Form {
  readonly decimals: number
  /** Whether thousands are set apart. */
  readonly isGrouped: boolean
  /** What follows the digits, with the space in front of it. */
  readonly unit: string
}

const timesMs: ReadonlyMap<string, number> = new Map([
  ['µs', 0.001],
  ['ms', 1],
  ['s', 1_000],
  ['min', 60_000],
  ['h', 3_600_000],
])

/** Null for a text that is no number. */
function formOf(text: string): Form | null {
  const match = /^[-−]?(\d{1,3}(?:,\d{3})+|\d+)(?:\.(\d+))?(\s*\D.*)?$/.exec(text)
  if (match === null) return null
  const [, whole, part = '', unit = ''] = match
  return { decimals: part.length, isGrouped: whole!.length < 4 || whole!.includes(','), unit }
}

/** Whether a text can stand for a value: a number has digits, a word is itself. */
export function canStandFor(text: string, { is }: Value): boolean {
  return typeof is === 'string' || formOf(text) !== null
}

/**
 * A value as `text` would write it: with its unit, and to as many digits, or with all that it has.
 * A time is in ms where nothing else is known of it.
 */
export function writtenAs(
  text: string,
  { is, unit }: Value,
  digits: 'as many' | 'all' = 'as many',
): string {
  if (typeof is === 'string') return is
  const form = formOf(text) ?? { decimals: Number.isInteger(is) ? 0 : 1, isGrouped: true, unit: '' }
  const wanted = timesMs.get(form.unit.trim())
  const value = wanted === undefined ? is : (is * (timesMs.get(unit) ?? 1)) / wanted
  const rounded = value.toFixed(form.decimals)
  const isLost = Number(rounded) === 0 && value !== 0
  // Two digits rather than a nothing that is something.
  const shown = digits === 'all' ? String(value) : isLost ? String(+value.toPrecision(2)) : rounded
  const [whole, part] = shown.split('.') as [string, string?]
  const apart = form.isGrouped ? whole.replace(/\B(?=(\d{3})+$)/g, ',') : whole
  return `${apart}${part === undefined ? '' : `.${part}`}${form.unit}`
}
