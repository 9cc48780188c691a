/** Installs PostgreSQL's contrib extensions, which PGlite ships as compressed bundles. */
import { gunzipSync } from 'node:zlib'
import { readPgliteFile } from './pglite-module.ts'
import type { PostgresModule } from './pglite-types.ts'
import { readTarEntries, type TarEntry } from './unpack-data-directory.ts'

const bundleCache = new Map<string, readonly TarEntry[]>()
/** The files of a bundle that PostgreSQL reads. Headers and examples are skipped. */
const neededFilePattern =
  /^(?:lib\/postgresql|share\/postgresql\/(?:extension|tsearch_data))\/[^/]+$/

/**
 * Returns the files of a bundle, which are read once per process. `bundle` is the name of one that
 * PGlite ships, or an absolute path without `.tar.gz`.
 */
function readBundle(bundle: string): readonly TarEntry[] {
  let files = bundleCache.get(bundle)
  if (files === undefined) {
    const tar = gunzipSync(readPgliteFile(`${bundle}.tar.gz`))
    files = [...readTarEntries(tar)].filter(({ name }) => neededFilePattern.test(name))
    bundleCache.set(bundle, files)
  }
  return files
}

/** Writes a bundle's files to PostgreSQL's directories. */
export function unpackPgExtension({ FS }: PostgresModule, bundle: string): void {
  for (const { name, content } of readBundle(bundle)) {
    // Mark the extension as trusted, so that a service can create it without being a superuser.
    const isControl = name.endsWith('.control')
    const bytes = isControl ? Buffer.concat([content, Buffer.from('\ntrusted = true\n')]) : content
    FS.writeFile(`/pglite/${name}`, bytes, { canOwn: true })
  }
}
