/** Makes VACUUM behave as it does on a server whose WAL writer flushes asynchronous commits. */

/**
 * VACUUM does not mark a page as all-visible until the commit records of its rows are flushed. If
 * a service turns off `synchronous_commit`, no background process does that here. This statement
 * flushes the write-ahead log by committing one record synchronously.
 */
export const flushWalSql = `
select pg_catalog.set_config('synchronous_commit', 'on', true),
  pg_catalog.pg_logical_emit_message(true, 'orrery', '')`

const vacuum = /\bvacuum\b/i

/** Whether a statement or a migration can be a VACUUM. A false positive only costs a flush. */
export const mentionsVacuum = (sql: string): boolean => vacuum.test(sql)
