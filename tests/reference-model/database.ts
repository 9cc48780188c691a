/**
 * The reference model's database. It runs statements serially, and a transaction holds it
 * exclusively.
 */
import type { ReferenceInstance } from './instance.ts'
import type { ReferenceSimulator } from './simulator.ts'

/** The SQL that the engine sends to PostgreSQL and that the reference model imitates. */
export const referenceStatements = {
  read: 'select generate_series(1, $1::int)',
  insert: 'insert into t default values',
  count: 'select count(*)::int as n from t',
} as const
/** Creates the table that the statements use. */
export const referenceMigration = 'create table t (id int generated always as identity)'

/** The one-way latency to the database and the costs of its operations, in virtual µs. */
export const referenceDatabaseCosts = {
  linkUs: 100,
  statementUs: 200,
  rowUs: 2,
  commitUs: 800,
} as const

export interface ReferenceTransaction {
  /** The number of inserted rows that are not committed yet. */
  inserted: number
}
/** A statement, a transaction boundary, or a closed connection (`gone`). */
export type ReferenceDatabaseOperation =
  | keyof typeof referenceStatements
  | 'begin'
  | 'commit'
  | 'rollback'
  | 'gone'

interface Job {
  readonly instance: ReferenceInstance
  readonly operation: ReferenceDatabaseOperation
  readonly n: number
  readonly transaction: ReferenceTransaction | null
  /** Receives the number of rows that are visible to the statement. */
  readonly done: (rows: number) => void
}

const getStatementText = (operation: ReferenceDatabaseOperation) =>
  operation in referenceStatements
    ? referenceStatements[operation as keyof typeof referenceStatements]
    : operation === 'gone'
      ? 'rollback'
      : operation

export class ReferenceDatabase {
  readonly #run: ReferenceSimulator
  #rows = 0
  #holder: { instance: ReferenceInstance; transaction: ReferenceTransaction } | null = null
  #isBusy = false
  #waiting: Job[] = []
  #transactionJobs: Job[] = []

  constructor(run: ReferenceSimulator) {
    this.#run = run
  }

  /** Sends a statement and calls `done` when its result arrives. */
  send(
    instance: ReferenceInstance,
    operation: ReferenceDatabaseOperation,
    n: number,
    transaction: ReferenceTransaction | null,
    done: Job['done'],
  ): void {
    instance.isConnected = true
    this.#run.write('query', instance.name, getStatementText(operation))
    const job = { instance, operation, n, transaction, done }
    this.#run.at(this.#run.now + referenceDatabaseCosts.linkUs, null, () => this.#arrive(job))
  }

  /** Closes a crashed instance's connection after the statements that it has already sent. */
  close(instance: ReferenceInstance): void {
    const job: Job = { instance, operation: 'gone', n: 0, transaction: null, done: () => {} }
    this.#run.at(this.#run.now + referenceDatabaseCosts.linkUs, null, () => this.#close(job))
  }

  #arrive(job: Job): void {
    const { transaction } = job
    if (transaction !== null && transaction === this.#holder?.transaction)
      this.#transactionJobs.push(job)
    else this.#waiting.push(job)
    this.#next()
  }

  #close(job: Job): void {
    const { instance } = job
    this.#waiting = this.#waiting.filter(
      (queued) => queued.instance !== instance || queued.transaction === null,
    )
    if (this.#holder?.instance === instance) this.#transactionJobs = [job]
    this.#next()
  }

  #next(): void {
    if (this.#isBusy) return
    const job = (this.#holder === null ? this.#waiting : this.#transactionJobs).shift()
    if (job === undefined) return
    const run = this.#run
    this.#isBusy = true
    const { rows, costUs } = this.#execute(job)
    run.write('execute', job.instance.name, getStatementText(job.operation))
    run.at(run.now + Math.round(costUs * job.instance.slowness), null, () => {
      this.#isBusy = false
      if (job.operation !== 'gone')
        run.at(run.now + referenceDatabaseCosts.linkUs, job.instance, () => {
          run.write('rows', job.instance.name, getStatementText(job.operation))
          job.done(rows)
        })
      this.#next()
    })
  }

  #execute({ instance, operation, n, transaction }: Job): {
    rows: number
    costUs: number
  } {
    const { statementUs, rowUs, commitUs } = referenceDatabaseCosts
    const inserted = transaction?.inserted ?? 0
    const rows = this.#rows + inserted
    switch (operation) {
      case 'read':
        return { rows, costUs: statementUs + n * rowUs }
      case 'count':
        return { rows, costUs: statementUs + rowUs }
      case 'insert':
        if (transaction === null) this.#rows++
        else transaction.inserted++
        return { rows, costUs: statementUs + rowUs + (transaction === null ? commitUs : 0) }
      case 'begin':
        this.#holder = { instance, transaction: transaction! }
        return { rows, costUs: statementUs }
      case 'commit':
        this.#rows += inserted
        this.#holder = null
        return { rows, costUs: statementUs + (inserted > 0 ? commitUs : 0) }
      default:
        this.#holder = null
        return { rows, costUs: statementUs }
    }
  }
}
