/** Values on their way between worlds and processes, which pass texts only. */
import { pack, unpack } from '../../app/contract/codec.ts'

const stretch = 0x8000

/** A value as text, bytes and `undefined` included. */
export function toText(value: unknown): string {
  const bytes = pack([value])
  let binary = ''
  for (let i = 0; i < bytes.length; i += stretch) {
    binary += String.fromCharCode(...bytes.subarray(i, i + stretch))
  }
  return btoa(binary)
}

/** The value of a text. */
export function fromText(text: string): unknown {
  const bytes = Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0))
  return (unpack(bytes) as [unknown])[0]
}
