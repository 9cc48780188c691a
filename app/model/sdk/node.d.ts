/**
 * The parts of Node.js that services can use. The editor and `tsc` use this file in place of
 * `@types/node`, which declares many APIs that do not exist in the simulation. The file name must
 * be `node.d.ts`, because `typeRoots` makes `/// <reference types="node" />` resolve to it.
 */
/// <reference path="./clients.d.ts" />
/// <reference path="./websockets.d.ts" />

type BufferEncoding =
  'utf8' | 'utf-8' | 'utf16le' | 'ascii' | 'latin1' | 'binary' | 'base64' | 'base64url' | 'hex'

/** A sequence of bytes that can be converted to and from text. */
interface Buffer<Memory extends ArrayBufferLike = ArrayBuffer> extends Uint8Array<Memory> {
  /** Decodes the bytes. The default encoding is UTF-8. */
  toString(encoding?: BufferEncoding, start?: number, end?: number): string
  toJSON(): { type: 'Buffer'; data: number[] }
  equals(other: Uint8Array): boolean
  compare(other: Uint8Array): -1 | 0 | 1
  /** Copies bytes to `target` and returns their number. */
  copy(target: Uint8Array, targetStart?: number, sourceStart?: number, sourceEnd?: number): number
  /** Returns a view that shares its memory with this buffer. */
  subarray(start?: number, end?: number): Buffer<Memory>
  /** Returns a view that shares its memory with this buffer. */
  slice(start?: number, end?: number): Buffer
  /** Writes text and returns the number of bytes written. */
  write(text: string, encoding?: BufferEncoding): number
  write(text: string, offset: number, encoding?: BufferEncoding): number
  readUInt8(offset?: number): number
  readUInt16BE(offset?: number): number
  readUInt16LE(offset?: number): number
  readUInt32BE(offset?: number): number
  readUInt32LE(offset?: number): number
  readInt32BE(offset?: number): number
  readInt32LE(offset?: number): number
  readBigUInt64BE(offset?: number): bigint
  readBigUInt64LE(offset?: number): bigint
  writeUInt8(value: number, offset?: number): number
  writeUInt16BE(value: number, offset?: number): number
  writeUInt16LE(value: number, offset?: number): number
  writeUInt32BE(value: number, offset?: number): number
  writeUInt32LE(value: number, offset?: number): number
  writeInt32BE(value: number, offset?: number): number
  writeInt32LE(value: number, offset?: number): number
  writeBigUInt64BE(value: bigint, offset?: number): number
  writeBigUInt64LE(value: bigint, offset?: number): number
}
interface BufferConstructor {
  readonly prototype: Buffer
  [Symbol.hasInstance](value: unknown): value is Buffer
  /** Encodes text. The default encoding is UTF-8. */
  from(text: string, encoding?: BufferEncoding): Buffer
  /** Copies bytes into a new buffer. */
  from(bytes: Uint8Array | readonly number[]): Buffer
  /** Returns a view that shares its memory with `memory`. */
  from(memory: ArrayBufferLike, byteOffset?: number, length?: number): Buffer
  /** Returns a buffer of `size` bytes, which are zero unless `fill` is specified. */
  alloc(size: number, fill?: string | number | Uint8Array, encoding?: BufferEncoding): Buffer
  allocUnsafe(size: number): Buffer
  concat(buffers: readonly Uint8Array[], totalLength?: number): Buffer
  byteLength(data: string | ArrayBufferLike | ArrayBufferView, encoding?: BufferEncoding): number
  compare(a: Uint8Array, b: Uint8Array): -1 | 0 | 1
  isBuffer(value: unknown): value is Buffer
}
declare const Buffer: BufferConstructor

/** The events of `process`, with the arguments of their listeners. */
interface ProcessEvents {
  /** A planned stop has begun. The instance is killed if it still runs after `drainMs`. */
  SIGTERM: [signal: string]
  /** The process is about to exit. Only synchronous code can still run. */
  exit: [code: number]
  uncaughtException: [error: Error, origin: string]
  uncaughtExceptionMonitor: [error: Error, origin: string]
  unhandledRejection: [reason: unknown]
}
type ProcessListenerMethod = <Name extends keyof ProcessEvents | (string & {})>(
  name: Name,
  listener: (...args: Name extends keyof ProcessEvents ? ProcessEvents[Name] : [string]) => unknown,
) => typeof process

