/** The sockets through which the coordinator reaches RabbitMQ. */
import { once } from 'node:events'
import net from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { RabbitMqTransport } from '../../../app/simulation/servers/rabbitmq-relay.ts'
import { brokerCounters, resourceCounters, type SharedRunState } from '../interprocess/run-state.ts'

const reconnectDelayMs = 50

/** TLS is loaded on demand, because every lab process loads this file. */
export async function createBrokerConnector(brokerUrl: string): Promise<() => net.Socket> {
  const url = new URL(brokerUrl)
  const host = url.hostname.replace(/^\[|\]$/g, '')
  if (url.protocol === 'amqp:') return () => net.connect(Number(url.port || 5_672), host)
  const tls = await import('node:tls')
  const serverName = net.isIP(host) === 0 ? { servername: host } : {}
  return () => tls.connect({ host, port: Number(url.port || 5_671), ...serverName })
}

export interface RabbitMqSocketOptions {
  readonly runId: string
  readonly state: SharedRunState
  /** Returns the broker's URL, which is known once the servers have started. */
  locate(): string
  /** `data` is null when the connection has closed. */
  onData(id: number, data: string | null): void
}

export function createRabbitMqTransport({ runId, state, locate, onData }: RabbitMqSocketOptions) {
  const sockets = new Map<number, Promise<net.Socket | null>>()
  /** The run already considers a restarted broker available while RabbitMQ is still starting. */
  const connect = async (id: number): Promise<net.Socket | null> => {
    const createSocket = await createBrokerConnector(locate())
    for (; sockets.has(id); await sleep(reconnectDelayMs)) {
      const socket = createSocket().on('error', () => {})
      if ((await once(socket, 'connect').catch(() => null)) === null) continue
      return socket
        .setNoDelay()
        .on('data', (chunk: Buffer) => onData(id, chunk.toString('latin1')))
        .on('close', () => onData(id, null))
    }
    return null
  }
  const close = (id: number): void => {
    void sockets.get(id)?.then((socket) => socket?.destroySoon())
    sockets.delete(id)
  }
  const register = (counter: string): void => {
    if (!state.has(counter)) state.increment(counter)
  }
  const transport: RabbitMqTransport = {
    runId,
    timeScale: state.timeScale,
    readLogin(part) {
      const { username, password, pathname } = new URL(locate())
      if (part === 'virtualHost') return decodeURIComponent(pathname.slice(1)) || '/'
      if (username === '' && password === '') return 'guest'
      return decodeURIComponent(part === 'user' ? username : password)
    },
    open: (id) => void sockets.set(id, connect(id)),
    write: (id, data) => void sockets.get(id)?.then((socket) => socket?.write(data, 'latin1')),
    close,
    register(kind, name) {
      register(resourceCounters[kind] + name)
      if (kind === 'queue') register(brokerCounters.explicitQueue + name)
    },
    hasGroups: (name) => state.has(brokerCounters.topic + name),
    countRedelivery: (key) => state.increment(brokerCounters.redelivery + key),
  }
  return { transport, closeAll: (): void => [...sockets.keys()].forEach(close) }
}
