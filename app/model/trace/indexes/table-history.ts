/**
 * Reconstructs the tables at any trace row by applying or undoing changes to their initial rows.
 * Each table row keeps one slot, assigned in insertion order, so seeking never reorders rows:
 *
 *   slots     0      1      2
 *   start     o-1    –      –
 *   event 4   o-1    o-2    –        insert
 *   event 9   –      o-2    –        delete
 *
 * A long seek starts from the nearest checkpoint, and a short one from the current position.
 */

import { appendTo, countLeading } from '../collections.ts'
import type { TableDefinition, TableRowChange } from '../format.ts'

/** The cells of one row in PostgreSQL's text format. Null is SQL NULL. */
export type TableRowCells = readonly (string | null)[]

/** A table at one point in a run. */
export interface TableSnapshot {
  readonly service: string
  readonly table: string
  readonly columns: readonly string[]
  /** The number of rows, excluding those omitted from a large table. */
  readonly count: number
  /** The number of initial rows that were omitted because the table is large. */
  readonly more: number
  /**
   * The rows by slot, with null for an empty slot. Valid until the next {@link TableHistory.seek}.
   */
  readonly slots: readonly (TableRowCells | null)[]
  /** Maps each slot in the most recent change to its previous cells, or to null for an insert. */
  readonly changed: ReadonlyMap<number, TableRowCells | null>
  /** The trace row of the most recent change, or 0 for none. */
  readonly changedAt: number
  /**
   * Returns the trace row that last wrote a slot, or 0 if none of the last `lookback` changes did.
   */
  readonly writtenAt: (slot: number, lookback?: number) => number
}

interface Change {
  readonly event: number
  readonly slot: number
  readonly before: TableRowCells | null
  readonly after: TableRowCells | null
}

/**
 * The minimum number of changes between checkpoints. The spacing is also at least the slot count.
 */
const checkpointSpacing = 2_048
/** The number of changes to search for a slot's last write. */
const maxWriteLookback = 256

class Table {
  readonly shape: TableDefinition
  readonly changes: Change[] = []
  readonly #checkpoints: { at: number; count: number; slots: (TableRowCells | null)[] }[] = []
  /**
   * Maps the identity of each live row to its slots, oldest first. Used only while adding changes.
   */
  readonly #live = new Map<string, number[]>()
  #slotCount = 0
  /** The number of changes that are currently applied. */
  #position = 0
  #slots: (TableRowCells | null)[] = []
  #count = 0

  constructor(shape: TableDefinition) {
    this.shape = shape
    for (const cells of shape.rows) {
      this.#addLiveRow(cells, this.#slotCount)
      this.#slots.push(cells)
      this.#slotCount++
    }
    this.#count = shape.rows.length
    this.#checkpoints.push({ at: 0, count: this.#count, slots: this.#slots.slice() })
  }

