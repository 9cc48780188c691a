/** Parses the arguments of commands, with the error messages of Redis. */
import { createRefusal } from '../component-host.ts'
import type { Keyspace } from './keyspace.ts'

/**
 * The minimum number of arguments, and the function that returns the reply. The tuple type lets a
 * command name its required arguments.
 */
export type Command = readonly [minArguments: number, run: (db: Keyspace, args: Args) => unknown]
export type Args = [string, string, string, string, ...string[]]
export type CommandTable = Readonly<Record<string, Command>>

export function refuse(problem: string): never {
  throw createRefusal(`ERR ${problem}`)
}

/** Refuses something that Redis may support, and warns in case the code catches the error. */
export function refuseUnavailable(db: Keyspace, feature: string): never {
  const message = `${feature} is not available in the simulation. The manual page Components lists what the cache supports.`
  db.warn(message)
  refuse(message)
}

/** An error within the reply of a transaction or a script. */
export interface FailedCommand {
  readonly error: string
}
export const isFailedCommand = (reply: unknown): reply is FailedCommand =>
  typeof reply === 'object' && reply !== null && 'error' in reply

/** The result of a command that has nothing to return yet and wants to wait for one of its keys. */
export class Blocked {
  readonly type: 'list' | 'zset' | 'stream'
  readonly keys: readonly string[]
  /** 0 means that there is no limit. */
  readonly timeoutMs: number
  /** The arguments with which the command is repeated. */
  readonly args: readonly string[]

  constructor(type: Blocked['type'], keys: string[], timeoutMs: number, args: string[]) {
    this.type = type
    this.keys = keys
    this.timeoutMs = timeoutMs
    this.args = args
  }
}

/** The names of options are case-insensitive. */
export const toUpperCase = (text: string): string => text.toUpperCase()

export function parseInt64(
  text: string,
  problem = 'value is not an integer or out of range',
): bigint {
  const value = /^(0|-?[1-9]\d{0,18})$/.test(text) ? BigInt(text) : refuse(problem)
  return BigInt.asIntN(64, value) === value ? value : refuse(problem)
}

export const parseInteger = (text: string): number => Number(parseInt64(text))

export function parseCount(text: string): number {
  return /^\d+$/.test(text) ? Number(text) : refuse('value is out of range, must be positive')
}

export function parseDouble(text: string, problem = 'value is not a valid float'): number {
  if (/^[+-]?inf(inity)?$/i.test(text)) return text[0] === '-' ? -Infinity : Infinity
  return /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text) ? Number(text) : refuse(problem)
}

export function addIntegers(left: bigint, right: bigint): bigint {
  const sum = left + right
  return BigInt.asIntN(64, sum) === sum ? sum : refuse('increment or decrement would overflow')
}

/** Redis adds with extended precision, so 0.1 + 0.2 is 0.3. */
export function addDoubles(left: number, right: number): string {
  const sum = left + right
  if (!Number.isFinite(sum)) refuse('increment would produce NaN or Infinity')
  const integerDigits = Math.trunc(Math.max(Math.abs(left), Math.abs(right))).toString().length
  return String(Number(sum.toFixed(Math.max(0, 15 - integerDigits))))
}

/** Converts inclusive indexes, which count from the end if negative, to the bounds of a slice. */
export function toSlice(start: number, stop: number, length: number): [number, number] {
  const from = Math.min(length, start < 0 ? Math.max(0, length + start) : start)
  return [from, Math.max(from, Math.min(length, (stop < 0 ? length + stop : stop) + 1))]
}

export function toPairs(args: readonly string[], command: string): [string, string][] {
  if (args.length % 2 === 1) refuse(`wrong number of arguments for '${command}' command`)
  return Array.from({ length: args.length / 2 }, (_, i) => [args[2 * i]!, args[2 * i + 1]!])
}

/** Removes the leading arguments that are among `flags`, and returns them. */
export function takeFlags(args: string[], flags: readonly string[]): string[] {
  const end = args.findIndex((argument) => !flags.includes(toUpperCase(argument)))
  return args.splice(0, end < 0 ? args.length : end).map(toUpperCase)
}

export const countTrue = <Item>(items: readonly Item[], test: (item: Item) => boolean): number =>
  items.filter((item) => test(item)).length
