/** Formats the first eight digits of a fingerprint in two groups: `7f3a 91c2`. */
export function formatShortFingerprint(fingerprint: string): string {
  return `${fingerprint.slice(0, 4)} ${fingerprint.slice(4, 8)}`
}
