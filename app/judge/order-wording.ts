/** Describes the result of a search of orders, in the same words for a terminal and a window. */

import {
  type LevelResult,
  type OrderWait,
  rowLockTypes,
  type SerialDifference,
} from '../model/protocol/order-types.ts'
import type english from './order-messages/en.json'

export type OrderTranslator = (
  key: `orders.${keyof typeof english.orders}`,
  values?: Record<string, string | number>,
) => string

export const formatOrderLevel = (t: OrderTranslator, level: LevelResult['level']): string =>
  t('orders.level', { level: level.replace(' ', '_') })

function joinList(t: OrderTranslator, items: readonly string[]): string {
  if (items.length < 2) return items.join('')
  const others = items.slice(0, -1).join(', ')
  return t('orders.list', { count: items.length, others, last: items.at(-1)! })
}

/** Counts the orders with each finding. A wait for a lock is too common to be worth a count. */
export function summarizeOrders(t: OrderTranslator, { orders, findings }: LevelResult): string {
  const counts = findings.flatMap(({ kind, count }) =>
    kind === 'wait' ? [] : t(`orders.${kind}`, { count }),
  )
  return t('orders.summary', { orders, found: joinList(t, counts) || t('orders.allSerial') })
}

/** Says which kinds of order ran, and claims all of them only if that is true. */
export function describeTriedOrders(
  t: OrderTranslator,
  { orders, pausedOrders: paused, incomplete }: LevelResult,
): string {
  const whole = orders - paused
  return incomplete === null
    ? t('orders.triedAll', { whole, paused })
    : t('orders.triedSome', { whole, paused, reason: incomplete })
}

/** Says for what a session waits, in which mode, and who is in its way. */
export function formatOrderWait(t: OrderTranslator, wait: OrderWait): string {
  const { type, mode = '', holders, tables = [], key = '', blockingMode = '' } = wait
  if (type === undefined) return t('orders.waitForOther')
  const values = {
    type,
    mode,
    key,
    blockingMode,
    count: holders.length,
    holders: joinList(
      t,
      holders.map((name) => t('orders.holder', { name })),
    ),
    tables: tables.join(` ${t('orders.or')} `),
  }
  if (rowLockTypes.includes(type)) {
    const known = key ? 'key' : tables.length > 0 ? 'table' : 'nothing'
    const sentence = t('orders.waitForRow', { ...values, known })
    return wait.isForeignKey ? `${sentence} ${t('orders.foreignKeyLock')}` : sentence
  }
  if (type !== 'relation') return t('orders.waitForLock', values)
  const relation = values.tables || t('orders.anIndex')
  return t(wait.isQueued ? 'orders.waitInQueue' : 'orders.waitForTable', { ...values, relation })
}

export function formatSerialDifference(
  t: OrderTranslator,
  { sessions, values }: SerialDifference,
): string {
  const differences = values.map(({ subject, rows }) =>
    t('orders.observed', { line: 0, table: '', ...subject, rows: rows ?? t('orders.noRows') }),
  )
  return t('orders.serialOrder', {
    count: sessions.length,
    sessions: sessions.join(`, ${t('orders.then')} `),
    differences: joinList(t, differences) || t('orders.fewerStatements'),
  })
}
