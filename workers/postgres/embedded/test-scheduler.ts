import { SeededRandom } from '../../../app/simulation/engine/random.ts'
import { DatabaseActor } from '../../../app/simulation/postgres/backends/database-actor.ts'
import { migrateDatabase } from '../../../app/simulation/postgres/backends/migrations.ts'
import type { DatabaseActorOptions } from '../../../app/simulation/postgres/backends/options.ts'
import type {
  InitialDatabaseState,
  PreparedDatabase,
} from '../../../app/simulation/postgres/prepared-database.ts'
import {
  type CommittedRowChange,
  type DatabaseActorHost,
  type DatabaseJob,
  type DatabaseJobKind,
  type DatabaseTimeoutHost,
  type DbSession,
  DbTransaction,
} from '../../../app/simulation/postgres/session-types.ts'
import { encodeSqlParams } from '../../../app/simulation/postgres/wire/encode-params.ts'
import type { EmbeddedDatabase } from './database.ts'

/** A job that records when it was executed and whether it received a response. */
export interface TestDatabaseJob extends DatabaseJob {
  isAnswered: boolean
  executedMs: number
  answeredMs: number
}

type TestDatabaseOptions = Omit<DatabaseActorOptions, 'seed'> &
  Pick<PreparedDatabase, 'services' | 'isShared' | 'poolSize'> & {
    readonly extensions: readonly string[]
  }

const defaultOptions: TestDatabaseOptions = {
  services: ['order'],
  isShared: false,
  poolSize: 4,
  extensions: [],
  history: false,
  costs: { statementUs: 200, rowUs: 2, commitUs: 800 },
  owners: new Map(),
}

/** Returns the rows of a job, or its error code and message. */
export const getOutcome = ({ result, error }: DatabaseJob): unknown =>
  error === null ? result?.rows : `${error.code} ${error.message}`

/** Returns all of the work that a job has cost. */
export const getWorkUs = ({ costUs, elapsedWorkUs = 0 }: DatabaseJob): number =>
  costUs + elapsedWorkUs

/** Makes every commit take exactly its mean time, until the returned function is called. */
export function useMeanCommitTimes(): () => void {
  const { float } = SeededRandom.prototype
  SeededRandom.prototype.float = () => 8 ** (-1 / 7)
  return () => {
    SeededRandom.prototype.float = float
  }
}

/** Formats microseconds as milliseconds. */
const formatMs = (us: number): string => (us / 1000).toFixed(1)

/** A minimal engine for actor tests, which runs an array of events in virtual time. */
export class TestDatabaseScheduler implements DatabaseActorHost<TestDatabaseJob> {
  /** The actor of the current run, which {@link restart} creates. */
  actor!: DatabaseActor<TestDatabaseJob>
  /** One line per executed job, with its time, instance, statement, outcome, and cost. */
  readonly executions: string[] = []
  readonly changes: CommittedRowChange[] = []
  /** The factor by which all costs are multiplied, as under a `slow` fault. */
  slowdownFactor = 1
  /** How long each commit of a write is held, as under an `overlap` fault. */
  commitHoldUs = 0
  readonly timers: DatabaseTimeoutHost<TestDatabaseJob> = {
    expireAfter: (us, job) => this.#schedule(this.#nowUs + us, () => this.actor.expire(job)),
    getSlowdownFactor: () => this.slowdownFactor,
    createRollback: (job) => ({ ...job, control: 'gone', sql: '', transaction: null }),
  }
  readonly #database: EmbeddedDatabase
  readonly #options: TestDatabaseOptions
  #nowUs = 0
  #events: { atUs: number; act: () => void }[] = []

  constructor(database: EmbeddedDatabase, options: Partial<TestDatabaseOptions> = {}) {
    this.#database = database
    this.#options = { ...defaultOptions, ...options }
  }

