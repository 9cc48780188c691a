/** Writes messages of the PostgreSQL wire protocol, version 3, directly into a port's buffer. */

import type { EncodedSqlParams } from './encode-params.ts'
import { AmbiguousJsonParam, isBinaryParam, isJsonType } from './encode-params.ts'
import type { PostgresTransport } from './transport-interface.ts'

/** The type byte of each protocol message. */
export const pgMessageTypes = {
  bind: 66,
  close: 67,
  describe: 68,
  execute: 69,
  parse: 80,
  query: 81,
  sync: 83,
  // Backend messages. `C`, `D`, and `E` have different meanings in this direction.
  bindComplete: 50,
  commandComplete: 67,
  dataRow: 68,
  error: 69,
  noData: 110,
  notice: 78,
  notification: 65,
  parameterStatus: 83,
  parameterTypes: 116,
  parseComplete: 49,
  suspended: 115,
  ready: 90,
  rowDescription: 84,
} as const

/** ASCII strings shorter than this are written inline, and longer ones by the port. */
const maxInlineLength = 64
/** The space reserved for a message in addition to its strings, in bytes. */
const headroom = 64
const statementByte = 83
const portalByte = 80
const noTypes: readonly number[] = []

/** Buffers a sequence of messages until {@link send} executes them. */
export class PgMessageWriter {
  readonly #port: PostgresTransport
  #offset = 0
  #messageStart = 0

  constructor(port: PostgresTransport) {
    this.#port = port
  }

  /** Executes the buffered messages and returns the length of the response. */
  send(): number {
    return this.#port.exec(this.take())
  }

  /** Returns the length of the buffered messages, which the caller then executes. */
  take(): number {
    const length = this.#offset
    this.#offset = 0
    return length
  }

  /** PostgreSQL infers the parameter types that `types` omits. */
  parse(name: string, sql: string, types: readonly number[] = noTypes): void {
    this.#begin(pgMessageTypes.parse, 3 * (name.length + sql.length) + 4 * types.length)
    this.#text(name)
    this.#text(sql)
    this.#int16(types.length)
    for (const type of types) this.#int32(type)
    this.#end()
  }

  /** Requests the parameter and column types of a named statement. */
  describe(name: string): void {
    this.#refer(pgMessageTypes.describe, statementByte, name)
  }

  /** Requests the column types of a portal. */
  describePortal(portal = ''): void {
    this.#refer(pgMessageTypes.describe, portalByte, portal)
  }

  closeStatement(name: string): void {
    this.#refer(pgMessageTypes.close, statementByte, name)
  }

  closePortal(portal: string): void {
    this.#refer(pgMessageTypes.close, portalByte, portal)
  }

  /** Creates a portal from a statement. Without `resultFormats`, all columns are text. */
  bind(
    name: string,
    params: EncodedSqlParams,
    types: readonly number[],
    resultFormats: readonly number[] = noTypes,
    portal = '',
  ): void {
    this.#begin(pgMessageTypes.bind, 3 * (portal.length + name.length) + 6 * params.length)
    this.#text(portal)
    this.#text(name)
    // Without format codes, all parameters are text.
    const hasFormats = params.some(isBinaryParam)
    this.#int16(hasFormats ? params.length : 0)
    if (hasFormats) for (const param of params) this.#int16(isBinaryParam(param) ? 1 : 0)
    this.#int16(params.length)
    for (let i = 0; i < params.length; i++) this.#param(params[i]!, types[i]!)
    if (resultFormats.length > 0) this.#reserve(2 * resultFormats.length)
    this.#int16(resultFormats.length)
    for (const format of resultFormats) this.#int16(format)
    this.#end()
  }

  /** Executes a portal and fetches at most `rows` rows, or all rows for 0. */
  execute(rows = 0, portal = ''): void {
    this.#begin(pgMessageTypes.execute, 3 * portal.length)
    this.#text(portal)
    this.#int32(rows)
    this.#end()
  }

  sync(): void {
    this.#begin(pgMessageTypes.sync, 0)
    this.#end()
  }

  /**
   * Writes a simple query, which can run several statements as one transaction but has no
   * parameters.
   */
  query(sql: string): void {
    this.#begin(pgMessageTypes.query, 3 * sql.length)
    this.#text(sql)
    this.#end()
  }

  #refer(kind: number, target: number, name: string): void {
    this.#begin(kind, 3 * name.length)
    this.#byte(target)
    this.#text(name)
    this.#end()
  }

  #param(param: EncodedSqlParams[number], type: number): void {
    if (param === null) {
      this.#reserve(0)
      this.#int32(-1)
      return
    }
    if (isBinaryParam(param)) {
      const { bytea } = param
      this.#reserve(bytea.length)
      this.#int32(bytea.length / 2 - 1)
      for (let i = 2; i < bytea.length; i += 2)
        this.#byte(Number.parseInt(bytea.slice(i, i + 2), 16))
      return
    }
    const text =
      param instanceof AmbiguousJsonParam ? (isJsonType(type) ? param.json : param.text) : param
    this.#reserve(3 * text.length)
    const lengthAt = this.#offset
    this.#offset += 4
    this.#text(text)
    this.#offset-- // Parameter values are not null-terminated.
    this.#int32At(lengthAt, this.#offset - lengthAt - 4)
  }

  #reserve(bytes: number): void {
    this.#port.grow(this.#offset + bytes + headroom)
  }

  #begin(kind: number, bytes: number): void {
    this.#reserve(bytes)
    this.#byte(kind)
    this.#messageStart = this.#offset
    this.#offset += 4
  }

  #end(): void {
    this.#int32At(this.#messageStart, this.#offset - this.#messageStart)
  }

  #byte(value: number): void {
    this.#port.requestBuffer[this.#offset++] = value
  }

  #int16(value: number): void {
    const { requestBuffer } = this.#port
    requestBuffer[this.#offset++] = value >>> 8
    requestBuffer[this.#offset++] = value
  }

  #int32(value: number): void {
    this.#int32At(this.#offset, value)
    this.#offset += 4
  }

  #int32At(at: number, value: number): void {
    const { requestBuffer } = this.#port
    requestBuffer[at] = value >>> 24
    requestBuffer[at + 1] = value >>> 16
    requestBuffer[at + 2] = value >>> 8
    requestBuffer[at + 3] = value
  }

  #text(text: string): void {
    const { requestBuffer } = this.#port
    const { length } = text
    const from = this.#offset
    let i = 0
    if (length < maxInlineLength) {
      for (; i < length; i++) {
        const code = text.charCodeAt(i)
        if (code > 127) break
        requestBuffer[from + i] = code
      }
    }
    this.#offset = i === length ? from + length : from + this.#port.write(text, from)
    requestBuffer[this.#offset++] = 0
  }
}
