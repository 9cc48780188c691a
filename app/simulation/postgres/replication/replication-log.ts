import { TableAccessAnalyzer } from '../races/table-access.ts'
import type { DatabaseJob, DbTransaction } from '../session-types.ts'
import { classifyStatement } from '../sql/classify-statement.ts'
import { splitSqlScript } from '../sql/tokenizer.ts'
import type { EncodedSqlParams } from '../wire/encode-params.ts'
import { replicationWarnings } from './replication-warnings.ts'
import { listRows, RowDelta } from './row-delta.ts'

/** A statement that replicas execute themselves, because its effect is not a change of rows. */
export interface SchemaChange {
  readonly service: string
  readonly sql: string
  readonly params: EncodedSqlParams
  /** If it fills a materialized view, the tables that its transaction writes only afterward. */
  readonly laterTables?: readonly string[]
}

export interface ReplicatedTransaction {
  readonly committedUs: number
  readonly schemaChanges: readonly SchemaChange[]
  readonly rows: RowDelta
}

const schemaCommands = new Set('create alter drop grant revoke refresh analyze vacuum'.split(' '))

const isSchemaChange = ({ sql }: SchemaChange): boolean =>
  schemaCommands.has(classifyStatement(sql).command)

function listStatements({ control, sql, params, session }: DatabaseJob): SchemaChange[] {
  const texts = control === 'migrate' ? splitSqlScript(sql).map((part) => part.sql) : [sql]
  return texts.map((text) => ({ service: session.service, sql: text, params: params ?? [] }))
}

/** The approximate sizes of WAL records, without the data of their rows. */
const walBytes = { commit: 40, row: 56, schemaChange: 1_024 } as const

/** An update is one record, which contains only the new row. */
function estimateWalBytes(rows: RowDelta, schemaChanges: readonly SchemaChange[]): number {
  let bytes = walBytes.commit + schemaChanges.length * walBytes.schemaChange
  for (const changes of rows.listTables()) {
    if (changes.isCopy) continue
    const added = listRows(changes, 1)
    bytes += Math.max(added.length, listRows(changes, -1).length) * walBytes.row
    for (const row of added) bytes += 8 * Math.ceil(row.length / 8)
  }
  return bytes
}

/**
 * The transactions that have changed a primary, in commit order. A position is the number of
 * transactions before it.
 */
export class ReplicationLog {
  /** The position at which the primary last had its initial contents. */
  startPosition = 0
  #transactions: ReplicatedTransaction[] = []
  /** The size of the log in bytes at each position. */
  readonly #offsets = [0]
  /** The rows that the current job has committed. */
  #rows = new RowDelta()
  readonly #uncommitted = new WeakMap<DbTransaction, SchemaChange[]>()
  readonly #analyzer = new TableAccessAnalyzer()
  readonly #warn: (job: DatabaseJob, message: string) => void

  constructor(warn: (job: DatabaseJob, message: string) => void) {
    this.#warn = warn
  }

  get endPosition(): number {
    return this.startPosition + this.#transactions.length
  }

  getOffset(position: number): number {
    return this.#offsets[position]!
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

  startCopy(schema: string, table: string): void {
    this.#rows.startCopy(schema, table)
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
    this.#offsets.push(this.#offsets.at(-1)! + estimateWalBytes(rows, schemaChanges))
    this.#transactions.push({ committedUs, schemaChanges, rows })
    return true
  }

  /** Returns the schema changes that a job has committed. */
  #collectSchemaChanges(job: DatabaseJob): SchemaChange[] {
    const { control, transaction, error, hasCommitted } = job
    if (control === 'migrate') this.#analyzer.define(job.sql)
    // A migration that was applied earlier commits nothing.
    if (error !== null || (control === 'migrate' && !hasCommitted)) return []
    if (transaction === null) return this.#selectSchemaChanges(listStatements(job), job)
    const statements = this.#uncommitted.get(transaction) ?? []
    if (control === 'commit') return this.#selectSchemaChanges(statements, job)
    if (classifyStatement(job.sql).kind === 'rollbackTo' && statements.some(isSchemaChange))
      this.#warn(job, replicationWarnings.savepoint)
    statements.push(...listStatements(job))
    this.#uncommitted.set(transaction, statements)
    return []
  }

  #selectSchemaChanges(statements: readonly SchemaChange[], job: DatabaseJob): SchemaChange[] {
    const listWrites = (from: number, to?: number): string[] =>
      statements.slice(from, to).flatMap(({ sql }) => this.#analyzer.analyze(sql).writes)
    return statements.flatMap((statement, i) => {
      if (!isSchemaChange(statement)) return []
      if (!/\b(?:refresh|create)\s+materialized\b/i.test(statement.sql)) return statement
      const [earlier, later] = [listWrites(0, i), listWrites(i + 1)]
      const laterTables = later.filter((table) => !earlier.includes(table))
      if (laterTables.length < later.length) this.#warn(job, replicationWarnings.refresh)
      return { ...statement, laterTables }
    })
  }
}
