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
   * Returns the virtual milliseconds since the start of the run. Time does not advance while
   * synchronous code runs.
   */
  now(): number
  /** The start time of the run, in virtual milliseconds since the Unix epoch. */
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
  }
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

interface RegExpConstructor {
  /** Escapes a string so that a regular expression matches it literally. */
  escape(text: string): string
}
interface ErrorConstructor {
  isError(value: unknown): value is Error
}
