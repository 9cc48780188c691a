/**
 * The reference model's database. It works on one statement at a time, and others run while one
 * commits. Each instance has a pool of connections, and a transaction keeps one of them. The
 * programs' statements never wait for a lock.
 */
import { randomStreamIds, SeededRandom } from '../../app/simulation/engine/random.ts'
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

export const referencePoolSize = 4

export interface ReferenceTransaction {
  /** The number of inserted rows that are not committed yet. */
  inserted: number
}
/** A statement, a transaction boundary, or a closed connection (`gone`). */
export type ReferenceDatabaseOperation =
  keyof typeof referenceStatements | 'begin' | 'commit' | 'rollback' | 'gone'

interface Job {
  readonly instance: ReferenceInstance
  readonly operation: ReferenceDatabaseOperation
  readonly n: number
  readonly transaction: ReferenceTransaction | null
  /** Receives the number of rows that are visible to the statement. */
  readonly done: (rows: number) => void
}

interface Connection {
  /** The job that it has sent to the database, or null. */
  job: Job | null
  transaction: ReferenceTransaction | null
  /** The further statements of its transaction. */
  inbox: Job[]
}

interface Pool {
  readonly connections: Connection[]
  /** The jobs that wait for a connection. */
  waiting: Job[]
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
  #isBusy = false
  #idleSince = 0
  /** The work of commits that the database still owes. */
  #debtUs = 0
  readonly #random: SeededRandom
  readonly #pools = new Map<ReferenceInstance, Pool>()
  /** The connections whose jobs wait for the database. */
  readonly #queue: Connection[] = []

  constructor(run: ReferenceSimulator, seed: number) {
    this.#run = run
    this.#random = new SeededRandom(seed, randomStreamIds.commits)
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

  /** Closes a crashed instance's connections after the statements that it has already sent. */
  close(instance: ReferenceInstance): void {
    const job: Job = { instance, operation: 'gone', n: 0, transaction: null, done: () => {} }
    this.#run.at(this.#run.now + referenceDatabaseCosts.linkUs, null, () => this.#close(job))
  }

  #getPool(instance: ReferenceInstance): Pool {
    const pool = this.#pools.get(instance) ?? {
      connections: Array.from({ length: referencePoolSize }, () => ({
        job: null,
        transaction: null,
        inbox: [],
      })),
      waiting: [],
    }
    this.#pools.set(instance, pool)
    return pool
  }

  #arrive(job: Job): void {
    const pool = this.#getPool(job.instance)
    if (job.transaction === null || job.operation === 'begin') pool.waiting.push(job)
    else pool.connections.find((it) => it.transaction === job.transaction)!.inbox.push(job)
    this.#assignJobs(pool)
  }

  #close(job: Job): void {
    const pool = this.#getPool(job.instance)
    pool.waiting = []
    for (const connection of pool.connections) connection.inbox = [job]
    this.#assignJobs(pool)
  }

  /** Gives each idle connection its next job, and starts one if the database is free. */
  #assignJobs({ connections, waiting }: Pool): void {
    for (const connection of connections) {
      if (connection.job !== null) continue
      connection.job =
        (connection.transaction === null ? waiting : connection.inbox).shift() ?? null
      if (connection.job !== null) this.#queue.push(connection)
    }
    this.#startNext()
  }

  #startNext(): void {
    if (!this.#isBusy && this.#queue.length > 0) this.#start(this.#queue.shift()!)
  }

  #free(): void {
    this.#isBusy = false
    this.#idleSince = this.#run.now
  }

  #start(connection: Connection): void {
    const run = this.#run
    const job = connection.job!
    const { slowness } = job.instance
    const { rows, costUs, committedRows } = this.#execute(job)
    this.#isBusy = true
    this.#debtUs = Math.max(0, this.#debtUs - (run.now - this.#idleSince))
    if (committedRows === 0) {
      this.#record(connection)
      run.at(run.now + Math.round(costUs * slowness), null, () => {
        this.#free()
        this.#respond(connection, rows)
      })
      return
    }
    const meanUs = referenceDatabaseCosts.commitUs * slowness
    const owedUs = Math.min(meanUs, Math.max(0, 4 * meanUs - this.#debtUs))
    const commitStart = run.now + Math.round(costUs * slowness + (meanUs - owedUs))
    this.#debtUs += owedUs
    run.at(commitStart, null, () => {
      this.#free()
      this.#startNext()
    })
    run.at(commitStart + Math.round(meanUs * (0.5 + 4 * this.#random.float() ** 7)), null, () => {
      this.#rows += committedRows
      this.#record(connection)
      const respondAt = run.now + Math.round(job.instance.slowness)
      run.at(respondAt, null, () => this.#respond(connection, rows))
    })
  }

  #record(connection: Connection): void {
    const { operation, transaction, instance } = connection.job!
    if (!(operation in referenceStatements))
      connection.transaction = operation === 'begin' ? transaction : null
    this.#run.write('execute', instance.name, getStatementText(operation))
  }

  #respond(connection: Connection, rows: number): void {
    const run = this.#run
    const job = connection.job!
    connection.job = null
    if (job.operation !== 'gone')
      run.at(run.now + referenceDatabaseCosts.linkUs, job.instance, () => {
        run.write('rows', job.instance.name, getStatementText(job.operation))
        job.done(rows)
      })
    this.#assignJobs(this.#getPool(job.instance))
  }

  #execute({ operation, n, transaction }: Job): {
    rows: number
    costUs: number
    committedRows: number
  } {
    const { statementUs, rowUs } = referenceDatabaseCosts
    const inserted = transaction?.inserted ?? 0
    const rows = this.#rows + inserted
    switch (operation) {
      case 'read':
        return { rows, costUs: statementUs + n * rowUs, committedRows: 0 }
      case 'count':
        return { rows, costUs: statementUs + rowUs, committedRows: 0 }
      case 'insert':
        if (transaction !== null) transaction.inserted++
        return { rows, costUs: statementUs + rowUs, committedRows: transaction === null ? 1 : 0 }
      case 'commit':
        return { rows, costUs: statementUs, committedRows: inserted }
      default:
        return { rows, costUs: statementUs, committedRows: 0 }
    }
  }
}
