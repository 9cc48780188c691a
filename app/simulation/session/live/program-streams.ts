/** Carries the bodies that an outside program sends or receives in chunks. */
import { liveLimits } from '../../../model/protocol/live-types.ts'
import type { ProgramMessage } from '../../../model/sdk/orrery.d.ts'
import type { HttpResponseMessage } from '../../../model/trace/http-message-payloads.ts'
import { readBodyBytes } from '../../../model/trace/rpc-rows.ts'
import type { BodyReceiver, BodySource } from '../../engine/rpc/body-types.ts'
import type { ResponseListener } from '../../engine/rpc/call-types.ts'
import { ChunkQueue } from '../../engine/rpc/chunk-queue.ts'
import type { SdkCallSite } from '../../platform/sdk/call-site.ts'
import { encodeBody } from '../../platform/sdk/http-messages.ts'
import { ResponseStream } from '../../platform/sdk/response-stream.ts'

/** A response of the program whose body is still arriving. */
export class StreamedReply {
  /** Null if the caller takes only the whole body, as for a handler of the SDK. */
  readonly #stream: ResponseStream | null
  readonly #collected = new ChunkQueue()
  readonly #head: HttpResponseMessage
  readonly #respond: (response: object) => void

  constructor(
    site: Pick<SdkCallSite, 'sim' | 'instance'>,
    caller: object,
    head: HttpResponseMessage,
    respond: (response: object) => void,
  ) {
    this.#head = head
    this.#respond = respond
    this.#stream = ResponseStream.start({ ...site, name: 'serve', line: 0 }, caller, head, false)
    if (this.#stream !== null) respond(this.#stream.reply)
  }

  get hasSentHead(): boolean {
    return this.#stream !== null
  }

  /** Whether the client had already gone when the response started. */
  get isTooLate(): boolean {
    return this.#stream?.isTooLate ?? false
  }

  write(chunk: Omit<ProgramMessage, 'headers'>): void {
    const bytes = Uint8Array.from(readBodyBytes(chunk), (byte) => byte.charCodeAt(0))
    if (this.#stream === null) this.#collected.push(bytes)
    else this.#stream.write(bytes)
  }

  end(): void {
    if (this.#stream !== null) this.#stream.end(() => {})
    else this.#respond({ ...this.#head, ...encodeBody(this.#collected.take(Infinity)) })
  }

  abandon(): void {
    this.#stream?.abandon()
  }
}

interface StreamedResponse {
  readonly head: HttpResponseMessage
  readonly source: BodySource
  readonly listener: ResponseListener
  /** Runs a task in the instance of the program. */
  run(task: () => void): void
  /** Receives the head if the body is complete. */
  finish(outcome: object): void
}

/** Passes the response of a service to the program, as fast as the program reads it. */
export function relayToProgram({ head, source, listener, run, finish }: StreamedResponse): void {
  const fail = (): void => finish({ status: 'lost', body: 'the connection was closed' })
  let unreadBytes = 0
  const receiver: BodyReceiver = {
    onChunk(bytes) {
      listener.onChunk(bytes)
      unreadBytes += bytes.length
      return unreadBytes < liveLimits.readReportBytes
    },
    onEnd: () => finish(head),
    onError: fail,
  }
  listener.onSent(() =>
    run(() => {
      source.cancel()
      fail()
    }),
  )
  listener.onHead(head, (bytes) =>
    run(() => {
      unreadBytes -= bytes
      source.resume(receiver)
    }),
  )
  source.resume(receiver)
}