  #identity(cells: TableRowCells): string {
    const { key } = this.shape
    return JSON.stringify(key.length === 0 ? cells : key.map((column) => cells[column]))
  }
  #addLiveRow(cells: TableRowCells, slot: number): void {
    const identity = this.#identity(cells)
    appendTo(this.#live, identity, slot)
  }
  #removeLiveRow(cells: TableRowCells): number {
    const identity = this.#identity(cells)
    const slots = this.#live.get(identity)
    if (slots === undefined) return -1
    const slot = slots.shift()!
    if (slots.length === 0) this.#live.delete(identity)
    return slot
  }

  /** Changes must be added in order. A change to an unknown row is treated as an insert. */
  add(change: TableRowChange): void {
    const { event, before, after } = change
    let slot = before === null ? -1 : this.#removeLiveRow(before)
    const known = slot >= 0
    if (!known) slot = this.#slotCount++
    if (after !== null) this.#addLiveRow(after, slot)
    this.changes.push({ event, slot, before: known ? before : null, after })
  }

  /** Applies all changes up to a trace row. */
  seek(row: number): TableSnapshot {
    const to = this.#countUpTo(row)
    this.#restoreCheckpoint(to)
    while (this.#position < to) this.#apply(1)
    while (this.#position > to) this.#apply(-1)
    const { service, table, columns, more = 0 } = this.shape
    const last = to === 0 ? 0 : this.changes[to - 1]!.event
    return {
      service,
      table,
      columns,
      count: this.#count,
      more,
      slots: this.#slots,
      changed: this.#changedBy(last, to),
      changedAt: last,
      writtenAt: (slot, lookback = maxWriteLookback) => this.#writtenAt(slot, to, lookback),
    }
  }

  #writtenAt(slot: number, to: number, lookback: number): number {
    for (let at = to - 1; at >= Math.max(0, to - lookback); at--) {
      if (this.changes[at]!.slot === slot) return this.changes[at]!.event
    }
    return 0
  }

  #changedBy(event: number, to: number): Map<number, TableRowCells | null> {
    const changed = new Map<number, TableRowCells | null>()
    // Iterate backward, so that a row that changed twice reports its original value.
    for (let at = to - 1; at >= 0 && this.changes[at]!.event === event; at--) {
      changed.set(this.changes[at]!.slot, this.changes[at]!.before)
    }
    return changed
  }

  #countUpTo(row: number): number {
    return countLeading(this.changes.length, (index) => this.changes[index]!.event <= row)
  }

  #apply(direction: 1 | -1): void {
    const forward = direction === 1
    const change = this.changes[forward ? this.#position : this.#position - 1]!
    const cells = forward ? change.after : change.before
    if ((this.#slots[change.slot] ?? null) === null && cells !== null) this.#count++
    if ((this.#slots[change.slot] ?? null) !== null && cells === null) this.#count--
    while (this.#slots.length <= change.slot) this.#slots.push(null)
    this.#slots[change.slot] = cells
    this.#position += direction
    if (forward) this.#saveCheckpoint()
  }

  /**
   * Saves checkpoints while seeking forward. The spacing amortizes the cost of copying the slots.
   */
  #saveCheckpoint(): void {
    const last = this.#checkpoints.at(-1)!
    if (this.#position - last.at < Math.max(checkpointSpacing, this.#slots.length)) return
    this.#checkpoints.push({ at: this.#position, count: this.#count, slots: this.#slots.slice() })
  }

  /**
   * Restores the last checkpoint before `to` if that is cheaper than seeking from the current
   * position.
   */
  #restoreCheckpoint(to: number): void {
    let nearest = this.#checkpoints[0]!
    for (const checkpoint of this.#checkpoints) {
      if (checkpoint.at > to) break
      nearest = checkpoint
    }
    // Copying eight slots costs about as much as applying one change.
    const fromCheckpoint = to - nearest.at + nearest.slots.length / 8
    if (fromCheckpoint >= Math.abs(to - this.#position)) return
    this.#position = nearest.at
    this.#count = nearest.count
    this.#slots = nearest.slots.slice()
  }
}

/** The history of all tables in a run. */
export class TableHistory {
  readonly #tables = new Map<string, Table>()
  readonly #pending: readonly TableRowChange[]
  #added = 0

  constructor(shapes: readonly TableDefinition[], changes: readonly TableRowChange[]) {
    for (const shape of shapes)
      this.#tables.set(getTableKey(shape.service, shape.table), new Table(shape))
    this.#pending = changes
  }

  /** The number of changes that have not been indexed. */
  get remaining(): number {
    return this.#pending.length - this.#added
  }

  /** Indexes up to `limit` more changes. Call this until {@link remaining} is 0. */
  extend(limit: number): void {
    const to = Math.min(this.#pending.length, this.#added + limit)
    for (; this.#added < to; this.#added++) {
      const change = this.#pending[this.#added]!
      this.#tables.get(getTableKey(change.service, change.table))?.add(change)
    }
  }

  /** Returns the tables as they are after a trace row. */
  seek(row: number): TableSnapshot[] {
    return [...this.#tables.values()].map((table) => table.seek(row))
  }
}

function getTableKey(service: string, table: string): string {
  return `${service} ${table}`
}
