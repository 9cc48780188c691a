/**
 * Implements `console` for an instance. The log shows each entry as Node.js prints it. The
 * fingerprint covers a summary in the notation of `log` instead, because the printed text contains
 * stack traces, and source lines must not affect a fingerprint.
 */
import { consoleMethods } from '../../../model/protocol/compiled-module.ts'
import type { LogLevelName } from '../../../model/trace/log-levels.ts'
import { formatLogArgs, formatNestedLogValue } from './format-log-value.ts'
import { drawTable } from './inspect/draw-table.ts'
import { formatMessage, type Notation } from './inspect/format-message.ts'
import { type InspectOptions, inspectValue } from './inspect/inspect-value.ts'
import { omitSourceLineArgument } from './source-line-tracking.ts'

type Write = (line: number, ...parts: unknown[]) => void
type Methods = Record<(typeof consoleMethods)[number], Write>

const summaryNotation: Notation = { join: formatLogArgs, format: formatNestedLogValue }
const summarize = (parts: readonly unknown[]): string => formatMessage(parts, summaryNotation)

const formatElapsed = (ms: number): string =>
  ms < 1000 ? `${Number(ms.toFixed(3))}ms` : `${(ms / 1000).toFixed(3)}s`

/** Creates a console that writes through `record`. `nowMs` returns the virtual time. */
export function createServiceConsole(
  record: (line: number, summary: string, printed: string, level: LogLevelName) => void,
  nowMs: () => number,
  onError?: (error: unknown) => void,
): Readonly<Record<string, unknown>> {
  const counts = new Map<string, number>()
  const started = new Map<string, number>()
  let indent = ''
  const write = (line: number, summary: string, printed = summary, level: LogLevelName = 'info') =>
    record(line, indent + summary, indent ? printed.replace(/^/gm, indent) : printed, level)
  const printAt = (level: LogLevelName, line: number, parts: readonly unknown[]) =>
    write(line, summarize(parts), formatMessage(parts), level)
  const print: Write = (line, ...parts) => printAt('info', line, parts)
  const open: Write = (line, ...label) => {
    if (label.length > 0) print(line, ...label)
    indent += '  '
  }
  const passed: Write = (line, label = 'default', ...parts) => {
    const sinceMs = started.get(String(label))
    if (sinceMs === undefined) return print(line, `${label}:`, 'no such timer', ...parts)
    const ms = nowMs() - sinceMs
    const printed = formatMessage(['%s: %s', label, formatElapsed(ms), ...parts])
    write(line, formatLogArgs([`${label}:`, `${ms} ms`, ...parts]), printed)
  }
  const methods: Methods = {
    log: print,
    info: print,
    warn: (line, ...parts) => printAt('warning', line, parts),
    error(line, ...parts) {
      for (const part of parts) onError?.(part)
      printAt('error', line, parts)
    },
    debug: (line, ...parts) => printAt('debug', line, parts),
    trace: (line, ...parts) => printAt('debug', line, ['Trace:', ...parts]),
    dir: (line, value, options) =>
      write(line, formatLogArgs([value]), inspectValue(value, (options ?? {}) as InspectOptions)),
    dirxml: print,
    table(line, data, columns) {
      if (data === null || typeof data !== 'object') return print(line, data)
      const printed = drawTable(data, columns, maxRows)
      for (const [i, row] of summarizeTable(data, columns).entries()) write(line, row, printed[i])
    },
    assert(line, holds, ...parts) {
      if (holds) return
      const head = parts.length > 0 ? 'Assertion failed: ' : 'Assertion failed'
      write(line, head + summarize(parts), head + formatMessage(parts), 'warning')
    },
    count(line, label = 'default') {
      const count = (counts.get(String(label)) ?? 0) + 1
      counts.set(String(label), count)
      write(line, `${label}: ${count}`)
    },
    countReset: (_line, label = 'default') => void counts.delete(String(label)),
    time: (_line, label = 'default') => void started.set(String(label), nowMs()),
    timeLog: passed,
    timeEnd(line, label = 'default') {
      passed(line, label)
      started.delete(String(label))
    },
    group: open,
    groupCollapsed: open,
    groupEnd() {
      indent = indent.slice(2)
    },
    // Logged lines cannot be removed from the trace.
    clear() {},
  }
  const all: Record<string, unknown> = {}
  for (const name of consoleMethods) {
    all[name] = omitSourceLineArgument(methods[name])
    all[`$${name}`] = methods[name]
  }
  return Object.freeze(all)
}

const maxRows = 200

/** Returns one line for the header and one for each row. */
function summarizeTable(data: object, columns: unknown): string[] {
  const entries: [unknown, unknown][] = data instanceof Map ? [...data] : Object.entries(data)
  const rows = data instanceof Set ? [...data].map((value, i) => [i, value] as const) : entries
  const names = new Set<string>(Array.isArray(columns) ? columns.map(String) : [])
  const cells = rows.slice(0, maxRows).map(([index, row]) => {
    const isRecord = row !== null && typeof row === 'object'
    const fields = new Map(isRecord ? Object.entries(row) : [['value', row]])
    if (!Array.isArray(columns)) for (const name of fields.keys()) names.add(name)
    return { index: formatLogArgs([index]), fields }
  })
  const head = ['', ...names]
  const lines = cells.map(({ index, fields }) => [
    index,
    ...[...names].map((name) => (fields.has(name) ? formatNestedLogValue(fields.get(name)) : '')),
  ])
  const widths = head.map((name, column) =>
    Math.max(name.length, ...lines.map((line) => line[column]!.length)),
  )
  const aligned = [head, ...lines].map((line) =>
    line
      .map((cell, column) => cell.padEnd(widths[column]!))
      .join('  ')
      .trimEnd(),
  )
  const omitted = rows.length - cells.length
  return omitted === 0 ? aligned : [...aligned, `… ${omitted} more rows`]
}
