/** Which of a trace's columns are in the fingerprint, and as which bytes. */
import { type Chunk, columns } from '../../trace/format.ts'
import type { Hash } from './recorder-types.ts'

/** Not behaviour: where a payload lies, and which line of the source asked. */
const hashed = columns.filter(({ name }) => name !== 'payload' && name !== 'line')

/** Hashes rows of a chunk, column by column, where they lie. */
export function hashRows(hash: Hash, chunk: Chunk, first: number, rows: number): void {
  for (const { name, bytes } of hashed) {
    const { buffer, byteOffset } = chunk[name]
    hash.update(new Uint8Array(buffer, byteOffset + first * bytes, rows * bytes))
  }
}
