import { classifyStatement } from '../embedded/classify-statement.ts'
import type { DatabaseJob, DbTransaction } from '../session-types.ts'
import { splitSqlScript } from '../sql/tokenizer.ts'
import type { EncodedSqlParams } from '../wire/encode-params.ts'
import { RowDelta } from './row-delta.ts'

/** A statement that replicas execute themselves, because its effect is not a change of rows. */
export interface SchemaChange {
  readonly service: string
  readonly sql: string
  readonly params: EncodedSqlParams
}

export interface ReplicatedTransaction {
  readonly committedUs: number
  readonly schemaChanges: readonly SchemaChange[]
  readonly rows: RowDelta
}

const schemaCommands = new Set('create alter drop grant revoke refresh analyze vacuum'.split(' '))

function listSchemaChanges({ control, sql, params, session }: DatabaseJob): SchemaChange[] {
  const statements = control === 'migrate' ? splitSqlScript(sql).map((part) => part.sql) : [sql]
  return statements
    .filter((text) => schemaCommands.has(classifyStatement(text).command))
    .map((text) => ({ service: session.service, sql: text, params: params ?? [] }))
}

/**
 * The transactions that have changed a primary, in commit order. A position is the number of
 * transactions before it.
 */
export class ReplicationLog {
  /** The position at which the primary last had its initial contents. */
  startPosition = 0
  #transactions: ReplicatedTransaction[] = []
  /** The rows that the current job has committed. */
  #rows = new RowDelta()
  readonly #uncommitted = new WeakMap<DbTransaction, SchemaChange[]>()

  get endPosition(): number {
    return this.startPosition + this.#transactions.length
  }

  /** Returns the transaction that follows a position, or undefined at the end. */
  read(position: number): ReplicatedTransaction | undefined {
    return this.#transactions[position - this.startPosition]
  }

  /** Discards the log, because the primary has its initial contents. Positions keep increasing. */
  restart(): void {
    this.startPosition = this.endPosition
    this.#transactions = []
    this.#rows = new RowDelta()
  }

  addRow(schema: string, table: string, row: string, count: number): void {
    this.#rows.add(schema, table, row, count)
  }

  /** Records an executed job, after its rows. Returns whether it committed any change. */
  addJob(job: DatabaseJob, committedUs: number): boolean {
    const schemaChanges = this.#collectSchemaChanges(job)
    const rows = this.#rows
    if (schemaChanges.length === 0 && rows.listTables().length === 0) return false
    this.#rows = new RowDelta()
    this.#transactions.push({ committedUs, schemaChanges, rows })
    return true
  }

  /** Returns the schema changes that a job has committed. */
  #collectSchemaChanges(job: DatabaseJob): SchemaChange[] {
    const { control, transaction, error, hasCommitted } = job
    // A migration that was applied earlier commits nothing.
    if (error !== null || (control === 'migrate' && !hasCommitted)) return []
    if (transaction === null) return listSchemaChanges(job)
    const earlier = this.#uncommitted.get(transaction) ?? []
    if (control === 'commit') return earlier
    this.#uncommitted.set(transaction, [...earlier, ...listSchemaChanges(job)])
    return []
  }
}
