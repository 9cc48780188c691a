/** Reads what the payment provider did. A call can take effect even if its caller timed out. */
import type { JudgingContext, Violation } from './history.ts'
import type { Charge } from './payments.ts'

export interface Payment extends Charge {
  /** The moment of the charge. */
  readonly at: Violation['at']
  /** Undefined unless the charge was refunded. */
  readonly refundedMs: number | undefined
}

/** Returns one entry for each key that was charged, in order. */
export function readPayments({ externalRecords }: JudgingContext): Payment[] {
  const refunds = externalRecords<{ key: string }>('payments', 'refund')
  return externalRecords<Charge>('payments', 'charge').map(({ value, at }) => ({
    ...value,
    at,
    refundedMs: refunds.find((refund) => refund.value.key === value.key)?.at.endMs,
  }))
}
