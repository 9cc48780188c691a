/** A minimal Chrome DevTools Protocol client with one socket and one session per page. */
import { EventEmitter } from 'node:events'
import { WebSocket } from 'ws'

/** The untyped fields of a protocol event or response. */
export type DevtoolsFields = ReturnType<typeof JSON.parse>

/** A connection to the browser or to one page. It emits protocol events by name. */
export class DevtoolsSession extends EventEmitter {
  readonly #socket: WebSocket
  readonly #session: string | undefined
  readonly #sessions: Map<string, DevtoolsSession>
  readonly #pendingCommands: Map<
    number,
    { resolve(value: DevtoolsFields): void; reject(error: Error): void }
  >

  private constructor(socket: WebSocket, from?: DevtoolsSession, session?: string) {
    super()
    this.#socket = socket
    this.#session = session
    this.#sessions = from ? from.#sessions : new Map()
    this.#pendingCommands = from ? from.#pendingCommands : new Map()
  }

  static async connect(url: string): Promise<DevtoolsSession> {
    const socket = new WebSocket(url, { maxPayload: 1 << 30 })
    await new Promise((resolve, reject) => socket.once('open', resolve).once('error', reject))
    const browser = new DevtoolsSession(socket)
    socket.on('message', (text) => browser.#onMessage(JSON.parse(String(text))))
    return browser
  }

  #onMessage({ id, result, error, method, params, sessionId }: DevtoolsFields): void {
    if (id === undefined) {
      const target = sessionId === undefined ? this : this.#sessions.get(sessionId)
      target?.emit(method, params)
      return
    }
    const waiting = this.#pendingCommands.get(id)
    this.#pendingCommands.delete(id)
    if (error) waiting?.reject(new Error(error.message))
    else waiting?.resolve(result)
  }

  /** Sends a protocol command and returns its result. */
  send(method: string, params: object = {}): Promise<DevtoolsFields> {
    const id = DevtoolsSession.#next++
    return new Promise((resolve, reject) => {
      this.#pendingCommands.set(id, { resolve, reject })
      this.#socket.send(JSON.stringify({ id, method, params, sessionId: this.#session }))
    })
  }
  static #next = 1

  /** Opens a session for one page. */
  async attach(targetId: string): Promise<DevtoolsSession> {
    const { sessionId } = await this.send('Target.attachToTarget', { targetId, flatten: true })
    const page = new DevtoolsSession(this.#socket, this, sessionId)
    this.#sessions.set(sessionId, page)
    return page
  }
}
