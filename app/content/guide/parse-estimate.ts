/** Reads every typed number, such as `2 MB * 1M`. The text is never evaluated as code. */
import {
  createCount,
  findDataUnit,
  findUnit,
  hasSameDimension,
  multiplyQuantities,
  type Quantity,
  secondsPerDay,
} from './units.ts'

export const maxEstimateLength = 200

export type EstimateProblem =
  | 'empty'
  | 'tooLong'
  | 'unexpected'
  | 'incomplete'
  | 'unknownWord'
  | 'separator'
  | 'bitsOrBytes'
  | 'billionOrBytes'
  | 'millionOrMinutes'
  | 'convertedTwice'
  | 'mixedSum'
  | 'wrongUnit'
  | 'missingUnit'
  | 'range'
  | 'outOfRange'

export type ParsedEstimate =
  | { readonly ok: true; readonly value: number }
  /** `text` is the part of the input that causes the problem. */
  | { readonly ok: false; readonly problem: EstimateProblem; readonly text: string }

class EstimateError extends Error {
  readonly problem: EstimateProblem

  constructor(problem: EstimateProblem, text = '') {
    super(text)
    this.problem = problem
  }
}

/** Reads a positive quantity. */
export function parseEstimate(
  input: string,
  unit: string,
  per = '',
  question = '',
): ParsedEstimate {
  const parsed = parseQuantity(input, unit, per, question)
  return parsed.ok && parsed.value <= 0 ? { ok: false, problem: 'outOfRange', text: '' } : parsed
}

/**
 * Returns the value in `unit`, such as `TB` or `views/s`. A bare number already has that unit. The
 * total of the period `per`, such as `year`, can also be written as a rate for that period. The
 * input can count the things that the `question` names.
 */
export function parseQuantity(
  input: string,
  unit: string,
  per = '',
  question = '',
): ParsedEstimate {
  try {
    if (input.length > maxEstimateLength) throw new EstimateError('tooLong')
    const all = tokenize(input)
    // In a calculation with its result, such as 2 * 3 = 6, the result is the answer.
    const tokens = all.slice(all.findLastIndex((token) => '=≈'.includes(token)) + 1)
    if (tokens.length === 0) throw new EstimateError('empty')
    const isNegative = tokens[0] === '-' && tokens.filter(isNumber).length === 1
    const nouns = question.toLowerCase().match(/\p{L}{3,}/gu) ?? []
    const size = convert(tokens.slice(Number(isNegative)), unit, per, nouns)
    if (!(size < 1e30)) throw new EstimateError('outOfRange')
    const value = Number.isSafeInteger(size) ? size : Number(size.toPrecision(12))
    return { ok: true, value: isNegative ? 0 - value : value }
  } catch (error) {
    if (!(error instanceof EstimateError)) throw error
    return { ok: false, problem: error.problem, text: error.message }
  }
}

const isNumber = (token = ''): boolean => /^\.?\d/.test(token)
const isWord = (token = ''): boolean => /^[\p{L}%]/u.test(token)

