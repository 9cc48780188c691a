import { randomBytes } from 'node:crypto'
import { closeSync, openSync, readSync, unlinkSync, writeSync } from 'node:fs'
import path from 'node:path'

/** The file descriptors under which child processes inherit the two logs of a run. */
export const inheritedLogDescriptors = { state: 4, journal: 5 } as const

/** Ends every complete line, so that a write that SIGKILL interrupted can be recognized. */
const terminator = ';'

/**
 * A file to which several processes append lines. The operating system orders the appends, so a
 * line that is written before a message is sent precedes every line that the message causes.
 */
export class AppendLog {
  readonly descriptor: number
  readonly #buffer = Buffer.allocUnsafe(1 << 16)
  #position = 0
  #partialLine = ''
  #isClosed = false

  constructor(descriptor: number) {
    this.descriptor = descriptor
  }

  /** Creates a log that has no name on disk, so it disappears with the last process that has it. */
  static create(folder: string): AppendLog {
    const file = path.join(folder, `orrery-log-${randomBytes(8).toString('hex')}`)
    const descriptor = openSync(file, 'ax+', 0o600)
    unlinkSync(file)
    return new AppendLog(descriptor)
  }

  /** The line must be ASCII text without line breaks or semicolons. */
  append(line: string): void {
    if (!this.#isClosed) writeSync(this.descriptor, `\n${line}${terminator}\n`)
  }

  /** Later calls have no effect, so the run clock can still be read while checks are evaluated. */
  close(): void {
    this.#isClosed = true
    closeSync(this.descriptor)
  }

  /** Returns the lines that were appended since the previous call. */
  readNewLines(): string[] {
    if (this.#isClosed) return []
    let text = this.#partialLine
    for (let length = this.#buffer.length; length === this.#buffer.length;) {
      length = readSync(this.descriptor, this.#buffer, 0, this.#buffer.length, this.#position)
      this.#position += length
      text += this.#buffer.toString('latin1', 0, length)
    }
    const lines = text.split('\n')
    this.#partialLine = lines.pop()!
    return lines.filter((line) => line.endsWith(terminator)).map((line) => line.slice(0, -1))
  }
}
