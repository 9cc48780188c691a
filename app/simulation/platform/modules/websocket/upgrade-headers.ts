/** Writes the headers of a handshake as each client does, and reads them as Node.js does. */
import type { HttpHeaderRecord } from '../../../../model/trace/http-message-payloads.ts'
import { installedGlobals, type ParsedUrl } from '../../globals/installed-globals.ts'

export type HeaderLine = readonly [name: string, value: string]

export interface UpgradeHeaderOptions {
  readonly protocols: readonly string[]
  readonly isStandardClient?: boolean
  readonly headers?: Record<string, unknown>
  readonly perMessageDeflate?: boolean
}

export const httpTokenPattern = /^[\w!#$%&'*+.^`|~-]+$/
const compressionOffer = 'permessage-deflate; client_max_window_bits'
/** Node.js keeps only the first line of these headers. */
const singleValuePattern =
  /^(age|(proxy-)?authorization|content-(length|type)|etag|expires|from|host|if-(un)?modified-since|last-modified|location|max-forwards|referer|retry-after|server|user-agent)$/

function validateHeader(name: string, value: unknown): void {
  const fail = (code: string, message: string): never => {
    throw Object.assign(new TypeError(message), { code })
  }
  if (!httpTokenPattern.test(name))
    fail('ERR_INVALID_HTTP_TOKEN', `Header name must be a valid HTTP token ["${name}"]`)
  if (value === undefined)
    fail('ERR_HTTP_INVALID_HEADER_VALUE', `Invalid value "undefined" for header "${name}"`)
  if (/[^\t -~\x80-\xff]/.test(String(value)))
    fail('ERR_INVALID_CHAR', `Invalid character in header content ["${name}"]`)
}

function encodeCredentials({ username, password }: ParsedUrl): string {
  const bytes = `${username}:${password}`.replace(/%([\da-f]{2})/gi, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  )
  return `Basic ${installedGlobals.btoa(bytes)}`
}

function listWsHeaders(url: ParsedUrl, options: UpgradeHeaderOptions, key: string): HeaderLine[] {
  const { headers, protocols, perMessageDeflate = true } = options
  const fields = {
    ...headers,
    'Sec-WebSocket-Version': 13,
    'Sec-WebSocket-Key': key,
    Connection: 'Upgrade',
    Upgrade: 'websocket',
    ...(perMessageDeflate && { 'Sec-WebSocket-Extensions': compressionOffer }),
    ...(protocols.length > 0 && { 'Sec-WebSocket-Protocol': protocols.join() }),
  }
  const byName = new Map<string, readonly [string, unknown]>()
  for (const [name, value] of Object.entries(fields)) {
    validateHeader(name, value)
    byName.set(name.toLowerCase(), [name, value])
  }
  if (!byName.get('host')?.[1]) byName.set('host', ['Host', url.host])
  if ((url.username || url.password) && !byName.get('authorization')?.[1]) {
    byName.set('authorization', ['Authorization', encodeCredentials(url)])
  }
  return [...byName].flatMap(([lowercase, [name, value]]) => {
    const values = [value].flat().map(String)
    const lines = lowercase === 'cookie' && values.length > 1 ? [values.join('; ')] : values
    return lines.map((text): HeaderLine => [name, text.trim()])
  })
}

/** The standard client does not send the credentials of its URL. */
export function listUpgradeHeaders(
  url: ParsedUrl,
  options: UpgradeHeaderOptions,
  key: string,
): HeaderLine[] {
  if (!options.isStandardClient) return listWsHeaders(url, options, key)
  const { protocols } = options
  return Object.entries({
    host: url.host,
    connection: 'upgrade',
    upgrade: 'websocket',
    'sec-websocket-key': key,
    'sec-websocket-version': '13',
    ...(protocols.length > 0 && { 'sec-websocket-protocol': protocols.join(', ') }),
    'sec-websocket-extensions': compressionOffer,
    accept: '*/*',
    'accept-language': '*',
    'sec-fetch-mode': 'websocket',
    'user-agent': 'node',
    pragma: 'no-cache',
    'cache-control': 'no-cache',
    'accept-encoding': 'gzip, deflate',
  })
}

export function parseHeaderLines(lines: readonly HeaderLine[]): HttpHeaderRecord {
  const values = new Map<string, string[]>()
  for (const [name, value] of lines) {
    values.set(name.toLowerCase(), [...(values.get(name.toLowerCase()) ?? []), value])
  }
  return Object.fromEntries(
    [...values].map(([name, all]) => {
      if (name === 'set-cookie') return [name, all]
      return [name, singleValuePattern.test(name) ? all[0]! : all.join(', ')]
    }),
  )
}

/** The trace omits the headers that a client adds to every handshake. */
export function selectTracedHeaders(
  lines: readonly HeaderLine[],
  { headers }: UpgradeHeaderOptions,
): HttpHeaderRecord {
  const isTraced = ([name]: HeaderLine): boolean =>
    /^(host|upgrade|authorization|sec-websocket-protocol)$/i.test(name) ||
    Object.hasOwn(headers ?? {}, name)
  const entries = Object.entries(parseHeaderLines(lines.filter(isTraced)))
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)))
}

/** Returns the headers that the real `ws` does not write by itself. */
export function selectCustomHeaders(lines: readonly HeaderLine[]): Record<string, string[]> {
  const values = new Map<string, string[]>()
  for (const [name, value] of lines) {
    if (/^(connection|upgrade|sec-websocket-(key|version))$/i.test(name)) continue
    values.set(name, [...(values.get(name) ?? []), value])
  }
  return Object.fromEntries(values)
}
