/** The body of a `Request` or a `Response`. It is either complete or a stream. */
import { warnAtRunningCode } from '../report-refusal.ts'
import type { AbortSignal } from './abort.ts'
import { Blob, concatenateParts, getBlobBytes } from './blob.ts'
import { FormData } from './form-data.ts'
import type { Headers } from './headers.ts'
import { encodeUtf8, installedGlobals } from './installed-globals.ts'
import { encodeMultipart, parseMultipart } from './multipart.ts'
import type {
  ReadableStreamDefaultController,
  ReadableStreamDefaultReader,
  UnderlyingSource,
} from './streams/readable-state.ts'
import { isStreamDisturbed, ReadableStream } from './streams/readable-stream.ts'
import { createStateError } from './streams/stream-queue.ts'
import { TextDecoderStream, TransformStream } from './streams/transform-stream.ts'
import { toUint8Array } from './text-encoding.ts'
import { URLSearchParams } from './url-search-params.ts'

/** Text stays a string, so that the common case needs no encoding. */
export type BodyContent = string | Uint8Array

const formContentType = 'application/x-www-form-urlencoded'

const toBytes = (content: BodyContent): Uint8Array =>
  typeof content === 'string' ? encodeUtf8(content) : content.slice()

function toText(content: BodyContent): string {
  if (typeof content !== 'string') return new installedGlobals.TextDecoder().decode(content)
  return content.startsWith('\uFEFF') ? content.slice(1) : content
}

function parseForm(content: BodyContent, type: string): FormData {
  if (/^multipart\/form-data/i.test(type)) return parseMultipart(toBytes(content), type)
  if (!type.toLowerCase().startsWith(formContentType))
    throw new TypeError(
      `Content-Type was not one of "multipart/form-data" or "${formContentType}".`,
    )
  const form = new FormData()
  for (const [name, value] of new URLSearchParams(toText(content))) form.append(name, value)
  return form
}

export const streamingWarning =
  'On this host, the other side receives nothing before the body ends, so a request or a response cannot be streamed.'

/** The `fetch` that received a body, which can still fail until the body has been read. */
export interface BodyTransfer {
  readonly signal: AbortSignal | null
  /** Set if the body cannot be received. It resolves with the error, or when `signal` aborts. */
  readonly failure: Promise<unknown> | null
  /** Set if the server wrote the body over time, but it has arrived as a whole. */
  readonly isStreamed?: true | undefined
}

/** Waits for the rest of a body, and rejects if it does not arrive. */
async function finishTransfer({ signal, failure }: BodyTransfer): Promise<void> {
  const error = await failure
  signal?.throwIfAborted()
  if (failure !== null) throw error
}

interface StreamState {
  /** Complete content becomes a stream only if it is read as one. */
  content: BodyContent | ReadableStream
  readonly transfer: BodyTransfer | null
  /** Whether the content has been taken as a whole. */
  isConsumed: boolean
}
let getState: (stream: BodyStream) => StreamState

/** The `body` of a request or a response. */
export class BodyStream extends ReadableStream {
  readonly #state: StreamState

  constructor(content: BodyContent | ReadableStream, transfer: BodyTransfer | null = null) {
    super()
    this.#state = { content, transfer, isConsumed: false }
  }
  static {
    getState = (stream) => stream.#state
  }
  override get locked(): boolean {
    const { content, isConsumed } = this.#state
    return isConsumed || (content instanceof ReadableStream && content.locked)
  }
  override cancel(reason?: unknown): Promise<void> {
    const { content, transfer } = this.#state
    const canceled = this.locked ? super.cancel() : this.#open(content).cancel(reason)
    if (this.locked || !transfer?.signal?.aborted) return canceled
    return Promise.reject(transfer.signal.reason)
  }
  override getReader(options?: { mode?: unknown }): ReadableStreamDefaultReader {
    const { content, transfer, isConsumed } = this.#state
    if (isConsumed) throw createStateError('ReadableStream is locked')
    if (transfer?.isStreamed) warnAtRunningCode(streamingWarning)
    return this.#open(content).getReader(options)
  }

  #open(content: BodyContent | ReadableStream): ReadableStream {
    if (content instanceof ReadableStream) return content
    const { transfer } = this.#state
    const deliver = (controller: ReadableStreamDefaultController): void => {
      if (content.length > 0) controller.enqueue(toBytes(content))
      controller.close()
    }
    const source: UnderlyingSource =
      transfer === null
        ? { start: deliver }
        : { pull: (controller) => finishTransfer(transfer).then(() => deliver(controller)) }
    this.#state.content = new ReadableStream(source, { highWaterMark: 0 })
    return this.#state.content
  }
}
// The class is not a global, so changes to it would not be isolated between instances.
Object.freeze(BodyStream)
Object.freeze(BodyStream.prototype)

const isUsed = ({ content, isConsumed }: StreamState): boolean =>
  isConsumed || (content instanceof ReadableStream && isStreamDisturbed(content))

function getUsableState(stream: BodyStream): StreamState {
  const state = getState(stream)
  if (!isUsed(state) && !stream.locked) return state
  throw new TypeError('Body is unusable: Body has already been read')
}

