/** Formats the result of `orrery race`. */

import { createTranslator } from 'use-intl/core'
import messages from '../../../app/judge/order-messages/en.json' with { type: 'json' }
import type { OrderTranslator } from '../../../app/judge/order-wording.ts'
import {
  describeTriedOrders,
  formatOrderLevel,
  formatOrderWait,
  formatSerialDifference,
  summarizeOrders,
} from '../../../app/judge/order-wording.ts'
import type {
  LevelResult,
  OrderReport,
  OrderStep,
  ShownOrder,
  TextRows,
} from '../../../app/model/protocol/order-types.ts'
import { isFailingKind } from '../../../app/model/protocol/order-types.ts'
import { formatRow } from '../../../app/simulation/postgres/orders/order-outcome.ts'
import { formatColumns } from './format-columns.ts'
import { wrapText } from './table.ts'
import type { Terminal } from './terminal.ts'

const t: OrderTranslator = createTranslator({ locale: 'en', messages })

const maxShownRows = 8

function formatRows({ rows }: TextRows): string {
  if (rows.length === 0) return t('orders.noRows')
  const more = rows.length - maxShownRows
  return (
    rows.slice(0, maxShownRows).map(formatRow).join(', ') + (more > 0 ? `, and ${more} more` : '')
  )
}

function formatStepResult(step: OrderStep): string | null {
  const { state, result, error, wait, isBetweenLocks } = step
  if (state === 'pauses') return `… ${t('orders.pauses', { isBetweenLocks: `${isBetweenLocks}` })}`
  if (wait) return `… ${formatOrderWait(t, wait)}`
  if (error) return `✗ ${error.message} (${error.code})`
  if (result!.columns.length > 0) return `→ ${formatRows(result!)}`
  return /\d$/.test(result!.tag) ? `→ ${result!.tag}` : null
}

function formatOrder(sessions: readonly string[], order: ShownOrder, width: number): string[] {
  const entries = order.steps.map((step) => {
    const paragraphs = [
      step.continues ? t('orders.continues', { state: step.state }) : step.sql,
      formatStepResult(step) ?? [],
    ]
    return { column: step.session, paragraphs: paragraphs.flat() }
  })
  const tables = order.tables.map((table) => {
    const subject = table.omitsUnchanged ? `the changed rows of ${table.name}` : table.name
    return `Afterward, ${subject} (${table.columns.join(', ')}): ${formatRows(table)}`
  })
  const { brokenInvariant: broken } = order
  const invariant = broken ? [`${t('orders.brokenInvariant', broken)} ${broken.sql}`] : []
  const serial = order.serialDifferences?.map((it) => formatSerialDifference(t, it)) ?? []
  const notes = [...tables, ...invariant, ...serial]
  const wrapped = notes.flatMap((note) => wrapText(note, width - 2)).map((line) => `  ${line}`)
  return [...formatColumns(sessions, entries, width), '', ...wrapped]
}

function formatSummary(terminal: Terminal, result: LevelResult): string {
  const marks = {
    passed: ['green', '✓'],
    failed: ['red', '✗'],
    inconclusive: ['yellow', '?'],
  } as const
  const [style, mark] = marks[result.verdict]
  const level = formatOrderLevel(t, result.level).padEnd(16)
  return `${terminal.style(style, mark)} ${level} ${summarizeOrders(t, result)}`
}

function formatTriedOrders(result: LevelResult): string {
  const advice = result.incomplete === 'limit' ? ' Use --max to raise it.' : ''
  return describeTriedOrders(t, result) + advice
}

/** Returns a level for `--json`, which also has the sentences of the report. */
export function addOrderSentences(level: LevelResult) {
  const findings = level.findings.map(({ simplest, ...finding }) => {
    const steps = simplest.steps.map(({ wait, ...step }) => ({
      ...step,
      wait: wait && { ...wait, text: formatOrderWait(t, wait) },
    }))
    const serialDifferences = simplest.serialDifferences?.map((it) => formatSerialDifference(t, it))
    return { ...finding, simplest: { ...simplest, steps, serialDifferences } }
  })
  return { ...level, findings, tried: formatTriedOrders(level) }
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
  const place = level === 'mixed' ? '' : ` at ${formatOrderLevel(t, level)}`
  return [
    ...shown.flatMap(({ kind, simplest }) => [
      terminal.style('bold', `${t('orders.heading', { kind })}${place}:`),
      '',
      ...formatOrder(sessions, simplest, terminal.width),
      '',
    ]),
    ...levels.map((result) => formatSummary(terminal, result)),
    '',
    ...wrapText(
      `${levels.length > 1 ? `${formatOrderLevel(t, first.level)}: ` : ''}${formatTriedOrders(first)}`,
      terminal.width,
    ),
  ]
}
