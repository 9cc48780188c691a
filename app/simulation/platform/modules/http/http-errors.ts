/** The errors of `node:http`, with the classes, codes, and messages that Node.js gives them. */
import { createCodedError } from '../../globals/node-errors.ts'
import type { BuiltinModuleContext } from '../module-context.ts'

export const createResetError = (message: string): Error =>
  createCodedError(Error, 'ECONNRESET', message)

export function validateHeaderName(name: unknown, label = 'Header name'): void {
  if (typeof name === 'string' && /^[\^`\w!#$%&'*+.|~-]+$/.test(name)) return
  const message = `${label} must be a valid HTTP token ["${name}"]`
  throw createCodedError(TypeError, 'ERR_INVALID_HTTP_TOKEN', message)
}

export function validateHeaderValue(name: string, value: unknown): void {
  if (value === undefined) {
    const message = `Invalid value "undefined" for header "${name}"`
    throw createCodedError(TypeError, 'ERR_HTTP_INVALID_HEADER_VALUE', message)
  }
  if (/[^\t\x20-\x7e\x80-\xff]/.test(String(value))) {
    const message = `Invalid character in header content ["${name}"]`
    throw createCodedError(TypeError, 'ERR_INVALID_CHAR', message)
  }
}

/** Runs a task that emits events. An error in a listener is an uncaught exception. */
export function runListeners({ sim, instance }: BuiltinModuleContext, task: () => unknown): void {
  try {
    task()
  } catch (error) {
    sim.uncaught(error, instance, true)
  }
}
