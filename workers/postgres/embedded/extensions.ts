/** Postgres' own extensions, which PGlite ships as packed bundles beside itself. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { type Entry, entriesOf } from './data-directory.ts'
import type { PostgresModule } from './pglite-types.ts'

const unpacked = new Map<string, readonly Entry[]>()
/** What of a bundle Postgres reads; there are headers and examples besides. */
const used = /^(?:lib\/postgresql|share\/postgresql\/(?:extension|tsearch_data))\/[^/]+$/
const library = /([^/]+)\.so$/

/** Files of a bundle, read once a process. */
function filesOf(bundle: string): readonly Entry[] {
  let files = unpacked.get(bundle)
  if (files === undefined) {
    const folder = path.dirname(createRequire(import.meta.url).resolve('@electric-sql/pglite'))
    const tar = gunzipSync(readFileSync(path.join(folder, `${bundle}.tar.gz`)))
    files = [...entriesOf(tar)].filter(({ name }) => used.test(name))
    unpacked.set(bundle, files)
  }
  return files
}

/** Puts a bundle's files where Postgres looks for them; answers the names of its libraries. */
export function unpackExtension({ FS }: PostgresModule, bundle: string): string[] {
  const libraries: string[] = []
  for (const { name, content } of filesOf(bundle)) {
    // A service is no superuser, and may create any extension in its own database.
    const isControl = name.endsWith('.control')
    const bytes = isControl ? Buffer.concat([content, Buffer.from('\ntrusted = true\n')]) : content
    FS.writeFile(`/pglite/${name}`, bytes, { canOwn: true })
    const [, found] = library.exec(name) ?? []
    if (found !== undefined) libraries.push(found)
  }
  return libraries
}
