/** Sends a standard `Response` whose body is a stream or is large, as `@hono/node-server` does. */
import type { HttpResponseMessage } from '../../../model/trace/http-message-payloads.ts'
import { warnAboutLimit } from '../../engine/limit-warnings.ts'
import { type BodyContent, readWholeStream, streamingWarning } from '../globals/http-body.ts'
import { ReadableStream } from '../globals/streams/readable-stream.ts'
import { ignore } from '../globals/streams/stream-queue.ts'
import { sendReadable, toBodyBytes } from './body-streams.ts'
import { type SdkCallSite, warnAtCallSite } from './call-site.ts'
import { disconnectListeners } from './http-listeners.ts'
import { ResponseStream } from './response-stream.ts'

interface WebResponse {
  readonly head: HttpResponseMessage
  readonly body: BodyContent | ReadableStream
  /** Encodes the response as one message, for a host or a caller that gets no chunks. */
  readonly encodeWhole: (content: BodyContent) => HttpResponseMessage
}

export function sendWebResponse(
  site: SdkCallSite,
  caller: object,
  { head, body, encodeWhole }: WebResponse,
): HttpResponseMessage | Promise<HttpResponseMessage> {
  const isComplete = !(body instanceof ReadableStream)
  const stream = ResponseStream.start(site, caller, head, isComplete)
  if (stream === null) {
    if (isComplete) return encodeWhole(body)
    warnAboutLimit(site, streamingWarning)
    return readWholeStream(body).then(encodeWhole)
  }
  const reader = (isComplete ? ReadableStream.from([toBodyBytes(body)]) : body).getReader()
  let isAbandoned = false
  const abandon = (): void => {
    isAbandoned = true
    stream.abandon()
    reader.cancel().catch(ignore)
  }
  if (stream.isTooLate) {
    abandon()
    return stream.reply
  }
  const closeConnection = (error: unknown): void => {
    if (isAbandoned) return
    const reason = error instanceof Error ? `${error.name}: ${error.message}` : String(error)
    warnAtCallSite(site, 'stream', () => explainFailedStream(reason))
    site.sim.processes.closeHttpRequest(site.instance, caller)
    stream.abandon()
  }
  disconnectListeners.set(caller, abandon)
  sendReadable(reader, stream).catch(closeConnection)
  return stream.reply
}

const explainFailedStream = (reason: string): string =>
  `the stream of a response failed after its headers had been sent (${reason}). As in Node.js, the server closes the connection, and the client cannot read the rest.`
