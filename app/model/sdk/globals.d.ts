/**
 * The globals that service code can use without an import, in addition to the JavaScript built-ins.
 * The editor and `tsc` use these declarations, and a test compares them with the implementation.
 * Time, randomness, and scheduling are simulated, so they are deterministic.
 */

/** A timer handle. You can use it as a number, as in browsers, or as an object, as in Node.js. */
type RunTimer = number & {
  /**
   * Marks the timer as unreferenced. This affects only `hasRef`, because a service never exits when
   * it is idle.
   */
  unref(): RunTimer
  /** Marks the timer as referenced. This affects only `hasRef`. */
  ref(): RunTimer
  hasRef(): boolean
  /** Restarts the delay, unless the timer was cleared. */
  refresh(): RunTimer
  close(): RunTimer
  /** Clears the timer. */
  [Symbol.dispose](): void
}
declare namespace NodeJS {
  type Timeout = RunTimer
  type Timer = RunTimer
  type Immediate = RunTimer
}

/**
 * Calls `task` after `ms` of virtual time. As in Node.js, `ms` is truncated to an integer, and a
 * value below 1 or above 2,147,483,647 becomes 1.
 */
declare function setTimeout<Given extends unknown[]>(
  task: (...given: Given) => unknown,
  ms?: number,
  ...given: Given
): RunTimer
/** Accepts the `resolve` function of a promise. */
declare function setTimeout(task: (value: undefined) => unknown, ms?: number): RunTimer
declare function clearTimeout(timer: number | null | undefined): void
/** Calls `task` every `ms` of virtual time. `ms` is treated as it is by `setTimeout`. */
declare function setInterval<Given extends unknown[]>(
  task: (...given: Given) => unknown,
  ms?: number,
  ...given: Given
): RunTimer
declare function clearInterval(timer: number | null | undefined): void
/**
 * Calls `task` after the current event, at the same virtual time. After 1,000 consecutive
 * immediates, each further one takes 10 µs, so that time passes in a loop that polls.
 */
declare function setImmediate<Given extends unknown[]>(
  task: (...given: Given) => unknown,
  ...given: Given
): RunTimer
declare function clearImmediate(timer: number | null | undefined): void
declare function queueMicrotask(task: () => unknown): void

declare const performance: {
  /**
   * Returns the virtual milliseconds since this instance started, so values from different
   * instances cannot be compared. Time does not advance while synchronous code runs.
   */
  now(): number
  /** The start time of this instance, in virtual milliseconds since the Unix epoch. */
  readonly timeOrigin: number
}

declare const crypto: {
  /** Returns a version 4 UUID that is derived from the run's seed. */
  randomUUID(): string
  /** Fills the array with random bytes that are derived from the run's seed, and returns it. */
  getRandomValues<Bytes extends ArrayBufferView>(into: Bytes): Bytes
  readonly subtle: {
    /**
     * Computes a hash of `data`. Supports SHA-1, SHA-256, SHA-384, and SHA-512, and rejects with a
     * `NotSupportedError` for other algorithms.
     */
    digest(
      name: string | { name: string },
      data: ArrayBuffer | ArrayBufferView,
    ): Promise<ArrayBuffer>
    /** Imports an HMAC key. Rejects with a `NotSupportedError` for other algorithms. */
    importKey(
      format: 'raw' | 'jwk',
      data: BufferSource | JsonWebKey,
      algorithm: HmacImportParams,
      extractable: boolean,
      usages: readonly KeyUsage[],
    ): Promise<CryptoKey>
    /** Generates an HMAC key from the run's seed. */
    generateKey(
      algorithm: HmacImportParams,
      extractable: boolean,
      usages: readonly KeyUsage[],
    ): Promise<CryptoKey>
    exportKey(format: 'raw', key: CryptoKey): Promise<ArrayBuffer>
    exportKey(format: 'jwk', key: CryptoKey): Promise<JsonWebKey>
    /** Computes the HMAC of `data`. The algorithm must be `HMAC`. */
    sign(algorithm: AlgorithmIdentifier, key: CryptoKey, data: BufferSource): Promise<ArrayBuffer>
    /** Returns whether `signature` is the HMAC of `data`. */
    verify(
      algorithm: AlgorithmIdentifier,
      key: CryptoKey,
      signature: BufferSource,
      data: BufferSource,
    ): Promise<boolean>
  }
}
type BufferSource = ArrayBuffer | ArrayBufferView
type AlgorithmIdentifier = string | { name: string }
type KeyUsage = 'sign' | 'verify'
interface HmacImportParams {
  /** Must be `HMAC`. */
  name: string
  /** SHA-1, SHA-256, SHA-384, or SHA-512. */
  hash: AlgorithmIdentifier
  /** The length of a generated key in bits. Defaults to the block size of the hash function. */
  length?: number
}
interface JsonWebKey {
  kty?: string
  /** The secret, encoded as Base64url. */
  k?: string
  alg?: string
  ext?: boolean
  key_ops?: string[]
}
/** An HMAC key from `crypto.subtle.importKey` or `crypto.subtle.generateKey`. */
declare class CryptoKey {
  private constructor()
  readonly type: 'secret'
  readonly extractable: boolean
  readonly algorithm: { name: string; hash: { name: string }; length: number }
  readonly usages: KeyUsage[]
}

