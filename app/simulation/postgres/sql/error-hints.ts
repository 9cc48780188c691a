import { findInvisibleCharacter } from '../../../analysis/formats/clean-pasted-code.ts'
import type { DatabaseErrorFields } from '../wire/response-parser.ts'
import { getPgExtensionHint } from './supported-extensions.ts'

const missingRelationPattern = /^relation "(?:([^".]+)\.)?([^"]+)" does not exist/
const permissionDeniedPattern = /^permission denied for (schema|table|relation|sequence) (\S+)/
const severalStatements = 'cannot insert multiple commands into a prepared statement'

/**
 * Adds a hint to a PostgreSQL error, for example when a service accesses another service's table or
 * sends several statements in one call. `owners` maps every table in the run to its service.
 */
export function addPgErrorHint(
  error: DatabaseErrorFields,
  service: string,
  owners: ReadonlyMap<string, string>,
  isOutsideClient = false,
): DatabaseErrorFields {
  if (error.message === severalStatements && !isOutsideClient) {
    const message =
      'db.query accepts only one statement: send each statement separately, or use db.migrate'
    return { ...error, message }
  }
  const hint =
    getPgExtensionHint(error.message) ??
    (isOutsideClient ? null : getVacuumHint(error.message)) ??
    getInvisibleCharacterHint(error)
  if (hint !== null) return { ...error, message: `${error.message}: ${hint}` }
  const target = findTableOwner(error, owners)
  if (target === null || target.owner === service) return error
  const { owner, table } = target
  const subject = table === null ? `these tables belong` : `table ${table} belongs`
  const message = `${error.message}: ${subject} to service ${owner}: call one of its methods instead`
  return { ...error, message }
}

const getVacuumHint = (message: string): string | null =>
  message === 'VACUUM cannot run inside a transaction block'
    ? 'run it as a separate db.query call, outside db.transaction and db.migrate'
    : null

/** PostgreSQL treats a no-break space as a letter. Errors about data values are ignored. */
function getInvisibleCharacterHint({ code, message }: DatabaseErrorFields): string | null {
  const codePoint = code.startsWith('42') ? findInvisibleCharacter(message) : null
  return (
    codePoint &&
    `the statement contains the invisible character ${codePoint}; delete it or replace it with a space`
  )
}

/** Returns the table that an error refers to and the service that owns it. */
function findTableOwner(
  { code, message }: DatabaseErrorFields,
  owners: ReadonlyMap<string, string>,
): { table: string | null; owner: string } | null {
  if (code === '42P01') {
    const [, schema, table] = missingRelationPattern.exec(message) ?? []
    if (table === undefined) return null
    const owner =
      owners.get(table) ?? (schema === undefined ? undefined : findSchemaOwner(schema, owners))
    return owner === undefined ? null : { table, owner }
  }
  if (code !== '42501') return null
  const [, objectType, name] = permissionDeniedPattern.exec(message) ?? []
  if (name === undefined) return null
  const owner = objectType === 'schema' ? findSchemaOwner(name, owners) : owners.get(name)
  return owner === undefined ? null : { table: objectType === 'schema' ? null : name, owner }
}

/** A schema has the same name as its service. */
function findSchemaOwner(schema: string, owners: ReadonlyMap<string, string>): string | undefined {
  for (const service of owners.values()) if (service === schema) return service
  return undefined
}
