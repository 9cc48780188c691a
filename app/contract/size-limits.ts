/** Explains in plain words why a call is too large. Both ends of the contract apply this check. */
import {
  maxAddedFaults,
  maxReplayCharacters,
  maxTextCharacters,
} from '../model/protocol/input-limits.ts'
import type { ApiFailure } from './errors.ts'

/** The largest call that the WebSocket transport carries. */
export const maxSocketCallBytes = 4 << 20
export const maxQuoteLength = 5_000
export const maxMarkNoteLength = 100_000

const formatCount = (count: number): string => count.toLocaleString('en-US')

/** Returns null unless a text or a list that the user controls exceeds its limit. */
export function findExceededSizeLimit(method: string, params: unknown): ApiFailure | null {
  const { file, text, code, definition } = toRecord(params)
  if ((method === 'saveFile' || method === 'saveLabFile') && isTooLong(text))
    return describeLongText(`${String(file)} was not saved`, text, 'Shorten it or split it up.')
  if (method === 'saveNote' && isTooLong(text))
    return describeLongText('Your note was not saved', text, 'Shorten it.')
  if (method === 'readReplay' && isTooLong(text, maxReplayCharacters))
    return describeLongText('The replay was not opened', text, '', maxReplayCharacters)
  for (const [name, source] of Object.entries({ ...toRecord(code), ...toRecord(definition) })) {
    if (isTooLong(source))
      return describeLongText(`${name} cannot run`, source, 'Shorten it or split it up.')
  }
  const { faults, inputs, withoutTraffic, liveRecording } = toRecord(params)
  if (!Array.isArray(faults)) return null
  // A replay file lists the inputs together with the faults, so they share the limit.
  const count = [faults, inputs, withoutTraffic, liveRecording].flat().filter(Boolean).length
  if (count <= maxAddedFaults) return null
  return {
    code: 'invalid',
    message: `The run has more than ${formatCount(maxAddedFaults)} added faults. Remove some of them.`,
    detail: `It has ${formatCount(count)}.`,
  }
}

function toRecord(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {}
}

function isTooLong(text: unknown, limit = maxTextCharacters): text is string {
  return typeof text === 'string' && text.length > limit
}

/** The length is only a detail, so that typing does not produce a new notice for each keystroke. */
function describeLongText(
  outcome: string,
  text: string,
  advice: string,
  limit = maxTextCharacters,
): ApiFailure {
  const reason = `it is longer than the limit of ${formatCount(limit)} characters`
  return {
    code: 'invalid',
    message: `${outcome} because ${reason}. ${advice}`.trim(),
    detail: `It has ${formatCount(text.length)} characters.`,
  }
}
