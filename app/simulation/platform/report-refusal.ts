/** Turns the refusal of a feature into a warning at the running code, which may catch the error. */
import { asyncContext } from '../engine/async-context.ts'
import { warnAboutLimit } from '../engine/limit-warnings.ts'
import type { Simulation } from '../engine/simulation.ts'
import { encodeLine } from '../engine/source-locations.ts'
import { findErrorSourceLocation } from './locate-error.ts'

/** A realm runs one simulation at a time. */
let sim: Simulation | null = null

export function sendRefusalsTo(simulation: Simulation | null): void {
  sim = simulation
}

/** Returns the encoded line of the innermost frame in a lab's file, or of the last `await`. */
export function findRunningLine(): number {
  const frame = findErrorSourceLocation(new Error())
  return encodeLine(frame.file, frame.line ?? 0) || asyncContext.line
}

/** Warns once per run that the running code uses something that the simulation lacks. */
export function warnAtRunningCode(message: string): void {
  if (!sim?.current?.alive) return
  warnAboutLimit({ sim, instance: sim.current, line: findRunningLine() }, message)
}

/** Returns its argument, as in `throw reportRefusal(new TypeError(message))`. */
export function reportRefusal<Refusal extends { message: string }>(error: Refusal): Refusal {
  warnAtRunningCode(error.message)
  return error
}

function refuseMember(owner: string, name: string, advice: string): never {
  const problem = `${owner} has no '${name}', although it does in Node.js`
  throw reportRefusal(new TypeError(`In the simulation, ${problem}. ${advice}`))
}

/** Defines properties that throw when they are read or set, because Node.js would obey them. */
export function refuseMissingSettings(
  prototype: object,
  owner: string,
  names: string,
  advice: string,
): void {
  for (const name of names.split(/\s+/)) {
    const refuse = (): never => refuseMember(owner, name, advice)
    Object.defineProperty(prototype, name, { configurable: true, get: refuse, set: refuse })
  }
}

/** Defines properties that throw when they are read. `names` is separated by whitespace. */
export function refuseMissingMembers(
  prototype: object,
  owner: string,
  names: string,
  advice: string,
): object {
  for (const name of names.split(/\s+/)) {
    Object.defineProperty(prototype, name, {
      configurable: true,
      get: () => refuseMember(owner, name, advice),
      set(value: unknown) {
        Object.defineProperty(this, name, {
          value,
          writable: true,
          enumerable: true,
          configurable: true,
        })
      },
    })
  }
  return prototype
}
