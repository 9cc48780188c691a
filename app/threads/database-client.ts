/** The database of a service from its own thread: statements leave by message and are answered. */

import type { Instance } from '../engine/instances/instance.ts'
import { Session, Transaction } from '../postgres/job.ts'
import type { Ask } from '../postgres/pending-statement.ts'
import { type EncodedParams, Twofold } from '../postgres/wire/encode-params.ts'
import type { DatabaseErrorFields, QueryResult } from '../postgres/wire/response-parser.ts'
import { Kind } from '../trace/format.ts'
import type { StationRun } from './instance-context.ts'
import { messagesIn, Outbox, type Post } from './message-batcher.ts'
import { Unasked } from './stub-databases.ts'

/** A parameter as it crosses: text, null, or both readings of a value that may be JSON. */
type SentParam = string | null | readonly [text: string, json: string]

/** A statement on its way to its database's thread. */
export interface SentJob {
  readonly id: number
  readonly control: Ask['control']
  readonly sql: string
  readonly params: readonly SentParam[] | null
  /** Number of its transaction in its instance's life; 0 for none. */
  readonly transaction: number
  /** Line that opened it, and the request it was opened for. */
  readonly openedAt: number
  readonly opener: number
  readonly line: number
  readonly row: number
  readonly request: number
  readonly nameId: number
}
/** What a database's thread answers. */
export interface SentAnswer {
  readonly id: number
  readonly result: QueryResult | null
  readonly error: DatabaseErrorFields | null
  /** Row of its execution. */
  readonly row: number
  /** Whether its transaction is over. */
  readonly isOver: boolean
}

interface Waiting {
  readonly resolve: (result: QueryResult) => void
  readonly reject: (error: DatabaseErrorFields) => void
  readonly job: SentJob
  readonly transaction: Transaction | null
}
/** Rows of an answer kept in the trace. */
const shownRows = 1_000

const sentParams = (params: EncodedParams | null): readonly SentParam[] | null =>
  params?.map((param) => (param instanceof Twofold ? [param.text, param.json] : param)) ?? null

/** Parameters as they were before they crossed. */
export const receivedParams = (params: readonly SentParam[] | null): EncodedParams | null =>
  (params?.map((param) =>
    Array.isArray(param) ? new Twofold(param[0], param[1]) : param,
  ) as EncodedParams | null) ?? null

/** One instance's connection to its database. */
export class RemoteDatabase extends Unasked {
  readonly #station: StationRun
  readonly #outbox: Outbox
  readonly #waiting = new Map<number, Waiting>()
  readonly #transactions = new Map<Transaction, { number: number; opener: number }>()
  #jobs = 0
  #opened = 0

  constructor(station: StationRun, post: Post) {
    super()
    this.#station = station
    this.#outbox = new Outbox(post)
  }

  /** Sends a statement of the code that runs now. */
  ask(
    { lane }: Instance,
    { control, sql, params, shown, transaction, line }: Ask,
    resolve: Waiting['resolve'],
    reject: Waiting['reject'],
  ): void {
    const station = this.#station
    const { span, request } = station
    const nameId = station.recorder.nameOf(sql || control)
    const row = station.record(Kind.query, lane, 0, nameId, line, span, request, 0)
    if (shown !== undefined) station.payload(shown)
    const known = transaction === null ? undefined : this.#transactions.get(transaction)
    const id = ++this.#jobs
    const job: SentJob = {
      id,
      control,
      sql,
      params: sentParams(params),
      transaction: known?.number ?? 0,
      openedAt: transaction?.line ?? 0,
      opener: known?.opener ?? 0,
      line,
      row,
      request,
      nameId,
    }
    this.#waiting.set(id, { resolve, reject, job, transaction })
    this.#outbox.push([job])
  }

  /** A transaction of the code that runs now. */
  begin(instance: Instance, line: number): Transaction {
    const session = new Session(instance.service.name, instance.name)
    const transaction = new Transaction(session, line)
    const opener = this.#station.request
    this.#transactions.set(transaction, { number: ++this.#opened, opener })
    return transaction
  }

  /** A batch of answers has come. */
  hear(bytes: Uint8Array): void {
    for (const [answer] of messagesIn(bytes)) this.#answered(answer as SentAnswer)
    this.#station.rest()
  }

  #answered({ id, result, error, row, isOver }: SentAnswer): void {
    const waiting = this.#waiting.get(id)
    if (waiting === undefined) return
    this.#waiting.delete(id)
    const { job, transaction } = waiting
    const station = this.#station
    const { lane } = station.instance
    if (transaction !== null) {
      transaction.state = isOver ? 'over' : 'open'
      if (isOver) this.#transactions.delete(transaction)
    }
    station.event(row, job.request, () => {
      if (result !== null) {
        const { rows, rowCount } = result
        station.span = station.record(Kind.rows, lane, 0, job.nameId, 0, row, job.request, rowCount)
        if (rows.length > 0)
          station.payload(rows.length > shownRows ? rows.slice(0, shownRows) : rows)
        waiting.resolve(result)
      } else {
        const { request, nameId, line } = job
        station.span = station.record(Kind.refuse, lane, 0, nameId, line, row, request, 0)
        station.payload({ code: error!.code, message: error!.message })
        waiting.reject(error!)
      }
    })
  }

  flush(): void {
    this.#outbox.flush()
  }
}
