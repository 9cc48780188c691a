/** Chrome's debugging protocol, as far as a window needs it: one socket, a session a page. */
import { EventEmitter } from 'node:events'
import { WebSocket } from 'ws'

/** What an event or an answer holds: the protocol's own shapes, of which few are read. */
export type Fields = ReturnType<typeof JSON.parse>

/** One page's line to the browser; it emits the protocol's events by name. */
export class Devtools extends EventEmitter {
  readonly #socket: WebSocket
  readonly #session: string | undefined
  readonly #sessions: Map<string, Devtools>
  readonly #waiting: Map<number, { resolve(value: Fields): void; reject(error: Error): void }>

  private constructor(socket: WebSocket, from?: Devtools, session?: string) {
    super()
    this.#socket = socket
    this.#session = session
    this.#sessions = from ? from.#sessions : new Map()
    this.#waiting = from ? from.#waiting : new Map()
  }

  /** Connects to a browser. */
  static async connect(url: string): Promise<Devtools> {
    const socket = new WebSocket(url, { maxPayload: 1 << 30 })
    await new Promise((resolve, reject) => socket.once('open', resolve).once('error', reject))
    const browser = new Devtools(socket)
    socket.on('message', (text) => browser.#hear(JSON.parse(String(text))))
    return browser
  }

  #hear({ id, result, error, method, params, sessionId }: Fields): void {
    if (id === undefined) {
      const heard = sessionId === undefined ? this : this.#sessions.get(sessionId)
      heard?.emit(method, params)
      return
    }
    const waiting = this.#waiting.get(id)
    this.#waiting.delete(id)
    if (error) waiting?.reject(new Error(error.message))
    else waiting?.resolve(result)
  }

  /** Asks the browser; the answer's fields are the protocol's. */
  send(method: string, params: object = {}): Promise<Fields> {
    const id = Devtools.#next++
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject })
      this.#socket.send(JSON.stringify({ id, method, params, sessionId: this.#session }))
    })
  }
  static #next = 1

  /** A line to one page. */
  async attach(targetId: string): Promise<Devtools> {
    const { sessionId } = await this.send('Target.attachToTarget', { targetId, flatten: true })
    const page = new Devtools(this.#socket, this, sessionId)
    this.#sessions.set(sessionId, page)
    return page
  }
}
