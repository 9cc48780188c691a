/** Turns a call of a client's method into a command and the function that decodes its reply. */
import { isFailedCommand } from '../../components/cache/command-arguments.ts'
import { toRawReply } from '../../components/cache/raw-replies.ts'
import { reportRefusal, warnAtRunningCode } from '../../report-refusal.ts'
import { describeValue } from '../../sdk/call-site.ts'
import type { RedisErrors } from './errors.ts'
import { redisMethods } from './methods.ts'

export interface EncodedCommand {
  readonly command: string
  readonly args: string[]
  readonly decode?: ((reply: never) => unknown) | undefined
}

/** The result of `defineScript`. */
export interface ScriptDefinition {
  readonly SCRIPT: string
  readonly SHA1: string
  readonly NUMBER_OF_KEYS?: number
  parseCommand(parser: object, ...args: unknown[]): void
  readonly transformReply?: (reply: unknown) => unknown
}

function describeProblem(value: unknown): string {
  if (value === undefined || value === null) return `is missing (${value}).`
  const advice = 'Convert it with String() or JSON.stringify().'
  return `must be a string, but is ${describeValue(value)}. ${advice}`
}

function checkStrings(caller: string, command: string, args: unknown[]): string[] {
  const index = args.findIndex((argument) => typeof argument !== 'string')
  if (index < 0) return args as string[]
  if (args[index] instanceof Uint8Array) {
    const problem = 'Buffer values are not available in the simulation'
    throw reportRefusal(new TypeError(`${caller}(): ${problem}. Use toString('base64').`))
  }
  warnAtRunningCode(
    `${caller}(): argument ${index + 1} of ${command} ${describeProblem(args[index])}`,
  )
  // The error has the text of node-redis, which does not name the command.
  throw new TypeError(
    `"arguments[${index + 1}]" must be of type "string | Buffer", got ${typeof args[index]} instead.`,
  )
}

export function encodeMethodCall(name: string, args: unknown[]): EncodedCommand {
  const { command, encode, decode } = redisMethods.get(name)!
  if (args.length > encode.length) {
    const problem = `expected at most ${encode.length} arguments, but received ${args.length}`
    const advice = 'Pass values in an array, and options in an object.'
    throw reportRefusal(new TypeError(`${name}(): ${problem}. ${advice}`))
  }
  return { command, args: checkStrings(name, command, encode(...args)), decode }
}

export function encodeRawCommand(given: unknown): EncodedCommand {
  if (!Array.isArray(given) || typeof given[0] !== 'string' || given[0] === '') {
    throw new TypeError("sendCommand(): expected an array of strings, such as ['GET', 'key'].")
  }
  const command = given[0].toUpperCase()
  if (/^(MULTI|EXEC|DISCARD|P?(UN)?SUBSCRIBE)$/.test(command)) {
    const problem = `${command} cannot be sent directly in the simulation`
    throw reportRefusal(new TypeError(`sendCommand(): ${problem}. Use multi() or subscribe().`))
  }
  const args = checkStrings('sendCommand', command, given.slice(1))
  return { command, args, decode: (reply) => toRawReply(command, args, reply, 3) }
}

export function encodeScriptCall(script: ScriptDefinition, given: unknown[]): EncodedCommand {
  const { SCRIPT, NUMBER_OF_KEYS, transformReply } = script
  const args: unknown[] = NUMBER_OF_KEYS === undefined ? [SCRIPT] : [SCRIPT, `${NUMBER_OF_KEYS}`]
  const push = (...values: unknown[]) => args.push(...values.flat())
  const pushKeysLength = (keys: unknown) => push(String([keys].flat().length), keys)
  const parser = { push, pushKey: push, pushKeys: push, pushVariadic: push, pushKeysLength }
  script.parseCommand(parser, ...given)
  const command = 'EVAL'
  return { command, args: checkStrings('parseCommand', command, args), decode: transformReply }
}

/** The result of a script can contain errors at any depth. */
export function decodeReply(errors: RedisErrors, sent: EncodedCommand, reply: unknown): unknown {
  const revive = (value: unknown): unknown => {
    if (isFailedCommand(value)) return new errors.SimpleError(value.error)
    return Array.isArray(value) ? value.map(revive) : value
  }
  if (isFailedCommand(reply)) return revive(reply)
  const value = sent.command.startsWith('EVAL') ? revive(reply) : reply
  return sent.decode === undefined ? value : sent.decode(value as never)
}
