import { installRowHistoryTriggersSql, rowHistorySettingName } from '../sql/bootstrap-sql.ts'
import { classifyStatement } from '../sql/classify-statement.ts'
import { assertInternalSqlSucceeded } from '../sql/rejected-statements.ts'
import { buildSetRoleSql } from '../sql/roles.ts'
import type { PostgresCluster } from '../wire/cluster-interface.ts'
import type { TimestampConstructor } from '../wire/decode-values.ts'
import type { EncodedSqlParams } from '../wire/encode-params.ts'
import { PgMessageWriter } from '../wire/message-writer.ts'
import { createEmptyPgDescription, PgResponseParser } from '../wire/response-parser.ts'

type StatementOutcome = Pick<PgResponseParser, 'rows' | 'error' | 'rowChanges'>

/**
 * The connection on which Orrery runs its own statements. They take no virtual time, and they end
 * any other connection that blocks them.
 */
export class OwnerConnection {
  readonly port: PostgresCluster
  /** The latest response. */
  readonly response: PgResponseParser
  readonly #isShared: boolean
  readonly #wire: PgMessageWriter

  constructor(port: PostgresCluster, isShared: boolean) {
    this.port = port
    this.#isShared = isShared
    this.response = new PgResponseParser(port, Date)
    this.#wire = new PgMessageWriter(port)
  }

  /** Runs statements as one transaction and returns the last rows. Throws if one fails. */
  query(sql: string, times?: TimestampConstructor): unknown[] {
    this.#wire.query(sql)
    this.response.read(this.#wire.send(), createEmptyPgDescription(), times)
    assertInternalSqlSucceeded(this.response.error)
    return this.response.rows
  }

  /** Runs a statement with the role of a service. The outcome includes the rows of new tables. */
  executeAs(service: string, sql: string, params: EncodedSqlParams): StatementOutcome {
    const { response } = this
    const wire = this.#wire
    this.query(`set ${rowHistorySettingName} = on; ${buildSetRoleSql(service, this.#isShared)}`)
    wire.parse('', sql)
    wire.bind('', params, [])
    wire.describePortal()
    wire.execute()
    wire.sync()
    response.read(wire.send(), createEmptyPgDescription())
    const { rows, error, rowChanges } = response
    if (error === null && classifyStatement(sql).kind === 'schema') {
      this.query(installRowHistoryTriggersSql)
      for (const change of response.rowChanges) rowChanges.push(change)
    }
    this.query('reset role; reset all')
    return { rows, error, rowChanges }
  }
}
