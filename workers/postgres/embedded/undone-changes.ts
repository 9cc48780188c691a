/**
 * A trigger reports each changed row immediately. If the same request then rolls the row back, as
 * an EXCEPTION clause does, this class finds the report in the response and marks it as undone.
 */
import { internalPgNoticeCodes } from '../../../app/simulation/postgres/sql/bootstrap-sql.ts'
import { pgMessageTypes } from '../../../app/simulation/postgres/wire/message-writer.ts'

/** The values of PostgreSQL's `XactEvent` and `SubXactEvent`. */
const transactionEvents = { commit: 0, abort: 2 } as const
const subtransactionEvents = { start: 0, commit: 1, abort: 2 } as const
/** A notice of a trigger begins with its severity, twice, and its code. */
const fieldsBeforeCode = 'SINFO\0VINFO\0C'
const reportStart = `${fieldsBeforeCode}HIST`

/** Follows one request. PostgreSQL sends a notice immediately, so its offset gives its time. */
export class UndoneChanges {
  #transactionStart = 0
  #committedBytes = 0
  /** Where each subtransaction began that the request has started and not ended. */
  readonly #starts: number[] = []
  /** The parts of the response that were written by work that is rolled back, in order. */
  readonly #ranges: { readonly from: number; readonly to: number }[] = []

  recordTransaction(event: number, offset: number): void {
    if (event === transactionEvents.abort) this.#undo(this.#transactionStart, offset)
    else if (event === transactionEvents.commit) this.#committedBytes = offset
    else return
    this.#transactionStart = offset
  }

  recordSubtransaction(event: number, offset: number): void {
    if (event === subtransactionEvents.start) this.#starts.push(offset)
    else if (event === subtransactionEvents.commit) this.#starts.pop()
    else if (event === subtransactionEvents.abort) this.#undo(this.#starts.pop() ?? 0, offset)
  }

  #undo(from: number, to: number): void {
    while ((this.#ranges.at(-1)?.from ?? -1) >= from) this.#ranges.pop()
    if (from < to) this.#ranges.push({ from, to })
  }

  /** Returns the length of the whole messages that precede the request's last commit. */
  measureCommitted(response: Buffer): number {
    let at = 0
    while (at + 5 <= this.#committedBytes) {
      const end = at + 1 + response.readInt32BE(at + 1)
      if (end > this.#committedBytes) break
      at = end
    }
    return at
  }

  /** Changes the codes of the undone reports in the response. */
  mark(response: Buffer): void {
    let at = 0
    for (const { from, to } of this.#ranges) {
      for (; at + 5 <= to; at += 1 + response.readInt32BE(at + 1)) {
        if (at < from || response[at] !== pgMessageTypes.notice) continue
        const body = at + 5
        if (response.toString('latin1', body, body + reportStart.length) === reportStart)
          response.write(internalPgNoticeCodes.undone, body + fieldsBeforeCode.length, 'latin1')
      }
    }
  }
}
