/**
 * The rows of a trace as a few lines of text, so that a run that goes another way elsewhere can be
 * held against them: columns of small differences, deflated, in base 64.
 */
import { TraceReader } from '../trace/reader.ts'
import { replayRows } from './replay.ts'
import { packTrace, unpackTrace } from './trace-codec.ts'

/** Every host has these, though the language's own library does not. */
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

const method = 'deflate-raw'
const lineCharacters = 96
/** Rows and payloads, inflated, may take so much; a run of {@link replayRows} takes a tenth. */
const inflatedBytes = 64 << 20
/** And deflated, so that a replay stays short enough to be read: two thirds of its characters. */
const deflatedBytes = 1_500_000

/**
 * The rows of a complete trace for `Replay.rows`; none where there are too many, or where they
 * would make the file too long.
 */
export async function packedRows(trace: TraceReader): Promise<string[]> {
  if (trace.count === 0 || trace.count > replayRows) return []
  const packed = packTrace(trace)
  const deflated = packed.length > inflatedBytes ? null : await through(packed, CompressionStream)
  if (deflated === null || deflated.length > deflatedBytes) return []
  let binary = ''
  for (let at = 0; at < deflated.length; at += 8192) {
    binary += String.fromCharCode(...deflated.subarray(at, at + 8192))
  }
  return btoa(binary).match(new RegExp(`.{1,${lineCharacters}}`, 'g')) ?? []
}

/** The trace in `Replay.rows`, null where there is none; or what is wrong with it, a sentence. */
export async function unpackedRows(lines: readonly string[]): Promise<TraceReader | null | string> {
  if (lines.length === 0) return null
  try {
    const binary = atob(lines.join(''))
    const deflated = Uint8Array.from(binary, (character) => character.charCodeAt(0))
    const packed = await through(deflated, DecompressionStream)
    if (packed === null) return 'The rows in this replay are too many to be read.'
    return unpackTrace(packed, new TraceReader())
  } catch {
    return 'The rows in this replay are damaged.'
  }
}

/** All that comes out of a transformation; null when that is too much. */
async function through(
  bytes: Uint8Array,
  kind: typeof CompressionStream,
): Promise<Uint8Array | null> {
  const { readable, writable } = new kind(method)
  const writer = writable.getWriter()
  // Reading tells of the same failure.
  writer.write(bytes).catch(() => {})
  writer.close().catch(() => {})
  const reader = readable.getReader()
  const parts: Uint8Array[] = []
  let length = 0
  for (;;) {
    const { done, value } = await reader.read()
    if (done || value === undefined) break
    length += value.length
    if (length > inflatedBytes) {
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
