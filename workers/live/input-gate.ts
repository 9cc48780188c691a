/**
 * Passes outside inputs to a live run within its limits, and returns the answers to their clients.
 */
import { createHash, timingSafeEqual } from 'node:crypto'
import type { Socket } from 'node:net'
import type { Writable } from 'node:stream'
import { formatReplacementNotice } from '../../app/analysis/inputs/credential-replacer.ts'
import {
  type LiveReport,
  liveLimits,
  type ResponsePart,
  type UntimedInput,
} from '../../app/model/protocol/live-types.ts'
import type { ConnectionData } from '../../app/simulation/session/live/outside-connection.ts'
import type { CredentialLog } from './credential-log.ts'
import { InputBudget, type Refusal } from './input-budget.ts'

const tooManyConnectionsCode = '53300'
export const connectionRefusal = `A connection was refused, because a live run accepts ${liveLimits.connections} at a time. Close some of them.`

export interface GatePorts {
  send(input: UntimedInput | { readonly kind: 'hangUp' }, client?: number): void
  /** Tells the user something that does not belong in the recording. */
  notify(text: string): void
  stop(reason: string): void
  /** Replaces the limit of a live run on the size of all inputs. */
  readonly totalCharacters?: number
  readonly program?: {
    /** The run has refused or closed a connection, as it does during an outage. */
    onLostConnection(): void
    /** A Kafka consumer has begun to read, or its group has no partition for it. */
    onConsumer(): void
  }
}

interface ConnectionListener<Message> {
  onMessage(message: Message): void
  /** Must close the socket. An empty reason means that the client asked for that. */
  onEnd(reason: string, code?: string): void
}

export type WriteData = (data: Omit<ConnectionData, 'kind' | 'atMs' | 'connection'>) => void

export interface GateConnection {
  readonly write: WriteData
  /** Cancels the current statement of a database session. */
  cancel(): void
}

export class InputGate {
  readonly password: string
  readonly credentials: CredentialLog
  readonly #ports: GatePorts
  readonly #budget: InputBudget
  readonly #receivers = new Map<number, (message: never) => void>()
  readonly #notices = new Set<string>()
  /** The sockets beyond the limit on connections. */
  readonly excessSockets = new WeakSet<Socket>()

  /** A gate shares the limits of its parent. */
  constructor(password: string, ports: GatePorts, credentials: CredentialLog, parent?: InputGate) {
    this.password = password
    this.#ports = ports
    this.#budget = parent === undefined ? new InputBudget(ports.totalCharacters) : parent.#budget
    this.credentials = credentials
  }

  /** Present if the clients are one process of a program that replaces a service. */
  get program(): GatePorts['program'] {
    return this.#ports.program
  }

  isPassword(text: string): boolean {
    const digest = (value: string): Buffer => createHash('sha256').update(value).digest()
    return timingSafeEqual(digest(text), digest(this.password))
  }

  /** Each text appears once, so that a client which retries cannot flood the list. */
  notify(text: string): void {
    if (!this.#notices.has(text)) this.#ports.notify(text)
    this.#notices.add(text)
  }

  /** Returns null if the input was accepted. `onResponse` writes the response to `output`. */
  submit<Message>(
    received: UntimedInput,
    onResponse?: (message: Message) => void,
    output?: Writable,
  ): Refusal | null {
    const input = this.credentials.admit(received)
    const refusal = this.#budget.admit(input)
    if (refusal === this.#budget.totalRefusal) this.#ports.stop(refusal.message)
    if (refusal !== null) return refusal
    // A notice would end the run of a program, so its report names the replacements instead.
    if (this.program === undefined)
      for (const name of this.credentials.replacedNames)
        this.notify(formatReplacementNotice([name]))
    const client = onResponse && this.#budget.createClientId()
    if (client !== undefined) this.#awaitResponse(client, onResponse!, output)
    this.#ports.send(input, client)
    return null
  }

  /** Tells the run how much of a response the client has read, and when the client has gone. */
  #awaitResponse<Message>(
    client: number,
    onResponse: (message: Message) => void,
    output: Writable | undefined,
  ): void {
    let streamedInput: number | undefined
    let unreportedBytes = 0
    const reportRead = (): void => {
      if (streamedInput === undefined || unreportedBytes < liveLimits.readReportBytes) return
      this.#ports.send({ kind: 'read', input: streamedInput, bytes: unreportedBytes })
      unreportedBytes = 0
    }
    this.#receivers.set(client, (message: Message & Partial<ResponsePart>) => {
      streamedInput = message.partOf
      if (streamedInput === undefined) this.#receivers.delete(client)
      else unreportedBytes += message.bytes?.length ?? 0
      onResponse(message)
      if (!output?.writableNeedDrain) reportRead()
    })
    output?.on('drain', reportRead).on('close', () => {
      if (!this.#receivers.delete(client)) return
      if (streamedInput !== undefined) this.#ports.send({ kind: 'leave', input: streamedInput })
      else this.#ports.send({ kind: 'hangUp' }, client)
    })
  }

  /** Records a connection whose client has given the password. */
  connect<Message>(
    socket: Socket,
    protocol: 'sql' | 'redis' | 'amqp' | 'kafka',
    to: string,
    listener: ConnectionListener<Message>,
    options = '',
  ): GateConnection {
    if (this.excessSockets.has(socket)) {
      listener.onEnd(connectionRefusal, tooManyConnectionsCode)
      return { write() {}, cancel() {} }
    }
    const connection = this.#budget.createClientId()
    const close = (): void => {
      if (this.#receivers.delete(connection)) this.#ports.send({ kind: 'close', connection })
    }
    const submit = (input: UntimedInput): void => {
      const refusal = this.#receivers.has(connection) ? this.submit(input) : null
      if (refusal === null) return
      close()
      this.notify(refusal.message)
      listener.onEnd(refusal.message)
    }
    this.#receivers.set(connection, (message: Message & { closed?: string; code?: string }) => {
      if (message.closed !== undefined) {
        this.#receivers.delete(connection)
        if (message.closed !== '') this.program?.onLostConnection()
        listener.onEnd(message.closed, message.code)
      } else if (socket.writableLength <= liveLimits.unreadBytes) listener.onMessage(message)
      else {
        this.notify(
          `A client of ${to} was disconnected because it left more than ${liveLimits.unreadBytes >> 20} MB unread.`,
        )
        socket.destroy()
      }
    })
    socket.setTimeout(0).on('close', close)
    submit({ kind: 'open', connection, protocol, to, ...(options && { options }) })
    return {
      write: (data) => submit({ kind: 'data', connection, ...data }),
      cancel: () => submit({ kind: 'cancel', connection }),
    }
  }

  deliver({ messages }: LiveReport): void {
    for (const [client, message] of messages) {
      const receive = this.#receivers.get(client)
      if (receive === undefined) continue
      this.credentials.addResponse(message)
      receive(message as never)
    }
  }
}
