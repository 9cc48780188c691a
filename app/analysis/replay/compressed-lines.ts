/** Stores data in a replay file as lines of Base64, compressed with DEFLATE. */

/** Every host provides these APIs, but the ECMAScript library types do not declare them. */
interface Transform {
  readonly readable: {
    getReader(): { read(): Promise<{ done: boolean; value?: Uint8Array }>; cancel(): Promise<void> }
  }
  readonly writable: {
    getWriter(): { write(bytes: Uint8Array): Promise<void>; close(): Promise<void> }
  }
}
declare const CompressionStream: new (format: string) => Transform
declare const DecompressionStream: new (format: string) => Transform
declare function btoa(binary: string): string
declare function atob(text: string): string
declare const TextEncoder: new () => { encode(text: string): Uint8Array }

const method = 'deflate-raw'
const lineCharacters = 96
/** The limit on the uncompressed size, which protects the reader from a decompression bomb. */
const maxInflatedBytes = 64 << 20

/** Returns no lines if the data is too large. A text is encoded as UTF-8. */
export async function compressToLines(
  data: Uint8Array | string,
  maxCompressedBytes: number,
): Promise<string[]> {
  const bytes = typeof data === 'string' ? new TextEncoder().encode(data) : data
  if (bytes.length > maxInflatedBytes) return []
  const deflated = await transformBytes(bytes, CompressionStream)
  if (deflated === null || deflated.length > maxCompressedBytes) return []
  let binary = ''
  for (let at = 0; at < deflated.length; at += 8192) {
    binary += String.fromCharCode(...deflated.subarray(at, at + 8192))
  }
  return btoa(binary).match(new RegExp(`.{1,${lineCharacters}}`, 'g')) ?? []
}

/** Returns null if the data exceeds the size limit. Rejects if the lines are damaged. */
export async function decompressLines(lines: readonly string[]): Promise<Uint8Array | null> {
  const binary = atob(lines.join(''))
  // `Uint8Array.from` with a callback is many times slower than this loop.
  const deflated = new Uint8Array(binary.length)
  for (let at = 0; at < binary.length; at++) deflated[at] = binary.charCodeAt(at)
  return transformBytes(deflated, DecompressionStream)
}

/** Pipes bytes through a stream. Returns null if the output exceeds the size limit. */
async function transformBytes(
  bytes: Uint8Array,
  kind: typeof CompressionStream,
): Promise<Uint8Array | null> {
  const { readable, writable } = new kind(method)
  const writer = writable.getWriter()
  // The reader rejects with the same error.
  writer.write(bytes).catch(() => {})
  writer.close().catch(() => {})
  const reader = readable.getReader()
  const parts: Uint8Array[] = []
  let length = 0
  for (;;) {
    const { done, value } = await reader.read()
    if (done || value === undefined) break
    length += value.length
    if (length > maxInflatedBytes) {
      await reader.cancel()
      return null
    }
    parts.push(value)
  }
  const all = new Uint8Array(length)
  let at = 0
  for (const part of parts) {
    all.set(part, at)
    at += part.length
  }
  return all
}
