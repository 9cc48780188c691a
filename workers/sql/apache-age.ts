/**
 * Adds Apache AGE, which executes Cypher, to the database of a course's SQL blocks. The databases
 * of labs never have it, because a PostgreSQL server and an exported project would lack it.
 */
import { fileURLToPath } from 'node:url'
import type { EmbeddedDatabase } from '../postgres/embedded/database.ts'
import { executeInternalSql } from '../postgres/internal-query.ts'

const createAgePattern = /\bcreate\s+extension\s+(?:if\s+not\s+exists\s+)?"?age\b/i

export function addAgeIfNeeded(database: EmbeddedDatabase, scripts: readonly string[]): void {
  if (!scripts.some((script) => createAgePattern.test(script))) return
  // The path is relative to the thread's bundle. The build copies the archive there.
  database.addExtension(fileURLToPath(new URL('../libraries/age', import.meta.url)))
  // Only a superuser may load it, and the role of the scripts is not one.
  executeInternalSql(database.port, 'alter database postgres set session_preload_libraries = age')
  // AGE's script runs as the superuser, and it refuses a schema that belongs to another role.
  executeInternalSql(database.port, 'create schema if not exists ag_catalog')
  executeInternalSql(database.port, 'grant usage on schema ag_catalog to public')
}
