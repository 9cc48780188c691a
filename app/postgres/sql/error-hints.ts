/** Errors about tables, with the sentence a learner needs. */
import { unseenIn } from '../../formats/pasted-code.ts'
import { extensionAdvice } from '../embedded/extensions.ts'
import type { DatabaseErrorFields } from '../wire/response-parser.ts'

const missing = /^relation "(?:([^".]+)\.)?([^"]+)" does not exist/
const forbidden = /^permission denied for (schema|table|relation|sequence) (\S+)/
const severalStatements = 'cannot insert multiple commands into a prepared statement'

/**
 * Says whose table it is when a service reaches for another's, and what to do when several
 * statements were given at once. `owners` names the service of every table of the run.
 */
export function explained(
  error: DatabaseErrorFields,
  service: string,
  owners: ReadonlyMap<string, string>,
): DatabaseErrorFields {
  if (error.message === severalStatements) {
    const message = 'db.query takes one statement: send several one by one, or use db.migrate'
    return { ...error, message }
  }
  const advice =
    extensionAdvice(error.message) ??
    cursorAdvice(error.message) ??
    vacuumAdvice(error.message) ??
    unseenAdvice(error)
  if (advice !== null) return { ...error, message: `${error.message}: ${advice}` }
  const found = wanted(error, owners)
  if (found === null || found.owner === service) return error
  const { owner, table } = found
  const whose = table === null ? `these tables belong` : `table ${table} belongs`
  const message = `${error.message}: ${whose} to service ${owner}: call one of its methods instead`
  return { ...error, message }
}

/** The one thing of a session that cannot be kept while others use the connection. */
const cursorAdvice = (message: string): string | null =>
  /^cursor ".*" does not exist$/.test(message)
    ? 'one declared WITH HOLD ends here when another instance uses the database'
    : null

const vacuumAdvice = (message: string): string | null =>
  message === 'VACUUM cannot run inside a transaction block'
    ? 'send it by itself with db.query, outside db.transaction and db.migrate'
    : null

/** To Postgres, a space at which no line breaks is a letter. Values are not looked at. */
function unseenAdvice({ code, message }: DatabaseErrorFields): string | null {
  const number = code.startsWith('42') ? unseenIn(message) : null
  return number && `in there is the invisible character ${number}: write a space, or delete it`
}

/** The table an error is about and the service it belongs to. */
function wanted(
  { code, message }: DatabaseErrorFields,
  owners: ReadonlyMap<string, string>,
): { table: string | null; owner: string } | null {
  if (code === '42P01') {
    const [, schema, table] = missing.exec(message) ?? []
    if (table === undefined) return null
    const owner =
      owners.get(table) ?? (schema === undefined ? undefined : serviceOf(schema, owners))
    return owner === undefined ? null : { table, owner }
  }
  if (code !== '42501') return null
  const [, what, name] = forbidden.exec(message) ?? []
  if (name === undefined) return null
  const owner = what === 'schema' ? serviceOf(name, owners) : owners.get(name)
  return owner === undefined ? null : { table: what === 'schema' ? null : name, owner }
}

/** A schema bears its service's name. */
function serviceOf(schema: string, owners: ReadonlyMap<string, string>): string | undefined {
  for (const service of owners.values()) if (service === schema) return service
  return undefined
}
