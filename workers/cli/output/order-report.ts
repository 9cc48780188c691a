/** Formats the result of `orrery race`. */

import { formatList } from '../../../app/model/lab/name-suggestions.ts'
import type {
  FindingKind,
  LevelResult,
  OrderReport,
  OrderStep,
  ShownOrder,
  TextRows,
} from '../../../app/model/protocol/order-types.ts'
import { isFailingKind } from '../../../app/model/protocol/order-types.ts'
import { pluralize } from '../../../app/model/trace/text/format-value.ts'
import { formatRow } from '../../../app/simulation/postgres/orders/order-outcome.ts'
import { groupDigits, wrapText } from './table.ts'
import { Terminal } from './terminal.ts'

export interface ColumnEntry {
  readonly column: number
  readonly paragraphs: readonly string[]
}

/** Formats entries in the order of time, each in its own column. */
export function formatColumns(
  headings: readonly string[],
  entries: readonly ColumnEntry[],
  totalWidth: number,
): string[] {
  const width = Math.floor((Math.min(totalWidth, 120) - 2) / headings.length) - 3
  const formatLine = (cells: readonly string[]): string =>
    `  ${cells.map((cell) => cell.padEnd(width)).join(' │ ')}`.trimEnd()
  const wrap = (text: string): string[] =>
    wrapText(text, width).flatMap((line) => line.match(new RegExp(`.{1,${width}}`, 'gu')) ?? [])
  const body = entries.flatMap(({ column, paragraphs }) =>
    paragraphs.flatMap(wrap).map((text) => headings.map((_, i) => (i === column ? text : ''))),
  )
  return [headings, headings.map(() => '─'.repeat(width)), ...body].map(formatLine)
}

const maxShownRows = 8

function formatRows({ rows }: TextRows): string {
  if (rows.length === 0) return 'no rows'
  const more = rows.length - maxShownRows
  return (
    rows.slice(0, maxShownRows).map(formatRow).join(', ') + (more > 0 ? `, and ${more} more` : '')
  )
}

function formatStepResult({ state, result, error, wait }: OrderStep): string | null {
  if (state === 'pauses') return '… Pauses between two rows.'
  if (wait) return `… ${wait.text}`
  if (error) return `✗ ${error.message} (${error.code})`
  if (result!.columns.length > 0) return `→ ${formatRows(result!)}`
  return /\d$/.test(result!.tag) ? `→ ${result!.tag}` : null
}

function formatOrder(sessions: readonly string[], order: ShownOrder, width: number): string[] {
  const entries = order.steps.map((step) => {
    const paragraphs = [step.continues ? '(continues)' : step.sql, formatStepResult(step) ?? []]
    return { column: step.session, paragraphs: paragraphs.flat() }
  })
  const tables = order.tables.map((table) => {
    const subject = table.omitsUnchanged ? `the changed rows of ${table.name}` : table.name
    return `Afterward, ${subject} (${table.columns.join(', ')}): ${formatRows(table)}`
  })
  const notes = [...tables, ...(order.serialDifferences ?? [])]
  const wrapped = notes.flatMap((note) => wrapText(note, width - 2)).map((line) => `  ${line}`)
  return [...formatColumns(sessions, entries, width), '', ...wrapped]
}

const findingTexts: Readonly<Record<FindingKind, { title: string; count: string }>> = {
  deadlock: { title: 'a deadlock', count: 'deadlock' },
  invariant: { title: 'a broken invariant', count: 'break the invariant' },
  anomaly: { title: 'an outcome that no serial order gives', count: 'match no serial order' },
  error: { title: 'an error that no serial order gives', count: 'fail with an error' },
  retry: { title: 'a transaction that needs a retry', count: 'need a retry' },
  wait: { title: 'a wait for a lock', count: 'wait for a lock' },
}

const formatLevel = (level: LevelResult['level']): string =>
  level === 'mixed' ? 'The levels of the file' : level.replace(/\b\w/g, (it) => it.toUpperCase())

function formatSummary(terminal: Terminal, result: LevelResult): string {
  const { level, verdict, orders, findings } = result
  const counts = findings
    .filter(({ kind }) => kind !== 'wait')
    .map(({ kind, count }) => {
      const phrase = findingTexts[kind].count
      return `${groupDigits(count)} ${count === 1 ? phrase.replace(/^\w+/, (verb) => verb + (verb === 'match' ? 'es' : 's')) : phrase}`
    })
  const marks = {
    passed: ['green', '✓'],
    failed: ['red', '✗'],
    inconclusive: ['yellow', '?'],
  } as const
  const [style, mark] = marks[verdict]
  const found = counts.length > 0 ? formatList(counts) : 'each matches a serial order'
  const text = orders === 0 ? 'No order has run.' : `Of ${pluralize(orders, 'order')}, ${found}.`
  return `${terminal.style(style, mark)} ${formatLevel(level).padEnd(16)} ${text}`
}

/** Says which kinds of order ran, and claims all of them only if that is true. */
export function describeTriedOrders({ orders, pausedOrders, incomplete }: LevelResult): string {
  const whole = pluralize(orders - pausedOrders, 'order')
  const paused =
    pausedOrders === 0
      ? ''
      : `, and ${groupDigits(pausedOrders)} in which one statement pauses between two rows`
  if (incomplete === null)
    return pausedOrders === 0
      ? `Tried all ${whole} of the statements. None changes or locks several rows while another session can run.`
      : `Tried all ${whole} of whole statements${paused}.`
  const reason = incomplete === 'limit' ? 'reached its limit, which --max raises' : 'was stopped'
  return `Tried ${whole} of whole statements${paused}, the simplest first. Others remain, because the search ${reason}.`
}

export function formatOrderReport(terminal: Terminal, { sessions, levels }: OrderReport): string[] {
  const first = levels[0]!
  const failing = levels.find(({ verdict }) => verdict === 'failed')
  const { level, findings } = failing ?? first
  // An order that breaks the invariant usually matches no serial order either.
  const shown = findings
    .filter(({ kind }) => !failing || isFailingKind(kind))
    .filter(({ kind }) => kind !== 'anomaly' || !findings.some((it) => it.kind === 'invariant'))
    .slice(0, failing ? undefined : 1)
  const place = level === 'mixed' ? '' : ` at ${formatLevel(level)}`
  return [
    ...shown.flatMap(({ kind, simplest }) => [
      terminal.style('bold', `An order with ${findingTexts[kind].title}${place}:`),
      '',
      ...formatOrder(sessions, simplest, terminal.width),
      '',
    ]),
    ...levels.map((result) => formatSummary(terminal, result)),
    '',
    ...wrapText(
      `${levels.length > 1 ? `${formatLevel(first.level)}: ` : ''}${describeTriedOrders(first)}`,
      terminal.width,
    ),
  ]
}
