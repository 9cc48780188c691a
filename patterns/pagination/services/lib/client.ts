import { CallError, call, sleep } from 'orrery'
import type { Payment } from './paging.ts'

export interface Page {
  payments: Payment[]
  next?: string
  previous?: string
}

// Both methods are idempotent, so a failed call can be repeated.
export async function callPayments<Result>(
  method: 'list' | 'cancel',
  payload: object,
): Promise<Result> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await call<Result>('payments', method, payload, { timeoutMs: 500 })
    } catch (error) {
      const isTransient = error instanceof CallError && error.cause?.name !== 'InvalidArgumentError'
      if (!isTransient || attempt === 8) throw error
      await sleep(Math.min(50 * 2 ** attempt, 800) * (1 + Math.random() / 2))
    }
  }
}
