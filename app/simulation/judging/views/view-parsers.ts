/**
 * The parts from which each kind of view builds the parser of its data. The values can come from a
 * learner's code, so they can have any shape.
 */
import { formatValue } from '../../../model/trace/text/format-value.ts'

/** These limits bound the work that the UI does when the playhead moves. */
const maxRecords = 20_000
const maxNames = 64
const maxTextLength = 200

export class ViewDataError extends Error {}

export interface ParseContext {
  /** If a list is too long, the records around this event are kept. */
  readonly focusEvent: number
  /** Receives a sentence for each list or optional value that is invalid. */
  readonly dropped: string[]
  omittedCount: number
}

/** Returns a copy of a valid value. `path` locates the value in error messages. */
export type Parser = (value: unknown, path: string, context: ParseContext) => unknown

export interface ViewKind {
  readonly parse: Parser
  /** The parts of the drawing that a lesson link can highlight. */
  readonly parts: readonly string[]
}

export function reject(path: string, expected: string, value: unknown): never {
  throw new ViewDataError(`${path} must be ${expected}, but is ${formatValue(value, 60)}.`)
}

const primitive =
  (expected: string, isValid: (value: unknown) => boolean): Parser =>
  (value, path) =>
    isValid(value) ? value : reject(path, expected, value)
const numeric = (expected: string, isValid: (value: number) => boolean): Parser =>
  primitive(expected, (value) => Number.isFinite(value) && isValid(value as number))

export const optional =
  (parse: Parser): Parser =>
  (value, path, context) =>
    value === undefined ? undefined : parse(value, path, context)

export const nullable =
  (parse: Parser): Parser =>
  (value, path, context) =>
    value === null ? null : parse(value, path, context)

export const number = numeric('a finite number', () => true)
export const integer = numeric('an integer', Number.isSafeInteger)
export const positive = numeric('a number greater than 0', (value) => value > 0)
export const nonNegative = numeric('a non-negative number', (value) => value >= 0)
export const eventNumber = numeric('an event number', (n) => Number.isInteger(n) && n >= 0)
export const flag = optional(primitive('true or false', (value) => typeof value === 'boolean'))
export const string = primitive('a string', (value) => typeof value === 'string')
export const label: Parser = (value, path, context) =>
  (string(value, path, context) as string).slice(0, maxTextLength)
export const oneOf = (...options: readonly string[]): Parser =>
  primitive(options.map((option) => `'${option}'`).join(' or '), (value) =>
    options.includes(value as string),
  )

export function object(fields: Readonly<Record<string, Parser>>): Parser {
  const keys = Object.keys(fields)
  return (value, path, context) => {
    if (value === null || typeof value !== 'object' || Array.isArray(value))
      return reject(path, 'an object', value)
    const unknownKey = Object.keys(value).find((key) => !keys.includes(key))
    if (unknownKey !== undefined) {
      const valid = keys.join(', ')
      throw new ViewDataError(`${path} has an unknown key '${unknownKey}'. Valid keys: ${valid}.`)
    }
    const copy: Record<string, unknown> = {}
    for (const key of keys) {
      const field = (value as Record<string, unknown>)[key]
      const parsed = fields[key]!(field, `${path}.${key}`, context)
      if (parsed !== undefined) copy[key] = parsed
    }
    return copy
  }
}

/** Parses a short list whose items are not tied to events. */
export function list(parse: Parser, maxLength: number = maxNames): Parser {
  return (value, path, context) => {
    if (!Array.isArray(value)) return reject(path, 'an array', value)
    context.omittedCount += Math.max(0, value.length - maxLength)
    return Array.from(value.slice(0, maxLength), (item, i) => parse(item, `${path}[${i}]`, context))
  }
}

type ParsedRecord = Record<string, unknown> & { event: number }

export const byEvent = (a: { event: number }, b: { event: number }): number => a.event - b.event

/** Parses a list of records and sorts it by event. */
export function records(fields: Readonly<Record<string, Parser>>, nameKey?: string): Parser {
  const parse = unsortedRecords(fields, nameKey)
  return (value, path, context) => (parse(value, path, context) as ParsedRecord[]).sort(byEvent)
}

/** Drops the invalid records. Each value of `nameKey` becomes a row of the drawing. */
export function unsortedRecords(
  fields: Readonly<Record<string, Parser>>,
  nameKey?: string,
): Parser {
  const parseRecord = object({ event: eventNumber, ...fields })
  return (value, path, context) => {
    if (!Array.isArray(value)) return reject(path, 'an array', value)
    const valid: ParsedRecord[] = []
    let firstProblem = ''
    for (let i = 0; i < value.length; i++) {
      try {
        valid.push(parseRecord(value[i], `${path}[${i}]`, context) as ParsedRecord)
      } catch (error) {
        if (!(error instanceof ViewDataError)) throw error
        firstProblem ||= error.message
      }
    }
    if (firstProblem !== '') context.dropped.push(firstProblem)
    const kept = limitNames(limitRecords(valid, context.focusEvent), nameKey)
    context.omittedCount += valid.length - kept.length
    return kept
  }
}

function limitRecords(all: ParsedRecord[], focusEvent: number): ParsedRecord[] {
  if (all.length <= maxRecords) return all
  const sorted = all.slice().sort(byEvent)
  const before = sorted.filter(({ event }) => event <= focusEvent).length
  const start = Math.max(0, Math.min(sorted.length - maxRecords, before - maxRecords / 2))
  return sorted.slice(start, start + maxRecords)
}

function limitNames(all: ParsedRecord[], nameKey: string | undefined): ParsedRecord[] {
  if (nameKey === undefined) return all
  const names = new Set([...new Set(all.map((record) => record[nameKey]))].slice(0, maxNames))
  return all.filter((record) => names.has(record[nameKey]))
}

export const annotations = records({ text: label, isFailure: flag })
export const period = object({ fromMs: number, toMs: number })

/** Parses the data of a view: the given fields, and those that every kind has. */
export function figure(fields: Readonly<Record<string, Parser>>): Parser {
  return object({
    ...fields,
    annotations: optional(annotations),
    period: optional(period),
    moments: optional(records({})),
    omissions: optional(list(label)),
  })
}
