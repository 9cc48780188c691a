/** Finds the source line that each service is executing or awaiting at a given row. */

import { getServiceFileStem, initialServiceVersion } from '../fault-target-names.ts'
import { EventKind, terminatesInstance } from '../format.ts'
import type { TraceReader } from '../reader.ts'
import { Uint32List } from '../uint32-list.ts'

/** The current source location of an instance. */
export interface ExecutingLocation {
  readonly lane: number
  readonly service: string
  /** For example, `order.ts`, `order@v2.ts` for another version, or the module `lib/retry.ts`. */
  readonly file: string
  readonly line: number
  /** The row that recorded this location. */
  readonly row: number
  /** True if the location comes from the queried row rather than an earlier one. */
  readonly now: boolean
}

/** The executing lines of a growing trace. */
export class ExecutingLineIndex {
  indexedRows = 0
  readonly #trace: TraceReader
  /** For each lane, the rows that have a source line, in ascending order. */
  readonly #located: Uint32List[] = []
  /** For each lane, the rows at which it crashed or stopped. */
  readonly #crashes: Uint32List[] = []
  /** For each lane, the rows at which the platform launched it. */
  readonly #launched: Uint32List[] = []

  constructor(trace: TraceReader) {
    this.#trace = trace
  }

  /** Indexes the rows up to `to`. */
  extend(to: number): void {
    const trace = this.#trace
    while (this.#located.length < trace.lanes.length) {
      this.#located.push(new Uint32List())
      this.#crashes.push(new Uint32List())
      this.#launched.push(new Uint32List())
    }
    for (let row = this.indexedRows + 1; row <= to; row++) {
      const kind = trace.kind(row)
      if (kind === EventKind.launch) this.#launched[trace.peer(row)]?.push(row)
      if (terminatesInstance(kind)) this.#crashes[trace.instance(row)]?.push(row)
      else if (trace.line(row) !== 0) this.#located[trace.instance(row)]?.push(row)
    }
    this.indexedRows = Math.max(this.indexedRows, to)
  }

  /** Returns the service version that an instance is running or starting at a row. */
  versionAt(lane: number, row: number): string {
    const launch = this.#launched[lane]?.lastUpTo(row) ?? 0
    if (launch === 0) return this.#trace.lane(lane).version ?? initialServiceVersion
    const { version = initialServiceVersion } = (this.#trace.payload(launch) ?? {}) as {
      version?: string
    }
    return version
  }

  /**
   * Returns the last source location of an instance at or before a row, or null if there is none. A
   * crashed instance stays at the line of the crash until it runs again.
   */
  at(lane: number, row: number): ExecutingLocation | null {
    const trace = this.#trace
    const located = this.#located[lane]?.lastUpTo(row) ?? 0
    if (located === 0) return null
    const { service } = trace.lane(lane)
    const crash = this.#crashes[lane]?.lastUpTo(row) ?? 0
    const sourceRow = Math.max(crash, located)
    // A crash that is bound to a call has a line, but a timed crash does not.
    const lineRow = trace.line(sourceRow) === 0 ? located : sourceRow
    return {
      lane,
      service,
      file: trace.module(lineRow) ?? `${getServiceFileStem(service, this.versionAt(lane, row))}.ts`,
      line: trace.line(lineRow),
      row: sourceRow,
      now: sourceRow === row,
    }
  }

  /**
   * Returns the current location in a file. It prefers the row's own instance, and otherwise uses
   * the most recently active instance that runs the file.
   */
  findInFile(file: string, row: number): ExecutingLocation | null {
    const trace = this.#trace
    if (row > 0 && row <= trace.count) {
      const current = this.at(trace.instance(row), row)
      if (current?.file === file) return current
    }
    const service = file.replace(/(@.*)?\.ts$/, '')
    const isModule = file.includes('/')
    let latest: ExecutingLocation | null = null
    for (const [lane, { service: owner, kind }] of trace.lanes.entries()) {
      if ((owner !== service && !isModule) || kind !== 'service') continue
      const executing = this.at(lane, row)
      if (executing?.file === file && executing.row > (latest?.row ?? 0)) latest = executing
    }
    return latest
  }
}
