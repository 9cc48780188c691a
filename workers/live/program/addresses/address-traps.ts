/** Listens on loopback in the place of the servers that a program must not reach. */
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { loopbackHost } from './address-values.ts'
import { answerAnyClient } from './answer-any-client.ts'

/** The traps of one run. All processes get the same ports, because they may compare them. */
export class AddressTraps {
  /** The variables through which a connection has arrived. */
  readonly reached = new Set<string>()
  readonly #onReach: () => void
  readonly #traps = new Map<string, Promise<number>>()
  readonly #servers: Server[] = []
  readonly #sockets = new Set<Socket>()

  constructor(onReach: () => void) {
    this.#onReach = onReach
  }

  openTrap(names: readonly string[]): Promise<number> {
    const accept = (socket: Socket): void => {
      for (const name of names) this.reached.add(name)
      this.#onReach()
      answerAnyClient(socket)
    }
    const trap = this.#traps.get(names.join()) ?? this.#listen(loopbackHost, 0, accept)
    this.#traps.set(names.join(), trap)
    return trap
  }

  /**
   * Linux routes all of 127.0.0.0/8 to loopback. Returns undefined on other systems, and if one of
   * the ports belongs to a server that listens on all addresses.
   */
  async openAlias(port: number, defaultPorts: readonly number[]): Promise<string | undefined> {
    const host = `127.${randomInt(1, 255)}.${randomInt(256)}.${randomInt(1, 255)}`
    const forward = (socket: Socket): void => {
      const target = this.#track(connect(port, loopbackHost))
      socket.pipe(target).pipe(socket)
      socket.on('close', () => target.end())
      target.on('close', () => socket.end())
    }
    for (const it of [port, ...defaultPorts]) {
      try {
        await this.#listen(host, it, forward)
      } catch (error) {
        // Only the administrator can listen on a port such as 587.
        if ((error as NodeJS.ErrnoException).code !== 'EACCES') return undefined
      }
    }
    return host
  }

  async #listen(host: string, port: number, accept: (socket: Socket) => void): Promise<number> {
    const server = createServer((socket) => accept(this.#track(socket)))
    this.#servers.push(server)
    await once(server.listen(port, host), 'listening')
    server.on('error', () => {})
    return (server.address() as AddressInfo).port
  }

  #track(socket: Socket): Socket {
    this.#sockets.add(socket.setNoDelay())
    return socket.on('error', () => {}).on('close', () => this.#sockets.delete(socket))
  }

  close(): void {
    for (const server of this.#servers) server.close()
    for (const socket of this.#sockets) socket.destroy()
  }
}
