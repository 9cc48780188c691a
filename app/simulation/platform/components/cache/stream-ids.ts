/** Parses and formats the IDs of stream entries. */
import { refuse } from './command-arguments.ts'
import type { StreamEntry } from './stream.ts'

const maxPart = (1n << 64n) - 1n
export const maxStreamId = (1n << 128n) - 1n

export const formatStreamId = (id: bigint): string => `${id >> 64n}-${id & maxPart}`
export const formatEntry = ({ id, fields }: StreamEntry): unknown[] => [formatStreamId(id), fields]

export const isStreamId = (text: string): boolean =>
  /^\d+(-\d+)?$/.test(text) && text.split('-').every((part) => BigInt(part) <= maxPart)

export function parseStreamId(text: string, defaultSequence = 0n): bigint {
  if (!isStreamId(text)) refuse('Invalid stream ID specified as stream command argument')
  const [ms, sequence = defaultSequence] = text.split('-').map(BigInt)
  return (ms! << 64n) + sequence
}

/** Returns an inclusive bound for an ID, `-`, `+`, or an exclusive bound such as `(5-1`. */
export function parseStreamBound(text: string, side: 'start' | 'end'): bigint {
  if (text === '-' || text === '+') return text === '-' ? 0n : maxStreamId
  const id = parseStreamId(text.replace(/^\(/, ''), side === 'start' ? 0n : maxPart)
  const bound = text[0] === '(' ? id + (side === 'start' ? 1n : -1n) : id
  return bound < 0n || bound > maxStreamId ? refuse(`invalid ${side} ID for the interval`) : bound
}
