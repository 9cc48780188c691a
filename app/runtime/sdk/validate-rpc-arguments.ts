/** Validation of the arguments of `call` and `handle`, which both hosts share. */

import type { CallSite } from './call-site.ts'
import { callOptions, handleOptions } from './option-schemas.ts'
import { checkArgument, checkOptions, type Rule, rules } from './validate-arguments.ts'

/** The options of `call`. */
export interface CallSettings {
  timeoutMs?: number
}
/** The options of `handle`. */
export interface HandleSettings {
  concurrency?: number
}

const targetRule: Rule = { ...rules.string, expected: 'the name of a service or an instance' }

/** A test without allocations for the hot path. If it fails, use {@link checkCall}. */
export function isValidCall(target: unknown, method: unknown, options: unknown): boolean {
  if (typeof target !== 'string' || typeof method !== 'string') return false
  if (options === undefined) return true
  if (typeof options !== 'object' || options === null) return false
  for (const name in options) if (name !== 'timeoutMs') return false
  const { timeoutMs } = options as CallSettings
  return typeof timeoutMs === 'number' && timeoutMs >= 0
}

/** Returns the method and the options that `call` should use. */
export function checkCall(
  site: CallSite,
  target: string,
  method: string,
  options: CallSettings | undefined,
): { method: string; options: CallSettings | undefined } {
  checkArgument(site, 'target', targetRule, target)
  return {
    method: checkArgument(site, 'method', rules.name, method),
    options: checkOptions(site, callOptions, options),
  }
}

/** Returns the method and the concurrency that `handle` should use. */
export function checkHandle(
  site: CallSite,
  method: string,
  handler: unknown,
  options: HandleSettings | undefined,
): { method: string; concurrency: number | undefined } {
  const name = checkArgument(site, 'method', rules.name, method)
  checkArgument(site, 'handler', rules.function, handler)
  return { method: name, concurrency: checkOptions(site, handleOptions, options)?.concurrency }
}
