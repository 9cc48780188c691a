/** One connection over a socket: knows when its statement is answered, and when it waits. */
import { connect, type NetConnectOpts, type Socket } from 'node:net'
import { message } from '../../../app/postgres/wire/message-writer.ts'

/** `waiting`: for another's lock, and the server said so. */
export type LineState = 'idle' | 'running' | 'waiting' | 'gone'

/** How to connect. */
export interface Address {
  readonly to: NetConnectOpts
  /** Asked for where the connection is open to others. */
  readonly password: string
}

/** Settings that a session requests at login. They take precedence over its role's settings. */
export type Settings = readonly (readonly [name: string, value: string])[]

/** First bytes that only this side reads. */
const keyData = 75
const authentication = 82
const passwordAsked = 3
const protocol = 196_608
/** What takes no time is taken to have failed after so long: the machine may be very busy. */
const silentMs = 30_000
const told = /^process \d+ (still waiting for|acquired|avoided deadlock)/
const idle = 73

const int32 = (value: number): Buffer => {
  const bytes = Buffer.alloc(4)
  bytes.writeInt32BE(value)
  return bytes
}

/** A message of the protocol. */
const messageOf = (kind: string, text: string): Buffer => {
  const body = Buffer.from(`${text}\0`)
  return Buffer.concat([Buffer.from(kind), int32(body.length + 4), body])
}

/** A connection that is sent one batch of messages at a time. */
export class Line {
  state: LineState = 'running'
  /** Number of the server's process. */
  process = 0
  /** True between transactions. */
  isIdle = true
  /** What the last batch was answered. */
  answer: Buffer = Buffer.alloc(0)
  readonly #socket: Socket
  readonly #password: string
  #bytes: Buffer[] = []
  /** Of the message that is not complete yet, and all before it, in {@link #bytes}. */
  #tail: Buffer = Buffer.alloc(0)
  /** Answers still to come, and how many of them nobody wants to read. */
  #expected = 1
  #unread = 0
  #changed: () => void = () => {}

  private constructor({ to, password }: Address, user: string, settings: Settings) {
    this.#password = password
    this.#socket = connect(to)
    this.#socket.setNoDelay?.(true)
    this.#socket.on('data', (bytes) => this.#read(bytes))
    this.#socket.on('close', () => this.#become('gone'))
    this.#socket.on('error', () => {})
    const parameters = [['user', user], ['database', 'postgres'], ...settings].flat()
    const words = Buffer.from(`${parameters.join('\0')}\0\0`)
    this.#socket.write(Buffer.concat([int32(words.length + 8), int32(protocol), words]))
  }

  /** Connects; throws with what the server said if it refuses. */
  static async open(address: Address, user: string, settings: Settings = []): Promise<Line> {
    // A zero character would end the name early and could select another account.
    if (user.includes('\0')) throw new Error('a role name cannot contain a zero character')
    const line = new Line(address, user, settings)
    await line.settled()
    if (line.state === 'gone') throw new Error(textOf(line.answer) || 'nobody answers')
    return line
  }

  get isRunning(): boolean {
    return this.state === 'running'
  }

  /** Sends messages; the first `unread` answers are left out of {@link answer}. */
  send(bytes: Uint8Array, unread = 0): void {
    this.state = 'running'
    this.#bytes = []
    this.#unread = unread
    this.#expected = answersTo(bytes)
    this.#socket.write(bytes)
  }

  /** Resolves when it has answered, waits, or is gone; false if none of it came within `ms`. */
  settled(ms = 0): Promise<boolean> {
    if (this.state !== 'running') return Promise.resolve(true)
    return new Promise((resolve) => {
      const timer = ms > 0 ? setTimeout(() => resolve(false), ms) : undefined
      this.#changed = () => {
        clearTimeout(timer)
        resolve(true)
      }
    })
  }

  /** The same for what has nothing to wait for; throws if that does not come. */
  async answered(): Promise<void> {
    if (!(await this.settled(silentMs))) throw new Error('the server does not answer')
  }

  /** Statements of ours; answers the first cell of every row. */
  async ask(sql: string): Promise<string[]> {
    this.send(messageOf('Q', sql))
    await this.answered()
    const failure = textOf(this.answer)
    if (failure !== '' || this.state === 'gone') throw new Error(`${failure}: ${sql}`)
    return [...messagesIn(this.answer)]
      .filter(({ kind }) => kind === message.dataRow)
      .map(({ body }) => body.toString('utf8', 6, 6 + body.readInt32BE(2)))
  }

  close(): void {
    this.#socket.destroy()
  }

  #become(state: LineState): void {
    this.state = state
    if (state === 'running') return
    this.answer = Buffer.concat(this.#bytes)
    this.#changed()
  }

  #read(bytes: Buffer): void {
    let rest = this.#tail.length === 0 ? bytes : Buffer.concat([this.#tail, bytes])
    while (rest.length >= 5) {
      const end = 1 + rest.readInt32BE(1)
      if (rest.length < end) break
      const one = rest.subarray(0, end)
      rest = rest.subarray(end)
      if (this.#unread === 0) this.#bytes.push(one)
      this.#hear(one[0]!, one.subarray(5))
    }
    this.#tail = rest
  }

  #hear(kind: number, body: Buffer): void {
    if (kind === keyData) this.process = body.readInt32BE(0)
    else if (kind === authentication && body.readInt32BE(0) === passwordAsked) {
      this.#socket.write(messageOf('p', this.#password))
    } else if (kind === message.notice) {
      const word = told.exec(fieldOf(body, 'M'))?.[1]
      if (word !== undefined) this.#become(word === 'acquired' ? 'running' : 'waiting')
    } else if (kind === message.ready) {
      this.isIdle = body[0] === idle
      if (this.#unread > 0) this.#unread--
      if (--this.#expected === 0) this.#become('idle')
    }
  }
}

/** Of what is sent, these are followed by a ReadyForQuery each. */
function answersTo(bytes: Uint8Array): number {
  let count = 0
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  for (let at = 0; at < bytes.length; at += 1 + view.getInt32(at + 1)) {
    if (bytes[at] === message.query || bytes[at] === message.sync) count++
  }
  return count
}

/** The messages of an answer. */
export function* messagesIn(bytes: Buffer): Generator<{ kind: number; body: Buffer }> {
  for (let at = 0; at < bytes.length; ) {
    const end = at + 1 + bytes.readInt32BE(at + 1)
    yield { kind: bytes[at]!, body: bytes.subarray(at + 5, end) }
    at = end
  }
}

/** What the first error in an answer says; empty if there is none. */
function textOf(answer: Buffer): string {
  for (const { kind, body } of messagesIn(answer)) {
    if (kind === message.error) return fieldOf(body, 'M')
  }
  return ''
}

function fieldOf(body: Buffer, letter: string): string {
  for (const field of body.toString('utf8').split('\0')) {
    if (field[0] === letter) return field.slice(1)
  }
  return ''
}

/** One message of the simple protocol. */
export const queryOf = (sql: string): Buffer => messageOf('Q', sql)
