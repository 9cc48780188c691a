/** Owns the ports and the sockets of a live run. All of them are on the loopback interface. */

import { once } from 'node:events'
import { Server as HttpServer } from 'node:http'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import {
  type LiveAddresses,
  type LiveSystem,
  liveLimits,
} from '../../app/model/protocol/live-types.ts'
import { serveAmqp } from './amqp-listener.ts'
import { acceptGrpc } from './grpc-listener.ts'
import { createHttpListener } from './http-listener.ts'
import { connectionRefusal, type InputGate } from './input-gate.ts'
import { createKafkaListener } from './kafka-listener.ts'
import { type LiveSettings, LiveStartError } from './live-settings.ts'
import { createPostgresListener } from './postgres-listener.ts'
import { serveRedis } from './redis-listener.ts'
import { createStorefrontLogin } from './storefront-login.ts'

const host = '127.0.0.1'
const defaultFirstPort = 7401
const maxPort = 65_535

export interface PortChoice {
  /** The first of consecutive ports, or 0 for any free ports. By default, busy ones are skipped. */
  readonly firstPort?: number | undefined
  /** The port of each listener. A later run that gets the same map keeps the addresses. */
  readonly ports: Map<string, number>
}

export class LiveListeners {
  readonly #gate: InputGate
  readonly #choice: PortChoice
  readonly #servers: Server[] = []
  readonly #sockets = new Set<Socket>()

  constructor(gate: InputGate, choice: PortChoice) {
    this.#gate = gate
    this.#choice = choice
  }

  async open(
    { services, databases, caches, protoFiles }: LiveSystem,
    { storefront, tokenSecret, pageFiles }: Partial<LiveSettings> = {},
  ): Promise<LiveAddresses> {
    const gate = this.#gate
    const { password } = gate
    const files = new Map(pageFiles)
    if (tokenSecret !== undefined) {
      const login = createStorefrontLogin(tokenSecret)
      files.set('/login.json', login)
      gate.credentials.addResponse(login)
    }
    const http: Record<string, string> = {}
    const postgres: Record<string, string> = {}
    const redis: Record<string, string> = {}
    for (const service of services) {
      const server = createHttpListener({
        gate,
        service,
        pageFiles: service === storefront ? files : undefined,
      })
      if (Object.hasOwn(protoFiles, service))
        acceptGrpc(server, { gate, service, protoFiles: protoFiles[service]! })
      http[service] = `http://${await this.#listen(`http ${service}`, server)}`
    }
    if (databases.length > 0) {
      const address = await this.#listen('postgres', createPostgresListener(gate, databases))
      for (const name of databases)
        postgres[name] = `postgresql://orrery:${password}@${address}/${encodeURIComponent(name)}`
    }
    for (const name of caches) {
      const address = await this.#listen(
        `redis ${name}`,
        createServer((socket) => serveRedis(socket, gate, name)),
      )
      redis[name] = `redis://default:${password}@${address}`
    }
    const broker = await this.#listen(
      'amqp',
      createServer((socket) => serveAmqp(socket, gate)),
    )
    const kafka = await this.#listen('kafka', createKafkaListener(gate))
    const page = storefront && http[storefront]
    return {
      http,
      postgres,
      redis,
      amqp: `amqp://orrery:${password}@${broker}`,
      kafka: `kafka://orrery:${password}@${kafka}`,
      ...(page && { page }),
    }
  }

  async #listen(name: string, server: Server): Promise<string> {
    const { firstPort, ports } = this.#choice
    const next = Math.max((firstPort ?? defaultFirstPort) - 1, ...ports.values()) + 1
    this.#servers.push(server.on('connection', (socket) => this.#accept(socket, server)))
    for (let port = ports.get(name) ?? (firstPort === 0 ? 0 : next); !server.listening; port++) {
      try {
        await once(server.listen(port, host), 'listening')
      } catch (error) {
        const { code = '' } = error as NodeJS.ErrnoException
        if (firstPort === undefined && /^(EADDRINUSE|EACCES)$/.test(code) && port < maxPort)
          continue
        throw new LiveStartError(
          `Could not listen on ${host}:${port} (${code}). Close the program that uses this port, or choose another one.`,
        )
      }
    }
    server.on('error', ({ message }) => this.#gate.notify(`A connection failed: ${message}`))
    ports.set(name, (server.address() as AddressInfo).port)
    return `${host}:${ports.get(name)}`
  }

  #accept(socket: Socket, server: Server): void {
    this.#sockets.add(socket.setNoDelay())
    // An error also closes the socket.
    socket.on('error', () => {}).on('close', () => this.#sockets.delete(socket))
    if (this.#sockets.size <= liveLimits.connections) return
    this.#gate.notify(connectionRefusal)
    // The other protocols report the reason to a client that has logged in.
    if (server instanceof HttpServer || this.#sockets.size > 2 * liveLimits.connections)
      socket.destroy()
    else this.#gate.excessSockets.add(socket)
  }

  /** It waits for no client. */
  close(): void {
    for (const server of this.#servers) server.close()
    for (const socket of this.#sockets) socket.destroy()
  }
}
