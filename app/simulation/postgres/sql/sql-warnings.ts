/** Warnings about SQL that the simulation cannot treat as a production PostgreSQL server does. */
import type { DatabaseJob } from '../session-types.ts'

export const sqlWarningMessages = {
  migrationTimeout:
    'A timeout that a migration sets does not apply to every connection of the service. Use SET LOCAL in each transaction that needs it.',
  notCanceled:
    'This statement ran longer than statement_timeout or transaction_timeout allows, and PostgreSQL would have canceled it. Orrery cannot cancel a migration or a statement that must run outside a transaction block.',
  maxConnections:
    'The setting max_connections does not show the limit of the simulation. That limit is database: { maxConnections } in lab.ts, or 100 by default.',
} as const

const sessionTimeoutPattern =
  /(?:^|;)\s*set\s+(?:session\s+)?\w+_timeout\s*(?:=|to\b)\s*'?[\d.]*[1-9]/im
const maxConnectionsPattern = /\bshow\s+max_connections|'max_connections'/i

/** The warnings that follow from the text of a statement or migration that has succeeded. */
export function findSqlWarnings({ sql, control }: Pick<DatabaseJob, 'sql' | 'control'>): string[] {
  const messages: string[] = []
  if (maxConnectionsPattern.test(sql)) messages.push(sqlWarningMessages.maxConnections)
  if (control === 'migrate' && sessionTimeoutPattern.test(sql))
    messages.push(sqlWarningMessages.migrationTimeout)
  return messages
}
