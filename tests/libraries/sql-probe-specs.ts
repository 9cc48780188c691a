/** Builds runs for the tests of `pg` and of the libraries that use it. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import type { RunSpec } from '../../app/protocol/run.ts'
import { createProgramSpec } from './run-program.ts'

export const sqlProbeNames = ['pg', 'kysely', 'drizzle-orm', 'pg-boss'] as const

export interface DatabaseLabOptions {
  /** The source of the lab's `database` option, such as `{ sessions: 2 }`. */
  readonly database?: string
  readonly services?: string
  readonly endMs?: number
}

/** Like {@link createProgramSpec}, for a service that has a database. */
export function createDatabaseSpec(
  files: Record<string, string>,
  { database = '{}', services = '{ app: { database: true } }', endMs }: DatabaseLabOptions = {},
): RunSpec {
  const spec = createProgramSpec(files, `${services}, database: ${database}`)
  if (endMs === undefined) return spec
  const lab = spec.lab.files['lab.ts']!.replace(/endMs: [\d_]+/, `endMs: ${endMs}`)
  return { ...spec, lab: { ...spec.lab, files: { ...spec.lab.files, 'lab.ts': lab } } }
}

/** The service runs the probe when it starts, and logs the result as JSON. */
export function createSqlProbeSpec(name: string, options?: DatabaseLabOptions): RunSpec {
  const probe = readFileSync(path.join(import.meta.dirname, 'sql-probes', `${name}.ts`), 'utf8')
  const service = `import { handle, log } from 'orrery'
import probe from './lib/probe.ts'
handle('go', () => {})
probe({ host: 'ignored', password: 'ignored' }).then((result) => log(JSON.stringify(result)))`
  return createDatabaseSpec({ 'app.ts': service, 'lib/probe.ts': probe }, options)
}
