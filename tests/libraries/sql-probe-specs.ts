/** Builds runs for the tests of `pg` and of the libraries that use it. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { createProgramSpec } from './run-program.ts'

export const sqlLibraryProbeNames = ['pg', 'kysely', 'drizzle-orm', 'pg-boss']
export const sqlProbeNames = [...sqlLibraryProbeNames, 'pg-sessions', 'pg-generated']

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

/** The service runs the probes in order when it starts, and logs their results as JSON in parts. */
export function createSqlProbeSpec(options?: DatabaseLabOptions, names = sqlProbeNames): RunSpec {
  const files: Record<string, string> = {}
  let service = "import { handle, log } from 'orrery'\nhandle('go', () => {})\nconst all = {}\n"
  for (const [i, name] of names.entries()) {
    const file = path.join(import.meta.dirname, 'sql-probes', `${name}.ts`)
    files[`lib/${name}.ts`] = readFileSync(file, 'utf8')
    service += `import { probe as probe${i} } from './lib/${name}.ts'\n`
    service += `all['${name}'] = await probe${i}({ host: 'localhost', password: 'ignored' })\n`
  }
  // The length of a log line is limited.
  service += 'for (const part of JSON.stringify(all).match(/.{1,5000}/g)) log(part)\n'
  return createDatabaseSpec({ 'app.ts': service, ...files }, { endMs: 3_000, ...options })
}
