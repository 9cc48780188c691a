/**
 * A database in a thread of its own: the same actor as in the simulation, in real time. Statements
 * take what they take; what the simulation models as a cost is not added.
 */
import { type ActorOptions, DatabaseActor } from '../postgres/embedded/actor.ts'
import {
  type ActorHost,
  type HistoryRow,
  type Job,
  Session,
  type TimeoutHost,
  Transaction,
} from '../postgres/job.ts'
import type { PreparedDatabase } from '../postgres/prepared-database.ts'
import type { Remark } from '../protocol/run.ts'
import { Kind, type RowChange, type TableShape } from '../trace/format.ts'
import type { Levers } from './control-flags.ts'
import { receivedParams, type SentJob } from './database-client.ts'
import { messagesIn, Outbox, type Post } from './message-batcher.ts'
import type { WallAgenda } from './real-time-simulation.ts'
import type { SharedRecorder } from './shared-recorder.ts'

/** One instance's connection, as it is opened. */
export interface Opening {
  readonly connection: number
  readonly service: string
  readonly instance: string
  readonly lane: number
}
/** What a desk is made of. */
export interface DeskParts {
  /** At the state the run begins with. */
  readonly prepared: PreparedDatabase
  readonly history: boolean
  /** Service by table name, of all databases: it grows as they are migrated. */
  readonly owners: ReadonlyMap<string, string>
  readonly owns: (service: string, table: string) => void
  readonly recorder: SharedRecorder
  readonly agenda: WallAgenda
  readonly levers: Levers
  readonly header: Float64Array
  /** Calls back after so long, ms. */
  readonly later: (ms: number, task: () => void) => void
  /** Says that a statement is begun or done with. */
  readonly turn: () => void
  /** The database has ended, as a sentence, at a service's line. */
  readonly ended: (message: string, service: string, line: number) => void
}
/** What a desk gives when the run is over. */
export interface DeskResult {
  readonly tables: Readonly<Record<string, Readonly<Record<string, readonly unknown[]>>>>
  /** The same as they are shown to a reader. */
  readonly shown: DeskResult['tables']
  readonly shapes: readonly TableShape[]
  readonly changes: readonly RowChange[]
  readonly remarks: readonly Remark[]
}

interface DeskJob
  extends Job,
    Omit<SentJob, 'params' | 'transaction' | 'control' | 'sql' | 'line'> {
  readonly request: number
  readonly client: Client
  executed: number
  tookMs: number
}
interface Client {
  readonly session: Session
  readonly lane: number
  readonly outbox: Outbox
  readonly transactions: Map<number, Transaction>
}

/** A statement that waited this long for another's transaction is refused, ms. */
const lockTimeoutMs = 10_000
/** The same for one of its own request. */
const ownLockTimeoutMs = 3_000
const activeTransaction = '25001'
const free = { statementUs: 0, rowUs: 0, commitUs: 0 }

/** Takes statements from several instances and has one Postgres execute them in turn. */
export class DatabaseDesk implements ActorHost<DeskJob>, TimeoutHost<DeskJob> {
  readonly timers: TimeoutHost<DeskJob> = this
  readonly changes: RowChange[] = []
  readonly #parts: DeskParts
  readonly #actor: DatabaseActor<DeskJob>
  readonly #shapes: readonly TableShape[]
  readonly #clients = new Map<number, Client>()
  readonly #openers = new Map<Transaction, number>()
  #startedAt = 0

  constructor(parts: DeskParts) {
    this.#parts = parts
    const { prepared, history, owners, owns } = parts
    const { port, services, isShared, state } = prepared
    const options: ActorOptions = { dates: Date, services, isShared, history, owners, costs: free }
    this.#actor = new DatabaseActor<DeskJob>(port, this, options)
    for (const { service, table } of state.shapes) owns(service, table)
    this.#shapes = state.shapes
    this.#actor.reset(state)
  }