function tokenize(input: string): string[] {
  const text = input
    .replace(/[⁻⁰¹²³⁴-⁹]+/g, '^$&')
    .normalize('NFKC')
    .replace(/\p{Cf}/gu, '')
    .replace(/^\s*(?:[~≈=]|about|around|roughly)|[.=]\s*$/gi, '')
    .replace(/\*\*/g, '^')
    .replace(/[×✕·⋅∗]|(?<!\p{L})(?:x|times)(?!\p{L})|(?<=[kmb])x(?=\d)/giu, '*')
    .replace(/[÷∕⁄]|\b(?:per|an?)\b/gi, '/')
    .replace(/[−–—]/g, '-')
  return text.match(/\.?\d+(?:[.,'’_]\d+| \d{3}(?!\d))*(?:e[+-]?\d+)?|\p{L}+|\S/giu) ?? []
}

function readNumber(token: string): number {
  // A comma that cannot separate thousands is a decimal comma.
  if (/^(?:0,\d+|\d+,\d{1,2})$/.test(token)) return Number(token.replace(',', '.'))
  const isValid = /^(?:\d*|[1-9]\d{0,2}(?:[,'’_ ]\d{3})+)(?:\.\d+)?(?:e.*)?$/i.test(token)
  // In many languages, 15.000 is fifteen thousand.
  if (!isValid || /^[1-9]\d{0,2}\.\d\d0$/.test(token)) throw new EstimateError('separator', token)
  return Number(token.replace(/[,'’_ ]/g, ''))
}

function convert(
  tokens: readonly string[],
  unit: string,
  per: string,
  nouns: readonly string[],
): number {
  const unitTokens = tokenize(`1 ${unit}`)
  const target = evaluate(unitTokens, (word) => findUnit(word) ?? createCount(1))
  rejectAmbiguity(tokens, target, /bit|bps/.test(unit))
  const readWord = (word: string): Quantity => {
    const isOwnNoun = [word, `${word}s`].some((form) =>
      [...unitTokens, ...nouns].includes(form.toLowerCase()),
    )
    const found = findUnit(word) ?? (isOwnNoun ? createCount(1) : null)
    if (found === null) throw new EstimateError('unknownWord', word)
    return found
  }
  const result = evaluate(tokens, readWord)
  const units = tokens.filter(isWord).map(readWord)
  if (units.every(({ data, time }) => data === 0 && time === 0)) {
    // A product such as 1M * 2 * 365 is probably in the unit of one of its factors.
    if (target.data !== 0 && target.value > 1 && result.value >= 1e5 && result.value < Infinity)
      throw new EstimateError('missingUnit')
    const isPercentage = unit === '%' && /^(%|percent)$/.test(tokens.at(-1)!)
    return isPercentage && tokens.filter(isNumber).length === 1 ? result.value * 100 : result.value
  }
  if (hasSameDimension(result, target)) return result.value / target.value
  const periods = new Set(units.filter(({ time }) => time !== 0).map(({ value }) => value))
  const duration = findUnit(per)
  if (duration && periods.has(duration.value)) {
    const total = multiplyQuantities(result, duration)
    if (hasSameDimension(total, target)) return total.value / target.value
  }
  // People omit the "per second" of a rate, as in 15k * 200 KB.
  if (result.data === target.data && periods.size === 0 && target.time === -1)
    return convert(tokens, unit.replace(/\/.*|ps$/, ''), '', nouns)
  // They also name a period only once, as in 1M * 2 MB * 365 days, which makes it a count.
  const [period = 0] = periods
  const isCount = periods.size === 1 && (period === 1 || period === secondsPerDay)
  const isCalculation = tokens.filter(isNumber).length > 1
  if (result.data === target.data && target.time === 0 && isCount && isCalculation)
    return result.value / period ** result.time / target.value
  throw new EstimateError('wrongUnit')
}

function rejectAmbiguity(tokens: readonly string[], target: Quantity, asksForBits: boolean): void {
  const hasData = tokens.some((token) => findDataUnit(token) !== null)
  const hasBytes = tokens.some((token) => findDataUnit(token) && /B$|byte/.test(token))
  const hasDays = tokens.some((token) => findUnit(token)?.value === secondsPerDay)
  const conversions = [
    ...(asksForBits && hasBytes ? ['* 8'] : []),
    ...(hasDays && target.time === -1 ? ['/ 86400', '/ 100000', '/ 24'] : []),
    ...(hasDays && target.time === 1 ? ['* 24', '* 1440'] : []),
  ]
  for (const [index, token] of tokens.entries()) {
    const isUnclear = asksForBits
      ? findDataUnit(token)?.isClear === false
      : target.time === 0 && /^[KMGTP]b$/.test(token)
    if (isUnclear) throw new EstimateError('bitsOrBytes', token)
    if (/^b$/i.test(token) && hasData !== (target.data !== 0))
      throw new EstimateError('billionOrBytes', token)
    if (token === 'm' && target.time === 1) throw new EstimateError('millionOrMinutes', token)
    if (token === 'to') throw new EstimateError('range')
    if (!isNumber(token) || isWord(tokens[index + 1])) continue
    const step = `${tokens[index - 1] ?? '*'} ${readNumber(token)}`
    if (conversions.includes(step)) throw new EstimateError('convertedTwice', step)
  }
}

/** Evaluates by recursive descent. Units bind tightest, so `9k/s / 600/s` divides two rates. */
function evaluate(tokens: readonly string[], readWord: (word: string) => Quantity): Quantity {
  let at = 0
  const accept = (token: string): boolean => tokens[at] === token && ++at > 0
  const createError = (): EstimateError =>
    new EstimateError(at < tokens.length ? 'unexpected' : 'incomplete', tokens[at])

  function readOperand(): Quantity {
    if (isNumber(tokens[at])) return createCount(readNumber(tokens[at++]!))
    if (tokens[at] === '-') throw new EstimateError('outOfRange')
    if (!accept('(')) throw createError()
    const inner = readSum()
    if (!accept(')')) throw createError()
    return inner
  }

  function readFactor(): Quantity {
    let result = readOperand()
    if (accept('^')) {
      const sign = accept('-') ? -1 : 1
      result = multiplyQuantities(createCount(1), result, sign * readOperand().value)
    }
    while (isWord(tokens[at]) || (tokens[at] === '/' && isWord(tokens[at + 1]))) {
      const exponent = accept('/') ? -1 : 1
      if (exponent === -1 && tokens[at] === 'm') throw new EstimateError('millionOrMinutes', 'm')
      result = multiplyQuantities(result, readWord(tokens[at++]!), exponent)
    }
    // A duration can have several parts, as in 1 h 30 min.
    return result.time === 1 && isNumber(tokens[at]) ? add(result, readFactor(), 1) : result
  }

  function readProduct(): Quantity {
    let result = readFactor()
    while (tokens[at] === '*' || tokens[at] === '/') {
      const exponent = tokens[at++] === '*' ? 1 : -1
      result = multiplyQuantities(result, readFactor(), exponent)
    }
    return result
  }

  function readSum(): Quantity {
    let result = readProduct()
    while (tokens[at] === '+' || tokens[at] === '-') {
      const sign = tokens[at++] === '+' ? 1 : -1
      result = add(result, readProduct(), sign)
    }
    return result
  }

  const result = readSum()
  if (at < tokens.length) throw createError()
  return result
}

function add(a: Quantity, b: Quantity, sign: number): Quantity {
  if (sign < 0 && b.value > a.value) throw new EstimateError('range')
  if (!hasSameDimension(a, b)) throw new EstimateError('mixedSum')
  return { ...a, value: a.value + sign * b.value }
}
