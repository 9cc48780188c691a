/** Encodes the rows of a trace as lines of text. The columns are delta-encoded and compressed. */
import { TraceReader } from '../../model/trace/reader.ts'
import { compressToLines, decompressLines } from './compressed-lines.ts'
import { maxReplayRows, packTrace, unpackTrace } from './trace-codec.ts'

/** In Base64, this fills nine tenths of the longest allowed replay. */
const maxCompressedBytes = 1_900_000

/**
 * Encodes a complete trace for `Replay.rows`. Returns no lines if the trace has too many rows or
 * would make the file too long.
 */
export async function encodeReplayRows(trace: TraceReader): Promise<string[]> {
  if (trace.count === 0 || trace.count > maxReplayRows) return []
  const packed = packTrace(trace)
  return packed === null ? [] : compressToLines(packed, maxCompressedBytes)
}

/**
 * Decodes `Replay.rows`. Returns null if there are no rows, or an error message if they are
 * invalid.
 */
export async function decodeReplayRows(
  lines: readonly string[],
): Promise<TraceReader | null | string> {
  if (lines.length === 0) return null
  try {
    const packed = await decompressLines(lines)
    if (packed === null) return 'The events in this replay exceed the size limit.'
    return unpackTrace(packed, new TraceReader())
  } catch {
    return 'The events in this replay are damaged.'
  }
}
