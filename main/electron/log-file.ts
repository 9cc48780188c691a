import { appendFileSync, mkdirSync, renameSync, statSync } from 'node:fs'
import path from 'node:path'

const maxEntryLength = 8_000

/** A log that keeps one full file of earlier entries, so it never exceeds twice its limit. */
export class LogFile {
  readonly path: string
  readonly #maxBytes: number

  constructor(file: string, maxBytes = 1_000_000) {
    this.path = file
    this.#maxBytes = maxBytes
  }

  /** Writes synchronously, so that the entry survives a crash. Never throws. */
  write(level: 'info' | 'error', message: string): void {
    const entry = `${new Date().toISOString()} ${level} ${message.slice(0, maxEntryLength)}\n`
    try {
      mkdirSync(path.dirname(this.path), { recursive: true, mode: 0o700 })
      const sizeBytes = statSync(this.path, { throwIfNoEntry: false })?.size ?? 0
      if (sizeBytes > 0 && sizeBytes + Buffer.byteLength(entry) > this.#maxBytes)
        renameSync(this.path, this.path.replace(/\.log$/, '.old.log'))
      appendFileSync(this.path, entry)
    } catch {
      // The app must also run if the disk is full or read-only.
    }
  }
}
