/**
 * A trigger reports each changed row immediately. If the same request then rolls the row back, as
 * an EXCEPTION clause does, this class finds the report in the response and marks it as undone.
 */
import { internalPgNoticeCodes } from '../../../app/simulation/postgres/sql/bootstrap-sql.ts'
import { pgMessageTypes } from '../../../app/simulation/postgres/wire/message-writer.ts'

/** The values of PostgreSQL's `XactEvent` and `SubXactEvent`. */
export const transactionEvents = { commit: 0, abort: 2 } as const
const subtransactionEvents = { start: 0, commit: 1, abort: 2 } as const
/** A notice of a trigger begins with its severity, twice, and its code. */
const fieldsBeforeCode = 'SINFO\0VINFO\0C'
const reportStart = `${fieldsBeforeCode}HIST`
/** A message begins with its type and its length. */
const headerBytes = 5

/** Follows one request. PostgreSQL sends a notice immediately, so its offset gives its time. */
export class UndoneChanges {
  #transactionStart = 0
  #committedBytes = 0
  /** The length of the whole messages that have been marked. */
  #markedBytes = 0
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

  /** Marks the whole messages that precede the request's last commit, and returns their length. */
  markCommitted(response: Buffer): number {
    this.#mark(response, this.#committedBytes)
    return this.#markedBytes
  }

  /** Marks the rest of a response that has ended. */
  markRest(response: Buffer): void {
    this.#mark(response, this.#ranges.at(-1)?.to ?? 0)
  }

  /** Changes the codes of the undone reports, and forgets the ranges that it has passed. */
  #mark(response: Buffer, limit: number): void {
    const ranges = this.#ranges
    let passed = 0
    for (let at = this.#markedBytes; at + headerBytes <= limit; at = this.#markedBytes) {
      const end = at + 1 + response.readInt32BE(at + 1)
      if (end > limit) break
      while (passed < ranges.length && ranges[passed]!.to <= at) passed++
      if (passed < ranges.length && ranges[passed]!.from <= at) markReport(response, at)
      this.#markedBytes = end
    }
    ranges.splice(0, passed)
  }
}

/** Leaves the message at this offset unchanged unless it is the report of a trigger. */
function markReport(response: Buffer, at: number): void {
  if (response[at] !== pgMessageTypes.notice) return
  const body = at + headerBytes
  if (response.toString('latin1', body, body + reportStart.length) === reportStart)
    response.write(internalPgNoticeCodes.undone, body + fieldsBeforeCode.length, 'latin1')
}
