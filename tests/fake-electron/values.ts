/** Serializes values for channels between worlds and processes that carry only strings. */
import { decodeMessageFrame, encodeMessageFrame } from '../../app/contract/message-codec.ts'

const chunkSize = 0x8000

/** Serializes a value, including byte arrays and `undefined`. */
export function serializeIpcValue(value: unknown): string {
  const bytes = encodeMessageFrame([value])
  let binary = ''
  for (let i = 0; i < bytes.length; i += chunkSize) {
    binary += String.fromCharCode(...bytes.subarray(i, i + chunkSize))
  }
  return btoa(binary)
}

export function deserializeIpcValue(text: string): unknown {
  const bytes = Uint8Array.from(atob(text), (character) => character.charCodeAt(0))
  return (decodeMessageFrame(bytes) as [unknown])[0]
}
