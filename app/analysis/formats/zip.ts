/** Writes ZIP archives. */
import { zipSync } from 'fflate/browser'

export interface ZipEntry {
  readonly name: string
  readonly bytes: Uint8Array
}

/** A fixed date makes archives reproducible. It has no zone, because the format uses local time. */
const modifiedAt = '1980-01-01T00:00:00'

/** The entries are not compressed, because that would block the window. */
export function createZipArchive(files: readonly ZipEntry[]): Uint8Array<ArrayBuffer> {
  const entries = Object.fromEntries(files.map(({ name, bytes }) => [name, bytes]))
  return zipSync(entries, { level: 0, mtime: modifiedAt })
}
