/** Which partition a record goes to, and who of a group reads which. */
import { toText } from '../../trace/text/safe-to-string.ts'

const multiplier = 0x5bd1e995
const seed = 0x9747b28c

/** Kafka's hash of a key (murmur2 over its UTF-8 bytes), as a signed 32-bit number. */
export function murmur2(key: string): number {
  const bytes = utf8(key)
  let hash = seed ^ bytes.length
  let at = 0
  for (; at + 4 <= bytes.length; at += 4) {
    let four = bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)
    four = Math.imul(four, multiplier)
    four = Math.imul(four ^ (four >>> 24), multiplier)
    hash = Math.imul(hash, multiplier) ^ four
  }
  if (at < bytes.length) {
    for (let i = bytes.length - 1; i >= at; i--) hash ^= bytes[i]! << (8 * (i - at))
    hash = Math.imul(hash, multiplier)
  }
  hash = Math.imul(hash ^ (hash >>> 13), multiplier)
  return hash ^ (hash >>> 15)
}

/** No realm of the engine is sure to have a `TextEncoder`. */
function utf8(text: string): number[] {
  return [...text].flatMap((char) => {
    const code = char.codePointAt(0)!
    const rest = (shift: number) => 0x80 | ((code >> shift) & 0x3f)
    if (code < 0x80) return [code]
    if (code < 0x800) return [0xc0 | (code >> 6), rest(0)]
    if (code < 0x10000) return [0xe0 | (code >> 12), rest(6), rest(0)]
    return [0xf0 | (code >> 18), rest(12), rest(6), rest(0)]
  })
}

/** Partition of a key, from 0: the one that Kafka's clients choose. */
export const partitionOf = (key: string, partitions: number): number =>
  (murmur2(toText(key)) & 0x7fffffff) % partitions

/**
 * Deals partitions out to the members of a group, as evenly as can be. Everybody keeps what they
 * have as far as that allows, so that as few as possible move. `owners`: who had each partition;
 * answers who has it now, null where nobody is there.
 */
export function dealt<Member>(
  owners: readonly (Member | null)[],
  members: readonly Member[],
): (Member | null)[] {
  const counts = new Map(members.map((member) => [member, 0]))
  const fair = Math.floor(owners.length / members.length)
  let larger = owners.length % members.length
  const dealing = owners.map((owner) => {
    const count = owner === null ? undefined : counts.get(owner)
    if (count === undefined || count > fair || (count === fair && larger === 0)) return null
    if (count === fair) larger--
    counts.set(owner!, count + 1)
    return owner
  })
  return dealing.map((owner) => {
    if (owner !== null || members.length === 0) return owner
    const next = members.reduce((least, member) =>
      counts.get(member)! < counts.get(least)! ? member : least,
    )
    counts.set(next, counts.get(next)! + 1)
    return next
  })
}
