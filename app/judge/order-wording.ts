/** Describes the result of a search of orders, in the same words for a terminal and a window. */

import type { LevelResult } from '../model/protocol/order-types.ts'
import type english from './order-messages/en.json'

export type OrderTranslator = (
  key: `orders.${keyof typeof english.orders}`,
  values?: Record<string, string | number>,
) => string

export const formatOrderLevel = (t: OrderTranslator, level: LevelResult['level']): string =>
  t('orders.level', { level: level.replace(' ', '_') })

/** Counts the orders with each finding. A wait for a lock is too common to be worth a count. */
export function summarizeOrders(t: OrderTranslator, { orders, findings }: LevelResult): string {
  const counts = findings.flatMap(({ kind, count }) =>
    kind === 'wait' ? [] : t(`orders.${kind}`, { count }),
  )
  const last = counts.at(-1) ?? t('orders.allSerial')
  const others = counts.slice(0, -1).join(', ')
  const found = others === '' ? last : t('orders.list', { count: counts.length, others, last })
  return t('orders.summary', { orders, found })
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
