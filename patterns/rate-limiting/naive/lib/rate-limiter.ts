import { knob, state } from 'orrery'

/** Creates a fixed window limiter, with one counter per user. */
export function createRateLimiter() {
  const limit = knob('limit')
  const windowMs = knob('windowMs')
  const counts = new Map<string, number>()
  let currentWindow = -1

  function tryAcquire(user: string): number {
    const nowMs = performance.now()
    const window = Math.floor(nowMs / windowMs)
    // A new window forgets all earlier requests, even those that
    // arrived a millisecond ago.
    if (window !== currentWindow) {
      currentWindow = window
      counts.clear()
      state.window = window
      state.highestCount = 0
    }
    const count = (counts.get(user) ?? 0) + 1
    if (count <= limit) counts.set(user, count)
    if (count <= limit && count > state.highestCount) state.highestCount = count
    // The figure draws this value.
    state.usage = { user, level: counts.get(user), window }
    return count <= limit ? 0 : (window + 1) * windowMs - nowMs
  }

  return { tryAcquire }
}
