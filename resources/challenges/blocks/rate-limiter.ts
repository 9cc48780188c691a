// To use this block in a service:
//
//   import { rateLimiter } from './blocks/rate-limiter.ts'
//
//   const limiter = rateLimiter(50, 10)
//   if (!limiter.take()) throw new Error('Too many requests')

/**
 * A token bucket in the memory of one instance. `take` returns
 * true for a burst of `burst` calls, and for `perSecond` calls on average.
 */
export function rateLimiter(perSecond: number, burst: number) {
  let tokens = burst
  let refilledAt = performance.now()

  function take(): boolean {
    const now = performance.now()
    tokens = Math.min(burst, tokens + ((now - refilledAt) * perSecond) / 1000)
    refilledAt = now
    if (tokens < 1) return false
    tokens--
    return true
  }

  return { take }
}
