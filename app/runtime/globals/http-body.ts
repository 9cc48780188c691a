/** The body of a `Request` or a `Response`. A body is always held in memory as a whole. */
import type { Headers } from './headers.ts'
import { encodeUtf8, installedGlobals } from './installed-globals.ts'
import { toUint8Array } from './text-encoding.ts'
import { URLSearchParams } from './url-search-params.ts'

/** Text stays a string, so that the common case needs no encoding. */
export type BodyContent = string | Uint8Array

const formContentType = 'application/x-www-form-urlencoded'

const createUnsupportedError = (feature: string) =>
  new TypeError(
    `${feature} is not available in the simulation. ` +
      'Use a complete body: a string, JSON, bytes, or URLSearchParams.',
  )

const toBytes = (content: BodyContent): Uint8Array =>
  typeof content === 'string' ? encodeUtf8(content) : content.slice()

function toText(content: BodyContent): string {
  if (typeof content !== 'string') return new installedGlobals.TextDecoder().decode(content)
  return content.startsWith('\uFEFF') ? content.slice(1) : content
}

interface StreamState {
  readonly content: BodyContent
  isUsed: boolean
  isLocked: boolean
}
let getState: (stream: BodyStream) => StreamState

/**
 * Replaces the `ReadableStream` in the `body` property. It can be passed to another request or
 * response, canceled, or read as a single chunk.
 */
export class BodyStream {
  readonly #state: StreamState

  constructor(content: BodyContent) {
    this.#state = { content, isUsed: false, isLocked: false }
  }
  static {
    getState = (stream) => stream.#state
  }
  get locked(): boolean {
    return this.#state.isLocked
  }
  cancel(): Promise<void> {
    if (this.locked) return Promise.reject(new TypeError('Invalid state: ReadableStream is locked'))
    this.#state.isUsed = true
    return Promise.resolve()
  }
  getReader() {
    const state = this.#state
    if (state.isLocked) throw new TypeError('Invalid state: ReadableStream is locked')
    state.isLocked = true
    return {
      read: async () => {
        const done = state.isUsed || state.content.length === 0
        state.isUsed = true
        return { value: done ? undefined : toBytes(state.content), done }
      },
      cancel: async () => {
        state.isUsed = true
      },
      releaseLock: () => {
        state.isLocked = false
      },
    }
  }
  [Symbol.asyncIterator]() {
    return { next: this.getReader().read }
  }
  tee(): never {
    throw createUnsupportedError('body.tee()')
  }
  pipeTo(): never {
    throw createUnsupportedError('body.pipeTo()')
  }
  pipeThrough(): never {
    throw createUnsupportedError('body.pipeThrough()')
  }
  get [Symbol.toStringTag](): string {
    return 'ReadableStream'
  }
}
// The class is not a global, so changes to it would not be isolated between instances.
Object.freeze(BodyStream)
Object.freeze(BodyStream.prototype)

function getUsableState(stream: BodyStream): StreamState {
  const state = getState(stream)
  if (!state.isUsed && !state.isLocked) return state
  throw new TypeError('Body is unusable: Body has already been read')
}

/** Returns the content of a body and marks it as used. Throws if it was already used. */
export function consumeBody(stream: BodyStream): BodyContent {
  const state = getUsableState(stream)
  state.isUsed = true
  state.isLocked = true
  return state.content
}

/** Copies a body without using it. Throws if it was already used. */
export const cloneBody = (stream: BodyStream | null): BodyStream | null =>
  stream && new BodyStream(getUsableState(stream).content)

/** Converts the `body` argument of a constructor, and sets its default content type. */
export function createBody(init: unknown, headers: Headers): BodyStream | null {
  if (init === undefined || init === null) return null
  if (init instanceof BodyStream) {
    getUsableState(init)
    return init
  }
  if (init instanceof ArrayBuffer || ArrayBuffer.isView(init)) {
    return new BodyStream(toUint8Array(init).slice())
  }
  if (typeof init === 'object' && (Symbol.asyncIterator in init || 'getReader' in init)) {
    throw createUnsupportedError('A streaming body')
  }
  if (!headers.has('content-type')) {
    const type = init instanceof URLSearchParams ? formContentType : 'text/plain'
    headers.set('content-type', `${type};charset=UTF-8`)
  }
  // UTF-8 cannot represent an unpaired surrogate.
  return new BodyStream(String(init).replace(/[\uD800-\uDFFF]/gu, '\uFFFD'))
}

/** The members that `Request` and `Response` share. */
export class HttpBodyOwner {
  readonly #headers: Headers
  readonly #body: BodyStream | null

  constructor(headers: Headers, body: BodyStream | null) {
    this.#headers = headers
    this.#body = body
  }
  get headers(): Headers {
    return this.#headers
  }
  get body(): BodyStream | null {
    return this.#body
  }
  get bodyUsed(): boolean {
    return this.#body !== null && getState(this.#body).isUsed
  }
  #consume(): BodyContent {
    return this.#body === null ? '' : consumeBody(this.#body)
  }
  async text(): Promise<string> {
    return toText(this.#consume())
  }
  async json(): Promise<unknown> {
    return JSON.parse(toText(this.#consume()))
  }
  async bytes(): Promise<Uint8Array> {
    return toBytes(this.#consume())
  }
  async arrayBuffer(): Promise<ArrayBufferLike> {
    return toBytes(this.#consume()).buffer
  }
  /** Supports only URL-encoded forms. `URLSearchParams` has the same methods as `FormData`. */
  async formData(): Promise<URLSearchParams> {
    const type = this.#headers.get('content-type') ?? ''
    if (type.toLowerCase().startsWith(formContentType)) {
      return new URLSearchParams(toText(this.#consume()))
    }
    throw new TypeError(`formData() supports only ${formContentType}, but the type is '${type}'.`)
  }
  async blob(): Promise<never> {
    throw createUnsupportedError('blob()')
  }
}
