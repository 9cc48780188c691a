import { knob, state } from 'orrery'
import { createSlidingWindowCounter } from './sliding-window-counter.ts'
import { createSlidingWindowLog } from './sliding-window-log.ts'
import { createTokenBucket } from './token-bucket.ts'

function createAlgorithm() {
  const limit = knob('limit')
  const windowMs = knob('windowMs')
  const algorithm = knob<string>('algorithm')
  if (algorithm === 'log') return createSlidingWindowLog(limit, windowMs)
  if (algorithm === 'counter') return createSlidingWindowCounter(limit, windowMs)
  return createTokenBucket(limit, windowMs, knob('burst'))
}

/**
 * A limiter's `tryAcquire(user)` counts the request and returns
 * 0, or returns the milliseconds until the user can send one.
 * A rejected request is not counted.
 */
export function createRateLimiter() {
  const algorithm = createAlgorithm()

  function tryAcquire(user: string): number {
    const waitMs = algorithm.tryAcquire(user)
    // The figure draws this value.
    state.usage = { user, level: algorithm.getLevel(user, performance.now()) }
    return waitMs
  }

  return { tryAcquire }
}