/** Loads a package or a module, whose name must be a literal. Unlike `import`, it has no types. */
declare const require: { (name: string): any; readonly main: unknown }
declare const module: { exports: any }
declare const exports: any

/** The process of this instance. Its state is lost when the instance crashes. */
declare const process: {
  /**
   * The variables in the `env` of the service in lab.ts. Those of your computer are not included.
   */
  readonly env: Record<string, string | undefined>
  /** The `args` of the service in lab.ts start at index 2. */
  readonly argv: string[]
  readonly pid: number
  /** Reads no file, because the variables of lab.ts are already set. */
  loadEnvFile(path?: string): void
  /** Each write becomes one entry of the log. */
  readonly stdout: { write(text: string): boolean }
  readonly stderr: { write(text: string): boolean }
  /** Calls `task` after the current code finishes, at the same virtual time. */
  nextTick<Args extends unknown[]>(task: (...args: Args) => unknown, ...args: Args): void
  readonly hrtime: {
    /** Returns the virtual time, or the time since `previous`, in seconds and nanoseconds. */
    (previous?: readonly [number, number]): [seconds: number, nanoseconds: number]
    /** Returns the virtual time in nanoseconds. */
    bigint(): bigint
  }
  /** Returns the virtual seconds since this instance started. */
  uptime(): number
  /** Adds a listener. The only signal that an instance receives is `SIGTERM`, on a planned stop. */
  on: ProcessListenerMethod
  once: ProcessListenerMethod
  off: ProcessListenerMethod
  removeListener: ProcessListenerMethod
  removeAllListeners(name?: string): typeof process
  listenerCount(name: string): number
  /** Ends this instance immediately. Outside a planned stop, its `restartAfterMs` applies. */
  exit(code?: number): never
  exitCode: number | undefined
}

declare module 'node:process' {
  export = process
}

declare module 'node:buffer' {
  const NodeBuffer: BufferConstructor
  type NodeBuffer = Buffer

  export { NodeBuffer as Buffer }
}

declare module 'node:events' {
  type EventMap<Events> = Record<keyof Events, unknown[]>
  type AnyEvents = Record<string | symbol, any[]>
  type Listener<Args extends unknown[]> = (...args: Args) => unknown
  type Emitter = { once(name: any, listener: Listener<any[]>): unknown }

  /**
   * Calls listeners synchronously within one instance. To notify other instances, use `publish`.
   * `Events` can map each event name to the arguments of its listeners.
   */
  class EventEmitter<Events extends EventMap<Events> = AnyEvents> {
    on<Name extends keyof Events>(name: Name, listener: Listener<Events[Name]>): this
    /** Adds a listener that is removed before its first call. */
    once<Name extends keyof Events>(name: Name, listener: Listener<Events[Name]>): this
    off<Name extends keyof Events>(name: Name, listener: Listener<Events[Name]>): this
    addListener<Name extends keyof Events>(name: Name, listener: Listener<Events[Name]>): this
    prependListener<Name extends keyof Events>(name: Name, listener: Listener<Events[Name]>): this
    removeListener<Name extends keyof Events>(name: Name, listener: Listener<Events[Name]>): this
    removeAllListeners(name?: keyof Events): this
    /** Returns whether the event had listeners. An `error` event without listeners throws. */
    emit<Name extends keyof Events>(name: Name, ...args: Events[Name]): boolean
    listeners<Name extends keyof Events>(name: Name): Listener<Events[Name]>[]
    listenerCount(name: keyof Events): number
    eventNames(): (string | symbol)[]
    setMaxListeners(count: number): this
    getMaxListeners(): number
  }
  namespace EventEmitter {
    /** Resolves with the arguments of the next event, or rejects if an `error` event is first. */
    function once(
      emitter: Emitter,
      name: string | symbol,
      options?: { signal?: AbortSignal },
    ): Promise<any[]>

    /** Iterates over the arguments of each event, and throws if an `error` event occurs. */
    function on(
      emitter: Emitter,
      name: string | symbol,
      options?: { signal?: AbortSignal; close?: string[] },
    ): AsyncIterableIterator<any[]>