/** Writes to the run's log. */
declare const console: {
  log(...values: unknown[]): void
  info(...values: unknown[]): void
  warn(...values: unknown[]): void
  error(...values: unknown[]): void
  debug(...values: unknown[]): void
  trace(...values: unknown[]): void
  dir(value: unknown, options?: object): void
  dirxml(...values: unknown[]): void
  /** Logs `rows` as a table, with one line per row. `columns` selects the properties to include. */
  table(rows: unknown, columns?: readonly string[]): void
  assert(holds?: unknown, ...values: unknown[]): void
  count(label?: string): void
  countReset(label?: string): void
  time(label?: string): void
  timeLog(label?: string, ...values: unknown[]): void
  timeEnd(label?: string): void
  group(...label: unknown[]): void
  groupCollapsed(...label: unknown[]): void
  groupEnd(): void
  clear(): void
}

/** Returns a deep copy of `value`. Throws a `DataCloneError` if the value contains a function. */
declare function structuredClone<T>(value: T): T
/**
 * Decodes Base64 into a string with one character per byte. Throws a `RangeError` for invalid
 * input.
 */
declare function atob(text: string): string
/**
 * Encodes a string with one character per byte as Base64. Throws a `RangeError` for characters
 * above U+00FF.
 */
declare function btoa(text: string): string

declare class TextEncoder {
  readonly encoding: string
  encode(text?: string): Uint8Array<ArrayBuffer>
  encodeInto(text: string, into: Uint8Array): { read: number; written: number }
}
declare class TextDecoder {
  constructor(encoding?: string, options?: { fatal?: boolean; ignoreBOM?: boolean })
  readonly encoding: string
  readonly fatal: boolean
  readonly ignoreBOM: boolean
  decode(bytes?: ArrayBuffer | ArrayBufferView, options?: { stream?: boolean }): string
}

declare class URL {
  constructor(url: string | URL, base?: string | URL)
  static canParse(url: string | URL, base?: string | URL): boolean
  static parse(url: string | URL, base?: string | URL): URL | null
  href: string
  readonly origin: string
  protocol: string
  username: string
  password: string
  host: string
  hostname: string
  port: string
  pathname: string
  search: string
  hash: string
  readonly searchParams: URLSearchParams
  toString(): string
  toJSON(): string
}
type URLPatternPart =
  'protocol' | 'username' | 'password' | 'hostname' | 'port' | 'pathname' | 'search' | 'hash'
type URLPatternInput = string | Partial<Record<URLPatternPart | 'baseURL', string>>
type URLPatternResult = { inputs: URLPatternInput[] } & Record<
  URLPatternPart,
  { input: string; groups: Record<string, string | undefined> }