  /** An instance connects. */
  open({ connection, service, instance, lane }: Opening, post: Post): void {
    this.#clients.set(connection, {
      session: new Session(service, instance),
      lane,
      outbox: new Outbox(post),
      transactions: new Map(),
    })
  }

  /** A batch of statements has come over a connection. */
  hear(connection: number, bytes: Uint8Array): void {
    const client = this.#clients.get(connection)!
    for (const [job] of messagesIn(bytes)) this.#arrive(client, job as SentJob)
    this.#flush()
  }

  /** A connection was broken off by its instance's end, told of in `row`. */
  close(connection: number, row: number): void {
    const client = this.#clients.get(connection)
    if (client === undefined) return
    this.#clients.delete(connection)
    const nameId = this.#parts.recorder.nameOf('rollback')
    const sent = { id: 0, openedAt: 0, opener: 0, row, request: 0, nameId }
    const rest = { transaction: null, sql: '', params: null, line: 0, executed: 0, tookMs: 0 }
    const outcome = { result: null, error: null, costUs: 0 }
    const { session } = client
    this.#actor.arrive({ ...sent, ...rest, ...outcome, session, client, control: 'gone' })
    this.#flush()
  }

  #arrive(client: Client, sent: SentJob): void {
    const { session, transactions } = client
    let transaction: Transaction | null = null
    if (sent.transaction !== 0) {
      transaction = transactions.get(sent.transaction) ?? null
      if (transaction === null) {
        transaction = new Transaction(session, sent.openedAt)
        transactions.set(sent.transaction, transaction)
        if (sent.opener !== 0) this.#openers.set(transaction, sent.opener)
      }
    }
    const params = receivedParams(sent.params)
    const outcome = { result: null, error: null, costUs: 0, executed: 0, tookMs: 0 }
    const job: DeskJob = { ...sent, ...outcome, params, transaction, session, client }
    this.#startedAt = this.#parts.agenda.fine()
    this.#says(job)
    this.#parts.turn()
    this.#actor.arrive(job)
    this.#parts.turn()
    const holder = this.#actor.blockedBy(job)
    if (holder === null) return
    const isOwn = holder.session === session && this.#openers.get(holder) === job.request
    this.#parts.later(isOwn ? ownLockTimeoutMs : lockTimeoutMs, () => {
      if (this.#actor.blockedBy(job) !== null)
        this.#actor.giveUp(job, isOwn ? activeTransaction : undefined)
      this.#flush()
    })
  }

  /** Tells whoever watches whose statement is executed, should it never come back. */
  #says({ client, line }: DeskJob): void {
    const { header } = this.#parts
    header[2] = client.lane
    header[4] = line
  }

  #flush(): void {
    for (const { outbox } of this.#clients.values()) outbox.flush()
    this.#parts.recorder.close()
  }

  nowUs(): number {
    return this.#parts.agenda.present()
  }

  executed(job: DeskJob): void {
    const { recorder, agenda, ended } = this.#parts
    const { client, nameId, row, request, result, error } = job
    const rows = result?.rowCount ?? 0
    const now = agenda.present()
    job.executed = recorder.row(now, Kind.execute, client.lane, 0, nameId, 0, row, request, rows)
    if (error !== null) recorder.payload({ code: error.code, message: error.message })
    const fine = agenda.fine()
    job.tookMs = (fine - this.#startedAt) / 1000
    this.#startedAt = fine
    if (job.control === 'migrate' && error === null) this.#own(job)
    const { fatal } = this.#actor
    if (fatal !== null) ended(fatal, client.session.service, job.line)
  }

  #own({ sql, client }: DeskJob): void {
    for (const [, table] of sql.matchAll(/create table (?:if not exists )?"?([a-z_][a-z0-9_]*)/gi))
      this.#parts.owns(client.session.service, table!)
  }

  changed(rows: readonly HistoryRow[], job: DeskJob): void {
    for (const row of rows) this.changes.push({ event: job.executed, ...row })
  }

  /** What was only counted, as `pg_sleep` is, passes now; a slow instance waits the longer. */
  finishAfter(costUs: number, job: DeskJob): void {
    const factor = this.#parts.levers.slowness(job.client.lane)
    const restMs = costUs / 1000 + Math.max(0, factor - 1) * (job.tookMs + costUs / 1000)
    const finish = () => {
      this.#parts.turn()
      this.#says(job)
      this.#startedAt = this.#parts.agenda.fine()
      this.#actor.finished(job)
      this.#parts.turn()
    }
    this.#parts.later(restMs, () => {
      finish()
      this.#flush()
    })
  }

  expireAfter(us: number, job: DeskJob): void {
    const dueUs = this.nowUs() + us
    this.#parts.later(us / 1000, () => {
      // A timer of the operating system can fire slightly early.
      const remainingUs = dueUs - this.nowUs()
      if (remainingUs > 0) this.expireAfter(remainingUs, job)
      else this.#actor.expire(job)
      this.#flush()
    })
  }

  slownessOf({ client }: DeskJob): number {
    return Math.max(1, this.#parts.levers.slowness(client.lane))
  }

  createRollback(job: DeskJob): DeskJob {
    const nameId = this.#parts.recorder.nameOf('rollback')
    return { ...job, control: 'gone', sql: '', params: null, transaction: null, nameId }
  }

  answer(job: DeskJob): void {
    const { id, result, error, executed, row, transaction, client } = job
    const isOver = transaction?.state === 'over'
    client.outbox.push([{ id, result, error, row: executed || row, isOver }])
  }

  /** Every table's rows, when the run is over. */
  result(): DeskResult {
    const told = { changes: this.changes, remarks: this.#actor.remarks(this.nowUs()) }
    if (this.#actor.fatal !== null) return { tables: {}, shown: {}, shapes: this.#shapes, ...told }
    return { ...this.#actor.finalTables(), ...told }
  }
}