    /** Calls `listener` once when the signal aborts, unless the result has been disposed of. */
    function addAbortListener(signal: AbortSignal, listener: (event: Event) => unknown): Disposable

    export { addAbortListener, EventEmitter, on, once }
  }
  export = EventEmitter
}

declare module 'node:crypto' {
  type BinaryLike = string | ArrayBufferView
  type DigestEncoding = 'hex' | 'base64' | 'base64url' | 'latin1'

  interface Hash {
    /** Adds data to the input. */
    update(data: BinaryLike, encoding?: BufferEncoding): this
    /** Returns the digest of all input. */
    digest(): Buffer
    digest(encoding: DigestEncoding): string
  }
  interface Hmac extends Hash {}

  /** Starts a hash. The algorithms are `md5`, `sha1`, `sha256`, `sha384`, and `sha512`. */
  function createHash(algorithm: string): Hash
  /** Returns the digest of `data`, by default in hexadecimal. */
  function hash(algorithm: string, data: BinaryLike, encoding?: DigestEncoding): string
  /** Starts a keyed hash, with the same algorithms as `createHash`. */
  function createHmac(algorithm: string, key: BinaryLike): Hmac
  type KeyCallback = (error: Error | null, key: Buffer) => void
  interface ScryptOptions {
    N?: number
    r?: number
    p?: number
    maxmem?: number
  }
  /** Derives a key from a password. This takes no virtual time, so model its cost with `work`. */
  function scryptSync(
    password: BinaryLike,
    salt: BinaryLike,
    size: number,
    options?: ScryptOptions,
  ): Buffer
  function scrypt(
    password: BinaryLike,
    salt: BinaryLike,
    size: number,
    ...rest: [KeyCallback] | [ScryptOptions, KeyCallback]
  ): void
  /** Derives a key from a password. This takes no virtual time, so model its cost with `work`. */
  function pbkdf2Sync(
    password: BinaryLike,
    salt: BinaryLike,
    iterations: number,
    size: number,
    digest: string,
  ): Buffer
  function pbkdf2(
    password: BinaryLike,
    salt: BinaryLike,
    iterations: number,
    size: number,
    digest: string,
    callback: KeyCallback,
  ): void
  /** Returns a version 4 UUID that is derived from the run's seed. */
  function randomUUID(): string
  /** Returns a version 7 UUID, which begins with the virtual time in milliseconds. */
  function randomUUIDv7(): string
  /** Returns random bytes that are derived from the run's seed. */
  function randomBytes(size: number): Buffer
  /** Returns an integer that is at least 0 and less than `max`, derived from the run's seed. */
  function randomInt(max: number): number
  /** Returns an integer that is at least `min` and less than `max`, derived from the run's seed. */
  function randomInt(min: number, max: number): number
  /** Compares two sequences of bytes. Throws a `RangeError` if their lengths differ. */
  function timingSafeEqual(a: ArrayBufferView, b: ArrayBufferView): boolean
  /** The global `crypto` object. */
  const webcrypto: typeof crypto
  const subtle: typeof crypto.subtle
}

declare module 'node:async_hooks' {
  /** Holds a value that follows a chain of asynchronous operations within one instance. */
  class AsyncLocalStorage<Store> {
    constructor(options?: { defaultValue?: Store; name?: string })
    readonly name: string
    /** Returns the value of the enclosing `run` call, or the default value if there is none. */
    getStore(): Store | undefined
    /** Sets the value until the result is disposed of, as by `using`. */
    withScope(store: Store): Disposable & { dispose(): void }
    /** Calls `task`. The task and the operations that it starts can read `store`. */
    run<Result, Args extends unknown[]>(
      store: Store,
      task: (...args: Args) => Result,
      ...args: Args
    ): Result
    /** Calls `task` without a value. */
    exit<Result, Args extends unknown[]>(task: (...args: Args) => Result, ...args: Args): Result
    /** Sets the value for the rest of the current code and the operations that it starts. */
    enterWith(store: Store): void
    /** Discards the value in all contexts. */
    disable(): void
  }

