/** Implements `node:assert`. Generated messages show both values instead of a diff. */
import { createNodeArgumentTypeError } from '../globals/node-errors.ts'
import { formatNestedLogValue as format } from '../sdk/format-log-value.ts'
import { isDeepEqual, isLooselyEqual } from './deep-equal.ts'
import type { BuiltinModuleContext } from './module-context.ts'

type Message = string | Error | undefined
type Compare = (actual: unknown, expected: unknown) => boolean
interface Failure {
  readonly message?: string
  readonly actual?: unknown
  readonly expected?: unknown
  readonly operator?: string
}
/** The result of a function that was expected to throw, or null if it did not throw. */
type Thrown = { readonly error: unknown } | null

const isDeepStrictEqual: Compare = (actual, expected) => isDeepEqual(actual, expected, true)

/** Returns whether an error satisfies the `expected` argument of `throws` or `rejects`. */
function isExpectedError(error: unknown, expected: unknown): boolean {
  if (expected instanceof RegExp) return expected.test(String(error))
  if (typeof expected === 'function') {
    if (expected.prototype !== undefined && error instanceof expected) return true
    const isErrorClass = expected === Error || expected.prototype instanceof Error
    return !isErrorClass && expected(error) === true
  }
  if (typeof expected !== 'object' || expected === null) {
    throw createNodeArgumentTypeError('error', 'a function, an object, or a RegExp', expected)
  }
  const keys = [...Object.keys(expected), ...(expected instanceof Error ? ['name', 'message'] : [])]
  return keys.every((key) => {
    const [value, pattern] = [Reflect.get(Object(error), key), Reflect.get(expected, key)]
    if (pattern instanceof RegExp && typeof value === 'string') return pattern.test(value)
    return key in Object(error) && isDeepStrictEqual(value, pattern)
  })
}

function catchError(task: unknown): Thrown {
  if (typeof task !== 'function') throw createNodeArgumentTypeError('fn', 'of type function', task)
  try {
    task()
    return null
  } catch (error) {
    return { error }
  }
}

function catchRejection(task: unknown): Promise<Thrown> {
  const promise = typeof task === 'function' ? task() : task
  if (typeof promise?.then !== 'function') {
    throw createNodeArgumentTypeError('promiseFn', 'a promise or an async function', promise)
  }
  return Promise.resolve(promise).then(
    () => null,
    (error: unknown) => ({ error }),
  )
}

