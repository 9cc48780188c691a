/**
 * Connects one process of a program to its run. The process has its own ports, which identify it
 * and which close when it crashes.
 */
import { type ClientRequest, type IncomingMessage, request } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import type { LiveSystem, UntimedInput } from '../../../app/model/protocol/live-types.ts'
import { type ProcessCommand, programLimits } from '../../../app/model/protocol/program-types.ts'
import { parseRequestLine } from '../../../app/model/protocol/user-inputs.ts'
import type { ProgramMessage } from '../../../app/model/sdk/orrery.d.ts'
import { AmqpCommandParser } from '../../../app/simulation/engine/amqp/frames.ts'
import { connectionHeaders, encodeBody } from '../http-listener.ts'
import { sizeRefusal } from '../input-budget.ts'
import { type GatePorts, InputGate } from '../input-gate.ts'
import { LiveListeners } from '../live-listeners.ts'
import { maxPendingBytes } from '../read-frames.ts'
import { type ProcessTree, startProcessTree } from './process-tree.ts'
import { createProgramEnvironment } from './program-environment.ts'
import { chooseProgramPort, findListeningHost } from './program-port.ts'

type Command<Kind extends ProcessCommand['kind']> = Extract<ProcessCommand, { kind: Kind }>

export interface ProgramInstanceOptions {
  readonly command: string
  readonly folder: string
  readonly temporaryFolder: string
  readonly system: LiveSystem
  /** If no client calls the service, its first consumer also shows that it is ready. */
  readonly needsPort: boolean
  readonly gate: InputGate
  readonly ports: GatePorts
  onLine(text: string): void
  onReady(): void
  /** `reason` is a clause such as `exited with code 1`. */
  onExit(reason: string): void
  onStartTimeout(port: number): void
}

const probeIntervalMs = 20

const startsConsumer = (bytes: string): boolean =>
  new AmqpCommandParser()
    .push(Buffer.from(bytes, 'latin1'))
    .some(({ method }) => method.name === 'basic.consume')

function selectHeaders(headers: IncomingMessage['headers']): ProgramMessage['headers'] {
  const kept = Object.entries(headers).filter(([name]) => !connectionHeaders.test(name))
  return Object.fromEntries(kept) as ProgramMessage['headers']
}

export class ProgramInstance {
  readonly name: string
  readonly gate: InputGate
  isReady = false
  /** Whether the run has closed or refused one of its connections, as during an outage. */
  hasLostConnection = false
  readonly #id: number
  readonly #options: ProgramInstanceOptions
  readonly #listeners: LiveListeners
  readonly #requests = new Map<number, ClientRequest>()
  readonly #starting: Promise<void>
  #tree: ProcessTree | undefined
  #address = { host: '127.0.0.1', port: 0 }
  #isKilled = false

  constructor(start: Command<'start'>, options: ProgramInstanceOptions) {
    this.#id = start.process
    this.name = start.instance
    this.#options = options
    this.gate = new InputGate(
      options.gate.password,
      {
        ...options.ports,
        send: (input, client) => this.#send(input, client),
        program: {
          onAbort: (call) => this.#send({ kind: 'abort', process: this.#id, call }),
          onLostConnection: () => {
            this.hasLostConnection = true
          },
        },
      },
      options.gate.credentials,
      options.gate,
    )
    this.#listeners = new LiveListeners(this.gate, { firstPort: 0, ports: new Map() })
    this.#starting = this.#start(start).catch(({ message }: Error) =>
      options.onExit(`could not be started (${message})`),
    )
  }

  #send(input: UntimedInput, client?: number): void {
    if (this.#isKilled) return
    const { send } = this.#options.ports
    const process = this.#id
    if (input.kind === 'open') send({ ...input, process }, client)
    else if (input.kind === 'send') {
      const { to, method, headers = {}, body, bodyBase64 } = input
      const message = { ...parseRequestLine(method!)!, headers, body, bodyBase64 }
      send({ kind: 'call', process, call: client!, to, request: message }, client)
    } else send(input, client)
    const mayBeConsumer = !this.isReady && !this.#options.needsPort && input.kind === 'data'
    if (mayBeConsumer && startsConsumer(input.bytes ?? '')) this.#becomeReady()
  }

  async #start({ database, env, knobs }: Command<'start'>): Promise<void> {
    const { command, folder, temporaryFolder, system, onLine, onExit } = this.#options
    const databases = database === undefined ? [] : [database]
    const addresses = await this.#listeners.open({ ...system, databases })
    const port = await chooseProgramPort()
    if (this.#isKilled) return
    this.#address.port = port
    const settings = { addresses, port, temporaryFolder, env, knobs }
    const variables = createProgramEnvironment(process.env, settings)
    this.#tree = startProcessTree({ command, folder, env: variables, onLine, onExit })
    const deadlineMs = performance.now() + programLimits.startMs
    while (!this.#isKilled && !this.isReady) {
      const host = await findListeningHost(port)
      if (host !== undefined) {
        this.#address.host = host
        this.#becomeReady()
      } else if (performance.now() > deadlineMs) return this.#options.onStartTimeout(port)
      else await sleep(probeIntervalMs)
    }
  }

  #becomeReady(): void {
    if (this.isReady || this.#isKilled) return
    this.isReady = true
    this.#send({ kind: 'ready', process: this.#id })
    this.#options.onReady()
  }

  reportExit(reason: string): void {
    this.#send({ kind: 'exit', process: this.#id, reason: `the program ${reason}` })
  }

  /** Passes a request of the run to the process. */
  forward({ call, message }: Command<'request'>): void {
    const { method, path, body, bodyBase64 = '' } = message
    const { credentials } = this.gate
    credentials.addResponse(message)
    for (const pair of String(message.headers.cookie ?? '').split(';')) credentials.addCookie(pair)
    const reply = (response?: ProgramMessage & { status: number }): void => {
      if (!this.#requests.delete(call)) return
      const input = { kind: 'reply', process: this.#id, call } as const
      const refusal = this.gate.submit({ ...input, ...(response && { response }) })
      if (refusal !== null) this.gate.notify(refusal.message)
    }
    const readResponse = (response: IncomingMessage): void => {
      let bytes: Buffer = Buffer.alloc(0)
      response.on('error', () => reply())
      response.on('data', (chunk: Buffer) => {
        bytes = Buffer.concat([bytes, chunk])
        if (bytes.length <= maxPendingBytes) return
        this.gate.notify(sizeRefusal.message)
        response.destroy(new Error(sizeRefusal.message))
      })
      response.on('end', () => {
        const headers = selectHeaders(response.headers)
        reply({ status: response.statusCode!, headers, ...encodeBody(bytes) })
      })
    }
    try {
      const headers = selectHeaders(message.headers)
      const outgoing = request({ ...this.#address, method, path, headers, agent: false })
      this.#requests.set(call, outgoing)
      outgoing.on('response', readResponse).on('error', () => reply())
      outgoing.end(body ?? Buffer.from(bodyBase64, 'base64'))
    } catch (error) {
      this.gate.notify(`The lab sent a request that is not valid HTTP: ${(error as Error).message}`)
    }
  }

  async kill(): Promise<void> {
    this.#isKilled = true
    const killed = this.#tree?.kill()
    await this.#starting
    this.#listeners.close()
    for (const outgoing of this.#requests.values()) outgoing.destroy()
    this.#requests.clear()
    await killed
  }
}