  /** Captures the current asynchronous context, so that a callback can run in it later. */
  class AsyncResource {
    constructor(type: string)
    /** Returns a function that calls `task` in the current context. */
    static bind<Task extends (...args: any[]) => unknown>(task: Task): Task
    /** Returns a function that calls `task` in the captured context. */
    bind<Task extends (...args: any[]) => unknown>(task: Task): Task
    /** Calls `task` in the captured context. */
    runInAsyncScope<This, Result, Args extends unknown[]>(
      task: (this: This, ...args: Args) => Result,
      thisArg?: This,
      ...args: Args
    ): Result
  }
}

declare module 'node:timers/promises' {
  interface TimerOptions {
    /** Rejects the promise with an `AbortError` when it aborts. */
    signal?: AbortSignal
    ref?: boolean
  }
  /** Resolves with `value` after `ms` of virtual time. */
  function setTimeout<T = void>(ms?: number, value?: T, options?: TimerOptions): Promise<T>
  /** Yields `value` every `ms` of virtual time. */
  function setInterval<T = void>(ms?: number, value?: T, options?: TimerOptions): AsyncIterable<T>
  /** Resolves with `value` after the current event, at the same virtual time. */
  function setImmediate<T = void>(value?: T, options?: TimerOptions): Promise<T>
}

declare module 'node:assert' {
  type Message = string | Error
  type AsyncTask = Promise<unknown> | (() => Promise<unknown>)
  type ExpectedError = RegExp | object | ((error: any) => boolean)

  /** Throws an `AssertionError` if `value` is falsy. */
  function assert(value: unknown, message?: Message): asserts value
  namespace assert {
    class AssertionError extends Error {
      constructor(options: { message?: string; actual?: unknown; expected?: unknown })
      readonly code: 'ERR_ASSERTION'
      readonly actual: unknown
      readonly expected: unknown
    }
    function ok(value: unknown, message?: Message): asserts value
    function fail(message?: Message): never
    function equal(actual: unknown, expected: unknown, message?: Message): void
    function notEqual(actual: unknown, expected: unknown, message?: Message): void
    function strictEqual<T>(actual: unknown, expected: T, message?: Message): asserts actual is T
    function notStrictEqual(actual: unknown, expected: unknown, message?: Message): void
    function deepStrictEqual<T>(
      actual: unknown,
      expected: T,
      message?: Message,
    ): asserts actual is T
    function notDeepStrictEqual(actual: unknown, expected: unknown, message?: Message): void
    function deepEqual(actual: unknown, expected: unknown, message?: Message): void
    function notDeepEqual(actual: unknown, expected: unknown, message?: Message): void
    function match(text: string, pattern: RegExp, message?: Message): void
    function doesNotMatch(text: string, pattern: RegExp, message?: Message): void
    function ifError(value: unknown): asserts value is null | undefined
    function throws(task: () => unknown, expected?: ExpectedError, message?: Message): void
    function doesNotThrow(task: () => unknown, message?: Message): void
    function rejects(task: AsyncTask, expected?: ExpectedError, message?: Message): Promise<void>
    function doesNotReject(task: AsyncTask, message?: Message): Promise<void>
    /** The same functions, except that `equal` and `deepEqual` compare strictly. */
    const strict: typeof assert
  }
  export = assert
}
declare module 'node:assert/strict' {
  import assert = require('node:assert')
  export = assert
}

// Packages, including their type declarations, often omit the `node:` prefix.
declare module 'assert' {
  import assert = require('node:assert')
  export = assert
}
declare module 'assert/strict' {
  import assert = require('node:assert')
  export = assert
}
declare module 'async_hooks' {
  export * from 'node:async_hooks'
}
declare module 'buffer' {
  export * from 'node:buffer'
}
declare module 'crypto' {
  export * from 'node:crypto'
}
declare module 'events' {
  import EventEmitter = require('node:events')
  export = EventEmitter
}
declare module 'process' {
  export = process
}
declare module 'timers/promises' {
  export * from 'node:timers/promises'
}

/** The server half of `node:http`. To send a request, use `fetch` or `axios`. */
declare module 'node:http' {
  import EventEmitter = require('node:events')

  import type { ServerType } from '@hono/node-server'

