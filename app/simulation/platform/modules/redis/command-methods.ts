/** Gives the client and its transactions one method for each command. */
import { refuseUnknownMethods } from '../refuse-unknown-methods.ts'
import { type EncodedCommand, encodeMethodCall } from './encode-command.ts'
import { redisMethods } from './methods.ts'

/** A similar name is often another command, so only a different spelling is suggested. */
function suggestAlternative(name: string): string {
  if (name === 'rlflxIncr') return 'Pass useRedisPackage: true to RateLimiterRedis.'
  if (/^(fCall|function|eval)/.test(name)) return 'Use eval() or evalSha().'
  const known = [...redisMethods.keys()].find((it) => it.toLowerCase() === name.toLowerCase())
  return known ? `Did you mean ${known}()?` : 'The manual page Components lists the methods.'
}

export function defineCommandMethods<Target extends object>(
  prototype: Target,
  run: (target: Target, encode: () => EncodedCommand) => unknown,
): void {
  // Adding a property to a prototype copies its layout, so the methods are collected first.
  const methods: Record<string, unknown> = Object.create(null)
  for (const [name, { command }] of redisMethods) {
    const method = function (this: Target, ...args: unknown[]): unknown {
      return run(this, () => encodeMethodCall(name, args))
    }
    methods[name] = method
    if (name.toUpperCase() === command) methods[command] = method
  }
  Object.setPrototypeOf(prototype, Object.setPrototypeOf(methods, Object.getPrototypeOf(prototype)))
  refuseUnknownMethods(
    methods,
    (name) =>
      `The Redis method ${name}() is not available in the simulation. ${suggestAlternative(name)}`,
  )
}
