/** Finds the log's rows in slices, so that searching a long run does not delay typing. */

import { rowPayloadsEqual } from '../../../../app/analysis/compare/payload-equality.ts'
import { EventKind } from '../../../../app/model/trace/format.ts'
import { getLogLevel, LogLevel } from '../../../../app/model/trace/log-levels.ts'
import { createPrintedLineTest } from '../../../../app/model/trace/printed-output.ts'
import type { TraceReader } from '../../../../app/model/trace/reader.ts'
import { Uint32List } from '../../../../app/model/trace/uint32-list.ts'
import {
  getLogLane,
  getLogText,
  listLogValues,
  maskValues,
  parseSearchTerms,
  toLogPattern,
} from './log-text.ts'

/**
 * `own` selects what the user's files printed, and `printed` what any file printed. `said` adds
 * failures and faults, and `all` selects every event.
 */
export type LogScope = 'own' | 'printed' | 'said' | 'all'

export interface LogQuery {
  readonly scope: LogScope
  /** The files of the scope `own`. */
  readonly ownFiles: readonly string[]
  /** Space-separated terms that must all occur. Matching is case-insensitive. */
  readonly text: string
  /** The row of the only request to show, or 0 for all requests. */
  readonly request: number
  /** If false, only identical lines that follow each other form a group. */
  readonly groupsSimilar: boolean
}

/** Besides these, the scope `said` has every warning and error. */
const saidKinds = new Set<number>([
  EventKind.log,
  EventKind.crash,
  EventKind.restart,
  EventKind.launch,
  EventKind.drain,
  EventKind.stop,
  EventKind.heal,
  EventKind.unpause,
  EventKind.unslow,
  EventKind.connect,
])
const rowsPerSlice = 256

/** The lines that match a query so far, in a trace that may still be growing. */
export class IncrementalLogSearch {
  readonly trace: TraceReader
  readonly query: LogQuery
  readonly terms: readonly string[]
  readonly rows = new Uint32List()
  /** For each line, its `LogLevel`. */
  readonly levels = new Uint32List()
  /** For each line, a number below {@link keyCount} that the lines of its group share. */
  readonly keys = new Uint32List()
  /** The services that have a matching line. */
  readonly services = new Set<string>()
  keyCount = 0
  searchedRows = 0
  /** A value is null if the lines of the group differ in it. */
  readonly #groupsByPattern = new Map<string, { key: number; values: (string | null)[] }>()
  readonly #isPrinted: (row: number) => boolean

  constructor(trace: TraceReader, query: LogQuery) {
    this.trace = trace
    this.query = query
    this.terms = parseSearchTerms(query.text)
    this.#isPrinted = createPrintedLineTest(trace, query.scope === 'own' ? query.ownFiles : null)
  }

  /**
   * Scans rows up to `to` until `isOverBudget` returns true. Returns true when the scan is
   * complete.
   */
  extend(to: number, isOverBudget: () => boolean): boolean {
    while (this.searchedRows < to) {
      const end = Math.min(to, this.searchedRows + rowsPerSlice)
      for (let row = this.searchedRows + 1; row <= end; row++)
        if (this.#isInScope(row)) this.#addIfMatching(row)
      this.searchedRows = end
      if (isOverBudget()) break
    }
    return this.searchedRows >= to
  }

  #isInScope(row: number): boolean {
    const { trace } = this
    const { scope, request } = this.query
    if (request !== 0 && row !== request && trace.request(row) !== request) return false
    if (scope === 'own' || scope === 'printed') return this.#isPrinted(row)
    if (scope === 'all') return !trace.isBlank(row)
    return saidKinds.has(trace.kind(row)) || getLogLevel(trace, row) !== 'info'
  }

  #addIfMatching(row: number): void {
    const { trace, terms } = this
    const { groupsSimilar } = this.query
    const lane = trace.lane(getLogLane(trace, row))
    // Building the text takes most of the time, and a plain list does not need it.
    const needsText = terms.length > 0 || groupsSimilar
    const { label = '', text = '' } = needsText ? getLogText(trace, row) : {}
    if (terms.length > 0) {
      const kind = label === '' ? '' : trace.kindName(row)
      const level = getLogLevel(trace, row)
      const searched =
        `${level === 'info' ? '' : level} ${lane.name} ${kind} ${label} ${text}`.toLowerCase()
      if (!terms.every((term) => searched.includes(term))) return
    }
    this.keys.push(
      groupsSimilar ? this.#getPatternKey(row, label, text) : this.#getRepetitionKey(row),
    )
    this.services.add(lane.service)
    this.rows.push(row)
    this.levels.push(LogLevel[getLogLevel(trace, row)])
  }

  /** Returns the text of a line without the values in which similar lines differ from it. */
  getSharedText(row: number): string {
    const { label, text } = getLogText(this.trace, row)
    const group = this.#groupsByPattern.get(this.#getPattern(row, label, text))
    return group === undefined ? text : maskValues(text, group.values)
  }

  #getPattern(row: number, label: string, text: string): string {
    const { service } = this.trace.lane(getLogLane(this.trace, row))
    return `${service}\n${getLogLevel(this.trace, row)}\n${label}\n${toLogPattern(text)}`
  }

  #getPatternKey(row: number, label: string, text: string): number {
    const pattern = this.#getPattern(row, label, text)
    const values = listLogValues(text)
    const known = this.#groupsByPattern.get(pattern)
    if (known === undefined) {
      this.#groupsByPattern.set(pattern, { key: this.keyCount, values })
      return this.keyCount++
    }
    known.values = known.values.map((value, index) => (value === values[index] ? value : null))
    return known.key
  }

  #getRepetitionKey(row: number): number {
    const { trace, rows } = this
    const previous = rows.length === 0 ? 0 : rows.at(rows.length - 1)
    const isRepetition =
      previous !== 0 &&
      trace.kind(row) === EventKind.log &&
      trace.kind(previous) === EventKind.log &&
      trace.instance(row) === trace.instance(previous) &&
      trace.value(row) === trace.value(previous) &&
      rowPayloadsEqual(trace, row, trace, previous)
    return isRepetition ? this.keyCount - 1 : this.keyCount++
  }
}
