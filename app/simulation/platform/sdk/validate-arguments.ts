/**
 * Validation of the arguments of SDK functions. A wrong value with which the function can still
 * work produces a warning. Any other throws a TypeError, and so does an unknown option.
 */

import { findClosestName, formatList } from '../../../model/lab/name-suggestions.ts'
import { safeToString } from '../../../model/trace/text/safe-to-string.ts'
import { clonePayload, NotPlainDataError } from '../../engine/network/clone-payload.ts'
import {
  createArgumentError,
  describeNonFunction,
  describeValue,
  type SdkCallSite,
  warnAtCallSite,
} from './call-site.ts'

/** What {@link ArgumentRule.recover} returns for a value that the function cannot work with. */
const unusable = Symbol('unusable')

const objectToString = Object.prototype.toString

/** The requirement for one argument or option. */
export interface ArgumentRule {
  /** Completes the sentence "The argument must be …". */
  readonly expected: string
  readonly accepts: (value: unknown) => boolean
  /** Returns the value to use in place of a wrong one. Without it, every wrong value throws. */
  readonly recover?: (value: unknown) => unknown
  /** A further sentence for the warning: what happens instead, or what was probably meant. */
  readonly advise?: (value: unknown) => string
}

/** The options of one function. */
export interface OptionRules {
  readonly rules: ReadonlyMap<string, ArgumentRule>
  /** Advice for unknown options that are familiar from other libraries. */
  readonly advice: ReadonlyMap<string, string>
}

/** Returns the value that the function should use. Warns or throws if `value` breaks the rule. */
export function checkArgument<T>(
  site: SdkCallSite,
  argument: string,
  rule: ArgumentRule,
  value: T,
): T {
  if (rule.accepts(value)) return value
  const describe = rule.expected === 'a function' ? describeNonFunction : describeValue
  const problem = () => `${argument} must be ${rule.expected}, but received ${describe(value)}.`
  const used = rule.recover === undefined ? unusable : rule.recover(value)
  if (used === unusable) throw createArgumentError(site, problem())
  warnAtCallSite(site, argument, () => `${problem()} ${rule.advise?.(value) ?? ''}`.trimEnd())
  return used as T
}

/** Checks an optional options object and returns the one to use. */
export function checkOptions<T extends object>(
  site: SdkCallSite,
  schema: OptionRules,
  options: T | undefined,
  argument = 'options',
): T | undefined {
  if (options === undefined || options === null) return undefined
  if (!isRecord(options)) {
    const problem = `${argument} must be an object, but received ${describeValue(options)}.`
    throw createArgumentError(site, `${problem} ${listOptions(schema)}`)
  }
  for (const name in options) {
    if (schema.rules.has(name) || options[name] === undefined) continue
    throw createArgumentError(site, explainUnknownOption(name, schema))
  }
  let checked = options
  for (const [name, rule] of schema.rules) {
    const value = (options as Record<string, unknown>)[name]
    if (value === undefined || rule.accepts(value)) continue
    const used = checkArgument(site, `${argument}.${name}`, rule, value)
    if (!Object.is(used, value)) checked = { ...checked, [name]: used }
  }
  return checked
}

/** Whether the value is an ordinary object, and not an array, a Map, a promise, or the like. */
export function isRecord(value: unknown): boolean {
  return objectToString.call(value) === '[object Object]'
}

function explainUnknownOption(name: string, schema: OptionRules): string {
  const suggestion = findClosestName(name, [...schema.rules.keys()])
  const advice =
    schema.advice.get(name) ?? (suggestion ? `Did you mean '${suggestion}'?` : listOptions(schema))
  return `the option ${describeValue(name)} is unknown. ${advice}`
}

function listOptions({ rules }: OptionRules): string {
  const names = formatList([...rules.keys()].map((name) => `'${name}'`))
  return rules.size === 1 ? `The only option is ${names}.` : `The options are ${names}.`
}

