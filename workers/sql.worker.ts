/**
 * The thread that runs a user's SQL on copies of the databases of finished runs. Its process
 * terminates it if a query does not finish, and therefore also owns the archived runs.
 */
import { readFileSync } from 'node:fs'
import { parentPort, workerData } from 'node:worker_threads'
import type { SqlQueryRequest, SqlQueryResult } from '../app/model/protocol/sql-query.ts'
import type { ArchivedRun } from './sql/archived-run.ts'
import { ArchivedRunQueryExecutor } from './sql/query-at-event.ts'

/** A command to the thread: store a run, forget a run, or run a query. */
export type SqlWorkerCommand =
  | { readonly type: 'keep'; readonly sealed: ArchivedRun }
  | { readonly type: 'forget'; readonly run: number }
  | { readonly type: 'ask'; readonly of: number; readonly question: SqlQueryRequest }

/** A message from the thread: PostgreSQL has started the query, or the result is ready. */
export type SqlWorkerMessage =
  | { readonly type: 'began' }
  | { readonly type: 'answer'; readonly answer: Omit<SqlQueryResult, 'tookMs'> }

const port = parentPort!
const post = (message: SqlWorkerMessage): void => port.postMessage(message)
const { image } = workerData as { image: string }
let imageBytes: Uint8Array | null = null
const executor = new ArchivedRunQueryExecutor(
  () => {
    imageBytes ??= readFileSync(image)
    return imageBytes
  },
  () => post({ type: 'began' }),
)
const runs = new Map<number, ArchivedRun>()

async function handleCommand(command: SqlWorkerCommand): Promise<void> {
  if (command.type === 'keep') runs.set(command.sealed.run, command.sealed)
  else if (command.type === 'forget') runs.delete(command.run)
  else {
    const answer = await executor.execute(runs.get(command.of)!, command.question)
    post({ type: 'answer', answer })
  }
}

let queue: Promise<void> = Promise.resolve()
port.on('message', (command: SqlWorkerCommand) => {
  queue = queue.then(() => handleCommand(command))
})
