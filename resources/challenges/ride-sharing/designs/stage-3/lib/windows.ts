/**
 * Each time window has its own key, so positions expire without a
 * cleanup job. A report is written to the current and the next
 * window, and a search reads only the current one, so a position
 * is visible for 1.5 to 3 s.
 */
const windowMs = 1500
/** A key outlives its window, because a search may be in progress. */
const graceMs = 500

export function getCurrentKey(): string {
  return `positions:${Math.floor(Date.now() / windowMs)}`
}

export function listKeysToWrite(): { key: string; expiresAtMs: number }[] {
  const current = Math.floor(Date.now() / windowMs)
  return [current, current + 1].map((window) => ({
    key: `positions:${window}`,
    expiresAtMs: (window + 1) * windowMs + graceMs,
  }))
}
