/**
 * Replaces the copies of many values in one pass over a text, as the Rabin-Karp algorithm does. A
 * rolling hash of 16 characters finds the places at which a value can start.
 */
import { decodeWithPositions } from './percent-escapes.ts'
import { minDistinctiveLength as startLength } from './value-forms.ts'

const multiplier = 31
/** The weight of the character that leaves the window. */
const oldestWeight = Number(BigInt.asIntN(32, BigInt(multiplier) ** BigInt(startLength)))
/** A shortened copy is compared with this many of the values that start like it. */
const maxExamples = 32
/** Orrery and PostgreSQL end a shortened text with these marks. */
const ellipsis = /…|\.\.\./

/** A URL inside another URL is escaped twice. */
const maxDecodings = 2

interface Copy {
  readonly start: number
  readonly end: number
  readonly replacement: string
}

/** The values that have the same start. */
interface Group {
  /** From the longest to the shortest. */
  lengths: number[]
  readonly examples: string[]
}

export interface CopyOptions {
  /** Also replaces the start of a value if the text was shortened after it. */
  readonly mayBeShortened?: boolean
  /** Pads each replacement, because binary formats state the lengths of their fields. */
  readonly keepsLength?: boolean
}

function hashStart(value: string): number {
  let hash = 0
  for (let at = 0; at < startLength; at++)
    hash = (Math.imul(hash, multiplier) + value.charCodeAt(at)) | 0
  return hash
}

export class CopyIndex {
  readonly #replacements = new Map<string, string>()
  readonly #groups = new Map<number, Group>()

  /** Ignores a value of fewer than 16 characters. */
  add(value: string, replacement: string): void {
    if (value.length < startLength || this.#replacements.has(value)) return
    this.#replacements.set(value, replacement)
    const hash = hashStart(value)
    const group = this.#groups.get(hash) ?? { lengths: [], examples: [] }
    this.#groups.set(hash, group)
    if (group.examples.length < maxExamples) group.examples.push(value)
    if (!group.lengths.includes(value.length))
      group.lengths = [...group.lengths, value.length].sort((a, b) => b - a)
  }

  /** Also replaces a copy in which any characters are escaped as in a URL. */
  replace(text: string, { mayBeShortened = false, keepsLength }: CopyOptions = {}): string {
    if (this.#groups.size === 0) return text
    const copies = this.#findEscaped(text, mayBeShortened, maxDecodings)
    let replaced = ''
    let copiedUntil = 0
    for (const copy of copies.sort((a, b) => a.start - b.start || b.end - a.end)) {
      if (copy.start < copiedUntil) continue
      const { start, end, replacement } = copy
      const length = end - start
      replaced += text.slice(copiedUntil, start)
      replaced += keepsLength ? replacement.padEnd(length, '*').slice(0, length) : replacement
      copiedUntil = end
    }
    return replaced + text.slice(copiedUntil)
  }

  #findEscaped(text: string, mayBeShortened: boolean, decodings: number): Copy[] {
    const copies = this.#find(text, mayBeShortened)
    const decoded = decodings > 0 ? decodeWithPositions(text) : undefined
    if (decoded === undefined) return copies
    const { positions } = decoded
    const escaped = this.#findEscaped(decoded.text, mayBeShortened, decodings - 1)
    return copies.concat(
      escaped.map((it) => ({ ...it, start: positions[it.start]!, end: positions[it.end]! })),
    )
  }

  #find(text: string, mayBeShortened: boolean): Copy[] {
    const copies: Copy[] = []
    let foundUntil = 0
    let hash = 0
    for (let end = 1; end <= text.length; end++) {
      const start = end - startLength
      const oldest = start > 0 ? Math.imul(text.charCodeAt(start - 1), oldestWeight) : 0
      hash = (Math.imul(hash, multiplier) + text.charCodeAt(end - 1) - oldest) | 0
      const group = start >= foundUntil ? this.#groups.get(hash) : undefined
      if (group === undefined) continue
      const rest = text.slice(start, start + group.lengths[0]!)
      const copy =
        this.#findWhole(rest, group) ??
        (mayBeShortened ? this.#findShortened(rest, group) : undefined)
      if (copy === undefined) continue
      foundUntil = start + copy.length
      copies.push({ start, end: foundUntil, replacement: copy.replacement })
    }
    return copies
  }

  #findWhole(text: string, { lengths }: Group) {
    for (const length of lengths) {
      const replacement =
        length > text.length ? undefined : this.#replacements.get(text.slice(0, length))
      if (replacement !== undefined) return { length, replacement }
    }
    return undefined
  }

  #findShortened(text: string, { examples }: Group) {
    const kept = text.split(ellipsis, 1)[0]!
    const value = examples.find((it) => kept.length >= startLength && it.startsWith(kept))
    return value === undefined
      ? undefined
      : { length: kept.length, replacement: this.#replacements.get(value)! }
  }
}
