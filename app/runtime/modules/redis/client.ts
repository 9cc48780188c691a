/** The client of the `redis` package. Each instance has its own classes, so none are shared. */
import { findClosestName } from '../../../lab/name-suggestions.ts'
import { type FailedCommand, transactionMethod } from '../../components/cache/execute-command.ts'
import { describeValue } from '../../sdk/call-site.ts'
import { redisMethods } from './methods.ts'

/** Sends a command, and resolves with its reply. */
export type SendCommand = (command: string, args: unknown[]) => Promise<unknown>

/** Properties that the language and libraries read to find out what an object is. */
const probedProperties = /^(then|toJSON|inspect|asymmetricMatch|[_$].*)$/

function explainUnavailableMethod(name: string): string {
  if (/^(eval|script|fCall|watch|unwatch)/.test(name)) {
    return 'Use multi(), or a conditional command such as set() with a condition or delEx().'
  }
  if (/subscribe|publish|^x[A-Z]/i.test(name)) return "Use publish and subscribe from 'orrery'."
  const names = [...redisMethods.keys()]
  const closest =
    names.find((known) => known.toLowerCase() === name.toLowerCase()) ??
    findClosestName(name, names)
  return closest ? `Did you mean ${closest}()?` : 'The manual page Components lists the methods.'
}

/** Makes every unknown method of a class throw an error that explains it. */
function explainUnknownMethods({ prototype }: { prototype: object }): void {
  const get = (target: object, name: string | symbol, receiver: unknown): unknown => {
    if (typeof name === 'symbol' || name in target || probedProperties.test(name)) {
      return Reflect.get(target, name, receiver)
    }
    return () => {
      const problem = `The Redis method ${name}() is not available in the simulation.`
      throw new TypeError(`${problem} ${explainUnavailableMethod(name)}`)
    }
  }
  Object.setPrototypeOf(prototype, new Proxy({}, { get }))
}

function encodeArguments(name: string, args: unknown[]): unknown[] {
  const { command, encode } = redisMethods.get(name)!
  if (args.length > encode.length) {
    const problem = `expected at most ${encode.length} arguments, but received ${args.length}`
    throw new TypeError(`${name}(): ${problem}. Pass values in an array, and options in an object.`)
  }
  const encoded = encode(...args)
  const index = encoded.findIndex((argument) => typeof argument !== 'string')
  if (index < 0) return encoded
  const problem = `argument ${index + 1} of ${command} must be a string`
  const advice = 'Check for a missing value, or convert it with String() or JSON.stringify().'
  throw new TypeError(`${name}(): ${problem}, but is ${describeValue(encoded[index])}. ${advice}`)
}

function decodeReply(name: string, reply: unknown): unknown {
  const { decode } = redisMethods.get(name)!
  return decode === undefined ? reply : decode(reply as never)
}

export function createRedisClasses() {
  class ErrorReply extends Error {}
  class ClientClosedError extends Error {}
  class MultiErrorReply extends ErrorReply {
    readonly replies: unknown[]
    readonly errorIndexes: number[]

    constructor(replies: unknown[], errorIndexes: number[]) {
      const advice = 'see .replies and .errorIndexes for more information'
      super(`${errorIndexes.length} commands failed, ${advice}`)
      this.replies = replies
      this.errorIndexes = errorIndexes
    }
  }

  class Transaction {
    /** These are ordinary properties, so that a meter counts their memory. */
    readonly _methods: string[] = []
    readonly _commands: unknown[][] = []
    readonly #send: SendCommand

    constructor(send: SendCommand) {
      this.#send = send
    }
    exec(): Promise<unknown[]> {
      return this.#send(transactionMethod, this._commands).then((results) => {
        const errorIndexes: number[] = []
        const replies = (results as unknown[]).map((reply, index) => {
          const error = (reply as Partial<FailedCommand> | null)?.error
          if (error === undefined) return decodeReply(this._methods[index]!, reply)
          errorIndexes.push(index)
          return new ErrorReply(error)
        })
        if (errorIndexes.length > 0) throw new MultiErrorReply(replies, errorIndexes)
        return replies
      })
    }
    execAsPipeline(): Promise<unknown[]> {
      return this.exec()
    }
  }

  class RedisClient {
    isOpen = false
    readonly _send: SendCommand

    constructor(send: SendCommand) {
      this._send = (command, args) =>
        this.isOpen
          ? send(command, args)
          : Promise.reject(new ClientClosedError('The client is closed. Call connect() first.'))
    }
    get isReady(): boolean {
      return this.isOpen
    }
    /** Each command has its own connection, so the client emits no events. */
    on(): this {
      return this
    }
    connect(): Promise<this> {
      if (this.isOpen) return Promise.reject(new Error('Socket already opened'))
      this.isOpen = true
      return Promise.resolve(this)
    }
    destroy(): void {
      this.isOpen = false
    }
    close(): Promise<void> {
      return Promise.resolve(this.destroy())
    }
    quit(): Promise<string> {
      return this.close().then(() => 'OK')
    }
    multi(): Transaction {
      return new Transaction(this._send)
    }
  }

  for (const [name, { command, decode }] of redisMethods) {
    Reflect.set(RedisClient.prototype, name, function (this: RedisClient, ...args: unknown[]) {
      try {
        const reply = this._send(command, encodeArguments(name, args))
        return decode === undefined ? reply : reply.then((value) => decodeReply(name, value))
      } catch (error) {
        return Promise.reject(error)
      }
    })
    Reflect.set(Transaction.prototype, name, function (this: Transaction, ...args: unknown[]) {
      this._commands.push([command, ...encodeArguments(name, args)])
      this._methods.push(name)
      return this
    })
  }
  explainUnknownMethods(RedisClient)
  explainUnknownMethods(Transaction)
  return { RedisClient, ErrorReply, MultiErrorReply, ClientClosedError }
}
