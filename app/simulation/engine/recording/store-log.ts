/** Holds the history of a displayed run's queues, logs, and caches, and limits its size. */
import type { Lifetime, StoreHistory, StoreMoment } from '../../../model/trace/store-history.ts'

const maxItems = 100_000
const maxCharacters = 8_000_000
export const maxStoredTextLength = 4_000

interface RunPosition {
  readonly now: number
  readonly recorder: { readonly count: number }
}

export class StoreLog {
  readonly history: StoreHistory = { messages: [], queues: [], partitions: [], caches: [] }
  readonly #run: RunPosition
  #itemCount = 0
  #characterCount = 0

  constructor(run: RunPosition) {
    this.#run = run
  }

  get isFull(): boolean {
    return this.history.truncatedAt !== undefined
  }

  /** Counts a new item, and returns the start of its lifetime. */
  begin(): StoreMoment {
    const moment = this.#getMoment()
    if (++this.#itemCount >= maxItems || this.#characterCount >= maxCharacters)
      this.history.truncatedAt ??= moment
    return moment
  }

  end(item: Lifetime | undefined): void {
    if (item !== undefined) item.until ??= this.#getMoment()
  }

  /** Counts a text, and truncates it if it is long. */
  keepText(text: string): string {
    const kept = text.length > maxStoredTextLength ? `${text.slice(0, maxStoredTextLength)}…` : text
    this.#characterCount += kept.length
    return kept
  }

  #getMoment(): StoreMoment {
    return { event: this.#run.recorder.count, atUs: this.#run.now }
  }
}
