/** Warnings about service code. They are not part of the trace, so they change no fingerprint. */
import type { Remark } from '../protocol/run.ts'

/** A run keeps at most this many warnings, because option names can come from data. */
const maxWarnings = 100

/** The warnings of one run, each reported once, in the order of their first occurrence. */
export class Warnings {
  readonly #remarks = new Map<string, Remark>()
  /** Receives each new warning. An instance's thread uses this to forward warnings to the hub. */
  onAdded: ((key: string, remark: Remark) => void) | null = null

  /** Adds a warning unless one with the same key exists. `create` runs only for a new warning. */
  add(key: string, create: () => Remark): void {
    if (this.#remarks.has(key) || this.#remarks.size >= maxWarnings) return
    const remark = create()
    this.#remarks.set(key, remark)
    this.onAdded?.(key, remark)
  }

  list(): Remark[] {
    return [...this.#remarks.values()]
  }
}
