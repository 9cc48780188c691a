/**
 * Connects one process of a program to its run. The process has its own ports, which identify it
 * and which close when it crashes.
 */
import { type ClientRequest, request } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import type { LiveSystem } from '../../../app/model/protocol/live-types.ts'
import { type ProcessCommand, programLimits } from '../../../app/model/protocol/program-types.ts'
import { parseRequestLine } from '../../../app/model/protocol/user-inputs.ts'
import { AmqpCommandParser } from '../../../app/simulation/engine/amqp/frames.ts'
import { type GatePorts, InputGate } from '../input-gate.ts'
import { LiveListeners } from '../live-listeners.ts'
import type { AddressTraps } from './addresses/address-traps.ts'
import type { UserVariables } from './merge-variables.ts'
import { type ProcessTree, startProcessTree } from './process-tree.ts'
import { createProgramEnvironment, type ProgramEnvironment } from './program-environment.ts'
import { chooseProgramPort, findListeningHost } from './program-port.ts'
import { type ResponseInput, readProgramResponse, selectHeaders } from './read-program-response.ts'

type Command<Kind extends ProcessCommand['kind']> = Extract<ProcessCommand, { kind: Kind }>

export interface ProgramInstanceOptions {
  readonly command: string
  readonly folder: string
  readonly temporaryFolder: string
  readonly userVariables: UserVariables
  readonly traps: AddressTraps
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

export class ProgramInstance {
  readonly name: string
  readonly gate: InputGate
  isReady = false
  /** Whether the run has closed or refused one of its connections, as during an outage. */
  hasLostConnection = false
  /** Present once the process has started. */
  environment: ProgramEnvironment | undefined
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
          onLostConnection: () => {
            this.hasLostConnection = true
          },
          onConsumer: () => {
            if (!options.needsPort) this.#becomeReady()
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

  #send(input: Parameters<GatePorts['send']>[0], client?: number): void {
    if (this.#isKilled) return
    const { send } = this.#options.ports
    const process = this.#id
    if (input.kind === 'open') send({ ...input, process }, client)
    else if (input.kind === 'hangUp') send({ kind: 'abort', process, call: client! })
    else if (input.kind === 'send') {
      const { to, method, headers = {}, body, bodyBase64 } = input
      const message = { ...parseRequestLine(method!)!, headers, body, bodyBase64 }
      send({ kind: 'call', process, call: client!, to, request: message }, client)
    } else send(input, client)
    const mayBeConsumer = !this.isReady && !this.#options.needsPort && input.kind === 'data'
    if (mayBeConsumer && startsConsumer(input.bytes ?? '')) this.#becomeReady()
  }

  async #start({ database, env, knobs }: Command<'start'>): Promise<void> {
    const { command, folder, temporaryFolder, userVariables, traps, system } = this.#options
    const { onLine, onExit } = this.#options
    const databases = database === undefined ? [] : [database]
    const addresses = await this.#listeners.open({ ...system, databases })
    const port = await chooseProgramPort()
    this.environment = await createProgramEnvironment(userVariables, {
      addresses,
      port,
      temporaryFolder,
      env,
      knobs,
      openTrap: (names) => traps.openTrap(names),
      openAlias: (target, defaultPorts) => traps.openAlias(target, defaultPorts),
      chooseFreePort: chooseProgramPort,
    })
    if (this.#isKilled) return
    this.#address.port = port
    const { variables } = this.environment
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

  execute(command: Exclude<ProcessCommand, { kind: 'start' }>): void {
    switch (command.kind) {
      case 'request':
        this.#forward(command)
        break
      case 'chunk':
        this.gate.credentials.addResponse(command.bytes)
        this.#requests.get(command.call)?.write(command.bytes, 'latin1')
        break
      case 'end':
        this.#requests.get(command.call)?.end()
        break
      case 'hangUp':
        this.#hangUp(command.call)
        break
      case 'terminate':
      case 'pause':
      case 'resume':
        this.#tree?.[command.kind]()
    }
  }

  /** Passes a request of the run to the process. */
  #forward({ call, message }: Command<'request'>): void {
    const { method, path, body, bodyBase64 = '', isStreamed } = message
    const { credentials } = this.gate
    credentials.addResponse(message)
    for (const pair of String(message.headers.cookie ?? '').split(';')) credentials.addCookie(pair)
    const submit = (input: ResponseInput): void => {
      if (!this.#requests.has(call)) return
      const isLast = input.kind === 'end' || (input.kind === 'reply' && !input.isStreamed)
      const refusal = this.gate.submit({ ...input, process: this.#id, call })
      if (refusal !== null) this.gate.notify(refusal.message)
      if (isLast || refusal !== null) this.#hangUp(call)
    }
    try {
      const headers = selectHeaders(message.headers)
      const outgoing = request({ ...this.#address, method, path, headers, agent: false })
      this.#requests.set(call, outgoing)
      outgoing.on('response', (response) => readProgramResponse(response, submit))
      outgoing.on('error', () => submit({ kind: 'reply' }))
      if (!isStreamed) outgoing.end(body ?? Buffer.from(bodyBase64, 'base64'))
      else {
        const length = message.headers['content-length']
        if (length === undefined) outgoing.setHeader('transfer-encoding', 'chunked')
        else outgoing.setHeader('content-length', length)
        outgoing.flushHeaders()
      }
    } catch (error) {
      this.gate.notify(`The lab sent a request that is not valid HTTP: ${(error as Error).message}`)
    }
  }

  /** Closes the connection of a request. */
  #hangUp(call: number): void {
    this.#requests.get(call)?.destroy()
    this.#requests.delete(call)
  }

  async kill(): Promise<void> {
    this.#isKilled = true
    // No process may live to see its connections close.
    await this.#tree?.kill()
    await this.#starting
    this.#listeners.close()
    for (const outgoing of this.#requests.values()) outgoing.destroy()
    this.#requests.clear()
  }
}
