/** What one connection makes different from a real server, where a run's code was touched by it. */
import type { Remark } from '../../protocol/run.ts'
import type { Job, Transaction } from '../job.ts'

/** A shorter wait than this is the database's own work, as anywhere, µs. */
const longWaitUs = 10_000
/** A transaction that is open for this long at the end of a run is not just under way, µs. */
const longOpenUs = 1_000_000

/** Transactions of one line that waited. */
interface Waits {
  readonly service: string
  readonly line: number
  count: number
  longestUs: number
}

/** Watches one database's transactions; what it has to say is asked for when the run is over. */
export class Remarks {
  readonly #arrivedUs = new Map<Transaction, number>()
  readonly #waits = new Map<string, Waits>()
  readonly #listening = new Map<string, Remark>()
  readonly #warnings = new Map<string, Remark>()
  #openedUs = 0

  /** A transaction's begin has reached the database. */
  arrived(transaction: Transaction, nowUs: number): void {
    this.#arrivedUs.set(transaction, nowUs)
  }

  /** It has begun: nobody else is served until it ends. */
  begun(transaction: Transaction, nowUs: number): void {
    const waitedUs = nowUs - (this.#arrivedUs.get(transaction) ?? nowUs)
    this.#arrivedUs.delete(transaction)
    this.#openedUs = nowUs
    transaction.queuedUs = waitedUs
    if (waitedUs < longWaitUs) return
    const { line, session } = transaction
    const { service } = session
    const key = `${service} ${line}`
    const waits = this.#waits.get(key) ?? { service, line, count: 0, longestUs: 0 }
    waits.count++
    waits.longestUs = Math.max(waits.longestUs, waitedUs)
    this.#waits.set(key, waits)
  }

  /** A statement was a LISTEN. */
  listens({ session: { service }, line }: Job): void {
    const advice = 'use publish and subscribe, or ask for new rows now and then'
    const message = `No notification is delivered to who listens here: ${advice}.`
    this.#listening.set(`${service} ${line}`, { message, file: `${service}.ts`, line, service })
  }

  /** Records a warning once for each line. */
  warn({ session: { service, file }, line }: Job, message: string): void {
    this.#warnings.set(`${file} ${line} ${message}`, { message, file, line, service })
  }

  /** All there is to say, `open` being the transaction that has not ended. */
  list(open: Transaction | null, nowUs: number): Remark[] {
    const remarks = [...this.#listening.values(), ...[...this.#waits.values()].map(waitRemark)]
    remarks.push(...this.#warnings.values())
    const openUs = nowUs - this.#openedUs
    if (open === null || openUs < longOpenUs) return remarks
    const waiting = [...this.#arrivedUs.keys()].filter(({ state }) => state === 'waiting').length
    return [neverEnded(open, openUs, waiting), ...remarks]
  }

  /** Forgets the run. */
  clear(): void {
    this.#arrivedUs.clear()
    this.#waits.clear()
    this.#listening.clear()
    this.#warnings.clear()
  }
}

function waitRemark({ service, line, count, longestUs }: Waits): Remark {
  const who = count === 1 ? 'A transaction' : `${count} transactions`
  const long = `${count === 1 ? '' : 'up to '}${Math.round(longestUs / 1000)} ms`
  const message = `${who} opened here waited for others to end, ${long}: this database runs one at a time. In a real Postgres they overlap, and may lose each other’s updates.`
  return { message, file: `${service}.ts`, line, service }
}

/** Of a transaction still open when the run was over. */
export function neverEnded(
  { session, line }: Transaction,
  openUs: number,
  waiting: number,
): Remark {
  const { service, instance } = session
  const seconds = (openUs / 1e6).toFixed(1)
  const others =
    waiting === 0 ? '' : ` ${waiting === 1 ? 'Another waits' : `${waiting} others wait`} for it.`
  const message = `The transaction that ${instance} opened here has not ended: ${seconds} s later, when the run was over, its body still waited for something.${others}`
  return { message, file: `${service}.ts`, line, service }
}
