/** Executes the commands of a cache. A reply has the form in which the client returns it. */
import { collectionCommands } from './collection-commands.ts'
import { type Args, type Command, refuse } from './command-arguments.ts'
import { geoCommands } from './geo-commands.ts'
import { keyCommands } from './key-commands.ts'
import type { Keyspace } from './keyspace.ts'
import { sortedSetCommands } from './sorted-set-commands.ts'

/** The call that carries a transaction. Its payload lists each command with its arguments. */
export const transactionMethod = 'MULTI'
/** The reply to a command of a transaction that failed. */
export interface FailedCommand {
  readonly error: string
}

const commands: ReadonlyMap<string, Command> = new Map(
  Object.entries({ ...keyCommands, ...collectionCommands, ...sortedSetCommands, ...geoCommands }),
)

function prepareCommand(db: Keyspace, name: string, args: unknown): () => unknown {
  const [minArguments, run] = commands.get(name) ?? refuse(`unknown command '${name}'`)
  if (!Array.isArray(args) || args.some((argument) => typeof argument !== 'string')) {
    refuse("the arguments must be an array of strings. Use createClient() from 'redis'")
  }
  if (args.length < minArguments) {
    refuse(`wrong number of arguments for '${name.toLowerCase()}' command`)
  }
  return () => {
    try {
      const reply = run(db, args as Args)
      db.stats.examined += args.length + (Array.isArray(reply) ? reply.length : 0)
      return reply
    } finally {
      db.finishCommand()
    }
  }
}

/** As in Redis, a command that fails does not stop or roll back the others. */
function executeTransaction(db: Keyspace, queued: unknown): unknown[] {
  if (!Array.isArray(queued) || !queued.every(Array.isArray)) refuse('syntax error')
  const prepared = queued.map(([name, ...args]) => prepareCommand(db, String(name), args))
  return prepared.map((run) => {
    try {
      return run()
    } catch (error) {
      return { error: (error as Error).message } satisfies FailedCommand
    }
  })
}

export function executeCommand(db: Keyspace, nowMs: number, name: string, args: unknown): unknown {
  db.begin(nowMs)
  const reply =
    name === transactionMethod ? executeTransaction(db, args) : prepareCommand(db, name, args)()
  db.evict()
  return reply
}
