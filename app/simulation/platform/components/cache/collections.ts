/** The values that a key can hold in addition to a string. Each tracks its size and changes. */

import { countLeading } from '../../../../model/trace/collections.ts'
import type { TableOrder } from './table-order.ts'

/** The memory of a field, member, or element in addition to its characters. */
export const elementOverheadBytes = 16

/** Redis 8 keeps a value in a compact encoding until it exceeds one of these default limits. */
const compactLimits = { fields: 512, integers: 512, members: 128, bytes: 64 }

const isLong = (text: string): boolean =>
  text.length > compactLimits.bytes ||
  (text.length * 3 > compactLimits.bytes &&
    text.replace(/[\u0080-\u07ff\ud800-\udfff]/g, '..').replace(/[\u0800-\uffff]/g, '...').length >
      compactLimits.bytes)
const isInt64 = (text: string): boolean =>
  /^(0|-?[1-9]\d{0,18})$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text)
const sortIntegers = (members: Iterable<string>): string[] =>
  [...members].sort((a, b) => Number(a) - Number(b) || Number(BigInt(a) - BigInt(b)))

/** A hash. */
export class FieldMap {
  readonly fields = new Map<string, string>()
  bytes = 0
  isModified = false
  /** A `listpack` keeps the insertion order, and an `intset` is sorted. */
  encoding: 'listpack' | 'intset' | 'hashtable' = 'listpack'
  #ordered: readonly string[] | null = null

  /** Returns the fields in the order in which Redis would. */
  list(order: TableOrder): readonly string[] {
    const names = this.fields.keys()
    if (this.encoding === 'listpack') return [...names]
    this.#ordered ??= this.encoding === 'intset' ? sortIntegers(names) : order.sort(names)
    return this.#ordered
  }

  /** Returns whether the field is new. */
  set(field: string, value: string): boolean {
    const old = this.fields.get(field)
    this.bytes += value.length - (old?.length ?? -field.length - elementOverheadBytes)
    this.fields.set(field, value)
    this.isModified = true
    if (old === undefined) this.#ordered = null
    if (this.fields.size > compactLimits.fields || isLong(field) || isLong(value))
      this.encoding = 'hashtable'
    return old === undefined
  }

  delete(field: string): boolean {
    const old = this.fields.get(field)
    if (old !== undefined) this.bytes -= elementOverheadBytes + field.length + old.length
    this.isModified ||= old !== undefined
    this.#ordered = null
    return this.fields.delete(field)
  }
}

/** A set, whose members are fields with empty values. */
export class MemberSet extends FieldMap {
  override encoding: FieldMap['encoding'] = 'intset'

  /** Returns whether the member is new. */
  add(member: string): boolean {
    const { fields } = this
    if (fields.has(member)) return false
    if (this.encoding === 'intset' && !isInt64(member)) {
      const integers = sortIntegers(fields.keys())
      fields.clear()
      for (const integer of integers) fields.set(integer, '')
      this.encoding = 'listpack'
    }
    if (fields.size >= compactLimits[this.encoding === 'intset' ? 'integers' : 'members'])
      this.encoding = 'hashtable'
    return this.set(member, '')
  }
}

export class ElementList {
  readonly elements: string[] = []
  bytes = 0
  isModified = false

  splice(start: number, count: number, added?: string): string[] {
    const removed = this.elements.splice(start, count, ...(added === undefined ? [] : [added]))
    this.isModified ||= added !== undefined || removed.length > 0
    if (added !== undefined) this.bytes += elementOverheadBytes + added.length
    for (const element of removed) this.bytes -= elementOverheadBytes + element.length
    return removed
  }
}

export interface ScoredMember {
  readonly value: string
  readonly score: number
}

export class SortedSet {
  readonly scores = new Map<string, number>()
  /** Ordered by score, and then by value. */
  readonly members: ScoredMember[] = []
  bytes = 0
  isModified = false

  /** Counts the members at the start for which `isBefore` is true. */
  countWhile(isBefore: (member: ScoredMember) => boolean): number {
    return countLeading(this.members.length, (index) => isBefore(this.members[index]!))
  }

  getRank(value: string): number | null {
    const score = this.scores.get(value)
    if (score === undefined) return null
    return this.countWhile((it) => it.score < score || (it.score === score && it.value < value))
  }

  set(value: string, score: number): void {
    if (this.scores.get(value) === score) return
    this.isModified = true
    this.delete(value)
    this.scores.set(value, score)
    this.members.splice(this.getRank(value)!, 0, { value, score })
    this.bytes += elementOverheadBytes + value.length
  }

  delete(value: string): boolean {
    const rank = this.getRank(value)
    if (rank !== null) this.deleteRange(rank, rank + 1)
    return rank !== null
  }

  deleteRange(start: number, end: number): ScoredMember[] {
    const removed = this.members.splice(start, Math.max(0, end - start))
    for (const { value } of removed) {
      this.isModified = true
      this.scores.delete(value)
      this.bytes -= elementOverheadBytes + value.length
    }
    return removed
  }
}