  /** Applies the migrations, takes the snapshot from which runs start, and starts a run. */
  prepare(scripts: Record<string, string>): InitialDatabaseState {
    const migrations = Object.entries(scripts).map(([service, sql]) => ({ service, sql, line: 1 }))
    const state = migrateDatabase(
      this.#database.port,
      { ...this.#options, name: 'order' },
      migrations,
      () => {},
    )
    if ('fields' in state) throw new Error(state.fields.message)
    this.#database.snapshot()
    this.restart(state)
    return state
  }

  /** Starts a run from the state that {@link prepare} captured. */
  restart(state: InitialDatabaseState, seed = 1): void {
    const database = this.#database
    if (!database.restore()) throw new Error('the database could not be restored')
    database.reseed(seed)
    this.executions.length = 0
    this.changes.length = 0
    this.#events = []
    this.#nowUs = 0
    this.slowdownFactor = 1
    this.commitHoldUs = 0
    const prepared = { ...this.#options, name: 'order', port: database.port, state }
    this.actor = new DatabaseActor(prepared, this, { ...this.#options, seed })
  }

  /** Schedules a job to arrive at `atMs`. */
  send(
    atMs: number,
    session: DbSession,
    sql: string,
    params: unknown = [],
    options: { control?: DatabaseJobKind; transaction?: DbTransaction; line?: number } = {},
  ): TestDatabaseJob {
    const encoded = encodeSqlParams(params)
    if (!encoded.ok) throw new Error(encoded.message)
    const job: TestDatabaseJob = {
      session,
      transaction: options.transaction ?? null,
      control: options.control ?? 'none',
      sql,
      params: encoded.params,
      line: options.line ?? 0,
      result: null,
      error: null,
      costUs: 0,
      isAnswered: false,
      executedMs: -1,
      answeredMs: -1,
    }
    this.#schedule(Math.round(1000 * atMs), () => this.actor.arrive(job))
    return job
  }

  /** Schedules the steps of a transaction, and returns the transaction and its jobs. */
  transaction(
    session: DbSession,
    line: number,
    steps: readonly [atMs: number, sql: string, params?: unknown][],
  ): { transaction: DbTransaction; jobs: TestDatabaseJob[] } {
    const transaction = new DbTransaction(session, line)
    const controls = ['begin', 'commit', 'rollback']
    const jobs = steps.map(([atMs, sql, params]) => {
      const control = controls.includes(sql) ? (sql as DatabaseJobKind) : 'none'
      return this.send(atMs, session, control === 'none' ? sql : '', params, {
        control,
        transaction,
        line,
      })
    })
    return { transaction, jobs }
  }

  /** Schedules the disconnect of a crashed instance. */
  crash(atMs: number, session: DbSession): void {
    this.send(atMs, session, '', [], { control: 'gone' })
  }

  /** Runs until no events remain, or up to and including a time. */
  run(untilMs = Number.POSITIVE_INFINITY): string[] {
    while (this.#events.some(({ atUs }) => atUs <= 1000 * untilMs)) this.#runNextEvent()
    if (Number.isFinite(untilMs)) this.#nowUs = 1000 * untilMs
    return this.executions
  }

  /** Runs one statement now, until it is answered, and returns its {@link getOutcome}. */
  query(session: DbSession, sql: string, params: unknown = []): unknown {
    const job = this.send(this.#nowUs / 1000, session, sql, params)
    while (!job.isAnswered && this.#events.length > 0) this.#runNextEvent()
    return getOutcome(job)
  }

  nowUs(): number {
    return this.#nowUs
  }

  executed(job: TestDatabaseJob): void {
    job.executedMs = this.#nowUs / 1000
    const label = job.control === 'none' ? job.sql : job.control
    const outcome = job.error === null ? `${job.result!.rowCount}` : job.error.code
    const { instance } = job.session
    this.executions.push(
      `${formatMs(this.#nowUs)} ${instance}: ${label} → ${outcome} (${formatMs(getWorkUs(job))})`,
    )
  }

  changed(rows: readonly CommittedRowChange[]): void {
    this.changes.push(...rows)
  }

  committedPart(rows: readonly CommittedRowChange[]): void {
    this.changed(rows)
  }

  finishAfter(costUs: number, job: TestDatabaseJob): void {
    this.#schedule(this.#nowUs + Math.round(costUs * this.slowdownFactor), () =>
      this.actor.finished(job),
    )
  }

  respond(job: TestDatabaseJob): void {
    if (job.isAnswered) throw new Error('a job was completed twice')
    job.isAnswered = true
    job.answeredMs = this.#nowUs / 1000
  }

  holdCommit(): number {
    return this.commitHoldUs
  }

  #runNextEvent(): void {
    // The sort is stable, so simultaneous events stay in insertion order.
    this.#events.sort((a, b) => a.atUs - b.atUs)
    const { atUs, act } = this.#events.shift()!
    this.#nowUs = Math.max(this.#nowUs, atUs)
    act()
  }

  #schedule(atUs: number, act: () => void): void {
    this.#events.push({ atUs, act })
  }
}
