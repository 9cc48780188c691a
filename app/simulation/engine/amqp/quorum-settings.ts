/** Interprets the arguments of a quorum queue as RabbitMQ 4.3 does. */
import type { QueueArguments } from './queue-arguments.ts'

export const defaultDeliveryLimit = 20
export const defaultQuorumPriority = 4
export const maxQuorumPriority = 31
export const delayedRetryArguments = [
  'x-delayed-retry-type',
  'x-delayed-retry-min',
  'x-delayed-retry-max',
]

export const isQuorum = (args: QueueArguments): boolean => args['x-queue-type'] === 'quorum'

export function getDeliveryLimit(args: QueueArguments): number {
  const limit = args['x-delivery-limit'] ?? defaultDeliveryLimit
  return limit < 0 ? Number.POSITIVE_INFINITY : limit
}

export const retainsDeadLetters = (args: QueueArguments): boolean =>
  args['x-dead-letter-strategy'] === 'at-least-once' &&
  args['x-overflow'] === 'reject-publish' &&
  args['x-dead-letter-exchange'] !== undefined

/** Returns null if delayed retries are off or their settings are invalid. */
export function readDelayedRetry(
  args: QueueArguments,
): { type: string; minMs: number; maxMs: number } | null {
  const { 'x-delayed-retry-type': type = '', 'x-delayed-retry-min': minMs = 0 } = args
  const maxMs = args['x-delayed-retry-max'] ?? minMs
  const hasDelays = [minMs, maxMs].every((ms) => Number.isInteger(ms) && ms > 0)
  const isOn = isQuorum(args) && ['all', 'failed', 'returned'].includes(type)
  return isOn && hasDelays ? { type, minMs, maxMs } : null
}

/** The delay grows only with failures, so after nothing but `nack` it stays at the minimum. */
export function computeRetryDelayMs(
  args: QueueArguments,
  failures: number,
  hasFailed: boolean,
): number {
  const retry = readDelayedRetry(args)
  if (retry === null || retry.type === (hasFailed ? 'returned' : 'failed')) return 0
  return Math.min(retry.minMs * Math.max(1, failures), retry.maxMs)
}