  interface IncomingHttpHeaders {
    [name: string]: string | string[] | undefined
    accept?: string
    authorization?: string
    'content-length'?: string
    'content-type'?: string
    cookie?: string
    host?: string
  }
  type OutgoingHttpHeader = string | number | readonly string[]
  type OutgoingHttpHeaders = Record<string, OutgoingHttpHeader | undefined>
  type RequestListener = (request: IncomingMessage, response: ServerResponse) => unknown

  interface Socket extends EventEmitter {
    readonly remoteAddress?: string
    readonly remotePort?: number
    readonly destroyed: boolean
    setTimeout(ms: number, onTimeout?: () => unknown): this
    destroy(error?: Error): this
  }
  /** Emits `data` with the whole body, and then `end`. */
  class IncomingMessage extends EventEmitter {
    method?: string
    url?: string
    headers: IncomingHttpHeaders
    readonly httpVersion: string
    statusCode?: number
    statusMessage?: string
    readonly rawHeaders: string[]
    readonly socket: Socket
    readonly aborted: boolean
    readonly complete: boolean
    setTimeout(ms: number, onTimeout?: () => unknown): this
    destroy(error?: Error): this
    resume(): this
    pipe<Target>(target: Target): Target
    readonly destroyed: boolean
    setEncoding(encoding: BufferEncoding): this
    [Symbol.asyncIterator](): AsyncIterableIterator<any>
  }
  class OutgoingMessage extends EventEmitter {
    readonly headersSent: boolean
    readonly writableEnded: boolean
    readonly writableFinished: boolean
    readonly closed: boolean
    readonly destroyed: boolean
    setHeader(name: string, value: OutgoingHttpHeader): this
    appendHeader(name: string, value: string | readonly string[]): this
    getHeader(name: string): string | number | string[] | undefined
    getHeaders(): OutgoingHttpHeaders
    hasHeader(name: string): boolean
    removeHeader(name: string): void
    setTimeout(ms: number, onTimeout?: () => unknown): this
    destroy(error?: Error): this
    /** The other side receives nothing before `end`. */
    write(chunk: string | Uint8Array): boolean
    end(chunk?: string | Uint8Array): this
  }
  /** Emits `finish` when it has been sent, and `close` after that or when the client has gone. */
  class ServerResponse extends OutgoingMessage {
    statusCode: number
    statusMessage: string
    writeHead(status: number, headers?: OutgoingHttpHeaders): this
    writeHead(status: number, message: string, headers?: OutgoingHttpHeaders): this
  }
  /** Emits `response`, `timeout`, and `error`. */
  class ClientRequest extends OutgoingMessage {}
  class Agent {
    constructor(options?: { keepAlive?: boolean; maxSockets?: number; timeout?: number })
    destroy(): void
  }
  interface RequestOptions {
    host?: string
    hostname?: string
    port?: number | string
    method?: string
    path?: string
    headers?: OutgoingHttpHeaders
    auth?: string
    agent?: Agent | false
    timeout?: number
    signal?: AbortSignal
  }
  type ResponseListener = (response: IncomingMessage) => unknown
  function request(
    target: string | URL | RequestOptions,
    listener?: ResponseListener,
  ): ClientRequest
  function request(
    url: string | URL,
    options: RequestOptions,
    listener?: ResponseListener,
  ): ClientRequest
  const get: typeof request
  interface Server extends ServerType {
    listen(port?: number | string, onListen?: () => unknown): this
    listen(port: number, hostname: string, onListen?: () => unknown): this
  }
  function createServer(listener?: RequestListener): Server
  const METHODS: string[]
  const STATUS_CODES: Record<number, string | undefined>
}
declare module 'http' {
  export * from 'node:http'
}

