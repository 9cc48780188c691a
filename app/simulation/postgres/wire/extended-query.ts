/** Writes the messages for what an outside client asks for in the extended query protocol. */
import type { ExtendedQuery } from '../../../model/sdk/orrery.d.ts'
import type { EncodedSqlParams } from './encode-params.ts'
import type { PgMessageWriter } from './message-writer.ts'
import type { DatabaseErrorFields } from './response-parser.ts'

/**
 * Orrery's own queries destroy the unnamed portal, so the client's has this name in the backend.
 * They also destroy the unnamed statement, which is therefore parsed again for each Bind.
 */
export const unnamedPortalAlias = '<unnamed portal>'

/** Drivers prepare a statement again if the error comes from this routine. */
export const changedResultTypeError: DatabaseErrorFields = {
  severity: 'ERROR',
  code: '0A000',
  message: 'cached plan must not change result type',
  origin: { file: 'plancache.c', routine: 'RevalidateCachedQuery' },
}

export const getExtendedAction = ({
  action,
  params,
}: ExtendedQuery): NonNullable<ExtendedQuery['action']> =>
  action ?? (params === undefined ? 'prepare' : 'execute')

export function writeExtendedQuery(
  wire: PgMessageWriter,
  sql: string,
  params: EncodedSqlParams,
  query: ExtendedQuery,
): void {
  const { statement = '', types, resultFormats, maxRows } = query
  const portal = query.portal || unnamedPortalAlias
  const action = getExtendedAction(query)
  if (action === 'prepare') wire.parse(statement, sql, types)
  if (action === 'bind' || action === 'execute') {
    if (statement === '') wire.parse('', sql, types)
    if (portal === unnamedPortalAlias) wire.closePortal(portal)
    wire.bind(statement, params, [], resultFormats, portal)
  }
  if (action === 'closeStatement') wire.closeStatement(statement)
  else if (action === 'closePortal') wire.closePortal(portal)
  else if (action === 'prepare' || action === 'describeStatement') wire.describe(statement)
  else wire.describePortal(portal)
  if (action === 'execute' || action === 'fetch') wire.execute(maxRows, portal)
  wire.sync()
}

export const hidePortalAlias = (error: DatabaseErrorFields): DatabaseErrorFields => ({
  ...error,
  message: error.message.replace(`"${unnamedPortalAlias}"`, '""'),
})
