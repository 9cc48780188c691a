/** Converts between the bytes of a message and the plain data that the trace and the SDK use. */
import { fromUtf8, toUtf8 } from './utf8.ts'

/** JSON is parsed, other text stays a string, and binary data has the form of `Buffer.toJSON`. */
export function decodeMessageBody(body: Uint8Array): unknown {
  const text = fromUtf8(body)
  if (text === null) return { type: 'Buffer', data: Array.from(body) }
  try {
    return JSON.parse(text)
  } catch {
    return text
  }
}

/** Encodes a message of the SDK for a client library. */
export const encodeMessageBody = (payload: unknown): Uint8Array =>
  toUtf8(
    JSON.stringify(payload, (_, value) => (typeof value === 'bigint' ? `${value}` : value)) ?? '',
  )
