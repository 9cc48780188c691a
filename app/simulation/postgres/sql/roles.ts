/**
 * The PostgreSQL roles of services. Each service has a role without special privileges, and its own
 * schema if it shares a database. The service logs in with that role.
 */

/** Quotes an SQL identifier. */
export const quoteSqlIdentifier = (name: string): string => `"${name.replaceAll('"', '""')}"`

/** The name of a service's role, which is also its login. */
export const getServiceLogin = (service: string): string => `${service}_role`

/** Returns the quoted name of a service's role. */
export const getQuotedServiceRole = (service: string): string =>
  quoteSqlIdentifier(getServiceLogin(service))

/** The schema that holds a service's tables. */
export const getServiceSchema = (service: string, isShared: boolean): string =>
  isShared ? service : 'public'

/** Returns the SQL that creates a service's role, and its schema if the database is shared. */
export function buildCreateRoleSql(service: string, isShared: boolean): string {
  const role = getQuotedServiceRole(service)
  const schema = quoteSqlIdentifier(getServiceSchema(service, isShared))
  const schemaSql = isShared
    ? `create schema ${schema} authorization ${role};
      alter role ${role} set search_path to ${getServiceSearchPath(service, isShared)}`
    : `alter schema ${schema} owner to ${role}; grant create on database postgres to ${role}`
  return `create role ${role} login; ${schemaSql}`
}

/** Lets services that share a database create extensions in it. */
export const allowExtensionsSql = 'grant create on database postgres to public'

/** Returns a service's search path. It includes `public`, where extensions are installed. */
export function getServiceSearchPath(service: string, isShared: boolean): string {
  const schema = quoteSqlIdentifier(getServiceSchema(service, isShared))
  return isShared ? `${schema}, public` : schema
}

/** Returns the SQL with which the owner's session acts as a service. */
export const buildSetRoleSql = (service: string, isShared: boolean): string =>
  `set role ${getQuotedServiceRole(service)}; set search_path to ${getServiceSearchPath(service, isShared)}`
