import { log, type Queryable, db as sdk } from 'orrery'
import { Pool, types } from 'pg'

// pg returns a bigint as a string by default. A number is exact up
// to 2 ** 53, which suits amounts in cents. This setting applies to
// every bigint column, so avoid it if IDs can exceed that limit.
types.setTypeParser(types.builtins.INT8, Number)

// Dozens of servers can share one database, so each keeps only two
// connections instead of the default of ten.
//
// The timeouts limit how long a request waits for the database.
// They do not cancel a statement, so in production, also set
// statement_timeout and idle_in_transaction_session_timeout
// for the database role.
const pool = new Pool({
  max: 2,
  connectionTimeoutMillis: 2_000,
  query_timeout: 2_000,
})
pool.on('error', (error) => log('An idle connection failed:', error.message))
// A client that is in use also reports errors through its query.
pool.on('connect', (client) => client.on('error', () => {}))

async function transaction<T>(body: (tx: Queryable) => Promise<T>): Promise<T> {
  const client = await pool.connect()
  let isCommitted = false
  try {
    await client.query('begin')
    const result = await body(client as Queryable)
    await client.query('commit')
    isCommitted = true
    return result
  } finally {
    // Closing the connection rolls back an open transaction.
    client.release(!isCommitted)
  }
}

export const db: Pick<typeof sdk, 'migrate' | 'query' | 'transaction'> = {
  migrate: sdk.migrate,
  query: (sql, params) => (pool as Queryable).query(sql, params),
  transaction,
}
