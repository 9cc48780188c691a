/** Payloads of two traces compared as the bytes they were recorded in, which are canonical. */

import { payloadChunkBytes } from '../trace/format.ts'
import { payloadEnd } from '../trace/payload.ts'
import type { TraceReader } from '../trace/reader.ts'
import { contextEnd } from '../trace/traceparent.ts'

/**
 * Whether two rows carry the same payload, or none both. A trace context in it is made of numbers
 * of rows, which are others after every edit: it does not count.
 */
export function samePayload(a: TraceReader, rowA: number, b: TraceReader, rowB: number): boolean {
  const placeA = a.payloadPlace(rowA)
  const placeB = b.payloadPlace(rowB)
  if (placeA === 0 || placeB === 0) return placeA === placeB
  const bytesA = a.arena[Math.floor((placeA - 1) / payloadChunkBytes)]!
  const bytesB = b.arena[Math.floor((placeB - 1) / payloadChunkBytes)]!
  const from = (placeA - 1) % payloadChunkBytes
  const shift = ((placeB - 1) % payloadChunkBytes) - from
  const end = payloadEnd(bytesA, from)
  // An encoding never begins another: where all of one is there, the other ends too.
  for (let at = from; at < end; at++) {
    if (bytesA[at] === bytesB[at + shift]) continue
    const past = contextEnd(bytesA, at)
    if (past === 0 || contextEnd(bytesB, at + shift) !== past + shift) return false
    at = past - 1
  }
  return true
}
