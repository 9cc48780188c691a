/** Implements `console` for an instance. All output goes to the run's log. */
import { consoleMethods } from '../../../model/protocol/compiled-module.ts'
import { formatLogArgs, formatNestedLogValue } from './format-log-value.ts'
import { omitSourceLineArgument } from './source-line-tracking.ts'

type Write = (line: number, ...parts: unknown[]) => void
type Methods = Record<(typeof consoleMethods)[number], Write>

/** Creates a console that writes through `$log`. `nowMs` returns the virtual time. */
export function createServiceConsole(
  $log: Write,
  nowMs: () => number,
  onError?: (error: unknown) => void,
): Readonly<Record<string, unknown>> {
  const counts = new Map<string, number>()
  const started = new Map<string, number>()
  let indent = ''
  const write = (line: number, text: string) => $log(line, indent + text)
  const print: Write = (line, ...parts) => write(line, formatMessage(parts))
  const open: Write = (line, ...label) => {
    if (label.length > 0) print(line, ...label)
    indent += '  '
  }
  const passed: Write = (line, label = 'default', ...parts) => {
    const sinceMs = started.get(String(label))
    const elapsed = sinceMs === undefined ? 'no such timer' : `${nowMs() - sinceMs} ms`
    write(line, formatLogArgs([`${label}:`, elapsed, ...parts]))
  }
  const methods: Methods = {
    log: print,
    info: print,
    warn: print,
    error(line, ...parts) {
      for (const part of parts) onError?.(part)
      print(line, ...parts)
    },
    debug: print,
    trace: (line, ...parts) => print(line, 'Trace:', ...parts),
    dir: (line, value) => write(line, formatLogArgs([value])),
    dirxml: print,
    table(line, data, columns) {
      for (const row of formatTable(data, columns)) write(line, row)
    },
    assert(line, holds, ...parts) {
      if (holds) return
      write(line, `Assertion failed${parts.length > 0 ? `: ${formatMessage(parts)}` : ''}`)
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

const isConvertible = (value: unknown): boolean =>
  typeof value !== 'symbol' && 'toString' in Object(value)

/** As in Node.js, `%s` calls `toString` unless the language defines it. A Buffer has its own. */
function hasCustomToString(value: unknown): boolean {
  if (typeof value !== 'object' || typeof value?.toString !== 'function') return false
  return [Object, Array, Date, Error].every(
    ({ prototype }) => prototype.toString !== value.toString,
  )
}

function formatJson(value: unknown): string {
  try {
    return String(JSON.stringify(value))
  } catch {
    return formatNestedLogValue(value)
  }
}

/** Substitutes values for specifiers such as `%s` and `%d`, and appends the remaining values. */
export function formatMessage(parts: readonly unknown[]): string {
  const [text, ...values] = parts
  if (typeof text !== 'string' || values.length === 0 || !text.includes('%'))
    return formatLogArgs(parts)
  const filled = text.replace(/%([sdifjoOc%])/g, (specifier, kind: string) => {
    if (kind === '%') return '%'
    if (values.length === 0) return specifier
    const value = values.shift()
    if (kind === 'c') return ''
    if (kind === 's') return formatLogArgs([hasCustomToString(value) ? String(value) : value])
    if (typeof value === 'bigint' && (kind === 'd' || kind === 'i')) return `${value}n`
    if (kind === 'j') return formatJson(value)
    if (kind === 'd') return String(isConvertible(value) ? Number(value) : Number.NaN)
    if (kind === 'i') return String(Number.parseInt(String(value), 10))
    if (kind === 'f') return String(Number.parseFloat(String(value)))
    return formatNestedLogValue(value)
  })
  return formatLogArgs([filled, ...values])
}

const maxRows = 200

/** Formats an object as aligned table rows. A primitive is formatted as a single line. */
function formatTable(data: unknown, columns: unknown): string[] {
  if (data === null || typeof data !== 'object') return [formatLogArgs([data])]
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