>
/** Matches URLs against a pattern such as `{ pathname: '/orders/:id' }`. */
declare class URLPattern {
  constructor(pattern?: URLPatternInput, options?: { ignoreCase?: boolean })
  constructor(pattern: string, base: string, options?: { ignoreCase?: boolean })
  readonly protocol: string
  readonly username: string
  readonly password: string
  readonly hostname: string
  readonly port: string
  readonly pathname: string
  readonly search: string
  readonly hash: string
  readonly hasRegExpGroups: boolean
  test(url?: URLPatternInput, base?: string): boolean
  exec(url?: URLPatternInput, base?: string): URLPatternResult | null
}
declare class URLSearchParams {
  constructor(
    from?:
      | string
      | URLSearchParams
      | Iterable<readonly [string, string]>
      | Readonly<Record<string, string>>,
  )
  readonly size: number
  append(name: string, value: string): void
  delete(name: string, value?: string): void
  get(name: string): string | null
  getAll(name: string): string[]
  has(name: string, value?: string): boolean
  set(name: string, value: string): void
  sort(): void
  forEach(task: (value: string, name: string, all: URLSearchParams) => void, self?: unknown): void
  entries(): IterableIterator<[string, string]>
  keys(): IterableIterator<string>
  values(): IterableIterator<string>
  [Symbol.iterator](): IterableIterator<[string, string]>
  toString(): string
}

/**
 * Sends an HTTP request over the simulated network. The host is a service, as in
 * `http://stock/items/7`, or one instance, as in `http://stock-2/items/7`.
 *
 * Resolves for every status, so check `response.ok`. If no response arrives, rejects with a
 * `TypeError` whose `cause.code` is, for example, `ECONNREFUSED`, `UND_ERR_SOCKET`, or
 * `ECONNRESET`. It waits up to 300 s for a response. For a shorter deadline, pass
 * `signal: AbortSignal.timeout(ms)`.
 */
declare function fetch(input: RequestInfo | URL, init?: RequestInit): Promise<Response>

