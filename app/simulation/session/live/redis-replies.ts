/** Writes the replies of the cache in RESP, the protocol of Redis. */
import { toEscapedBytes } from '../../engine/sockets/utf8.ts'
import { formatDouble, toRawReply } from '../../platform/components/cache/raw-replies.ts'

export type RespVersion = 2 | 3

export const encodeStatus = (text: string): string => `+${text}\r\n`

export const encodeError = (message: string): string =>
  `-${/^[A-Z]+ /.test(message) ? '' : 'ERR '}${message.replace(/[\r\n]/g, ' ')}\r\n`

export function encodeValue(value: unknown, version: RespVersion, hasScores = false): string {
  if (value === null || value === undefined) return version === 3 ? '_\r\n' : '$-1\r\n'
  if (typeof value === 'string') return `$${toEscapedBytes(value).length}\r\n${value}\r\n`
  if (typeof value === 'number' && (hasScores || !Number.isInteger(value)))
    return `,${formatDouble(value)}\r\n`
  if (typeof value !== 'object') return `:${value}\r\n`
  const items = Array.isArray(value) ? value : Object.entries(value).flat()
  const head = Array.isArray(value) || version === 2 ? `*${items.length}` : `%${items.length / 2}`
  return `${head}\r\n${items.map((item) => encodeValue(item, version, hasScores)).join('')}`
}

/** Writes a message that the client has not asked for with its latest command. */
export const encodePush = (items: readonly unknown[], version: RespVersion): string =>
  encodeValue(items, version).replace('*', version === 3 ? '>' : '*')

export function encodeReply(
  [name = '', ...args]: readonly string[],
  reply: unknown,
  version: RespVersion,
): string {
  const flat = toRawReply(name, args, reply, 2) as { ok?: string; error?: string } | null
  if (flat?.error !== undefined) return encodeError(flat.error)
  if (flat?.ok !== undefined) return encodeStatus(flat.ok)
  if (/^(UN)?WATCH$/.test(name)) return encodeStatus('OK')
  if (reply === null && version === 2 && /^(B[LRZ]M?POP|XREAD|LMPOP|EXEC)/.test(name))
    return '*-1\r\n'
  const hasScores = /^B?Z(SCORE|INCRBY|POP|(REV)?RANGE)/.test(name)
  return encodeValue(toRawReply(name, args, reply, version), version, hasScores)
}
