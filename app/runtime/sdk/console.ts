/** The `console` of one life: everything it is asked to write becomes lines of the run's log. */
import { consoleMethods } from '../../protocol/compiled-module.ts'
import { shown, shownAll } from './format-log-value.ts'
import { at0 } from './source-line.ts'

type Write = (line: number, ...parts: unknown[]) => void
type Methods = Record<(typeof consoleMethods)[number], Write>

/** Makes it over the word that writes a line; `nowMs` is the run's time. */
export function consoleOf($log: Write, nowMs: () => number): Readonly<Record<string, unknown>> {
  const counts = new Map<string, number>()
  const started = new Map<string, number>()
  let indent = ''
  const write = (line: number, text: string) => $log(line, indent + text)
  const print: Write = (line, ...parts) => write(line, formatted(parts))
  const open: Write = (line, ...label) => {
    if (label.length > 0) print(line, ...label)
    indent += '  '
  }
  const passed: Write = (line, label = 'default', ...parts) => {
    const sinceMs = started.get(String(label))
    const took = sinceMs === undefined ? 'was not begun' : `${nowMs() - sinceMs} ms`
    write(line, shownAll([`${label}:`, took, ...parts]))
  }
  const methods: Methods = {
    log: print,
    info: print,
    warn: print,
    error: print,
    debug: print,
    trace: (line, ...parts) => print(line, 'Trace:', ...parts),
    dir: (line, value) => write(line, shownAll([value])),
    dirxml: print,
    table(line, data, columns) {
      for (const row of tableOf(data, columns)) write(line, row)
    },
    assert(line, holds, ...parts) {
      if (holds) return
      write(line, `Assertion failed${parts.length > 0 ? `: ${formatted(parts)}` : ''}`)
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
    // What has been said stays in the trace.
    clear() {},
  }
  const all: Record<string, unknown> = {}
  for (const name of consoleMethods) {
    all[name] = at0(methods[name])
    all[`$${name}`] = methods[name]
  }
  return Object.freeze(all)
}

/** Puts values into a first text's `%s`, `%d`, …; what is left over follows it. */
function formatted(parts: readonly unknown[]): string {
  const [text, ...values] = parts
  if (typeof text !== 'string' || values.length === 0 || !text.includes('%')) return shownAll(parts)
  const filled = text.replace(/%([sdifjoOc%])/g, (place, kind: string) => {
    if (kind === '%') return '%'
    if (values.length === 0) return place
    const value = values.shift()
    if (kind === 'c') return ''
    if (kind === 's') return shownAll([value])
    if (kind === 'd') return String(typeof value === 'object' ? Number.NaN : Number(value))
    if (kind === 'i') return String(Number.parseInt(String(value), 10))
    if (kind === 'f') return String(Number.parseFloat(String(value)))
    return shown(value)
  })
  return shownAll([filled, ...values])
}

const mostRows = 200

/** Rows and their fields below one another; anything else as it is. */
function tableOf(data: unknown, columns: unknown): string[] {
  if (data === null || typeof data !== 'object') return [shownAll([data])]
  const entries: [unknown, unknown][] = data instanceof Map ? [...data] : Object.entries(data)
  const rows = data instanceof Set ? [...data].map((value, i) => [i, value] as const) : entries
  const names = new Set<string>(Array.isArray(columns) ? columns.map(String) : [])
  const cells = rows.slice(0, mostRows).map(([index, row]) => {
    const isRecord = row !== null && typeof row === 'object'
    const fields = new Map(isRecord ? Object.entries(row) : [['value', row]])
    if (!Array.isArray(columns)) for (const name of fields.keys()) names.add(name)
    return { index: shownAll([index]), fields }
  })
  const head = ['', ...names]
  const lines = cells.map(({ index, fields }) => [
    index,
    ...[...names].map((name) => (fields.has(name) ? shown(fields.get(name)) : '')),
  ])
  const widths = head.map((name, at) =>
    Math.max(name.length, ...lines.map((line) => line[at]!.length)),
  )
  const aligned = [head, ...lines].map((line) =>
    line
      .map((cell, at) => cell.padEnd(widths[at]!))
      .join('  ')
      .trimEnd(),
  )
  const left = rows.length - cells.length
  return left === 0 ? aligned : [...aligned, `… ${left} more rows`]
}
