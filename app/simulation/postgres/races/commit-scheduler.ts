import type { CommitHold, OverlapOptions } from '../../../model/sdk/orrery.d.ts'
import {
  getRowsId,
  listWrittenRowsIds,
  TableAccessAnalyzer,
} from '../../../model/trace/table-access.ts'
import { msToUs } from '../../engine/instances/timers.ts'
import type { DatabaseJob, DbTransaction } from '../session-types.ts'
import { type ExecutedStatement, type FoundConflicts, findConflicts } from './find-conflicts.ts'
import { TransactionOverlapDetector } from './overlap-detector.ts'

/** Conflicts are sought only among the first statements of a run, which bounds the cost. */
const maxRecordedStatements = 5_000

/** Records the conflicts in one database, and holds the commits that an `overlap` fault names. */
export class CommitScheduler {
  /** The number of statements that the database executed. */
  statements = 0
  /** The time for which every commit is held. */
  windowUs = 0
  readonly #analyzer = new TableAccessAnalyzer()
  readonly overlaps = new TransactionOverlapDetector()
  readonly #recorded: ExecutedStatement[] = []
  #executedRow = 0
  /** The holds that are still to come, with the number of matching commits until each. */
  #holds: { readonly id: string; readonly hold: CommitHold; remaining: number }[] = []
  readonly #uncommitted = new WeakMap<DbTransaction, string[]>()

  constructor(migrations: Iterable<string>) {
    for (const sql of migrations) this.#analyzer.define(sql)
  }

  addFault({ commitWindowMs = 0, holds = [] }: OverlapOptions): void {
    this.windowUs = Math.max(this.windowUs, msToUs(commitWindowMs))
    for (const hold of holds)
      this.#holds.push({
        id: getRowsId(hold.table.toLowerCase(), hold.key),
        hold,
        remaining: hold.nth,
      })
  }

  /** The rows are the positions in the trace at which the job was sent and executed. */
  record(
    job: DatabaseJob,
    atUs: number,
    sentRow: number,
    executedRow: number,
    handler: string | null,
    isOverlapping: boolean,
  ): void {
    const { control, sql, params, transaction, hasCommitted = false, request = 0, result } = job
    const isConcurrent = sentRow < this.#executedRow || isOverlapping
    this.overlaps.record(job, isOverlapping, atUs)
    this.#executedRow = executedRow
    this.statements++
    if (result === null) return
    if (control === 'migrate' || /^\s*create\b/i.test(sql)) {
      this.#analyzer.define(sql)
      return
    }
    if (control !== 'none' && control !== 'commit') return
    if (transaction !== null && this.#holds.length > 0)
      this.#uncommitted.set(transaction, this.#listWrites(job))
    if (this.#recorded.length === maxRecordedStatements) return
    const [{ instance }, { rowCount }] = [job.session, result]
    this.#recorded.push({
      sql,
      params,
      transaction,
      hasCommitted,
      request,
      instance,
      handler,
      rowCount,
      atUs,
      isConcurrent,
    })
  }

  listConflicts(endUs: number): FoundConflicts {
    return findConflicts(this.#recorded, this.#analyzer, endUs)
  }

  /** Counts a commit, and returns the time for which the fault's `holds` keep it open. */
  takeHoldUs(job: DatabaseJob): number {
    if (this.#holds.length === 0) return 0
    const ids = this.#listWrites(job)
    let holdMs = 0
    for (const entry of this.#holds)
      if (ids.includes(entry.id) && --entry.remaining === 0)
        holdMs = Math.max(holdMs, entry.hold.forMs)
    this.#holds = this.#holds.filter(({ remaining }) => remaining > 0)
    return msToUs(holdMs)
  }

  /** Returns the IDs of the rows that a job and the rest of its transaction have written. */
  #listWrites({ sql, params, transaction, result }: DatabaseJob): string[] {
    const tables = this.#analyzer.listWrittenTables(sql, result?.rowCount ?? 0)
    const earlier = (transaction && this.#uncommitted.get(transaction)) ?? []
    return [...earlier, ...listWrittenRowsIds(tables, params)]
  }
}