export function createAssertModule(): object {
  class AssertionError extends Error {
    constructor({ message, actual, expected, operator }: Failure) {
      super(message ?? `${format(actual)} ${operator} ${format(expected)}`)
      const name = { value: 'AssertionError', writable: true, configurable: true }
      Object.defineProperty(this, 'name', name)
      const generatedMessage = message === undefined
      Object.assign(this, { generatedMessage, code: 'ERR_ASSERTION', actual, expected, operator })
    }
  }

  /** `failure.message` applies if the caller passed no message. */
  const raise = (message: Message, failure: Failure): never => {
    if (message instanceof Error) throw message
    const error = new AssertionError({ ...failure, message: message ?? failure.message })
    throw Object.assign(error, { generatedMessage: message === undefined })
  }

  const createOk =
    () =>
    (actual: unknown, message?: Message): void => {
      if (actual) return
      const generated = `Expected a truthy value, but received ${format(actual)}`
      raise(message, { message: generated, actual, expected: true, operator: '==' })
    }

  const createComparison =
    (operator: string, relation: string, compare: Compare, result = true) =>
    (actual: unknown, expected: unknown, message?: Message): void => {
      if (compare(actual, expected) === result) return
      const verb = result ? 'to' : 'not to'
      const generated = `Expected ${format(actual)} ${verb} ${relation} ${format(expected)}`
      raise(message, { message: generated, actual, expected, operator })
    }

  const requireError = (operator: string, thrown: Thrown, expected: unknown, message: Message) => {
    if (typeof expected === 'string') [expected, message] = [undefined, expected]
    if (thrown === null) {
      const kind = operator === 'throws' ? 'exception' : 'rejection'
      const name = (expected as { name?: string } | undefined)?.name
      const details = `${name ? ` (${name})` : ''}${message ? `: ${message}` : '.'}`
      raise(`Missing expected ${kind}${details}`, { expected, operator })
    } else if (expected !== undefined && !isExpectedError(thrown.error, expected)) {
      const generated = `Expected the error ${format(thrown.error)} to match ${format(expected)}`
      raise(message, { message: generated, actual: thrown.error, expected, operator })
    }
  }

  const forbidError = (operator: string, thrown: Thrown, expected: unknown, message: Message) => {
    if (thrown === null) return
    if (typeof expected === 'string') [expected, message] = [undefined, expected]
    const { error } = thrown
    if (expected !== undefined && !isExpectedError(error, expected)) throw error
    const kind = operator === 'doesNotThrow' ? 'exception' : 'rejection'
    const actual = `Actual message: "${(error as Error | undefined)?.message}"`
    const text = `Got unwanted ${kind}${message ? `: ${message}` : '.'}\n${actual}`
    raise(text, { actual: error, expected, operator })
  }

  const isDeepLooseEqual: Compare = (actual, expected) => isDeepEqual(actual, expected, false)
  const isMatch: Compare = (text, pattern) => {
    if (pattern instanceof RegExp) return typeof text === 'string' && pattern.test(text)
    throw createNodeArgumentTypeError('regexp', 'an instance of RegExp', pattern)
  }
  const strictly = 'be strictly equal to'
  const deeply = 'be deeply equal to'
  const shared = {
    AssertionError,
    ok: createOk(),
    fail: (message?: Message): never => raise(message, { message: 'Failed', operator: 'fail' }),
    strictEqual: createComparison('strictEqual', strictly, Object.is),
    notStrictEqual: createComparison('notStrictEqual', strictly, Object.is, false),
    deepStrictEqual: createComparison('deepStrictEqual', deeply, isDeepStrictEqual),
    notDeepStrictEqual: createComparison('notDeepStrictEqual', deeply, isDeepStrictEqual, false),
    match: createComparison('match', 'match', isMatch),
    doesNotMatch: createComparison('doesNotMatch', 'match', isMatch, false),
    ifError(actual: unknown): void {
      if (actual === undefined || actual === null) return
      const reason = actual instanceof Error ? actual.message : format(actual)
      const failure = { actual, expected: null, operator: 'ifError' }
      raise(`ifError got unwanted exception: ${reason}`, failure)
    },
    throws: (task: unknown, expected?: unknown, message?: Message): void =>
      requireError('throws', catchError(task), expected, message),
    doesNotThrow: (task: unknown, expected?: unknown, message?: Message): void =>
      forbidError('doesNotThrow', catchError(task), expected, message),
    rejects: async (task: unknown, expected?: unknown, message?: Message): Promise<void> =>
      requireError('rejects', await catchRejection(task), expected, message),
    doesNotReject: async (task: unknown, expected?: unknown, message?: Message): Promise<void> =>
      forbidError('doesNotReject', await catchRejection(task), expected, message),
  }
  const strict = Object.assign(createOk(), shared, {
    equal: shared.strictEqual,
    notEqual: shared.notStrictEqual,
    deepEqual: shared.deepStrictEqual,
    notDeepEqual: shared.notDeepStrictEqual,
  })
  return Object.assign(createOk(), shared, {
    equal: createComparison('==', 'be equal to', isLooselyEqual),
    notEqual: createComparison('!=', 'be equal to', isLooselyEqual, false),
    deepEqual: createComparison('deepEqual', deeply, isDeepLooseEqual),
    notDeepEqual: createComparison('notDeepEqual', deeply, isDeepLooseEqual, false),
    strict: Object.assign(strict, { strict }),
  })
}

export function createStrictAssertModule({ loadModule }: BuiltinModuleContext): object {
  return loadModule('assert').strict as object
}
