/** Makes VACUUM behave as it does on a server that commits synchronously. */

/**
 * The database has `synchronous_commit = off`. VACUUM does not mark a page as all-visible
 * until the commit records of its rows are flushed, so index-only scans would never become
 * possible. This statement flushes the write-ahead log by committing one record synchronously.
 */
export const flushWalSql = `
select pg_catalog.set_config('synchronous_commit', 'on', true),
  pg_catalog.pg_logical_emit_message(true, 'orrery', '')`

const vacuum = /\bvacuum\b/i

/** Whether a statement or a migration can be a VACUUM. A false positive only costs a flush. */
export const mentionsVacuum = (sql: string): boolean => vacuum.test(sql)
