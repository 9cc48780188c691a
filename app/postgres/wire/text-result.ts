/** What Postgres answers to a statement that is only shown: names, types and cells as text. */

import { message, type Wire } from './message-writer.ts'
import type { PostgresPort } from './port.ts'
import { type DatabaseErrorFields, errorAt } from './response-parser.ts'

/** A column by its name and type, as the protocol names the type. */
export interface TextColumn {
  readonly name: string
  readonly type: number
  readonly modifier: number
}

/** How much of an answer is wanted. */
export interface TextLimits {
  readonly rows: number
  /** Of all cells together. */
  readonly bytes: number
  /** Of one cell; the rest of it is left out and an ellipsis put in its place. */
  readonly cellBytes: number
}

/** An answer as text. */
export interface TextAnswer {
  columns: TextColumn[]
  rows: (string | null)[][]
  /** `SELECT 3`, `SHOW`, …; empty where there was more than was wanted. */
  tag: string
  error: DatabaseErrorFields | null
  /** Which limit left something out; empty if nothing was. */
  cut: 'rows' | 'bytes' | ''
  /** A cell was shortened. */
  shortened: boolean
}

/** Rows asked for at once: a wide row's neighbours do not all come before the limit is seen. */
const batchRows = 100

/**
 * Executes one statement, in the transaction that is open, as far as the limits allow.
 * Throws what the port throws when the backend ends.
 */
export function executeText(
  port: PostgresPort,
  wire: Wire,
  sql: string,
  limits: TextLimits,
): TextAnswer {
  const reading = new Reading(port, limits)
  wire.parse('', sql)
  wire.describe('')
  wire.bind('', [], [])
  for (let left = limits.rows + 1; ; left -= batchRows) {
    wire.execute(Math.min(left, batchRows))
    wire.sync()
    reading.read(wire.send())
    if (!reading.isSuspended || reading.answer.cut !== '') return reading.answer
  }
}

class Reading {
  readonly answer: TextAnswer = {
    columns: [],
    rows: [],
    tag: '',
    error: null,
    cut: '',
    shortened: false,
  }
  isSuspended = false
  readonly #port: PostgresPort
  readonly #limits: TextLimits
  #bytes = 0

  constructor(port: PostgresPort, limits: TextLimits) {
    this.#port = port
    this.#limits = limits
  }

  read(length: number): void {
    const { answer } = this.#port
    this.isSuspended = false
    let at = 0
    while (at < length) {
      this.#take(answer[at]!, at + 5)
      at += 1 + int32(answer, at + 1)
      if (answer[at] === message.ready) return
    }
  }

  #take(kind: number, body: number): void {
    const { answer } = this
    switch (kind) {
      case message.rowDescription:
        answer.columns = this.#columns(body)
        break
      case message.dataRow:
        this.#row(body)
        break
      case message.commandComplete:
        answer.tag = this.#text(body)
        break
      case message.suspended:
        this.isSuspended = true
        break
      case message.error:
        answer.error ??= errorAt(this.#port, body)
        break
      default:
        break
    }
  }

  #columns(from: number): TextColumn[] {
    const bytes = this.#port.answer
    const columns: TextColumn[] = []
    let at = from + 2
    for (let left = int16(bytes, from); left > 0; left--) {
      const end = bytes.indexOf(0, at)
      // Behind the name: table (4), column (2), type (4), size (2), modifier (4), format (2).
      const type = int32(bytes, end + 7)
      columns.push({ name: this.#port.text(at, end), type, modifier: int32(bytes, end + 13) })
      at = end + 19
    }
    return columns
  }

  #row(from: number): void {
    const { answer } = this
    const { rows, bytes: most, cellBytes } = this.#limits
    if (answer.rows.length >= rows) answer.cut ||= 'rows'
    else if (this.#bytes > most) answer.cut ||= 'bytes'
    if (answer.cut !== '') return
    const { answer: bytes } = this.#port
    const row: (string | null)[] = []
    let at = from + 2
    for (let left = int16(bytes, from); left > 0; left--) {
      const length = int32(bytes, at)
      at += 4
      row.push(length < 0 ? null : this.#cell(at, length, cellBytes))
      if (length > 0) at += length
    }
    answer.rows.push(row)
  }

  #cell(at: number, length: number, most: number): string {
    this.#bytes += Math.min(length, most)
    if (length <= most) return this.#port.text(at, at + length)
    this.answer.shortened = true
    // A character cut in two at the end is left out.
    return `${this.#port.text(at, at + most).replace(/\ufffd$/, '')}…`
  }

  #text(from: number): string {
    return this.#port.text(from, this.#port.answer.indexOf(0, from))
  }
}

const int16 = (bytes: Uint8Array, at: number): number => (bytes[at]! << 8) | bytes[at + 1]!

const int32 = (bytes: Uint8Array, at: number): number =>
  (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!
