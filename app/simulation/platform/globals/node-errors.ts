/** Argument checks of the globals that come from Node.js, with the same error classes and codes. */
import { formatPrimitive } from '../sdk/inspect/format-primitive.ts'

/** As in Node.js, the stack of its own errors shows their code. */
export function createCodedError(Kind: ErrorConstructor, code: string, message: string): Error {
  const error = Object.assign(new Kind(message), { code })
  if (code.startsWith('ERR_') && typeof error.stack === 'string')
    error.stack = error.stack.replace(error.name, `${error.name} [${code}]`)
  return error
}

function describeReceived(value: unknown): string {
  if (value === null || value === undefined) return String(value)
  if (typeof value === 'function') return `function ${value.name}`
  if (typeof value === 'object') return `an instance of ${value.constructor?.name ?? 'Object'}`
  const shown = typeof value === 'string' && value.length > 28 ? `${value.slice(0, 25)}...` : value
  return `type ${typeof value} (${formatPrimitive(shown, 0, Infinity)})`
}

/** Creates the error that Node.js throws for an argument of the wrong type. */
export function createNodeArgumentTypeError(
  argument: string,
  expected: string,
  value: unknown,
): TypeError {
  const message = `The "${argument}" argument must be ${expected}. Received ${describeReceived(value)}`
  return createCodedError(TypeError, 'ERR_INVALID_ARG_TYPE', message)
}

/** Throws unless the value is a function. */
export function assertCallbackArgument(value: unknown): void {
  if (typeof value !== 'function')
    throw createNodeArgumentTypeError('callback', 'of type function', value)
}

/** Throws unless the value is an unsigned 32-bit integer. */
export function assertUint32Argument(argument: string, value: unknown): void {
  if (typeof value !== 'number')
    throw createNodeArgumentTypeError(argument, 'of type number', value)
  if (Number.isInteger(value) && value >= 0 && value <= 4_294_967_295) return
  const expected = Number.isInteger(value) ? '>= 0 && <= 4294967295' : 'an integer'
  const problem = `The value of "${argument}" is out of range. It must be ${expected}.`
  throw createCodedError(RangeError, 'ERR_OUT_OF_RANGE', `${problem} Received ${value}`)
}
