/** Returns the Cache-Control header for one response or push. */
export function cacheControl(): string {
  return 'no-store'
}