/** Copies plain data. If `value` is anything else, the error names the function and argument. */
export function copyArgument(site: SdkCallSite, argument: string, value: unknown): unknown {
  try {
    return clonePayload(value)
  } catch (error) {
    throw explainArgumentCopyError(site, argument, error)
  }
}

/** Adds the function and the argument to an error of `copy`. Returns other errors unchanged. */
export function explainArgumentCopyError(
  site: SdkCallSite,
  argument: string,
  error: unknown,
): unknown {
  if (!(error instanceof NotPlainDataError)) return error
  return createArgumentError(site, `${argument} must be plain data. ${error.message}`)
}

/** Converts a value as `Number` does. Returns undefined if that throws. */
export function tryConvertToNumber(value: unknown): number | undefined {
  try {
    return Number(value)
  } catch {
    return undefined
  }
}

/** Arithmetic coerces most primitives by itself. Other values become such a primitive here. */
function recoverNumber(value: unknown): unknown {
  const isCoercible = ['undefined', 'string', 'number', 'boolean'].includes(typeof value)
  if (isCoercible || value === null) return value
  const number = tryConvertToNumber(value)
  if (number === undefined) return unusable
  return Number.isNaN(number) ? safeToString(value) : number
}

/** A rule for a number that satisfies `isInRange`. */
export function createNumberArgumentRule(
  expected: string,
  isInRange: (value: number) => boolean,
  advise?: ArgumentRule['advise'],
): ArgumentRule {
  const accepts = (value: unknown) => typeof value === 'number' && isInRange(value)
  return { expected, accepts, recover: recoverNumber, ...(advise && { advise }) }
}

/** A rule for one of a few strings. `synonyms` maps values of other libraries to those strings. */
export function createChoiceArgumentRule(
  choices: readonly string[],
  synonyms: ReadonlyMap<unknown, string> = new Map(),
): ArgumentRule {
  return {
    expected: formatList(choices.map((choice) => `'${choice}'`)).replace(' and ', ' or '),
    accepts: (value) => choices.includes(value as string),
    recover: (value) => (isRecord(value) ? safeToString(value) : value),
    advise: (value) => {
      const suggestion =
        synonyms.get(value) ?? (isString(value) ? findClosestName(value, choices) : undefined)
      return suggestion === undefined ? '' : `Did you mean '${suggestion}'?`
    },
  }
}

const isString = (value: unknown): value is string => typeof value === 'string'

function adviseDuration(value: unknown): string {
  const ms = tryConvertToNumber(value) ?? 0
  return `It is treated as ${ms > 0 ? ms : 0} ms.`
}

/** The rules that several functions share. */
export const commonArgumentRules = {
  function: { expected: 'a function', accepts: (value) => typeof value === 'function' },
  string: { expected: 'a string', accepts: isString },
  serviceName: { expected: 'the name of a service', accepts: isString },
  /** The trace stores names as strings, so other values are converted. */
  name: {
    expected: 'a string',
    accepts: isString,
    recover: (value) => (typeof value === 'symbol' ? unusable : safeToString(value)),
    advise: (value) => `It is treated as ${describeValue(safeToString(value))}.`,
  },
  /** A string that is only compared or forwarded, so a value of any type also works. */
  label: {
    expected: 'a string',
    accepts: isString,
    recover: (value) => value,
    advise: (value) => (value === null ? 'Omit it instead.' : 'Convert it with String().'),
  },
  boolean: {
    expected: 'true or false',
    accepts: (value) => typeof value === 'boolean',
    recover: (value) => value,
  },
  duration: createNumberArgumentRule(
    'a non-negative number of milliseconds',
    (ms) => ms >= 0,
    adviseDuration,
  ),
  /** A negative value is common and harmless here, as in `sleep(deadline - Date.now())`. */
  delay: createNumberArgumentRule(
    'a number of milliseconds',
    (ms) => !Number.isNaN(ms),
    adviseDuration,
  ),
  limit: createNumberArgumentRule(
    'a positive integer or Infinity',
    (n) => n >= 1 && Math.floor(n) === n,
  ),
} satisfies Record<string, ArgumentRule>