type RequestInfo = Request | string
type HeadersInit = Headers | Iterable<readonly string[]> | Readonly<Record<string, string>>
type BodyInit = string | BufferSource | Blob | FormData | URLSearchParams | ReadableStream
type BlobPart = string | BufferSource | Blob
declare class Blob {
  constructor(parts?: Iterable<BlobPart>, options?: { type?: string })
  readonly size: number
  readonly type: string
  slice(start?: number, end?: number, type?: string): Blob
  text(): Promise<string>
  bytes(): Promise<Uint8Array<ArrayBuffer>>
  arrayBuffer(): Promise<ArrayBuffer>
  stream(): ReadableStream
  textStream(): ReadableStream<string>
}
declare class File extends Blob {
  constructor(
    parts: Iterable<BlobPart>,
    name: string,
    options?: { type?: string; lastModified?: number },
  )
  readonly name: string
  readonly lastModified: number
}
type FormDataEntryValue = string | File
/** The fields of a form. As a body, it is sent as `multipart/form-data`. */
declare class FormData {
  append(name: string, value: string | Blob, fileName?: string): void
  set(name: string, value: string | Blob, fileName?: string): void
  delete(name: string): void
  get(name: string): FormDataEntryValue | null
  getAll(name: string): FormDataEntryValue[]
  has(name: string): boolean
  forEach(task: (value: FormDataEntryValue, name: string, all: FormData) => void): void
  entries(): IterableIterator<[string, FormDataEntryValue]>
  keys(): IterableIterator<string>
  values(): IterableIterator<FormDataEntryValue>
  [Symbol.iterator](): IterableIterator<[string, FormDataEntryValue]>
}
interface QueuingStrategy<Chunk = any> {
  highWaterMark?: number
  size?: (chunk: Chunk) => number
}
declare class CountQueuingStrategy {
  constructor(options: { highWaterMark: number })
  readonly highWaterMark: number
}
declare class ByteLengthQueuingStrategy extends CountQueuingStrategy {}
declare class ReadableStreamDefaultController<Chunk = any> {
  /** The room in the queue. It is 0 or less if the reader is not keeping up. */
  readonly desiredSize: number | null
  enqueue(chunk: Chunk): void
  close(): void
  error(error?: unknown): void
}
declare class ReadableStreamDefaultReader<Chunk = any> {
  readonly closed: Promise<void>
  read(): Promise<{ done: false; value: Chunk } | { done: true; value: undefined }>
  cancel(reason?: unknown): Promise<void>
  releaseLock(): void
}
interface StreamPipeOptions {
  preventClose?: boolean
  preventAbort?: boolean
  preventCancel?: boolean
  signal?: AbortSignal
}
/** A stream of chunks, such as a body. A chunk can end anywhere, even inside a character. */
declare class ReadableStream<Chunk = Uint8Array> {
  constructor(
    source?: {
      type?: 'bytes'
      start?(controller: ReadableStreamDefaultController<Chunk>): unknown
      pull?(controller: ReadableStreamDefaultController<Chunk>): unknown
      cancel?(reason: unknown): unknown
    },
    strategy?: QueuingStrategy<Chunk>,
  )
  static from<Chunk>(chunks: AsyncIterable<Chunk> | Iterable<Chunk>): ReadableStream<Chunk>
  readonly locked: boolean
  cancel(reason?: unknown): Promise<void>
  getReader(): ReadableStreamDefaultReader<Chunk>
  pipeTo(destination: WritableStream<Chunk>, options?: StreamPipeOptions): Promise<void>
  pipeThrough<Output>(
    transform: { writable: WritableStream<Chunk>; readable: ReadableStream<Output> },
    options?: StreamPipeOptions,
  ): ReadableStream<Output>
  tee(): [ReadableStream<Chunk>, ReadableStream<Chunk>]
  values(options?: { preventCancel?: boolean }): AsyncIterableIterator<Chunk>
  [Symbol.asyncIterator](): AsyncIterableIterator<Chunk>
}
declare class WritableStreamDefaultController {
  readonly signal: AbortSignal
  error(error?: unknown): void
}
declare class WritableStreamDefaultWriter<Chunk = any> {
  readonly closed: Promise<void>
  /** Resolves when the queue has room. */
  readonly ready: Promise<void>
  readonly desiredSize: number | null
  write(chunk: Chunk): Promise<void>
  close(): Promise<void>
  abort(reason?: unknown): Promise<void>
  releaseLock(): void
}
declare class WritableStream<Chunk = any> {
  constructor(
    sink?: {
      start?(controller: WritableStreamDefaultController): unknown
      write?(chunk: Chunk, controller: WritableStreamDefaultController): unknown
      close?(): unknown
      abort?(reason: unknown): unknown
    },
    strategy?: QueuingStrategy<Chunk>,
  )
  readonly locked: boolean
  getWriter(): WritableStreamDefaultWriter<Chunk>
  close(): Promise<void>
  abort(reason?: unknown): Promise<void>
}
declare class TransformStreamDefaultController<Output = any> {
  readonly desiredSize: number | null
  enqueue(chunk: Output): void
  error(error?: unknown): void
  terminate(): void
}
declare class TransformStream<Input = any, Output = any> {
  constructor(
    transformer?: {
      start?(controller: TransformStreamDefaultController<Output>): unknown
      transform?(chunk: Input, controller: TransformStreamDefaultController<Output>): unknown
      flush?(controller: TransformStreamDefaultController<Output>): unknown
    },
    writableStrategy?: QueuingStrategy<Input>,
    readableStrategy?: QueuingStrategy<Output>,
  )
  readonly readable: ReadableStream<Output>
  readonly writable: WritableStream<Input>
}
declare class TextEncoderStream extends TransformStream<string, Uint8Array> {
  constructor()
}
declare class TextDecoderStream extends TransformStream<Uint8Array, string> {
  constructor(encoding?: string, options?: { fatal?: boolean; ignoreBOM?: boolean })
}
/** A body can be read only once. To read it again, call `clone` first. */
interface HttpBody {
  readonly headers: Headers
  readonly body: ReadableStream | null
  readonly bodyUsed: boolean
  text(): Promise<string>
  textStream(): ReadableStream<string>
  json(): Promise<any>
  bytes(): Promise<Uint8Array<ArrayBuffer>>
  arrayBuffer(): Promise<ArrayBuffer>
  blob(): Promise<Blob>
  /** Parses a URL-encoded or multipart form. */
  formData(): Promise<FormData>
}
interface RequestInit {
  /** Defaults to `GET`. */
  method?: string
  headers?: HeadersInit
  body?: BodyInit | null
  /** Aborts the request, so that `fetch` rejects, or the reading of the response's body. */
  signal?: AbortSignal | null
  /** Whether `fetch` follows a redirect (the default), returns it, or rejects. */
  redirect?: 'follow' | 'manual' | 'error'
  /** As in Node.js, this is required if `body` is a stream. */
  duplex?: 'half'
}
interface ResponseInit {
  /** Defaults to 200. */
  status?: number
  statusText?: string
  headers?: HeadersInit
}
/** HTTP headers. Names are case-insensitive. */
declare class Headers {
  constructor(init?: HeadersInit)
  append(name: string, value: string): void
  delete(name: string): void
  /** Returns all values of a header, separated by commas. */
  get(name: string): string | null
  /** Returns each `Set-Cookie` header separately. */
  getSetCookie(): string[]
  has(name: string): boolean
  set(name: string, value: string): void
  forEach(task: (value: string, name: string, all: Headers) => void, self?: unknown): void
  entries(): IterableIterator<[string, string]>
  keys(): IterableIterator<string>
  values(): IterableIterator<string>
  [Symbol.iterator](): IterableIterator<[string, string]>
}
interface Request extends HttpBody {}
/** An HTTP request. */
declare class Request {
  constructor(input: RequestInfo | URL, init?: RequestInit)
  readonly method: string
  readonly url: string
  readonly redirect: 'follow' | 'manual' | 'error'
  /** In a server, this signal aborts if the client disconnects before the response is sent. */
  readonly signal: AbortSignal
  clone(): Request
}
interface Response extends HttpBody {}
/** An HTTP response. The headers of a response from `fetch` are read-only. */
declare class Response {
  constructor(body?: BodyInit | null, init?: ResponseInit)
  /** Creates a response with a JSON body and the corresponding content type. */
  static json(value: unknown, init?: ResponseInit): Response
  /** Creates a redirect to an absolute URL. The status defaults to 302. */
  static redirect(url: string | URL, status?: number): Response
  static error(): Response
  readonly status: number
  readonly statusText: string
  /** Whether the status is between 200 and 299. */
  readonly ok: boolean
  readonly type: 'default' | 'basic' | 'error'
  /** The URL that responded, after any redirects. */
  readonly url: string
  readonly redirected: boolean
  clone(): Response
}

