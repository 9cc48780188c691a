/** Writes `release.md` and `SHA256SUMS` of what lies in a folder; answers the checksums. */
export function writeRelease(folder: string): string
