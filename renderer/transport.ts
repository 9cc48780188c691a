/**
 * Connects to the main process through Electron's bridge if it exists, and otherwise through a
 * loopback WebSocket.
 */
import type { ApiEventName } from '../app/contract/api.ts'
import {
  type ApiClient,
  type ApiResponse,
  type ApiTransport,
  createApiClient,
} from '../app/contract/client.ts'
import { decodeMessageFrame, encodeMessageFrame } from '../app/contract/message-codec.ts'
import { maxSocketCallBytes } from '../app/contract/size-limits.ts'
import { t } from './base/i18n/translate.ts'

declare global {
  interface Window {
    /** Set by the preload script, in Electron only. */
    readonly orrery?: ApiTransport
  }
}

/** The WebSocket subprotocol that both ends must support. */
const protocol = 'orrery.1'
const retryMs = 1_000

/** Creates the RPC client. `base` is the server's URL. */
export function connectToMainProcess(base = document.baseURI): ApiClient {
  const url = new URL('socket', base)
  url.protocol = 'ws:'
  return createApiClient(window.orrery ?? createSocketTransport(() => new WebSocket(url, protocol)))
}

interface PendingCall {
  resolve(answer: ApiResponse): void
}

/**
 * An {@link ApiTransport} over a WebSocket that reconnects automatically. An in-flight call fails
 * with `lost`, although it may have taken effect. Calls made while disconnected are queued, and
 * also fail with `lost` if reconnecting fails.
 */
export function createSocketTransport(
  open: () => WebSocket,
  schedule: (task: () => void, ms: number) => unknown = setTimeout,
): ApiTransport & { close(): void } {
  const pending = new Map<number, PendingCall>()
  const unsent: Uint8Array[] = []
  let receive: (event: ApiEventName, payload: unknown) => void = () => {}
  let socket: WebSocket
  let nextId = 1
  let closed = false

  const failPendingCalls = () => {
    unsent.length = 0
    for (const { resolve } of pending.values()) {
      resolve({
        failure: {
          code: 'lost',
          message: t('transport.notResponding'),
          detail: t('transport.connectionLost'),
        },
      })
    }
    pending.clear()
  }
  const onMessage = (message: unknown) => {
    const frame = message as
      | { id: number; answer: ApiResponse }
      | { event: ApiEventName; payload: unknown }
    if ('event' in frame) return receive(frame.event, frame.payload)
    pending.get(frame.id)?.resolve(frame.answer)
    pending.delete(frame.id)
  }
  const connectNow = () => {
    socket = open()
    socket.binaryType = 'arraybuffer'
    socket.onopen = () => {
      for (const frame of unsent.splice(0)) socket.send(frame as Uint8Array<ArrayBuffer>)
      receive('connection', { state: 'open' })
    }
    socket.onmessage = ({ data }) =>
      onMessage(decodeMessageFrame(new Uint8Array(data as ArrayBuffer)))
    socket.onclose = () => {
      failPendingCalls()
      if (closed) return
      receive('connection', { state: 'lost' })
      schedule(connectNow, retryMs)
    }
  }
  connectNow()
  return {
    call: (method, params) =>
      new Promise((resolve) => {
        const id = nextId++
        const frame = encodeMessageFrame({ id, method, params })
        // The server would close the connection, which fails every other call as well.
        if (frame.length > maxSocketCallBytes) {
          const message = t('transport.tooLarge', { limit: maxSocketCallBytes >> 20 })
          return resolve({ failure: { code: 'invalid', message, detail: method } })
        }
        pending.set(id, { resolve })
        if (socket.readyState === socket.OPEN) socket.send(frame as Uint8Array<ArrayBuffer>)
        else unsent.push(frame)
      }),
    receive: (listener) => {
      receive = listener
    },
    close: () => {
      closed = true
      socket.close()
    },
  }
}
