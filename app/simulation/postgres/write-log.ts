/** Records what each statement writes, and which uncommitted writes it can see. */
import type { StepFlow } from '../../model/protocol/step-recording.ts'
import type { TableRowChange } from '../../model/trace/format.ts'
import type { CommittedRowChange, DatabaseJob, DbTransaction } from './session-types.ts'
import { classifyStatement } from './sql/classify-statement.ts'

interface TransactionState {
  /** The `execute` event of the last statement whose effects remain, or 0. */
  lastEvent: number
  readonly savepoints: { readonly name: string; readonly event: number }[]
}

export class WriteLog {
  readonly writes: TableRowChange[] = []
  readonly predecessors: StepFlow['predecessors'][number][] = []
  readonly #transactions = new WeakMap<DbTransaction, TransactionState>()

  /** Records a statement that succeeded at the `execute` event `event`. */
  record(job: DatabaseJob, event: number, rows: readonly CommittedRowChange[]): void {
    for (const row of rows) this.writes.push({ event, ...row })
    if (job.transaction === null) return
    const state = this.#transactions.get(job.transaction) ?? { lastEvent: 0, savepoints: [] }
    this.#transactions.set(job.transaction, state)
    if (state.lastEvent !== 0) this.predecessors.push({ event, previous: state.lastEvent })
    if (rows.length > 0) state.lastEvent = event

    const { savepoints } = state
    const { kind, target } = classifyStatement(job.sql)
    const index = savepoints.findLastIndex(({ name }) => name === target)
    if (kind === 'savepoint') savepoints.push({ name: target, event: state.lastEvent })
    else if (kind === 'release' && index >= 0) savepoints.length = index
    else if (kind === 'rollbackTo' && index >= 0) {
      state.lastEvent = savepoints[index]!.event
      savepoints.length = index + 1
    }
  }
}