declare module 'node:https' {
  export { Agent, get, request } from 'node:http'
}
declare module 'node:os' {
  /** Returns the name of the instance. */
  function hostname(): string
  const EOL: string
}
declare module 'node:path' {
  function basename(path: string, suffix?: string): string
  function dirname(path: string): string
  function extname(path: string): string
  function isAbsolute(path: string): boolean
  function join(...paths: string[]): string
  function normalize(path: string): string
  function relative(from: string, to: string): string
  /** The working directory is `/`. */
  function resolve(...paths: string[]): string
  const sep: string
}
declare module 'node:perf_hooks' {
  const performance: { now(): number; readonly timeOrigin: number }
}
declare module 'node:querystring' {
  function parse(query: string): Record<string, string | string[] | undefined>
  function stringify(values: object): string
}
declare module 'node:url' {
  const URL: new (url: string, base?: string | URL) => URL
  const URLSearchParams: new (query?: string | Record<string, string>) => URLSearchParams
  const URLPattern: new (pattern?: URLPatternInput, base?: string) => URLPattern
  function parse(url: string, parsesQuery?: boolean): Record<string, any>
  function format(url: object): string
}
declare module 'node:util' {
  function promisify(task: (...args: any[]) => unknown): (...args: any[]) => Promise<any>
  function callbackify(task: (...args: any[]) => Promise<unknown>): (...args: any[]) => void
  function deprecate<T extends (...args: any[]) => unknown>(
    task: T,
    message: string,
    code?: string,
  ): T
  const types: {
    isAnyArrayBuffer(value: unknown): value is ArrayBuffer
    isDataView(value: unknown): value is DataView
    isDate(value: unknown): value is Date
    isMap(value: unknown): value is Map<unknown, unknown>
    isRegExp(value: unknown): value is RegExp
    isSet(value: unknown): value is Set<unknown>
    isUint8Array(value: unknown): value is Uint8Array
  }
  function isDeepStrictEqual(a: unknown, b: unknown): boolean
  function format(...values: unknown[]): string
  function inspect(
    value: unknown,
    options?: { depth?: number | null; breakLength?: number; maxArrayLength?: number | null },
  ): string
}
declare module 'https' {
  export * from 'node:https'
}
declare module 'os' {
  export * from 'node:os'
}
declare module 'path' {
  export * from 'node:path'
}
declare module 'perf_hooks' {
  export * from 'node:perf_hooks'
}
declare module 'querystring' {
  export * from 'node:querystring'
}
declare module 'url' {
  export * from 'node:url'
}
declare module 'util' {
  export * from 'node:util'
}
declare module 'node:stream/consumers' {
  function arrayBuffer(stream: AsyncIterable<unknown>): Promise<ArrayBuffer>
  function blob(stream: AsyncIterable<unknown>): Promise<Blob>
  function buffer(stream: AsyncIterable<unknown>): Promise<Buffer>
  function bytes(stream: AsyncIterable<unknown>): Promise<Uint8Array<ArrayBuffer>>
  function json(stream: AsyncIterable<unknown>): Promise<unknown>
  function text(stream: AsyncIterable<unknown>): Promise<string>
}
declare module 'stream/consumers' {
  export * from 'node:stream/consumers'
}
// The package `readable-stream` implements these modules, and has no types.
declare module 'node:stream'
declare module 'node:stream/promises'
declare module 'stream'
declare module 'stream/promises'

/** Orrery replaces Hono's adapter for Node.js with a server on the simulated network. */
declare module '@hono/node-server' {
  interface ServeOptions {
    fetch: (request: Request) => Response | Promise<Response>
    /** Defaults to 3000. A request to another port is refused. */
    port?: number
    hostname?: string
  }
  interface AddressInfo {
    address: string
    family: string
    port: number
  }
  interface ServerType {
    readonly listening: boolean
    address(): AddressInfo
    /** Refuses new connections. `onClose` runs when the others and all WebSockets have ended. */
    close(onClose?: (error?: Error) => unknown): this
    /** Closes the server, and resolves when its connections have ended. */
    [Symbol.asyncDispose](): Promise<void>
    /** Closes the connections of the requests in flight, but no WebSockets. */
    closeAllConnections(): void
    /** Closes the keep-alive connections that have no request in flight. */
    closeIdleConnections(): void
    on(name: 'listening' | 'close', listener: () => unknown): this
    on(name: 'error', listener: (error: Error) => unknown): this
    once(name: 'listening' | 'close', listener: () => unknown): this
  }
  /** Starts the HTTP server of this instance. Call it with `fetch('http://<service>/path')`. */
  function serve(options: ServeOptions, onListen?: (address: AddressInfo) => void): ServerType
}
