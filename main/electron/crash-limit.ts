const maxCrashes = 3
const periodMs = 60_000

/**
 * Returns a function that records a crash and tells whether to reload the page without asking. The
 * third crash within a minute reaches the limit, and the count then starts again.
 */
export function createCrashLimit(): (nowMs: number) => boolean {
  let crashTimesMs: number[] = []
  return (nowMs) => {
    crashTimesMs = [...crashTimesMs.filter((timeMs) => nowMs - timeMs < periodMs), nowMs]
    if (crashTimesMs.length < maxCrashes) return true
    crashTimesMs = []
    return false
  }
}
