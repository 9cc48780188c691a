/** Converts between the plain data of HTTP messages and the `Headers` and bodies of services. */
import type { HttpHeaderRecord, HttpMessage } from '../../../model/trace/http-message-payloads.ts'
import { Headers, listHeaderNames } from '../globals/headers.ts'
import type { BodyContent } from '../globals/http-body.ts'
import {
  decodeBase64,
  encodeBase64,
  encodeUtf8,
  installedGlobals,
} from '../globals/installed-globals.ts'

/**
 * Omits `content-length`, because the receiver computes it from the body. The names are sorted
 * unless `keepsOrder` is set. Only `node:http` reveals their order.
 */
export function encodeHeaders(headers: Headers, keepsOrder = false): HttpHeaderRecord {
  const record: HttpHeaderRecord = {}
  const names = listHeaderNames(headers)
  for (const name of keepsOrder ? names : names.sort()) {
    if (name !== 'content-length')
      record[name] = name === 'set-cookie' ? headers.getSetCookie() : headers.get(name)!
  }
  return record
}

/** Keeps the order of all headers, including `content-length`. */
export function encodeHeadersVerbatim(headers: Headers): HttpHeaderRecord {
  const positions = Object.fromEntries(
    listHeaderNames(headers).map((name) => [name, headers.get(name)!]),
  )
  return { ...positions, ...encodeHeaders(headers) }
}

/** Stores a body as text whenever possible, so that the trace and checks can read it. */
export function encodeBody(content: BodyContent | null): Pick<HttpMessage, 'body' | 'bodyBase64'> {
  if (content === null) return {}
  if (typeof content === 'string') return { body: content }
  const decoder = new installedGlobals.TextDecoder('utf-8', { fatal: true, ignoreBOM: true })
  try {
    return { body: decoder.decode(content) }
  } catch {
    return { bodyBase64: encodeBase64(content) }
  }
}

export function countBytes(content: BodyContent): number {
  const isMultibyte = typeof content === 'string' && /[\u0080-\uFFFF]/.test(content)
  return (isMultibyte ? encodeUtf8(content) : content).length
}

/** Returns the headers and the body that the receiver of a message sees. */
export function decodeMessage(message: HttpMessage): {
  headers: Headers
  content: BodyContent | null
} {
  const headers = new Headers()
  for (const [name, value] of Object.entries(message.headers)) {
    for (const item of Array.isArray(value) ? value : [value]) headers.append(name, item)
  }
  const content = message.bodyBase64 === undefined ? message.body : decodeBase64(message.bodyBase64)
  if (content === undefined) return { headers, content: null }
  if (!headers.has('content-length') && !headers.has('transfer-encoding')) {
    headers.set('content-length', countBytes(content))
  }
  return { headers, content }
}
