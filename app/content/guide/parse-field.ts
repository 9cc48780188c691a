/** Reads the text of a number field with the parser of estimates, and checks its range. */
import { type ParsedEstimate, parseQuantity } from './parse-estimate.ts'
import { findUnit } from './units.ts'

export interface FieldRules {
  readonly min: number
  readonly max: number
  /** The unit of the value, such as `ms`, `1/s`, or `rows`. */
  readonly unit?: string | undefined
  readonly isInteger?: boolean
  /** Set for a duration whose field displays no fixed unit, so that `300` is ambiguous. */
  readonly needsUnit?: boolean
}

type FieldProblem = 'notNumber' | 'outsideRange' | 'fraction' | 'needsUnit' | 'otherUnit'

export function parseField(
  text: string,
  { min, max, unit = '', isInteger, needsUnit }: FieldRules,
): ParsedEstimate | { readonly ok: false; readonly problem: FieldProblem; readonly text: string } {
  const refuse = (problem: FieldProblem) => ({ ok: false, problem, text: text.trim() }) as const
  // A lab can name any unit, such as `×`. Only words and rates can be converted.
  const words = /^1?([\p{L}%/ ]+)$/u.exec(unit)?.[1] ?? ''
  const parsed = parseQuantity(text, words.replace(/^(times|x)$/, ''))
  if (!parsed.ok) {
    if (parsed.problem === 'outOfRange') return refuse('outsideRange')
    if (parsed.problem === 'unexpected') return refuse('notNumber')
    return ['wrongUnit', 'unknownWord'].includes(parsed.problem) ? refuse('otherUnit') : parsed
  }
  if (needsUnit && !text.match(/\p{L}+/gu)?.some((word) => findUnit(word)?.time === 1))
    return refuse('needsUnit')
  if (parsed.value < min || parsed.value > max) return refuse('outsideRange')
  return isInteger && !Number.isInteger(parsed.value) ? refuse('fraction') : parsed
}
