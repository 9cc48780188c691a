/** Converts between the plain data of HTTP messages and the `Headers` and bodies of services. */
import type { HttpHeaderRecord, HttpMessage } from '../../../model/trace/http-message-payloads.ts'
import { deferHeaders, Headers, isNormalHeader, listHeaderNames } from '../globals/headers.ts'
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

const decodeBody = ({ body, bodyBase64 }: HttpMessage): BodyContent | null =>
  bodyBase64 === undefined ? (body ?? null) : decodeBase64(bodyBase64)

interface DecodedMessage {
  readonly headers: Headers
  readonly content: BodyContent | null
}

/** Returns the headers and the body that the receiver of a message sees. */
export function decodeMessage(message: HttpMessage): DecodedMessage {
  const headers = new Headers()
  for (const [name, value] of Object.entries(message.headers)) {
    for (const item of Array.isArray(value) ? value : [value]) headers.append(name, item)
  }
  const content = decodeBody(message)
  if (content === null) return { headers, content }
  if (!headers.has('content-length') && !headers.has('transfer-encoding')) {
    headers.set('content-length', countBytes(content))
  }
  return { headers, content }
}

/**
 * Decodes the message that `addDefaults` returns. Most receivers never read the headers, so those
 * are decoded on demand if that cannot fail. `readSent` reads a header without decoding them all,
 * and it may miss a default.
 */
export function receiveMessage(
  message: HttpMessage,
  addDefaults: () => HttpMessage,
): DecodedMessage & { readonly readSent: (name: string) => string | null } {
  const sent = message.headers
  if (!Object.keys(sent).every((name) => isNormalHeader(name, sent[name]))) {
    const { headers, content } = decodeMessage(addDefaults())
    return { headers, content, readSent: (name) => headers.get(name) }
  }
  return {
    headers: deferHeaders(() => decodeMessage(addDefaults()).headers),
    content: decodeBody(message),
    readSent: (name) => (sent[name] as string | undefined) ?? null,
  }
}
