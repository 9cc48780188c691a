/** Costs as people read them: numbers with the digits that matter, differences with their sign. */
import { grouped } from '../trace/text/format-value.ts'
import type { CostLine } from './cost-table.ts'

/** A number of the table: `13,308`, `4.12`; `–` where there is none. */
export function costText(value: number | null): string {
  return value === null ? '–' : grouped(rounded(value))
}

/** B less A: `+12`, `−3.1`; `=` where there is none, '' where one side has no number. */
export function differenceText({ a, b }: CostLine): string {
  if (a === null || b === null) return ''
  const difference = rounded(rounded(b) - rounded(a))
  if (difference === 0) return '='
  return `${difference > 0 ? '+' : '−'}${grouped(Math.abs(difference))}`
}

/** The difference as a share of A: `+25 %`; from twice on `× 3.2`; '' where A has none. */
export function shareText({ a, b }: CostLine): string {
  if (a === null || b === null || a === 0 || rounded(a) === rounded(b)) return ''
  if (b / a >= 2) return `× ${grouped(rounded(b / a))}`
  const percent = Math.abs(((b - a) / a) * 100)
  const digits = percent < 1 ? Number(percent.toPrecision(1)) : Math.round(percent)
  return `${b > a ? '+' : '−'}${digits} %`
}

/** Whole numbers stay; of others three digits, more where they stand before the point. */
function rounded(value: number): number {
  if (Number.isInteger(value)) return value
  const size = Math.abs(value)
  const digits = size >= 100 ? 0 : size >= 10 ? 1 : size >= 1 ? 2 : 3
  return Number(value.toFixed(digits))
}
