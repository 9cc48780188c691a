/**
 * The thread that runs a user's SQL on copies of the databases of finished runs. Its process
 * terminates it if a query does not finish, and therefore also owns the archived runs.
 */
import { readFileSync } from 'node:fs'
import { parentPort, workerData } from 'node:worker_threads'
import type { SqlAnswer, SqlQuestion } from '../app/protocol/sql-query.ts'
import type { SealedRun } from './sql/archived-run.ts'
import { Instants } from './sql/query-at-event.ts'

/** A command to the thread: store a run, forget a run, or run a query. */
export type SqlCommand =
  | { readonly type: 'keep'; readonly sealed: SealedRun }
  | { readonly type: 'forget'; readonly run: number }
  | { readonly type: 'ask'; readonly of: number; readonly question: SqlQuestion }

/** A message from the thread: PostgreSQL has started the query, or the result is ready. */
export type SqlWord =
  | { readonly type: 'began' }
  | { readonly type: 'answer'; readonly answer: Omit<SqlAnswer, 'tookMs'> }

const port = parentPort!
const post = (message: SqlWord): void => port.postMessage(message)
const { image } = workerData as { image: string }
let imageBytes: Uint8Array | null = null
const executor = new Instants(
  () => {
    imageBytes ??= readFileSync(image)
    return imageBytes
  },
  new URL('./server.worker.js', import.meta.url),
  () => post({ type: 'began' }),
)
const runs = new Map<number, SealedRun>()

async function handleCommand(command: SqlCommand): Promise<void> {
  if (command.type === 'keep') runs.set(command.sealed.run, command.sealed)
  else if (command.type === 'forget') runs.delete(command.run)
  else {
    const answer = await executor.answer(runs.get(command.of)!, command.question)
    post({ type: 'answer', answer })
  }
}

let queue: Promise<void> = Promise.resolve()
port.on('message', (command: SqlCommand) => {
  queue = queue.then(() => handleCommand(command))
})