/** Returns the content of a body and marks it as used. Throws if it was used or aborted. */
export function consumeBody(stream: BodyStream): BodyContent | ReadableStream {
  const state = getUsableState(stream)
  state.transfer?.signal?.throwIfAborted()
  state.isConsumed = true
  return state.content
}

/** Copies a body without using it. Throws if it was already used. */
export function cloneBody(stream: BodyStream | null): BodyStream | null {
  if (stream === null) return null
  const state = getUsableState(stream)
  if (!(state.content instanceof ReadableStream))
    return new BodyStream(state.content, state.transfer)
  const [own, copy] = state.content.tee()
  state.content = own
  return new BodyStream(copy, state.transfer)
}

export async function readWholeStream(stream: ReadableStream): Promise<Uint8Array> {
  const chunks: unknown[] = []
  for await (const chunk of stream) {
    if (!(chunk instanceof Uint8Array)) throw new TypeError('Received non-Uint8Array chunk')
    chunks.push(chunk)
  }
  return concatenateParts(chunks)
}

/** As in Node.js, an asynchronous iterable can yield text. */
function createIterableBody(iterable: AsyncIterable<unknown>): BodyStream {
  const encoder = new TransformStream({
    transform: (chunk, controller) =>
      controller.enqueue(typeof chunk === 'string' ? encodeUtf8(chunk) : chunk),
  })
  return new BodyStream(ReadableStream.from(iterable).pipeThrough(encoder))
}

export const isStreamLike = (init: unknown): init is AsyncIterable<unknown> =>
  typeof init === 'object' && init !== null && Symbol.asyncIterator in init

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
  if (init instanceof Blob || init instanceof FormData) {
    const { type, bytes } =
      init instanceof Blob ? { type: init.type, bytes: getBlobBytes(init) } : encodeMultipart(init)
    if (type !== '' && !headers.has('content-type')) headers.set('content-type', type)
    return new BodyStream(bytes)
  }
  if (init instanceof ReadableStream) {
    if (!init.locked && !isStreamDisturbed(init)) return new BodyStream(init)
    throw new TypeError('Response body object should not be disturbed or locked')
  }
  if (isStreamLike(init)) return createIterableBody(init)
  if (!headers.has('content-type')) {
    const type = init instanceof URLSearchParams ? formContentType : 'text/plain'
    headers.set('content-type', `${type};charset=UTF-8`)
  }
  // UTF-8 cannot represent an unpaired surrogate.
  return new BodyStream(String(init).replace(/[\uD800-\uDFFF]/gu, '\uFFFD'))
}

/** Whether any member that concerns the body has been used. */
export let wasBodyAccessed: (owner: HttpBodyOwner) => boolean

/** Returns the content for the stepper, without counting as a use of the body. */
export let peekBody: (owner: HttpBodyOwner) => BodyContent | undefined

/** The members that `Request` and `Response` share. */
export class HttpBodyOwner {
  readonly #headers: Headers
  readonly #body: BodyStream | null
  #wasAccessed = false

  constructor(headers: Headers, body: BodyStream | null) {
    this.#headers = headers
    this.#body = body
  }
  static {
    wasBodyAccessed = (owner) => owner.#wasAccessed
    peekBody = (owner) => {
      const state = owner.#body && getState(owner.#body)
      if (!state || state.transfer?.failure) return undefined
      return state.content instanceof ReadableStream ? undefined : state.content
    }
  }
  get headers(): Headers {
    return this.#headers
  }
  get body(): BodyStream | null {
    this.#wasAccessed = true
    return this.#body
  }
  get bodyUsed(): boolean {
    return this.#body !== null && isUsed(getState(this.#body))
  }
  async #read<Value>(convert: (content: BodyContent) => Value): Promise<Value> {
    this.#wasAccessed = true
    if (this.#body === null) return convert('')
    const { transfer } = getState(this.#body)
    const content = consumeBody(this.#body)
    if (content instanceof ReadableStream) return convert(await readWholeStream(content))
    if (transfer !== null) await finishTransfer(transfer)
    return convert(content)
  }
  text(): Promise<string> {
    return this.#read(toText)
  }
  textStream(): ReadableStream {
    const body = this.body ?? new BodyStream('')
    if (this.bodyUsed || body.locked)
      throw new TypeError('Body is unusable: Body has already been read')
    return body.pipeThrough(new TextDecoderStream())
  }
  json(): Promise<unknown> {
    return this.#read((content) => JSON.parse(toText(content)))
  }
  bytes(): Promise<Uint8Array> {
    return this.#read(toBytes)
  }
  arrayBuffer(): Promise<ArrayBufferLike> {
    return this.#read((content) => toBytes(content).buffer)
  }
  formData(): Promise<FormData> {
    return this.#read((content) => parseForm(content, this.#headers.get('content-type') ?? ''))
  }
  blob(): Promise<Blob> {
    const type = this.#headers.get('content-type')?.replace(/;\s+/g, ';')
    return this.#read((content) => new Blob([content], { type }))
  }
}
