/** The client of the `redis` package. Each instance has its own classes, so none are shared. */
import type { ClientConnection, ClientEvents } from './client-connection.ts'
import {
  type ClientSettings,
  type CommandOptions,
  parseClientOptions,
  parseCommandOptions,
} from './client-options.ts'
import { defineCommandMethods } from './command-methods.ts'
import {
  decodeReply,
  type EncodedCommand,
  encodeMethodCall,
  encodeRawCommand,
  encodeScriptCall,
  type ScriptDefinition,
} from './encode-command.ts'
import type { RedisErrors } from './errors.ts'
import type { Subscriptions } from './subscriptions.ts'
import { createTransactionClass } from './transaction.ts'

export function createRedisClientClass(
  EventEmitter: new () => ClientEvents,
  errors: RedisErrors,
  createConnection: (settings: ClientSettings, events: ClientEvents) => ClientConnection,
) {
  const Transaction = createTransactionClass(errors)

  /** `withCommandOptions` derives objects from a client, and they cannot read private fields. */
  class RedisClient extends EventEmitter {
    readonly options: object
    readonly _commandOptions: CommandOptions
    readonly _scripts: [name: string, script: ScriptDefinition][]
    readonly _connection: ClientConnection

    constructor(options: unknown) {
      super()
      const settings = parseClientOptions(options)
      this.options = options as object
      this._commandOptions = settings.commandOptions
      this._connection = createConnection(settings, this)
      this._scripts = Object.entries(settings.scripts)
      for (const [name, script] of this._scripts) {
        Reflect.set(this, name, function (this: RedisClient, ...args: unknown[]) {
          return this._runScript(script, args)
        })
      }
    }
    get isOpen(): boolean {
      return this._connection.isOpen
    }
    get isReady(): boolean {
      return this._connection.isReady
    }
    get isWatching(): boolean {
      return this._connection.watch !== 'none'
    }
    get isDirtyWatch(): boolean {
      return this._connection.watch === 'lost'
    }
    get isPubSubActive(): boolean {
      return this._subscriptions.isActive
    }
    get _subscriptions(): Subscriptions {
      return this._connection.subscriptions
    }

    connect(): Promise<this> {
      return this._connection.connect().then(() => this)
    }
    close(): Promise<void> {
      return this._connection.close()
    }
    quit(): Promise<string> {
      return this._connection.quit()
    }
    destroy(): void {
      this._connection.destroy()
    }
    disconnect(): Promise<void> {
      return Promise.resolve(this.destroy())
    }
    duplicate(overrides?: object): RedisClient {
      const { commandOptions } = this.options as { commandOptions?: object }
      const isDerived = !Object.hasOwn(this, 'options')
      const inherited = { commandOptions: isDerived ? this._commandOptions : commandOptions }
      return new RedisClient({ ...this.options, ...inherited, ...overrides })
    }
    withCommandOptions(given: unknown): this {
      const value = { ...this._commandOptions, ...parseCommandOptions('withCommandOptions', given) }
      return Object.create(this, { _commandOptions: { value } })
    }
    withAbortSignal(abortSignal: unknown): this {
      return this.withCommandOptions({ abortSignal })
    }

    _run(encode: () => EncodedCommand): Promise<unknown> {
      try {
        const encoded = encode()
        const sent = this._connection.send(encoded.command, encoded.args, this._commandOptions)
        return sent.then((reply) => decodeReply(errors, encoded, reply))
      } catch (error) {
        return Promise.reject(error)
      }
    }
    /** Sends the source only if the server does not know the hash. */
    _runScript(script: ScriptDefinition, args: unknown[]): Promise<unknown> {
      let full: EncodedCommand
      return this._run(() => {
        full = encodeScriptCall(script, args)
        return { ...full, command: 'EVALSHA', args: full.args.with(0, script.SHA1) }
      }).catch((error: Error) => {
        if (!error.message.startsWith('NOSCRIPT')) throw error
        return this._run(() => full)
      })
    }
    sendCommand(args: unknown, options?: unknown): Promise<unknown> {
      return this.withCommandOptions(options)._run(() => encodeRawCommand(args))
    }
    scanIterator(options?: unknown): AsyncIterableIterator<string[]> {
      let cursor: string | undefined
      const iterator: AsyncIterableIterator<string[]> = {
        [Symbol.asyncIterator]: () => iterator,
        next: () => {
          if (cursor === '0') return Promise.resolve({ done: true, value: undefined })
          const sent = this._run(() => encodeMethodCall('scan', [cursor ?? '0', options]))
          return (sent as Promise<{ cursor: string; keys: string[] }>).then((page) => {
            cursor = page.cursor
            return { done: false, value: page.keys }
          })
        },
      }
      return iterator
    }

    multi(): object {
      const transaction = new Transaction(this._connection, this._commandOptions)
      for (const [name, script] of this._scripts) {
        const add = (...args: unknown[]) => transaction._add(encodeScriptCall(script, args))
        Reflect.set(transaction, name, add)
      }
      return transaction
    }
    watch(keys: unknown): Promise<unknown> {
      return this.sendCommand(['WATCH', keys].flat()).then((reply) => {
        if (!this.isWatching) this._connection.watch = 'active'
        return reply
      })
    }
    unwatch(): Promise<unknown> {
      return this.sendCommand(['UNWATCH']).then((reply) => {
        this._connection.watch = 'none'
        return reply
      })
    }

    subscribe(channels: unknown, listener: unknown, usesBuffers?: unknown): Promise<void> {
      return this._subscriptions.add('', channels, listener, usesBuffers)
    }
    pSubscribe(patterns: unknown, listener: unknown, usesBuffers?: unknown): Promise<void> {
      return this._subscriptions.add('P', patterns, listener, usesBuffers)
    }
    unsubscribe(channels?: unknown, listener?: unknown): Promise<void> {
      return this._subscriptions.remove('', channels, listener)
    }
    pUnsubscribe(patterns?: unknown, listener?: unknown): Promise<void> {
      return this._subscriptions.remove('P', patterns, listener)
    }
  }
  defineCommandMethods(RedisClient.prototype, (client, encode) => client._run(encode))
  return RedisClient
}
