/**
 * The thread that evaluates a reader's SQL, over copies of finished runs' databases. It is ended,
 * from outside, over a query that does not end; the runs themselves are kept by its process.
 */
import { readFileSync } from 'node:fs'
import { parentPort, workerData } from 'node:worker_threads'
import type { SqlAnswer, SqlQuestion } from '../app/protocol/sql-query.ts'
import type { SealedRun } from './sql/archived-run.ts'
import { Instants } from './sql/query-at-event.ts'

/** To the thread: a run to keep in mind, one to forget, or a question. */
export type SqlCommand =
  | { readonly type: 'keep'; readonly sealed: SealedRun }
  | { readonly type: 'forget'; readonly run: number }
  | { readonly type: 'ask'; readonly of: number; readonly question: SqlQuestion }

/** From the thread: Postgres begins to work on the question, or the answer. */
export type SqlWord =
  | { readonly type: 'began' }
  | { readonly type: 'answer'; readonly answer: Omit<SqlAnswer, 'tookMs'> }

const port = parentPort!
const say = (word: SqlWord): void => port.postMessage(word)
const { image } = workerData as { image: string }
let bytes: Uint8Array | null = null
const instants = new Instants(
  () => {
    bytes ??= readFileSync(image)
    return bytes
  },
  new URL('./server.worker.js', import.meta.url),
  () => say({ type: 'began' }),
)
const runs = new Map<number, SealedRun>()

async function obey(command: SqlCommand): Promise<void> {
  if (command.type === 'keep') runs.set(command.sealed.run, command.sealed)
  else if (command.type === 'forget') runs.delete(command.run)
  else {
    const answer = await instants.answer(runs.get(command.of)!, command.question)
    say({ type: 'answer', answer })
  }
}

let working: Promise<void> = Promise.resolve()
port.on('message', (command: SqlCommand) => {
  working = working.then(() => obey(command))
})
