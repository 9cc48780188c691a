/** What the user sends into a run, and the responses. */
import type { UserInput } from '../sdk/orrery.d.ts'
import { userInputLimits } from './input-limits.ts'

/** The name of the lane from which inputs are sent. */
export const inputLaneName = 'you'

export type InputProtocol = 'http' | 'call' | 'message' | 'sql' | 'redis'

export interface InputResponse {
  /** An HTTP status, or an outcome. An `invalid` input was not sent, and `body` has the reason. */
  readonly status: number | 'ok' | 'failed' | 'refused' | 'timeout' | 'lost' | 'pending' | 'invalid'
  /** The status of an RPC whose HTTP status is 200, such as `NOT_FOUND`. */
  readonly rpcStatus?: string
  readonly body: string
  readonly headers?: Readonly<Record<string, string>>
  /** The event at which the input was sent, or 0. */
  readonly event: number
  readonly latencyMs?: number
}

export interface InputResult extends UserInput {
  readonly response: InputResponse
  /** The response to each copy, if there are several. */
  readonly responses?: readonly InputResponse[]
}

/** A fault that occurs at another time because of the inputs. Null means that it does not occur. */
export interface MovedFault {
  readonly kind: string
  readonly target: string
  readonly fromMs: number | null
  readonly toMs: number | null
}

/** Splits `POST /orders`. Returns null for the name of an SDK handler. */
export function parseRequestLine(text: string): { method: string; path: string } | null {
  const [, method = 'GET', path] = /^\s*(?:([a-z]+)\s+)?(\/.*?)\s*$/i.exec(text) ?? []
  if (path === undefined) return null
  return { method: method.toUpperCase(), path: path.replaceAll(' ', '%20') }
}

export function getInputProtocol({ method = '', topic, sql, command }: UserInput): InputProtocol {
  if (sql !== undefined) return 'sql'
  if (command !== undefined) return 'redis'
  if (topic !== undefined) return 'message'
  return parseRequestLine(method) === null ? 'call' : 'http'
}

const maxTitleCharacters = 60

/** Returns one line that identifies an input, such as `POST /orders`. */
export function formatInputTitle({ method, topic, key, sql, command }: Partial<UserInput>): string {
  const text = method ?? sql ?? command ?? `${topic} ${key ?? ''}`
  const line = text.replace(/[\s\p{Cc}]+/gu, ' ').trim()
  return line.length > maxTitleCharacters ? `${line.slice(0, maxTitleCharacters - 1)}…` : line
}

/** Splits a command as `redis-cli` does. Returns null if a quotation mark is not closed. */
export function splitRedisCommand(command: string): string[] | null {
  const word = /"((?:\\.|[^"\\])*)"(?=\s|$)|'((?:\\'|[^'])*)'(?=\s|$)|[^\s"']\S*|(\S)/gs
  const escapes: Record<string, string> = { n: '\n', r: '\r', t: '\t' }
  const words: string[] = []
  for (const [text, double, single, stray] of command.matchAll(word)) {
    if (stray !== undefined) return null
    const unescaped = double?.replace(/\\(.)/gs, (_, next: string) => escapes[next] ?? next)
    words.push(unescaped ?? single?.replaceAll("\\'", "'") ?? text)
  }
  return words
}

/** The reverse of {@link splitRedisCommand}. */
export function joinRedisCommand(words: readonly string[]): string {
  const quote = (word: string): string => {
    if (/^[^\s"']+$/.test(word)) return word
    return /['\\]/.test(word) ? `"${word.replace(/["\\]/g, '\\$&')}"` : `'${word}'`
  }
  return words.map(quote).join(' ')
}

/** Returns the SQL or the script of an input, which needs the same consent as other code. */
export function getInputCode({
  sql,
  command = '',
}: Pick<UserInput, 'sql' | 'command'>): string | undefined {
  const [name = ''] = splitRedisCommand(command) ?? []
  return sql ?? (/^(EVAL|SCRIPT|FUNCTION|FCALL)/.test(name.toUpperCase()) ? command : undefined)
}

/** Checks the rules that involve several fields. Returns a sentence, or null for a valid input. */
export function findInputProblem(input: UserInput): string | null {
  const { method, topic, sql, command } = input
  if ([method, topic, sql, command].filter((field) => field !== undefined).length !== 1)
    return 'An input needs exactly one of "method", "topic", "sql", and "command".'
  const { length } = JSON.stringify(input)
  if (length <= userInputLimits.characters) return null
  return `The input has ${length} characters, but the limit is ${userInputLimits.characters}. Shorten it.`
}
