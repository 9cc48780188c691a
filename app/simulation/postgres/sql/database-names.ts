/**
 * A database has its name from the lab. A client can also connect to it under an alias: the name of
 * one of its services, or `postgres`.
 */
import { getServiceOfInstance } from '../../../model/trace/fault-target-names.ts'

/** The login setting that has the name to which the client has connected. */
export const connectedDatabaseSetting = 'orrery.database'

/** The planner inlines this definition, so the views of `information_schema` use it too. */
export const currentDatabaseSql = `
create or replace function pg_catalog.current_database() returns name
  language sql stable parallel safe
  return coalesce(pg_catalog.current_setting('${connectedDatabaseSetting}', true)::name, current_catalog);`

/** No database of a new cluster has an OID from this one on. */
const firstAliasOid = 100

const quoteLiteral = (text: string): string => `'${text.replaceAll("'", "''")}'`

/** Renames the database, and lists its aliases in `pg_database`, where drivers look them up. */
export function buildNameDatabaseSql(name: string, services: readonly string[]): string {
  const aliases = new Set(['postgres', ...services.map(getServiceOfInstance)])
  aliases.delete(name)
  return `
update pg_database set datname = ${quoteLiteral(name)};
insert into pg_database
select ${firstAliasOid} + n::int, alias, datdba, encoding, datlocprovider, datistemplate, datallowconn,
  dathasloginevt, datconnlimit, datfrozenxid, datminmxid, dattablespace, datcollate, datctype,
  datlocale, daticurules, datcollversion, datacl
from pg_database, unnest(array[${[...aliases].map(quoteLiteral)}]::name[]) with ordinality a (alias, n)`
}
