/** Errors and warnings about one call of an SDK function, located at the line of service code. */

import type { ServiceInstance } from '../../engine/instances/instance.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { encodeLine, locateLine, withSourceLocation } from '../../engine/source-locations.ts'
import { findErrorSourceLocation } from '../locate-error.ts'

/** One call of an SDK function. */
export interface SdkCallSite {
  readonly sim: Simulation
  readonly instance: ServiceInstance
  /** The function as services write it, such as `db.query`. */
  readonly name: string
  /** 0 if the compiler did not supply the line, which is then read from the stack. */
  readonly line: number
}

/** Creates a TypeError whose message starts with the function's name. */
export function createArgumentError(site: SdkCallSite, problem: string): TypeError {
  return withSourceLocation(
    new TypeError(`${site.name}(): ${problem}`),
    site.instance.program,
    site.line,
  )
}

/** Warns once per line and `subject`. `explain` runs only the first time. */
export function warnAtCallSite(site: SdkCallSite, subject: string, explain: () => string): void {
  const { sim, instance, name } = site
  if (!instance.alive) return
  const frame = site.line === 0 ? findErrorSourceLocation(new Error()) : {}
  const encodedLine = site.line || encodeLine(frame.file, frame.line ?? 0)
  const { file, line } = locateLine(instance.program, encodedLine)
  sim.warnings.add(`${file}:${line}:${name}:${subject}`, () => ({
    message: `${name}(): ${explain()}`,
    file,
    line,
    service: instance.service.name,
  }))
}

/** Longer strings are truncated in messages. */
const maxShownLength = 40

/** Describes a value that should be a function. For a promise, `await` would not help. */
export function describeNonFunction(value: unknown): string {
  return value instanceof Promise
    ? 'a promise. Pass the function without calling it, or put `() =>` before the call'
    : describeValue(value)
}

/** Describes a value for a message without running any of its getters or methods. */
export function describeValue(value: unknown): string {
  switch (typeof value) {
    case 'string':
      return value.length > maxShownLength ? `'${value.slice(0, maxShownLength)}…'` : `'${value}'`
    case 'bigint':
      return `${value}n`
    case 'symbol':
      return 'a symbol'
    case 'function':
      return 'a function'
    case 'object':
      if (value === null) return 'null'
      if (Array.isArray(value)) return value.length === 0 ? 'an empty array' : 'an array'
      if (value instanceof Promise) return 'a promise (is an await missing?)'
      if (value instanceof Date) return 'a Date'
      if (value instanceof Map) return 'a Map'
      return value instanceof Set ? 'a Set' : 'an object'
    default:
      return String(value)
  }
}
