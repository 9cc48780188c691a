/** The object that `multi()` returns. */
import { transactionMethod } from '../../components/cache/command-executor.ts'
import type { ClientConnection } from './client-connection.ts'
import type { CommandOptions } from './client-options.ts'
import { defineCommandMethods } from './command-methods.ts'
import { canBlock } from './command-queue.ts'
import { decodeReply, type EncodedCommand, encodeRawCommand } from './encode-command.ts'
import type { RedisErrors } from './errors.ts'

export function createTransactionClass(errors: RedisErrors) {
  function decodeReplies(commands: readonly EncodedCommand[], results: unknown): unknown[] {
    if (!Array.isArray(results)) throw new errors.WatchError()
    const replies = results.map((reply, index) => decodeReply(errors, commands[index]!, reply))
    const failed = replies.flatMap((it, index) => (it instanceof errors.ErrorReply ? index : []))
    if (failed.length > 0) throw new errors.MultiErrorReply(replies, failed)
    return replies
  }

  class Transaction {
    /** This is an ordinary property, so that a meter counts its memory. */
    readonly _commands: EncodedCommand[] = []
    readonly #connection: ClientConnection
    readonly #options: CommandOptions

    constructor(connection: ClientConnection, options: CommandOptions) {
      this.#connection = connection
      this.#options = options
    }
    _add(command: EncodedCommand): this {
      this._commands.push(command)
      return this
    }
    addCommand(args: unknown): this {
      return this._add(encodeRawCommand(args))
    }
    exec(isPipeline = false): Promise<unknown[]> {
      if (isPipeline) return this.execAsPipeline()
      const connection = this.#connection
      const obstacle = connection.findObstacle()
      if (obstacle !== null) return Promise.reject(obstacle)
      const { watch } = connection
      connection.watch = 'none'
      if (watch === 'lost') {
        return Promise.reject(new errors.WatchError('Client reconnected after WATCH'))
      }
      const payload = this._commands.map(({ command, args }) => [command, ...args])
      const sent = connection.send(transactionMethod, payload, this.#options)
      return sent.then((results) => decodeReplies(this._commands, results))
    }
    execTyped(isPipeline = false): Promise<unknown[]> {
      return this.exec(isPipeline)
    }
    /** A pipeline is not atomic, so the commands of other clients can run in between. */
    execAsPipeline(): Promise<unknown[]> {
      const isBlocking = this._commands.some(({ command }) => canBlock(command))
      const sent = this._commands.map(({ command, args }) =>
        this.#connection.send(command, args, { ...this.#options, isBlocking }),
      )
      return Promise.all(sent).then((results) => decodeReplies(this._commands, results))
    }
  }
  defineCommandMethods(Transaction.prototype, (transaction, encode) => transaction._add(encode()))
  return Transaction
}
