/** The reference's database: statements one after the other; a transaction holds it to its end. */
import type { Life } from './life.ts'
import type { Reference } from './simulator.ts'

/** What the engine's programs say to a real Postgres, and what the reference makes of it. */
export const statements = {
  read: 'select generate_series(1, $1::int)',
  insert: 'insert into t default values',
  count: 'select count(*)::int as n from t',
} as const
/** The table they speak of. */
export const migration = 'create table t (id int generated always as identity)'

/** One way to the database and back, and what it charges, in virtual µs. */
export const prices = { linkUs: 100, statementUs: 200, rowUs: 2, commitUs: 800 } as const

/** A transaction of a life. */
export interface Transaction {
  /** Rows inserted, seen by nobody else yet. */
  inserted: number
}
/** What is asked: a statement, or an edge of a transaction. */
export type Asked = keyof typeof statements | 'begin' | 'commit' | 'rollback' | 'gone'

interface Job {
  readonly life: Life
  readonly asked: Asked
  readonly n: number
  readonly transaction: Transaction | null
  /** Given the table's rows as far as they are seen. */
  readonly done: (rows: number) => void
}

const nameOf = (asked: Asked) =>
  asked in statements
    ? statements[asked as keyof typeof statements]
    : asked === 'gone'
      ? 'rollback'
      : asked

/** One database. */
export class Database {
  readonly #run: Reference
  #rows = 0
  #holder: { life: Life; transaction: Transaction } | null = null
  #isBusy = false
  #waiting: Job[] = []
  #inside: Job[] = []

  constructor(run: Reference) {
    this.#run = run
  }

  /** A life sends a statement; `done` when its answer is back. */
  ask(
    life: Life,
    asked: Asked,
    n: number,
    transaction: Transaction | null,
    done: Job['done'],
  ): void {
    life.isConnected = true
    this.#run.write('query', life.name, nameOf(asked))
    const job = { life, asked, n, transaction, done }
    this.#run.at(this.#run.now + prices.linkUs, null, () => this.#arrive(job))
  }

  /** A life ended: the news travels behind what it has sent. */
  close(life: Life): void {
    const job: Job = { life, asked: 'gone', n: 0, transaction: null, done: () => {} }
    this.#run.at(this.#run.now + prices.linkUs, null, () => this.#close(job))
  }

  #arrive(job: Job): void {
    const { transaction } = job
    if (transaction !== null && transaction === this.#holder?.transaction) this.#inside.push(job)
    else this.#waiting.push(job)
    this.#next()
  }

  #close(job: Job): void {
    const { life } = job
    this.#waiting = this.#waiting.filter((it) => it.life !== life || it.transaction === null)
    if (this.#holder?.life === life) this.#inside = [job]
    this.#next()
  }

  #next(): void {
    if (this.#isBusy) return
    const job = (this.#holder === null ? this.#waiting : this.#inside).shift()
    if (job === undefined) return
    const run = this.#run
    this.#isBusy = true
    const { rows, costUs } = this.#execute(job)
    run.write('execute', job.life.name, nameOf(job.asked))
    run.at(run.now + Math.round(costUs * job.life.slowness), null, () => {
      this.#isBusy = false
      if (job.asked !== 'gone')
        run.at(run.now + prices.linkUs, job.life, () => {
          run.write('rows', job.life.name, nameOf(job.asked))
          job.done(rows)
        })
      this.#next()
    })
  }

  #execute({ life, asked, n, transaction }: Job): { rows: number; costUs: number } {
    const { statementUs, rowUs, commitUs } = prices
    const inserted = transaction?.inserted ?? 0
    const rows = this.#rows + inserted
    switch (asked) {
      case 'read':
        return { rows, costUs: statementUs + n * rowUs }
      case 'count':
        return { rows, costUs: statementUs + rowUs }
      case 'insert':
        if (transaction === null) this.#rows++
        else transaction.inserted++
        return { rows, costUs: statementUs + rowUs + (transaction === null ? commitUs : 0) }
      case 'begin':
        this.#holder = { life, transaction: transaction! }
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