declare class Event {
  constructor(type: string, options?: { bubbles?: boolean; cancelable?: boolean })
  readonly type: string
  readonly bubbles: boolean
  readonly cancelable: boolean
  readonly target: EventTarget | null
  readonly currentTarget: EventTarget | null
  readonly defaultPrevented: boolean
  preventDefault(): void
  stopPropagation(): void
  stopImmediatePropagation(): void
}
declare class CustomEvent<T = any> extends Event {
  constructor(type: string, options?: { detail?: T; bubbles?: boolean; cancelable?: boolean })
  readonly detail: T
}
type Listener = ((event: any) => unknown) | { handleEvent(event: any): unknown }
/** Dispatches events within one instance. To notify other instances, use `publish`. */
declare class EventTarget {
  addEventListener(
    type: string,
    listener: Listener | null,
    options?: boolean | { once?: boolean; signal?: AbortSignal },
  ): void
  removeEventListener(type: string, listener: Listener | null): void
  dispatchEvent(event: Event): boolean
}

declare class AbortSignal extends EventTarget {
  private constructor()
  static abort(reason?: unknown): AbortSignal
  /**
   * Returns a signal that aborts after `ms` of virtual time. Throws a `RangeError` if `ms` is
   * negative or fractional.
   */
  static timeout(ms: number): AbortSignal
  static any(signals: Iterable<AbortSignal>): AbortSignal
  readonly aborted: boolean
  readonly reason: any
  onabort: ((event: Event) => unknown) | null
  throwIfAborted(): void
}
declare class AbortController {
  readonly signal: AbortSignal
  abort(reason?: unknown): void
}
declare class DOMException extends Error {
  constructor(message?: string, options?: string | { name?: string; cause?: unknown })
  /** The legacy numeric code, such as 20 for `AbortError` and 23 for `TimeoutError`, or 0. */
  readonly code: number
}

interface JSON {
  /** Returns an object that `JSON.stringify` writes as exactly this text. */
  rawJSON(text: string): { readonly rawJSON: string }
  isRawJSON(value: unknown): value is { readonly rawJSON: string }
  /** `source` is the text of a primitive value, such as a number with too many digits. */
  parse(text: string, reviver: (key: string, value: any, context: { source?: string }) => any): any
}

/** `exercises.ts` can import a unified diff, which evaluates to one edit per hunk. */
declare module '*.patch' {
  const edits: readonly import('orrery').Edit[]
  export default edits
}

/** The text of the lab's `settings.json`, in which numbers keep all their digits. */
declare module '*/settings.json?raw' {
  const text: string
  export default text
}
