import pRetry, { AbortError } from 'p-retry'
import { abortAfter, fail, settle } from './support.ts'

export async function probe() {
  const start = Date.now()
  const attempts: number[][] = []
  const exhausted = pRetry(fail, {
    retries: 3,
    minTimeout: 10,
    onFailedAttempt: ({ retriesLeft }) => void attempts.push([retriesLeft, Date.now() - start]),
  })
  const succeedLast = (attempt: number) => (attempt < 3 ? fail() : attempt)
  const raise = (error: Error) => () => Promise.reject(error)
  let networkAttempts = 0
  return {
    exhausted: await settle(exhausted),
    attempts,
    randomized: await pRetry(succeedLast, { minTimeout: 5, randomize: true }),
    aborted: await settle(pRetry(raise(new AbortError('not found')))),
    programmingError: await settle(pRetry(raise(new TypeError('x is not a function')))),
    networkError: await settle(
      pRetry(raise(new TypeError('fetch failed')), {
        retries: 1,
        minTimeout: 5,
        onFailedAttempt: () => void networkAttempts++,
      }),
    ),
    networkAttempts,
    declined: await settle(pRetry(fail, { shouldRetry: () => false })),
    overBudget: await settle(pRetry(fail, { minTimeout: 20, maxRetryTime: 50 })),
    signaled: await settle(pRetry(fail, { minTimeout: 500, signal: abortAfter(30) })),
  }
}
